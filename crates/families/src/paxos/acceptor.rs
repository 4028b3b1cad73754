//! An acceptor: it promises and accepts ballots, and stores each decision before it tells anyone.

use netsplit_sim::base::{NodeId, PersistToken};

use super::message::{Ballot, Message, Note, Vote};
use super::node::{Context, Durable};
use super::settings::Break;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Acceptor {
    /// It accepts no lower ballot.
    pub(super) promised: Ballot,
    /// Its latest vote.
    pub(super) accepted: Option<Vote>,
    /// The votes that are still being written, oldest first.
    unsynced: Vec<(PersistToken, Vote)>,
}

impl Acceptor {
    pub(super) fn on_start(&mut self, durable: Durable, cx: &mut Context<'_>) {
        if durable != Durable::default() {
            cx.out.note(Note::Recovers(durable.accepted.clone()));
        }
        (self.promised, self.accepted) = (durable.ballot, durable.accepted);
    }

    pub(super) fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::Prepare(ballot) => self.on_prepare(from, ballot, cx),
            Message::Accept(vote) => self.on_accept(from, vote, cx),
            Message::Promise { .. } | Message::Accepted(_) | Message::Reject { .. } => {}
        }
    }

    /// A ballot that it has promised already gets no reply: that is a duplicate, or its `Accept` has overtaken it.
    fn on_prepare(&mut self, from: NodeId, ballot: Ballot, cx: &mut Context<'_>) {
        if ballot < self.promised {
            self.reject(from, ballot, cx);
        } else if ballot > self.promised {
            self.promised = ballot;
            self.persist(cx);
            cx.out.note(Note::Promises { ballot, accepted: self.accepted.clone() });
            cx.send(from, Message::Promise { ballot, accepted: self.accepted.clone() });
        }
    }

    fn on_accept(&mut self, from: NodeId, vote: Vote, cx: &mut Context<'_>) {
        if vote.ballot < self.promised && !cx.config.breaks(Break::IgnorePromises) {
            return self.reject(from, vote.ballot, cx);
        }
        // It may never have seen this ballot's `Prepare`. Without the promise, an older ballot could overwrite this vote.
        if !cx.config.breaks(Break::AcceptWithoutPromising) {
            self.promised = self.promised.max(vote.ballot);
        }
        self.accepted = Some(vote.clone());
        let token = self.persist(cx);
        self.unsynced.push((token, vote.clone()));
        cx.send_to_all(cx.roles.learners.with(from), &Message::Accepted(vote));
    }

    pub(super) fn on_persisted(&mut self, token: PersistToken, cx: &mut Context<'_>) {
        for (_, vote) in self.unsynced.extract_if(.., |(written, _)| *written <= token) {
            cx.out.note(Note::Accepts(vote));
        }
    }

    fn reject(&self, to: NodeId, ballot: Ballot, cx: &mut Context<'_>) {
        cx.out.note(Note::Rejects { ballot, promised: self.promised });
        cx.send(to, Message::Reject { ballot, promised: self.promised });
    }

    fn persist(&self, cx: &mut Context<'_>) -> PersistToken {
        let voted = self.accepted.as_ref().map_or(0, |vote| vote.ballot);
        cx.persist(Durable {
            ballot: if cx.config.breaks(Break::ForgetPromises) { voted } else { self.promised },
            accepted: self.accepted.clone().filter(|_| !cx.config.breaks(Break::ForgetVotes)),
        })
    }
}
