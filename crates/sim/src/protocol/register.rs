//! How an update changes a register that is a single copy, shared by all protocols that put updates into one order.

use std::collections::BTreeSet;

use super::{Element, Key, Refusal, Reply, Update, Value};
use crate::base::SharedMap;

/// The content of a register after an update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// Unchanged.
    Same,
    Now(Value),
    /// Deleted.
    Gone,
}

impl Next {
    /// Stores the new content under a key.
    pub fn put(self, values: &mut SharedMap<Key, Value>, key: &Key) {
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
    pub fn applied(&self, current: Option<&Value>) -> (Next, Reply) {
        let put_if_right = |value: Result<Value, Refusal>| match value {
            Ok(value) => (Next::Now(value), Reply::done()),
            Err(refusal) => (Next::Same, Reply::Refused(refusal)),
        };
        match self {
            Self::Read | Self::ReadAt(_) => (Next::Same, Reply::read(current.cloned())),
            Self::Write(value) => (Next::Now(value.clone()), Reply::done()),
            Self::CompareAndSet { expect, value } if current == expect.as_ref() => {
                (Next::Now(value.clone()), Reply::done())
            }
            Self::CompareAndSet { .. } => (Next::Same, not_swapped(current)),
            Self::Append(element) => put_if_right(Value::appended(current, element)),
            Self::Add(amount) => put_if_right(added(current, *amount)),
            Self::Delete => (Next::Gone, Reply::done()),
            Self::Include(member) => put_if_right(with_members(current, |set| set.insert(member.clone()))),
            Self::Exclude(member) => put_if_right(with_members(current, |set| set.remove(member))),
            Self::Lock(_) => (Next::Same, Reply::Refused(Refusal::Unsupported)),
        }
    }
}

/// A mismatch is a successful reply, which returns the current value.
fn not_swapped(current: Option<&Value>) -> Reply {
    Reply::Done { values: current.cloned().into_iter().collect(), context: Default::default(), swapped: false }
}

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
