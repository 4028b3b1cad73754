//! The counters next to the title: how many responses clients have had, and how many of them were stale or later lost.

use netsplit_sim::sim::Outcome;

use super::ResponseStatus;
use crate::playback::Playback;
use crate::readings::{LossKind, Readings};

/// A count of one kind of client response, shown next to the page title: "7 answers", "1 old".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ResponseCounter {
    pub count: usize,
    pub label: &'static str,
    pub status: ResponseStatus,
}

/// The counts of successful, rejected, unknown, stale and lost responses at the playback position. Each appears only
/// once it is meaningful: stale reads after the first read, and lost writes after the first acknowledged write.
#[must_use]
pub fn response_counters(playback: &Playback, readings: &Readings) -> Vec<ResponseCounter> {
    let (all, seen) = (playback.trace_index().operations(), playback.records_at_cursor());
    let begun = &all[..all.partition_point(|op_span| op_span.record.0 < seen)];
    let (mut reads, mut changes, mut refused, mut unknown) = (0, 0, 0, 0);
    for op_span in begun {
        match op_span.ended.as_ref().filter(|(point, _)| point.record.0 < seen).map(|(_, outcome)| outcome) {
            Some(Outcome::Ok { .. }) if op_span.operation.update.is_read() => reads += 1,
            Some(Outcome::Ok { .. }) => changes += 1,
            Some(Outcome::Failed(_)) => refused += 1,
            Some(Outcome::Unknown) => unknown += 1,
            None => {}
        }
    }
    let broken = readings
        .violations
        .lost_writes
        .iter()
        .chain(readings.convergence.iter().flat_map(|replicas| &replicas.lost_writes));
    let (undone, lost): (Vec<LossKind>, Vec<LossKind>) =
        broken.map(|loss| loss.kind).partition(|fate| *fate == LossKind::Undone);
    let answers = reads + changes;
    let tally =
        |count: usize, word: &'static str, status: ResponseStatus| ResponseCounter { count, label: word, status };
    let has_lost = !lost.is_empty() || (changes > 0 && undone.is_empty());
    [
        (answers > 0, tally(answers, if answers == 1 { "answer" } else { "answers" }, ResponseStatus::Ok)),
        (refused > 0, tally(refused, "refused", ResponseStatus::Rejected)),
        (unknown > 0, tally(unknown, "without an answer", ResponseStatus::Unknown)),
        (reads > 0, tally(readings.stale_reads.len(), "old", ResponseStatus::Stale)),
        (!undone.is_empty(), tally(undone.len(), "undone", ResponseStatus::Lost)),
        (has_lost, tally(lost.len(), if lost.is_empty() { "lost, so far" } else { "lost" }, ResponseStatus::Lost)),
    ]
    .into_iter()
    .filter_map(|(says, tally)| says.then_some(tally))
    .collect()
}
