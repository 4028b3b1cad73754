//! Descriptions of Raft's notes: a node's decisions and their reasons.

use netsplit_protocols::raft::node::{
    AppendRefusal, Ballot, Index, RaftNote, ReadGuarantee, StepDownReason, Term, VoteRefusal,
};
use netsplit_sim::base::RequestId;

use super::{describe_membership, entry_range};
use crate::text::describe::{Describe, Names, admin_rejection_reason, list};

/// Describes a truncation that no conflict caused, which takes a deliberate bug. After a conflict, the node accepts its
/// leader's entries in the same event, so that is among the `later` notes.
pub(crate) fn describe_needless_truncation(
    note: &RaftNote,
    mut later: impl Iterator<Item = RaftNote>,
) -> Option<String> {
    let RaftNote::Truncated { first, last } = note else { return None };
    let has_conflict = later.any(|it| matches!(it, RaftNote::Accepted { .. }));
    (!has_conflict).then(|| format!("drops {}, although it has seen no conflict", entry_range(*first, *last)))
}

impl Describe for RaftNote {
    fn describe(&self, names: &Names<'_>) -> String {
        match self {
            Self::AppendedExpiry { index, client, .. } => {
                format!("appends the end of {}'s lease as entry {index}", names.client(*client))
            }
            Self::LeaseEnded { client } => format!("releases {}'s locks: the lease has expired", names.client(*client)),
            Self::Storage(note) => note.describe(names),
            Self::BecamePreCandidate { term } => format!("asks the others if it could win an election in term {term}"),
            Self::BecameCandidate { term } => format!("starts an election in term {term}"),
            Self::BecameLeader { term, votes } => {
                format!("becomes leader of term {term}, elected by {}", list(votes.iter()))
            }
            Self::SteppedDown { term, why } => format!("steps down, now in term {term}{}", step_down_reason(*why)),
            Self::Follows { leader, term } => format!("follows {leader}, the leader of term {term}"),
            Self::PreVoteGranted { candidate, term } => format!("would vote for {candidate} in term {term}"),
            Self::VoteGranted { candidate, term } => format!("votes for {candidate} in term {term}"),
            Self::VoteRefused { candidate, term, ballot, why } => {
                format!(
                    "denies {candidate} its {} in term {term}: {}",
                    ballot_label(*ballot),
                    vote_rejection_reason(*why)
                )
            }
            Self::Appended { index, term, request } => describe_appended(*index, *term, request.as_ref(), names),
            Self::Accepted { first, last } => format!("adds {} to its log", entry_range(*first, *last)),
            Self::Truncated { first, last } => {
                format!("drops {}: its leader has a different entry at index {first}", entry_range(*first, *last))
            }
            Self::AppendRefused { leader, why } => {
                format!("rejects what {leader} sends: {}", append_rejection_reason(*why))
            }
            Self::Committed { index } => format!("learns that the log is committed up to index {index}"),
            Self::SnapshotTaken { last } => {
                format!("takes a snapshot up to index {}, and drops the log before it", last.index)
            }
            Self::SnapshotInstalled { last } => {
                format!("installs the leader's snapshot up to index {}", last.index)
            }
            Self::AppliedBefore { index, request } => {
                let whose = describe_request(request, names);
                format!("skips entry {index}, for {whose}: it was applied before, or its client has given up")
            }
            Self::ReadServed { request, index, by } => {
                let client = names.client(request.client);
                format!("serves {client}'s read from its state at index {index}: {}", read_justification(*by))
            }
            Self::ReadRefused { request } => {
                format!("rejects a read of {}: its lease has expired", names.client(request.client))
            }
            Self::Configured { index, configuration } => {
                describe_configured(*index, &describe_membership(configuration))
            }
            Self::CaughtUp { learner } => format!("sees that {learner} has caught up, and gives it a vote"),
            Self::TransferBegun { to } => format!("begins to hand over to {to}, and accepts no requests meanwhile"),
            Self::TransferFailed { to } => format!("stays the leader: {to} has not taken over in time"),
            Self::OrderRefused { order, why } => format!("refuses to {order}: {}", admin_rejection_reason(*why)),
            Self::Typed { key, typed, struck } => {
                format!("stores {} in {key}, not committed yet", super::describe_edit_counts((*typed, *struck)))
            }
            Self::TypingRefused { key } => {
                format!("accepts nothing typed in {key}: it does not know yet what is committed")
            }
            Self::AppendedLetters { index, term, by, typed, struck } => {
                format!(
                    "appends entry {index} in term {term}: {} at {by}",
                    super::describe_edit_counts((*typed, *struck))
                )
            }
        }
    }
}

