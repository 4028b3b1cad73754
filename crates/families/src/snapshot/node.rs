//! A branch of the bank: it sends and receives money, and records its part of the snapshot.

use std::collections::BTreeMap;

use netsplit_sim::base::{LocalTime, NodeId, NodeSet};
use netsplit_sim::protocol::{Act, Edit, Effects, Input, Key, Observation, Protocol, Value};
use netsplit_sim::sim::Schedule;
use serde::{Deserialize, Serialize};

use super::settings::{Break, SnapshotConfig};
use crate::drawn;

#[derive(Clone, Debug)]
pub(super) struct Branch {
    config: SnapshotConfig,
    /// The other ends of its outgoing channels, and of its incoming ones.
    receivers: NodeSet,
    senders: NodeSet,
    pub(super) balance: u32,
    pub(super) recorded: Option<u32>,
    /// The incoming channels that it is recording, with the money that has arrived on each.
    recording: BTreeMap<NodeId, u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Message {
    Transfer { number: u16, amount: u32 },
    Marker,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Note {
    Sends {
        number: u16,
        to: NodeId,
        amount: u32,
        balance: u32,
    },
    Receives {
        from: NodeId,
        amount: u32,
        balance: u32,
        is_recorded: bool,
    },
    /// It records its balance, because of this drawn event or else on its first marker.
    Records {
        number: Option<u16>,
        balance: u32,
    },
    /// A marker has ended the recording of a channel, whose state is this much money.
    Closes {
        from: NodeId,
        amount: u32,
    },
}

impl Branch {
    /// Records its state, unless it has already. The markers leave before any later transfer can.
    fn record(&mut self, number: Option<u16>, out: &mut Effects<Self>) {
        if self.recorded.is_none() {
            self.recorded = Some(self.balance);
            self.recording = self.senders.iter().map(|peer| (peer, 0)).collect();
            out.note(Note::Records { number, balance: self.balance });
            self.receivers.iter().for_each(|peer| out.send(peer, Message::Marker));
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, out: &mut Effects<Self>) {
        match message {
            Message::Transfer { amount, .. } => {
                self.balance += amount;
                let channel =
                    self.recording.get_mut(&from).filter(|_| !self.config.break_it.contains(Break::SkipChannels));
                let is_recorded = channel.map(|sum| *sum += amount).is_some();
                out.note(Note::Receives { from, amount, balance: self.balance, is_recorded });
            }
            Message::Marker => {
                self.record(None, out);
                if let Some(amount) = self.recording.remove(&from) {
                    out.note(Note::Closes { from, amount });
                }
            }
        }
    }
}

impl Protocol for Branch {
    type Config = SnapshotConfig;
    type Durable = ();
    type Change = ();
    type Message = Message;
    type Note = Note;

    const IS_DRAWN: bool = true;

    fn new(id: NodeId, members: NodeSet, config: &SnapshotConfig) -> Self {
        let (receivers, senders) = (config.receivers(id, members), config.senders(id, members));
        Self {
            config: config.clone(),
            receivers,
            senders,
            balance: config.opening_balance(id),
            recorded: None,
            recording: BTreeMap::new(),
        }
    }

    fn handle(&mut self, _: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Message { from, body } => self.receive(from, body, out),
            Input::Request(request) => drawn::answer(&request, out),
            _ => {}
        }
    }

    fn act(&mut self, number: u16, act: Act, out: &mut Effects<Self>) {
        let Act::Send { to, amount } = act else { return self.record(Some(number), out) };
        let amount = amount.min(self.balance);
        self.balance -= amount;
        out.note(Note::Sends { number, to, amount, balance: self.balance });
        out.send(to, Message::Transfer { number, amount });
    }

    fn check_edit(config: &SnapshotConfig, schedule: &Schedule, edit: &Edit) -> Result<(), &'static str> {
        drawn::refuse_annotation(edit)?;
        match drawn::placed(schedule, edit) {
            Some((_, Act::Local | Act::Broadcast)) => Err("snapshots only have `send` and `snapshot` events"),
            Some((from, Act::Send { to, .. })) if !config.has_channel(from, to) => {
                Err(if config.has_channel(to, from) {
                    "their channel only goes the other way"
                } else {
                    "these two nodes share no channel"
                })
            }
            _ if matches!(edit, Edit::Lose(_)) => Err("a snapshot needs channels that lose nothing"),
            _ => Ok(()),
        }
    }

    fn message_number(message: &Message) -> u16 {
        if let Message::Transfer { number, .. } = message { *number } else { 0 }
    }

    fn needs_fifo_links(config: &SnapshotConfig) -> bool {
        !config.break_it.contains(Break::ReorderMessages)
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
