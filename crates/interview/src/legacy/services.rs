//! Services that each own some keys, and the history of those keys' values, for questions about transfers between
//! services.

use netsplit_released::Frozen;
use netsplit_released::lesson::Scenario;
use netsplit_session::session::start_world;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{Key, Value};
use netsplit_view::trace::index::TraceIndex;
use serde::{Deserialize, Serialize};

/// The maximum number of values shown in a key's history.
const TRAIL_VALUES_MAX: usize = 3;

/// A named service in an interview question, and the keys that it owns, whose values the page shows over time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Service {
    pub name: String,
    pub keys: Vec<Key>,
}

/// The values that a key has held, each with the time of the change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValueTrail {
    pub key: Key,
    /// Each value as display text, with the time from which the key had it, oldest first.
    values: Vec<(SimTime, String)>,
}

impl ValueTrail {
    /// Its values up to `now`: "500 → 400 → 500". A longer history shows only the first two and the last, or just the
    /// last if it equals the first.
    #[must_use]
    pub fn trail(&self, now: SimTime) -> String {
        let all: Vec<&str> = self.values.iter().filter(|(at, _)| *at <= now).map(|(_, it)| it.as_str()).collect();
        match all[..] {
            [first, .., last] if all.len() > TRAIL_VALUES_MAX && first == last => last.to_owned(),
            [first, second, .., last] if all.len() > TRAIL_VALUES_MAX => format!("{first} → {second} … {last}"),
            _ => all.join(" → "),
        }
    }

    /// The times at which the key took a new value.
    pub(crate) fn changes(&self) -> impl Iterator<Item = SimTime> {
        self.values.iter().map(|(at, _)| *at)
    }
}

/// The histories of the services' keys. Each value is read from the node that acknowledged the change, at that moment.
pub(crate) fn value_trails(services: &[Service], scenario: &Scenario, trace_index: &TraceIndex) -> Vec<ValueTrail> {
    if services.is_empty() {
        return Vec::new();
    }
    let row = |key: &Key| {
        let first = scenario.world.data.iter().filter(|(other, _)| other == key);
        ValueTrail { key: key.clone(), values: first.map(|(_, value)| (SimTime::ZERO, unquoted(value))).collect() }
    };
    let mut rows: Vec<ValueTrail> = services.iter().flat_map(|service| &service.keys).map(row).collect();
    let acknowledged = trace_index.operations().iter().filter(|bar| bar.is_acknowledged());
    let mut changes: Vec<_> = acknowledged
        .filter_map(|bar| Some((bar.ended.as_ref()?.0.at, bar.attempts.last()?.to, &bar.operation.key)))
        .collect();
    netsplit_sim::base::sort(&mut changes);
    let mut cluster = start_world(&scenario.up(), scenario.seed);
    for (at, node, key) in changes {
        cluster.advance(at);
        let Some(row) = rows.iter_mut().find(|row| row.key == *key) else { continue };
        let held = cluster.values(node, key).unwrap_or_default().iter().map(unquoted).collect::<Vec<_>>().join(", ");
        if row.values.last().is_none_or(|(_, last)| *last != held) {
            row.values.push((at, held));
        }
    }
    rows
}

/// Formats a value for display, without quotes around a text.
fn unquoted(value: &Value) -> String {
    if let Value::Text(text) = value { text.to_string() } else { value.to_string() }
}
