//! The runs of a step while the learner watches: played to their end, skipped, changed by the learner, or played until a goal is
//! reached.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::lessons::goal;
use netsplit_session::lesson::{LessonStep, StepKeyword, StepKind, Stop, Tool, WaitUntil};
use netsplit_session::session::walk::{self, EntryPoint, LessonCursor, StepProgress};
use netsplit_session::session::{BranchId, Session};
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::{Action, Command};
use netsplit_view::playback::progress_counts;

use super::compute::{EVENTS_PER_CHECK, StepRequest};
use super::state::{LessonPlayer, StepPhase};
use crate::ui::kit::prefs;
use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::playground::run_state::PlaybackStatus;

impl LessonPlayer {
    /// Shows a run that plays no further than `end`. Without an end, it stays paused unless its step lets time pass. Captions
    /// leave out what was recorded before `tells_from`. A goal is checked after every event.
    pub(super) fn show_run(self, run: Session, end: Option<SimTime>, tells_from: u64) {
        if let Some(runs) = self.under_load {
            return runs.show(run, &self.lesson().steps[self.current_step.get_untracked()]);
        }
        let run_state = self.run_state;
        let lets_play = self.with_step(self.current_step.get_untracked(), |step| match &step.kind {
            StepKind::Goal { .. } => step.allow.contains(&Tool::Play),
            StepKind::Explore => true,
            _ => false,
        });
        let last = end.or((!lets_play).then_some(run.now().time));
        run_state.guided.undo_floor.set(run.applied());
        self.runs.update_value(|keep| keep.command_version = Some(command_version(&run)));
        let (goal, stop) = (self.goal(), self.stop());
        run_state.load_inline(run, tells_from);
        run_state.update(|playback| {
            playback.stop_at(last);
            playback.stop_when(goal);
            if stop.is_some() {
                playback.play_up_to(stop);
            }
        });
    }

    /// The stop up to which the current step replays a recorded run, if it does.
    pub(super) fn stop(self) -> Option<Stop> {
        self.with_step(self.current_step.get_untracked(), LessonStep::stop)
    }

    /// Whether everything up to the step's stop has happened. Its time alone doesn't tell, since two stops can share one.
    fn is_at_stop(self) -> bool {
        let end = self.runs.with_value(|keep| keep.end.as_ref().map(|end| progress_counts(end.shown())));
        self.stop().is_none() || self.run_state.with_playback(|playback| progress_counts(playback.session())) >= end
    }

    /// The condition that the learner must bring about in this step, and where the run was when it began. `None` if the
    /// step has no goal.
    fn goal(self) -> Option<(WaitUntil, EntryPoint)> {
        let since = self.runs.with_value(|keep| keep.start.as_ref().map(LessonCursor::since))?;
        self.with_step(self.current_step.get_untracked(), |step| match step.kind {
            StepKind::Goal { .. } => walk::end_condition(step, 0),
            _ => None,
        })
        .map(|until| (until, since))
    }

    /// The index of the first trace record that the current step's captions describe.
    fn first_captioned_record(self) -> u64 {
        self.runs.with_value(|keep| keep.start.as_ref().map_or(0, |place| place.since().records))
    }

    /// When one of the current step's runs ends. `side` is 1 for the second run of a pair.
    pub(super) fn end_time(self, side: usize) -> Option<SimTime> {
        self.runs.with_value(|keep| {
            let end = keep.end.as_ref()?;
            let run = end.sides.get(side).map_or(&end.trunk, |side| &side.session);
            Some(run.now().time)
        })
    }

    /// Plays the run that is shown.
    pub(super) fn play(self) {
        self.phase.set(StepPhase::Running);
        self.run_state.guided.cued_tool.set(None);
        self.run_state.play();
    }

    /// Skips to the end of the run that is shown.
    pub(super) fn skip(self) {
        if let Some(runs) = self.under_load {
            return runs.skip(self);
        }
        let run = self.runs.with_value(|keep| keep.end.as_ref().map(|end| end.shown().clone()));
        let Some(run) = run else { return };
        self.run_state.guided.cued_tool.set(None);
        let end = run.now().time;
        self.show_run(run, Some(end), self.first_captioned_record());
        self.phase.set(StepPhase::Running);
        self.check_progress(self.run_state.status.get_untracked());
    }

    /// Computes and plays the run with index `option`, in a step where the learner picks among runs with different
    /// settings.
    pub(super) fn choose(self, option: usize) {
        self.choose_then(option, move || self.play());
    }

