//! Coordinating a request: which replicas take part, which have responded, when to reply to the client, and the
//! timeout.

use netsplit_sim::base::{NodeId, NodeSet, RequestId, SimDuration, WaitId};
use netsplit_sim::protocol::{Context, Effects, Key, Refusal, Reply, Request};

use super::breaks::Break;
use super::config_and_defaults::Coordinator;
use super::placement::Targets;
use super::update::{needs_local_versions, works_on_fallback};
use super::version::Versions;
use super::{DEADLINE_TIMER, Leaderless, LeaderlessNote};

/// A request that this node coordinates.
#[derive(Clone, Debug)]
pub struct Coordination {
    pub request: RequestId,
    pub key: Key,
    /// The node that forwarded it, if the client contacted another node.
    pub asker: Option<NodeId>,
    /// Whether the client already has its reply, while late responses are still being collected.
    pub is_answered: bool,
    pub phase: RequestPhase,
    /// The context that the client has sent.
    pub(super) context: Context,
    pub(super) wait: WaitId,
}

/// What a coordinated request is waiting for.
#[derive(Clone, Debug)]
pub enum RequestPhase {
    /// Waits for acknowledgements.
    Write {
        /// The participants, each with the replica it is a fallback for, if any.
        targets: Vec<(NodeId, Option<NodeId>)>,
        /// The nodes that have it on disk.
        acked: NodeSet,
        /// How many acknowledgements are needed.
        need: u8,
        versions: Versions,
    },
    /// Waits for replies.
    Read {
        asked: NodeSet,
        replies: Vec<(NodeId, Option<Versions>)>,
        /// The replicas that have declined, since their disks were erased and they are catching up.
        declined: NodeSet,
        /// How many replies are needed.
        need: u8,
        /// The write that begins once this timestamp query completes; `None` for a client's read.
        write: Option<Box<Request>>,
    },
    /// Writes a read's result back, and replies only once enough replicas have it.
    WriteBack {
        /// The replicas that hold the result.
        holders: NodeSet,
        /// How many replicas must hold it.
        need: u8,
        /// The result of the read.
        found: Versions,
    },
    /// Waits for the replica that the request was forwarded to.
    Forwarded {
        to: NodeId,
        /// Whether it is a read, which has no effect if it fails.
        is_read: bool,
        /// Kept to forward it to another replica if that one declines.
        request: Box<Request>,
    },
    /// Waits for causal dependencies: versions that the client has seen elsewhere.
    Behind {
        /// The request, which has had no effect yet.
        request: Box<Request>,
    },
}

impl Leaderless {
    pub(super) fn on_request(&mut self, request: Box<Request>, out: &mut Effects<Self>) {
        self.coordinate(request, None, out);
    }

    /// Coordinates a client's request, or forwards it to a replica of the key. `forwarder` is the node that relayed it
    /// here, if any.
    pub(super) fn coordinate(&mut self, request: Box<Request>, forwarder: Option<NodeId>, out: &mut Effects<Self>) {
        let Some(request) = self.divert_to_owner(request, forwarder, out) else { return };
        let Some(request) = self.divert_if_catching_up(request, forwarder, out) else { return };
        let Some(request) = self.defer_if_deps_missing(request, forwarder, out) else { return };
        let key = &request.operation.key;
        let conflicts = self.config.conflicts_of(key);
        let update = &request.operation.update;
        let needs_replica = self.config.coordinator == Coordinator::Replica || needs_local_versions(conflicts, update);
        // Looked up once, since that takes a hash and a search.
        let home = self.preference_list(key);
        if needs_replica && forwarder.is_none() && !home.contains(&self.id) {
            if let Some(live_replica) = home.iter().copied().find(|node| self.is_alive(*node)) {
                return self.forward(live_replica, request, out);
            }
            // A CRDT update applied only here must be handed off later, or it would be acknowledged and lost.
            let stays_here = conflicts.is_crdt() && !update.is_read() && !self.config.hinted_handoff;
            if !self.config.sloppy || stays_here || !works_on_fallback(conflicts, update) {
                return self.reject_too_few_alive(&request, forwarder, NodeSet::EMPTY, 1, out);
            }
        }
        let targets = self.targets_of(key, home);
        if request.operation.update.is_read() {
            self.begin_read(&request, forwarder, &targets, out);
        } else if self.config.queries_timestamp(key) {
            self.begin_timestamp_query(request, forwarder, &targets, out);
        } else {
            self.begin_write(&request, forwarder, (targets, None), out);
        }
    }

    /// Whether at least `need` of the `targets` seem alive. If not, rejects the request at once: nothing has been done
    /// yet, so it has definitely failed.
    pub(super) fn check_enough_alive(
        &self,
        request: &Request,
        forwarder: Option<NodeId>,
        (targets, need): (&Targets, u8),
        out: &mut Effects<Self>,
    ) -> bool {
        let alive = self.alive_targets(targets);
        let is_enough = alive.len() >= usize::from(need);
        if !is_enough {
            self.reject_too_few_alive(request, forwarder, alive, need, out);
        }
        is_enough
    }

    /// Rejects a request as unavailable because only the replicas in `alive`, fewer than `need`, seem to be up.
    pub(super) fn reject_too_few_alive(
        &self,
        request: &Request,
        forwarder: Option<NodeId>,
        alive: NodeSet,
        need: u8,
        out: &mut Effects<Self>,
    ) {
        let key = request.operation.key.clone();
        out.note(LeaderlessNote::TooFewAlive { request: request.id, key, need, alive });
        self.send_reply(request.id, forwarder, Reply::Refused(Refusal::Unavailable), out);
    }

