//! Catching up after a disk was erased. The replica has acknowledged writes that it no longer holds, so its copy must not count:
//! with N=3 and W=2 an acknowledged write may be left on one replica, and a read of the two others would miss it. So the replica
//! answers no read of a key before it has received everything that N-W+1 of the key's other replicas hold. An acknowledged write
//! is on W replicas, so on at least W-1 of the N-1 others, and no N-W+1 of these can all miss it. Others that are catching up
//! themselves do not count, since they may lack the same write; if too few remain, the replica must have heard from all others.
//! It waits for those that are down. Anti-entropy is not needed for any of this. A cluster's first start is exempt: nothing can
//! have been lost yet.
//!
//! Meanwhile the replica stores and acknowledges writes, and these count for W: while it answers no reads, a read reaches R of
//! the N-1 others, W-1 of which have the write, and the two overlap as before, since R+W>N. It also sends what it holds to others
//! that catch up: a write that it has acknowledged may exist nowhere else.
//!
//! Writes to which the replica assigns dots, or which it counts itself (siblings, counters, sets, texts), need more, since a dot
//! that is assigned twice hides one of two writes. Which dots it has assigned, nobody else may know: their keys may have been
//! deleted and purged since, or their messages may still be under way. So with each new disk it gets a new name to assign dots
//! under ([`NodeId::name_after`]), as the virtual nodes of Riak do.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, RequestId, Wall};
use netsplit_sim::protocol::{Effects, Key, Request, Update};

use super::breaks::Break;
use super::coordinate::Phase;
use super::persist::Memory;
use super::replica::{Arrival, Then};
use super::update::needs_copy;
use super::version::Versions;
use super::{CATCH_UP_TIMER, Fanout, Leaderless, LeaderlessChange, LeaderlessMessage, LeaderlessNote, READ_WAIT, Way};

/// What a replica has received from the others since it restarted with an erased disk.
#[derive(Clone, Debug)]
pub struct CatchingUp {
    /// When it started to catch up, by its wall clock. Identifies answers to an earlier attempt.
    since: Wall,
    /// The other replicas of its keys: one set for each distinct preference list that contains it.
    circles: Vec<NodeSet>,
    /// All nodes that may hold something of its keys; with sloppy quorums, every other member.
    asked: NodeSet,
    /// The progress with nodes that have sent a part of what they hold.
    parts: BTreeMap<NodeId, Part>,
    heard: NodeSet,
    whole: NodeSet,
    is_told: bool,
}

/// How much one node has sent.
#[derive(Clone, Debug)]
struct Part {
    /// The last key received.
    after: Option<Key>,
    /// Whether the other was not catching up itself.
    is_whole: bool,
}

impl CatchingUp {
    /// The replicas that have sent everything they hold.
    #[must_use]
    pub fn heard(&self) -> NodeSet {
        self.heard
    }

    /// Those of them that were not catching up themselves.
    #[must_use]
    pub fn whole(&self) -> NodeSet {
        self.whole
    }

    /// Whether this node's copy of a key counts again, given the key's other replicas.
    fn counts(&self, others: NodeSet, w: u8) -> bool {
        let need = (others.len() + 2).saturating_sub(usize::from(w));
        others.intersection(self.whole).len() >= need || self.has_heard_all(others)
    }

    fn has_heard_all(&self, others: NodeSet) -> bool {
        others.difference(self.heard).is_empty()
    }

    fn after(&self, node: NodeId) -> Option<&Key> {
        self.parts.get(&node).and_then(|part| part.after.as_ref())
    }
}

impl Leaderless {
    /// The progress of catching up; none if its disk was not erased, or once all others were heard.
    #[must_use]
    pub fn catching_up(&self) -> Option<&CatchingUp> {
        self.catching_up.as_deref()
    }

    /// Whether its copy of a key counts for reads: not after its disk was erased, until it has caught up.
    #[must_use]
    pub fn copy_counts(&self, key: &Key) -> bool {
        self.catching_up.as_ref().is_none_or(|it| !self.is_home(key) || it.counts(self.others_of(key), self.config.w))
    }

    /// Whether there are keys for which it does not answer reads yet.
    #[must_use]
    pub fn is_silent(&self) -> bool {
        self.catching_up.as_ref().is_some_and(|it| it.circles.iter().any(|others| !it.counts(*others, self.config.w)))
    }

