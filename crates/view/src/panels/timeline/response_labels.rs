//! Client responses as labels on the lanes of the message diagram, and which responses were wrong. Notable labels move
//! aside for each other. If they still don't fit, routine responses are dropped first, and lost writes and each client's
//! last write last.

use std::collections::BTreeSet;

use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::{OpId, SimTime};
use netsplit_sim::protocol::{Key, Update};
use netsplit_sim::sim::Outcome;

use super::{ConnectivityPeriod, StrandColours, TimelineInput};
use crate::facts::Hue;
use crate::facts::SeenBy;
use crate::playback::Playback;
use crate::stage::client_cards::wording::chip_words;
use crate::stage::client_cards::{OVERDUE_AFTER, ResponseStatus, is_stale_read, is_still_served, lost_writes};
use crate::stage::locks;
use crate::trace::counter_reads::stale_counter_reads;
use crate::trace::index::{OperationSpan, granted_token, is_listed};

/// A client's response, as a label on the message diagram.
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
    /// How many bytes at the start of the text are struck out, because the write was lost.
    pub struck_len: usize,
    pub status: ResponseStatus,
    pub hue: Hue,
}

/// The padding on each side of a label's text, in pixels.
const PADDING: f64 = 6.0;
/// The minimum space between two labels, in pixels.
const LABEL_GAP: f64 = 6.0;

/// The minimum width of a label, in pixels.
const MIN_LABEL_WIDTH: f64 = 48.0;

/// The space that a routine label keeps free around itself, in pixels, so that a busy run stays calm.
const ROUTINE_GAP: f64 = 24.0;

/// How close to the end of its label a stem may be, in pixels.
const STEM_INSET: f64 = 10.0;

/// How many recent operations are searched for stale reads.
const OPERATIONS_SEARCHED: usize = 600;
/// How many of the keys that they add to are searched, besides the main one.
const COUNTERS_SEARCHED: usize = 8;

/// The operations that were stale reads or lost writes.
#[must_use]
pub fn find_bad_responses(playback: &Playback) -> Vec<OpId> {
    let all = playback.trace_index().operations();
    let known = all.partition_point(|op_span| op_span.record.0 < playback.known_records());
    let recent = &all[known.saturating_sub(OPERATIONS_SEARCHED)..known];
    let mut stale: Vec<OpId> = recent.iter().filter(|it| is_stale_read(playback, it)).map(|it| it.op).collect();
    let counters: BTreeSet<&Key> =
        recent.iter().filter(|it| matches!(it.operation.update, Update::Add(_))).map(|it| &it.operation.key).collect();
    let main = manual_key(playback.session().scenario());
    for key in counters.into_iter().filter(|key| **key != main).take(COUNTERS_SEARCHED).chain([&main]) {
        let (index, seen) = (playback.trace_index(), playback.records_at_cursor());
        let stale_by = |records: u64| stale_counter_reads(index, playback.session().scenario(), key, records);
        stale.extend(stale_by(seen));
        // A read that has ended is judged as the scoreboard judges it, whatever becomes of a lost add later.
        if playback.known_records() > seen {
            let end = |op: &OpId| Some(index.operation(*op)?.ended.as_ref()?.0.record.0);
            stale.extend(stale_by(playback.known_records()).into_iter().filter(|op| end(op) >= Some(seen)));
        }
    }
    // Don't call a write lost while a node still serves its value.
    let is_shown =
        |op: &OpId| playback.trace_index().operation(*op).is_some_and(|op_span| is_still_served(playback, op_span));
    stale.into_iter().chain(lost_writes(playback).into_iter().filter(|op| !is_shown(op))).collect()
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

/// A response that could get a label: whether it is routine, its time, status and colour, and its operation.
type Candidate<'a> = (bool, SimTime, ResponseStatus, Hue, &'a OperationSpan);

/// Whether the viewpoint may see a request, and it is worth drawing. A client that is waiting for a lock retries constantly.
pub(super) fn is_drawn(input: &TimelineInput<'_>, op_span: &OperationSpan) -> bool {
    input.seen_by.can_see(op_span.client.into()) && is_listed(op_span)
}

/// How a request has turned out, as far as the timeline may show. It is idle while a response isn't due yet.
pub(super) fn response_status(input: &TimelineInput<'_>, op_span: &OperationSpan) -> ResponseStatus {
    response_time_and_status(input, op_span).map_or(ResponseStatus::Idle, |(_, status)| status)
}

