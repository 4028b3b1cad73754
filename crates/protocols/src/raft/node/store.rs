//! The state machine: a map from keys to values, the clients' sessions, and locks. Copies of a node share its contents, so a checkpoint
//! costs nothing even with thousands of keys.

use std::sync::Arc;

use netsplit_sim::base::{NodeId, SharedMap};
use netsplit_sim::data::Text;
use netsplit_sim::protocol::operation::as_bytes;
use netsplit_sim::protocol::{Element, Key, Operation, Reply, Value};
use serde::{Deserialize, Serialize};

use super::locks::Locks;
use super::log::Proposal;
use super::sessions::Sessions;
use super::typing::Letters;

/// The state machine of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "Stored", from = "Stored")]
pub struct Store {
    values: SharedMap<Key, Value>,
    /// Edited texts, as letters with ids. Their plain text is also among the values.
    texts: SharedMap<Key, Arc<Text>>,
    sessions: Sessions,
    locks: Locks,
}

/// The serialized form of a store: plain lists.
#[derive(Serialize, Deserialize)]
struct Stored {
    values: Vec<(Key, Held)>,
    sessions: Sessions,
}

/// The serialized form of a key's value. The first variants are those of [`Value`], and are encoded in the same bytes.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Held {
    Int(i64),
    Text(Arc<str>),
    Bytes(#[serde(serialize_with = "as_bytes")] Arc<[u8]>),
    List(Vec<Element>),
    Letters(Arc<Text>),
    /// All locks, under no key, so that a store without any has the bytes that it always had.
    Locks(Locks),
}

impl From<Value> for Held {
    fn from(value: Value) -> Self {
        match value {
            Value::Int(number) => Self::Int(number),
            Value::Text(text) => Self::Text(text),
            Value::Bytes(bytes) => Self::Bytes(bytes),
            Value::List(list) => Self::List(list),
        }
    }
}

impl From<Store> for Stored {
    fn from(store: Store) -> Self {
        let held = |(key, value): (&Key, &Value)| match store.texts.get(key) {
            Some(text) => (key.clone(), Held::Letters(text.clone())),
            None => (key.clone(), value.clone().into()),
        };
        let locks = (store.locks != Locks::default()).then(|| (Key::from(""), Held::Locks(store.locks.clone())));
        Self { values: store.values.iter().map(held).chain(locks).collect(), sessions: store.sessions }
    }
}

impl From<Stored> for Store {
    fn from(stored: Stored) -> Self {
        let mut store = Self { sessions: stored.sessions, ..Self::default() };
        for (key, held) in stored.values {
            let value = match held {
                Held::Int(number) => Value::Int(number),
                Held::Text(text) => Value::Text(text),
                Held::Bytes(bytes) => Value::Bytes(bytes),
                Held::List(list) => Value::List(list),
                Held::Locks(locks) => {
                    store.locks = locks;
                    continue;
                }
                Held::Letters(text) => {
                    let letters = Value::Text(text.text().into());
                    store.texts.insert(key.clone(), text);
                    letters
                }
            };
            store.values.insert(key, value);
        }
        store
    }
}

impl FromIterator<(Key, Value)> for Store {
    fn from_iter<I: IntoIterator<Item = (Key, Value)>>(values: I) -> Self {
        Self { values: values.into_iter().collect(), ..Self::default() }
    }
}

impl Store {
    /// What a key holds.
    #[must_use]
    pub fn get(&self, key: &Key) -> Option<&Value> {
        self.values.get(key)
    }

    /// The text under a key, as letters with ids. Preloaded text counts as typed by `n1` before everything else.
    #[must_use]
    pub fn text(&self, key: &Key) -> Arc<Text> {
        let given = || {
            let mut text = Text::new();
            if let Some(Value::Text(letters)) = self.get(key) {
                text.splice(NodeId(1), 0, 0, letters);
            }
            Arc::new(text)
        };
        self.texts.get(key).cloned().unwrap_or_else(given)
    }

    /// Applies an edit of a text. A duplicate has no effect.
    pub fn type_in(&mut self, letters: &Letters) {
        let mut text = self.text(&letters.key);
        self.texts.remove(&letters.key);
        Arc::make_mut(&mut text).receive(letters.change.clone());
        self.values.insert(letters.key.clone(), Value::Text(text.text().into()));
        self.texts.insert(letters.key.clone(), text);
    }

