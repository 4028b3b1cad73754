//! What a lesson under load has of its own: its stage, and the controls of its settings. The rest is that of every lesson.

mod runs;
pub(super) mod stills;

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_load::lesson::LoadLesson;
use netsplit_load::{Action, SceneSetup, Topic};
use netsplit_load_view::load::{Controls, TimelineKind};
use netsplit_session::lesson::{Area, Evidence, Lesson, LessonStep, StageHighlight, StepKind, Tool, packed};

use super::load_stage::{LoadLessonCode, LoadStage};
use super::panel::LessonPanel;
use super::state::use_lesson_player;
use crate::ui::kit::header::{Header, ShareRun};
use crate::ui::kit::panic_screen::remove_boot_message;
use crate::ui::pages::load::controls::control;
use crate::ui::pages::load::panel::{figures, note, shard_detail, table};
use crate::ui::pages::load::scene::{self, stage_or_chart};
use crate::ui::pages::load::{error_bar, main_action, narration, run_column, sharing, source};
use crate::ui::playground::dialogs::Dialogs;
use crate::ui::playground::page_layout::{Notice, SharedRun, share};
use crate::ui::playground::run_state::{RunState, use_run_state};
use runs::LoadRuns;

pub(crate) static CODE: LoadLessonCode = LoadLessonCode {
    decode: |bytes| packed::unpack(bytes).ok().filter(LoadLesson::is_well_formed).map(|lesson| lesson.to_lesson()),
    new_stage: |step| {
        let scene = SceneSetup::of_step(step, None).ok_or("this step has no run")?;
        // There is one for as long as the page is open.
        Ok(Box::leak(Box::new(LoadRuns::new(scene)?)))
    },
    replay: |fragment| Box::pin(async move { sharing::replay(&fragment).await }),
};

/// The page of such a lesson.
#[component]
fn LoadLessonPage(lesson: Arc<Lesson>, runs: LoadRuns, step: usize) -> impl IntoView {
    remove_boot_message();
    let (run_state, player) = (RunState::new(), runs.player);
    provide_context(run_state);
    runs.attach(run_state);
    provide_context(ShareRun(Callback::new(move |()| share(run_state))));
    let has_replay = Memo::new(move |_| player.moment.read().replay().is_some());
    let is_ring_at_rest = Memo::new(move |_| {
        let moment = player.moment.read();
        moment.topic == Topic::Resharding && !moment.is_asked_about() && player.time.get() >= player.end()
    });
    let add_shard = move |_| {
        runs.set_free();
        player.act(Action::AddShard);
    };
    let button = move || match runs.is_free.get() || has_replay.get() {
        true => main_action(player).into_any(),
        false if is_ring_at_rest.get() && !runs.is_opening.get() => {
            view! { <button type="button" class="go quiet" on:click=add_shard>"Add a shard"</button> }.into_any()
        }
        false => {
            let address = move || player.read(|run| source::link_address(run.scenario(), player.time.get()));
            // The address is long, so it is only written when it may be used.
            let link = RwSignal::new(untrack(address));
            let renew = move || link.set(untrack(address));
            let is_hidden =
                move || run_state.guided.is_confined.get() || run_state.guided.lesson_query.read().is_empty();
            view! { <a class="go quiet" href=link hidden=is_hidden on:pointerdown=move |_| renew() on:focus=move |_| renew()>"Open as a scenario"</a> }
                .into_any()
        }
    };
    let shows_chart = runs.shows_chart;
    view! {
        <div class="replay under-load has-lesson">
            <Header />
            {error_bar(player.error)}
            <main
                class="replay-frame"
                class:is-playing=player.playhead.is_playing
                class:shows-chart=shows_chart
                class:is-catching-up=move || player.is_catching_up()
                aria-busy=move || runs.is_busy().to_string()
            >
                <Notice />
                {run_column(player, view! { {button} {stage_or_chart(shows_chart)} }.into_any(), detail(run_state))}
                <aside class="load-lesson"><LessonPanel lesson step linked=SharedRun::new_local(None) /></aside>
            </main>
            <Dialogs />
            <div role="status" class="unseen" id="spoken">{move || run_state.announcement.get()}</div>
        </div>
    }
}

/// The usual line under the headline explains the mechanism, which would answer a question.
fn detail(run_state: RunState) -> Signal<Option<&'static str>> {
    Signal::derive(move || run_state.guided.hides_outcomes.get().then_some("The run waits for your prediction."))
}