    /// Replies to the client, or to the node that forwarded the request.
    pub(super) fn send_reply(
        &self,
        request: RequestId,
        forwarder: Option<NodeId>,
        reply: Reply,
        out: &mut Effects<Self>,
    ) {
        match forwarder {
            None => out.reply(request, reply, None),
            Some(node) => out.send(node, super::LeaderlessMessage::Forwarded { request, reply }),
        }
    }

    /// How many replica acknowledgements a write needs before the client gets its reply.
    pub(super) fn write_quorum(&self) -> u8 {
        if self.config.breaks(Break::AnswerBeforeQuorum) { (self.config.w - 1).max(1) } else { self.config.w }
    }

    /// Records in the trace that a request waits for `need` of the other `members`, and returns the wait's id. `kind`
    /// is one of the `*_WAIT` constants.
    pub(super) fn begin_wait(
        &mut self,
        kind: u8,
        request: RequestId,
        (members, need): (NodeSet, usize),
        out: &mut Effects<Self>,
    ) -> WaitId {
        self.last_wait_number += 1;
        let wait = WaitId { kind, number: self.last_wait_number };
        let others = members.without(self.id);
        out.wait(wait, Some(request), others, need.min(others.len()) as u8);
        wait
    }

    /// Tracks a request until its timeout. Some writes get twice as long: a forwarded write with a timestamp query
    /// waits for the replicas twice, and an owner replicates a write only once it is on the owner's own disk.
    pub(super) fn track_request(&mut self, coordination: Coordination, out: &mut Effects<Self>) {
        let takes_longer = match coordination.phase {
            RequestPhase::Forwarded { is_read: false, .. } => {
                self.config.queries_timestamp(&coordination.key) || self.config.has_owner(&coordination.key)
            }
            RequestPhase::Write { .. } => self.config.has_owner(&coordination.key),
            _ => false,
        };
        let waits = if takes_longer { 2 } else { 1 };
        let timeout = SimDuration(self.config.request_timeout.0.saturating_mul(waits));
        let deadline = self.now.monotonic + timeout;
        let at = self.deadlines.partition_point(|(other, _)| *other <= deadline);
        if at == 0 {
            out.set_timer_exactly(DEADLINE_TIMER, timeout);
        }
        self.deadlines.insert(at, (deadline, coordination.request));
        self.open.insert(coordination.request, Box::new(coordination));
    }

    /// Gives up on the coordinated requests that have timed out, and sets the timer for the next deadline.
    pub(super) fn on_deadline(&mut self, out: &mut Effects<Self>) {
        let now = self.now.monotonic;
        while let Some((deadline, request)) = self.deadlines.front().copied() {
            if deadline <= now {
                self.deadlines.pop_front();
                self.give_up(request, out);
            } else if self.open.contains_key(&request) {
                break;
            } else {
                self.deadlines.pop_front();
            }
        }
        if let Some((deadline, _)) = self.deadlines.front() {
            out.set_timer_exactly(DEADLINE_TIMER, deadline.since(now));
        }
    }

    /// Handles the timeout of a request. Replicas that have stored a write keep it.
    pub(super) fn give_up(&mut self, request: RequestId, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.remove(&request) else { return };
        if !coordination.is_answered {
            out.end_wait(coordination.wait);
            let (need, replied, is_read) = coordination.quorum_status();
            out.note(LeaderlessNote::GaveUp { request, need, replied });
            // A read has no effect, so it has definitely failed. A write may be on some replicas.
            let reply = if is_read { Reply::Refused(Refusal::Unavailable) } else { Reply::GaveUp };
            self.send_reply(request, coordination.asker, reply, out);
        }
        if let RequestPhase::Write { targets, acked, versions, .. } = coordination.phase {
            self.store_hints_for_unacked(&coordination.key, &targets, acked, versions, out);
        }
    }
}

impl Coordination {
    /// How many responses are needed, which nodes have responded, and whether the request can be abandoned without any
    /// effect.
    fn quorum_status(&self) -> (u8, NodeSet, bool) {
        match &self.phase {
            RequestPhase::Write { acked, need, .. } => (*need, *acked, false),
            RequestPhase::Read { replies, need, .. } => (*need, replies.iter().map(|(node, _)| *node).collect(), true),
            RequestPhase::WriteBack { holders, need, .. } => (*need, *holders, true),
            RequestPhase::Forwarded { is_read, .. } => (1, NodeSet::EMPTY, *is_read),
            RequestPhase::Behind { .. } => (1, NodeSet::EMPTY, true),
        }
    }

    /// The nodes that have not replied yet.
    #[must_use]
    pub fn waits_for(&self) -> NodeSet {
        match &self.phase {
            RequestPhase::Write { targets, acked, .. } => {
                targets.iter().map(|(node, _)| *node).collect::<NodeSet>().difference(*acked)
            }
            RequestPhase::Read { asked, replies, declined, .. } => {
                asked.difference(*declined).difference(replies.iter().map(|(node, _)| *node).collect())
            }
            RequestPhase::WriteBack { .. } | RequestPhase::Behind { .. } => NodeSet::EMPTY,
            RequestPhase::Forwarded { to, .. } => NodeSet::EMPTY.with(*to),
        }
    }
}