    /// The other replicas of a key.
    fn others_of(&self, key: &Key) -> NodeSet {
        self.home(key).iter().copied().collect::<NodeSet>().without(self.id)
    }

    /// Whether it can change its copy of a key, and assign a dot to that: its copy counts, and it has a name for its present disk.
    #[must_use]
    pub fn can_change(&self, key: &Key) -> bool {
        self.name.is_some() && self.copy_counts(key)
    }

    fn can_see_to(&self, key: &Key, update: &Update) -> bool {
        match needs_copy(self.config.conflicts_of(key), update) {
            true if self.names_writes(key) => self.can_change(key),
            needs_copy => {
                let asks = needs_copy || update.is_read() || self.config.asks_first(key) || self.config.has_owner(key);
                !asks || self.copy_counts(key)
            }
        }
    }

    pub(super) fn start_catching_up(&mut self, out: &mut Effects<Self>) {
        if self.memory != Memory::Erased || self.config.breaks(Break::AnswerAfterErasure) {
            return;
        }
        let mut circles: Vec<NodeSet> = self
            .homes
            .iter()
            .filter(|home| home.contains(&self.id) && home.len() > 1)
            .map(|home| home.iter().copied().collect::<NodeSet>().without(self.id))
            .collect();
        netsplit_sim::base::sort(&mut circles);
        circles.dedup();
        if circles.is_empty() {
            // No other node has a copy of its keys.
            return;
        }
        let sharers = circles.iter().fold(NodeSet::EMPTY, |all, others| all.union(*others));
        self.catching_up = Some(Box::new(CatchingUp {
            since: self.now.wall,
            circles,
            asked: if self.config.sloppy { self.members.without(self.id) } else { sharers },
            parts: BTreeMap::new(),
            heard: NodeSet::EMPTY,
            whole: NodeSet::EMPTY,
            is_told: false,
        }));
        out.note(LeaderlessNote::Erased);
        self.on_catch_up_due(out);
    }

    /// Asks all nodes except those that have sent everything and were not catching up themselves. This also repeats what was
    /// lost.
    pub(super) fn on_catch_up_due(&mut self, out: &mut Effects<Self>) {
        let Some(it) = &self.catching_up else { return };
        for node in it.asked.difference(it.whole).iter() {
            out.send(node, LeaderlessMessage::CatchUp { since: it.since, after: it.after(node).cloned() });
        }
        out.set_timer_exactly(CATCH_UP_TIMER, self.config.request_timeout);
    }

    /// Handles a request of a replica whose disk was erased.
    pub(super) fn on_catch_up(&mut self, from: NodeId, since: Wall, after: Option<Key>, out: &mut Effects<Self>) {
        let (cells, is_last) = self.part_for(from, after.as_ref());
        if cells.is_empty() && !is_last {
            // The byte budget is used up. The replica will ask again.
            return;
        }
        let lacks = |it: &CatchingUp| {
            it.circles.iter().any(|others| others.contains(from) && !it.counts(*others, self.config.w))
        };
        let is_whole = !self.catching_up.as_deref().is_some_and(lacks);
        let part = LeaderlessMessage::CatchUpPart { since, after, cells, is_last, is_whole };
        out.send_after(self.must_be_durable(), from, part);
    }

    /// Handles a part of what another node holds.
    pub(super) fn on_catch_up_part(
        &mut self,
        from: NodeId,
        (since, after): (Wall, Option<Key>),
        cells: Vec<(Key, Versions)>,
        (is_last, is_whole): (bool, bool),
        out: &mut Effects<Self>,
    ) {
        let is_next = |it: &CatchingUp| it.since == since && it.after(from) == after.as_ref();
        if !self.catching_up.as_deref().is_some_and(is_next) {
            return;
        }
        let last = cells.last().map(|(key, _)| key.clone());
        for (key, versions) in cells {
            let (way, then) = (Way::CatchingUp, Then::Nothing);
            self.receive(Arrival { from, key, versions, way, then }, out);
        }
        if self.config.causal {
            self.let_in(out);
        }
        let has_all = is_last && !self.held_back().any(|(whose, ..)| whose == from);
        let Some(it) = self.catching_up.as_mut() else { return };
        let is_whole = is_whole && it.parts.remove(&from).is_none_or(|part| part.is_whole);
        if has_all {
            it.heard.insert(from);
            if is_whole {
                it.whole.insert(from);
            }
            self.see_whether_it_has_caught_up(out);
        } else if !is_last {
            it.parts.insert(from, Part { after: last.clone(), is_whole });
            out.send(from, LeaderlessMessage::CatchUp { since, after: last });
        }
    }

