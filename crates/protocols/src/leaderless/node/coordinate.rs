//! The coordinator of a request: which replicas take part, who has replied, when to answer the client, and the timeout.

use netsplit_sim::base::{NodeId, NodeSet, RequestId, SimDuration, WaitId};
use netsplit_sim::protocol::{Context, Effects, Key, Refusal, Reply, Request};

use super::breaks::Break;
use super::config_and_defaults::Coordinator;
use super::placement::Targets;
use super::update::{needs_copy, works_without_copy};
use super::version::Versions;
use super::{DEADLINE_TIMER, Leaderless, LeaderlessNote};

/// A request that this node coordinates.
#[derive(Clone, Debug)]
pub struct Coordination {
    pub request: RequestId,
    pub key: Key,
    /// The node that forwarded it, if the client contacted another node.
    pub asker: Option<NodeId>,
    /// Whether the client has its answer already, while late replies are still collected.
    pub is_answered: bool,
    pub phase: Phase,
    /// The context that the client has sent.
    pub(super) context: Context,
    pub(super) wait: WaitId,
}

/// The progress of a request.
#[derive(Clone, Debug)]
pub enum Phase {
    /// Waits for acknowledgements.
    Write {
        /// The participants, each with the replica that it stands in for, if any.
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
        /// The write that asks for the latest timestamp, and begins after the replies; none for a client's read.
        write: Option<Box<Request>>,
    },
    /// Writes the result back and waits until enough replicas have it, before the read is answered.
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
    /// Waits for dependencies: versions that the client has seen elsewhere.
    Behind {
        /// The request, which has had no effect yet.
        request: Box<Request>,
    },
}

impl Leaderless {
    pub(super) fn on_request(&mut self, request: Box<Request>, out: &mut Effects<Self>) {
        self.see_to(request, None, out);
    }

    /// Coordinates a request, or forwards it to a replica of the key.
    pub(super) fn see_to(&mut self, request: Box<Request>, asker: Option<NodeId>, out: &mut Effects<Self>) {
        let Some(request) = self.unless_owned(request, asker, out) else { return };
        let Some(request) = self.unless_catching_up(request, asker, out) else { return };
        let Some(request) = self.unless_behind(request, asker, out) else { return };
        let key = &request.operation.key;
        let conflicts = self.config.conflicts_of(key);
        let update = &request.operation.update;
        let wants_home = self.config.coordinator == Coordinator::Replica || needs_copy(conflicts, update);
        // Looked up once, since that takes a hash and a search.
        let home = self.home(key);
        if wants_home && asker.is_none() && !home.contains(&self.id) {
            if let Some(living) = home.iter().copied().find(|node| self.is_alive(*node)) {
                return self.forward(living, request, out);
            }
            // A change that is counted only here must be handed over later, or it would be acknowledged and lost.
            let stays_here = conflicts.is_typed() && !update.is_read() && !self.config.hinted_handoff;
            if !self.config.sloppy || stays_here || !works_without_copy(conflicts, update) {
                return self.refuse_for_want(&request, asker, NodeSet::EMPTY, 1, out);
            }
        }
        let targets = self.targets_of(key, home);
        if request.operation.update.is_read() {
            self.begin_read(&request, asker, &targets, out);
        } else if self.config.asks_first(key) {
            self.ask_first(request, asker, &targets, out);
        } else {
            self.begin_write(&request, asker, (targets, None), out);
        }
    }

    /// Refuses a request at once if too few replicas seem alive. Nothing has been done yet, so the outcome is certain.
    pub(super) fn has_enough(
        &self,
        request: &Request,
        asker: Option<NodeId>,
        (targets, need): (&Targets, u8),
        out: &mut Effects<Self>,
    ) -> bool {
        let alive = self.living(targets);
        let is_enough = alive.len() >= usize::from(need);
        if !is_enough {
            self.refuse_for_want(request, asker, alive, need, out);
        }
        is_enough
    }

    pub(super) fn refuse_for_want(
        &self,
        request: &Request,
        asker: Option<NodeId>,
        alive: NodeSet,
        need: u8,
        out: &mut Effects<Self>,
    ) {
        let key = request.operation.key.clone();
        out.note(LeaderlessNote::TooFewAlive { request: request.id, key, need, alive });
        self.tell(request.id, asker, Reply::Refused(Refusal::Unavailable), out);
    }

