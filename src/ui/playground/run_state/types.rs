//! The types in a `RunState`: the selection, the open dialog, the playback status and the comparison
//! run.

use std::sync::Arc;

use netsplit_session::lesson::Remedy;
use netsplit_session::session::homework::{HomeworkFile, TaskOutcome};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, OpId, RecordId, SimTime};
use netsplit_sim::sim::Site;
use netsplit_view::playback::pace::{Rate, Skip};
use netsplit_view::stage::StageFrame;

use super::RunState;
use super::stores::StorePair;

/// An element of the run that the user has selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Selected {
    Node(NodeId),
    /// The link between two endpoints, the lower one first.
    Link(Endpoint, Endpoint),
    Client(ClientId),
    /// A message, identified by the record of its sending.
    Message(RecordId),
    Operation(OpId),
}

/// Which dialog is open on the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Dialog {
    /// Choose the sides of a partition.
    Partition,
    /// The share link of this run.
    Share,
    /// Choose what differs in a comparison run.
    Comparison,
    /// The keyboard shortcuts.
    Keyboard,
    /// Theme, motion, text size, single-letter shortcuts and announcements.
    Preferences,
    /// The URL of a new window that the browser refused to open.
    BlockedWindow(String),
    /// Homework as it will be saved, and the title and outcome of each of its tasks.
    HandIn(Box<HomeworkFile>, Vec<(String, TaskOutcome)>),
}

/// The playback position and speed, as of the last update of the page's signals.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct PlaybackStatus {
    /// The simulated time at the cursor.
    pub(crate) time: SimTime,
    /// How many events were processed.
    pub(crate) events: u64,
    /// The latest time that the branch was ever run to.
    pub(crate) furthest: SimTime,
    pub(crate) is_playing: bool,
    /// Simulated time per second of real time; `None` while playback holds on a key event.
    pub(crate) rate: Option<Rate>,
    /// The quiet period that is being skipped.
    pub(crate) skip: Option<Skip>,
    /// Incremented by each change from outside the animation loop: an intervention, a seek, another run.
    pub(crate) revision: u32,
}

/// A move of a node or client on the map.
pub(crate) struct MapMove {
    pub(crate) who: Endpoint,
    pub(crate) to: Site,
    /// The stage before the move.
    pub(crate) before: Arc<StageFrame>,
}

/// A second run shown next to the main one, on the same clock.
#[derive(Clone)]
pub(crate) struct ComparisonRun {
    pub(crate) run_state: RunState,
    /// The main run's label. By default it says what that run does during a partition.
    pub(crate) main_label: Option<String>,
    /// This run's label: its difference in a few words, with the same default.
    pub(crate) label: Option<String>,
    /// Set if a lesson owns the pair: the time from which the learner watches both. The lesson then closes the
    /// comparison and explains the divergence itself.
    pub(crate) lesson_start: Option<SimTime>,
    /// Set if this is a second data store on the same nodes, rather than an alternative run.
    pub(crate) stores: Option<Arc<StorePair>>,
    /// Set if the runs differ only in the one setting of a known database that matters during a partition.
    pub(crate) remedy: Option<Arc<Remedy>>,
}

impl ComparisonRun {
    /// Whether the two runs are an unlabelled comparison of PACELC classes, rather than a lesson's pair or two data
    /// stores.
    pub(crate) fn compares_classes(&self) -> bool {
        self.label.is_none() && self.lesson_start.is_none() && !self.is_second_store()
    }

    /// Whether this is a second data store on the same nodes, so that a node's faults affect both.
    pub(crate) fn is_second_store(&self) -> bool {
        self.stores.is_some()
    }
}
