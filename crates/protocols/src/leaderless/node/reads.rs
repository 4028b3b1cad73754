//! Reads: ask replicas what they hold, answer with all of the first R replies merged. With blocking read repair the answer is
//! first written back until W replicas hold it, so that no later read finds less (Attiya, Bar-Noy and Dolev, "Sharing Memory
//! Robustly in Message-Passing Systems", 1995).

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::protocol::{Effects, Key, Level, Reply, Request, Update};
use xxhash_rust::xxh64::xxh64;

use super::breaks::Break;
use super::config_and_defaults::{Coordinator, Fanout, ReadRepair};
use super::coordinate::{Coordination, Phase};
use super::placement::Targets;
use super::replica::{Arrival, Own, Then};
use super::version::Versions;
use super::{Leaderless, LeaderlessMessage, READ_WAIT, WRITE_BACK_WAIT, Way};

impl Leaderless {
    pub(super) fn begin_read(
        &mut self,
        request: &Request,
        asker: Option<NodeId>,
        targets: &Targets,
        out: &mut Effects<Self>,
    ) {
        let need = self.read_need(&request.operation.update);
        if self.has_enough(request, asker, (targets, need), out) {
            self.ask(request, asker, (targets, need, None), out);
        }
    }

    /// Asks R replicas for the latest timestamp of a key before a write to it begins. Then a later write has a later timestamp,
    /// whatever the clocks say (N. Lynch and A. Shvartsman, "Robust Emulation of Shared Memory Using Dynamic
    /// Quorum-Acknowledged Broadcasts", 1997).
    pub(super) fn ask_first(
        &mut self,
        request: Box<Request>,
        asker: Option<NodeId>,
        targets: &Targets,
        out: &mut Effects<Self>,
    ) {
        let need = self.config.r;
        if self.has_enough(&request, asker, (targets, need.max(self.write_need())), out) {
            self.ask(&request, asker, (targets, need, Some(request.clone())), out);
        }
    }

    /// Asks replicas what they hold, for a read or for a write that asks first.
    fn ask(
        &mut self,
        request: &Request,
        asker: Option<NodeId>,
        (targets, need, write): (&Targets, u8, Option<Box<Request>>),
        out: &mut Effects<Self>,
    ) {
        let asked = self.whom_to_ask(request.id, targets, need);
        let is_own = asked.contains(self.id);
        let wait = self.begin_wait(READ_WAIT, request.id, (asked, usize::from(need) - usize::from(is_own)), out);
        for node in asked.without(self.id).iter() {
            out.send(node, LeaderlessMessage::Get { request: request.id, key: request.operation.key.clone() });
        }
        let phase = Phase::Read { asked, replies: Vec::new(), declined: NodeSet::EMPTY, need, write };
        let key = request.operation.key.clone();
        let context = request.context.clone();
        self.watch(Coordination { request: request.id, key, asker, is_answered: false, phase, context, wait }, out);
        if is_own {
            let held = self.store.get(&request.operation.key).cloned();
            self.when_durable(Own::Reads(request.id, held), out);
        }
    }

    /// How many replies a read waits for: R, unless the read has a level of its own. A strong one waits for N-W+1, so that one of
    /// them has taken part in each acknowledged write.
    fn read_need(&self, update: &Update) -> u8 {
        match update {
            Update::ReadAt(Level::Fast) => 1,
            Update::ReadAt(Level::Strong) => self.config.n + 1 - self.config.w,
            _ => self.config.r,
        }
    }

    /// The replicas to read from: all N, or only as many as are needed. A coordinator that is a replica comes first, then nodes
    /// that seem alive, in an order that varies between requests.
    fn whom_to_ask(&self, request: RequestId, targets: &Targets, need: u8) -> NodeSet {
        let everybody = targets.iter().map(|(node, _)| *node);
        if self.config.read_fanout == Fanout::All {
            return everybody.collect();
        }
        let rank = |node: NodeId| {
            let is_own = self.config.coordinator == Coordinator::Replica || self.config.causal;
            let is_first = node == self.id && is_own;
            let mut name = [0; 8];
            name[..4].copy_from_slice(&request.op.0.to_le_bytes());
            name[4..6].copy_from_slice(&request.attempt.to_le_bytes());
            name[6] = node.0;
            (!is_first, !self.is_alive(node), xxh64(&name, 0))
        };
        let mut ranked: Vec<NodeId> = everybody.collect();
        netsplit_sim::base::sort_by_key(&mut ranked, |node| rank(*node));
        ranked.into_iter().take(usize::from(need)).collect()
    }

