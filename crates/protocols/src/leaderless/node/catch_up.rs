//! Catching up after a disk was erased. The replica has acknowledged writes that it no longer holds, so it must not
//! count towards read quorums: with N=3 and W=2 an acknowledged write may be left on one replica, and a read of the
//! other two would miss it. So the replica serves no read of a key until it has received everything that N-W+1 of the
//! key's other replicas hold. An acknowledged write is on W replicas, hence on at least W-1 of the N-1 others, and no
//! N-W+1 of those can all miss it. Replicas that are catching up themselves do not count, since they may lack the same
//! write; if too few remain, the replica must hear from all others. It waits for those that are down. None of this
//! needs anti-entropy. A cluster's first start is exempt, since nothing can have been lost yet.
//!
//! Meanwhile the replica stores and acknowledges writes, and these count towards W: while it serves no reads, a read
//! reaches R of the N-1 others, W-1 of which have the write, and the two sets still overlap because R+W>N. It also
//! sends its data to other replicas that are catching up, since a write it has acknowledged may exist nowhere else.
//!
//! Writes for which the replica assigns dots or keeps its own count (siblings, counters, sets, texts) need more, since
//! a reused dot hides one of two writes. No other node may know which dots it has assigned: their keys may have been
//! deleted and purged, or their messages may still be in flight. So each new disk gets a new actor id
//! ([`NodeId::actor_id_after`]), as Riak's virtual nodes do.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, RequestId, Wall};
use netsplit_sim::protocol::{Effects, Key, Request, Update};

use super::breaks::Break;
use super::coordinate::RequestPhase;
use super::persist::DiskState;
use super::replica::{AfterMerge, Arrival};
use super::update::needs_local_versions;
use super::version::Versions;
use super::{
    ArrivalPath, CATCH_UP_TIMER, Fanout, Leaderless, LeaderlessChange, LeaderlessMessage, LeaderlessNote, READ_WAIT,
};

/// What a replica has received from the others since it restarted with an erased disk.
#[derive(Clone, Debug)]
pub struct CatchingUp {
    /// When it started to catch up, by its wall clock. Used to ignore responses to an earlier attempt.
    since: Wall,
    /// The other replicas of its keys: one set for each distinct preference list that contains it.
    peer_sets: Vec<NodeSet>,
    /// All nodes that may hold any of its keys; with sloppy quorums, every other member.
    sources: NodeSet,
    /// The progress of the transfers that have begun but not finished.
    transfers: BTreeMap<NodeId, CatchUpTransfer>,
    /// The nodes that have sent everything they hold.
    finished: NodeSet,
    /// Those of `finished` that were not catching up themselves.
    authoritative: NodeSet,
    /// Whether the trace already records that it has caught up.
    is_noted: bool,
}

/// How far a replica whose disk was erased has got in fetching one other node's data.
#[derive(Clone, Debug)]
struct CatchUpTransfer {
    /// The last key received.
    after: Option<Key>,
    /// Whether the sender was not catching up itself during any page so far.
    is_authoritative: bool,
}

impl CatchingUp {
    /// The replicas that have sent everything they hold.
    #[must_use]
    pub fn finished_sources(&self) -> NodeSet {
        self.finished
    }

    /// The replicas that have sent everything and were not catching up themselves.
    #[must_use]
    pub fn authoritative_sources(&self) -> NodeSet {
        self.authoritative
    }

    /// Whether this node may serve reads of a key again, given the key's other replicas and the write quorum.
    fn is_caught_up_with(&self, others: NodeSet, w: u8) -> bool {
        let need = (others.len() + 2).saturating_sub(usize::from(w));
        others.intersection(self.authoritative).len() >= need || self.has_heard_all(others)
    }

    /// Whether every node in `others` has sent all its data to this recovering replica.
    fn has_heard_all(&self, others: NodeSet) -> bool {
        others.difference(self.finished).is_empty()
    }

    /// The last key received in the unfinished transfer from `node`, after which the next page starts.
    fn last_key_from(&self, node: NodeId) -> Option<&Key> {
        self.transfers.get(&node).and_then(|part| part.after.as_ref())
    }
}

impl Leaderless {
    /// The progress of catching up; `None` if its disk was not erased, or once all sources have finished.
    #[must_use]
    pub fn catching_up(&self) -> Option<&CatchingUp> {
        self.catching_up.as_deref()
    }

    /// Whether it may serve reads of a key. False after its disk was erased, until it has caught up.
    #[must_use]
    pub fn can_serve_reads(&self, key: &Key) -> bool {
        self.catching_up
            .as_ref()
            .is_none_or(|it| !self.is_replica_of(key) || it.is_caught_up_with(self.other_replicas(key), self.config.w))
    }