    /// Computes and shows the run with index `option` among the step's alternatives, then calls `then`.
    pub(super) fn choose_then(self, option: usize, then: impl FnOnce() + 'static) {
        let place =
            self.runs.with_value(|keep| keep.entry_states.get(self.current_step.get_untracked()).cloned().flatten());
        let Some(place) = place else { return };
        self.run_state.pause();
        self.deciding_moment.set(None);
        self.run_state
            .guided
            .highlights
            .set(self.with_step(self.current_step.get_untracked(), |step| step.view.highlight.clone()));
        self.shown_option.set(Some(option));
        self.compute(StepRequest::Choose(option, place), move |computed| {
            let run = computed.start.shown().clone();
            self.is_changed.set(false);
            self.runs.update_value(|keep| {
                keep.start = Some(computed.start);
                keep.end = computed.end;
            });
            self.show_run(run, self.end_time(0), self.first_captioned_record());
            self.open_option(option);
            then();
        });
    }

    /// Lets the learner play the chosen run, which is now on the stage.
    fn open_option(self, option: usize) {
        self.phase.set(StepPhase::Ready);
        let allowed = self.with_step(self.current_step.get_untracked(), |step| self.allowed_tools(step));
        self.run_state.guided.allowed_tools.set(Some(allowed));
        self.set_share_query(self.current_step.get_untracked(), Some(option));
    }

    /// Plays the author's solution to the current step's goal, from the start of the step.
    pub(super) fn show_solution(self) {
        let place =
            self.runs.with_value(|keep| keep.entry_states.get(self.current_step.get_untracked()).cloned().flatten());
        let Some(place) = place else { return };
        self.run_state.pause();
        self.record_help(0, true);
        if let Some(runs) = self.under_load {
            let step = &self.lesson().steps[place.step];
            runs.show(place.trunk, step);
            runs.apply_solution(step);
            return self.play();
        }
        self.compute(StepRequest::Solve(place), move |computed| {
            let Some(end) = computed.end else { return };
            let since = computed.start.since();
            let last = end.trunk.now().time;
            let takes_time = last > since.moment.time;
            let run =
                if takes_time { end.trunk.fork_at(since.applied, since.moment.time, true) } else { end.trunk.clone() };
            self.runs.update_value(|keep| keep.end = Some(end));
            self.show_run(run, Some(last), since.records);
            self.phase.set(StepPhase::Running);
            self.run_state.guided.undo_floor.set(since.applied);
            if takes_time {
                self.play();
            } else {
                self.check_progress(self.run_state.status.get_untracked());
            }
        });
    }

    /// Updates whether the current lesson step is ready, running or done. Runs after every change of
    /// `RunState::status`, which includes playback and every user action.
    pub(super) fn check_progress(self, clock: PlaybackStatus) {
        if let Some(runs) = self.under_load {
            return runs.check_progress(self);
        }
        let phase = self.phase.get_untracked();
        if self.is_exploring.get_untracked()
            || self.with_step(self.current_step.get_untracked(), |step| step.kind.word() == StepKeyword::Explore)
        {
            return self.play_after_intervention();
        }
        if !matches!(phase, StepPhase::Ready | StepPhase::Running) {
            return;
        }
        match self.with_step(self.current_step.get_untracked(), |step| step.kind.word()) {
            StepKeyword::Goal => self.check_goal_progress(),
            StepKeyword::Run | StepKeyword::Vary => self.check_run_progress(clock, &phase),
            StepKeyword::Twin => self.check_pair_progress(clock, &phase),
            _ => {}
        }
    }

    /// In free exploration, resumes playback after an intervention. An undo doesn't count as one.
    fn play_after_intervention(self) {
        let now = self.run_state.with_playback(|playback| command_version(playback.session()));
        let before = self.runs.try_update_value(|keep| std::mem::replace(&mut keep.command_version, now)).flatten();
        let is_deed = before.zip(now).is_some_and(|(before, now)| now.0 != before.0 || now.1 > before.1);
        if is_deed && !prefs::prefers_reduced_motion() {
            self.run_state.play();
        }
    }

    /// Completes the step if the learner has reached its goal. Otherwise, after a new action, says what is missing and
    /// plays on if that helps.
    fn check_goal_progress(self) {
        let (lesson, step) = (self.lesson(), self.current_step.get_untracked());
        let Some(since) = self.runs.with_value(|keep| keep.start.as_ref().map(LessonCursor::since)) else { return };
        let reached = self.run_state.with_playback(|playback| {
            let run = playback.session();
            walk::is_reached(&lesson.steps[step], 0, run, &since).then(|| run.clone())
        });
        if let Some(run) = reached.flatten() {
            self.record_goal_reached(&run);
            // What follows the goal may be what the next question asks about.
            let end = self.open_question.get_untracked().map(|_| run.now().time);
            self.runs.update_value(|keep| keep.at_goal = Some(run));
            self.run_state.update(|playback| {
                playback.pause();
                playback.stop_when(None);
                if end.is_some() {
                    playback.stop_at(end);
                }
            });
            self.complete_step();
        } else if self.run_state.with_playback(|playback| command_version(playback.session()))
            != self.runs.with_value(|keep| keep.command_version)
        {
            let goal = match &lesson.steps[step].kind {
                StepKind::Goal { reach, .. } => Some(reach),
                _ => None,
            };
            let missing = self.run_state.with_playback(|playback| goal::unmet_goal_hint(goal?, playback.session()));
            self.goal_feedback.set(missing.flatten());
            self.play_towards_goal();
        }
    }

