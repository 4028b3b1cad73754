//! A proposer: it runs ballots for its clients until it learns which value is chosen.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, RequestId, TimerId};
use netsplit_sim::protocol::{Reply, Request, Update};

use super::learner::Learner;
use super::message::{Ballot, Message, Note, Proposal, Vote};
use super::node::{Context, Durable};
use super::settings::Break;

pub(super) const BACKOFF_TIMER: TimerId = TimerId(0);

/// The most requests that it keeps waiting. Older ones get no reply, and have usually timed out.
const WAITING_MAX: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Proposer {
    /// Which proposer it is, from 1.
    pub(super) number: u32,
    /// Its latest ballot.
    pub(super) ballot: Ballot,
    /// The highest ballot that an acceptor has told it of.
    highest_rival: Ballot,
    pub(super) phase: Phase,
    /// The promises for its latest ballot, each with the vote that it reports.
    pub(super) promises: BTreeMap<NodeId, Option<Vote>>,
    /// The value that a client has proposed last.
    pub(super) wanted: Option<Proposal>,
    /// The unanswered requests, and whether each is a read.
    waiting: Vec<(RequestId, bool)>,
    pub(super) learner: Learner,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Idle,
    /// It collects promises.
    Preparing,
    /// It has asked the acceptors to accept this.
    Accepting(Vote),
    /// This acceptor has rejected its ballot.
    Rejected(NodeId),
}

impl Proposer {
    pub(super) fn new(number: u32) -> Self {
        Self {
            number,
            ballot: 0,
            highest_rival: 0,
            phase: Phase::Idle,
            promises: BTreeMap::new(),
            wanted: None,
            waiting: Vec::new(),
            learner: Learner::default(),
        }
    }

    pub(super) fn on_start(&mut self, durable: &Durable) {
        self.ballot = durable.ballot;
    }

    /// Every request starts a new ballot. A read needs one too: promises that were given before it began say nothing about what
    /// has been chosen since.
    pub(super) fn on_request(&mut self, request: &Request, cx: &mut Context<'_>) {
        self.waiting.drain(..self.waiting.len().saturating_sub(WAITING_MAX - 1));
        self.waiting.push((request.id, request.operation.update.is_read()));
        if let Update::CompareAndSet { value, .. } = &request.operation.update {
            self.wanted = Some(Proposal { value: value.clone(), client: request.id.client, op: request.id.op });
        }
        if self.learner.learned().is_some() { self.answer(cx) } else { self.prepare(cx) }
    }

    /// Phase 1: asks all acceptors to promise its next ballot.
    pub(super) fn prepare(&mut self, cx: &mut Context<'_>) {
        let (above, count) = (self.ballot.max(self.highest_rival), cx.roles.proposers.len() as u32);
        self.ballot = above + 1 + (self.number + count - 1 - above % count) % count;
        (self.phase, self.promises) = (Phase::Preparing, BTreeMap::new());
        if !cx.config.breaks(Break::ReuseBallots) {
            cx.persist(Durable { ballot: self.ballot, accepted: None });
        }
        cx.out.cancel_timer(BACKOFF_TIMER);
        cx.out.note(Note::Prepares(self.ballot));
        cx.send_to_all(cx.roles.acceptors, &Message::Prepare(self.ballot));
    }

    pub(super) fn on_message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::Promise { ballot, accepted } => self.on_promise(from, ballot, accepted, cx),
            Message::Accepted(vote) => self.on_accepted(from, vote, cx),
            Message::Reject { ballot, promised } => self.on_reject(from, ballot, promised, cx),
            Message::Prepare(_) | Message::Accept(_) => {}
        }
    }

    fn on_promise(&mut self, from: NodeId, ballot: Ballot, accepted: Option<Vote>, cx: &mut Context<'_>) {
        if self.phase != Phase::Preparing || ballot != self.ballot {
            return;
        }
        self.promises.insert(from, accepted);
        if self.promises.len() >= cx.config.promises_needed() {
            self.propose(cx);
        }
    }

    /// Phase 2: proposes the reported value with the highest ballot, since that may be chosen already. Without a report, nothing
    /// can have been chosen in a lower ballot, and it is free to propose its own.
    fn propose(&mut self, cx: &mut Context<'_>) {
        let reports = self.promises.values().flatten();
        let adopted = match () {
            () if cx.config.breaks(Break::IgnoreReportedValues) && self.wanted.is_some() => None,
            () if cx.config.breaks(Break::AdoptOldestReport) => reports.min_by_key(|vote| vote.ballot),
            () => reports.max_by_key(|vote| vote.ballot),
        };
        let Some(proposal) = adopted.map(|vote| &vote.proposal).or(self.wanted.as_ref()).cloned() else {
            cx.out.note(Note::FindsNothing(self.ballot));
            return self.answer(cx);
        };
        let vote = Vote { ballot: self.ballot, proposal };
        cx.out.note(Note::Proposes { vote: vote.clone(), wanted: self.wanted.clone() });
        cx.send_to_all(cx.roles.acceptors, &Message::Accept(vote.clone()));
        self.phase = Phase::Accepting(vote);
    }

    fn on_accepted(&mut self, from: NodeId, vote: Vote, cx: &mut Context<'_>) {
        self.learner.on_accepted(from, vote, cx);
        if self.learner.learned().is_some() {
            self.answer(cx);
        }
    }

    fn on_reject(&mut self, from: NodeId, ballot: Ballot, promised: Ballot, cx: &mut Context<'_>) {
        self.highest_rival = self.highest_rival.max(promised);
        if ballot != self.ballot || !matches!(self.phase, Phase::Preparing | Phase::Accepting(_)) {
            return;
        }
        self.phase = Phase::Rejected(from);
        cx.out.note(Note::GivesUp { ballot, rejected_by: from });
        if cx.config.retries {
            cx.out.set_timer(BACKOFF_TIMER, cx.config.backoff);
        }
    }

    /// Tells all waiting clients the chosen value, or that there is none.
    fn answer(&mut self, cx: &mut Context<'_>) {
        self.phase = Phase::Idle;
        cx.out.cancel_timer(BACKOFF_TIMER);
        let chosen = self.learner.learned();
        for (request, is_read) in self.waiting.drain(..) {
            let reply = match chosen {
                Some(chosen) if chosen.op == request.op => Reply::done(),
                Some(chosen) if !is_read => {
                    Reply::Done { values: vec![chosen.value.clone()], context: Default::default(), swapped: false }
                }
                _ => Reply::read(chosen.map(|chosen| chosen.value.clone())),
            };
            cx.out.reply(request, reply, None);
        }
    }
}
