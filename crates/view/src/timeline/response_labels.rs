//! Client responses as labels. On the timeline they go above for the first side of a partition and below for the
//! others. On the lanes they go next to each client. If they don't all fit, routine responses are dropped first.

use netsplit_sim::base::{ClientId, OpId, SimTime};
use netsplit_sim::protocol::{LockOp, Update};
use netsplit_sim::sim::Outcome;

use super::{ConnectivityPeriod, StrandColours, TimelineInput};
use crate::client_cards::{OVERDUE_AFTER, ResponseStatus, is_stale_read, is_still_served, lost_writes};
use crate::describe::{format_values, unquoted};
use crate::locks::{self, wording};
use crate::playback::Playback;
use crate::stage::{Hue, SeenBy};
use crate::trace_index::OperationSpan;

/// A client's response, as a label on the timeline or the space-time diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct ResponseMarker {
    pub op: OpId,
    /// The x coordinate of the response's time.
    pub x: f64,
    /// The x coordinate of the label's left edge.
    pub left: f64,
    pub width: f64,
    /// The index of the row or lane that the label is in.
    pub row: usize,
    pub text: String,
    pub status: ResponseStatus,
    pub hue: Hue,
}

/// The padding on each side of a label's text, in pixels.
const PADDING: f64 = 11.0;
/// The minimum space between two labels, in pixels.
const LABEL_GAP: f64 = 6.0;

/// The minimum width of a label, in pixels.
const MIN_LABEL_WIDTH: f64 = 34.0;

/// The maximum length of a value in a label.
const MAX_VALUE_CHARS: usize = 14;

/// How many recent operations are searched for stale reads.
const OPERATIONS_SEARCHED: usize = 256;

/// The operations that were stale reads or lost writes.
#[must_use]
pub fn find_bad_responses(playback: &Playback) -> Vec<OpId> {
    let all = playback.trace_index().operations();
    let known = all.partition_point(|op_span| op_span.record.0 < playback.known_records());
    let recent = all[..known]
        .iter()
        .rev()
        .take(OPERATIONS_SEARCHED)
        .filter(|op_span| is_stale_read(playback, op_span))
        .map(|op_span| op_span.op);
    // Don't call a write lost while a node still serves its value.
    let is_shown =
        |op: &OpId| playback.trace_index().operation(*op).is_some_and(|op_span| is_still_served(playback, op_span));
    recent.chain(lost_writes(playback).into_iter().filter(|op| !is_shown(op))).collect()
}