    /// Called after an action towards a goal. Plays on if waiting is enough to reach the goal, or if the action was a
    /// request that needs its response. Under reduced motion, a reachable goal is shown immediately.
    fn play_towards_goal(self) {
        let Some(mut run) = self.run_state.with_playback(|playback| playback.session().clone()) else { return };
        let plan = command_version(&run);
        self.runs.update_value(|keep| keep.command_version = Some(plan));
        let step = self.current_step.get_untracked();
        let limit = self.with_step(step, |step| match step.kind {
            StepKind::Goal { limit, .. } if step.allow.contains(&Tool::Play) => Some(limit),
            _ => None,
        });
        let Some((limit, (until, since))) = limit.zip(self.goal()) else { return };
        let last = run.applied().checked_sub(1).and_then(|last| run.active_branch().commands().get(last));
        let has_asked = matches!(last, Some((_, Action::Command(Command::Invoke { .. }))));
        run.forget_ahead();
        let limit = run.now().time.since(since.moment.time) + limit;
        let until = WaitUntil { limit, ..until };
        spawn_local(async move {
            let mut slice = TimeSlice::start();
            let progress = loop {
                match walk::play(&mut run, &until, &since, SimTime(u64::MAX), EVENTS_PER_CHECK) {
                    (true, progress) => break progress,
                    (false, _) if slice.is_over() => slice.yield_now().await,
                    (false, _) => {}
                }
            };
            let is_still_there = self.current_step.try_get_untracked() == Some(step)
                && self.phase.get_untracked() == StepPhase::Ready
                && self.run_state.with_playback(|playback| command_version(playback.session())) == Some(plan)
                && !self.run_state.status.get_untracked().is_playing;
            if !is_still_there || progress != StepProgress::Reached && !has_asked {
                return;
            }
            if progress == StepProgress::Reached && prefs::prefers_reduced_motion() {
                self.run_state.update(|playback| playback.replace(run));
            } else {
                self.run_state.play();
            }
        });
    }

    /// Follows the playback of a step's run: recomputes it if the learner intervened, or marks it as running or
    /// finished.
    fn check_run_progress(self, clock: PlaybackStatus, phase: &StepPhase) {
        let plan = self.run_state.with_playback(|playback| command_version(playback.session()));
        if plan != self.runs.with_value(|keep| keep.command_version) {
            self.recompute_after_intervention(clock);
            return;
        }
        match self.end_time(0) {
            Some(end) if clock.time >= end && self.is_at_stop() => self.on_run_finished(),
            Some(_) if clock.is_playing && *phase == StepPhase::Ready => self.phase.set(StepPhase::Running),
            Some(_) | None => {}
        }
    }

    /// The learner has intervened in a run. The rest of its script still follows, but the run may end differently, so compute it
    /// again.
    fn recompute_after_intervention(self, clock: PlaybackStatus) {
        let Some(run) = self.run_state.with_playback(|playback| playback.session().clone()) else { return };
        let plan = command_version(&run);
        self.runs.update_value(|keep| keep.command_version = Some(plan));
        self.is_changed.set(true);
        let Some(mut place) = self.runs.with_value(|keep| keep.start.clone()) else { return };
        *place.shown_mut() = run;
        self.run_state.pause();
        self.compute(StepRequest::Resume(place), move |computed| {
            let now = self.run_state.with_playback(|playback| command_version(playback.session()));
            if now != Some(plan) {
                // The learner has intervened again meanwhile.
                self.recompute_after_intervention(clock);
                return;
            }
            let run = computed.start.shown().clone();
            self.is_changed.set(self.differs_from_authored(&run));
            self.runs.update_value(|keep| {
                keep.command_version = Some(command_version(&run));
                keep.end = computed.end;
            });
            let end = self.end_time(0);
            self.run_state.update(|playback| {
                playback.replace(run);
                playback.stop_at(end);
            });
            self.phase.set(StepPhase::Ready);
            if clock.is_playing {
                self.play();
            }
        });
    }