    /// Handles a replica's reply.
    pub(super) fn on_get_reply(
        &mut self,
        from: NodeId,
        request: RequestId,
        versions: Option<Versions>,
        out: &mut Effects<Self>,
    ) {
        let (own, must_count_own) = (self.id, self.config.causal);
        let Some(coordination) = self.open.get_mut(&request) else { return };
        let (wait, is_answered) = (coordination.wait, coordination.is_answered);
        let Phase::Read { asked, replies, declined, need, .. } = &mut coordination.phase else { return };
        if replies.iter().any(|(node, _)| *node == from) {
            // A duplicated message must not count twice.
            return;
        }
        replies.push((from, versions));
        // Causal order needs the coordinator's own copy, which is known to hold what the client has seen.
        let has_own = !must_count_own || replies.iter().any(|(node, _)| *node == own);
        let (is_enough, is_all) =
            (replies.len() >= usize::from(*need) && has_own, replies.len() == asked.difference(*declined).len());
        if from != self.id {
            out.answered_one(from, wait);
        }
        if is_enough && !is_answered {
            self.end_read(request, out);
        } else if is_answered {
            self.mend_behind(request, out);
        }
        // A write that has asked first is under way by now, and still waits for acknowledgements.
        let is_over = |open: &Coordination| open.is_answered && matches!(open.phase, Phase::Read { .. });
        if is_all && self.open.get(&request).is_some_and(|open| is_over(open)) {
            self.open.remove(&request);
        }
    }

    /// Ends a read once R replicas have replied: merges their versions, and answers or writes back. A write that has asked first
    /// begins.
    fn end_read(&mut self, request: RequestId, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get_mut(&request) else { return };
        let Phase::Read { replies, write, .. } = &mut coordination.phase else { return };
        if let Some(write) = write.take() {
            let (found, wait, asker) = (merged(replies), coordination.wait, coordination.asker);
            self.open.remove(&request);
            // The write waits as long for the others as the question did.
            self.deadlines.retain(|(_, other)| *other != request);
            out.settle(wait);
            let targets = self.targets(&write.operation.key);
            return self.begin_write(&write, asker, (targets, found), out);
        }
        let Some(coordination) = self.open.get(&request) else { return };
        let Phase::Read { replies, .. } = &coordination.phase else { return };
        let key = coordination.key.clone();
        let Some(found) = merged(replies) else {
            return self.answer(request, Reply::read(None), out);
        };
        let holders: NodeSet = who_holds(replies, &found);
        let is_safe = holders.len() >= usize::from(self.config.w);
        if self.config.read_repair == ReadRepair::Blocking && !is_safe {
            return self.begin_write_back(request, &key, found, holders, out);
        }
        self.answer(request, self.reply_with(coordination, &found), out);
        self.mend_behind(request, out);
    }

    fn reply_with(&self, open: &Coordination, found: &Versions) -> Reply {
        let values = found.resolved(self.config.conflicts_of(&open.key));
        let context = match self.config.causal {
            true => self.past_after(&open.context, &open.key, found, true),
            false => found.context(),
        };
        Reply::Done { values, context, swapped: true }
    }

    fn begin_write_back(
        &mut self,
        request: RequestId,
        key: &Key,
        found: Versions,
        holders: NodeSet,
        out: &mut Effects<Self>,
    ) {
        let Some(mut coordination) = self.open.remove(&request) else { return };
        out.settle(coordination.wait);
        let mut targets = self.targets(key);
        targets.retain(|(node, _)| !holders.contains(*node));
        let behind: NodeSet = targets.iter().map(|(node, _)| *node).collect();
        let need = self.config.w;
        coordination.wait = self.begin_wait(WRITE_BACK_WAIT, request, (behind, usize::from(need) - holders.len()), out);
        for (node, hint_for) in targets.iter().copied().filter(|(node, _)| *node != self.id) {
            let (key, versions) = (key.clone(), found.clone());
            out.send(node, LeaderlessMessage::Put { request, key, versions, hint_for, way: Way::WriteBack });
        }
        let is_own = behind.contains(self.id);
        if is_own && !self.config.causal {
            self.take(self.id, key, &found, Way::WriteBack, out);
            let home = targets.iter().find(|(node, _)| *node == self.id).and_then(|(_, hint_for)| *hint_for);
            if let Some(home) = home {
                self.keep_hint(home, key, true, out);
            }
        }
        coordination.phase = Phase::WriteBack { holders, need, found: found.clone() };
        self.open.insert(request, coordination);
        if self.config.breaks(Break::AnswerBeforeWriteBack) {
            return self.end_write_back(request, out);
        }
        if is_own && self.config.causal {
            let (from, key, then) = (self.id, key.clone(), Then::CountOwn(request));
            self.receive(Arrival { from, key, versions: found, way: Way::WriteBack, then }, out);
        } else if is_own {
            self.when_durable(Own::Acknowledges(request), out);
        }
    }

    /// Answers a read once enough replicas hold its result.
    pub(super) fn end_write_back(&mut self, request: RequestId, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get(&request) else { return };
        let Phase::WriteBack { found, .. } = &coordination.phase else { return };
        let reply = self.reply_with(coordination, found);
        self.answer(request, reply, out);
        self.open.remove(&request);
    }
}

/// All replies merged; none if no replica has the key.
pub(super) fn merged(replies: &[(NodeId, Option<Versions>)]) -> Option<Versions> {
    let mut held = replies.iter().filter_map(|(_, versions)| versions.as_ref());
    let mut found = held.next()?.clone();
    for versions in held {
        found.merge(versions);
    }
    Some(found)
}

/// The replicas that replied with exactly these versions.
pub(super) fn who_holds(replies: &[(NodeId, Option<Versions>)], found: &Versions) -> NodeSet {
    replies.iter().filter(|(_, versions)| versions.as_ref() == Some(found)).map(|(node, _)| *node).collect()
}
