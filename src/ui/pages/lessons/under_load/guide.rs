//! The state of a lesson under load, and moving through it. Each step opens its own scene, so there are no runs to keep.

use std::collections::BTreeSet;
use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::lessons::outline::next_label;
use netsplit_load::lesson::{LoadLesson, Step, Task};
use netsplit_load_view::load::{Moment, lesson_run};
use netsplit_session::lesson::{Lesson, LessonEntry};

use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::lessons::back_and_next::{NextAction, NextButton};
use crate::ui::pages::lessons::fetching::{find_next_lesson, first_step};
use crate::ui::pages::lessons::navigation::{open_next_lesson, put_step_in_address};
use crate::ui::pages::lessons::saved_progress::{self, LessonProgress};
use crate::ui::pages::load::player::Player;

/// The state of a lesson under load: the current step, the learner's progress, and the player of the step's run.
#[derive(Clone, Copy)]
pub(super) struct Guide {
    pub(super) lesson: StoredValue<Arc<LoadLesson>>,
    pub(super) text: StoredValue<Arc<Lesson>>,
    pub(super) player: Player,
    pub(super) current_step: RwSignal<usize>,
    pub(super) steps_entered: RwSignal<u32>,
    pub(super) progress: RwSignal<LessonProgress>,
    /// Which of the step's options is on the stage.
    pub(super) shown_option: RwSignal<Option<usize>>,
    /// The step's runs that have been watched to their end. A `run` step has only run 0, and so has a goal once it is reached.
    pub(super) watched: RwSignal<BTreeSet<usize>>,
    next_lesson: RwSignal<Option<LessonEntry>>,
}

impl Guide {
    /// Opens the lesson at `step` with the saved progress, and starts following the run and the browser's history.
    pub(super) fn start(text: Arc<Lesson>, lesson: Arc<LoadLesson>, player: Player, step: usize) -> Self {
        let id = lesson.id.clone();
        let guide = Self {
            lesson: StoredValue::new(lesson),
            text: StoredValue::new(text),
            player,
            current_step: RwSignal::new(step),
            steps_entered: RwSignal::new(0),
            progress: RwSignal::new(saved_progress::load(&id)),
            shown_option: RwSignal::new(None),
            watched: RwSignal::new(BTreeSet::new()),
            next_lesson: RwSignal::new(None),
        };
        saved_progress::follow(move || guide.progress.set(saved_progress::load(&id)));
        guide.go_to(step);
        Effect::new(move |_| {
            let moment = player.moment.get();
            untrack(|| guide.notice(&moment));
        });
        // A goal waits for the learner's first change.
        let is_changed = Memo::new(move |_| player.can_undo());
        Effect::new(move |_| {
            if is_changed.get() {
                player.play_on();
            }
        });
        let listener = window_event_listener(leptos::ev::popstate, move |_| {
            guide.go_to(first_step(&guide.text.get_value(), Query::read().step.as_deref()));
        });
        on_cleanup(move || listener.remove());
        guide
    }

    /// Calls `look` with the step at this index, and returns its result.
    pub(super) fn with_step<T>(self, step: usize, look: impl FnOnce(&Step) -> T) -> T {
        self.lesson.with_value(|lesson| look(&lesson.steps[step]))
    }

    fn is_last(self, step: usize) -> bool {
        step + 1 == self.lesson.read_value().steps.len()
    }

    /// Changes the learner's progress in this lesson, and saves it.
    fn update_progress(self, change: impl FnOnce(&mut LessonProgress)) {
        self.progress.set(saved_progress::update(&self.lesson.get_value().id, change));
    }

    /// Marks the current step as completed in the saved progress.
    fn complete_step(self) {
        let id = self.with_step(self.current_step.get_untracked(), |step| step.id.clone());
        self.update_progress(|progress| _ = progress.completed_steps.insert(id));
    }

    /// The answer to a step's question: `None` if there is none yet, `Some(None)` if the question was skipped.
    pub(super) fn answer(self, step: usize) -> Option<Option<usize>> {
        self.with_step(step, |step| self.progress.read().answers.get(&step.id).copied())
    }

    /// Saves the learner's prediction, or `None` if they skipped it, and completes the current step.
    pub(super) fn predict(self, answer: Option<usize>) {
        let id = self.with_step(self.current_step.get_untracked(), |step| step.id.clone());
        self.update_progress(|progress| _ = progress.answers.insert(id, answer));
        self.complete_step();
    }