/// The word for a kind of vote: "pre-vote" or "vote".
fn ballot_label(ballot: Ballot) -> &'static str {
    match ballot {
        Ballot::Pre => "pre-vote",
        Ballot::Real | Ballot::Transfer => "vote",
    }
}

/// Names a request by its client and operation: "Alice (op3)".
fn describe_request(request: &RequestId, names: &Names<'_>) -> String {
    format!("{} ({})", names.client(request.client), request.op)
}

/// Says that a leader appends a log entry, for a client's request or of its own accord.
fn describe_appended(index: Index, term: Term, request: Option<&RequestId>, names: &Names<'_>) -> String {
    match request {
        Some(request) => format!("appends entry {index} in term {term}, for {}", describe_request(request, names)),
        None => format!("appends entry {index} of its own in term {term}"),
    }
}

/// Says that a node adopts the membership from the log entry at `index`, or the initial one for index 0.
fn describe_configured(index: Index, membership: &str) -> String {
    match index {
        Index(0) => format!("uses the first membership: {membership}"),
        _ => format!("uses the membership from entry {index}: {membership}"),
    }
}

/// The clause that says why a node stepped down, with a leading colon. Empty if it just saw a newer term.
fn step_down_reason(why: StepDownReason) -> String {
    match why {
        StepDownReason::NewerTerm => String::new(),
        StepDownReason::HeardLeader { leader } => format!(": {leader} is its leader"),
        StepDownReason::LostQuorum { silent_for } => format!(": it has not heard from a majority for {silent_for}"),
        StepDownReason::Removed => ": it has no vote any more".to_owned(),
    }
}

/// Explains on what basis a node served a read.
fn read_justification(by: ReadGuarantee) -> &'static str {
    match by {
        ReadGuarantee::ReadIndex => "a majority has answered since the read arrived",
        ReadGuarantee::Lease => "its lease still runs",
        ReadGuarantee::Follower => "it is a follower and hasn't asked the leader",
        ReadGuarantee::Nobody => "it hasn't checked with any other node",
    }
}

/// Says why a node refused its vote to a candidate.
fn vote_rejection_reason(why: VoteRefusal) -> String {
    match why {
        VoteRefusal::OldTerm { current } => format!("that term is over, the current one is {current}"),
        VoteRefusal::AlreadyVoted { candidate } => format!("it has voted for {candidate} in this term"),
        VoteRefusal::HeardLeader { ago } => format!("it heard from a leader {ago} ago"),
        VoteRefusal::LogBehind { theirs, own } if theirs.term < own.term => {
            format!("the candidate's log is behind, last term {} < {}", theirs.term, own.term)
        }
        VoteRefusal::LogBehind { theirs, own } => {
            format!(
                "the candidate's log is behind, same last term {}, last index {} < {}",
                own.term, theirs.index, own.index
            )
        }
    }
}

/// Says why a follower rejected an AppendEntries message.
fn append_rejection_reason(why: AppendRefusal) -> String {
    match why {
        AppendRefusal::OldTerm { current } => format!("its term is over, the current one is {current}"),
        AppendRefusal::Missing { previous, last } => format!("the log ends at index {last}, before index {previous}"),
        AppendRefusal::Mismatch { previous, term } => {
            format!("at index {} the log has an entry of term {term}, not {}", previous.index, previous.term)
        }
    }
}
