//! A learner: it finds out that a value is chosen by counting the acceptors' votes.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{Refusal, Reply, Request};

use super::message::{Note, Proposal, Vote};
use super::node::Context;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Learner {
    /// The highest vote that it has heard from each acceptor, so a duplicate never counts twice.
    heard: BTreeMap<NodeId, Vote>,
    learned: Option<Proposal>,
}

impl Learner {
    pub(super) fn learned(&self) -> Option<&Proposal> {
        self.learned.as_ref()
    }

    /// The acceptors that it knows to have cast this vote. Votes for the same value in other ballots don't count.
    pub(super) fn voters(&self, vote: &Vote) -> NodeSet {
        self.heard.iter().filter(|(_, other)| *other == vote).map(|(node, _)| *node).collect()
    }

    /// The highest vote that it has heard of.
    pub(super) fn latest(&self) -> Option<&Vote> {
        self.heard.values().max_by_key(|vote| vote.ballot)
    }

    pub(super) fn on_accepted(&mut self, from: NodeId, vote: Vote, cx: &mut Context<'_>) {
        if self.learned.is_some() || self.heard.get(&from).is_some_and(|known| known.ballot > vote.ballot) {
            return;
        }
        self.heard.insert(from, vote.clone());
        if self.voters(&vote).len() >= cx.config.votes_needed() {
            cx.out.note(Note::Learns(vote.proposal.clone()));
            self.learned = Some(vote.proposal);
        }
    }

    /// Having learned nothing doesn't show that nothing is chosen, so it can't answer until it has.
    pub(super) fn on_read(&self, request: &Request, cx: &mut Context<'_>) {
        let value = self.learned.as_ref().map(|proposal| Reply::read(Some(proposal.value.clone())));
        cx.out.reply(request.id, value.unwrap_or(Reply::Refused(Refusal::Unavailable)), None);
    }
}
