//! Reads: query the replicas and return the merge of the first R responses. With blocking read repair the result is
//! first written back until W replicas hold it, so that no later read returns something older (Attiya, Bar-Noy and
//! Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995).

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::protocol::{Effects, Key, Level, Reply, Request, Update};
use xxhash_rust::xxh64::xxh64;

use super::breaks::Break;
use super::config_and_defaults::{Coordinator, Fanout, ReadRepair};
use super::coordinate::{Coordination, RequestPhase};
use super::placement::Targets;
use super::replica::{AfterMerge, Arrival, LocalResponse};
use super::version::Versions;
use super::{ArrivalPath, Leaderless, LeaderlessMessage, READ_WAIT, WRITE_BACK_WAIT};

impl Leaderless {
    /// Starts a quorum read from `targets`, or rejects it if too few seem alive. `forwarder` is the node that relayed
    /// it, if any.
    pub(super) fn begin_read(
        &mut self,
        request: &Request,
        forwarder: Option<NodeId>,
        targets: &Targets,
        out: &mut Effects<Self>,
    ) {
        let need = self.read_quorum(&request.operation.update);
        if self.check_enough_alive(request, forwarder, (targets, need), out) {
            self.query_replicas(request, forwarder, (targets, need, None), out);
        }
    }

    /// Asks R replicas for the latest timestamp of a key before a write to it begins. Then a later write has a later timestamp,
    /// whatever the clocks say (N. Lynch and A. Shvartsman, "Robust Emulation of Shared Memory Using Dynamic
    /// Quorum-Acknowledged Broadcasts", 1997).
    pub(super) fn begin_timestamp_query(
        &mut self,
        request: Box<Request>,
        forwarder: Option<NodeId>,
        targets: &Targets,
        out: &mut Effects<Self>,
    ) {
        let need = self.config.r;
        if self.check_enough_alive(&request, forwarder, (targets, need.max(self.write_quorum())), out) {
            self.query_replicas(&request, forwarder, (targets, need, Some(request.clone())), out);
        }
    }

    /// Requests the versions of a key from `targets` and waits for `need` replies: for a read, or to find the latest
    /// timestamp before `write` begins.
    fn query_replicas(
        &mut self,
        request: &Request,
        forwarder: Option<NodeId>,
        (targets, need, write): (&Targets, u8, Option<Box<Request>>),
        out: &mut Effects<Self>,
    ) {
        let asked = self.choose_read_replicas(request.id, targets, need);
        let is_own = asked.contains(self.id);
        let wait = self.begin_wait(READ_WAIT, request.id, (asked, usize::from(need) - usize::from(is_own)), out);
        for node in asked.without(self.id).iter() {
            out.send(node, LeaderlessMessage::Get { request: request.id, key: request.operation.key.clone() });
        }
        let phase = RequestPhase::Read { asked, replies: Vec::new(), declined: NodeSet::EMPTY, need, write };
        let key = request.operation.key.clone();
        let context = request.context.clone();
        self.track_request(
            Coordination { request: request.id, key, asker: forwarder, is_answered: false, phase, context, wait },
            out,
        );
        if is_own {
            let held = self.store.get(&request.operation.key).cloned();
            self.count_when_durable(LocalResponse::Read(request.id, held), out);
        }
    }

    /// How many replies a read waits for: R, unless the read has a level of its own. A strong one waits for N-W+1, so that one of
    /// them has taken part in each acknowledged write.
    fn read_quorum(&self, update: &Update) -> u8 {
        match update {
            Update::ReadAt(Level::Fast) => 1,
            Update::ReadAt(Level::Strong) => self.config.n + 1 - self.config.w,
            _ => self.config.r,
        }
    }

    /// The replicas to read from: all N, or only as many as are needed. A coordinator that is a replica comes first, then nodes
    /// that seem alive, in an order that varies between requests.
    fn choose_read_replicas(&self, request: RequestId, targets: &Targets, need: u8) -> NodeSet {
        let all = targets.iter().map(|(node, _)| *node);
        if self.config.read_fanout == Fanout::All {
            return all.collect();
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
        let mut ranked: Vec<NodeId> = all.collect();
        netsplit_sim::base::sort_by_key(&mut ranked, |node| rank(*node));
        ranked.into_iter().take(usize::from(need)).collect()
    }

    /// Collects a replica's versions for a read. Ends the read once enough have replied, and read-repairs on later
    /// replies.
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
        let RequestPhase::Read { asked, replies, declined, need, .. } = &mut coordination.phase else { return };
        if replies.iter().any(|(node, _)| *node == from) {
            // A duplicated message must not count twice.
            return;
        }
        replies.push((from, versions));
        // Causal consistency needs the coordinator's own response, since only it is known to have what the client has
        // seen.
        let has_own = !must_count_own || replies.iter().any(|(node, _)| *node == own);
        let (is_enough, is_all) =
            (replies.len() >= usize::from(*need) && has_own, replies.len() == asked.difference(*declined).len());
        if from != self.id {
            out.answered_one(from, wait);
        }
        if is_enough && !is_answered {
            self.end_read(request, out);
        } else if is_answered {
            self.repair_stale_replicas(request, out);
        }
        // If this was a timestamp query, its write has begun by now and is still waiting for acknowledgements.
        let is_over = |open: &Coordination| open.is_answered && matches!(open.phase, RequestPhase::Read { .. });
        if is_all && self.open.get(&request).is_some_and(|open| is_over(open)) {
            self.open.remove(&request);
        }
    }

