//! Captions for the start and the outcome of an election, and for a leader that steps down.

use netsplit_session::lesson::Election;
use netsplit_sim::base::{NodeId, NodeSet, SimDuration};

use super::Rank;
use super::wording::{CaptionWriter, first_fitting};
use crate::text::describe::{list, round_to_ms};
use crate::trace::index::{LeadershipRole, QuorumTally, StepDownCause, TraceIndex, TracePoint};

impl CaptionWriter<'_> {
    /// The caption for a node that starts an election or a pre-vote. `is_transfer` says that the leader asked it to.
    pub(super) fn campaign_caption(
        &self,
        node: NodeId,
        term: u64,
        (role, is_transfer): (LeadershipRole, bool),
        when: TracePoint,
    ) -> (Rank, String) {
        let before =
            self.trace_index.leadership_spans().iter().rev().find(|it| it.node == node && it.from.record < when.record);
        let before =
            before.filter(|role_span| role_span.until == Some(when)).map(|role_span| (role_span.role, role_span.term));
        let is_fired = self.trace_index.follows_fired_timer(node, when);
        let why = match is_fired {
            true => "timed out early",
            false if self.trace_index.is_primary_backup() => "heard no primary",
            false => "heard no leader",
        };
        let text = match (role, before) {
            _ if self.trace_index.is_primary_backup() && is_transfer => {
                format!("{node} asked to be primary in epoch {term}, at the primary's request.")
            }
            _ if self.trace_index.is_primary_backup() => format!("{node} {why} and asked for epoch {term}."),
            _ if self.trace_index.election() == Election::Promises => {
                format!("{node} {why} and asked for promises in ballot {term}.")
            }
            _ if self.trace_index.election() == Election::LatestHistory => {
                format!("{node} began to look for a leader.")
            }
            _ if is_transfer => format!("{node} started an election in term {term}, as the leader asked."),
            (LeadershipRole::PreCandidate, Some(_)) => format!("{node} asked again whether it would win term {term}."),
            (LeadershipRole::PreCandidate, None) => {
                format!("{node} {why} and asked whether it would win a vote.")
            }
            (_, Some((LeadershipRole::Candidate, old))) => {
                format!("{node} did not win term {old} and tried again in term {term}.")
            }
            (_, Some((LeadershipRole::PreCandidate, _))) => {
                format!("{node} would win, so it started an election in term {term}.")
            }
            (_, Some((LeadershipRole::Leader, _)) | None) => {
                format!("{node} {why} and started an election in term {term}.")
            }
        };
        (if is_transfer || is_fired { Rank::Minor } else { Rank::Routine }, text)
    }
}

/// The caption for an election win. `voters` is the number of voting members, and `rival` a node that still believes it
/// leads, with its term.
pub(super) fn new_leader_caption(
    election: Election,
    (node, term): (NodeId, u64),
    votes: NodeSet,
    voters: u8,
    rival: Option<(NodeId, u64)>,
) -> (Rank, String) {
    let others = votes.without(node);
    let (vote, voted) = match election {
        // An appointment is no election, and has no such caption.
        Election::Votes | Election::Appointment => ("vote", "voted for it"),
        Election::Promises => ("promise", "promised"),
        Election::LatestHistory => ("vote", "adopted its history"),
    };
    let term = format!("{} {term}", election.term_name());
    let forms = match rival {
        _ if votes.is_empty() => vec![format!("{node} took over in {term} without any {vote}s.")],
        _ if others.is_empty() => vec![format!("{node} won {term}: its own {vote} was a majority.")],
        Some((other, _)) => vec![
            format!("{} elected {node} for {term}; {other} didn't know.", list(votes.iter())),
            format!("{} of {voters} elected {node} for {term}; {other} didn't know.", votes.len()),
        ],
        None => vec![
            format!("{node} won {term}: {} {voted}.", list(others.iter())),
            format!("{node} won {term}: {} of {voters} {voted}.", votes.len()),
        ],
    };
    (Rank::Leader, first_fitting(&forms))
}

/// The caption for a node that becomes the primary. `rival` is a node that still believes it is the primary, with its
/// epoch.
pub(super) fn new_primary_caption(
    (node, epoch): (NodeId, u64),
    votes: NodeSet,
    rival: Option<(NodeId, u64)>,
) -> (Rank, String) {
    let others = votes.without(node);
    let text = match rival {
        Some((other, _)) => format!("{node} became the primary of epoch {epoch}; {other} didn't know."),
        None if others.is_empty() => format!("{node} became the primary of epoch {epoch}."),
        None => format!("{node} became the primary of epoch {epoch}, granted by {}.", list(others.iter())),
    };
    (Rank::Leader, text)
}

/// The caption for a leader or candidate that steps down.
pub(super) fn step_down_caption(
    index: &TraceIndex,
    node: NodeId,
    was: LeadershipRole,
    [was_term, term]: [u64; 2],
    why: StepDownCause,
) -> (Rank, String) {
    let (era, led) = (index.term_name(), was == LeadershipRole::Leader);
    let did = if led { "stepped down" } else { "stopped campaigning" };
    let text = match why {
        // A primary whose handover has failed gives up its own epoch.
        StepDownCause::NewerTerm(_) if led && term == was_term => format!("{node} stepped down."),
        StepDownCause::NewerTerm(Some(from)) if led => {
            format!("{node} heard of {era} {term} from {from} and stepped down.")
        }
        StepDownCause::NewerTerm(_) => format!("{node} heard of {era} {term} and {did}."),
        StepDownCause::HeardLeader(leader) if index.is_primary_backup() => {
            format!("{node} {did}: {leader} had become the primary.")
        }
        StepDownCause::HeardLeader(leader) if index.election() == Election::LatestHistory => {
            format!("{node} joined {leader} as a follower.")
        }
        StepDownCause::HeardLeader(leader) => format!("{node} {did}: {leader} had won {era} {term}."),
        StepDownCause::LostQuorum(SimDuration::ZERO) => format!("{node} {did}: too few followers were left."),
        StepDownCause::LostQuorum(length) => {
            format!("{node} {did}: it hadn't heard from a majority for {}.", round_to_ms(length))
        }
        StepDownCause::Removed => format!("{node} {did}: it was no longer a voter."),
    };
    (if led { Rank::Leader } else { Rank::Routine }, text)
}

/// The caption for a candidate that lacks a majority of votes, or of pre-votes if `is_pre`. `era` is the word "term" or
/// "epoch".
pub(super) fn too_few_votes_text(era: &str, node: NodeId, term: u64, is_pre: bool, tally: QuorumTally) -> String {
    let QuorumTally { have, of, need } = tally;
    if is_pre {
        format!("{node} was promised {have} of {of} votes for {era} {term}, but needed {need}.")
    } else {
        format!("{node} got {have} of {of} votes for {era} {term}, but needed {need}.")
    }
}
