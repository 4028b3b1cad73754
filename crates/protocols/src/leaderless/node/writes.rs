//! Writes: sent to all target replicas, answered once W have them on disk. There is no rollback: a write that fewer than W have
//! stored stays there. Where a replica assigns the write a version (a dot), that is durable before the write is sent, as in
//! Riak: after a crash the same dot could otherwise be assigned again, and one of the two writes would hide the other.

use netsplit_sim::base::{NodeId, NodeSet, PersistToken, RequestId};
use netsplit_sim::protocol::{Effects, Key, Reply, Request};

use super::breaks::Break;
use super::coordinate::{Coordination, Phase};
use super::placement::Targets;
use super::replica::Own;
use super::update::needs_copy;
use super::version::Versions;
use super::{Leaderless, LeaderlessMessage, LeaderlessNote, WRITE_WAIT, Way};

impl Leaderless {
    /// Applies a write to the own copy, merged with what the write has found if it asked first, and sends it to the others.
    pub(super) fn begin_write(
        &mut self,
        request: &Request,
        asker: Option<NodeId>,
        (targets, found): (Targets, Option<Versions>),
        out: &mut Effects<Self>,
    ) {
        let (key, update) = (&request.operation.key, &request.operation.update);
        let targets = if needs_copy(self.config.conflicts_of(key), update) { self.with_self(targets) } else { targets };
        let need = self.write_need();
        if !self.has_enough(request, asker, (&targets, need), out) {
            return;
        }
        let takes_part = targets.iter().any(|(node, _)| *node == self.id);
        let has_copy = takes_part || found.is_some();
        let mut copy = if takes_part { self.copy_of(key) } else { self.nothing(key) };
        if let Some(found) = &found {
            copy.merge(found);
        }
        let changed = match self.change(key, copy, update, &request.context) {
            Ok(changed) => changed,
            Err(refusal) => return self.tell(request.id, asker, Reply::Refused(refusal), out),
        };
        let members: NodeSet = targets.iter().map(|(node, _)| *node).collect();
        let others = usize::from(need) - usize::from(takes_part).min(usize::from(need));
        let wait = self.begin_wait(WRITE_WAIT, request.id, (members, others), out);
        let (request_id, content, stamps) = (request.id, changed.content, changed.stamps);
        out.note(LeaderlessNote::Wrote { request: request_id, key: key.clone(), content, stamps, has_copy });
        if takes_part {
            self.account(key, (self.id, Way::Write), (changed.notes, &changed.versions), out);
            self.keep(key, Some(changed.versions.clone()), changed.minted, out);
            self.keep_hints_of_own(key, &targets, out);
        }
        let after = self.must_be_named(key);
        for (node, hint_for) in targets.iter().filter(|(node, _)| *node != self.id) {
            let (key, versions) = (key.clone(), changed.versions.clone());
            let put =
                LeaderlessMessage::Put { request: request.id, key, versions, hint_for: *hint_for, way: Way::Write };
            out.send_after(after, *node, put);
        }
        let versions = changed.versions;
        let phase = Phase::Write { targets, acked: NodeSet::EMPTY, need, versions };
        let key = key.clone();
        let context = request.context.clone();
        self.watch(Coordination { request: request.id, key, asker, is_answered: false, phase, context, wait }, out);
        if takes_part {
            self.when_durable(Own::Acknowledges(request.id), out);
        }
    }

    /// The pending disk write that a write to this key must wait for before it is sent, as its dot must be durable. Timestamps
    /// need not be, unless they are an owner's: they keep growing.
    pub(super) fn must_be_named(&self, key: &Key) -> Option<PersistToken> {
        let is_named = self.names_writes(key) || self.config.has_owner(key);
        let is_early = !is_named || self.config.breaks(Break::NameBeforePersisting);
        if is_early { None } else { self.must_be_durable() }
    }

    /// Handles the acknowledgement of a write or a write-back.
    pub(super) fn on_put_ack(&mut self, from: NodeId, request: RequestId, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get_mut(&request) else { return };
        let (wait, is_answered) = (coordination.wait, coordination.is_answered);
        match &mut coordination.phase {
            Phase::Write { targets, acked, need, .. } => {
                acked.insert(from);
                let (is_enough, is_all) = (acked.len() >= usize::from(*need), acked.len() == targets.len());
                if from != self.id {
                    out.answered_one(from, wait);
                }
                if is_enough && !is_answered {
                    self.say_enough(request, out);
                    self.answer(request, self.reply_to_write(request), out);
                }
                if is_all {
                    self.open.remove(&request);
                }
            }
            Phase::WriteBack { holders, need, .. } => {
                holders.insert(from);
                let is_enough = holders.len() >= usize::from(*need);
                if from != self.id {
                    out.answered_one(from, wait);
                }
                if is_enough {
                    self.end_write_back(request, out);
                }
            }
            Phase::Read { .. } | Phase::Forwarded { .. } | Phase::Behind { .. } => {}
        }
    }

    /// Notes which replicas have acknowledged a write, just before the client is answered.
    fn say_enough(&self, request: RequestId, out: &mut Effects<Self>) {
        let Some(open) = self.open.get(&request) else { return };
        if let Phase::Write { acked, .. } = &open.phase {
            let home = self.home(&open.key).iter().copied().collect();
            out.note(LeaderlessNote::Enough { request, acked: *acked, home });
        }
    }

    /// Answers the client, unless it was answered before.
    pub(super) fn answer(&mut self, request: RequestId, reply: Reply, out: &mut Effects<Self>) {
        let Some(coordination) = self.open.get_mut(&request) else { return };
        if !std::mem::replace(&mut coordination.is_answered, true) {
            let (wait, asker) = (coordination.wait, coordination.asker);
            out.settle(wait);
            self.tell(request, asker, reply, out);
        }
    }
}
