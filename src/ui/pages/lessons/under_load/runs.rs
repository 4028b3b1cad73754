//! Puts the runs of a lesson under load on their stage, for [`LessonPlayer`]. They are too slow to simulate twice, so a step's
//! end isn't computed in advance.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_load::lesson::solution_of;
use netsplit_load::{Action, Counts, SAMPLE_INTERVAL, SceneSetup, Window};
use netsplit_load_view::load::{LoadRun, Moment};
use netsplit_session::lesson::text::{Block, before_and_after, plain_text};
use netsplit_session::lesson::{FactContext, Lesson, LessonStep, StageHighlight, StepKind, Tool};
use netsplit_session::session::Session;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::playback::pace::{Rate, Speed};

use super::LoadLessonPage;
use crate::ui::pages::lessons::load_stage::LoadStage;
use crate::ui::pages::lessons::state::{LessonPlayer, StepPhase};
use crate::ui::pages::load::player::Player;
use crate::ui::pages::load::source::link_address;
use crate::ui::playground::run_state::other_run::OtherRun;
use crate::ui::playground::run_state::{PlaybackStatus, RunState};

/// The player of the current run of a lesson under load.
#[derive(Clone, Copy)]
pub(super) struct LoadRuns {
    pub(super) player: Player,
    /// The speed that a host page has asked for, which replaces the steps' own.
    fixed_speed: StoredValue<Option<f64>>,
    /// Whether a step's run can be changed and played on as the user likes.
    pub(super) is_free: RwSignal<bool>,
    /// Whether the step is about what its run does over time.
    pub(super) is_watched: RwSignal<bool>,
    /// Whether the timeline replaces the stage, where the page has room for only one of them.
    pub(super) shows_chart: RwSignal<bool>,
    /// Whether the next run is being simulated up to its opening.
    pub(super) is_opening: RwSignal<bool>,
    /// How many of the run's samples the step's goal has been checked against.
    checked: StoredValue<usize>,
}

impl LoadRuns {
    /// Shows the very beginning of a scene's run, which can't be played until the lesson has opened its step.
    pub(super) fn new(scene: &SceneSetup) -> Result<Self, String> {
        let player = Player::new(scene.scenario.clone(), scene.topic, true)?;
        player.stop_at(Some(SimTime::ZERO));
        Ok(Self {
            player,
            fixed_speed: StoredValue::new(None),
            is_free: RwSignal::new(false),
            is_watched: RwSignal::new(false),
            shows_chart: RwSignal::new(false),
            is_opening: RwSignal::new(true),
            checked: StoredValue::new(0),
        })
    }

    /// The first time since the last check at which a goal held. It may hold only for a moment, which skipping ahead passes.
    fn first_time_that(self, moment: &Moment, holds: impl Fn(Window<'_>) -> bool) -> Option<SimTime> {
        let (count, opens_at) = (moment.samples.len(), self.player.read(|run| run.setup().opens_at));
        let first = (self.checked.get_value() + 1).min(count);
        self.checked.set_value(count);
        let times = (first..=count).map(|count| (count, SimTime(count as u64 * SAMPLE_INTERVAL.0)));
        // Before the step's opening, the trouble may not have begun.
        let mut opened = times.filter(|(_, time)| *time >= opens_at);
        opened.find(|(count, _)| holds(Window(&moment.samples[..*count]))).map(|(_, time)| time)
    }
}

impl LoadStage for LoadRuns {
    fn page(&self, lesson: Arc<Lesson>, step: usize) -> AnyView {
        view! { <LoadLessonPage lesson runs=*self step /> }.into_any()
    }

    fn scene_view(&self) -> AnyView {
        self.embedded_view()
    }

    fn settings(&self, step: &LessonStep) -> AnyView {
        self.settings_view(step).into_any()
    }

    fn details(&self) -> AnyView {
        self.details_view().into_any()
    }

    fn is_busy(&self) -> bool {
        self.is_opening.get() || self.player.is_behind.get()
    }

    fn set_opening(&self, is_opening: bool) {
        self.is_opening.set(is_opening);
    }

