//! A node: a state machine that turns inputs into effects.

use std::collections::BTreeMap;

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, PersistToken, RequestId};
use netsplit_sim::protocol::{
    Effects, Input, Key, Observation, Protocol, Refusal, Reply, Request, Role, Update, Value,
};
use serde::{Deserialize, Serialize};

use super::settings::{Break, SingleConfig};

#[derive(Clone, Debug)]
pub(super) struct Single {
    id: NodeId,
    config: SingleConfig,
    pub(super) store: Store,
    /// The latest write since this process started.
    last_write: Option<PersistToken>,
    /// How many writes it has acknowledged.
    pub(super) acknowledged: u64,
}

/// The data, in memory or on disk.
#[derive(Clone, Debug, Default)]
pub(super) struct Store {
    values: BTreeMap<Key, Value>,
    pub(super) writes: u64,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Message {
    Forward(Box<Request>),
    Answer(RequestId, Reply),
}

/// A decision, for the event log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Note {
    Stores(Key, Value),
}

impl Single {
    pub(super) fn is_owner(&self) -> bool {
        self.id == NodeId(self.config.owner)
    }

    /// Applies a request. Returns the reply, and the write that must be durable before the reply is sent.
    fn apply(&mut self, request: &Request, out: &mut Effects<Self>) -> (Reply, Option<PersistToken>) {
        let key = request.operation.key.clone();
        let reply = match &request.operation.update {
            Update::Read => Reply::read(self.store.values.get(&key).cloned()),
            Update::Write(value) => {
                Self::write(&mut self.store, (key.clone(), value.clone()));
                let token = PersistToken(self.store.writes);
                out.persist(token, (key.clone(), value.clone()));
                out.note(Note::Stores(key, value.clone()));
                self.last_write = Some(token);
                Reply::done()
            }
            _ => Reply::Refused(Refusal::Unsupported),
        };
        if self.config.break_it.contains(Break::AcknowledgeEarly) {
            self.acknowledged = self.store.writes;
            return (reply, None);
        }
        // A read waits too, or it could return a value that a crash then erases.
        (reply, self.last_write)
    }
}

impl Protocol for Single {
    type Config = SingleConfig;
    type Durable = Store;
    type Change = (Key, Value);
    type Message = Message;
    type Note = Note;

    fn new(id: NodeId, _members: NodeSet, config: &SingleConfig) -> Self {
        Self { id, config: config.clone(), store: Store::default(), last_write: None, acknowledged: 0 }
    }

    fn handle(&mut self, _now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Start(durable) => self.store = durable,
            Input::Request(request) if self.is_owner() => {
                let (reply, after) = self.apply(&request, out);
                out.reply(request.id, reply, after);
            }
            Input::Request(request) => out.send(NodeId(self.config.owner), Message::Forward(request)),
            Input::Message { from, body: Message::Forward(request) } => {
                let (reply, after) = self.apply(&request, out);
                out.send_after(after, from, Message::Answer(request.id, reply));
            }
            Input::Message { body: Message::Answer(request, reply), .. } => out.reply(request, reply, None),
            Input::Persisted(PersistToken(writes)) => self.acknowledged = self.acknowledged.max(writes),
            Input::Timer(_) | Input::Order(_) | Input::Typed(_) => {}
        }
    }

    fn preload(durable: &mut Store, _members: NodeSet, data: &[(Key, Value)]) {
        durable.values.extend(data.iter().cloned());
    }

    fn write(durable: &mut Store, (key, value): (Key, Value)) {
        durable.values.insert(key, value);
        durable.writes += 1;
    }

    fn observe(&self) -> Observation {
        Observation { role: Role::Replica, epoch: 0, leader: None, last_index: 0, commit_index: 0, applied_index: 0 }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        self.store.values.get(key).filter(|_| self.is_owner()).cloned().into_iter().collect()
    }

    fn is_heartbeat(_: &Message) -> bool {
        false
    }

    /// The network never duplicates a request, so the owner applies it at most once.
    fn is_request(message: &Message) -> bool {
        matches!(message, Message::Forward(_))
    }
}
