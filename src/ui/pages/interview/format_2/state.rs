//! The state of the panel and every change to it: the progress in the question, and the run on the stage.

use std::sync::Arc;

use leptos::html::H2;
use leptos::prelude::*;
use netsplit_interview::{Attempt, CountedRun, Interview, InterviewPhase, RunId};
use netsplit_session::lesson::Tool;

use crate::ui::kit::canvas_colours::matches_media;
use crate::ui::pages::interview::progress::Progress;
use crate::ui::pages::interview::storage;
use crate::ui::pages::lessons::scroll_text_to_top;
use crate::ui::playground::run_state::RunState;

/// The state of the interview page. It holds only handles, so it is `Copy`.
#[derive(Clone, Copy)]
pub(super) struct InterviewState {
    pub(super) run_state: RunState,
    progress: Progress,
    /// The candidate's choices, grades and position in the question.
    pub(super) attempt: RwSignal<Attempt>,
    /// The run on the stage.
    pub(super) shown_run: RwSignal<Option<RunId>>,
    /// Whether the run on the stage has yet to reach its end.
    pub(super) is_run_unfinished: RwSignal<bool>,
    /// The results of this question's runs that have been simulated so far.
    results_cache: StoredValue<Vec<(RunId, Arc<CountedRun>)>>,
    /// The page heading, which receives the focus after navigation.
    pub(super) heading: NodeRef<H2>,
}

/// The interview page's state, from the Leptos context. Panics outside that page.
pub(super) fn use_interview() -> InterviewState {
    expect_context::<InterviewState>()
}

impl InterviewState {
    /// Opens the question where the candidate left off, and marks each run as watched once it has played to its end.
    pub(super) fn new(run_state: RunState, progress: Progress) -> Self {
        let interview = Self {
            run_state,
            progress,
            attempt: progress.attempt,
            shown_run: RwSignal::new(None),
            is_run_unfinished: RwSignal::new(false),
            results_cache: StoredValue::new(Vec::new()),
            heading: NodeRef::new(),
        };
        Effect::new(move |_| {
            let now = run_state.status.get().time;
            let has_ended = |id: &RunId| {
                interview.is_run_unfinished.get_untracked() && now >= interview.run_results(*id).playback_range().1
            };
            if let Some(id) = interview.shown_run.get_untracked().filter(has_ended) {
                interview.is_run_unfinished.set(false);
                // A run shown by the model answer doesn't count as the candidate's own.
                if interview.part() != InterviewPhase::Model {
                    interview.update_attempt(|attempt| attempt.mark_seen(id));
                }
            }
        });
        let (part, task) = interview.attempt.with_untracked(|attempt| (attempt.part, attempt.task));
        interview.select_task(if interview.parts().contains(&part) { part } else { interview.parts()[0] }, Some(task));
        interview.follow_other_tabs();
        interview
    }

    pub(super) fn question(self) -> Arc<Interview> {
        self.progress.question()
    }

    /// The interview phase that is open, read without subscribing to changes.
    pub(super) fn part(self) -> InterviewPhase {
        self.attempt.read_untracked().part
    }

    /// The phases that the open question has: an exercise, for example, has no rubric.
    pub(super) fn parts(self) -> Vec<InterviewPhase> {
        let question = self.question();
        let has = |part: &InterviewPhase| match part {
            InterviewPhase::Design | InterviewPhase::Model => true,
            InterviewPhase::FollowUps => question.tasks.iter().any(|task| task.follows.is_some()),
            InterviewPhase::Ask | InterviewPhase::Grade | InterviewPhase::Keep => !question.is_exercise,
        };
        InterviewPhase::ALL.into_iter().filter(has).collect()
    }

    /// Changes the candidate's attempt at this question, and saves it.
    pub(super) fn update_attempt(self, change: impl FnOnce(&mut Attempt)) {
        self.progress.update(change);
    }

    /// Takes up what other tabs do in the open question, and shows the design that results.
    fn follow_other_tabs(self) {
        storage::follow_attempt(&self.question(), move || {
            let before = untrack(|| self.designed_run());
            self.progress.reload();
            if untrack(|| self.designed_run()) != before {
                self.show_design();
            }
        });
    }

    /// Goes to an interview phase, and to its first operation or follow-up.
    pub(super) fn go_to_part(self, part: InterviewPhase) {
        self.go_to(part, None);
    }

    /// Goes to an interview phase and to the operation or follow-up with index `task`, or else the first. Scrolls to
    /// the top and focuses the heading.
    pub(super) fn go_to(self, part: InterviewPhase, task: Option<usize>) {
        self.select_task(part, task);
        request_animation_frame(move || {
            scroll_text_to_top();
            if let Some(heading) = self.heading.get_untracked() {
                let _ = heading.focus();
            }
        });
    }

