//! A client's last response and its latency, read from the trace index up to the moment on display.

use netsplit_protocols::leaderless::node::union_of_lists;
use netsplit_sim::base::{ClientId, OpId, SimDuration};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::Outcome;

use super::clients::ClientOutcome;
use crate::text::describe::{describe_operation, long_outcome};
use crate::trace::index::{OperationSpan, TraceIndex};

/// A completed request and its response, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResponseSummary {
    pub op: OpId,
    /// The operation: "writes x = 5".
    pub request: String,
    pub outcome: ClientOutcome,
    /// The response as text: "ok", "reads 5", "no answer".
    pub text: String,
    /// How long it took.
    pub latency: SimDuration,
}

/// A client's last response within the first `seen` trace records.
#[must_use]
pub fn last_response(trace_index: &TraceIndex, client: ClientId, seen: u64) -> Option<ResponseSummary> {
    let own =
        trace_index.operations().iter().rev().filter(|op_span| op_span.client == client && has_ended(op_span, seen));
    let last = own
        .take(MAX_CONCURRENT_OPERATIONS)
        .max_by_key(|op_span| op_span.ended.as_ref().map(|(point, _)| point.record))?;
    response_summary(last, seen)
}

/// Whether an operation ended within the first `seen` trace records.
fn has_ended(op_span: &OperationSpan, seen: u64) -> bool {
    op_span.ended.as_ref().is_some_and(|(point, _)| point.record.0 < seen)
}

/// An operation's response, if it came within the first `seen` trace records.
#[must_use]
pub fn response_summary(op_span: &OperationSpan, seen: u64) -> Option<ResponseSummary> {
    let (point, end) = op_span.ended.as_ref().filter(|_| has_ended(op_span, seen))?;
    let client_outcome = match end {
        Outcome::Ok { .. } => ClientOutcome::Ok,
        Outcome::Failed(_) => ClientOutcome::Failed,
        Outcome::Unknown => ClientOutcome::Unknown,
    };
    let (asked, text) = (describe_operation(&op_span.operation), long_outcome(&op_span.operation, end));
    Some(ResponseSummary {
        op: op_span.op,
        request: asked,
        outcome: client_outcome,
        text,
        latency: point.at.since(op_span.invoked_at),
    })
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
    pub fn resolutions(&self) -> Vec<(String, Value)> {
        let keep = |value: &Value| (format!("Keep {value}"), value.clone());
        let both = union_of_lists(&self.values);
        let all = if self.values.len() == 2 { "Keep both" } else { "Keep all" };
        let merged = (all.to_owned(), both);
        self.values.iter().map(keep).chain([merged]).collect()
    }
}

/// The concurrent versions (siblings) that each of the `clients` clients read in its latest operation within the first
/// `seen` trace records. Any later operation of a client withdraws its conflict.
#[must_use]
pub fn conflicts(trace_index: &TraceIndex, clients: usize, seen: u64) -> Vec<Conflict> {
    let before = trace_index.operations().partition_point(|op_span| op_span.record.0 < seen);
    let asked = &trace_index.operations()[..before];
    let last =
        |client: usize| asked.iter().rev().take(OPERATIONS_SEARCHED).find(|op_span| op_span.client.slot() == client);
    (0..clients).filter_map(last).filter_map(|op_span| conflict(op_span, seen)).collect()
}

/// The concurrent versions (siblings) that an operation returned, if it is a read that got several within the first
/// `seen` trace records.
fn conflict(op_span: &OperationSpan, seen: u64) -> Option<Conflict> {
    let (point, Outcome::Ok { values, .. }) = op_span.ended.as_ref()? else { return None };
    let has_read = op_span.operation.update.is_read() && point.record.0 < seen && values.len() > 1;
    has_read.then(|| Conflict { client: op_span.client, key: op_span.operation.key.clone(), values: values.clone() })
}

/// Concurrent versions that were read more than this many operations ago are no longer offered to the user for
/// resolving.
const OPERATIONS_SEARCHED: usize = 64;

/// How many of a client's operations are searched for its last response. With more concurrent operations than this, an
/// earlier response may be shown.
const MAX_CONCURRENT_OPERATIONS: usize = 16;
