//! How an update changes a single register. Shared by all protocols that apply updates in one total order.

use std::collections::BTreeSet;

use super::{Element, Key, Refusal, Reply, Update, Value};
use crate::base::SharedMap;

/// How an update changes the content of a register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RegisterChange {
    /// Unchanged.
    Same,
    /// Set to this value.
    Now(Value),
    /// Deleted.
    Gone,
}

impl RegisterChange {
    /// Stores the new content under a key.
    pub fn apply_to(self, values: &mut SharedMap<Key, Value>, key: &Key) {
        match self {
            Self::Same => {}
            Self::Now(value) => {
                values.insert(key.clone(), value);
            }
            Self::Gone => {
                values.remove(key);
            }
        }
    }
}

impl Update {
    /// Applies the update to a register. Returns the new content, and the reply to the client.
    #[must_use]
    pub fn apply(&self, current: Option<&Value>) -> (RegisterChange, Reply) {
        let put_if_right = |value: Result<Value, Refusal>| match value {
            Ok(value) => (RegisterChange::Now(value), Reply::done()),
            Err(refusal) => (RegisterChange::Same, Reply::Refused(refusal)),
        };
        match self {
            Self::Read | Self::ReadAt(_) => (RegisterChange::Same, Reply::read(current.cloned())),
            Self::Write(value) => (RegisterChange::Now(value.clone()), Reply::done()),
            Self::CompareAndSet { expect, value } if current == expect.as_ref() => {
                (RegisterChange::Now(value.clone()), Reply::done())
            }
            Self::CompareAndSet { .. } => (RegisterChange::Same, mismatch_reply(current)),
            Self::Append(element) => put_if_right(Value::appended(current, element)),
            Self::Add(amount) => put_if_right(added(current, *amount)),
            Self::Delete => (RegisterChange::Gone, Reply::done()),
            Self::Include(member) => put_if_right(with_members(current, |set| set.insert(member.clone()))),
            Self::Exclude(member) => put_if_right(with_members(current, |set| set.remove(member))),
            Self::Lock(_) => (RegisterChange::Same, Reply::Refused(Refusal::Unsupported)),
        }
    }
}

/// A mismatch is a successful reply, which returns the current value.
fn mismatch_reply(current: Option<&Value>) -> Reply {
    Reply::Done { values: current.cloned().into_iter().collect(), context: Default::default(), swapped: false }
}

/// A register's number plus `amount`; a missing value counts as 0. Fails on overflow or on a value of another type.
fn added(current: Option<&Value>, amount: i64) -> Result<Value, Refusal> {
    match current {
        None => Ok(Value::Int(amount)),
        Some(Value::Int(number)) => number.checked_add(amount).map(Value::Int).ok_or(Refusal::WrongType),
        Some(Value::Text(_) | Value::Bytes(_) | Value::List(_)) => Err(Refusal::WrongType),
    }
}

/// Changes a set, which is stored as a sorted list without duplicates. A missing key is the empty set.
fn with_members(
    current: Option<&Value>,
    change: impl FnOnce(&mut BTreeSet<Element>) -> bool,
) -> Result<Value, Refusal> {
    let mut members: BTreeSet<Element> = match current {
        None => BTreeSet::new(),
        Some(Value::List(list)) => list.iter().cloned().collect(),
        Some(Value::Int(_) | Value::Text(_) | Value::Bytes(_)) => return Err(Refusal::WrongType),
    };
    change(&mut members);
    Ok(Value::List(members.into_iter().collect()))
}