    /// Ends a read once R replicas have responded: merges their versions, then replies or writes back. After a
    /// timestamp query, begins the write instead.
    fn end_read(&mut self, request: RequestId, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get_mut(&request) else { return };
        let RequestPhase::Read { replies, write, .. } = &mut coordination.phase else { return };
        if let Some(write) = write.take() {
            let (found, wait, forwarder) = (merge_replies(replies), coordination.wait, coordination.asker);
            self.open.remove(&request);
            // The write gets a fresh timeout of its own.
            self.deadlines.retain(|(_, other)| *other != request);
            out.end_wait(wait);
            let targets = self.targets(&write.operation.key);
            return self.begin_write(&write, forwarder, (targets, found), out);
        }
        let Some(coordination) = self.open.get(&request) else { return };
        let RequestPhase::Read { replies, .. } = &coordination.phase else { return };
        let key = coordination.key.clone();
        let Some(found) = merge_replies(replies) else {
            return self.reply_once(request, Reply::read(None), out);
        };
        let holders: NodeSet = replicas_holding(replies, &found);
        let is_safe = holders.len() >= usize::from(self.config.w);
        if self.config.read_repair == ReadRepair::Blocking && !is_safe {
            return self.begin_write_back(request, &key, found, holders, out);
        }
        self.reply_once(request, self.read_reply(coordination, &found), out);
        self.repair_stale_replicas(request, out);
    }

    /// The client's reply to the read `open`: the values that the versions `found` resolve to, and a causal context for
    /// its next write.
    fn read_reply(&self, open: &Coordination, found: &Versions) -> Reply {
        let values = found.resolved(self.config.conflicts_of(&open.key));
        let context = match self.config.causal {
            true => self.context_after(&open.context, &open.key, found, true),
            false => found.context(),
        };
        Reply::Done { values, context, swapped: true }
    }

    /// Starts blocking read repair: sends a read's result `found` to the replicas other than `holders`, which have it
    /// already. The client gets its reply once W replicas hold it.
    fn begin_write_back(
        &mut self,
        request: RequestId,
        key: &Key,
        found: Versions,
        holders: NodeSet,
        out: &mut Effects<Self>,
    ) {
        let Some(mut coordination) = self.open.remove(&request) else { return };
        out.end_wait(coordination.wait);
        let mut targets = self.targets(key);
        targets.retain(|(node, _)| !holders.contains(*node));
        let behind: NodeSet = targets.iter().map(|(node, _)| *node).collect();
        let need = self.config.w;
        coordination.wait = self.begin_wait(WRITE_BACK_WAIT, request, (behind, usize::from(need) - holders.len()), out);
        for (node, hint_for) in targets.iter().copied().filter(|(node, _)| *node != self.id) {
            let (key, versions) = (key.clone(), found.clone());
            out.send(node, LeaderlessMessage::Put { request, key, versions, hint_for, way: ArrivalPath::WriteBack });
        }
        let is_own = behind.contains(self.id);
        if is_own && !self.config.causal {
            self.merge_versions(self.id, key, &found, ArrivalPath::WriteBack, out);
            let home = targets.iter().find(|(node, _)| *node == self.id).and_then(|(_, hint_for)| *hint_for);
            if let Some(home) = home {
                self.store_hint(home, key, true, out);
            }
        }
        coordination.phase = RequestPhase::WriteBack { holders, need, found: found.clone() };
        self.open.insert(request, coordination);
        if self.config.breaks(Break::AnswerBeforeWriteBack) {
            return self.end_write_back(request, out);
        }
        if is_own && self.config.causal {
            let (from, key, then) = (self.id, key.clone(), AfterMerge::AcknowledgeLocally(request));
            self.receive(Arrival { from, key, versions: found, path: ArrivalPath::WriteBack, after_merge: then }, out);
        } else if is_own {
            self.count_when_durable(LocalResponse::Ack(request), out);
        }
    }

    /// Replies to a read once enough replicas hold its result.
    pub(super) fn end_write_back(&mut self, request: RequestId, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get(&request) else { return };
        let RequestPhase::WriteBack { found, .. } = &coordination.phase else { return };
        let reply = self.read_reply(coordination, found);
        self.reply_once(request, reply, out);
        self.open.remove(&request);
    }
}

/// All replies merged; none if no replica has the key.
pub(super) fn merge_replies(replies: &[(NodeId, Option<Versions>)]) -> Option<Versions> {
    let mut held = replies.iter().filter_map(|(_, versions)| versions.as_ref());
    let mut found = held.next()?.clone();
    for versions in held {
        found.merge(versions);
    }
    Some(found)
}

/// The replicas that replied with exactly these versions.
pub(super) fn replicas_holding(replies: &[(NodeId, Option<Versions>)], found: &Versions) -> NodeSet {
    replies.iter().filter(|(_, versions)| versions.as_ref() == Some(found)).map(|(node, _)| *node).collect()
}
