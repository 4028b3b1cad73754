//! Messages as lines from lane to lane, from their sending to their end. Where they lie closer than an eye can tell apart, some are left
//! out. Knows nothing of their content.

use std::collections::BTreeMap;

use netsplit_sim::base::{Endpoint, RecordId, SimTime};
use netsplit_sim::sim::DropReason;

use super::Lane;
use crate::chronicle::{Crossing, Ending};
use crate::stage::SeenBy;
use crate::time_cable::Sight;

/// A message as a line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    /// The record of its sending.
    pub message: RecordId,
    /// Whether it is routine, such as a heartbeat.
    pub is_faint: bool,
    pub from: (f64, f64),
    /// Its end, or how far it has come.
    pub to: (f64, f64),
    pub end: LineEnd,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineEnd {
    Arrived,
    /// It is in flight, or nobody here knows what became of it.
    Open,
    Died,
}

/// Each message leans sideways by this many pixels at least.
const LEAN: f64 = 5.0;

/// From one endpoint to another, there is one message in so many pixels; a routine one needs more.
const CELL: f64 = 6.0;
const FAINT_CELL: f64 = 24.0;

pub(super) fn lines(
    sight: &Sight<'_>,
    lanes: &[Lane],
    x: &dyn Fn(SimTime) -> f64,
    seen: (SimTime, SimTime),
) -> Vec<Line> {
    let all = sight.chronicle.crossings();
    let sent = &all[..all.partition_point(|it| it.sent_at <= seen.1 && it.message.0 < sight.known)];
    let mut taken: BTreeMap<(Endpoint, Endpoint, bool), f64> = BTreeMap::new();
    let mut lines = Vec::new();
    for crossing in sent.iter().filter(|it| it.end.is_none_or(|end| end.at >= seen.0)) {
        let is_known = crossing.is_sent_as_foreground || crossing.news.as_ref().is_some_and(|news| sight.knows(news));
        let start = x(crossing.sent_at);
        let cell = if is_known { CELL } else { FAINT_CELL };
        let last = taken.entry((crossing.from, crossing.to, is_known)).or_insert(f64::MIN);
        if start - *last >= cell
            && let Some(line) = line(sight, lanes, crossing, start, x)
        {
            *last = start;
            lines.push(Line { is_faint: !is_known, ..line });
        }
    }
    lines
}

fn line(
    sight: &Sight<'_>,
    lanes: &[Lane],
    crossing: &Crossing,
    start: f64,
    x: &dyn Fn(SimTime) -> f64,
) -> Option<Line> {
    let lane = |end: Endpoint| lanes.iter().position(|lane| lane.end == end);
    let (from, to) = (lane(crossing.from)?, lane(crossing.to)?);
    let (top, bottom) = (lanes[from].y, lanes[to].y);
    let line = |to: (f64, f64), end| Line {
        message: crossing.message,
        is_faint: false,
        from: (start, top),
        to: (to.0.max(start + LEAN), to.1),
        end,
    };
    let end = crossing.end.filter(|end| end.record.0 < sight.known);
    if sight.seen_by != SeenBy::Observer {
        let has_come = end.is_some_and(|end| !matches!(end.how, Ending::Dropped(_)));
        if sight.seen_by.is_at(crossing.from) {
            // A party sees only that its message leaves.
            return Some(line((start, top + (bottom - top).clamp(-8.0, 8.0)), LineEnd::Open));
        } else if !(sight.seen_by.is_at(crossing.to) && has_come) {
            return None;
        }
    }
    Some(match end.map(|end| (x(end.at), end.how)) {
        Some((x, Ending::Delivered | Ending::Held)) => line((x, bottom), LineEnd::Arrived),
        Some((x, Ending::Dropped(DropReason::Down | DropReason::Full))) => line((x, bottom), LineEnd::Died),
        Some((x, Ending::Dropped(DropReason::Cut | DropReason::Lost))) => {
            // It dies between two lanes: no server there had a part in it.
            let middle = usize::midpoint(from, to);
            line((x, f64::midpoint(lanes[middle].y, lanes[middle + 1].y)), LineEnd::Died)
        }
        None => {
            let whole = crossing.end.map_or(0.0, |end| end.at.since(crossing.sent_at).0 as f64);
            let passed = sight.through.since(crossing.sent_at).0 as f64;
            let share = if whole > 0.0 { (passed / whole).min(1.0) } else { 0.5 };
            line((x(sight.through), top + (bottom - top) * share), LineEnd::Open)
        }
    })
}