    fn attach(&self, run_state: RunState) {
        run_state.show_other_run(*self);
        self.set_speed(run_state.speed.get_untracked());
        let (Self { player, is_free, .. }, Player { time, moment, playhead, is_behind, .. }) = (*self, self.player);
        Effect::new(move |_| {
            moment.track();
            is_behind.track();
            let (time, is_playing) = (time.get(), playhead.is_playing.get());
            run_state.status.update(|status| *status = PlaybackStatus { time, is_playing, ..*status });
        });
        Effect::new(move |_| player.allow_actions(is_free.get() && run_state.allows(Tool::Settings)));
        Effect::new(move |_| {
            let per_second = SimDuration((playhead.speed.get() * 1e6) as u64);
            run_state.speed.set(Speed::Fixed(Rate::per_second(per_second)));
        });
    }

    fn show(&self, session: Session, step: &LessonStep) {
        let (run, is_free) = (LoadRun::in_step(session, step), matches!(step.kind, StepKind::Explore));
        let SceneSetup { opens_at: start, stops_at: stop, is_recorded, .. } = *run.setup();
        let own_speed = step.view.speed.map_or(1.0, |per_second| per_second.0 as f64 / 1e6);
        self.player.playhead.speed.set(self.fixed_speed.get_value().unwrap_or(own_speed));
        self.player.open(run, start, (!is_free).then_some(stop));
        if let [StageHighlight::Shard(shard), ..] = step.view.highlight[..] {
            self.player.chosen_shard.set(Some(shard.into()));
        }
        self.checked.set_value(0);
        self.is_free.set(is_free);
        self.is_watched.set(is_recorded || step.kind.word().has_an_end() && !points_at_queue(step));
    }

    fn session(&self) -> Session {
        self.player.read(|run| run.session().clone())
    }

    fn set_free(&self) {
        self.player.stop_at(None);
        self.is_free.set(true);
    }

    fn apply_solution(&self, step: &LessonStep) {
        for action in solution_of(step) {
            if let Action::Set(setting, value) = action {
                self.player.set(setting, value);
            }
        }
    }

    fn skip(&self, lesson: LessonPlayer) {
        lesson.phase.set(StepPhase::Running);
        self.player.seek(self.player.end());
    }

    fn check_progress(&self, lesson: LessonPlayer) {
        let (player, step, phase) = (self.player, lesson.current_step.get_untracked(), lesson.phase.get_untracked());
        let moment = player.moment.get_untracked();
        let is_open = matches!(phase, StepPhase::Ready | StepPhase::Running);
        if !is_open || self.is_free.get_untracked() || player.is_behind.get_untracked() {
            return;
        }
        let (is_playing, is_over) = (player.playhead.is_playing.get_untracked(), moment.time >= player.end());
        let next = match &lesson.lesson().steps[step].kind {
            StepKind::Goal { reach, .. } => {
                let holds = |window: Window<'_>| reach.holds(&FactContext::under_load(Some(&window)));
                if let Some(time) = self.first_time_that(&moment, holds) {
                    // The grader replays with the same code as the page, so these actions need no second run here.
                    lesson.record_goal_actions(|| Ok(player.read(|run| run.goal_actions(time))));
                    return lesson.complete_step();
                }
                let feedback = is_over.then(|| "The run has ended. Change a setting to try again.".to_owned());
                if *lesson.goal_feedback.read_untracked() != feedback {
                    lesson.goal_feedback.set(feedback);
                }
                if is_playing { phase.clone() } else { StepPhase::Ready }
            }
            StepKind::Vary { .. } if lesson.shown_option.get_untracked().is_none() => return,
            StepKind::Run { .. } | StepKind::Vary { .. } if is_over => return lesson.finish_run(true),
            StepKind::Run { .. } | StepKind::Vary { .. } if is_playing => StepPhase::Running,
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

/// Whether the text before a step's run speaks of a queue, which only the stage shows, and not of the chart.
fn points_at_queue(step: &LessonStep) -> bool {
    let text: String = before_and_after(&step.say).0.iter().flat_map(Block::lines).map(plain_text).collect();
    text.contains("queue") && !text.contains("chart")
}
