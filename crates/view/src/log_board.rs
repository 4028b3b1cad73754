//! The board of terms, votes, timeouts and logs beside the sheet, as plain values: what a lesson on elections and replication is about.

use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::NodeId;

use crate::Pictured;
use crate::chronicle::{Crossing, MessageKind};
use crate::stage::SeenBy;

/// So many entries of each log are shown: those up to the end of the longest.
pub const ENTRIES: u64 = 6;

/// The servers that the party that looks can know, at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogBoard {
    /// The index of the first entry that is shown.
    pub first: u64,
    pub rows: Vec<Row>,
}

/// One server. One that is down has what its disk holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub node: NodeId,
    /// "follower", "asks", "candidate", "leader" or "down".
    pub role: &'static str,
    pub term: u64,
    pub voted_for: Option<NodeId>,
    /// What is left of its election timeout, in percent of the longest that there can be.
    pub patience: Option<u8>,
    /// What it is counting: "2 of 5 votes".
    pub counts: Option<String>,
    /// Its entries from the board's first on; `None` where a snapshot has replaced one.
    pub log: Vec<Option<Cell>>,
    /// The next index and the match index that the newest leader has for it.
    pub progress: Option<(u64, u64)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    pub term: u64,
    /// What it writes, in a few letters; empty if it is no operation.
    pub text: String,
    /// Whether any server on the board knows it to be committed. This one may have yet to hear of that.
    pub is_committed: bool,
}

impl LogBoard {
    /// `None` where servers elect no leader and keep no log.
    #[must_use]
    pub fn of(cluster: &Cluster, seen_by: SeenBy) -> Option<Self> {
        with_world!(cluster, world => Pictured::log_board(world, seen_by))
    }
}

/// What a message says, for those who learn the protocol: beside the board, messages are words instead of shapes. Where the board has
/// no logs, entries matter only as the leader's sign of life.
#[must_use]
pub fn says(message: &Crossing, has_logs: bool) -> Option<&'static str> {
    Some(match message.kind {
        _ if message.is_refusal => "no",
        MessageKind::VoteRequest => "vote?",
        MessageKind::PreVoteRequest => "could I win?",
        MessageKind::Vote | MessageKind::PreVote => "yes",
        MessageKind::Append if has_logs => "entry",
        MessageKind::AppendAck if has_logs => "stored",
        MessageKind::Heartbeat if has_logs => "up to date?",
        MessageKind::HeartbeatAck if has_logs => "yes",
        MessageKind::Append | MessageKind::Heartbeat => "I lead",
        MessageKind::AppendAck | MessageKind::HeartbeatAck => "heard",
        MessageKind::Reply => "answer",
        _ => return None,
    })
}
