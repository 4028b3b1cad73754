//! Notes on the timeline: partitions, other faults and changes of leader. Also describes a moment for screen reader
//! users of the slider.

use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Command;

use super::bundle::StrandBundle;
use super::{ConnectivityPeriod, ResponseMarker, TimelineInput};
use crate::stage::SeenBy;
use crate::text::describe::format_time;
use crate::trace::index::{KeyEventKind, LeadershipRole, LeadershipSpan, LockEvent, OutageKind, TraceIndex};

/// A few words on the timeline about something that happened to the cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub left: f64,
    pub width: f64,
    /// The row of responses that it is in, or `None` for the gap between the sides of a partition.
    pub row: Option<usize>,
    pub text: String,
}

/// The minimum space around a note, in pixels.
const GAP: f64 = 8.0;

/// How far right of its time a note may be moved to find room, in pixels.
const MAX_SHIFT: f64 = 90.0;

/// Only this many recent notes of each kind are tried, because a flapping link causes hundreds.
const MAX_NOTES: usize = 12;

/// The notes about partitions and their healing.
fn partition_notes(periods: &[ConnectivityPeriod]) -> Vec<(SimTime, String)> {
    let changes = periods.iter().enumerate().filter(|(at, period)| *at > 0 || period.is_partitioned());
    changes.map(|(_, it)| (it.from, if it.is_partitioned() { "Partition" } else { "Healed" }.to_owned())).collect()
}

