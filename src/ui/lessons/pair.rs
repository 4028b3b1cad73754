//! The two runs of a twin step, side by side on one clock. They play to the event in which they diverge, then to the end of both.
//! Owns where they stop; the clock is the laboratory's.

use leptos::prelude::*;
use netsplit_session::lesson::StepKind;
use netsplit_session::session::walk::{self, Place, Progress};
use netsplit_sim::base::SimTime;
use netsplit_view::decisive::outcome;

use super::state::{Course, Phase};
use crate::ui::lab::{Clock, Twin};
use crate::ui::time_labels;

/// Where the two runs of a step diverge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Parting {
    pub(super) at: SimTime,
    /// What happens then in each run.
    pub(super) words: String,
}

impl Course {
    /// Shows the two runs of a twin step side by side, from the earlier of their beginnings.
    pub(super) fn show_pair(self, place: &Place) {
        let [one, other] = place.sides.as_slice() else { return };
        let lab = self.lab;
        let labels = self.with_step(place.step, |step| match &step.kind {
            StepKind::Twin { first, second, .. } => Some((first.label.clone(), second.label.clone())),
            _ => None,
        });
        let Some((own, difference)) = labels else { return };
        let start = one.since.moment.time.min(other.since.moment.time);
        let begin = |side: &walk::Side| {
            let mut run = side.session.clone();
            if run.now().time > start {
                run.seek(start);
            }
            run
        };
        self.parting.set(self.find_parting(start));
        self.has_parted.set(false);
        let twin = lab.beside();
        twin.show(begin(other), other.since.records);
        self.show_run(begin(one), None, one.since.records);
        lab.change(|playback| playback.stop_at(self.stop_of_pair()));
        let lesson = Some(start);
        lab.set_twin(Some(Twin {
            lab: twin,
            own: Some(format!("First: {own}")),
            difference: Some(format!("Second: {difference}")),
            lesson,
            stores: None,
            remedy: None,
        }));
    }

    /// The next stop of both runs: where they diverge, then the end of the later one.
    pub(super) fn stop_of_pair(self) -> Option<SimTime> {
        let end = self.end_of(0).max(self.end_of(1))?;
        let parting = self.parting.get_untracked().map(|parting| parting.at);
        Some(parting.filter(|at| *at < end && !self.has_parted.get_untracked()).unwrap_or(end))
    }

    /// Whether both runs have stopped where they diverge, with their ends still to come.
    pub(super) fn is_at_parting(self) -> bool {
        self.has_parted.get() && self.parting.read().is_some()
    }

    /// Plays both runs on, or again if they are at their end.
    pub(super) fn play_pair(self) {
        let is_at_end =
            self.end_of(0).max(self.end_of(1)).is_some_and(|end| self.lab.clock.get_untracked().time >= end);
        if is_at_end {
            self.again();
        } else {
            self.play();
        }
    }

    /// Skips to the next stop of both runs.
    pub(super) fn skip_pair(self) {
        let Some(stop) = self.stop_of_pair() else { return };
        self.phase.set(Phase::Running);
        self.lab.change(|playback| {
            playback.pause();
            playback.seek(stop);
        });
        self.look(self.lab.clock.get_untracked());
    }

    /// Checks how far both runs are.
    pub(super) fn look_at_pair(self, clock: Clock, phase: &Phase) {
        let step = self.here.get_untracked();
        for side in [0, 1] {
            if self.end_of(side).is_some_and(|end| clock.time >= end) && !self.was_watched(side) {
                let is_as_meant = self.is_pair_as_meant(side);
                self.watched.update(|watched| {
                    watched.insert((step, side), is_as_meant);
                });
            }
        }
        let is_at_stop = self.stop_of_pair().is_some_and(|stop| clock.time >= stop);
        let is_at_end = self.end_of(0).max(self.end_of(1)).is_some_and(|end| clock.time >= end);
        if is_at_end {
            self.lab.pause();
            self.bear_out();
            self.finish();
        } else if is_at_stop {
            self.has_parted.set(true);
            self.phase.set(Phase::Ready);
            let words = self.parting.get_untracked().map(|parting| parting.words);
            self.lab.spoken.set(words.unwrap_or_default());
            let end = self.stop_of_pair();
            self.lab.change(|playback| {
                playback.pause();
                playback.stop_at(end);
            });
        } else if clock.is_playing && *phase == Phase::Ready {
            self.phase.set(Phase::Running);
        }
    }

    fn is_pair_as_meant(self, side: usize) -> bool {
        let lesson = self.lesson();
        let until = walk::until(&lesson.steps[self.here.get_untracked()], side);
        self.keep.with_value(|keep| {
            let side = keep.end.as_ref().and_then(|end| end.sides.get(side));
            side.zip(until)
                .is_some_and(|(side, until)| walk::progress(&until, &side.session, &side.since) == Progress::Reached)
        })
    }

    /// Finds the first record in which the two runs differ. None if they differ as soon as the learner begins to watch: that is
    /// the setting or the deed which the step is about.
    fn find_parting(self, start: SimTime) -> Option<Parting> {
        self.keep.with_value(|keep| {
            let [one, other] = keep.end.as_ref()?.sides.as_slice() else { return None };
            let (first, second) = (one.session.cluster(), other.session.cluster());
            let parting = first.first_difference(second)?;
            let at = parting.first.into_iter().chain(parting.second).min().filter(|at| *at > start)?;
            // What a run does later is not where they diverge.
            let tell = |cluster, when| {
                let moment = outcome(cluster, parting.record).filter(|_| when == Some(at));
                moment.map(|moment| moment.words)
            };
            let then = match (tell(first, parting.first), tell(second, parting.second)) {
                (Some(one), Some(other)) if one == other => format!("Then one message differs: {one}."),
                (Some(one), Some(other)) => format!("Then, in the first run: {one}. In the second run: {other}."),
                (Some(one), None) => format!("Then, only in the first run: {one}."),
                (None, Some(other)) => format!("Then, only in the second run: {other}."),
                (None, None) => String::new(),
            };
            Some(Parting { at, words: format!("The same until {}. {then}", time_labels::seconds(at)) })
        })
    }
}
