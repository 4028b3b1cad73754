//! The words below the cable: what became of the network or, in a lesson, its steps. Also a moment in words, for whoever hears the slider.

use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Command;

use super::{Grouping, Sight, Size};
use crate::chronicle::{BeatKind, Broken, Chronicle, LockBeat, Reign, Standing};
use crate::describe::seconds;
use crate::stage::SeenBy;

/// A step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Its number, from 1.
    pub number: usize,
    pub title: String,
    /// Where it begins; none while it is still to come.
    pub at: Option<SimTime>,
}

/// A word at its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Word {
    pub x: f64,
    /// The step of a lesson that it stands for.
    pub number: Option<usize>,
    /// Empty for a step that has no room for its title, or is still to come.
    pub text: String,
    pub is_to_come: bool,
}

/// The space between two words.
const APART: f64 = 14.0;

/// The width of a step's number.
const NUMBER: f64 = 26.0;

pub(super) fn place(
    sight: &Sight<'_>,
    groupings: &[Grouping],
    marks: &[Mark],
    size: Size,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<Word> {
    if !marks.is_empty() {
        return steps(marks, size, x, measure);
    }
    let mut all: Vec<(SimTime, String)> = Vec::new();
    for (at, grouping) in groupings.iter().enumerate() {
        let was_parted = at > 0 && groupings[at - 1].is_parted();
        let word = match grouping.groups.len() {
            0 | 1 if was_parted => "mended",
            0 | 1 => "cable whole",
            2 => "cut",
            3 => "cut in three",
            _ => "cut in many",
        };
        all.push((grouping.from, word.to_owned()));
    }
    // Each word ends where the next begins. The turning points go first, and servers' faults take what room is left.
    if sight.seen_by == SeenBy::Observer {
        for outage in sight.chronicle.outages().iter().take_while(|outage| sight.knows(&outage.from)) {
            let (node, ill, well) = match outage.what {
                Broken::Down(node) => (node, "crashes", "is back"),
                Broken::Paused(node) => (node, "freezes", "thaws"),
                Broken::Link { .. } | Broken::Partition(_) => continue,
            };
            all.push((outage.from.at, format!("{node} {ill}")));
            let back = outage.until.filter(|until| sight.knows(until));
            all.extend(back.map(|until| (until.at, format!("{node} {well}"))));
        }
    }
    for beat in
        sight.chronicle.beats().iter().take_while(|beat| sight.knows(&beat.when) && sight.seen_by == SeenBy::Observer)
    {
        let text = match beat.what {
            BeatKind::Command(Command::Sleep { client, .. }) => format!("{} sleeps", sight.names.client(client)),
            BeatKind::Command(Command::Wake(client)) => format!("{} wakes", sight.names.client(client)),
            BeatKind::Lock(LockBeat::LeaseEnded { .. }) => "lease over".to_owned(),
            _ => continue,
        };
        all.push((beat.when.at, text));
    }
    let mut words: Vec<Word> = Vec::new();
    for (time, text) in all {
        let (x, width) = (x(time), measure(&text));
        let is_free = |word: &Word| x + width + APART <= word.x || word.x + measure(&word.text) + APART <= x;
        if x + width <= size.width && words.iter().all(is_free) {
            words.push(Word { x, number: None, text, is_to_come: false });
        }
    }
    words
}

/// The steps that were taken, with their titles as far as there is room, and those to come at equal distances.
fn steps(marks: &[Mark], size: Size, x: &dyn Fn(SimTime) -> f64, measure: &dyn Fn(&str) -> f64) -> Vec<Word> {
    let (done, open): (Vec<&Mark>, Vec<&Mark>) = marks.iter().partition(|mark| mark.at.is_some());
    let mut words: Vec<Word> = Vec::new();
    // The latest step has its title; each earlier one has it if it ends before the next.
    let mut next = size.width;
    for (at, mark) in done.iter().enumerate().rev() {
        let place = mark.at.map_or(0.0, x).min(next - NUMBER).max(at as f64 * NUMBER);
        let has_room = place + NUMBER + measure(&mark.title) + APART <= next;
        let text = if has_room { mark.title.clone() } else { String::new() };
        words.push(Word { x: place, number: Some(mark.number), text, is_to_come: false });
        next = place;
    }
    words.reverse();
    let from = words.last().map_or(0.0, |last| last.x + NUMBER + measure(&last.text) + APART);
    let step = (size.width - 8.0 - from) / open.len().max(1) as f64;
    for (at, mark) in open.iter().enumerate() {
        let x = from + step * (at + 1) as f64;
        words.push(Word { x, number: Some(mark.number), text: String::new(), is_to_come: true });
    }
    words
}

/// A moment in words, for users who hear the slider: "7.412 s, n4 leads term 7, n1 still claims term 6".
#[must_use]
pub fn moment(chronicle: &Chronicle, time: SimTime, seen: u64) -> String {
    let lasts =
        |reign: &&Reign| reign.standing == Standing::Leader && reign.until.is_none_or(|until| until.record.0 >= seen);
    let begun = chronicle.reigns().partition_point(|reign| reign.from.record.0 < seen);
    let mut leaders: Vec<&Reign> = chronicle.reigns()[..begun].iter().filter(lasts).collect();
    netsplit_sim::base::sort_by_key(&mut leaders, |reign| std::cmp::Reverse(reign.term));
    let mut words = seconds(time);
    match leaders.split_first() {
        None => words += ", nobody leads",
        Some((first, rest)) => {
            words += &format!(", {} leads term {}", first.node, first.term);
            for reign in rest {
                words += &format!(", {} still claims term {}", reign.node, reign.term);
            }
        }
    }
    words
}
