//! What a user can draw in a space-time diagram: events on the nodes' lines, and the arrivals of messages.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::base::{NodeId, SimTime};

/// What the application on a node does at a drawn event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Act {
    /// Something that involves no other node.
    Local,
    /// Sends a message. Only a protocol that moves money reads the amount.
    Send {
        to: NodeId,
        amount: u32,
    },
    Broadcast,
    /// Starts a snapshot.
    Snapshot,
}

/// Names a message by its origin and its link. Unlike a trace record, this stays the same when the run's past changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MessageId {
    /// The number of the drawn event that it stems from. A protocol numbers its own messages as it likes.
    pub number: u16,
    pub from: NodeId,
    pub to: NodeId,
}

/// Identifies an event across edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EventId {
    /// One that was drawn, by its number.
    Drawn(u16),
    Arrival(MessageId),
    /// One that follows from others, with a number of the protocol's choice.
    Derived(NodeId, u16),
    /// The point at which the user's cut crosses a node's line.
    Cut(NodeId),
}

/// What texts call an event: up to three ASCII letters or digits, such as `b` or `e12`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct EventName([u8; Self::LENGTH_MAX]);

impl EventName {
    pub const LENGTH_MAX: usize = 3;

    /// The name that consists of one ASCII letter.
    #[must_use]
    pub const fn letter(letter: u8) -> Self {
        Self([letter, 0, 0])
    }
}

impl FromStr for EventName {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        if !(1..=Self::LENGTH_MAX).contains(&text.len()) || !text.bytes().all(|it| it.is_ascii_alphanumeric()) {
            return Err("an event’s name has one to three letters or digits, such as b or e12");
        }
        let mut name = [0; Self::LENGTH_MAX];
        name[..text.len()].copy_from_slice(text.as_bytes());
        Ok(Self(name))
    }
}

impl TryFrom<String> for EventName {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        text.parse()
    }
}

impl From<EventName> for String {
    fn from(name: EventName) -> Self {
        name.0.iter().take_while(|it| **it != 0).map(|it| char::from(*it)).collect()
    }
}

impl fmt::Display for EventName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&String::from(*self))
    }
}

/// An event that the user or the scenario has put on a node's line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawnEvent {
    pub node: NodeId,
    pub at: SimTime,
    pub act: Act,
    /// The ASCII letter that its scenario calls it. Until the user selects events, a diagram compares those that have one.
    pub name: Option<u8>,
}

/// A change to a diagram. Events are numbered from 1 in the order in which they were added, and keep their numbers. Variants are
/// encoded by position, so add new ones at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Edit {
    /// Adds an event, and may say when its message reaches one node.
    Add {
        event: DrawnEvent,
        arrival: Option<(NodeId, SimTime)>,
    },
    Move {
        event: u16,
        node: NodeId,
        at: SimTime,
    },
    Remove(u16),
    /// Sets when a message arrives. If it is sent later than that, it takes its link's usual delay.
    Arrive(MessageId, SimTime),
    Lose(MessageId),
    /// Names a drawn event or an arrival, or takes its name away.
    Name(EventId, Option<EventName>),
    /// Sets how much money an event sends.
    Amount {
        event: u16,
        amount: u32,
    },
    /// Lets the cut cross a node's line just after a time. A new cut crosses all lines at that time.
    Cut(NodeId, SimTime),
    RemoveCut,
}

impl Edit {
    /// The latest time that it names.
    #[must_use]
    pub fn latest_time(&self) -> Option<SimTime> {
        match *self {
            Self::Add { event, arrival } => Some(arrival.map_or(event.at, |(_, at)| at.max(event.at))),
            Self::Move { at, .. } | Self::Arrive(_, at) | Self::Cut(_, at) => Some(at),
            Self::Remove(_) | Self::Lose(_) | Self::Name(..) | Self::Amount { .. } | Self::RemoveCut => None,
        }
    }
}