/// The responses that the viewpoint may see, the most important first.
fn candidates<'a>(input: &TimelineInput<'a>, colours: &StrandColours) -> Vec<Candidate<'a>> {
    let asked = input.trace_index.operations().iter().take_while(|op_span| op_span.record.0 < input.record_count);
    let mut all: Vec<Candidate<'a>> = Vec::new();
    for op_span in asked.filter(|op_span| is_drawn(input, op_span)) {
        let Some((at, status)) = response_time_and_status(input, op_span) else { continue };
        let hue = match status {
            ResponseStatus::Rejected => Hue::Neutral,
            _ if granted_token(op_span, input.record_count).is_some() => locks::contender_hue(op_span.client),
            _ => colours.hue_of_write(op_span.op),
        };
        all.push((status == ResponseStatus::Ok && hue == Hue::Neutral, at, status, hue, op_span));
    }
    // A conclusion is about a lost write, or about a client's last write or last acknowledged one.
    let mut lasts = vec![None; 2 * input.trace_index.participants().1.len()];
    for (is_routine, _, status, _, it) in all.iter().filter(|(.., it)| !it.operation.update.is_read()) {
        let is_acked = matches!(status, ResponseStatus::Ok | ResponseStatus::Lost);
        lasts[2 * it.client.slot() + usize::from(is_acked)] = (!is_routine || it.is_scheduled).then_some(it.op);
    }
    netsplit_sim::base::sort_by_key(&mut all, |(is_routine, at, status, _, it)| {
        (*status != ResponseStatus::Lost, !lasts.contains(&Some(it.op)), *is_routine, !it.is_scheduled, *at)
    });
    all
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
    let count = rows.iter().max().map_or(0, |last| last + 1);
    let mut taken: Vec<Vec<(f64, f64)>> =
        (0..count).map(|row| named.get(row).map(|end| (0.0, *end)).into_iter().collect()).collect();
    let mut labels = Vec::new();
    // In a long run, dozens of responses share a position. It is enough to format and measure one of them.
    let mut tried = vec![f64::MIN; count];
    for (is_routine, at, status, hue, op_span) in candidates(input, colours) {
        let (x, Some(&row)) = (x(at), rows.get(op_span.client.slot())) else { continue };
        if (x - tried[row]).abs() < LABEL_GAP {
            continue;
        }
        tried[row] = x;
        let room = |wanted: f64| {
            let is_calm = is_routine && !op_span.is_scheduled;
            find_room(&taken[row], (x, wanted), width, is_calm)
        };
        if !(0.0..=width).contains(&x) || room(MIN_LABEL_WIDTH).is_none() {
            continue;
        }
        let is_shared = rows.iter().filter(|other| **other == row).count() > 1;
        let mut text = if is_shared { input.names.client(op_span.client) + ": " } else { String::new() };
        let is_on_map = !input.trace_index.sites_at(op_span.record).is_empty();
        text += &chip_words(op_span, status, is_on_map || input.shows_latency);
        let struck_len = if status == ResponseStatus::Lost { text.len() } else { 0 };
        text += if struck_len > 0 { " lost" } else { "" };
        let wanted = (measure(&text) + 2.0 * PADDING).max(MIN_LABEL_WIDTH);
        if let Some(left) = room(wanted) {
            taken[row].push((left, left + wanted));
            let op = op_span.op;
            labels.push(ResponseMarker { op, x, left, width: wanted, row, text, struck_len, status, hue });
        }
    }
    labels
}

/// The left edge for a label `wanted` wide on a stem at `x`, clear of the `taken` ranges of a row that is `width` wide.
/// A label that `is_calm` is centred with room to spare, or left out. Others may move up to a neighbour.
fn find_room(taken: &[(f64, f64)], (x, wanted): (f64, f64), width: f64, is_calm: bool) -> Option<f64> {
    let (last, gap) = ((width - wanted).max(0.0), if is_calm { ROUTINE_GAP } else { LABEL_GAP });
    let is_free = |left: &f64| taken.iter().all(|(from, until)| left + wanted + gap <= *from || until + gap <= *left);
    let beside = taken.iter().flat_map(|(from, until)| [(from - gap - wanted).floor() - 1.0, (until + gap).ceil()]);
    let is_on_stem = |left: &f64| (STEM_INSET..=wanted - STEM_INSET).contains(&(x - left));
    let shifted = beside.filter(|left| !is_calm && is_on_stem(left) && (0.0..=last).contains(left));
    std::iter::once((x - wanted / 2.0).clamp(0.0, last)).chain(shifted).find(is_free)
}

/// The time and status of an operation's response. A request that has none is marked where it was made.
fn response_time_and_status(input: &TimelineInput<'_>, op_span: &OperationSpan) -> Option<(SimTime, ResponseStatus)> {
    let Some((point, outcome)) = op_span.ended.as_ref().filter(|(point, _)| input.is_visible(point)) else {
        let waits = input.end_time.since(op_span.invoked_at) >= OVERDUE_AFTER || op_span.is_scheduled;
        return waits.then_some((op_span.invoked_at, ResponseStatus::Overdue));
    };
    let status = match outcome {
        Outcome::Ok { swapped: false, .. } => ResponseStatus::Rejected,
        // A client or a node can't know that a response was stale, or that a write is lost.
        Outcome::Ok { .. } if input.seen_by != SeenBy::Observer => ResponseStatus::Ok,
        Outcome::Ok { .. } if !input.bad_responses.contains(&op_span.op) => ResponseStatus::Ok,
        Outcome::Ok { .. } if op_span.operation.update.is_read() => ResponseStatus::Stale,
        Outcome::Ok { .. } => ResponseStatus::Lost,
        Outcome::Failed(_) => ResponseStatus::Rejected,
        Outcome::Unknown => return Some((op_span.invoked_at, ResponseStatus::Unknown)),
    };
    Some((point.at, status))
}
