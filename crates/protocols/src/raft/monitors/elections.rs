//! Checks election safety, that terms never decrease, and that a node votes once per term, over the whole run and
//! across crashes.

use std::collections::BTreeMap;

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_sim::sim::{Kind, Payload};

use super::input::{MonitorInput, NodeSummary};
use crate::raft::node::{Ballot, RaftMessage, Term};

const ELECTION_SAFETY: Invariant = Invariant::ElectionSafety;
const TERMS_AND_VOTES: Invariant = Invariant::TermsAndVotes;

/// Checks election safety and single votes, by remembering each term's leader and each node's vote in each term.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectionMonitor {
    leaders: BTreeMap<Term, NodeId>,
    votes: BTreeMap<(NodeId, Term), NodeId>,
    /// The highest term that each node has promised in a message (see [`promise`]).
    promised_terms: BTreeMap<NodeId, Term>,
}

/// What a message promises on behalf of its sender's disk: that it remembers the sender's term, and perhaps a vote. Pre-votes,
/// read-index messages and forwarded requests promise nothing.
pub(super) fn promise(from: NodeId, to: NodeId, message: &RaftMessage) -> Option<(Term, Option<NodeId>)> {
    match message {
        RaftMessage::RequestVote { ballot: Ballot::Pre, .. } | RaftMessage::Vote { ballot: Ballot::Pre, .. } => None,
        RaftMessage::RequestVote { term, .. } => Some((*term, Some(from))),
        RaftMessage::Vote { term, granted, .. } => Some((*term, granted.then_some(to))),
        RaftMessage::Append(_)
        | RaftMessage::AppendReply { .. }
        | RaftMessage::InstallSnapshot(_)
        | RaftMessage::TimeoutNow { .. } => Some((message.term(), None)),
        RaftMessage::ReadIndex { .. } | RaftMessage::ReadIndexReply { .. } | RaftMessage::Forward { .. } => None,
    }
}

impl ElectionMonitor {
    /// Checks that each term has one leader, that terms never decrease, and that no node votes twice in a term.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        for (node, was, is) in input.nodes() {
            if is.became_leader(was) {
                let first = *self.leaders.entry(is.term).or_insert(node);
                report.require(first == node, ELECTION_SAFETY, || {
                    format!("{first} and {node} were both elected in term {}", is.term)
                });
            }
            if is.is_same_process(was) {
                check_term(node, was, is, report);
            } else if is.is_running() {
                let spoken = self.promised_terms.get(&node).copied().unwrap_or_default();
                report.require(is.term >= spoken, TERMS_AND_VOTES, || {
                    format!("{node} starts in term {}, though it has spoken in term {spoken}", is.term)
                });
            }
        }
        for record in input.records {
            let Kind::Sent { from: Endpoint::Node(from), to: Endpoint::Node(to), payload: Payload::Node(message) } =
                &record.kind
            else {
                continue;
            };
            check_sender(*from, message, input, report);
            self.check_single_vote(*from, *to, message, report);
        }
    }

    /// Records the term that a message promises, and checks that its sender has voted for no other candidate in that
    /// term.
    fn check_single_vote(&mut self, from: NodeId, to: NodeId, message: &RaftMessage, report: &mut ViolationLog) {
        let Some((term, vote)) = promise(from, to, message) else { return };
        let spoken = self.promised_terms.entry(from).or_default();
        *spoken = term.max(*spoken);
        if let Some(candidate) = vote {
            let first = *self.votes.entry((from, term)).or_insert(candidate);
            report.require(first == candidate, TERMS_AND_VOTES, || {
                format!("{from} votes for {first} and for {candidate}, both in term {term}")
            });
        }
    }
}

/// Checks that from `was` to `is` a node's term did not decrease, and that it did not change its vote within a term.
fn check_term(node: NodeId, was: &NodeSummary, is: &NodeSummary, report: &mut ViolationLog) {
    report.require(is.term >= was.term, TERMS_AND_VOTES, || {
        format!("{node} went from term {} back to {}", was.term, is.term)
    });
    let keeps_vote = is.term != was.term || was.vote.is_none() || is.vote == was.vote;
    report.require(keeps_vote, TERMS_AND_VOTES, || {
        let now = is.vote.map_or("nobody".to_owned(), |vote| vote.to_string());
        let before = was.vote.map_or("nobody".to_owned(), |vote| vote.to_string());
        format!("{node} had voted for {before} in term {}, and now for {now}", is.term)
    });
}

/// No message carries a higher term than its sender's. A lower one is possible, since a message may have waited for a disk write.
fn check_sender(from: NodeId, message: &RaftMessage, input: &MonitorInput<'_>, report: &mut ViolationLog) {
    let Some(sender) = input.after.get(from.slot()).filter(|summary| summary.is_running()) else { return };
    let holds = message.is_about_next_term() || message.term() <= sender.term;
    report.require(holds, TERMS_AND_VOTES, || {
        format!("{from} is in term {} and sends a message of term {}", sender.term, message.term())
    });
}
