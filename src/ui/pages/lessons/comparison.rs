//! The two runs of a comparison step (`StepKind::Twin`), side by side on one clock. They play to the event where they
//! diverge, and then to the end of both. Owns where they stop; the clock belongs to `RunState`.

use leptos::prelude::*;
use netsplit_session::lesson::StepKind;
use netsplit_session::session::walk::{self, LessonCursor, StepProgress};
use netsplit_sim::base::SimTime;
use netsplit_view::playback::decisive_moment::first_effect;

use super::state::{LessonPlayer, StepPhase};
use crate::ui::kit::time_labels;
use crate::ui::playground::run_state::{ComparisonRun, PlaybackStatus};

/// When the two simulation runs that a lesson step compares first differ, and how.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct StepDivergence {
    pub(super) at: SimTime,
    /// What happens then in each run.
    pub(super) description: String,
}

impl LessonPlayer {
    /// Shows the two runs of a comparison step side by side, from the earlier of their start times. `place` is the
    /// lesson state that holds them.
    pub(super) fn show_pair(self, place: &LessonCursor) {
        let [one, other] = place.sides.as_slice() else { return };
        let run_state = self.run_state;
        let labels = self.with_step(place.step, |step| match &step.kind {
            StepKind::Twin { first, second, .. } => Some((first.label.clone(), second.label.clone())),
            _ => None,
        });
        let Some((own, difference)) = labels else { return };
        let start = one.since.moment.time.min(other.since.moment.time);
        let begin = |side: &walk::SideRun| {
            let mut run = side.session.clone();
            if run.now().time > start {
                run.seek(start);
            }
            run
        };
        self.divergence.set(self.find_divergence(start));
        self.has_diverged.set(false);
        run_state.guided.highlights_result.set(false);
        let comparison = run_state.new_comparison();
        comparison.load_inline(begin(other), other.since.records);
        self.show_run(begin(one), None, one.since.records);
        run_state.update(|playback| playback.stop_at(self.next_pair_stop()));
        let lesson = Some(start);
        run_state.set_comparison(Some(ComparisonRun {
            run_state: comparison,
            main_label: Some(own),
            label: Some(difference),
            lesson_start: lesson,
            stores: None,
            remedy: None,
        }));
    }

    /// The time at which the two compared runs next pause: where they diverge, then the end of the later one.
    pub(super) fn next_pair_stop(self) -> Option<SimTime> {
        let end = self.end_time(0).max(self.end_time(1))?;
        let parting = self.divergence.get_untracked().map(|parting| parting.at);
        Some(parting.filter(|at| *at < end && !self.has_diverged.get_untracked()).unwrap_or(end))
    }

    /// Whether both runs have stopped where they diverge, with their ends still to come.
    pub(super) fn is_at_divergence(self) -> bool {
        self.has_diverged.get() && self.divergence.read().is_some()
    }

    /// Resumes the two runs that a step compares, or restarts the step if they are at their end.
    pub(super) fn play_pair(self) {
        let is_at_end =
            self.end_time(0).max(self.end_time(1)).is_some_and(|end| self.run_state.status.get_untracked().time >= end);
        if is_at_end {
            self.restart_step();
        } else {
            self.play();
        }
    }

    /// Skips the two compared runs ahead to where they diverge or, after that, to their end.
    pub(super) fn skip_pair(self) {
        let Some(stop) = self.next_pair_stop() else { return };
        self.phase.set(StepPhase::Running);
        self.run_state.update(|playback| {
            playback.pause();
            playback.seek(stop);
        });
        self.check_progress(self.run_state.status.get_untracked());
    }

    /// Follows the playback of two compared runs: marks each as watched at its end, pauses where they diverge, and
    /// completes the step when both are over.
    pub(super) fn check_pair_progress(self, clock: PlaybackStatus, phase: &StepPhase) {
        let step = self.current_step.get_untracked();
        for side in [0, 1] {
            if self.end_time(side).is_some_and(|end| clock.time >= end) && !self.was_watched(side) {
                let is_as_meant = self.side_ended_as_intended(side);
                self.watched.update(|watched| {
                    watched.insert((step, side), is_as_meant);
                });
            }
        }
        let is_at_stop = self.next_pair_stop().is_some_and(|stop| clock.time >= stop);
        let is_at_end = self.end_time(0).max(self.end_time(1)).is_some_and(|end| clock.time >= end);
        if is_at_end {
            self.run_state.pause();
            self.settle_prediction();
            self.complete_step();
        } else if is_at_stop {
            self.has_diverged.set(true);
            self.phase.set(StepPhase::Ready);
            let words = self.divergence.get_untracked().map(|parting| parting.description);
            self.run_state.announce_summary(words.unwrap_or_default());
            let end = self.next_pair_stop();
            self.run_state.update(|playback| {
                playback.pause();
                playback.stop_at(end);
            });
        } else if clock.is_playing && *phase == StepPhase::Ready {
            self.phase.set(StepPhase::Running);
        }
    }

    /// Whether one of the two compared runs (`side` 0 or 1) reached the end condition that the lesson gives it.
    fn side_ended_as_intended(self, side: usize) -> bool {
        let lesson = self.lesson();
        let until = walk::end_condition(&lesson.steps[self.current_step.get_untracked()], side);
        self.runs.with_value(|keep| {
            let side = keep.end.as_ref().and_then(|end| end.sides.get(side));
            side.zip(until).is_some_and(|(side, until)| {
                walk::progress(&until, &side.session, &side.since) == StepProgress::Reached
            })
        })
    }

    /// Finds the first trace record in which the two compared runs differ. `None` if they differ from `start`, when the
    /// learner starts watching, since that is just the setting or action that the step is about.
    fn find_divergence(self, start: SimTime) -> Option<StepDivergence> {
        self.runs.with_value(|keep| {
            let [one, other] = keep.end.as_ref()?.sides.as_slice() else { return None };
            let (first, second) = (one.session.cluster(), other.session.cluster());
            let parting = first.first_difference(second)?;
            let at = parting.first.into_iter().chain(parting.second).min().filter(|at| *at > start)?;
            // What a run does later is not where they diverge.
            let tell = |cluster, when| {
                let moment = first_effect(cluster, parting.record).filter(|_| when == Some(at));
                moment.map(|moment| moment.description)
            };
            let then = match (tell(first, parting.first), tell(second, parting.second)) {
                (Some(one), Some(other)) if one == other => format!("Then one message differs: {one}."),
                (Some(one), Some(other)) => format!("Then, in the first run: {one}. In the second run: {other}."),
                (Some(one), None) => format!("Then, only in the first run: {one}."),
                (None, Some(other)) => format!("Then, only in the second run: {other}."),
                (None, None) => String::new(),
            };
            Some(StepDivergence { at, description: format!("The same until {}. {then}", time_labels::format_time(at)) })
        })
    }
}
