//! The tallies beside the title: how many answers people have got, and how many of them were old or did not hold.

use netsplit_sim::sim::Outcome;

use super::Tone;
use crate::playback::Playback;
use crate::readings::{Fate, Readings};

/// "7 answers", "1 old".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    pub count: usize,
    pub word: &'static str,
    pub tone: Tone,
}

/// The tallies at the cursor. There is none before it can say something: nothing is old before somebody has read, and nothing lost before
/// somebody was told ok.
#[must_use]
pub fn tallies(playback: &Playback, readings: &Readings) -> Vec<Tally> {
    let (all, seen) = (playback.chronicle().operations(), playback.seen());
    let begun = &all[..all.partition_point(|bar| bar.record.0 < seen)];
    let (mut reads, mut changes, mut refused, mut unknown) = (0, 0, 0, 0);
    for bar in begun {
        match bar.ended.as_ref().filter(|(stamp, _)| stamp.record.0 < seen).map(|(_, outcome)| outcome) {
            Some(Outcome::Ok { .. }) if bar.operation.update.is_read() => reads += 1,
            Some(Outcome::Ok { .. }) => changes += 1,
            Some(Outcome::Failed(_)) => refused += 1,
            Some(Outcome::Unknown) => unknown += 1,
            None => {}
        }
    }
    let broken = readings.promises.lost.iter().chain(readings.replicas.iter().flat_map(|replicas| &replicas.broken));
    let (undone, lost): (Vec<Fate>, Vec<Fate>) = broken.map(|loss| loss.fate).partition(|fate| *fate == Fate::Undone);
    let answers = reads + changes;
    let tally = |count: usize, word: &'static str, tone: Tone| Tally { count, word, tone };
    let has_lost = !lost.is_empty() || (changes > 0 && undone.is_empty());
    [
        (answers > 0, tally(answers, if answers == 1 { "answer" } else { "answers" }, Tone::Ok)),
        (refused > 0, tally(refused, "refused", Tone::Refused)),
        (unknown > 0, tally(unknown, "without an answer", Tone::Unknown)),
        (reads > 0, tally(readings.wrong.len(), "old", Tone::Old)),
        (!undone.is_empty(), tally(undone.len(), "undone", Tone::Broken)),
        (has_lost, tally(lost.len(), if lost.is_empty() { "lost, so far" } else { "lost" }, Tone::Broken)),
    ]
    .into_iter()
    .filter_map(|(says, tally)| says.then_some(tally))
    .collect()
}