    /// Replies to the client, or to the node that forwarded the request.
    pub(super) fn tell(&self, request: RequestId, asker: Option<NodeId>, reply: Reply, out: &mut Effects<Self>) {
        match asker {
            None => out.reply(request, reply, None),
            Some(node) => out.send(node, super::LeaderlessMessage::Forwarded { request, reply }),
        }
    }

    /// How many acknowledgements a write needs before it is answered.
    pub(super) fn write_need(&self) -> u8 {
        if self.config.breaks(Break::AnswerBeforeQuorum) { (self.config.w - 1).max(1) } else { self.config.w }
    }

    /// Declares a wait for other nodes on behalf of a request.
    pub(super) fn begin_wait(
        &mut self,
        kind: u8,
        request: RequestId,
        (members, need): (NodeSet, usize),
        out: &mut Effects<Self>,
    ) -> WaitId {
        self.waits += 1;
        let wait = WaitId { kind, number: self.waits };
        let others = members.without(self.id);
        out.wait(wait, Some(request), others, need.min(others.len()) as u8);
        wait
    }

    /// Tracks a request until its timeout. Some writes take twice as long: one that asks first may wait for the replicas twice, which whoever
    /// has forwarded it must allow for, and an owner's goes to the others only when it is on the owner's disk.
    pub(super) fn watch(&mut self, coordination: Coordination, out: &mut Effects<Self>) {
        let takes_longer = match coordination.phase {
            Phase::Forwarded { is_read: false, .. } => {
                self.config.asks_first(&coordination.key) || self.config.has_owner(&coordination.key)
            }
            Phase::Write { .. } => self.config.has_owner(&coordination.key),
            _ => false,
        };
        let waits = if takes_longer { 2 } else { 1 };
        let patience = SimDuration(self.config.request_timeout.0.saturating_mul(waits));
        let deadline = self.now.monotonic + patience;
        let at = self.deadlines.partition_point(|(other, _)| *other <= deadline);
        if at == 0 {
            out.set_timer_exactly(DEADLINE_TIMER, patience);
        }
        self.deadlines.insert(at, (deadline, coordination.request));
        self.open.insert(coordination.request, Box::new(coordination));
    }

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
            out.settle(coordination.wait);
            let (need, replied, is_read) = coordination.standing();
            out.note(LeaderlessNote::GaveUp { request, need, replied });
            // A read leaves nothing behind, so it has certainly failed. A write may be on some replicas.
            let reply = if is_read { Reply::Refused(Refusal::Unavailable) } else { Reply::GaveUp };
            self.tell(request, coordination.asker, reply, out);
        }
        if let Phase::Write { targets, acked, versions, .. } = coordination.phase {
            self.keep_hints_for_absent(&coordination.key, &targets, acked, versions, out);
        }
    }
}

impl Coordination {
    /// How many replies are needed, who has replied, and whether the request can be given up without any effect.
    fn standing(&self) -> (u8, NodeSet, bool) {
        match &self.phase {
            Phase::Write { acked, need, .. } => (*need, *acked, false),
            Phase::Read { replies, need, .. } => (*need, replies.iter().map(|(node, _)| *node).collect(), true),
            Phase::WriteBack { holders, need, .. } => (*need, *holders, true),
            Phase::Forwarded { is_read, .. } => (1, NodeSet::EMPTY, *is_read),
            Phase::Behind { .. } => (1, NodeSet::EMPTY, true),
        }
    }

    /// The nodes that have not replied yet.
    #[must_use]
    pub fn waits_for(&self) -> NodeSet {
        match &self.phase {
            Phase::Write { targets, acked, .. } => {
                targets.iter().map(|(node, _)| *node).collect::<NodeSet>().difference(*acked)
            }
            Phase::Read { asked, replies, declined, .. } => {
                asked.difference(*declined).difference(replies.iter().map(|(node, _)| *node).collect())
            }
            Phase::WriteBack { .. } | Phase::Behind { .. } => NodeSet::EMPTY,
            Phase::Forwarded { to, .. } => NodeSet::EMPTY.with(*to),
        }
    }
}
