//! Writes: sent to all target replicas, and acknowledged once W have them on disk. There is no rollback: a write that
//! fewer than W have stored stays there. When a replica assigns the write a dot, that is made durable before the write
//! is sent, as in Riak. Otherwise the same dot could be assigned again after a crash, and one of the two writes would
//! hide the other.

use netsplit_sim::base::{NodeId, NodeSet, PersistToken, RequestId};
use netsplit_sim::protocol::{Effects, Key, Reply, Request};

use super::breaks::Break;
use super::coordinate::{Coordination, RequestPhase};
use super::placement::Targets;
use super::replica::LocalResponse;
use super::update::needs_local_versions;
use super::version::Versions;
use super::{ArrivalPath, Leaderless, LeaderlessMessage, LeaderlessNote, WRITE_WAIT};

impl Leaderless {
    /// Applies a write to the local versions, merged with `found`, the result of its timestamp query if there was one,
    /// and sends it to the other `targets`. `forwarder` is the node that relayed the request, if any.
    pub(super) fn begin_write(
        &mut self,
        request: &Request,
        forwarder: Option<NodeId>,
        (targets, found): (Targets, Option<Versions>),
        out: &mut Effects<Self>,
    ) {
        let (key, update) = (&request.operation.key, &request.operation.update);
        let targets =
            if needs_local_versions(self.config.conflicts_of(key), update) { self.with_self(targets) } else { targets };
        let need = self.write_quorum();
        if !self.check_enough_alive(request, forwarder, (&targets, need), out) {
            return;
        }
        let takes_part = targets.iter().any(|(node, _)| *node == self.id);
        let has_copy = takes_part || found.is_some();
        let mut base = if takes_part { self.versions_or_empty(key) } else { self.empty_versions(key) };
        if let Some(found) = &found {
            base.merge(found);
        }
        let applied = match self.apply_update(key, base, update, &request.context) {
            Ok(applied) => applied,
            Err(refusal) => return self.send_reply(request.id, forwarder, Reply::Refused(refusal), out),
        };
        let members: NodeSet = targets.iter().map(|(node, _)| *node).collect();
        let others = usize::from(need) - usize::from(takes_part).min(usize::from(need));
        let wait = self.begin_wait(WRITE_WAIT, request.id, (members, others), out);
        let (request_id, content, stamps) = (request.id, applied.content, applied.timestamps);
        out.note(LeaderlessNote::Wrote { request: request_id, key: key.clone(), content, stamps, has_copy });
        if takes_part {
            self.note_merge(key, (self.id, ArrivalPath::Write), (applied.notes, &applied.versions), out);
            self.store_versions(key, Some(applied.versions.clone()), applied.dot_counter, out);
            self.store_coordinator_hints(key, &targets, out);
        }
        let after = self.replication_barrier(key);
        for (node, hint_for) in targets.iter().filter(|(node, _)| *node != self.id) {
            let (key, versions) = (key.clone(), applied.versions.clone());
            let put = LeaderlessMessage::Put {
                request: request.id,
                key,
                versions,
                hint_for: *hint_for,
                way: ArrivalPath::Write,
            };
            out.send_after(after, *node, put);
        }
        let versions = applied.versions;
        let phase = RequestPhase::Write { targets, acked: NodeSet::EMPTY, need, versions };
        let key = key.clone();
        let context = request.context.clone();
        self.track_request(
            Coordination { request: request.id, key, asker: forwarder, is_answered: false, phase, context, wait },
            out,
        );
        if takes_part {
            self.count_when_durable(LocalResponse::Ack(request.id), out);
        }
    }

    /// The pending disk write that a write to this key must wait for before it is sent, as its dot must be durable. Timestamps
    /// need not be, unless they are an owner's: they keep growing.
    pub(super) fn replication_barrier(&self, key: &Key) -> Option<PersistToken> {
        let is_named = self.assigns_dots(key) || self.config.has_owner(key);
        let is_early = !is_named || self.config.breaks(Break::NameBeforePersisting);
        if is_early { None } else { self.reply_barrier() }
    }

    /// Handles the acknowledgement of a write or a write-back.
    pub(super) fn on_put_ack(&mut self, from: NodeId, request: RequestId, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get_mut(&request) else { return };
        let (wait, is_answered) = (coordination.wait, coordination.is_answered);
        match &mut coordination.phase {
            RequestPhase::Write { targets, acked, need, .. } => {
                acked.insert(from);
                let (is_enough, is_all) = (acked.len() >= usize::from(*need), acked.len() == targets.len());
                if from != self.id {
                    out.answered_one(from, wait);
                }
                if is_enough && !is_answered {
                    self.note_write_quorum(request, out);
                    self.reply_once(request, self.reply_to_write(request), out);
                }
                if is_all {
                    self.open.remove(&request);
                }
            }
            RequestPhase::WriteBack { holders, need, .. } => {
                holders.insert(from);
                let is_enough = holders.len() >= usize::from(*need);
                if from != self.id {
                    out.answered_one(from, wait);
                }
                if is_enough {
                    self.end_write_back(request, out);
                }
            }
            RequestPhase::Read { .. } | RequestPhase::Forwarded { .. } | RequestPhase::Behind { .. } => {}
        }
    }

    /// Records in the trace which replicas have acknowledged a write, just before the client gets its reply.
    fn note_write_quorum(&self, request: RequestId, out: &mut Effects<Self>) {
        let Some(open) = self.open.get(&request) else { return };
        if let RequestPhase::Write { acked, .. } = &open.phase {
            let home = self.preference_list(&open.key).iter().copied().collect();
            out.note(LeaderlessNote::Enough { request, acked: *acked, home });
        }
    }

    /// Replies to the client, unless it already has a reply.
    pub(super) fn reply_once(&mut self, request: RequestId, reply: Reply, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get_mut(&request) else { return };
        if !std::mem::replace(&mut coordination.is_answered, true) {
            let (wait, forwarder) = (coordination.wait, coordination.asker);
            out.end_wait(wait);
            self.send_reply(request, forwarder, reply, out);
        }
    }
}
