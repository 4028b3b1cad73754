//! The captions of a whole run in the order in which a user would see them during playback. Tests read them.

use netsplit_check::InvariantBroken;
use netsplit_sim::base::SimTime;

use super::display_time::{Captioner, Line};
use super::{Caption, candidates};
use crate::chronicle::Chronicle;
use crate::describe::Names;
use crate::pace::{Pace, ScreenTime};

/// The captions of a run that is played at `pace` until a given time. Records before `tells_from` are not captioned.
#[must_use]
pub fn script(
    chronicle: &Chronicle,
    names: &Names<'_>,
    broken: &[InvariantBroken],
    pace: &Pace,
    (tells_from, until): (u64, SimTime),
) -> Vec<Line> {
    let mut told = Told::default();
    let (_, through) = pace.planned_through();
    let last = until.min(through);
    let is_new = |it: &Caption| it.record.is_none_or(|record| record.0 >= tells_from);
    let is_due = |it: &Caption| it.at >= pace.from() && it.at <= last && is_new(it);
    for caption in candidates(chronicle, names, broken).into_iter().filter(is_due) {
        let now = pace.screen_at(caption.at);
        told.pass(now);
        told.captioner.offer(caption, now);
        told.note();
    }
    let end = pace.screen_at(last);
    told.pass(end);
    told.captioner.settle(last, end);
    told.note();
    told.lines
}

#[derive(Default)]
struct Told {
    captioner: Captioner,
    lines: Vec<Line>,
}

impl Told {
    /// Advances screen time to each change of caption in turn.
    fn pass(&mut self, now: ScreenTime) {
        while let Some(due) = self.captioner.due().filter(|due| *due < now) {
            self.captioner.tick(due);
            self.note();
        }
    }

    /// Records the shown caption. A caption that was replaced at the very moment it appeared was never seen.
    fn note(&mut self) {
        let Some(line) = self.captioner.line().filter(|line| self.lines.last() != Some(*line)) else { return };
        if self.lines.last().is_some_and(|last| last.since == line.since) {
            self.lines.pop();
        }
        self.lines.push(line.clone());
    }
}