    fn see_whether_it_has_caught_up(&mut self, out: &mut Effects<Self>) {
        let is_silent = self.is_silent();
        let Some(it) = self.catching_up.as_mut() else { return };
        if !is_silent && !std::mem::replace(&mut it.is_told, true) {
            out.note(LeaderlessNote::CaughtUp { with: it.heard });
        }
        if it.has_heard_all(it.asked) {
            self.catching_up = None;
            self.memory = Memory::CaughtUp;
            out.cancel_timer(CATCH_UP_TIMER);
            self.persist(LeaderlessChange::CaughtUp, out);
        }
    }
}

impl Leaderless {
    /// Returns the request if this replica can handle it. Otherwise forwards it to another replica of the key, or declines it if
    /// another node has forwarded it here.
    pub(super) fn unless_catching_up(
        &mut self,
        request: Box<Request>,
        asker: Option<NodeId>,
        out: &mut Effects<Self>,
    ) -> Option<Box<Request>> {
        if self.can_see_to(&request.operation.key, &request.operation.update) {
            return Some(request);
        }
        match asker {
            Some(node) => out.send(node, LeaderlessMessage::NotYet { request: request.id }),
            None => self.hand_on(None, request, out),
        }
        None
    }

    /// Forwards a request to the key's next replica that seems alive, after the one that declined it.
    fn hand_on(&mut self, after: Option<NodeId>, request: Box<Request>, out: &mut Effects<Self>) {
        if let Some(owner) = self.must_take(&request) {
            return self.refuse_without_owner(owner, &request, None, out);
        }
        let home = self.home(&request.operation.key);
        let passed = home.iter().position(|node| Some(*node) == after).map_or(0, |at| at + 1);
        let next = home[passed..].iter().copied().find(|node| *node != self.id && self.is_alive(*node));
        if let Some(next) = next {
            return self.forward(next, request, out);
        }
        self.refuse_for_want(&request, None, NodeSet::EMPTY, 1, out);
    }

    /// Handles a declined request: the other node's disk was erased, and it is catching up.
    pub(super) fn on_not_yet(&mut self, from: NodeId, request: RequestId, out: &mut Effects<Self>) {
        let Some(open) = self.open.get_mut(&request) else { return };
        let wait = open.wait;
        match &mut open.phase {
            Phase::Forwarded { to, request: handed_on, .. } if *to == from => {
                let handed_on = handed_on.clone();
                self.open.remove(&request);
                out.settle(wait);
                self.hand_on(Some(from), handed_on, out);
            }
            Phase::Read { declined, .. } => {
                if declined.insert(from) {
                    self.go_on_without(request, out);
                }
            }
            Phase::Forwarded { .. } | Phase::Write { .. } | Phase::WriteBack { .. } | Phase::Behind { .. } => {}
        }
    }

    /// Continues a read after a replica has declined to answer: asks another one if only R were asked, and fails the read if
    /// too few are left.
    fn go_on_without(&mut self, id: RequestId, out: &mut Effects<Self>) {
        let Some(open) = self.open.get(&id) else { return };
        let living = self.living(&self.targets(&open.key));
        let is_sparing = self.config.read_fanout == Fanout::Quorum && !open.is_answered;
        let Some(open) = self.open.get_mut(&id) else { return };
        let Phase::Read { asked, replies, declined, need, .. } = &mut open.phase else { return };
        if let Some(spare) = living.difference(*asked).iter().next().filter(|_| is_sparing) {
            asked.insert(spare);
            out.send(spare, LeaderlessMessage::Get { request: id, key: open.key.clone() });
        }
        let replied: NodeSet = replies.iter().map(|(node, _)| *node).collect();
        let (able, need) = (asked.difference(*declined), usize::from(*need));
        if open.is_answered {
            if replied == able {
                self.open.remove(&id);
            }
        } else if able.len() < need {
            self.give_up(id, out);
        } else {
            out.settle(open.wait);
            let others = need - replied.len().min(need);
            let wait = self.begin_wait(READ_WAIT, id, (able.difference(replied), others), out);
            if let Some(open) = self.open.get_mut(&id) {
                open.wait = wait;
            }
        }
    }
}
