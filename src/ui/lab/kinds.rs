//! The types of what can be selected, used as a tool, opened and shown in the laboratory.

use std::sync::Arc;

use netsplit_session::lesson::Remedy;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, OpId, RecordId, SimTime};
use netsplit_view::pace::{Rate, Skip};

use super::Lab;
use super::stores::Stores;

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

/// What a click or a drag on the stage does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tool {
    /// Drags nodes. A drag that starts on empty ground cuts links.
    #[default]
    Move,
    /// Cuts the links that a drag crosses, also when it starts on a node.
    Knife,
    /// Writes through the clicked node.
    Write,
    /// Crashes the clicked node, or restarts it.
    Crash,
    /// Pauses the clicked node's process, or resumes it.
    Freeze,
    /// Steps the clicked node's wall clock.
    Clock,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Dialog {
    /// Choose the sides of a partition.
    Partition,
    /// The share link of this run.
    Share,
    /// Choose what differs in a twin.
    Twin,
    /// The keyboard shortcuts.
    Keyboard,
    /// Theme, motion, text size, single-letter shortcuts and announcements.
    Preferences,
    /// The address of a new window that the browser refused to open.
    Elsewhere(String),
    /// Homework as it will be saved, and how many of its questions and goals are not done.
    HandIn(Box<netsplit_session::session::homework::Homework>, usize),
}

/// The run's position and pace in plain values, as of the last full publish: see `refresh.rs`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Clock {
    /// The simulated time at the cursor.
    pub(crate) time: SimTime,
    /// How many events were processed.
    pub(crate) events: u64,
    /// The latest time that the branch was ever run to.
    pub(crate) furthest: SimTime,
    pub(crate) is_playing: bool,
    /// How much simulated time a second on screen shows; `None` while a key moment is held.
    pub(crate) rate: Option<Rate>,
    /// The quiet period that is being skipped.
    pub(crate) skip: Option<Skip>,
    /// Incremented by each change from outside the animation loop: an intervention, a seek, another run.
    pub(crate) turn: u32,
}

/// A run beside another.
#[derive(Clone)]
pub(crate) struct Twin {
    pub(crate) lab: Lab,
    /// The label of the main run. By default, it says what that run does during a partition.
    pub(crate) own: Option<String>,
    /// The label of the run beside it: its difference in a few words, with the same default.
    pub(crate) difference: Option<String>,
    /// Set if the pair belongs to a lesson: the time from which the learner watches both. The lesson closes the twin, and
    /// explains itself how the runs diverge.
    pub(crate) lesson: Option<SimTime>,
    /// Set if this is another store on the same servers instead of another run.
    pub(crate) stores: Option<Arc<Stores>>,
    /// Set if the two differ in the one setting of a known database that matters under a cut.
    pub(crate) remedy: Option<Arc<Remedy>>,
}

impl Twin {
    /// Whether the pair shows two classes of PACELC.
    pub(crate) fn is_of_class(&self) -> bool {
        self.difference.is_none() && self.lesson.is_none() && !self.is_store()
    }

    /// Whether this is another store on the same servers, so that a server's faults affect both.
    pub(crate) fn is_store(&self) -> bool {
        self.stores.is_some()
    }
}
