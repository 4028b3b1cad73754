//! The state of a lesson on the page: the current step, its phase, and the answers. `LessonPlayer` holds only handles,
//! so it is `Copy` and moves into every event handler. The runs live outside the reactive graph, in [`StepRuns`].

use std::collections::BTreeMap;
use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::{Lesson, LessonEntry, LessonStep};
use netsplit_session::session::homework::HomeworkFile;
use netsplit_session::session::walk::LessonCursor;
use netsplit_session::session::{BranchId, Session};
use netsplit_view::playback::pace::Speed;

use super::comparison::StepDivergence;
use super::load_stage::LoadStage;
use super::remote_control::LearnerActivity;
use super::retry::Retry;
use super::saved_progress::{self, LessonProgress};
use crate::ui::kit::url_parameters::Query;
use crate::ui::kit::{storage, time_slice};
use crate::ui::pages::embed::{Scene, use_scene};
use crate::ui::pages::walkthrough::LinkedWalkthrough;
use crate::ui::playground::run_state::RunState;

/// The phase of the current lesson step: being computed, ready, playing, done or failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum StepPhase {
    /// The run that leads to it is being computed.
    Computing,
    /// It is at its beginning.
    Ready,
    /// Its run is playing.
    Running,
    Done,
    /// It cannot be shown.
    Failed(String),
}

/// The simulation states that the lesson player keeps: where each step was entered, and the current step's start and
/// end.
#[derive(Default)]
pub(super) struct StepRuns {
    /// The state in which each visited step was entered, for going back.
    pub(super) entry_states: Vec<Option<LessonCursor>>,
    /// The state at the start of the step, or of the run chosen in it.
    pub(super) start: Option<LessonCursor>,
    /// The state at the end of the step's run, if it has one.
    pub(super) end: Option<LessonCursor>,
    /// The branch that is shown and its number of commands: if either differs, the learner has intervened.
    pub(super) command_version: Option<(BranchId, usize)>,
    /// The run at the time when the goal was reached.
    pub(super) at_goal: Option<Session>,
    /// The speed that the step asks for, if any.
    pub(super) speed: Option<Speed>,
}

/// The state of the lesson that is open, with the methods that move through it.
#[derive(Clone, Copy)]
pub(crate) struct LessonPlayer {
    pub(super) run_state: RunState,
    pub(super) lesson: StoredValue<Arc<Lesson>>,
    pub(super) runs: StoredValue<StepRuns, LocalStorage>,
    /// The stage of a lesson under load, which shows its runs in place of `run_state`.
    pub(super) under_load: Option<&'static dyn LoadStage>,
    /// Set if the lesson was built from the walkthrough in the address. It then has no id that could name it anywhere else.
    pub(super) linked: Option<LinkedWalkthrough>,
    pub(super) is_slide: bool,
    /// Set if only one question is being tried again.
    pub(super) retry: StoredValue<Option<Retry>>,
    /// The current step, from 0.
    pub(super) current_step: RwSignal<usize>,
    pub(super) phase: RwSignal<StepPhase>,
    /// The progress in this lesson, as it is stored.
    pub(super) progress: RwSignal<LessonProgress>,
    /// The observations that were tried in this visit, as step and choice.
    pub(super) tried_choices: RwSignal<Vec<(usize, usize)>>,
    /// Which run of a vary step is shown.
    pub(super) shown_option: RwSignal<Option<usize>>,
    /// The runs of vary and comparison steps that were watched to the end, keyed by step and run, with whether each
    /// ended as intended.
    pub(super) watched: RwSignal<BTreeMap<(usize, usize), bool>>,
    /// For each prediction step, the choice that the deciding run bore out; `None` if it matched no choice.
    pub(super) actual_answers: RwSignal<BTreeMap<usize, Option<usize>>>,
    /// Whether the step's run has ended differently than its text says.
    pub(super) ended_unexpectedly: RwSignal<bool>,
    /// How many hints for the current goal are shown.
    pub(super) hints_shown: RwSignal<usize>,
    /// What is still wrong with what the learner has done towards the current goal.
    pub(super) goal_feedback: RwSignal<Option<String>>,
    /// What happened in the deciding moment, once it is highlighted.
    pub(super) deciding_moment: RwSignal<Option<String>>,
    /// Where the two runs of a comparison step diverge.
    pub(super) divergence: RwSignal<Option<StepDivergence>>,
    /// Whether the learner has watched the two runs diverge.
    pub(super) has_diverged: RwSignal<bool>,
    /// Whether the learner has changed the current run.
    pub(super) is_changed: RwSignal<bool>,
    /// Whether the learner has left the guided lesson to explore freely.
    pub(super) is_exploring: RwSignal<bool>,
    /// The lesson that the last step leads to, once it is known.
    pub(super) next_lesson: RwSignal<Option<LessonEntry>>,
    /// The learner's latest answer or achievement, for the host page.
    pub(crate) last_activity: RwSignal<Option<LearnerActivity>>,
    /// When the lesson was opened, in milliseconds of the page's clock.
    pub(super) opened_at_ms: f64,
    /// How often a step was shown from its beginning. From the second time on, its heading takes the focus.
    pub(super) steps_entered: RwSignal<u32>,
    /// Incremented for each background computation, so that an outdated result is dropped.
    pub(super) generation: StoredValue<u32>,
    /// What the learner will hand in, if the lesson is homework.
    pub(super) homework: RwSignal<Option<HomeworkFile>>,
    /// In homework, the first step whose question is still open. The learner can't go past it.
    pub(super) open_question: Memo<Option<usize>>,
    /// The page time up to which the homework's working time has been counted.
    pub(super) time_counted_until_ms: StoredValue<f64>,
}