    /// Whether it still declines reads of some keys because it is catching up.
    #[must_use]
    pub fn declines_reads(&self) -> bool {
        self.catching_up
            .as_ref()
            .is_some_and(|it| it.peer_sets.iter().any(|others| !it.is_caught_up_with(*others, self.config.w)))
    }

    /// The other replicas of a key.
    fn other_replicas(&self, key: &Key) -> NodeSet {
        self.preference_list(key).iter().copied().collect::<NodeSet>().without(self.id)
    }

    /// Whether this node can update a key and give the write a unique id (a dot): it has caught up on the key after any
    /// disk erasure, and has an actor id for its current disk.
    #[must_use]
    pub fn can_change(&self, key: &Key) -> bool {
        self.actor_id.is_some() && self.can_serve_reads(key)
    }

    /// Whether this node has recovered enough data after any disk erasure to coordinate this update.
    fn can_coordinate(&self, key: &Key, update: &Update) -> bool {
        match needs_local_versions(self.config.conflicts_of(key), update) {
            true if self.assigns_dots(key) => self.can_change(key),
            needs_copy => {
                let asks =
                    needs_copy || update.is_read() || self.config.queries_timestamp(key) || self.config.has_owner(key);
                !asks || self.can_serve_reads(key)
            }
        }
    }

    /// If this node's disk was erased, starts fetching its keys from the other replicas.
    pub(super) fn start_catching_up(&mut self, out: &mut Effects<Self>) {
        if self.disk_state != DiskState::Erased || self.config.breaks(Break::AnswerAfterErasure) {
            return;
        }
        let mut peer_sets: Vec<NodeSet> = self
            .preference_lists
            .iter()
            .filter(|home| home.contains(&self.id) && home.len() > 1)
            .map(|home| home.iter().copied().collect::<NodeSet>().without(self.id))
            .collect();
        netsplit_sim::base::sort(&mut peer_sets);
        peer_sets.dedup();
        if peer_sets.is_empty() {
            // No other node replicates its keys.
            return;
        }
        let sharers = peer_sets.iter().fold(NodeSet::EMPTY, |all, others| all.union(*others));
        self.catching_up = Some(Box::new(CatchingUp {
            since: self.now.wall,
            peer_sets,
            sources: if self.config.sloppy { self.members.without(self.id) } else { sharers },
            transfers: BTreeMap::new(),
            finished: NodeSet::EMPTY,
            authoritative: NodeSet::EMPTY,
            is_noted: false,
        }));
        out.note(LeaderlessNote::Erased);
        self.on_catch_up_due(out);
    }

    /// Requests data to refill an erased disk from every source that has not yet sent everything while being caught up
    /// itself. This also retries lost requests.
    pub(super) fn on_catch_up_due(&mut self, out: &mut Effects<Self>) {
        let Some(it) = &self.catching_up else { return };
        for node in it.sources.difference(it.authoritative).iter() {
            out.send(node, LeaderlessMessage::CatchUp { since: it.since, after: it.last_key_from(node).cloned() });
        }
        out.set_timer_exactly(CATCH_UP_TIMER, self.config.request_timeout);
    }

    /// Sends a replica whose disk was erased the next page of its keys, after the key `after`. `since` identifies its
    /// catch-up attempt.
    pub(super) fn on_catch_up(&mut self, from: NodeId, since: Wall, after: Option<Key>, out: &mut Effects<Self>) {
        let (cells, is_last) = self.catch_up_page(from, after.as_ref());
        if cells.is_empty() && !is_last {
            // The byte budget is used up. The replica will ask again.
            return;
        }
        let lacks = |it: &CatchingUp| {
            it.peer_sets.iter().any(|others| others.contains(from) && !it.is_caught_up_with(*others, self.config.w))
        };
        let is_whole = !self.catching_up.as_deref().is_some_and(lacks);
        let part = LeaderlessMessage::CatchUpPart { since, after, cells, is_last, is_whole };
        out.send_after(self.reply_barrier(), from, part);
    }

    /// Merges one page of another node's data after a disk erasure, and requests the next unless `is_last`. `since` and
    /// `after` echo the request; `is_whole` means that the sender is not catching up itself.
    pub(super) fn on_catch_up_part(
        &mut self,
        from: NodeId,
        (since, after): (Wall, Option<Key>),
        cells: Vec<(Key, Versions)>,
        (is_last, is_whole): (bool, bool),
        out: &mut Effects<Self>,
    ) {
        let is_next = |it: &CatchingUp| it.since == since && it.last_key_from(from) == after.as_ref();
        if !self.catching_up.as_deref().is_some_and(is_next) {
            return;
        }
        let last = cells.last().map(|(key, _)| key.clone());
        for (key, versions) in cells {
            let (way, then) = (ArrivalPath::CatchingUp, AfterMerge::Nothing);
            self.receive(Arrival { from, key, versions, path: way, after_merge: then }, out);
        }
        if self.config.causal {
            self.release_held_back(out);
        }
        let has_all = is_last && !self.held_back().any(|(whose, ..)| whose == from);
        let Some(it) = self.catching_up.as_mut() else { return };
        let is_whole = is_whole && it.transfers.remove(&from).is_none_or(|part| part.is_authoritative);
        if has_all {
            it.finished.insert(from);
            if is_whole {
                it.authoritative.insert(from);
            }
            self.maybe_finish_catching_up(out);
        } else if !is_last {
            it.transfers.insert(from, CatchUpTransfer { after: last.clone(), is_authoritative: is_whole });
            out.send(from, LeaderlessMessage::CatchUp { since, after: last });
        }
    }

