//! The labels on the time axis below the lanes: first the times at which the network was partitioned and healed, then
//! as many others as fit.

use netsplit_sim::base::SimTime;

use super::LanesViewport;
use crate::panels::timeline::{ConnectivityPeriod, TimeScale};

/// The minimum space between two labels, in pixels.
const LABEL_GAP: f64 = 18.0;

/// An unlabelled stretch of at least this many microseconds gets an axis break mark.
const AXIS_BREAK_US: u64 = 3_000_000;

/// A label on the time axis, and its left edge.
#[derive(Clone, Debug, PartialEq)]
pub struct AxisLabel {
    pub x: f64,
    pub text: String,
}

/// The time labels for the visible part of the axis. `x` maps times to x coordinates, and `measure` returns a text's
/// width.
pub(super) fn axis_labels(
    scale: &TimeScale,
    periods: &[ConnectivityPeriod],
    window: LanesViewport,
    visible: (SimTime, SimTime),
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<AxisLabel> {
    let digits = decimals_for(visible.1.since(visible.0).0);
    let mut all: Vec<(SimTime, String)> = Vec::new();
    for (at, period) in periods.iter().enumerate().skip(1) {
        let word = match (periods[at - 1].is_partitioned(), period.is_partitioned()) {
            (_, true) => "partition",
            (_, false) => "healed",
        };
        all.push((period.from, format!("{} {word}", format_seconds(period.from, digits))));
    }
    let mut moment = Some(visible.0);
    while let Some(time) = moment.filter(|time| *time <= visible.1) {
        all.push((time, format_seconds(time, digits)));
        // Skip to the next time whose label could fit.
        let beyond = scale.time_at((x(time) + window.scroll_left + 2.0 * LABEL_GAP) / (window.width * window.zoom));
        moment = scale.adjacent_point(beyond.max(time), true, false);
    }
    let mut labels: Vec<(SimTime, AxisLabel, f64)> = Vec::new();
    for (time, text) in all {
        let (x, width) = (x(time), measure(&text));
        let is_free = |(_, word, other): &(SimTime, AxisLabel, f64)| {
            x + width + LABEL_GAP <= word.x || word.x + other + LABEL_GAP <= x
        };
        let is_new = labels.iter().all(|(_, word, _)| word.text != text);
        if is_new && x >= 0.0 && x + width <= window.width && labels.iter().all(is_free) {
            labels.push((time, AxisLabel { x, text }, width));
        }
    }
    netsplit_sim::base::sort_by_key(&mut labels, |(time, ..)| *time);
    let gap = |pair: &[(SimTime, AxisLabel, f64)]| {
        let (from, until) = (pair[0].1.x + pair[0].2, pair[1].1.x);
        let is_long = pair[1].0.since(pair[0].0).0 >= AXIS_BREAK_US && until - from >= 2.0 * LABEL_GAP;
        is_long.then(|| AxisLabel { x: f64::midpoint(from, until) - 4.0, text: "//".to_owned() })
    };
    let gaps: Vec<AxisLabel> = labels.windows(2).filter_map(gap).collect();
    labels.into_iter().map(|(_, word, _)| word).chain(gaps).collect()
}

/// The number of decimals needed to tell times apart when this many microseconds are visible.
fn decimals_for(micros: u64) -> usize {
    match micros {
        0..20_000 => 4,
        20_000..2_000_000 => 3,
        _ => 1,
    }
}

/// Formats a time in seconds, truncated to `digits` decimals.
fn format_seconds(time: SimTime, digits: usize) -> String {
    let fraction = format!("{:06}", time.0 % 1_000_000);
    format!("{}.{} s", time.0 / 1_000_000, &fraction[..digits])
}
