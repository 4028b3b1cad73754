//! Services that each keep some of the rows, and how these rows change: what a transfer between two of them is about.

use netsplit_check::Facts;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::Cluster;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{Key, Value};
use netsplit_view::chronicle::Chronicle;
use serde::{Deserialize, Serialize};

/// A trail shows no more values than this.
const TRAIL: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Service {
    pub name: String,
    pub keys: Vec<Key>,
}

/// What a key holds, and since when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub key: Key,
    values: Vec<(SimTime, String)>,
}

impl Row {
    /// Its values up to a time: "500 → 400 → 500"; of many, the first two and the last.
    #[must_use]
    pub fn trail(&self, now: SimTime) -> String {
        let all: Vec<&str> = self.values.iter().filter(|(at, _)| *at <= now).map(|(_, it)| it.as_str()).collect();
        match all[..] {
            [first, .., last] if all.len() > TRAIL && first == last => last.to_owned(),
            [first, second, .., last] if all.len() > TRAIL => format!("{first} → {second} … {last}"),
            _ => all.join(" → "),
        }
    }

    pub(super) fn changes(&self) -> impl Iterator<Item = SimTime> {
        self.values.iter().map(|(at, _)| *at)
    }
}

/// The rows of some services. Each value is read from the server that confirmed a change, at that moment.
pub(super) fn rows(services: &[Service], scenario: &Scenario, chronicle: &Chronicle) -> Vec<Row> {
    if services.is_empty() {
        return Vec::new();
    }
    let row = |key: &Key| {
        let first = scenario.world.data.iter().filter(|(other, _)| other == key);
        Row { key: key.clone(), values: first.map(|(_, value)| (SimTime::ZERO, bare(value))).collect() }
    };
    let mut rows: Vec<Row> = services.iter().flat_map(|service| &service.keys).map(row).collect();
    let confirmed = chronicle.operations().iter().filter(|bar| bar.is_acknowledged());
    let mut changes: Vec<_> = confirmed
        .filter_map(|bar| Some((bar.ended.as_ref()?.0.at, bar.attempts.last()?.to, &bar.operation.key)))
        .collect();
    netsplit_sim::base::sort(&mut changes);
    let mut cluster = Cluster::new(scenario, scenario.seed);
    for (at, node, key) in changes {
        cluster.advance(at);
        let Some(row) = rows.iter_mut().find(|row| row.key == *key) else { continue };
        let held = cluster.values(node, key).unwrap_or_default().iter().map(bare).collect::<Vec<_>>().join(", ");
        if row.values.last().is_none_or(|(_, last)| *last != held) {
            row.values.push((at, held));
        }
    }
    rows
}

fn bare(value: &Value) -> String {
    if let Value::Text(text) = value { text.to_string() } else { value.to_string() }
}
