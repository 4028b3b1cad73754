//! Descriptions of Raft's timers, waits, entries and messages. Notes are described in `notes`.

mod notes;

pub(super) use notes::describe_needless_truncation;

use netsplit_protocols::raft::node::{
    Append, AppendOutcome, Ballot, CHECK_QUORUM_TIMER, Command, Configuration, ELECTION_TIMER, EXPIRY_TIMER, Entry,
    HEARTBEAT_TIMER, Index, LogEnd, PRE_VOTES_WAIT, Proposal, RaftMessage, TRANSFER_TIMER, Term, TextEditCommand,
    VOTES_WAIT,
};
use netsplit_sim::base::{TimerId, WaitId};

use crate::text::describe::{Describe, Names, count, list};

pub(super) fn timer_name(timer: TimerId) -> &'static str {
    match timer {
        ELECTION_TIMER => "election timer",
        HEARTBEAT_TIMER => "heartbeat timer",
        CHECK_QUORUM_TIMER => "check-quorum timer",
        TRANSFER_TIMER => "transfer timer",
        EXPIRY_TIMER => "lease timer",
        TimerId(_) => "timer",
    }
}

pub(super) fn describe_wait(wait: WaitId) -> String {
    match wait.kind {
        VOTES_WAIT => format!("votes in term {}", wait.number),
        PRE_VOTES_WAIT => format!("pre-votes for term {}", wait.number),
        _ => format!("acknowledgements of entry {}", wait.number),
    }
}

impl Describe for RaftMessage {
    fn describe(&self, names: &Names<'_>) -> String {
        match self {
            Self::RequestVote { term, last, ballot: Ballot::Pre } => {
                format!("pre-vote request for term {term}, {}", describe_log_end(*last))
            }
            Self::RequestVote { term, last, ballot: Ballot::Real } => {
                format!("vote request for term {term}, {}", describe_log_end(*last))
            }
            Self::RequestVote { term, last, ballot: Ballot::Transfer } => {
                format!("vote request for term {term}, asked for by the leader itself, {}", describe_log_end(*last))
            }
            Self::Vote { term, granted: true, ballot: Ballot::Pre } => format!("pre-vote for term {term}"),
            Self::Vote { term, granted: false, ballot: Ballot::Pre } => format!("pre-vote denied, term {term}"),
            Self::Vote { term, granted: true, .. } => format!("vote for term {term}"),
            Self::Vote { term, granted: false, .. } => format!("vote denied, term {term}"),
            Self::Append(append) => describe_append(append, names),
            Self::AppendReply { term, outcome, .. } => describe_append_reply(*term, *outcome),
            Self::InstallSnapshot(install) => {
                let LogEnd { term, index } = install.snapshot.last;
                format!(
                    "snapshot from the leader of term {}, of everything up to index {index} of term {term}",
                    install.term
                )
            }
            Self::TimeoutNow { term } => {
                format!("request to start an election at once, from the leader of term {term}")
            }
            Self::ReadIndex { request, .. } => {
                format!("question for {}: how far must my log be to answer a read?", names.client(request.client))
            }
            Self::ReadIndexReply { index: Some(index), .. } => {
                format!("answer: up to index {index}")
            }
            Self::ReadIndexReply { index: None, .. } => "rejection: it is not the leader".to_owned(),
            Self::Forward { commands, .. } => {
                let each: Vec<String> =
                    commands.iter().take(MAX_LISTED).map(|it| describe_forwarded(it, names)).collect();
                let more = if commands.len() > MAX_LISTED { "; and more" } else { "" };
                format!("for the leader's log: {}{more}", each.join("; "))
            }
        }
    }
}

/// Describes an AppendEntries message or heartbeat: its entries, term, previous entry and commit index.
fn describe_append(append: &Append, names: &Names<'_>) -> String {
    let what = match &append.entries[..] {
        [] => "heartbeat".to_owned(),
        entries => describe_entries(append.previous.index.next(), entries, names),
    };
    let after = match append.previous {
        LogEnd { index: Index(0), .. } => "from the start of the log".to_owned(),
        LogEnd { term, index } => format!("after index {index} of term {term}"),
    };
    format!("{what} from the leader of term {}, {after}, committed to {}", append.term, append.commit)
}

