//! Notes on the timeline: partitions, other faults and changes of leader. Also describes a moment for screen reader
//! users of the slider.

use std::mem::discriminant;

use netsplit_session::lesson::Election;
use netsplit_sim::base::{NodeSet, SimTime};
use netsplit_sim::sim::Command;

use super::bundle::StrandBundle;
use super::{ConnectivityPeriod, Overlap, TimelineInput};
use crate::facts::SeenBy;
use crate::text::describe::{format_time, list};
use crate::trace::index::{KeyEventKind, LeadershipRole, LeadershipSpan, LockEvent, Outage, OutageKind, TraceIndex};

/// A few words on the timeline about something that happened to the cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub left: f64,
    pub width: f64,
    /// The y coordinate of its middle.
    pub y: f64,
    pub text: String,
    /// The x coordinate of the dot that marks its time. The band behind a partition marks those of its own notes.
    pub dot: Option<f64>,
    /// The time of the heal, if that is what it marks.
    pub heal: Option<SimTime>,
}

/// The minimum space around a note, in pixels.
const GAP: f64 = 6.0;
/// The room that the label of a window's scale takes at its right end, in pixels.
const SCALE_LABEL: f64 = 44.0;
/// How far from its time the note of a partition or a heal may be moved to find room between the sides, in pixels.
const MAX_SHIFT: f64 = 30.0;
/// How many times as far the note of a partition may be moved in a window.
const WINDOW_SHIFTS: u8 = 6;
/// How far the rows of notes above and below the strands are from their middle, in pixels.
const ROWS: [f64; 2] = [22.0, -17.0];
/// Only this many recent notes of each kind are tried, because a flapping link causes hundreds.
const MAX_NOTES: usize = 12;

const PARTITION: &str = "Partition";
/// The note under a read and a write that overlap.
const CONCURRENT: &str = "concurrent";

/// The notes about partitions and their healing.
fn partition_notes(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> Vec<(SimTime, String)> {
    let has_cut_links = |period: &ConnectivityPeriod| {
        input.trace_index.cut_links_at(period.record).iter().any(|(from, to)| from.node().and(to.node()).is_some())
    };
    let name = |at: usize, period: &ConnectivityPeriod| match period.groups.len() {
        1 if has_cut_links(period) => "Reconnected",
        1 => "Healed",
        sides if at > 0 && sides < periods[at - 1].groups.len() => "Partly healed",
        _ => PARTITION,
    };
    let changes = periods.iter().enumerate().filter(|(at, period)| *at > 0 || period.is_partitioned());
    changes.map(|(at, period)| (period.from, name(at, period).to_owned())).collect()
}

/// Says what the nodes of some outages do: "n1 crashes", "n1 and n2 crash", "3 nodes crash".
fn nodes_do<'a>(outages: impl Iterator<Item = &'a Outage>, singular: &str, plural: &str) -> String {
    let node = |outage: &Outage| match outage.fault {
        OutageKind::Down(node) | OutageKind::Paused(node) => Some(node),
        OutageKind::Link { .. } | OutageKind::Partition(_) => None,
    };
    let nodes: NodeSet = outages.filter_map(node).collect();
    match nodes.len() {
        count @ 3.. => format!("{count} nodes {plural}"),
        count => format!("{} {}", list(nodes.iter()), if count == 1 { singular } else { plural }),
    }
}

/// Whether an outage began with the erasure of its node's disk.
fn is_wipe(index: &TraceIndex, outage: &Outage) -> bool {
    let at = outage.from.at;
    let events = &index.key_events()[index.key_events().partition_point(|it| it.when.at < at)..];
    let mut then = events.iter().take_while(|it| it.when.at == at);
    then.any(
        |it| matches!(it.kind, KeyEventKind::Command(Command::Wipe(wiped)) if outage.fault == OutageKind::Down(wiped)),
    )
}

