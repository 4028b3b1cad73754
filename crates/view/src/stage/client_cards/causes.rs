//! Explains a timeout, rejection, stale read or lost write in up to three steps. Each step is a fact of the run with a
//! time and an endpoint, so that the caption, the stage and the lanes can give it the same number.

use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimTime};
use netsplit_sim::protocol::Refusal;
use netsplit_sim::sim::{DropReason, Outcome};

use super::{is_stale_read, lost_writes, requests_of};
use crate::playback::Playback;
use crate::text::describe::{Names, format_values, unquoted};
use crate::trace::index::{MessageOutcome, MessageSpan, OperationSpan, Outage, OutageKind, TraceIndex, TracePoint};

/// One step in the explanation of why a client got a timeout, rejection, stale read or lost write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExplanationStep {
    pub text: String,
    pub at: SimTime,
    /// The node or client that it happened to.
    pub endpoint: Endpoint,
    /// Whether this step is the partition itself, which is marked at the line between its sides while there is one.
    pub is_partition: bool,
}

/// An explanation step about something that happened to the node or client `end`, other than the partition itself.
fn new_step(text: String, at: SimTime, end: impl Into<Endpoint>) -> ExplanationStep {
    ExplanationStep { text, at, endpoint: end.into(), is_partition: false }
}

/// The steps that led to the last lost write or, failing that, to the most recent timeout, rejection or stale read that
/// is some client's latest response. Empty if the run shows no cause.
#[must_use]
pub fn explain_bad_response(playback: &Playback) -> Vec<ExplanationStep> {
    let (trace_index, config) = (playback.trace_index(), playback.session().cluster().config());
    let names = Names::new(config);
    let is_over = |op_span: &&OperationSpan| {
        op_span.ended.as_ref().is_some_and(|(end, _)| end.record.0 < playback.records_at_cursor())
    };
    let steps = |op_span: &OperationSpan, is_lost: bool| {
        let ((end, outcome), node) = (op_span.ended.as_ref()?, op_span.attempts.last()?.to);
        let what = match outcome {
            Outcome::Ok { .. } if is_lost => "was acknowledged anyway".to_owned(),
            Outcome::Ok { values, .. } if is_stale_read(playback, op_span) => {
                format!("read {}", unquoted(&format_values(values)))
            }
            Outcome::Failed(Refusal::Down | Refusal::Unavailable | Refusal::NotLeader { hint: None }) => {
                "was rejected".to_owned()
            }
            Outcome::Unknown if op_span.is_interrupted => "got no result".to_owned(),
            Outcome::Unknown => "timed out".to_owned(),
            Outcome::Ok { .. } | Outcome::Failed(_) => return None,
        };
        let mut steps = match outcome {
            Outcome::Ok { .. } if !is_lost => explain_stale_read(trace_index, &names, op_span, node)?,
            Outcome::Ok { .. } => explain_partition(trace_index, &names, (op_span, *end), node)?,
            _ => explain_stopped_node(trace_index, *end, node)
                .or_else(|| explain_partition(trace_index, &names, (op_span, *end), node))?,
        };
        steps.push(new_step(format!("{} {what}", names.client(op_span.client)), end.at, op_span.client));
        Some(steps)
    };
    let lost = lost_writes(playback).into_iter().max().and_then(|op| trace_index.operation(op)).filter(is_over);
    let last = (0..config.clients.len()).filter_map(|slot| requests_of(playback, ClientId(slot as u8)).find(is_over));
    let found = match lost {
        Some(op_span) => steps(op_span, true),
        None => last.filter_map(|op_span| steps(op_span, false)).max_by_key(|steps| steps.last().map(|step| step.at)),
    };
    found.unwrap_or_default()
}