    /// Whether a run has other commands than the lesson's own run.
    pub(super) fn differs_from_authored(self, run: &Session) -> bool {
        self.runs.with_value(|keep| {
            let own = keep.start.as_ref().map(|place| place.shown().active_branch().commands());
            own != Some(run.active_branch().commands())
        })
    }

    /// Takes back everything that the learner has done to a run: shows the lesson's own run, at the same time.
    pub(super) fn revert_changes(self) {
        let Some(place) = self.runs.with_value(|keep| keep.start.clone()) else { return };
        let time = self.run_state.status.get_untracked().time;
        self.run_state.pause();
        self.compute(StepRequest::Solve(place), move |computed| {
            let run = computed.start.shown().clone();
            self.is_changed.set(false);
            self.runs.update_value(|keep| keep.end = computed.end);
            let end = self.end_time(0);
            self.show_run(run, end, self.first_captioned_record());
            if self.run_state.status.get_untracked().time < time {
                self.run_state.update(|playback| playback.seek(time.min(end.unwrap_or(time))));
            }
            self.phase.set(StepPhase::Ready);
        });
    }

    /// Whether the current step's run with this index has been watched to its end.
    pub(super) fn was_watched(self, side: usize) -> bool {
        self.watched.read_untracked().contains_key(&(self.current_step.get_untracked(), side))
    }

    /// Judges any prediction, and completes the step, when its run has played to the end.
    fn on_run_finished(self) {
        self.settle_prediction();
        self.finish_run(self.ended_as_intended());
    }

    /// Completes the step whose run has ended, and notes whether it ended as its author intended.
    pub(super) fn finish_run(self, is_as_meant: bool) {
        let (step, shown) = (self.current_step.get_untracked(), self.shown_option.get_untracked());
        match shown {
            Some(option) => self.watched.update(|watched| {
                watched.insert((step, option), is_as_meant);
            }),
            None => self.ended_unexpectedly.set(!is_as_meant),
        }
        self.complete_step();
        self.reveal();
        if !is_as_meant {
            self.run_state.announcement.set(super::steps::CHANGED_RUN_TEXT.to_owned());
        }
    }

    /// Whether the run ended as the lesson intends.
    fn ended_as_intended(self) -> bool {
        let (lesson, step) = (self.lesson(), self.current_step.get_untracked());
        let option = self.shown_option.get_untracked().unwrap_or(0);
        let until = walk::end_condition(&lesson.steps[step], option);
        self.runs.with_value(|keep| {
            keep.end
                .as_ref()
                .zip(until)
                .is_some_and(|(end, until)| walk::progress(&until, end.shown(), &end.since()) == StepProgress::Reached)
        })
    }

    /// Marks the step as done, stores that, and announces the step's text alternative to screen readers.
    pub(super) fn complete_step(self) {
        let step = self.current_step.get_untracked();
        self.phase.set(StepPhase::Done);
        self.run_state.guided.cued_tool.set(None);
        self.update_progress(|done| {
            done.completed_steps.insert(self.step_id(step));
        });
        self.run_state.announce_summary(self.with_step(step, |step| step.alt.clone()));
        self.highlight_evidence();
        self.note_retry();
    }

    /// Whether the stage is at the result that the step's `shown_by` is about. Tracked.
    pub(super) fn shows_result(self) -> bool {
        let is_own_run = !self.is_changed.get() && !self.is_exploring.get() && !self.ended_unexpectedly.get();
        // A step that compares is done on return, before any of its runs is on the stage.
        let is_chosen = |step: &LessonStep| step.kind.word() != StepKeyword::Vary || self.shown_option.get().is_some();
        let has_evidence = self.with_step(self.current_step.get(), |step| !step.shown_by.is_empty() && is_chosen(step));
        self.phase.get() == StepPhase::Done && is_own_run && has_evidence
    }

    /// Highlights the marks that show the step's result.
    fn highlight_evidence(self) {
        if !untrack(|| self.shows_result()) {
            return;
        }
        let marks = self.with_step(self.current_step.get_untracked(), LessonStep::closing_highlights);
        let beside = self.run_state.comparison.get_untracked().map(|comparison| comparison.run_state);
        self.run_state.guided.highlights_result.set(true);
        for run_state in beside.into_iter().chain([self.run_state]) {
            run_state.guided.highlights.set(marks.clone());
        }
    }

    /// Whether the current step shows two runs side by side.
    pub(super) fn is_comparison_step(self) -> bool {
        self.with_step(self.current_step.get_untracked(), |step| matches!(step.kind, StepKind::Twin { .. }))
    }
}

/// The branch of a run and its number of commands: if either changes, the learner has intervened.
pub(super) fn command_version(run: &Session) -> (BranchId, usize) {
    let branch = run.active_branch();
    (branch.id(), branch.commands().len())
}
