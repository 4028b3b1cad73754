//! The times below the lanes: where the network was cut and mended, then as many others as there is room for.

use netsplit_sim::base::SimTime;

use super::Window;
use crate::time_cable::{Grouping, Scale, Word};

/// The space between two times.
const APART: f64 = 18.0;

/// A stretch of so many microseconds without a time of its own is marked.
const GAP: u64 = 3_000_000;

pub(super) fn times(
    scale: &Scale,
    groupings: &[Grouping],
    window: Window,
    seen: (SimTime, SimTime),
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<Word> {
    let digits = digits(seen.1.since(seen.0).0);
    let mut all: Vec<(SimTime, String)> = Vec::new();
    for (at, grouping) in groupings.iter().enumerate().skip(1) {
        let word = match (groupings[at - 1].is_parted(), grouping.is_parted()) {
            (_, true) => "cut",
            (_, false) => "mended",
        };
        all.push((grouping.from, format!("{} {word}", seconds(grouping.from, digits))));
    }
    let mut moment = Some(seen.0);
    while let Some(time) = moment.filter(|time| *time <= seen.1) {
        all.push((time, seconds(time, digits)));
        // The next one that could have room.
        let beyond = scale.time_at((x(time) + window.left + 2.0 * APART) / (window.width * window.zoom));
        moment = scale.next(beyond.max(time), true, false);
    }
    let mut words: Vec<(SimTime, Word, f64)> = Vec::new();
    for (time, text) in all {
        let (x, width) = (x(time), measure(&text));
        let is_free =
            |(_, word, other): &(SimTime, Word, f64)| x + width + APART <= word.x || word.x + other + APART <= x;
        let is_new = words.iter().all(|(_, word, _)| word.text != text);
        if is_new && x >= 0.0 && x + width <= window.width && words.iter().all(is_free) {
            words.push((time, Word { x, number: None, text, is_to_come: false }, width));
        }
    }
    netsplit_sim::base::sort_by_key(&mut words, |(time, ..)| *time);
    let gap = |pair: &[(SimTime, Word, f64)]| {
        let (from, until) = (pair[0].1.x + pair[0].2, pair[1].1.x);
        let is_long = pair[1].0.since(pair[0].0).0 >= GAP && until - from >= 2.0 * APART;
        is_long.then(|| Word {
            x: f64::midpoint(from, until) - 4.0,
            number: None,
            text: "//".to_owned(),
            is_to_come: true,
        })
    };
    let gaps: Vec<Word> = words.windows(2).filter_map(gap).collect();
    words.into_iter().map(|(_, word, _)| word).chain(gaps).collect()
}

/// How many digits tell the moments of a window apart.
fn digits(micros: u64) -> usize {
    match micros {
        0..20_000 => 4,
        20_000..2_000_000 => 3,
        _ => 1,
    }
}

fn seconds(time: SimTime, digits: usize) -> String {
    let fraction = format!("{:06}", time.0 % 1_000_000);
    format!("{}.{} s", time.0 / 1_000_000, &fraction[..digits])
}
