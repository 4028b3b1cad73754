//! Writes (Spanner, 4.1.2): the leader chooses the stamp first, and then waits for two things side by side: that a majority has the
//! write, and that the stamp has certainly passed.

use netsplit_sim::base::{Monotonic, RequestId, SimDuration};
use netsplit_sim::protocol::{Effects, Key, Refusal, Reply, Request};

use super::Clocked;
use super::item::Item;
use super::note::ClockedNote;
use super::time::Stamp;

/// A write at the leader that has stamped it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    pub request: RequestId,
    pub key: Key,
    pub stamp: Stamp,
    pub stamped_at: Monotonic,
    /// When a majority had it, and what the client will be told.
    copied: Option<(Monotonic, Reply)>,
}

impl Write {
    #[must_use]
    pub fn is_copied(&self) -> bool {
        self.copied.is_some()
    }
}

impl Clocked {
    pub(super) fn on_write(&mut self, request: Request, out: &mut Effects<Self>) {
        let Request { id: request, operation, .. } = request;
        let (at, key) = (self.config.group_of(&operation.key), operation.key.clone());
        if !self.groups[at].leads() {
            let hint = self.groups[at].leader();
            return out.reply(request, Reply::Refused(Refusal::NotLeader { hint }), None);
        }
        let Some(stamp) = self.next_stamp(at).filter(|stamp| self.reserve(at, *stamp)) else {
            out.note(ClockedNote::NoLease { request });
            return out.reply(request, Reply::Refused(Refusal::Unavailable), None);
        };
        if !self.append(at, &Item::Write { request, stamp, operation }, out) {
            return out.reply(request, Reply::Refused(Refusal::Unavailable), None);
        }
        let group = &mut self.groups[at];
        out.note(ClockedNote::Stamped { request, key: key.clone(), term: group.raft.term(), stamp });
        group.writes.push(Write { request, key, stamp, stamped_at: self.now.monotonic, copied: None });
    }

    /// A write is committed, and may be one of its own.
    pub(super) fn copied(&mut self, at: usize, write: (RequestId, Stamp), reply: Reply, out: &mut Effects<Self>) {
        let left = self.wait_left(write.1);
        let Some(own) = self.groups[at].writes.iter_mut().find(|own| (own.request, own.stamp) == write) else { return };
        own.copied = Some((self.now.monotonic, reply));
        if let Some(left) = left {
            out.note(ClockedNote::Waits { request: own.request, left });
        }
    }

    /// How long nobody may be told of a write with this stamp, as far as can be said now; none if the wait is over.
    pub(super) fn wait_left(&self, stamp: Stamp) -> Option<SimDuration> {
        if !self.config.has_commit_wait() || self.has_passed(stamp) {
            return None;
        }
        let left = self.interval(self.now).map(|now| SimDuration(stamp.l.0.abs_diff(now.earliest.0).saturating_add(1)));
        Some(left.unwrap_or(self.config.heartbeat_interval))
    }

    /// Confirms the writes whose waits are over. Returns how long the next one waits for the clock.
    pub(super) fn confirm(&mut self, at: usize, out: &mut Effects<Self>) -> Option<SimDuration> {
        while let Some(write) = self.groups[at].writes.first().filter(|write| write.is_copied()) {
            if let Some(left) = self.wait_left(write.stamp) {
                return Some(left);
            }
            let write = self.groups[at].writes.remove(0);
            let (request, key, stamp) = (write.request, write.key.clone(), write.stamp);
            let (copied_at, reply) = write.copied.clone()?;
            let (copying, took) = (copied_at.since(write.stamped_at), self.now.monotonic.since(write.stamped_at));
            out.note(ClockedNote::Confirmed { request, key, stamp, copying, took });
            out.reply(request, reply, None);
            self.last_confirmed = Some((write, took));
        }
        None
    }
}
