//! The transcript of a run: all captions in the order in which a user would see them during playback. Used by tests.

use netsplit_check::InvariantViolation;
use netsplit_sim::base::SimTime;

use super::display_time::{CaptionScheduler, TimedCaption};
use super::{Caption, candidates};
use crate::playback::pace::{Pace, ScreenTime};
use crate::text::describe::Names;
use crate::trace::index::TraceIndex;

/// The captions shown when a run is played at `pace` until a given time. Records before `caption_from` are not
/// captioned.
#[must_use]
pub fn transcript(
    trace_index: &TraceIndex,
    names: &Names<'_>,
    broken: &[InvariantViolation],
    pace: &Pace,
    (caption_from, until): (u64, SimTime),
) -> Vec<TimedCaption> {
    let mut recorder = TranscriptRecorder::default();
    let (_, through) = pace.planned_through();
    let last = until.min(through);
    let is_new = |it: &Caption| it.record.is_none_or(|record| record.0 >= caption_from);
    let is_due = |it: &Caption| it.at >= pace.start() && it.at <= last && is_new(it);
    for caption in candidates(trace_index, names, broken).into_iter().filter(is_due) {
        let now = pace.screen_at(caption.at);
        recorder.advance_to(now);
        recorder.scheduler.offer(caption, now);
        recorder.record_shown();
    }
    let end = pace.screen_at(last);
    recorder.advance_to(end);
    recorder.scheduler.on_stop(last, end);
    recorder.record_shown();
    recorder.lines
}

/// Drives a caption scheduler and records every caption that it shows.
#[derive(Default)]
struct TranscriptRecorder {
    scheduler: CaptionScheduler,
    lines: Vec<TimedCaption>,
}

impl TranscriptRecorder {
    /// Advances screen time to each change of caption in turn.
    fn advance_to(&mut self, now: ScreenTime) {
        while let Some(due) = self.scheduler.next_change_at().filter(|due| *due < now) {
            self.scheduler.tick(due);
            self.record_shown();
        }
    }

    /// Records the shown caption. A caption that was replaced at the very moment it appeared was never seen.
    fn record_shown(&mut self) {
        let Some(line) = self.scheduler.shown_with_time().filter(|line| self.lines.last() != Some(*line)) else {
            return;
        };
        if self.lines.last().is_some_and(|last| last.since == line.since) {
            self.lines.pop();
        }
        self.lines.push(line.clone());
    }
}