/// Whether an outage began when its node stopped itself because of its clock.
fn is_self_shutdown(index: &TraceIndex, outage: &Outage) -> bool {
    let events = &index.key_events()[index.key_events().partition_point(|it| it.when < outage.from)..];
    events.iter().take_while(|it| it.when == outage.from).any(|it| matches!(it.kind, KeyEventKind::Clock { .. }))
}

/// The notes about stopped nodes, and about cut links that leave the sides of the network as they were.
fn fault_notes(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> Vec<(SimTime, String)> {
    let (outages, mut notes) = (input.trace_index.outages(), Vec::new());
    let visible = &outages[..outages.partition_point(|outage| input.is_visible(&outage.from))];
    let is_partition =
        |time: SimTime| periods.iter().enumerate().any(|(at, it)| it.from == time && (at > 0 || it.is_partitioned()));
    let mut add = |note: (SimTime, String)| {
        if !notes.contains(&note) && !notes.iter().rev().take(2).any(|(time, _)| *time == note.0) {
            notes.push(note);
        }
    };
    let recent = &visible[visible.len().saturating_sub(16 * MAX_NOTES)..];
    for outage in recent {
        let until = outage.until.filter(|until| input.is_visible(until)).map(|until| until.at);
        let kind = |it: &Outage| (discriminant(&it.fault), it.is_late_start);
        let alike = || recent.iter().filter(|it| kind(it) == kind(outage));
        let began_with = || alike().filter(|it| it.from.at == outage.from.at);
        let ended_with =
            || alike().filter(|it| it.until.filter(|end| input.is_visible(end)).map(|end| end.at) == until);
        let (began, ended) = match outage.fault {
            OutageKind::Down(_) if outage.is_late_start => {
                (nodes_do(began_with(), "not started", "not started"), nodes_do(ended_with(), "starts", "start"))
            }
            OutageKind::Down(_) if is_wipe(input.trace_index, outage) => {
                let wiped = began_with().filter(|it| is_wipe(input.trace_index, it));
                (nodes_do(wiped, "wiped", "wiped"), nodes_do(ended_with(), "restarts", "restart"))
            }
            OutageKind::Down(node) if is_self_shutdown(input.trace_index, outage) => {
                (format!("{node} stops itself"), nodes_do(ended_with(), "restarts", "restart"))
            }
            OutageKind::Down(_) => {
                let crashed = began_with().filter(|it| !is_wipe(input.trace_index, it));
                (nodes_do(crashed, "crashes", "crash"), nodes_do(ended_with(), "restarts", "restart"))
            }
            OutageKind::Paused(_) => {
                (nodes_do(began_with(), "pauses", "pause"), nodes_do(ended_with(), "resumes", "resume"))
            }
            OutageKind::Link { from, to } if !is_partition(outage.from.at) => {
                let back = OutageKind::Link { from: to, to: from };
                let at = outage.from.at;
                let is_both = recent
                    .iter()
                    .any(|it| it.fault == back && it.from.at <= at && it.until.is_none_or(|end| end.at > at));
                (if is_both { "Link cut" } else { "One-way cut" }.to_owned(), "Link healed".to_owned())
            }
            OutageKind::Link { .. } | OutageKind::Partition(_) => continue,
        };
        // Of what happens to a node or link at one instant, only the last counts.
        let follows = |fault: &OutageKind| match (&outage.fault, fault) {
            (OutageKind::Paused(paused), OutageKind::Down(down)) => paused == down,
            (earlier, later) => earlier == later,
        };
        let is_renewed =
            |time: SimTime| recent.iter().any(|it| it.from > outage.from && follows(&it.fault) && it.from.at == time);
        if until != Some(outage.from.at) || is_wipe(input.trace_index, outage) {
            add((outage.from.at, began));
        }
        if let Some(until) = until.filter(|until| !is_partition(*until) && !is_renewed(*until)) {
            add((until, ended));
        }
    }
    notes
}

/// The notes about changes of leader, moves on the map, paused clients and expired leases.
fn event_notes(input: &TimelineInput<'_>) -> Vec<(SimTime, String)> {
    let (mut notes, mut leader) = (Vec::new(), None);
    for event in input.trace_index.key_events().iter().take_while(|event| input.is_visible(&event.when)) {
        let text = match event.kind {
            KeyEventKind::Elected { node, term, .. } => match leader.replace(node) {
                // The first leader is part of starting up.
                None => continue,
                Some(last) if last == node && input.trace_index.is_primary_backup() => format!("{node} leads again"),
                Some(_) if input.trace_index.is_primary_backup() => format!("{node} promoted"),
                Some(_) if input.window_at.is_some() => format!("{node} elected"),
                Some(_) if input.hides_terms => format!("{node} elected"),
                Some(_) => format!("{node} elected, {} {term}", input.trace_index.term_name()),
            },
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

/// The notes about partitions, faults and other events. In a window that ends at `right`, a partition shares its note
/// with an election that would otherwise leave its name no room.
fn all_notes(
    input: &TimelineInput<'_>,
    periods: &[ConnectivityPeriod],
    right: f64,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> [Vec<(SimTime, String)>; 3] {
    let (mut partitions, faults, mut events) =
        (partition_notes(input, periods), fault_notes(input, periods), event_notes(input));
    if let Some(at) = partitions.iter().rposition(|it| it.1 == PARTITION)
        && let Some(next) = events.iter().position(|it| it.0 > partitions[at].0)
        && input.window_at >= Some(events[next].0)
    {
        let (began, both) = (partitions[at].0, format!("{PARTITION}, then {}", events[next].1));
        let left = x(began).max(0.0) + MAX_SHIFT;
        let others = partitions.iter().chain(&faults).chain(&events[next + 1..]).filter(|it| it.0 > began);
        let end = others.map(|it| x(it.0) - MAX_SHIFT - measure(&it.1)).fold(right, f64::min);
        if (0.0..left + measure(PARTITION) + GAP).contains(&x(events[next].0)) && left + measure(&both) < end {
            partitions[at].1 = both;
            events.remove(next);
        }
    }
    [partitions, faults, events]
}

/// Lays out the notes that fit, each at its time: between the sides of a partition if they leave room, and otherwise
/// below or above the strands. Of each kind, the latest come first.
pub(super) fn place_notes(
    input: &TimelineInput<'_>,
    periods: &[ConnectivityPeriod],
    (bundle, overlaps): (&StrandBundle, &[Overlap]),
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<Note> {
    let mut notes: Vec<Note> = Vec::new();
    if input.seen_by != SeenBy::Observer {
        return notes;
    }
    let right = bundle.width - input.window_at.map_or(0.0, |_| SCALE_LABEL);
    let mut add = |text: &str, places: &[(f64, f64)], dot: Option<f64>, heal: Option<SimTime>| {
        let width = measure(text);
        let is_free = |&&(left, y): &&(f64, f64)| {
            let meets = |it: &Note| {
                (it.y - y).abs() < 12.0 && left < it.left + it.width + 2.0 * GAP && it.left < left + width + 2.0 * GAP
            };
            left >= 0.0 && left + width <= right && !notes.iter().any(meets)
        };
        let place = places.iter().find(is_free).copied();
        notes.extend(place.map(|(left, y)| Note { left, width, y, text: text.to_owned(), dot, heal }));
    };
    // Above the strands there is room only while they are together and two lanes suffice.
    let rows = |at: f64| {
        ROWS.into_iter().take(if periods[0].client_groups.len() > 2 || bundle.is_split_at(at) { 1 } else { 2 })
    };
    let kinds = all_notes(input, periods, right, x, measure);
    // In a window, the band shows where a partition began, so its name can make way for an election.
    let (order, shifts) = if input.window_at.is_some() { ([1, 2, 0], WINDOW_SHIFTS) } else { ([0, 1, 2], 1) };
    for (kind, (time, text)) in
        order.into_iter().flat_map(|at| kinds[at].iter().rev().take(MAX_NOTES).map(move |it| (at, it)))
    {
        let is_heal = kind == 0 && periods.iter().any(|it| it.from == *time && !it.is_partitioned());
        let at = match x(*time) {
            at if is_heal => bundle.start_of_curve(at),
            // A partition that began before the window keeps its name.
            at if kind == 0 && at < 0.0 && !periods.iter().any(|it| it.from > *time && x(it.from) <= 0.0) => 0.0,
            at => at,
        };
        let width = measure(text);
        let (beside, within) = ([at + GAP, at - GAP - width], if is_heal { at - 0.1 } else { at });
        let inside = match kind {
            0 if is_heal => vec![beside[1]],
            0 => shifted_places(at, shifts, input.window_at.and_then(|now| next_mark(*time, now, &kinds[2], x))),
            _ => beside.to_vec(),
        };
        let fits =
            |left: &f64| bundle.has_gap_for_note(within, left.min(if kind == 0 { f64::MAX } else { at }), left + width);
        let mut places: Vec<(f64, f64)> =
            inside.into_iter().filter(fits).filter_map(|left| Some((left, bundle.gap_y(within)?))).collect();
        // A partition whose name has no room at its start is named just before it, rather than after what it led to.
        let is_start = kind == 0 && !is_heal && input.window_at.is_some() && periods[0].client_groups.len() <= 2;
        if is_start && !bundle.is_split_at(beside[1]) {
            places.insert(places.len().min(1), (beside[1], bundle.middle + ROWS[1]));
        }
        places.extend(rows(at).flat_map(|row| beside.map(|left| (left, bundle.middle + row))));
        if at >= 0.0 {
            add(text, &places, (kind > 0).then_some(at), is_heal.then_some(*time));
        }
    }
    for overlap in overlaps.iter().rev().take(MAX_NOTES) {
        let middle = overlap.left.midpoint(overlap.right);
        let places: Vec<(f64, f64)> =
            rows(middle).map(|row| (middle - measure(CONCURRENT) / 2.0, bundle.middle + row)).collect();
        add(CONCURRENT, &places.into_iter().rev().collect::<Vec<_>>(), None, None);
    }
    notes
}

/// The x coordinate of the playhead or of one of the `events`, whichever the window shows first from `time` on.
fn next_mark(time: SimTime, now: SimTime, events: &[(SimTime, String)], x: &dyn Fn(SimTime) -> f64) -> Option<f64> {
    events.iter().map(|it| it.0).chain([now]).filter(|it| *it >= time && x(*it) >= 0.0).min().map(x)
}

/// Where the name of a partition that began at `at` may start. Beyond the `next` mark, it would seem to come after that.
fn shifted_places(at: f64, shifts: u8, next: Option<f64>) -> Vec<f64> {
    let places = (1..=shifts).map(|times| at + f64::from(times) * MAX_SHIFT);
    places.filter(|left| next.is_none_or(|next| *left < next)).collect()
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
    // A primary that can't be replaced was never elected.
    if leaders.is_empty() && (begun > 0 || !trace_index.is_primary_backup()) {
        labels += ", nobody leads";
    }
    for leader in leaders {
        let mut later = trace_index.leadership_spans()[..begun].iter().rev().take_while(|it| it.from > leader.from);
        let is_replaced = later.any(|it| it.role == LeadershipRole::Leader && it.term > leader.term);
        // An appointment ends as soon as a later one is decided, whether or not its leader has heard.
        let is_over = trace_index.election() == Election::Appointment
            && trace_index.terms().iter().any(|it| it.term > leader.term && it.from.record.0 < seen);
        let verb = if is_replaced || is_over { "still claims" } else { "leads" };
        labels += &format!(", {} {verb} {} {}", leader.node, trace_index.term_name(), leader.term);
    }
    labels
}