    /// Opens an interview phase at `task`, or at its first task if that one isn't in the phase, and shows the task's
    /// run.
    fn select_task(self, part: InterviewPhase, task: Option<usize>) {
        let question = self.question();
        self.update_attempt(|attempt| {
            // The follow-up that was open last may not apply to a different design.
            attempt.task = task.unwrap_or(0);
            let tasks = attempt.tasks(&question, part);
            (attempt.part, attempt.task) =
                (part, task.filter(|it| tasks.contains(it)).or(tasks.first().copied()).unwrap_or(0));
        });
        self.show_design();
    }

    /// Pauses playback and stops showing the current run.
    fn clear_stage(self) {
        self.run_state.pause();
        self.is_run_unfinished.set(false);
        self.shown_run.set(None);
    }

    /// The run that matches the current choices for the open task, once all of them are made. Tracked.
    pub(super) fn designed_run(self) -> Option<RunId> {
        let (attempt, question) = (self.attempt.read(), self.question());
        attempt.tasks(&question, attempt.part).contains(&attempt.task).then(|| attempt.run(&question, attempt.task))?
    }

    /// Shows the open task's run: at its end if it has been watched, otherwise at its start.
    fn show_design(self) {
        self.clear_stage();
        let task = self.attempt.read_untracked().task;
        match untrack(|| self.designed_run()) {
            Some(id) if self.attempt.read_untracked().seen.contains(&id) => self.show_run(id, true),
            Some(id) => self.show_run(id, false),
            // All designs have the same nodes and clients, so any run will do.
            None if matches!(self.part(), InterviewPhase::Design | InterviewPhase::FollowUps) => {
                self.show_run(RunId { task, run: 0 }, false)
            }
            None => {}
        }
    }

    /// Chooses an alternative for a design decision, both by index. If another design for this task has been watched,
    /// the new one plays immediately.
    pub(super) fn pick(self, decision: usize, alternative: usize) {
        self.update_attempt(|attempt| _ = attempt.picks.insert(decision, alternative));
        let has_before = |id: &RunId| self.attempt.read_untracked().previous_design(*id).is_some();
        match untrack(|| self.designed_run()).filter(has_before) {
            Some(id) => self.play(id),
            None => self.show_design(),
        }
    }

    /// Adopts the choices behind a run, and plays it.
    pub(super) fn play_design(self, id: RunId) {
        let question = self.question();
        let task = &question.tasks[id.task];
        self.update_attempt(|attempt| {
            attempt.picks.extend(task.decisions.iter().copied().zip(question.run(id).picks.iter().copied()));
            (attempt.part, attempt.task) =
                (if task.follows.is_some() { InterviewPhase::FollowUps } else { InterviewPhase::Design }, id.task);
        });
        self.play(id);
    }

    /// Simulates a run to its end and returns its results, cached per question.
    pub(super) fn run_results(self, id: RunId) -> Arc<CountedRun> {
        let known =
            self.results_cache.with_value(|all| all.iter().find(|(other, _)| *other == id).map(|(_, it)| it.clone()));
        known.unwrap_or_else(|| {
            let played = Arc::new(self.question().play(id));
            self.results_cache.update_value(|all| all.push((id, played.clone())));
            played
        })
    }

    /// Loads a run into the cluster diagram, paused at its start or, if `is_over`, at its end.
    fn show_run(self, id: RunId, is_over: bool) {
        let played = self.run_results(id);
        let (begins, ends) = played.playback_range();
        match played.start_session() {
            Ok(session) => {
                self.run_state.load_inline(session, 0);
                self.run_state.update(|playback| {
                    playback.seek(if is_over { ends } else { begins });
                    playback.set_schedule(played.parts(), Vec::new());
                    playback.stop_at(Some(ends));
                });
                self.shown_run.set(Some(id));
                self.is_run_unfinished.set(!is_over);
                // A run can't be played until its design is complete.
                let is_designed = self.part() == InterviewPhase::Model || untrack(|| self.designed_run()).is_some();
                self.run_state.guided.allowed_tools.set(Some(if is_designed {
                    vec![Tool::Play, Tool::Step]
                } else {
                    Vec::new()
                }));
            }
            Err(error) => self.run_state.notice.set(Some(format!("This run cannot be shown: {error}"))),
        }
    }

    /// Plays a run in the cluster diagram from its beginning.
    pub(super) fn play(self, id: RunId) {
        self.show_run(id, false);
        self.run_state.play();
        // On a phone the outcome is below the choices.
        request_animation_frame(|| {
            if let Ok(Some(outcomes)) = document().query_selector(".outcomes")
                && matches_media("(max-width: 47.99rem)")
            {
                outcomes.scroll_into_view();
            }
        });
    }

    /// Pauses the displayed run and seeks to its end.
    pub(super) fn skip_to_end(self) {
        let Some(id) = self.shown_run.get_untracked() else { return };
        self.run_state.pause();
        self.run_state.update(|playback| playback.seek(self.run_results(id).playback_range().1));
    }
}
