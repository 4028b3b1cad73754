//! The acceptor: it promises ballots, accepts commands and grants the leader's lease.

use netsplit_sim::base::{Monotonic, NodeId};

use super::log::{Ballot, Command, Entry, Slot};
use super::message::{Message, Note, Source};
use super::node::{MultiPaxos, Out, State};
use super::settings::Reads;

/// An acceptor's side of a lease: until then, it promises nothing to any other node.
#[derive(Clone, Copy, Debug)]
pub(super) struct Grant {
    /// `None` after a restart.
    holder: Option<NodeId>,
    until: Monotonic,
}

impl Grant {
    /// Whether it still keeps the acceptor from promising this candidate's ballot.
    pub(super) fn excludes(self, candidate: NodeId, now: Monotonic) -> bool {
        now < self.until && self.holder != Some(candidate)
    }
}

impl MultiPaxos {
    pub(super) fn grant_lease(&mut self, holder: Option<NodeId>) {
        if self.config.reads == Reads::Lease {
            self.grant = Some(Grant { holder, until: self.now + self.config.lease });
        }
    }

    /// Whether another node's lease forbids a promise to this candidate.
    pub(super) fn is_bound_by_lease(&self, candidate: NodeId) -> bool {
        self.grant.is_some_and(|grant| grant.excludes(candidate, self.now))
    }

    /// Promises a ballot if it is higher than any before. That ends its own ballot, and its loyalty to a leader.
    pub(super) fn raise_promise(&mut self, ballot: Ballot, out: &mut Out) {
        if ballot > self.promised {
            self.promised = ballot;
            out.note(Note::Promises(ballot));
            self.stop_leading(out);
            self.state = State::WITHOUT_LEADER;
            self.persist(Vec::new(), None, out);
            self.restart_election_timer(out);
        }
    }

    pub(super) fn on_prepare(&mut self, from: NodeId, ballot: Ballot, first: Slot, out: &mut Out) {
        if ballot < self.promised {
            return out.send(from, Message::Reject { promised: self.promised });
        }
        if self.is_bound_by_lease(from) {
            return out.note(Note::HonoursLease(ballot));
        }
        self.raise_promise(ballot, out);
        self.send_durably(
            from,
            Message::Promise { ballot, first, entries: self.log.entries_from(first).collect() },
            out,
        );
    }

    /// Takes the sender of a message for the leader, unless it has promised a higher ballot. Returns whether it does.
    pub(super) fn follow(&mut self, from: NodeId, ballot: Ballot, out: &mut Out) -> bool {
        if ballot < self.promised {
            out.send(from, Message::Reject { promised: self.promised });
            return false;
        }
        self.raise_promise(ballot, out);
        if let State::Follower { leader: leader @ None, .. } = &mut self.state {
            *leader = Some(from);
            out.note(Note::Follows { ballot, leader: from });
        }
        self.restart_election_timer(out);
        true
    }

    pub(super) fn on_accept(&mut self, leader: NodeId, first: Slot, commands: Vec<Command>, out: &mut Out) {
        let State::Follower { chosen, .. } = self.state else { return };
        let (ballot, last) = (self.promised, first + commands.len() as Slot - 1);
        // The heartbeat that says that a slot is chosen can overtake its Accept.
        let entry =
            |(slot, command)| (slot, Entry { ballot, command, is_chosen: slot <= chosen || self.log.is_chosen(slot) });
        let entries = (first..).zip(commands).map(entry).collect();
        self.store(Source::Accept, entries, out);
        self.send_durably(leader, Message::Accepted { ballot, first, last }, out);
    }

    pub(super) fn on_heartbeat(&mut self, leader: NodeId, chosen: Slot, sent_at: Monotonic, out: &mut Out) {
        self.grant_lease(Some(leader));
        let missing = (self.applied < chosen).then_some(self.applied + 1);
        self.send_durably(leader, Message::HeartbeatAck { ballot: self.promised, sent_at, missing }, out);
    }
}
