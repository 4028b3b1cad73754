//! Writes (Spanner, section 4.1.2): the leader assigns the timestamp first, then waits for two things in parallel:
//! replication to a majority, and commit-wait, which lasts until the timestamp has definitely passed.

use netsplit_sim::base::{Monotonic, RequestId, SimDuration};
use netsplit_sim::protocol::{Effects, Key, Refusal, Reply, Request};

use super::Clocked;
use super::item::GroupCommand;
use super::note::ClockedNote;
use super::time::Timestamp;

/// A write at the leader that has a timestamp but is not acknowledged yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingWrite {
    pub request: RequestId,
    pub key: Key,
    pub stamp: Timestamp,
    /// When the timestamp was assigned, on the leader's clock.
    pub stamped_at: Monotonic,
    /// When it was replicated to a majority, and the reply for the client.
    replicated: Option<(Monotonic, Reply)>,
}

impl PendingWrite {
    #[must_use]
    pub fn is_replicated(&self) -> bool {
        self.replicated.is_some()
    }
}

impl Clocked {
    /// Assigns a client's write a timestamp within the leader's lease and proposes it to the key's Raft group, or
    /// rejects it.
    pub(super) fn on_write(&mut self, request: Request, out: &mut Effects<Self>) {
        let Request { id: request, operation, .. } = request;
        let (group_index, key) = (self.config.group_of(&operation.key), operation.key.clone());
        if !self.groups[group_index].leads() {
            let hint = self.groups[group_index].leader();
            return out.reply(request, Reply::Refused(Refusal::NotLeader { hint }), None);
        }
        let Some(timestamp) =
            self.next_timestamp(group_index).filter(|timestamp| self.reserve_timestamp(group_index, *timestamp))
        else {
            out.note(ClockedNote::NoLease { request });
            return out.reply(request, Reply::Refused(Refusal::Unavailable), None);
        };
        if !self.propose(group_index, &GroupCommand::Write { request, stamp: timestamp, operation }, out) {
            return out.reply(request, Reply::Refused(Refusal::Unavailable), None);
        }
        let group = &mut self.groups[group_index];
        out.note(ClockedNote::Stamped { request, key: key.clone(), term: group.raft.term(), stamp: timestamp });
        group.writes.push(PendingWrite {
            request,
            key,
            stamp: timestamp,
            stamped_at: self.now.monotonic,
            replicated: None,
        });
    }

    /// Handles a committed write: if it is pending at this node, marks it as replicated.
    pub(super) fn on_write_committed(
        &mut self,
        group_index: usize,
        write: (RequestId, Timestamp),
        reply: Reply,
        out: &mut Effects<Self>,
    ) {
        let left = self.commit_wait_left(write.1);
        let Some(own) = self.groups[group_index].writes.iter_mut().find(|own| (own.request, own.stamp) == write) else {
            return;
        };
        own.replicated = Some((self.now.monotonic, reply));
        if let Some(left) = left {
            out.note(ClockedNote::Waits { request: own.request, left });
        }
    }

    /// The estimated remaining commit-wait for a write with this timestamp; `None` if it is over.
    pub(super) fn commit_wait_left(&self, timestamp: Timestamp) -> Option<SimDuration> {
        if !self.config.has_commit_wait() || self.has_passed(timestamp) {
            return None;
        }
        let left =
            self.interval(self.now).map(|now| SimDuration(timestamp.l.0.abs_diff(now.earliest.0).saturating_add(1)));
        Some(left.unwrap_or(self.config.heartbeat_interval))
    }

    /// Acknowledges the replicated writes whose commit-wait is over. Returns the remaining commit-wait of the next one.
    pub(super) fn acknowledge_ready_writes(
        &mut self,
        group_index: usize,
        out: &mut Effects<Self>,
    ) -> Option<SimDuration> {
        while let Some(write) = self.groups[group_index].writes.first().filter(|write| write.is_replicated()) {
            if let Some(left) = self.commit_wait_left(write.stamp) {
                return Some(left);
            }
            let write = self.groups[group_index].writes.remove(0);
            let (request, key, timestamp) = (write.request, write.key.clone(), write.stamp);
            let (replicated_at, reply) = write.replicated.clone()?;
            let (copying, took) = (replicated_at.since(write.stamped_at), self.now.monotonic.since(write.stamped_at));
            out.note(ClockedNote::Confirmed { request, key, stamp: timestamp, copying, took });
            out.reply(request, reply, None);
            self.last_acknowledged = Some((write, took));
        }
        None
    }
}