impl LoadRuns {
    fn embedded_view(self) -> AnyView {
        let (run_state, player, shows_chart) = (use_run_state(), self.player, RwSignal::new(false));
        let told = narration(player, detail(run_state));
        let fault = move || (self.is_free.get() && run_state.allows(Tool::Settings)).then(|| main_action(player));
        // A run is watched in its chart, if it has one. Questions are about the mechanism, which the stage shows.
        Effect::new(move |_| {
            let has_chart = player.moment.read_untracked().timeline_kind() == TimelineKind::Chart;
            shows_chart.set(self.is_watched.get() && has_chart && player.chosen_shard.read().is_none());
        });
        let (picture, is_either) = scene::picture(player, shows_chart.into(), Signal::derive(move || self.is_busy()));
        view! {
            {picture}
            <section class="story" aria-label="What happened">
                <div>
                    <h1 class="happened">{move || told.read().headline.clone()}</h1>
                    <p class="matters">{move || told.read().detail.clone()}</p>
                </div>
                <p class="deeds">{fault} {move || is_either.get().then(|| stage_or_chart(shows_chart))}</p>
            </section>
        }
        .into_any()
    }

    fn settings_view(self, step: &LessonStep) -> impl IntoView + use<> {
        let (run_state, player) = (use_run_state(), self.player);
        let (scene, is_goal) = (SceneSetup::of_step(step, None).cloned(), matches!(step.kind, StepKind::Goal { .. }));
        let controls = move || {
            let (scene, is_free) = (scene.as_ref()?, self.is_free.get());
            let all = Controls::of(scene.topic, &scene.scenario);
            let controls =
                if is_free { [all.first, all.second].concat() } else { is_goal.then(|| scene.controls())? };
            // A goal waits for the learner's first change.
            let is_changed = Memo::new(move |_| player.can_undo());
            Effect::new(move |_| {
                if is_changed.get() {
                    player.play_on();
                }
            });
            // Until the step's run has opened, a change would go to the run that it replaces.
            let is_disabled = move || self.is_opening.get() || !run_state.allows(Tool::Settings);
            Some(view! {
                <fieldset class="load-settings" disabled=is_disabled>
                    {untrack(|| controls.into_iter().map(|it| control(player, it)).collect_view())}
                </fieldset>
            })
        };
        self.show_evidence(step);
        (controls, self.figures_view(step), move || self.is_free.get().then(|| untrack(|| note(player))))
    }

    /// The picture's table, or else the run's key figures. A step that names its evidence has them only if they are
    /// part of it, or if the learner changes settings.
    fn figures_view(self, step: &LessonStep) -> impl IntoView + use<> {
        let (run_state, player) = (use_run_state(), self.player);
        let is_wanted =
            step.shown_by.contains(&Evidence::Area(Area::Figures)) || matches!(step.kind, StepKind::Goal { .. });
        let (names_nothing, has_table) =
            (step.shown_by.is_empty(), Memo::new(move |_| player.moment.read().table().is_some()));
        move || {
            let is_wanted = is_wanted || self.is_free.get();
            match has_table.get() {
                _ if run_state.guided.hides_outcomes.get() => None,
                true => (is_wanted || names_nothing).then(|| untrack(|| table(player)).into_any()),
                false => is_wanted.then(|| {
                    view! { <div class="load-summary"><dl>{untrack(|| figures(player))}</dl></div> }.into_any()
                }),
            }
        }
    }

    /// Once a step's result is there, outlines the shards that show it. A phone turns to the timeline if that is the
    /// first thing that the step names, and to the stage for the next run.
    fn show_evidence(self, step: &LessonStep) {
        let lesson = use_lesson_player();
        let shard = |it: &Evidence| match *it {
            Evidence::Mark(StageHighlight::Shard(shard)) => Some(usize::from(shard)),
            _ => None,
        };
        let shards: Vec<usize> = step.shown_by.iter().filter_map(shard).collect();
        let is_in_chart = step.shown_by.first() == Some(&Evidence::Area(Area::Timeline));
        let is_shown = Memo::new(move |_| lesson.shows_result() && !self.is_free.get());
        Effect::new(move |_| {
            self.player.marked_shards.set(if is_shown.get() { shards.clone() } else { Vec::new() });
            self.shows_chart.set(is_shown.get() && is_in_chart);
        });
    }

    fn details_view(self) -> impl IntoView {
        let has_selection = Memo::new(move |_| self.player.chosen_shard.read().is_some());
        move || has_selection.get().then(|| shard_detail(self.player))
    }
}