/// Describes a log entry: "write x = 1, of Alice, term 2".
#[must_use]
pub fn describe_entry(entry: &Entry, names: &Names<'_>) -> String {
    let Entry { term, command } = entry;
    match command {
        Command::Noop => format!("empty, opens term {term}"),
        Command::Operation(proposal) => {
            let Proposal { request, operation, .. } = proposal.as_ref();
            format!("{operation}, of {}, term {term}", names.client(request.client))
        }
        Command::Configure(next) => format!("membership {}, term {term}", describe_membership(next)),
        Command::Letters(typed) => format!("{}, term {term}", describe_edit(typed)),
        Command::Expire(lease) => format!("the end of {}'s lease, term {term}", names.client(lease.client)),
    }
}

/// Describes a text edit and the node where it was typed: "page: 3 letters typed at n1".
#[must_use]
pub fn describe_edit(letters: &TextEditCommand) -> String {
    let by = letters.change.dot.actor;
    format!("{}: {} at {by}", letters.key, describe_edit_counts(letters.counts()))
}

/// Describes how many characters were typed and deleted: "3 letters typed, 1 deleted".
fn describe_edit_counts((typed, struck): (u64, u64)) -> String {
    match (typed, struck) {
        (typed, 0) => format!("{} typed", count(typed, "letter", "letters")),
        (0, struck) => format!("{} deleted", count(struck, "letter", "letters")),
        (typed, struck) => format!("{} typed, {struck} deleted", count(typed, "letter", "letters")),
    }
}

/// Describes a membership: "n1, n2 and n3, learning: n4".
#[must_use]
pub fn describe_membership(configuration: &Configuration) -> String {
    let Configuration { voters, learners, .. } = configuration;
    let voters = list(voters.iter());
    if learners.is_empty() { voters } else { format!("{voters}, learning: {}", list(learners.iter())) }
}

/// Describes a client operation or text edit that a follower forwards to its leader.
fn describe_forwarded(command: &Command, names: &Names<'_>) -> String {
    match command {
        Command::Operation(proposal) => format!("{}, of {}", proposal.operation, names.client(proposal.request.client)),
        Command::Letters(typed) => describe_edit(typed),
        Command::Noop | Command::Configure(_) | Command::Expire(_) => "nothing that is ever passed on".to_owned(),
    }
}

/// Describes consecutive log entries from index `first` on: their range and, if there are few, each one's content.
fn describe_entries(first: Index, entries: &[Entry], names: &Names<'_>) -> String {
    let last = Index(first.0 + entries.len() as u64 - 1);
    let label = entry_range(first, last);
    if entries.len() > MAX_LISTED {
        return label;
    }
    let each: Vec<String> = entries.iter().map(|it| describe_entry(it, names)).collect();
    format!("{label} ({})", each.join("; "))
}

/// The most entries or forwarded commands of a message that are spelled out.
const MAX_LISTED: usize = 3;

/// Describes the reply to an AppendEntries message: an acknowledgement, a log conflict or a stale term.
fn describe_append_reply(term: Term, outcome: AppendOutcome) -> String {
    match outcome {
        AppendOutcome::Matched(index) => format!("acknowledgement up to index {index}, term {term}"),
        AppendOutcome::Conflict { previous, retry_from } => {
            format!("rejection: the logs differ at index {previous}, try from {retry_from}, term {term}")
        }
        AppendOutcome::OldTerm => format!("rejection: the term is now {term}"),
    }
}

/// Says where a candidate's log ends: "its log ends at index 3 of term 2".
fn describe_log_end(end: LogEnd) -> String {
    match end.index {
        Index(0) => "its log is empty".to_owned(),
        index => format!("its log ends at index {index} of term {}", end.term),
    }
}

/// Names a range of log entries: "entry 3", "entries 3 to 5".
fn entry_range(first: Index, last: Index) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}