    /// The keys with their values, in the order of the keys.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &Value)> {
        self.values.iter()
    }

    /// Applies the operation of a committed entry. If the client's session shows that it is a duplicate, returns the first reply
    /// instead. The flag says whether it was one.
    pub fn apply_once(&mut self, proposal: &Proposal, has_sessions: bool) -> (Reply, bool) {
        let is_read = proposal.operation.update.is_read();
        let Some(stamp) = proposal.session.filter(|_| has_sessions && !is_read) else {
            return (self.carry_out(proposal), false);
        };
        if let Some(reply) = self.sessions.answer(stamp) {
            return (reply, true);
        }
        let reply = self.carry_out(proposal);
        self.sessions.record(stamp, reply.clone());
        (reply, false)
    }

    fn carry_out(&mut self, Proposal { request, operation, .. }: &Proposal) -> Reply {
        match operation.update.lock() {
            Some(act) => self.locks.apply(request.client, &operation.key, act),
            None => self.apply(operation),
        }
    }

    #[must_use]
    pub fn locks(&self) -> &Locks {
        &self.locks
    }

    pub fn locks_mut(&mut self) -> &mut Locks {
        &mut self.locks
    }

    /// Discards all sessions, which a snapshot must never do: only for `Break::SnapshotWithoutSessions`.
    pub(super) fn forget_sessions(&mut self) {
        self.sessions = Sessions::default();
    }

    /// Applies one committed operation. The reply depends only on the operations before it.
    pub fn apply(&mut self, operation: &Operation) -> Reply {
        let (next, reply) = operation.update.applied(self.values.get(&operation.key));
        next.put(&mut self.values, &operation.key);
        reply
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::protocol::{Refusal, Update};

    fn apply(store: &mut Store, update: Update) -> Reply {
        store.apply(&Operation { key: "x".into(), update })
    }

    #[test]
    fn compare_and_set_answers_with_what_it_found() {
        let mut store = Store::default();
        let cas = |expect: Option<i64>, value| Update::CompareAndSet {
            expect: expect.map(Value::Int),
            value: Value::Int(value),
        };
        assert_eq!(apply(&mut store, cas(None, 1)), Reply::done());
        let found = Reply::Done { values: vec![Value::Int(1)], context: Default::default(), swapped: false };
        assert_eq!(apply(&mut store, cas(Some(2), 3)), found);
        assert_eq!(apply(&mut store, cas(Some(1), 2)), Reply::done());
        assert_eq!(apply(&mut store, Update::Read), Reply::read(Some(Value::Int(2))));
    }

    #[test]
    fn each_kind_of_value_keeps_to_its_operations() {
        let mut store = Store::default();
        apply(&mut store, Update::Append(Element::Text("a".into())));
        apply(&mut store, Update::Append(Element::Text("b".into())));
        assert_eq!(apply(&mut store, Update::Read), Reply::read(Some(Value::Text("ab".into()))));
        assert_eq!(apply(&mut store, Update::Add(1)), Reply::Refused(Refusal::WrongType));
        apply(&mut store, Update::Delete);
        assert_eq!(apply(&mut store, Update::Add(i64::MAX)), Reply::done());
        assert_eq!(apply(&mut store, Update::Add(1)), Reply::Refused(Refusal::WrongType), "it would overflow");
        assert_eq!(apply(&mut store, Update::Include(Element::Int(1))), Reply::Refused(Refusal::WrongType));
    }

    #[test]
    fn a_set_has_each_member_once() {
        let mut store = Store::default();
        let named = |name: &str| Element::Text(name.into());
        for name in ["cup", "book", "cup"] {
            assert_eq!(apply(&mut store, Update::Include(named(name))), Reply::done());
        }
        let both = Value::List(vec![named("book"), named("cup")]);
        assert_eq!(apply(&mut store, Update::Read), Reply::read(Some(both)));
        for name in ["cup", "lamp", "book"] {
            assert_eq!(apply(&mut store, Update::Exclude(named(name))), Reply::done(), "{name}");
        }
        assert_eq!(apply(&mut store, Update::Read), Reply::read(Some(Value::List(Vec::new()))));
    }
}
