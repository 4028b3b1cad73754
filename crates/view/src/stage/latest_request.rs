//! The last answer to a client, and how long it took: read from the chronicle up to the moment that is shown.

use netsplit_protocols::leaderless::node::united;
use netsplit_sim::base::{ClientId, OpId, SimDuration};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::Outcome;

use super::clients::Told;
use crate::chronicle::{Chronicle, OperationBar};
use crate::describe::{asked, outcome};

/// The last answer to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub op: OpId,
    /// The operation: "writes x = 5".
    pub asked: String,
    pub told: Told,
    /// The answer: "ok", "reads 5", "no answer".
    pub words: String,
    /// How long it took.
    pub after: SimDuration,
}

/// The last answer that a client had before a record of the trace.
#[must_use]
pub fn last_answer(chronicle: &Chronicle, client: ClientId, seen: u64) -> Option<Answer> {
    let own = chronicle.operations().iter().rev().filter(|bar| bar.client == client && has_ended(bar, seen));
    let last = own.take(OPEN_MAX).max_by_key(|bar| bar.ended.as_ref().map(|(stamp, _)| stamp.record))?;
    answer(last, seen)
}

fn has_ended(bar: &OperationBar, seen: u64) -> bool {
    bar.ended.as_ref().is_some_and(|(stamp, _)| stamp.record.0 < seen)
}

/// The answer to an operation, if there was one before a record of the trace.
#[must_use]
pub fn answer(bar: &OperationBar, seen: u64) -> Option<Answer> {
    let (stamp, end) = bar.ended.as_ref().filter(|_| has_ended(bar, seen))?;
    let told = match end {
        Outcome::Ok { .. } => Told::Ok,
        Outcome::Failed(_) => Told::Failed,
        Outcome::Unknown => Told::Unknown,
    };
    let (asked, words) = (asked(&bar.operation), outcome(&bar.operation, end));
    Some(Answer { op: bar.op, asked, told, words, after: stamp.at.since(bar.invoked_at) })
}

/// Concurrent versions (siblings) that a client has read. It may resolve the conflict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    pub client: ClientId,
    pub key: Key,
    pub values: Vec<Value>,
}

impl Conflict {
    /// The values that can be written to resolve the conflict, each with a label. The new version descends from all of these.
    #[must_use]
    pub fn ways_out(&self) -> Vec<(String, Value)> {
        let keep = |value: &Value| (format!("Keep {value}"), value.clone());
        let both = united(&self.values);
        let all = if self.values.len() == 2 { "Keep both" } else { "Keep all" };
        let merged = (format!("{all}: {both}"), both);
        self.values.iter().map(keep).chain([merged]).collect()
    }
}

/// The unresolved conflicts in the clients' latest operations before a record. Any later operation of a client
/// withdraws its conflict.
#[must_use]
pub fn conflicts(chronicle: &Chronicle, clients: usize, seen: u64) -> Vec<Conflict> {
    let before = chronicle.operations().partition_point(|bar| bar.record.0 < seen);
    let asked = &chronicle.operations()[..before];
    let last = |client: usize| asked.iter().rev().take(RECENT).find(|bar| bar.client.slot() == client);
    (0..clients).filter_map(last).filter_map(|bar| conflict(bar, seen)).collect()
}

fn conflict(bar: &OperationBar, seen: u64) -> Option<Conflict> {
    let (stamp, Outcome::Ok { values, .. }) = bar.ended.as_ref()? else { return None };
    let has_read = bar.operation.update.is_read() && stamp.record.0 < seen && values.len() > 1;
    has_read.then(|| Conflict { client: bar.client, key: bar.operation.key.clone(), values: values.clone() })
}

/// A conflict that was read more than this many operations ago is no longer offered.
const RECENT: usize = 64;

/// A client with more pending operations than this may be shown an answer that is not its very last.
const OPEN_MAX: usize = 16;