impl LessonPlayer {
    /// A player for a lesson, opened at the step with index `step`. Loads the saved progress, except on a projector.
    pub(super) fn new(
        run_state: RunState,
        lesson: Arc<Lesson>,
        step: usize,
        homework: Option<HomeworkFile>,
    ) -> LessonPlayer {
        let name = storage_name(&lesson, homework.is_some());
        // What a teacher has answered in this browser must not show on the wall.
        let linked = use_context::<LinkedWalkthrough>();
        let retry = Retry::requested(&lesson).filter(|_| homework.is_none() && linked.is_none());
        let step = retry.as_ref().map_or(step, Retry::step);
        let is_stored = !storage::is_disabled() && linked.is_none() && retry.is_none();
        let progress = RwSignal::new(if is_stored { saved_progress::load(&name) } else { LessonProgress::default() });
        if linked.is_none() && retry.is_none() {
            saved_progress::follow(move || progress.set(saved_progress::load(&name)));
        }

        let keep = StepRuns { entry_states: vec![None; lesson.steps.len()], ..StepRuns::default() };
        let (lesson, homework) = (StoredValue::new(lesson), RwSignal::new(homework));
        let open_question =
            Memo::new(move |_| homework.read().as_ref()?.homework.first_open_question(&lesson.get_value()));
        LessonPlayer {
            run_state,
            lesson,
            runs: StoredValue::new_local(keep),
            under_load: use_context(),
            linked,
            is_slide: use_scene().is_some_and(Scene::is_slide),
            retry: StoredValue::new(retry),
            current_step: RwSignal::new(step),
            phase: RwSignal::new(StepPhase::Computing),
            progress,
            tried_choices: RwSignal::new(Vec::new()),
            shown_option: RwSignal::new(None),
            watched: RwSignal::new(BTreeMap::new()),
            actual_answers: RwSignal::new(BTreeMap::new()),
            ended_unexpectedly: RwSignal::new(false),
            hints_shown: RwSignal::new(0),
            goal_feedback: RwSignal::new(None),
            deciding_moment: RwSignal::new(None),
            divergence: RwSignal::new(None),
            has_diverged: RwSignal::new(false),
            is_changed: RwSignal::new(false),
            is_exploring: RwSignal::new(false),
            next_lesson: RwSignal::new(None),
            last_activity: RwSignal::new(None),
            opened_at_ms: time_slice::now(),
            steps_entered: RwSignal::new(0),
            generation: StoredValue::new(0),
            homework,
            open_question,
            time_counted_until_ms: StoredValue::new(time_slice::now()),
        }
    }

    pub(super) fn lesson(self) -> Arc<Lesson> {
        self.lesson.get_value()
    }

    /// Reads a step of the lesson.
    pub(super) fn with_step<T>(self, step: usize, look: impl FnOnce(&LessonStep) -> T) -> T {
        self.lesson.with_value(|lesson| look(&lesson.steps[step]))
    }

    /// The name of a step, under which its progress is stored.
    pub(super) fn step_id(self, step: usize) -> String {
        self.with_step(step, |step| step.id.clone())
    }

    /// Whether the step with this index is the lesson's last.
    pub(super) fn is_last(self, step: usize) -> bool {
        self.lesson.with_value(|lesson| step + 1 == lesson.steps.len())
    }

    /// Whether the summary follows the last step. Homework is handed in instead, and a frame stays with its stage.
    pub(super) fn has_summary(self) -> bool {
        !self.is_homework() && self.linked.is_none() && !Query::read().is_scene
    }

    /// The answer to a step's question: `None` if there is none yet, `Some(None)` if the question was skipped.
    pub(super) fn answer(self, step: usize) -> Option<Option<usize>> {
        let id = self.step_id(step);
        self.progress.read().answers.get(&id).copied()
    }

    /// Whether a step was ever done.
    pub(super) fn is_done(self, step: usize) -> bool {
        let id = self.step_id(step);
        self.progress.read().completed_steps.contains(&id)
    }

    /// Changes the progress, starting from what is stored, which may include another tab's.
    pub(super) fn update_progress(self, change: impl FnOnce(&mut LessonProgress)) {
        if storage::is_disabled() || self.linked.is_some() || self.is_retry() {
            return self.progress.update(change);
        }
        self.progress.set(saved_progress::update(&storage_name(&self.lesson(), self.is_homework()), change));
    }
}

/// The name under which a lesson's progress is saved. Homework is saved separately from ordinary progress.
fn storage_name(lesson: &Lesson, is_homework: bool) -> String {
    if is_homework { super::homework::progress_name(&lesson.id) } else { lesson.id.clone() }
}

/// The `LessonPlayer` from the context. Panics outside a lesson.
pub(super) fn use_lesson_player() -> LessonPlayer {
    expect_context::<LessonPlayer>()
}
