//! Pending waits: how many answers a node needs, which have come, and which cannot come any more. "Stored on 2 of 5" can
//! then be said as soon as it is final.

use netsplit_sim::base::{NodeId, NodeSet, RequestId, SharedMap};

use super::beats::TallyOf;
use super::said::WaitFor;
use super::spans::Stamp;

/// All pending waits.
#[derive(Clone, Debug, Default)]
pub(super) struct Waits {
    open: SharedMap<(NodeId, WaitFor), Wait>,
}

#[derive(Clone, Debug)]
struct Wait {
    request: Option<RequestId>,
    members: NodeSet,
    need: u8,
    /// Whether the waiting node's own vote or disk counts as well.
    counts_self: bool,
    have: NodeSet,
    failed: NodeSet,
}

/// A wait that fell short: every member has answered or cannot answer any more, and too few agreed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Short {
    pub(super) wait: WaitFor,
    pub(super) request: Option<RequestId>,
    pub(super) tally: TallyOf,
    pub(super) when: Stamp,
}

impl Waits {
    pub(super) fn begin(
        &mut self,
        node: NodeId,
        wait: WaitFor,
        request: Option<RequestId>,
        (members, need): (NodeSet, u8),
        counts_self: bool,
    ) {
        let (have, failed) = (NodeSet::EMPTY, NodeSet::EMPTY);
        self.open.insert((node, wait), Wait { request, members, need, counts_self, have, failed });
    }

    pub(super) fn end(&mut self, node: NodeId, wait: WaitFor) {
        self.open.remove(&(node, wait));
    }

    /// Drops the waits of a process that has stopped.
    pub(super) fn forget(&mut self, node: NodeId) {
        let of_node: Vec<_> = self.open.keys().filter(|(waits, _)| *waits == node).copied().collect();
        for key in of_node {
            self.open.remove(&key);
        }
    }

    /// The count of answers for a wait.
    pub(super) fn tally(&self, node: NodeId, wait: WaitFor, holds_itself: bool) -> Option<TallyOf> {
        self.open.get(&(node, wait)).map(|wait| wait.tally(holds_itself))
    }

    /// A request was sent again, so its answer may still come.
    pub(super) fn asked(&mut self, node: NodeId, waits: impl IntoIterator<Item = WaitFor>, member: NodeId) {
        for wait in waits {
            if let Some(open) = self.open.get_mut(&(node, wait)) {
                open.failed.remove(member);
            }
        }
    }

    /// An answer came, or can no longer come. Returns the waits that fall short by it, and drops them.
    pub(super) fn answered(
        &mut self,
        node: NodeId,
        waits: impl IntoIterator<Item = WaitFor>,
        (member, is_good): (NodeId, bool),
        when: Stamp,
    ) -> Vec<Short> {
        let mut short = Vec::new();
        for wait in waits {
            let Some(open) = self.open.get_mut(&(node, wait)) else { continue };
            if is_good {
                open.have.insert(member);
                open.failed.remove(member);
            } else {
                open.failed.insert(member);
            }
            if open.is_short() {
                short.push(Short { wait, request: open.request, tally: open.tally(true), when });
                self.open.remove(&(node, wait));
            }
        }
        short
    }

    /// The node's pending waits for acknowledgements of the entries from `first` to `last`.
    pub(super) fn acks_through(&self, node: NodeId, first: u64, last: u64) -> Vec<WaitFor> {
        if first > last {
            return Vec::new();
        }
        self.between(node, WaitFor::Acks(first), WaitFor::Acks(last))
    }

    /// The node's pending waits for votes and pre-votes.
    pub(super) fn votes(&self, node: NodeId) -> Vec<WaitFor> {
        self.between(node, WaitFor::Votes(0), WaitFor::PreVotes(u64::MAX))
    }

    fn between(&self, node: NodeId, first: WaitFor, last: WaitFor) -> Vec<WaitFor> {
        let is_wanted = |(waits, wait): &&(NodeId, WaitFor)| *waits == node && (first..=last).contains(wait);
        self.open.keys().filter(is_wanted).map(|(_, wait)| *wait).collect()
    }
}

impl Wait {
    fn is_short(&self) -> bool {
        let answered = self.have.union(self.failed);
        self.members.difference(answered).is_empty() && self.have.len() < usize::from(self.need)
    }

    fn tally(&self, holds_itself: bool) -> TallyOf {
        let own = u8::from(self.counts_self);
        TallyOf {
            have: self.have.intersection(self.members).len() as u8 + u8::from(self.counts_self && holds_itself),
            of: self.members.len() as u8 + own,
            need: self.need + own,
        }
    }
}