/// The notes about stopped nodes, and about cut links that leave the sides of the network as they were.
fn fault_notes(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> Vec<(SimTime, String)> {
    let (outages, mut notes) = (input.trace_index.outages(), Vec::new());
    let visible = &outages[..outages.partition_point(|outage| input.is_visible(&outage.from))];
    let is_partition =
        |time: SimTime| periods.iter().enumerate().any(|(at, it)| it.from == time && (at > 0 || it.is_partitioned()));
    let mut add = |note: (SimTime, String)| {
        if !notes.iter().rev().take(2).any(|(time, _)| *time == note.0) {
            notes.push(note);
        }
    };
    let recent = &visible[visible.len().saturating_sub(16 * MAX_NOTES)..];
    for outage in recent {
        let until = outage.until.filter(|until| input.is_visible(until)).map(|until| until.at);
        let (began, ended) = match outage.fault {
            OutageKind::Down(node) => (format!("{node} crashes"), format!("{node} restarts")),
            OutageKind::Paused(node) => (format!("{node} pauses"), format!("{node} resumes")),
            OutageKind::Link { from, to } if !is_partition(outage.from.at) => {
                let back = OutageKind::Link { from: to, to: from };
                let is_both = recent.iter().any(|other| other.from.at == outage.from.at && other.fault == back);
                (if is_both { "Link cut" } else { "One-way cut" }.to_owned(), "Link healed".to_owned())
            }
            OutageKind::Link { .. } | OutageKind::Partition(_) => continue,
        };
        add((outage.from.at, began));
        if let Some(until) = until.filter(|until| !is_partition(*until)) {
            add((until, ended));
        }
    }
    notes
}

/// The notes about changes of leader, moves on the map, paused clients and expired leases.
fn event_notes(input: &TimelineInput<'_>) -> Vec<(SimTime, String)> {
    let (mut notes, mut has_had_leader) = (Vec::new(), false);
    for event in input.trace_index.key_events().iter().take_while(|event| input.is_visible(&event.when)) {
        let text = match event.kind {
            // The first leader is part of starting up.
            KeyEventKind::Elected { .. } if !std::mem::replace(&mut has_had_leader, true) => continue,
            KeyEventKind::Elected { node, .. } if input.trace_index.is_primary_backup() => format!("{node} promoted"),
            KeyEventKind::Elected { node, term, .. } => format!("{node} elected, term {term}"),
            KeyEventKind::Command(Command::Move { who, .. }) => format!("{} moved", input.names.endpoint(who)),
            KeyEventKind::Command(Command::Sleep { client, .. }) => format!("{} pauses", input.names.client(client)),
            KeyEventKind::Command(Command::Wake(client)) => format!("{} resumes", input.names.client(client)),
            KeyEventKind::Lock(LockEvent::LeaseEnded { .. }) => "Lease expires".to_owned(),
            _ => continue,
        };
        notes.push((event.when.at, text));
    }
    notes
}

/// Lays out the notes that fit: between the sides of a partition if they leave room, and otherwise in one of `rows`,
/// where they replace routine responses. Partitions come first, and of each kind the latest.
pub(super) fn place_notes(
    input: &TimelineInput<'_>,
    periods: &[ConnectivityPeriod],
    (bundle, rows): (&StrandBundle, usize),
    responses: &mut Vec<ResponseMarker>,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<Note> {
    let mut notes: Vec<Note> = Vec::new();
    if input.seen_by != SeenBy::Observer {
        return notes;
    }
    let kinds = [partition_notes(periods), fault_notes(input, periods), event_notes(input)];
    for (time, text) in kinds.iter().flat_map(|kind| kind.iter().rev().take(MAX_NOTES)) {
        let (start, width) = (x(*time) + 6.0, measure(text));
        let meets =
            |left: f64, other: f64, its_width: f64| left < other + its_width + GAP && other < left + width + GAP;
        // With one row, the responses lie on the strands and reach into the gap between them.
        let is_free = |&(row, left): &(Option<usize>, f64)| {
            let is_hit = |it: &ResponseMarker| {
                (row == Some(it.row) || row.is_none() && rows == 1)
                    && !it.is_routine()
                    && meets(left, it.left, it.width)
            };
            left + width <= bundle.width
                && (row.is_some() || bundle.has_gap_for_note(start, left, left + width))
                && !notes.iter().any(|note| note.row == row && meets(left, note.left, note.width))
                && !responses.iter().any(is_hit)
        };
        // A note must stay on its own side of the next change, or it would tell the story in the wrong order.
        let next =
            periods.iter().find(|period| period.from > *time).map_or(bundle.width, |period| x(period.from) + 6.0);
        let shifts =
            (0..).map(|step| start + f64::from(step) * GAP).take_while(|left| *left <= next.min(start + MAX_SHIFT));
        // A single row is soon full, so there a note may also begin just before its time.
        let shifts =
            shifts.chain([start - GAP, start - 2.0 * GAP].into_iter().filter(|left| rows == 1 && *left >= 0.0));
        let all_rows = [None, Some(0), Some(1)].into_iter().take(1 + rows);
        let Some((row, left)) = all_rows.flat_map(|row| shifts.clone().map(move |left| (row, left))).find(is_free)
        else {
            continue;
        };
        responses.retain(|it| row != Some(it.row) || !meets(left, it.left, it.width));
        notes.push(Note { left, width, row, text: text.clone() });
    }
    notes
}

/// Describes a moment, after `seen` trace records, for screen reader users of the timeline's slider: "7.412 s, n4 leads
/// term 7, n1 still claims term 6".
#[must_use]
pub fn slider_value_text(trace_index: &TraceIndex, time: SimTime, seen: u64) -> String {
    let lasts = |role_span: &&LeadershipSpan| {
        role_span.role == LeadershipRole::Leader && role_span.until.is_none_or(|until| until.record.0 >= seen)
    };
    let begun = trace_index.leadership_spans().partition_point(|role_span| role_span.from.record.0 < seen);
    let mut leaders: Vec<&LeadershipSpan> = trace_index.leadership_spans()[..begun].iter().filter(lasts).collect();
    netsplit_sim::base::sort_by_key(&mut leaders, |role_span| std::cmp::Reverse(role_span.term));
    let mut labels = format_time(time);
    match leaders.split_first() {
        None => labels += ", nobody leads",
        Some((first, rest)) => {
            labels += &format!(", {} leads term {}", first.node, first.term);
            for role_span in rest {
                labels += &format!(", {} still claims term {}", role_span.node, role_span.term);
            }
        }
    }
    labels
}
