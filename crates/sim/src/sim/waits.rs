//! Which node is waiting for responses from which others, so that a timeout can be traced to the messages that were
//! dropped. For observers; nodes do not read it.
//!
//! A leader without a majority has all its entries pending. Responses and drops are therefore stored once per sender,
//! not per wait; what they mean for one wait is computed on demand.

use std::collections::{BTreeMap, VecDeque};

use crate::base::{NodeId, NodeSet, RecordId, RequestId, SharedMap, WaitId, sort_by_key};

/// How many dropped messages are remembered between two parties: the latest ones, since those were decisive.
const MAX_DROPS: usize = 8;

/// The responses that one node is waiting for from other nodes.
#[derive(Clone, Debug, Default)]
pub(super) struct PendingWaits {
    open: SharedMap<WaitId, Wait>,
    peers: BTreeMap<NodeId, PeerStatus>,
}

/// One node's pending wait for responses from other nodes, such as votes or acknowledgements.
#[derive(Clone, Debug)]
struct Wait {
    request: Option<RequestId>,
    record: RecordId,
    members: NodeSet,
}

/// Responses and dropped messages between the waiting node and one peer.
#[derive(Clone, Debug, Default)]
struct PeerStatus {
    /// For each kind of wait, the latest one that the peer has responded to.
    answered: BTreeMap<u8, u64>,
    drops: Drops,
}

/// The records of dropped messages between two parties, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Drops(VecDeque<RecordId>);

impl Drops {
    /// Remembers the trace record of a dropped message, and forgets the oldest beyond `MAX_DROPS`.
    pub(super) fn add(&mut self, drop: RecordId) {
        if self.0.len() == MAX_DROPS {
            self.0.pop_front();
        }
        self.0.push_back(drop);
    }

    pub(super) fn to_vec(&self) -> Vec<RecordId> {
        self.0.iter().copied().collect()
    }

    pub(super) fn clear(&mut self) {
        self.0.clear();
    }
}

impl PendingWaits {
    /// Starts a wait for responses from `members`. `request` is the client attempt that depends on it, if any, and
    /// `record` the trace record of its start.
    pub(super) fn begin(&mut self, id: WaitId, request: Option<RequestId>, record: RecordId, members: NodeSet) {
        self.open.insert(id, Wait { request, record, members });
        // A number can be reused, as a log index is after a truncation: earlier responses were for a different wait.
        for other in self.peers.values_mut() {
            if let Some(answered) = other.answered.get_mut(&id.kind) {
                *answered = (*answered).min(id.number.saturating_sub(1));
            }
        }
    }

    /// Records that `member` has responded to the wait `through` and to all earlier waits of the same kind.
    pub(super) fn answered(&mut self, member: NodeId, through: WaitId) {
        let answered = self.peers.entry(member).or_default().answered.entry(through.kind).or_default();
        *answered = (*answered).max(through.number);
    }

    /// Stops waiting for `member` in the wait `id`, because it has responded. Unlike `answered`, this leaves the node's earlier
    /// waits for it open.
    pub(super) fn record_single_response(&mut self, member: NodeId, id: WaitId) {
        if let Some(wait) = self.open.get_mut(&id) {
            wait.members.remove(member);
        }
    }

    /// Ends a wait for responses. Returns the trace record of its start, or `None` if it was not pending.
    pub(super) fn end(&mut self, id: WaitId) -> Option<RecordId> {
        self.open.remove(&id).map(|wait| wait.record)
    }

    /// Remembers the trace record of a dropped message to or from `other`, if any wait is pending.
    pub(super) fn record_drop(&mut self, other: NodeId, drop: RecordId) {
        if !self.open.is_empty() {
            self.peers.entry(other).or_default().drops.add(drop);
        }
    }

    /// For an attempt that a node is waiting on: the nodes that have not responded, and the latest messages to or from
    /// them that were dropped since the wait began.
    pub(super) fn for_request(&self, request: RequestId) -> Option<(NodeSet, Vec<RecordId>)> {
        let (id, wait) = self.open.iter().find(|(_, wait)| wait.request == Some(request))?;
        let members: NodeSet = wait.members.iter().filter(|member| !self.has_answered(*member, *id)).collect();
        let mut drops: Vec<RecordId> = members
            .iter()
            .filter_map(|member| self.peers.get(&member))
            .flat_map(|other| other.drops.to_vec())
            .filter(|drop| *drop > wait.record)
            .collect();
        sort_by_key(&mut drops, |drop| *drop);
        drops.drain(..drops.len().saturating_sub(MAX_DROPS));
        Some((members, drops))
    }

    /// Whether `member` has responded to the wait `id`, judging by its cumulative responses to waits of that kind.
    fn has_answered(&self, member: NodeId, id: WaitId) -> bool {
        let answered = self.peers.get(&member).and_then(|other| other.answered.get(&id.kind));
        answered.is_some_and(|answered| *answered >= id.number)
    }
}