/// The names of the clients whose responses go above the timeline, and of those below.
pub(super) fn client_names_by_row(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> [String; 2] {
    let rows = client_rows(periods);
    [0, 1].map(|row| {
        let there = (0..rows.len()).filter(|client| rows[*client] == row);
        let names: Vec<String> = there.map(|client| input.names.client(ClientId(client as u8))).collect();
        names.join(", ")
    })
}

/// The row for each client's responses: 0 (above) for clients on the first client's side of the first partition, and 1
/// (below) for the rest.
#[must_use]
pub fn client_rows(periods: &[ConnectivityPeriod]) -> Vec<usize> {
    match periods.iter().find(|it| it.is_partitioned()) {
        Some(partition) => partition.client_groups.iter().map(|home| usize::from(*home > 0)).collect(),
        None => (0..periods[0].client_groups.len()).map(|client| usize::from(client > 0)).collect(),
    }
}

/// Lays out the response labels that fit. `rows` gives each client's row, `x` maps times to x coordinates, and
/// `measure` returns a text's width.
pub(crate) fn place_labels(
    input: &TimelineInput<'_>,
    colours: &StrandColours,
    rows: &[usize],
    // The width already taken at the start of each row.
    named: [f64; 2],
    width: f64,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<ResponseMarker> {
    let is_seen = |op_span: &&OperationSpan| match input.seen_by {
        SeenBy::Observer => true,
        SeenBy::Client(client) => op_span.client == client,
        SeenBy::Node(_) => false,
    };
    let asked = input
        .trace_index
        .operations()
        .iter()
        .take_while(|op_span| op_span.record.0 < input.record_count)
        .filter(is_seen);
    let mut all: Vec<(bool, SimTime, ResponseStatus, Hue, &OperationSpan)> = Vec::new();
    // A client that is waiting for a lock retries constantly.
    let is_failed_acquire = |op_span: &OperationSpan| {
        op_span.operation.update.lock() == Some(LockOp::Acquire)
            && matches!(op_span.ended, Some((_, Outcome::Ok { swapped: false, .. })))
    };
    for op_span in asked.filter(|op_span| !wording::is_background(op_span) && !is_failed_acquire(op_span)) {
        let Some((at, status)) = response_time_and_status(input, op_span) else { continue };
        let hue = match status {
            ResponseStatus::Rejected => Hue::Neutral,
            _ if wording::granted_token(op_span, input.record_count).is_some() => locks::contender_hue(op_span.client),
            _ => colours.hue_of_write(op_span.op),
        };
        all.push((status == ResponseStatus::Ok && hue == Hue::Neutral, at, status, hue, op_span));
    }
    netsplit_sim::base::sort_by_key(&mut all, |(is_routine, at, ..)| (*is_routine, *at));
    let count = rows.iter().max().map_or(0, |last| last + 1);
    let mut taken: Vec<Vec<(f64, f64)>> =
        (0..count).map(|row| named.get(row).map(|end| (0.0, *end)).into_iter().collect()).collect();
    let mut labels = Vec::new();
    // In a long run, dozens of responses share a position. It is enough to format and measure one of them.
    let mut tried = vec![f64::MIN; count];
    for (_, at, status, hue, op_span) in all {
        let (x, Some(&row)) = (x(at), rows.get(op_span.client.slot())) else { continue };
        if (x - tried[row]).abs() < LABEL_GAP {
            continue;
        }
        tried[row] = x;
        let room = |wanted: f64| {
            let left = (x - wanted / 2.0).clamp(0.0, (width - wanted).max(0.0));
            let is_free = |(from, until): &(f64, f64)| left + wanted + LABEL_GAP <= *from || *until + LABEL_GAP <= left;
            taken[row].iter().all(is_free).then_some(left)
        };
        if !(0.0..=width).contains(&x) || room(MIN_LABEL_WIDTH).is_none() {
            continue;
        }
        let is_shared = rows.iter().filter(|other| **other == row).count() > 1;
        let text = label_text(input, op_span, status, is_shared);
        let wanted = (measure(&text) + 2.0 * PADDING).max(MIN_LABEL_WIDTH);
        if let Some(left) = room(wanted) {
            taken[row].push((left, left + wanted));
            labels.push(ResponseMarker { op: op_span.op, x, left, width: wanted, row, text, status, hue });
        }
    }
    labels
}

/// The time and status of an operation's response. For an overdue request, the time is that of its invocation.
fn response_time_and_status(input: &TimelineInput<'_>, op_span: &OperationSpan) -> Option<(SimTime, ResponseStatus)> {
    let Some((point, outcome)) = op_span.ended.as_ref().filter(|(point, _)| input.is_visible(point)) else {
        let waits = input.end_time.since(op_span.invoked_at) >= OVERDUE_AFTER;
        return waits.then_some((op_span.invoked_at, ResponseStatus::Overdue));
    };
    let status = match outcome {
        Outcome::Ok { .. } if !input.bad_responses.contains(&op_span.op) => ResponseStatus::Ok,
        Outcome::Ok { .. } if op_span.operation.update.is_read() => ResponseStatus::Stale,
        Outcome::Ok { .. } => ResponseStatus::Lost,
        Outcome::Failed(_) => ResponseStatus::Rejected,
        Outcome::Unknown => ResponseStatus::Unknown,
    };
    Some((point.at, status))
}

/// The text of a response label: "7 ok", "reads 6, old", "8 refused", "7 ?". It includes the client's name if several
/// clients share the row.
fn label_text(input: &TimelineInput<'_>, op_span: &OperationSpan, status: ResponseStatus, is_named: bool) -> String {
    let value = match &op_span.operation.update {
        Update::Read | Update::ReadAt(_) => String::new(),
        Update::Write(value) | Update::CompareAndSet { value, .. } => unquoted(value),
        Update::Append(value) | Update::Include(value) => format!("+ {}", unquoted(value)),
        Update::Exclude(value) => format!("− {}", unquoted(value)),
        Update::Add(amount) if *amount < 0 => format!("− {}", amount.unsigned_abs()),
        Update::Add(amount) => format!("+ {amount}"),
        Update::Delete => "delete".to_owned(),
        Update::Lock(LockOp::Save(token)) => format!("saves {token}"),
        Update::Lock(act) => act.word().to_owned(),
    };
    let found = match &op_span.ended {
        Some((_, Outcome::Ok { values, swapped })) if value.is_empty() || !swapped => {
            truncate_value(&unquoted(&format_values(values)))
        }
        _ => String::new(),
    };
    let value = truncate_value(&value);
    let words = match status {
        ResponseStatus::Ok
            if let (Update::Lock(LockOp::Acquire), Some((_, outcome))) =
                (&op_span.operation.update, &op_span.ended) =>
        {
            crate::describe::short_outcome(&op_span.operation, outcome)
        }
        ResponseStatus::Ok if op_span.operation.update.is_save() => value,
        ResponseStatus::Ok if op_span.operation.update.lock().is_some() => "releases".to_owned(),
        ResponseStatus::Stale => format!("reads {found}, old"),
        ResponseStatus::Rejected => format!("{value} refused"),
        ResponseStatus::Overdue | ResponseStatus::Unknown if value.is_empty() => "no answer".to_owned(),
        ResponseStatus::Overdue | ResponseStatus::Unknown => format!("{value} ?"),
        ResponseStatus::Lost if matches!(op_span.operation.update, Update::Exclude(_) | Update::Delete) => {
            format!("{value} undone")
        }
        ResponseStatus::Lost => format!("{value} gone"),
        ResponseStatus::Idle | ResponseStatus::Ok if value.is_empty() => format!("reads {found}"),
        ResponseStatus::Idle | ResponseStatus::Ok if !found.is_empty() => format!("{value}: found {found}"),
        ResponseStatus::Idle | ResponseStatus::Ok => format!("{value} ok"),
    };
    let name = if is_named { input.names.client(op_span.client) } else { String::new() };
    format!("{name} {}", words.trim_start()).trim_start().to_owned()
}

/// Shortens a value to `MAX_VALUE_CHARS` characters, adding an ellipsis if it was longer.
fn truncate_value(text: &str) -> String {
    match text.char_indices().nth(MAX_VALUE_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
