//! A node that broadcasts messages, and holds back those that it can't deliver yet.

use std::collections::BTreeSet;

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, PersistToken};
use netsplit_sim::protocol::{Act, Edit, Effects, Input, Key, Observation, Protocol, Value};
use netsplit_sim::sim::Schedule;
use serde::{Deserialize, Serialize};

use super::settings::{Break, BroadcastConfig, Order};
use crate::drawn;

pub(super) const SEQUENCER: NodeId = NodeId(1);

/// The most broadcasts that a diagram has room for.
pub(super) const BROADCASTS_MAX: usize = 8;

#[derive(Clone, Debug)]
pub(super) struct Broadcaster {
    id: NodeId,
    members: NodeSet,
    config: BroadcastConfig,
    pub(super) state: State,
    writes: u64,
    /// The last of those writes that is on disk.
    durable: u64,
    /// The messages to send once the current input's changes are on disk.
    outbox: Vec<(NodeId, Message)>,
}

/// All of it survives a restart.
#[derive(Clone, Debug, Default)]
pub(super) struct State {
    /// How many messages it has broadcast.
    sent: u32,
    /// How many it has delivered from each node.
    pub(super) delivered: Vec<u32>,
    /// In total order, the last position that it has delivered.
    position: u32,
    /// The sender and sequence number of each message that it has received.
    received: BTreeSet<(NodeId, u32)>,
    pub(super) held: Vec<Message>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Message {
    /// The number of the event that broadcast it, which is its content.
    pub(super) number: u16,
    pub(super) origin: NodeId,
    /// Its sender's count of broadcasts, from 1.
    pub(super) sequence: u32,
    /// In causal order, how many broadcasts of each node come before it or are it.
    pub(super) vector: Vec<u32>,
    /// In total order, the place that the sequencer has given it, from 1.
    pub(super) position: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Note {
    Broadcasts(Message),
    Holds(u16),
    Delivers(u16),
    /// It has received this message before.
    Ignores(u16),
}

impl Broadcaster {
    /// Whether none of its messages is waiting for the disk.
    pub(super) fn is_idle(&self) -> bool {
        self.durable == self.writes
    }

    fn breaks(&self, rule: Break) -> bool {
        self.config.break_it.contains(rule)
    }

    fn send_to(&mut self, nodes: NodeSet, message: &Message) {
        self.outbox.extend(nodes.without(self.id).iter().map(|to| (to, message.clone())));
    }

    fn is_deliverable(&self, message: &Message) -> bool {
        if let Some(position) = message.position {
            return position == self.state.position + 1;
        }
        let (own, delivered) = (message.origin.slot(), &self.state.delivered);
        let is_next = message.sequence == delivered[own] + 1 || self.breaks(Break::IgnoreSequenceNumbers);
        let has_causes =
            message.vector.iter().enumerate().all(|(slot, needed)| slot == own || delivered[slot] >= *needed);
        is_next && (has_causes || self.breaks(Break::IgnoreDependencies))
    }

    fn deliver(&mut self, message: Message, out: &mut Effects<Self>) {
        let is_total = self.config.order == Order::Total;
        self.state.delivered[message.origin.slot()] += 1;
        self.state.position += u32::from(is_total);
        if !(message.position.is_some() && message.origin == self.id && self.breaks(Break::DeliverOwnAtOnce)) {
            out.note(Note::Delivers(message.number));
        }
        if is_total && self.id == SEQUENCER {
            self.send_to(self.members, &Message { position: Some(self.state.position), ..message });
        }
    }

    /// Takes in a message that it has received or broadcast itself, and delivers whatever has become deliverable.
    fn accept(&mut self, message: Message, out: &mut Effects<Self>) {
        if !self.is_deliverable(&message) {
            out.note(Note::Holds(message.number));
        }
        self.state.held.push(message);
        while let Some(at) = self.state.held.iter().position(|message| self.is_deliverable(message)) {
            let message = self.state.held.remove(at);
            self.deliver(message, out);
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, out: &mut Effects<Self>) {
        if !self.state.received.insert((message.origin, message.sequence)) {
            return out.note(Note::Ignores(message.number));
        }
        // A message on its way to the sequencer hasn't been broadcast yet.
        let source = if self.config.order == Order::Total { SEQUENCER } else { message.origin };
        if self.config.relay && source != self.id {
            self.send_to(self.members.without(from).without(source), &message);
        }
        self.accept(message, out);
        self.save_and_send(out);
    }

    /// Nobody may hear of a sequence number or a position that a crash could make this node use again.
    fn save_and_send(&mut self, out: &mut Effects<Self>) {
        self.writes += 1;
        let write = PersistToken(self.writes);
        out.persist(write, self.state.clone());
        self.outbox.drain(..).for_each(|(to, message)| out.send_after(Some(write), to, message));
    }
}

impl Protocol for Broadcaster {
    type Config = BroadcastConfig;
    type Durable = Option<State>;
    type Change = State;
    type Message = Message;
    type Note = Note;

    const IS_DRAWN: bool = true;

    fn new(id: NodeId, members: NodeSet, config: &BroadcastConfig) -> Self {
        let state = State { delivered: vec![0; members.len()], ..State::default() };
        Self { id, members, config: config.clone(), state, writes: 0, durable: 0, outbox: Vec::new() }
    }

    fn handle(&mut self, _: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Start(Some(state)) if !self.breaks(Break::ForgetCounters) => self.state = state,
            Input::Message { from, body } => self.receive(from, body, out),
            Input::Persisted(PersistToken(write)) => self.durable = write,
            Input::Request(request) => drawn::answer(&request, out),
            _ => {}
        }
    }

    fn act(&mut self, number: u16, _: Act, out: &mut Effects<Self>) {
        self.state.sent += 1;
        let mut message =
            Message { number, origin: self.id, sequence: self.state.sent, vector: Vec::new(), position: None };
        if self.config.order == Order::Causal {
            message.vector.clone_from(&self.state.delivered);
            message.vector[self.id.slot()] = message.sequence;
        }
        out.note(Note::Broadcasts(message.clone()));
        match self.config.order {
            Order::Total if self.id == SEQUENCER => self.accept(message, out),
            Order::Total => {
                if self.breaks(Break::DeliverOwnAtOnce) {
                    out.note(Note::Delivers(number));
                }
                self.outbox.push((SEQUENCER, message));
            }
            Order::Fifo | Order::Causal => {
                self.send_to(self.members, &message);
                self.accept(message, out);
            }
        }
        self.save_and_send(out);
    }

    fn check_edit(_: &BroadcastConfig, schedule: &Schedule, edit: &Edit) -> Result<(), &'static str> {
        drawn::refuse_annotation(edit)?;
        match edit {
            Edit::Add { event, .. } if event.act != Act::Broadcast => {
                Err("ordered broadcast only has `broadcast` events")
            }
            Edit::Add { .. } if schedule.events().count() >= BROADCASTS_MAX => {
                Err("the diagram has room for eight broadcasts")
            }
            _ => Ok(()),
        }
    }

    fn message_number(message: &Message) -> u16 {
        message.number
    }

    fn preload(_: &mut Self::Durable, _: NodeSet, _: &[(Key, Value)]) {}

    fn write(durable: &mut Self::Durable, state: State) {
        *durable = Some(state);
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
