//! Reads. The node that a client contacts (the gateway) chooses the timestamp. It serves a stale read itself if its
//! safe time has reached that timestamp (Spanner, section 4.1.3). All other reads go to the leader, which serves them
//! once no write up to the timestamp is pending.
//!
//! With hybrid clocks, a write acknowledged before the read began may have a timestamp up to the clock bound above the
//! read's. A read that finds a version in this uncertainty window restarts at that version's timestamp (CockroachDB,
//! section 4.2).

use netsplit_sim::base::{NodeId, RequestId, SimDuration};
use netsplit_sim::protocol::{Effects, Level, Refusal, Reply, Request, Update};

use super::Clocked;
use super::breaks::Break;
use super::config_and_defaults::ReadTime;
use super::message::{ClockedBody, SnapshotRead};
use super::note::ClockedNote;
use super::time::{Timestamp, add_micros, signed_micros, timestamp_at};
use crate::raft::node::Term;

/// A read waiting at the leader, with the gateway node that its client contacted.
#[derive(Clone, Debug)]
pub(super) struct WaitingRead {
    read: SnapshotRead,
    gateway: NodeId,
}

impl Clocked {
    /// Chooses the timestamp of a client's read. Serves a stale read here if possible, and otherwise forwards it to the
    /// leader.
    pub(super) fn on_read(&mut self, request: Request, out: &mut Effects<Self>) {
        let is_now = match request.operation.update {
            Update::ReadAt(level) => level == Level::Strong,
            _ => self.config.reads == ReadTime::Now,
        };
        let (Some(now), Some(fresh)) = (self.interval(self.now), self.current_timestamp()) else {
            return out.reply(request.id, Reply::Refused(Refusal::Unavailable), None);
        };
        let timestamp =
            if is_now { fresh } else { timestamp_at(add_micros(now.earliest, -signed_micros(self.config.read_age))) };
        let has_window = is_now && self.config.is_hybrid() && !self.config.breaks(Break::IgnoreUncertainty);
        let limit = if has_window { Timestamp { l: now.latest, c: u32::MAX } } else { timestamp };
        let read = SnapshotRead { request: request.id, key: request.operation.key, stamp: timestamp, limit, is_now };
        if !is_now {
            let group = &self.groups[self.config.group_of(&read.key)];
            if timestamp <= group.safe_time || self.config.breaks(Break::ReadBeforeSafeTime) {
                return self.serve_read(read, self.id, None, out);
            }
            if !group.leads() {
                out.note(ClockedNote::Behind { request: read.request, stamp: timestamp });
            }
        }
        self.forward_read_to_leader(read, out);
    }

    pub(super) fn forward_read_to_leader(&mut self, read: SnapshotRead, out: &mut Effects<Self>) {
        self.last_read = Some(read.clone());
        match self.groups[self.config.group_of(&read.key)].leader() {
            Some(leader) if leader == self.id => self.accept_read(read, self.id, out),
            Some(leader) => self.send(None, leader, ClockedBody::Read(read), out),
            None => out.reply(read.request, Reply::Refused(Refusal::NotLeader { hint: None }), None),
        }
    }

    /// Queues a read at the leader, or rejects it if no lease covers it; `gateway` is the node that the client
    /// contacted. Anything written here from now on is definitely later than the read, so the uncertainty window is cut
    /// off at the leader's own clock.
    pub(super) fn accept_read(&mut self, mut read: SnapshotRead, gateway: NodeId, out: &mut Effects<Self>) {
        let group_index = self.config.group_of(&read.key);
        if read.limit > read.stamp
            && let Some(own) = self.next_timestamp(group_index)
        {
            read.limit = read.limit.min(own).max(read.stamp);
        }
        if self.reserve_timestamp(group_index, read.limit) {
            return self.groups[group_index].reads.push(WaitingRead { read, gateway });
        }
        if self.groups[group_index].leads() {
            out.note(ClockedNote::NoLease { request: read.request });
        }
        self.reject(read.request, gateway, out);
    }

    /// Serves or restarts the reads that are no longer blocked. Returns the shortest commit-wait that still blocks one.
    pub(super) fn serve_ready_reads(&mut self, group_index: usize, out: &mut Effects<Self>) -> Option<SimDuration> {
        let (mut next, mut index) = (None, 0);
        while let Some(WaitingRead { read, .. }) = self.groups[group_index].reads.get(index) {
            let group = &self.groups[group_index];
            let mut writes = group.writes.iter();
            let is_blocked =
                writes.any(|write| !write.is_replicated() && write.key == read.key && write.stamp <= read.limit);
            let (version, _) = group.version(&read.key, read.limit);
            let left = self.commit_wait_left(version).filter(|_| !self.config.breaks(Break::ShowDuringWait));
            if is_blocked || left.is_some() {
                next = next.into_iter().chain(left).min();
                index += 1;
                continue;
            }
            let term = group.raft.term();
            let WaitingRead { read, gateway } = self.groups[group_index].reads.remove(index);
            if version <= read.stamp {
                self.serve_read(read, gateway, Some(term), out);
                continue;
            }
            out.note(ClockedNote::Restarts { request: read.request, from: read.stamp, to: version });
            let restarted = SnapshotRead { stamp: version, ..read };
            if gateway == self.id {
                self.forward_read_to_leader(restarted, out);
            } else {
                self.send(None, gateway, ClockedBody::Uncertain(restarted), out);
            }
        }
        next
    }

    pub(super) fn reject_waiting_reads(&mut self, group_index: usize, out: &mut Effects<Self>) {
        for WaitingRead { read, gateway } in std::mem::take(&mut self.groups[group_index].reads) {
            self.reject(read.request, gateway, out);
        }
    }

    /// Rejects a request as unavailable, by way of `gateway`, the node that the client contacted.
    pub(super) fn reject(&mut self, request: RequestId, gateway: NodeId, out: &mut Effects<Self>) {
        self.reply_via_gateway(request, Reply::Refused(Refusal::Unavailable), gateway, out);
    }

    /// Replies with the key's value at the read's timestamp, by way of `gateway`, the node that the client contacted.
    /// `term` is set if this node serves the read as leader.
    fn serve_read(&mut self, read: SnapshotRead, gateway: NodeId, term: Option<Term>, out: &mut Effects<Self>) {
        let (version, value) = self.groups[self.config.group_of(&read.key)].version(&read.key, read.stamp);
        let (request, value) = (read.request, value.cloned());
        if term.is_none() {
            self.last_read = Some(read.clone());
        }
        out.note(ClockedNote::Served { read, version, value: value.clone(), term });
        self.reply_via_gateway(request, Reply::read(value), gateway, out);
    }

    /// Replies to the client directly if it contacted this node; otherwise sends the reply to `gateway`, the node it
    /// contacted.
    fn reply_via_gateway(&mut self, request: RequestId, reply: Reply, gateway: NodeId, out: &mut Effects<Self>) {
        if gateway == self.id {
            out.reply(request, reply, None);
        } else {
            self.send(None, gateway, ClockedBody::Answer { request, reply }, out);
        }
    }
}
