//! The board of a protocol whose nodes pass through phases before they replicate, as plain values: how far each node has got, its
//! epoch, and the end of its history.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Operation;

use crate::text::values::short_operation;

/// The most entries in a row.
pub const VISIBLE_ENTRIES: usize = 5;

/// The nodes that the current viewpoint can see, at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseBoard {
    /// The names of the phases, in order.
    pub phases: &'static [&'static str],
    pub rows: Vec<PhaseRow>,
    /// How to read the rows, in a sentence or two.
    pub legend: &'static str,
}

/// One node. If it is down, this is the state on its disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PhaseRow {
    pub node: NodeId,
    /// A word or two for each phase that it has reached. It is in the last of them, or down if there are none.
    pub progress: Vec<String>,
    /// The most telling of those, for a board without room for all.
    pub summary: String,
    pub epoch: u64,
    /// Whether it starts late, and hasn't run yet.
    pub awaits_start: bool,
    /// What sets it apart from the others. It stands in place of an empty history.
    pub remark: Option<&'static str>,
    /// The end of its history, oldest first.
    pub entries: Vec<HistoryEntry>,
}

/// A transaction in a node's history, or the snapshot that the history starts from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HistoryEntry {
    /// The id of the transaction, or of the last one in the snapshot.
    pub id: String,
    /// What it writes, in a few characters.
    pub text: String,
    pub state: EntryState,
}

/// What has become of an entry, as far as its node knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    Snapshot,
    Committed,
    Logged,
    /// The node dropped it when it adopted its leader's history.
    Truncated,
}

impl EntryState {
    /// Its CSS class, and its meaning.
    #[must_use]
    pub fn class_and_label(self) -> (&'static str, &'static str) {
        match self {
            Self::Snapshot => ("snapshot", "a snapshot of the transactions up to here"),
            Self::Committed => ("committed", "committed"),
            Self::Logged => ("logged", "not known to be committed"),
            Self::Truncated => ("truncated", "truncated"),
        }
    }
}

impl HistoryEntry {
    #[must_use]
    pub fn transaction(id: String, operation: &Operation, state: EntryState) -> Self {
        Self { id, text: short_operation(operation), state }
    }

    #[must_use]
    pub fn snapshot(id: String) -> Self {
        Self { id, text: "snap".to_owned(), state: EntryState::Snapshot }
    }
}