    /// Opens a step at its beginning, paused.
    pub(super) fn go_to(self, step: usize) {
        let id = self.with_step(step, |step| step.id.clone());
        self.current_step.set(step);
        self.watched.set(BTreeSet::new());
        self.show(None);
        self.steps_entered.update(|count| *count += 1);
        put_step_in_address(&self.lesson.get_value().id, &id, self.steps_entered.get_untracked() > 1);
        self.update_progress(|progress| progress.current_step = id);
        if self.is_last(step) {
            find_next_lesson(self.lesson.get_value().id.clone(), self.next_lesson);
        }
    }

    /// Puts the step's scene on the stage, or that of one of its options.
    fn show(self, option: Option<usize>) {
        let (lesson, step) = (self.lesson.get_value(), self.current_step.get_untracked());
        let ((scenario, topic), Step { scene, task, .. }) = (lesson_run(&lesson, step, option), &lesson.steps[step]);
        self.shown_option.set(option);
        self.player.speed.set(scene.speed);
        self.player.open(scenario, topic, scene.start, (*task != Task::Explore).then_some(scene.until));
    }

    /// Puts one of the step's runs to compare on the stage, and plays it.
    pub(super) fn choose(self, option: usize) {
        self.show(Some(option));
        self.player.play_on();
    }

    /// Resets the step's run, applies the settings that solve its goal, and plays it.
    pub(super) fn show_solution(self, solution: &[(netsplit_load::Setting, u64)]) {
        self.show(None);
        solution.iter().for_each(|&(setting, value)| self.player.set(setting, value));
        self.player.play_on();
    }

    /// Completes the step if its run has ended, or its goal is reached.
    fn notice(self, moment: &Moment) {
        let run = self.with_step(self.current_step.get(), |step| match &step.task {
            _ if moment.time != self.player.time.get() => None,
            Task::Goal(goal) => moment.reaches(goal, &step.scene).then_some(0),
            Task::Run => (moment.time >= step.scene.until).then_some(0),
            Task::Vary(_) => self.shown_option.get().filter(|_| moment.time >= step.scene.until),
            Task::Predict { .. } | Task::Explain { .. } | Task::Explore => None,
        });
        if let Some(run) = run.filter(|run| !self.watched.read().contains(run)) {
            self.watched.update(|watched| _ = watched.insert(run));
            self.complete_step();
        }
    }

    /// The label and action that the Next button has now, or the reason why it is disabled.
    pub(super) fn next_button(self) -> NextButton {
        let (text, here, player) = (self.text.get_value(), self.current_step.get(), self.player);
        let was_done = self.progress.read().completed_steps.contains(&text.steps[here].id);
        let blocked = || NextButton::blocked(text.steps[here].kind.word().properties().first);
        let is_running = (player.is_playing.get() || player.is_behind.get()) && {
            let run = self.with_step(here, |step| (step.task == Task::Run).then_some(0)).or(self.shown_option.get());
            run.is_some_and(|run| !self.watched.read().contains(&run))
        };
        let awaits_verdict = here > 0 && self.answer(here - 1).flatten().is_some() && !self.watched.read().contains(&0);
        self.with_step(here, |step| match &step.task {
            _ if is_running => NextButton::new("Skip to the end", NextAction::Skip),
            Task::Run if self.watched.read().is_empty() => NextButton::new("Play", NextAction::Play),
            Task::Vary(_) if awaits_verdict && !self.watched.read().is_empty() => NextButton::awaiting_first_run(),
            Task::Goal(_) if !was_done && player.time.get() >= step.scene.until => {
                NextButton::blocked("The run has ended. Change a setting to try again.")
            }
            Task::Predict { .. } | Task::Vary(_) | Task::Goal(_) if !was_done => blocked(),
            _ if self.is_last(here) => NextButton::leaving_for(self.next_lesson.get()),
            _ => NextButton::new(&next_label(&text, here + 1), NextAction::NextStep),
        })
    }

    /// Carries out the Next button's action: play, skip to the run's end, go to the next step, or leave the lesson.
    pub(super) fn press_next(self, action: NextAction) {
        let here = self.current_step.get_untracked();
        match action {
            NextAction::Play => self.player.toggle(),
            NextAction::Skip => self.player.seek(self.with_step(here, |step| step.scene.until)),
            NextAction::NextStep => {
                self.complete_step();
                // The last step only asks the learner to explore, so reaching it finishes the lesson.
                self.update_progress(|progress| progress.is_finished |= self.is_last(here + 1));
                self.go_to(here + 1);
                if self.with_step(here + 1, |step| step.task == Task::Run) {
                    self.player.play_on();
                }
            }
            NextAction::Leave => {
                self.complete_step();
                self.update_progress(|progress| progress.is_finished |= here == 0);
                open_next_lesson(self.next_lesson.get_untracked());
            }
            NextAction::Nothing | NextAction::PlayPair | NextAction::Return => {}
        }
    }
}
