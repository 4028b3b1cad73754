//! A general. n1 sends the messages with odd numbers, and n2 those with even ones.

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, SimDuration, TimerId};
use netsplit_sim::protocol::{Edit, Effects, Input, Key, Observation, Protocol, Value};
use netsplit_sim::sim::Schedule;
use serde::{Deserialize, Serialize};

use super::settings::GeneralsConfig;
use crate::drawn;

pub(super) const PROPOSAL_TIMER: TimerId = TimerId(0);
pub(super) const DEADLINE_TIMER: TimerId = TimerId(1);

const PROPOSES_AFTER: SimDuration = SimDuration::from_millis(500);
pub(super) const DEADLINE: SimDuration = SimDuration::from_secs(7);

#[derive(Clone, Debug)]
pub(super) struct General {
    id: NodeId,
    messages: u16,
    /// The number of the last message that it has received.
    pub(super) received: u16,
    /// Whether it attacks, once the deadline has come.
    pub(super) attacks: Option<bool>,
}

/// The proposal is message 1, and each later one acknowledges the one before it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Message(pub(super) u16);

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Note {
    Proposes,
    Receives { number: u16, is_late: bool },
    Decides { attacks: bool },
}

/// Who sends the message with this number.
pub(super) fn sender_of(number: u16) -> NodeId {
    NodeId(if number % 2 == 1 { 1 } else { 2 })
}

impl General {
    /// The number of the last message that it expects, or 0 if it expects none.
    pub(super) fn expects(&self) -> u16 {
        if sender_of(self.messages) == self.id { self.messages - 1 } else { self.messages }
    }
}

impl Protocol for General {
    type Config = GeneralsConfig;
    type Durable = ();
    type Change = ();
    type Message = Message;
    type Note = Note;

    const IS_DRAWN: bool = true;

    fn new(id: NodeId, _: NodeSet, config: &GeneralsConfig) -> Self {
        Self { id, messages: config.messages.into(), received: 0, attacks: None }
    }

    fn handle(&mut self, _: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Start(()) if self.id.0 <= 2 => {
                out.set_timer_exactly(DEADLINE_TIMER, DEADLINE);
                if self.id == sender_of(1) {
                    out.set_timer_exactly(PROPOSAL_TIMER, PROPOSES_AFTER);
                }
            }
            Input::Timer(PROPOSAL_TIMER) => {
                out.note(Note::Proposes);
                out.send(sender_of(2), Message(1));
            }
            Input::Timer(_) => {
                let attacks = self.received == self.expects();
                self.attacks = Some(attacks);
                out.note(Note::Decides { attacks });
            }
            Input::Message { from, body: Message(number) } => {
                let is_late = self.attacks.is_some();
                out.note(Note::Receives { number, is_late });
                if !is_late && number > self.received {
                    self.received = number;
                    if number < self.messages {
                        out.send(from, Message(number + 1));
                    }
                }
            }
            Input::Request(request) => drawn::answer(&request, out),
            _ => {}
        }
    }

    fn check_edit(_: &GeneralsConfig, _: &Schedule, edit: &Edit) -> Result<(), &'static str> {
        drawn::refuse_annotation(edit)?;
        match edit {
            Edit::Arrive(message, _) | Edit::Lose(message)
                if message.number > 0 && message.from == sender_of(message.number) =>
            {
                Ok(())
            }
            Edit::Arrive(..) | Edit::Lose(_) => {
                Err("n1 sends the messages with odd numbers, and n2 those with even ones")
            }
            _ => Err("the generals send their messages themselves"),
        }
    }

    fn message_number(message: &Message) -> u16 {
        message.0
    }

    fn preload((): &mut (), _: NodeSet, _: &[(Key, Value)]) {}

    fn write((): &mut (), (): ()) {}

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
