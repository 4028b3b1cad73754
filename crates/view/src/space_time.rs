//! The space-time diagram: a line for each node, with its events and the messages between them. A family says what the diagram
//! has, from the run's [`History`]. [`layout`] turns that into shapes, and [`editing`] turns gestures into edits.

pub mod cut;
pub mod editing;
mod history;
pub mod layout;

use netsplit_session::lesson::{Scenario, StageHighlight, System};
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::{Act, EventName, MessageId};

use crate::text::headline::Headline;

pub use history::{Fate, History, Step, Transit};
pub use netsplit_sim::protocol::EventId;

/// Ends the line under the headline of a diagram in which selecting an event shows more. A caption leaves it out.
pub const SELECTION_HINT: &str = "Select any event to see its past and future.";

/// A run up to its cursor, as a space-time diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SpaceTime {
    pub now: SimTime,
    /// One for each node, in order.
    pub lines: Vec<Line>,
    /// In the order in which they happened.
    pub events: Vec<Event>,
    pub arrows: Vec<Arrow>,
    pub bands: Vec<Band>,
    pub shading: Shading,
    /// The title of the cards at the ends of the lines, and how many chips they need room for.
    pub results: Option<(&'static str, usize)>,
    pub sum: Option<Sum>,
    /// The event that the headline and the table are about, as an index.
    pub selected: Option<usize>,
    pub headline: Headline,
    pub table: Option<Table>,
    pub legend: Vec<(Sample, String)>,
    pub switch: Option<Switch>,
    pub tools: Tools,
    pub bank: Option<Bank>,
}

/// The event that the user has selected, and the one that they selected before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Selection {
    pub current: Option<EventId>,
    pub previous: Option<EventId>,
    /// Whether the event to be selected is still to come, so that no other should stand in for it.
    pub is_awaited: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The node's initial state, if its disc shows that.
    pub initial: Option<String>,
    /// The chips on the card at its end.
    pub results: Vec<(String, Tone)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub id: EventId,
    pub node: NodeId,
    pub at: SimTime,
    pub form: Form,
    pub tone: Tone,
    /// The text beside it, such as a timestamp. It is left out where there is no room, unless the event has a name.
    pub label: Option<String>,
    pub name: Option<EventName>,
    /// What happened, in a sentence.
    pub description: String,
}

/// How an event is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Form {
    Dot,
    Chip(String),
    /// A stroke across the line.
    Tick,
    /// A grip by which the user moves the cut.
    Handle,
}

/// A colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    First,
    Second,
    Third,
    Calm,
    Wrong,
}

impl Tone {
    /// The colour of whatever a node originates.
    #[must_use]
    pub fn of(node: NodeId) -> Self {
        [Self::First, Self::Second, Self::Third].get(node.slot()).copied().unwrap_or(Self::Calm)
    }

    /// Its CSS class.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Plain => "plain",
            Self::First => "first",
            Self::Second => "second",
            Self::Third => "third",
            Self::Calm => "calm",
            Self::Wrong => "wrong",
        }
    }
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub id: MessageId,
    /// The event that sent it, as an index.
    pub from: usize,
    pub end: ArrowEnd,
    pub tone: Tone,
    /// Whether it is drawn thin and pale, because it changes nothing.
    pub is_faint: bool,
    pub tag: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    /// It has arrived, as the event with this index.
    At(usize),
    /// It is on its way, and due at this time.
    InFlight(SimTime),
    Lost(SimTime),
}

/// A stretch of a line in which its node waits for something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// The events at its ends, as indexes. It reaches the cursor while it is open.
    pub from: usize,
    pub to: Option<usize>,
    pub tone: Tone,
    pub is_faint: bool,
    pub caption: Option<String>,
}

/// How the sheet is divided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Shading {
    #[default]
    None,
    /// How each event relates to the selected one.
    Causality(Vec<Relation>),
    /// For each line, the event at which its node has recorded its state, or the handle of the user's cut.
    Cut(Vec<Option<usize>>),
    /// A time by which something must have happened, and its name.
    Deadline(SimTime, &'static str),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Past,
    Same,
    Concurrent,
    Future,
}

/// An addition under the lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sum {
    /// Each with its caption. A term that isn't known yet is plain.
    pub terms: Vec<(String, String, Tone)>,
    /// Its caption and value, and whether that is right. `None` until all terms are known.
    pub total: Option<(String, String, bool)>,
}

/// Figures for the side panel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// What it shows.
    pub title: String,
    /// The names of the columns. Empty if they need none.
    pub head: Vec<String>,
    /// Each cell with whether it is bold.
    pub rows: Vec<Vec<(String, bool)>>,
    pub is_centred: bool,
}

/// A mark in the legend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sample {
    Dot,
    Chip(Tone),
    Arrow(Tone),
    Band(Tone),
    Tear,
    Cross,
    Text(String),
}

/// A choice between variants of the protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Switch {
    pub name: &'static str,
    pub options: Vec<(String, System)>,
    pub chosen: usize,
}

/// The opening balances and the channels, where the user can set them.
#[derive(Clone, Debug)]
pub struct Bank {
    /// One for each node.
    pub balances: Vec<u32>,
    /// Each with its sender first.
    pub channels: Vec<(NodeId, NodeId)>,
    /// The system with another opening balance for one node.
    pub with_balance: fn(&Scenario, NodeId, u32) -> System,
    /// The system with a channel, or without it.
    pub with_channel: fn(&Scenario, (NodeId, NodeId), bool) -> System,
}

impl Bank {
    pub const BALANCE_MAX: u32 = 1_000;
}

impl PartialEq for Bank {
    fn eq(&self, other: &Self) -> bool {
        (&self.balances, &self.channels) == (&other.balances, &other.channels)
    }
}

/// What the user can add.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tools {
    /// What a drag from one line to another does. Its receiver is filled in.
    pub between_lines: Option<Act>,
    /// What can be added at one point of a line.
    pub on_a_line: Option<Act>,
    pub can_lose: bool,
    /// Whether events can be named, and a cut can be drawn.
    pub can_annotate: bool,
    /// How to begin with a mouse, and with a finger.
    pub hints: [&'static str; 2],
}

impl SpaceTime {
    /// The index of an event.
    #[must_use]
    pub fn find(&self, id: EventId) -> Option<usize> {
        self.events.iter().position(|event| event.id == id)
    }

    /// The selection that a lesson's highlights stand for: their last event, and the one before it.
    #[must_use]
    pub fn selection_of(&self, highlights: &[StageHighlight]) -> Selection {
        let mut events = highlights.iter().rev().filter_map(|highlight| match highlight {
            StageHighlight::Event(at) => Some(self.events.get(usize::from(*at))?.id),
            StageHighlight::End(_) | StageHighlight::Link(_) | StageHighlight::Shard(_) => None,
        });
        let current = events.next();
        let is_awaited = current.is_none() && highlights.iter().any(|it| matches!(it, StageHighlight::Event(_)));
        Selection { current, previous: events.next(), is_awaited }
    }

    /// The message that arrives as the event with this index.
    #[must_use]
    pub fn arrow_into(&self, event: usize) -> Option<&Arrow> {
        self.arrows.iter().find(|arrow| arrow.end == ArrowEnd::At(event))
    }
}