/// The steps that explain a stale read: the acknowledged write, and the node that responded without it.
fn explain_stale_read(
    trace_index: &TraceIndex,
    names: &Names<'_>,
    read: &OperationSpan,
    node: NodeId,
) -> Option<Vec<ExplanationStep>> {
    let changes =
        |op_span: &&OperationSpan| op_span.operation.key == read.operation.key && !op_span.operation.update.is_read();
    let (write, acked_at) =
        trace_index.operations().iter().rev().filter(changes).find_map(|op_span| match &op_span.ended {
            Some((end, Outcome::Ok { swapped: true, .. })) if end.record < read.record => Some((op_span, end.at)),
            _ => None,
        })?;
    let value = unquoted(write.operation.update.written()?);
    Some(vec![
        new_step(format!("{}’s write of {value} was acknowledged", names.client(write.client)), acked_at, write.client),
        new_step(format!("{node} answered without it"), read.attempts.last()?.started.at, node),
    ])
}

/// When a fault began, if it was active at `when`.
fn fault_start(trace_index: &TraceIndex, what: &OutageKind, when: TracePoint) -> Option<TracePoint> {
    let mut all = trace_index.outages().iter().filter(|it| it.fault == *what && it.from < when);
    all.rfind(|it| it.until.is_none_or(|until| until > when)).map(|it| it.from)
}

/// The step that explains a failed request, if the contacted node was down or paused.
fn explain_stopped_node(trace_index: &TraceIndex, end: TracePoint, node: NodeId) -> Option<Vec<ExplanationStep>> {
    let is_late = |it: &Outage| {
        it.fault == OutageKind::Down(node) && it.is_late_start && it.until.is_none_or(|until| until > end)
    };
    let down = if trace_index.outages().iter().any(is_late) { "hadn’t started" } else { "crashed" };
    [(OutageKind::Down(node), down), (OutageKind::Paused(node), "was paused")].into_iter().find_map(|(what, verb)| {
        Some(vec![new_step(format!("{node} {verb}"), fault_start(trace_index, &what, end)?.at, node)])
    })
}

/// The steps that explain a bad response if the client was cut off from the node, or the node from its peers: the
/// partition, and the messages that it dropped before the response.
fn explain_partition(
    trace_index: &TraceIndex,
    names: &Names<'_>,
    (op_span, end): (&OperationSpan, TracePoint),
    node: NodeId,
) -> Option<Vec<ExplanationStep>> {
    let (client_end, node_end) = (Endpoint::from(op_span.client), Endpoint::from(node));
    let cut = |from, to| fault_start(trace_index, &OutageKind::Link { from, to }, end);
    let between = |one, other| cut(one, other).or_else(|| cut(other, one));
    let (who, from) = match between(client_end, node_end) {
        Some(from) => (client_end, from),
        None => {
            let sides = trace_index.sides_at(end.record);
            let away = sides.iter().filter(|side| !side.nodes.contains(node)).flat_map(|side| side.nodes.iter());
            (node_end, away.filter_map(|other| between(node_end, other.into())).max()?)
        }
    };
    let sent = trace_index.messages();
    let sent =
        &sent[sent.partition_point(|it| it.message < from.record)..sent.partition_point(|it| it.message < end.record)];
    let dropped = |it: &MessageSpan| {
        it.end.filter(|it| it.how == MessageOutcome::Dropped(DropReason::Cut) && it.record < end.record)
    };
    let lost: Vec<SimTime> =
        sent.iter().filter(|it| it.from == who || it.to == who).filter_map(dropped).map(|it| it.at).collect();
    let name = names.endpoint(who);
    let text = match lost.len() {
        0 => format!("{name} did not reach the other side"),
        1 => format!("1 message to or from {name} was lost"),
        count => format!("{count} messages to or from {name} were lost"),
    };
    let is_partition = trace_index.sides_at(end.record).len() > 1;
    let words = if is_partition {
        "The network was partitioned".to_owned()
    } else {
        format!("{name}’s link to {node} was cut")
    };
    let cut = ExplanationStep { is_partition, ..new_step(words, from.at, who) };
    Some(vec![cut, new_step(text, lost.last().copied().unwrap_or(end.at), who)])
}
