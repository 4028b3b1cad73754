//! The labels below the timeline: network events or, in a lesson, its steps. Also describes a moment for screen reader
//! users of the slider.

use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Command;

use super::{ConnectivityPeriod, TimelineInput, TimelineSize};
use crate::describe::format_time;
use crate::stage::SeenBy;
use crate::trace_index::{KeyEventKind, LeadershipRole, LeadershipSpan, LockEvent, OutageKind, TraceIndex};

/// A lesson step to mark on the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonStepMarker {
    /// Its number, from 1.
    pub number: usize,
    pub title: String,
    /// Where it begins; none while it is still to come.
    pub at: Option<SimTime>,
}

/// A label on the time axis below the timeline or the space-time diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct AxisLabel {
    pub x: f64,
    /// The step of a lesson that it stands for.
    pub step_number: Option<usize>,
    /// Empty for a step that has no room for its title, or is still to come.
    pub text: String,
    /// Whether the label is drawn faintly, as for a lesson step that is still to come.
    pub is_upcoming: bool,
}

/// The minimum space between two labels, in pixels.
const LABEL_GAP: f64 = 14.0;

/// The width of a lesson step's number below the timeline, in pixels.
const STEP_NUMBER_WIDTH: f64 = 26.0;

/// Lays out the labels that fit below the timeline: the lesson steps if there are any, and otherwise partitions and
/// faults.
pub(super) fn place_axis_labels(
    input: &TimelineInput<'_>,
    groupings: &[ConnectivityPeriod],
    lesson_steps: &[LessonStepMarker],
    size: TimelineSize,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<AxisLabel> {
    if !lesson_steps.is_empty() {
        return step_labels(lesson_steps, size, x, measure);
    }
    let mut all: Vec<(SimTime, String)> = Vec::new();
    for (at, period) in groupings.iter().enumerate() {
        let was_partitioned = at > 0 && groupings[at - 1].is_partitioned();
        let word = match period.groups.len() {
            0 | 1 if was_partitioned => "mended",
            0 | 1 => "cable whole",
            2 => "cut",
            3 => "cut in three",
            _ => "cut in many",
        };
        all.push((period.from, word.to_owned()));
    }
    // Labels must not overlap. Partitions and heals come first, and node faults take the remaining room.
    if input.seen_by == SeenBy::Observer {
        for outage in input.trace_index.outages().iter().take_while(|outage| input.is_visible(&outage.from)) {
            let (node, ill, well) = match outage.fault {
                OutageKind::Down(node) => (node, "crashes", "is back"),
                OutageKind::Paused(node) => (node, "freezes", "thaws"),
                OutageKind::Link { .. } | OutageKind::Partition(_) => continue,
            };
            all.push((outage.from.at, format!("{node} {ill}")));
            let back = outage.until.filter(|until| input.is_visible(until));
            all.extend(back.map(|until| (until.at, format!("{node} {well}"))));
        }
    }
    for event in input
        .trace_index
        .key_events()
        .iter()
        .take_while(|event| input.is_visible(&event.when) && input.seen_by == SeenBy::Observer)
    {
        let text = match event.kind {
            KeyEventKind::Command(Command::Sleep { client, .. }) => format!("{} sleeps", input.names.client(client)),
            KeyEventKind::Command(Command::Wake(client)) => format!("{} wakes", input.names.client(client)),
            KeyEventKind::Lock(LockEvent::LeaseEnded { .. }) => "lease over".to_owned(),
            _ => continue,
        };
        all.push((event.when.at, text));
    }
    let mut labels: Vec<AxisLabel> = Vec::new();
    for (time, text) in all {
        let (x, width) = (x(time), measure(&text));
        let is_free =
            |word: &AxisLabel| x + width + LABEL_GAP <= word.x || word.x + measure(&word.text) + LABEL_GAP <= x;
        if x + width <= size.width && labels.iter().all(is_free) {
            labels.push(AxisLabel { x, step_number: None, text, is_upcoming: false });
        }
    }
    labels
}

/// Labels for the lesson steps: those already reached, with titles where they fit, and then the upcoming ones, evenly
/// spaced.
fn step_labels(
    lesson_steps: &[LessonStepMarker],
    size: TimelineSize,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<AxisLabel> {
    let (done, open): (Vec<&LessonStepMarker>, Vec<&LessonStepMarker>) =
        lesson_steps.iter().partition(|lesson_step| lesson_step.at.is_some());
    let mut labels: Vec<AxisLabel> = Vec::new();
    // The latest step has its title; each earlier one has it if it ends before the next.
    let mut next = size.width;
    for (at, lesson_step) in done.iter().enumerate().rev() {
        let place = lesson_step.at.map_or(0.0, x).min(next - STEP_NUMBER_WIDTH).max(at as f64 * STEP_NUMBER_WIDTH);
        let has_room = place + STEP_NUMBER_WIDTH + measure(&lesson_step.title) + LABEL_GAP <= next;
        let text = if has_room { lesson_step.title.clone() } else { String::new() };
        labels.push(AxisLabel { x: place, step_number: Some(lesson_step.number), text, is_upcoming: false });
        next = place;
    }
    labels.reverse();
    let from = labels.last().map_or(0.0, |last| last.x + STEP_NUMBER_WIDTH + measure(&last.text) + LABEL_GAP);
    let step = (size.width - 8.0 - from) / open.len().max(1) as f64;
    for (at, lesson_step) in open.iter().enumerate() {
        let x = from + step * (at + 1) as f64;
        labels.push(AxisLabel { x, step_number: Some(lesson_step.number), text: String::new(), is_upcoming: true });
    }
    labels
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
