//! Reads. The server that a client asks chooses the stamp. A moment in the past it answers itself, if it has reached it (Spanner, 4.1.3).
//! All else goes to the leader, which answers once no write up to that stamp is open.
//!
//! With hybrid clocks, a write that was confirmed before the read may have a stamp up to the bound after the read's. A read that meets
//! one in this window starts again with that stamp (CockroachDB, 4.2).

use netsplit_sim::base::{NodeId, RequestId, SimDuration};
use netsplit_sim::protocol::{Effects, Level, Refusal, Reply, Request, Update};

use super::Clocked;
use super::breaks::Break;
use super::config_and_defaults::Reads;
use super::message::{Body, Read};
use super::note::ClockedNote;
use super::time::{Stamp, shifted, signed, stamp_at};
use crate::raft::node::Term;

/// A read at the leader, with the server that its client has asked.
#[derive(Clone, Debug)]
pub(super) struct WaitingRead {
    read: Read,
    gateway: NodeId,
}

impl Clocked {
    pub(super) fn on_read(&mut self, request: Request, out: &mut Effects<Self>) {
        let is_now = match request.operation.update {
            Update::ReadAt(level) => level == Level::Strong,
            _ => self.config.reads == Reads::Now,
        };
        let (Some(now), Some(fresh)) = (self.interval(self.now), self.fresh_stamp()) else {
            return out.reply(request.id, Reply::Refused(Refusal::Unavailable), None);
        };
        let stamp = if is_now { fresh } else { stamp_at(shifted(now.earliest, -signed(self.config.read_age))) };
        let has_window = is_now && self.config.is_hybrid() && !self.config.breaks(Break::IgnoreUncertainty);
        let limit = if has_window { Stamp { l: now.latest, c: u32::MAX } } else { stamp };
        let read = Read { request: request.id, key: request.operation.key, stamp, limit, is_now };
        if !is_now {
            let group = &self.groups[self.config.group_of(&read.key)];
            if stamp <= group.safe || self.config.breaks(Break::ReadBeforeSafeTime) {
                return self.serve(read, self.id, None, out);
            }
            if !group.leads() {
                out.note(ClockedNote::Behind { request: read.request, stamp });
            }
        }
        self.ask_leader(read, out);
    }

    pub(super) fn ask_leader(&mut self, read: Read, out: &mut Effects<Self>) {
        self.last_read = Some(read.clone());
        match self.groups[self.config.group_of(&read.key)].leader() {
            Some(leader) if leader == self.id => self.take_read(read, self.id, out),
            Some(leader) => self.send(None, leader, Body::Read(read), out),
            None => out.reply(read.request, Reply::Refused(Refusal::NotLeader { hint: None }), None),
        }
    }

    /// Takes a read as the leader. What is written here from now on is certainly later than the read, so the window ends at the
    /// leader's own clock.
    pub(super) fn take_read(&mut self, mut read: Read, gateway: NodeId, out: &mut Effects<Self>) {
        let at = self.config.group_of(&read.key);
        if read.limit > read.stamp
            && let Some(own) = self.next_stamp(at)
        {
            read.limit = read.limit.min(own).max(read.stamp);
        }
        if self.reserve(at, read.limit) {
            return self.groups[at].reads.push(WaitingRead { read, gateway });
        }
        if self.groups[at].leads() {
            out.note(ClockedNote::NoLease { request: read.request });
        }
        self.refuse(read.request, gateway, out);
    }

    /// Answers the reads that nothing holds up. Returns how long the next one waits for the clock.
    pub(super) fn answer_reads(&mut self, at: usize, out: &mut Effects<Self>) -> Option<SimDuration> {
        let (mut next, mut place) = (None, 0);
        while let Some(WaitingRead { read, .. }) = self.groups[at].reads.get(place) {
            let group = &self.groups[at];
            let mut writes = group.writes.iter();
            let is_open = writes.any(|write| !write.is_copied() && write.key == read.key && write.stamp <= read.limit);
            let (version, _) = group.version(&read.key, read.limit);
            let left = self.wait_left(version).filter(|_| !self.config.breaks(Break::ShowDuringWait));
            if is_open || left.is_some() {
                next = next.into_iter().chain(left).min();
                place += 1;
                continue;
            }
            let term = group.raft.term();
            let WaitingRead { read, gateway } = self.groups[at].reads.remove(place);
            if version <= read.stamp {
                self.serve(read, gateway, Some(term), out);
                continue;
            }
            out.note(ClockedNote::Restarts { request: read.request, from: read.stamp, to: version });
            let again = Read { stamp: version, ..read };
            if gateway == self.id {
                self.ask_leader(again, out);
            } else {
                self.send(None, gateway, Body::Uncertain(again), out);
            }
        }
        next
    }

    pub(super) fn refuse_reads(&mut self, at: usize, out: &mut Effects<Self>) {
        for WaitingRead { read, gateway } in std::mem::take(&mut self.groups[at].reads) {
            self.refuse(read.request, gateway, out);
        }
    }

    pub(super) fn refuse(&mut self, request: RequestId, gateway: NodeId, out: &mut Effects<Self>) {
        self.answer(request, Reply::Refused(Refusal::Unavailable), gateway, out);
    }

    fn serve(&mut self, read: Read, gateway: NodeId, term: Option<Term>, out: &mut Effects<Self>) {
        let (version, value) = self.groups[self.config.group_of(&read.key)].version(&read.key, read.stamp);
        let (request, value) = (read.request, value.cloned());
        if term.is_none() {
            self.last_read = Some(read.clone());
        }
        out.note(ClockedNote::Served { read, version, value: value.clone(), term });
        self.answer(request, Reply::read(value), gateway, out);
    }

    fn answer(&mut self, request: RequestId, reply: Reply, gateway: NodeId, out: &mut Effects<Self>) {
        if gateway == self.id {
            out.reply(request, reply, None);
        } else {
            self.send(None, gateway, Body::Answer { request, reply }, out);
        }
    }
}
