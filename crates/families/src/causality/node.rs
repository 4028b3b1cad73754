//! A node with a logical clock. A Lamport clock is a vector with one entry, which all nodes count as their own.

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, PersistToken};
use netsplit_sim::protocol::{Act, Edit, Effects, Input, Key, Observation, Protocol, Value};
use netsplit_sim::sim::Schedule;
use serde::{Deserialize, Serialize};

use super::settings::{Break, ClockConfig, Kind};
use crate::drawn;

#[derive(Clone, Debug)]
pub(super) struct Clock {
    config: ClockConfig,
    /// The index of its own entry.
    own: usize,
    pub(super) time: Vec<u32>,
    writes: u64,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Message {
    /// The number of the event that sent it.
    pub(super) number: u16,
    pub(super) timestamp: Vec<u32>,
}

/// An event, and its timestamp.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Note {
    pub(super) what: Happening,
    pub(super) timestamp: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Happening {
    Local { number: u16 },
    Sends { number: u16, to: NodeId },
    Receives { from: NodeId },
}

impl Clock {
    /// Gives an event the current time. Returns the write that keeps the clock from going back after a restart.
    fn stamp(&mut self, what: Happening, out: &mut Effects<Self>) -> PersistToken {
        self.writes += 1;
        out.note(Note { what, timestamp: self.time.clone() });
        out.persist(PersistToken(self.writes), self.time.clone());
        PersistToken(self.writes)
    }

    fn receive(&mut self, from: NodeId, message: &Message, out: &mut Effects<Self>) {
        if !self.config.break_it.contains(Break::IgnoreTimestamps) {
            self.time.iter_mut().zip(&message.timestamp).for_each(|(own, theirs)| *own = (*own).max(*theirs));
        }
        self.time[self.own] += u32::from(!self.config.break_it.contains(Break::ReceiveWithoutCounting));
        self.stamp(Happening::Receives { from }, out);
    }
}

impl Protocol for Clock {
    type Config = ClockConfig;
    type Durable = Option<Vec<u32>>;
    type Change = Vec<u32>;
    type Message = Message;
    type Note = Note;

    const IS_DRAWN: bool = true;

    fn new(id: NodeId, members: NodeSet, config: &ClockConfig) -> Self {
        let (own, entries) = if config.clock == Kind::Lamport { (0, 1) } else { (id.slot(), members.len()) };
        Self { config: config.clone(), own, time: vec![0; entries], writes: 0 }
    }

    fn handle(&mut self, _: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Start(Some(time)) if !self.config.break_it.contains(Break::ForgetClock) => self.time = time,
            Input::Message { from, body } => self.receive(from, &body, out),
            Input::Request(request) => drawn::answer(&request, out),
            _ => {}
        }
    }

    fn act(&mut self, number: u16, act: Act, out: &mut Effects<Self>) {
        self.time[self.own] += 1;
        if let Act::Send { to, .. } = act {
            let write = self.stamp(Happening::Sends { number, to }, out);
            out.send_after(Some(write), to, Message { number, timestamp: self.time.clone() });
        } else {
            self.stamp(Happening::Local { number }, out);
        }
    }

    fn check_edit(_: &ClockConfig, schedule: &Schedule, edit: &Edit) -> Result<(), &'static str> {
        match drawn::placed(schedule, edit) {
            Some((_, Act::Broadcast | Act::Snapshot)) => Err("logical clocks only have `local` and `send` events"),
            _ if matches!(edit, Edit::Amount { .. }) => Err("these messages carry no money"),
            _ => Ok(()),
        }
    }

    fn message_number(message: &Message) -> u16 {
        message.number
    }

    fn preload(_: &mut Self::Durable, _: NodeSet, _: &[(Key, Value)]) {}

    fn write(durable: &mut Self::Durable, time: Vec<u32>) {
        *durable = Some(time);
    }

    fn observe(&self) -> Observation {
        drawn::OBSERVATION
    }

    fn values(&self, _: &Key) -> Vec<Value> {
        Vec::new()
    }

    fn is_heartbeat(_: &Message) -> bool {
        false
    }
}
