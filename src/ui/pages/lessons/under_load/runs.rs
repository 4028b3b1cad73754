//! The runs of a lesson under load, for [`LessonPlayer`]. Each step opens its own scene, so there is nothing to compute in advance
//! or to keep.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_load::Counts;
use netsplit_load::lesson::{Goal, LoadLesson, Step, Task};
use netsplit_load_view::load::{LoadRun, lesson_run};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::playback::pace::{Rate, Speed};

use crate::ui::pages::lessons::state::{LessonPlayer, StepPhase};
use crate::ui::pages::load::player::Player;
use crate::ui::pages::load::source::link_address;
use crate::ui::playground::run_state::other_run::OtherRun;
use crate::ui::playground::run_state::{PlaybackStatus, RunState};

/// Context: a lesson under load, and the player of its current run.
#[derive(Clone, Copy)]
pub(crate) struct LoadRuns {
    pub(super) lesson: StoredValue<Arc<LoadLesson>>,
    pub(crate) player: Player,
    /// The speed that a host page has asked for, which replaces the steps' own.
    fixed_speed: StoredValue<Option<f64>>,
    /// Whether a step's run can be changed and played on as the user likes.
    pub(crate) is_free: RwSignal<bool>,
    /// Whether the step is about what its run does over time.
    pub(super) is_watched: RwSignal<bool>,
}

impl LoadRuns {
    /// Shows the very beginning of a step's run, which can't be played until the lesson has opened that step.
    pub(in crate::ui::pages::lessons) fn new(lesson: Arc<LoadLesson>, step: usize) -> Result<Self, String> {
        let (scenario, topic) = lesson_run(&lesson, step, None);
        let player = Player::new(scenario.clone(), topic, true)?;
        player.open(scenario, topic, SimTime::ZERO, Some(SimTime::ZERO));
        Ok(Self {
            lesson: StoredValue::new(lesson),
            player,
            fixed_speed: StoredValue::new(None),
            is_free: RwSignal::new(false),
            is_watched: RwSignal::new(false),
        })
    }

    /// Lets a run state stand for this run.
    pub(crate) fn attach(self, run_state: RunState) {
        run_state.show_other_run(self);
        self.set_speed(run_state.speed.get_untracked());
        let Player { time, moment, playhead, is_behind, .. } = self.player;
        Effect::new(move |_| {
            moment.track();
            is_behind.track();
            let (time, is_playing) = (time.get(), playhead.is_playing.get());
            run_state.status.update(|status| *status = PlaybackStatus { time, is_playing, ..*status });
        });
        Effect::new(move |_| {
            let per_second = SimDuration((playhead.speed.get() * 1e6) as u64);
            run_state.speed.set(Speed::Fixed(Rate::per_second(per_second)));
        });
    }

    pub(super) fn with_step<T>(self, step: usize, look: impl FnOnce(&Step) -> T) -> T {
        self.lesson.with_value(|lesson| look(&lesson.steps[step]))
    }

    /// Puts a step's scene on the stage, or that of one of its options, paused at its beginning.
    pub(in crate::ui::pages::lessons) fn show(self, step: usize, option: Option<usize>) {
        let lesson = self.lesson.get_value();
        let ((scenario, topic), Step { scene, task, .. }) = (lesson_run(&lesson, step, option), &lesson.steps[step]);
        self.player.playhead.speed.set(self.fixed_speed.get_value().unwrap_or(scene.speed.into()));
        self.player.open(scenario, topic, scene.start, (*task != Task::Explore).then_some(scene.until));
        self.is_free.set(*task == Task::Explore);
        self.is_watched.set(matches!(task, Task::Run | Task::Goal(_) | Task::Vary(_)));
    }

    /// Lets the user change the run, and play it beyond its step.
    pub(in crate::ui::pages::lessons) fn set_free(self) {
        self.player.lift_stop();
        self.is_free.set(true);
    }

