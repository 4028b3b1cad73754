//! Jepsen's independent keys: every value is a pair of a key and a value. Detects such histories, and splits the pairs.

use std::collections::BTreeMap;

use netsplit_check::{Datum, EventLine, EventType};

use crate::history::is_nemesis;

/// Splits event values that are `[key, value]` pairs, as in Jepsen's independent tests, into key and value.
#[derive(Default)]
pub(super) struct KeyValueSplitter {
    /// The key of each process's latest invocation.
    current_keys: BTreeMap<Datum, Datum>,
    /// How many operations were split.
    pub(super) count: usize,
}

/// The two parts of a pair, if its first can be a key.
fn as_key_value(value: &Datum) -> Option<(&Datum, &Datum)> {
    let Datum::List(list) = value else { return None };
    match &**list {
        [key @ (Datum::Text(_) | Datum::Int(_)), value] => Some((key, value)),
        _ => None,
    }
}

impl KeyValueSplitter {
    /// The event with its key split off; `None` if it shows that the values of this history are not such pairs.
    pub(super) fn split(&mut self, mut event: EventLine) -> Option<EventLine> {
        if is_nemesis(&event) {
            return Some(event);
        }
        if event.key != Datum::Nil {
            return None;
        }
        if event.kind == EventType::Invoke {
            let (key, value) = as_key_value(&event.value)?;
            if event.f.as_deref() == Some("cas") && !matches!(value, Datum::List(two) if two.len() == 2) {
                return None;
            }
            self.current_keys.insert(event.process.clone(), key.clone());
            self.count += 1;
        }
        match (as_key_value(&event.value), event.kind) {
            (Some((key, value)), EventType::Invoke | EventType::Ok) => {
                (event.key, event.value) = (key.clone(), value.clone());
            }
            // If the operation failed or its outcome is unknown, the value may be the reason instead of a pair.
            (Some((key, value)), _) if self.current_keys.get(&event.process) == Some(key) => {
                (event.key, event.value) = (key.clone(), value.clone());
            }
            (None, EventType::Ok) if event.value != Datum::Nil => return None,
            _ => {}
        }
        Some(event)
    }
}