    /// Records in the trace when this replica can serve reads again, and ends its recovery once every source has sent
    /// all its data.
    fn maybe_finish_catching_up(&mut self, out: &mut Effects<Self>) {
        let declines_reads = self.declines_reads();
        let Some(it) = self.catching_up.as_mut() else { return };
        if !declines_reads && !std::mem::replace(&mut it.is_noted, true) {
            out.note(LeaderlessNote::CaughtUp { with: it.finished });
        }
        if it.has_heard_all(it.sources) {
            self.catching_up = None;
            self.disk_state = DiskState::CaughtUp;
            out.cancel_timer(CATCH_UP_TIMER);
            self.persist(LeaderlessChange::CaughtUp, out);
        }
    }
}

impl Leaderless {
    /// Returns the request if this replica can handle it. Otherwise forwards it to another replica of the key, or declines it if
    /// another node has forwarded it here.
    pub(super) fn divert_if_catching_up(
        &mut self,
        request: Box<Request>,
        forwarder: Option<NodeId>,
        out: &mut Effects<Self>,
    ) -> Option<Box<Request>> {
        if self.can_coordinate(&request.operation.key, &request.operation.update) {
            return Some(request);
        }
        match forwarder {
            Some(node) => out.send(node, LeaderlessMessage::NotYet { request: request.id }),
            None => self.forward_to_next_replica(None, request, out),
        }
        None
    }

    /// Forwards a request to the key's next replica that seems alive, after the one that declined it.
    fn forward_to_next_replica(&mut self, after: Option<NodeId>, request: Box<Request>, out: &mut Effects<Self>) {
        if let Some(owner) = self.required_coordinator(&request) {
            return self.reject_owner_unavailable(owner, &request, None, out);
        }
        let home = self.preference_list(&request.operation.key);
        let passed = home.iter().position(|node| Some(*node) == after).map_or(0, |at| at + 1);
        let next = home[passed..].iter().copied().find(|node| *node != self.id && self.is_alive(*node));
        if let Some(next) = next {
            return self.forward(next, request, out);
        }
        self.reject_too_few_alive(&request, None, NodeSet::EMPTY, 1, out);
    }

    /// Handles a declined request: the other node's disk was erased, and it is catching up.
    pub(super) fn on_not_yet(&mut self, from: NodeId, request: RequestId, out: &mut Effects<Self>) {
        let Some(open) = self.open.get_mut(&request) else { return };
        let wait = open.wait;
        match &mut open.phase {
            RequestPhase::Forwarded { to, request: forwarded, .. } if *to == from => {
                let forwarded = forwarded.clone();
                self.open.remove(&request);
                out.end_wait(wait);
                self.forward_to_next_replica(Some(from), forwarded, out);
            }
            RequestPhase::Read { declined, .. } => {
                if declined.insert(from) {
                    self.continue_read_after_decline(request, out);
                }
            }
            RequestPhase::Forwarded { .. }
            | RequestPhase::Write { .. }
            | RequestPhase::WriteBack { .. }
            | RequestPhase::Behind { .. } => {}
        }
    }

    /// Continues a read after a replica has declined it: asks another one if only R were asked, and fails the read if
    /// too few are left.
    fn continue_read_after_decline(&mut self, id: RequestId, out: &mut Effects<Self>) {
        let Some(open) = self.open.get(&id) else { return };
        let alive = self.alive_targets(&self.targets(&open.key));
        let is_sparing = self.config.read_fanout == Fanout::Quorum && !open.is_answered;
        let Some(open) = self.open.get_mut(&id) else { return };
        let RequestPhase::Read { asked, replies, declined, need, .. } = &mut open.phase else { return };
        if let Some(spare) = alive.difference(*asked).iter().next().filter(|_| is_sparing) {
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
            out.end_wait(open.wait);
            let others = need - replied.len().min(need);
            let wait = self.begin_wait(READ_WAIT, id, (able.difference(replied), others), out);
            if let Some(open) = self.open.get_mut(&id) {
                open.wait = wait;
            }
        }
    }
}