    /// Applies the settings that solve a step's goal, from its beginning.
    pub(in crate::ui::pages::lessons) fn show_solution(self, step: usize) {
        self.show(step, None);
        if let Task::Goal(Goal { solution, .. }) = self.with_step(step, |step| step.task.clone()) {
            solution.into_iter().for_each(|(setting, value)| self.player.set(setting, value));
        }
    }

    /// Skips to the end of the step's run, which may have to be simulated first.
    pub(in crate::ui::pages::lessons) fn skip(self, lesson: LessonPlayer) {
        lesson.phase.set(StepPhase::Computing);
        self.player.seek(self.player.end());
    }

    /// Completes the current step if its run has ended or its goal is reached, and otherwise keeps its phase up to date.
    pub(in crate::ui::pages::lessons) fn check_progress(self, lesson: LessonPlayer) {
        let (player, step, phase) = (self.player, lesson.current_step.get_untracked(), lesson.phase.get_untracked());
        let moment = player.moment.get_untracked();
        if phase == StepPhase::Done || self.is_free.get_untracked() || player.is_behind.get_untracked() {
            return;
        }
        let (is_playing, is_over) = (player.playhead.is_playing.get_untracked(), moment.time >= player.end());
        let Step { task, scene, .. } = self.with_step(step, Step::clone);
        let next = match task {
            Task::Goal(goal) if moment.reaches(&goal, &scene) => {
                // The grader replays with the same code as the page, so these actions need no second run here.
                lesson.record_goal_actions(|| Ok(player.read(|run| run.goal_actions(moment.time))));
                return lesson.complete_step();
            }
            Task::Goal(_) => {
                let feedback = is_over.then(|| "The run has ended. Change a setting to try again.".to_owned());
                if *lesson.goal_feedback.read_untracked() != feedback {
                    lesson.goal_feedback.set(feedback);
                }
                if is_playing { phase.clone() } else { StepPhase::Ready }
            }
            Task::Vary(_) if lesson.shown_option.get_untracked().is_none() => return,
            Task::Run | Task::Vary(_) if is_over => return lesson.finish_run(true),
            Task::Run | Task::Vary(_) if is_playing => StepPhase::Running,
            Task::Run | Task::Vary(_) if phase == StepPhase::Computing => StepPhase::Ready,
            _ => return,
        };
        if next != phase {
            lesson.phase.set(next);
        }
    }
}

impl OtherRun for LoadRuns {
    fn play(&self) {
        if !self.player.playhead.is_playing.get_untracked() {
            self.player.toggle();
        }
    }

    fn pause(&self) {
        self.player.playhead.is_playing.set(false);
    }

    fn seek(&self, time: SimTime) {
        self.player.seek(time);
    }

    fn set_speed(&self, speed: Speed) {
        let Speed::Fixed(rate) = speed else { return self.fixed_speed.set_value(None) };
        let multiple = rate.sim_time_per_second().0 as f64 / 1e6;
        self.fixed_speed.set_value(Some(multiple));
        self.player.playhead.speed.set(multiple);
    }

    fn undo(&self) {
        self.player.undo();
    }

    fn seed_and_is_over(&self) -> (u32, bool) {
        self.player.read(|run| (run.scenario().seed, self.player.time.get_untracked() >= LoadRun::end(run)))
    }

    fn outcomes(&self) -> [u32; 4] {
        let moment = self.player.moment.get_untracked();
        let total = |count: fn(&Counts) -> u32| moment.samples.iter().map(|it| count(&it.counts)).sum::<u32>();
        let [ok, rejected, timed_out] = [total(|it| it.succeeded), total(|it| it.rejected), total(|it| it.timed_out)];
        [ok, rejected, timed_out, total(|it| it.calls).saturating_sub(ok + rejected + timed_out)]
    }

    fn link(&self) -> String {
        self.player.read(|run| link_address(run.scenario(), self.player.time.get_untracked()))
    }
}
