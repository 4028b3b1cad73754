//! The page of a lesson under load: a run's stage and timeline, beside the panel that all lessons have.

mod guide;
mod steps;
pub(super) mod stills;

use std::sync::Arc;

use leptos::html::H2;
use leptos::prelude::*;
use netsplit_load::lesson::{LoadLesson, Task};
use netsplit_load_view::load::lesson_run;
use netsplit_session::lesson::Lesson;

use super::back_and_next::{Footer, NextAction};
use super::fetching::first_step;
use super::outline::Outline;
use super::panel::{follow_steps, step_text};
use super::prose::sources;
use crate::ui::kit::header::Header;
use crate::ui::kit::misclick_guard::MisclickGuard;
use crate::ui::kit::panic_screen::remove_boot_message;
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::load::player::Player;
use crate::ui::pages::load::{error_bar, main_action, panel, run_column, source};
use crate::ui::playground::page_layout::{LoadState, problem};
use guide::Guide;

/// `text` is the lesson's [`LoadLesson::text`].
#[component]
pub(super) fn LoadLessonPage(text: Arc<Lesson>, lesson: Arc<LoadLesson>, query: Query) -> impl IntoView {
    remove_boot_message();
    document().set_title(&format!("{} – Netsplit", lesson.title));
    let step = first_step(&text, query.step.as_deref());
    let (scenario, topic) = lesson_run(&lesson, step, None);
    let content = match Player::new(scenario, topic, true) {
        Ok(player) => frame(Guide::start(text, lesson, player, step), query.is_homework),
        Err(why) => view! { <main>{problem(&LoadState::Failed(why))}</main> }.into_any(),
    };
    view! { <div class="replay under-load has-lesson">{(!query.is_scene).then(|| view! { <Header /> })} {content}</div> }
}

/// The layout of a lesson under load: the run's stage and timeline beside the lesson panel. If `is_homework`, it says
/// that this lesson can't be homework.
fn frame(guide: Guide, is_homework: bool) -> AnyView {
    let player = guide.player;
    if is_homework {
        player.error.set(Some("this lesson can’t be homework, so there will be nothing to hand in".to_owned()));
    }
    let is_task = move |is_it: fn(&Task) -> bool| guide.with_step(guide.current_step.get(), |step| is_it(&step.task));
    let button = move || match is_task(|task| *task == Task::Explore) {
        true => main_action(player).into_any(),
        false => {
            let address = move || player.read(|run| source::link_address(run.scenario(), player.time.get()));
            // A frame must not replace itself or its host.
            let target = Query::read().is_scene.then_some("_blank");
            // The address is long, so it is only written when it may be used.
            let link = RwSignal::new(untrack(address));
            let renew = move || link.set(untrack(address));
            view! { <a class="go quiet" href=link target=target on:pointerdown=move |_| renew() on:focus=move |_| renew()>"Open as a scenario"</a> }
                .into_any()
        }
    };
    // The usual line under the headline explains the mechanism, which would answer the question.
    let detail = Signal::derive(move || {
        is_task(|task| matches!(task, Task::Predict { .. })).then_some("The run waits for your prediction.")
    });
    // A phone has room for either the stage or the timeline.
    let shows_chart = RwSignal::new(false);
    let buttons = view! {
        {button}
        <button type="button" class="go quiet stage-or-chart" on:click=move |_| shows_chart.update(|it| *it = !*it)>
            {move || if shows_chart.get() { "Stage" } else { "Chart" }}
        </button>
    };
    view! {
        {error_bar(player.error)}
        <main
            class="replay-frame"
            class:is-playing=player.is_playing
            class:shows-chart=shows_chart
            class:is-catching-up=move || player.is_catching_up()
            aria-busy=move || player.is_behind.get().to_string()
        >
            {run_column(player, buttons.into_any(), detail)}
            <aside class="load-lesson">{lesson_panel(guide)}</aside>
        </main>
    }
    .into_any()
}

/// The lesson's side panel: the outline, the current step's text and controls, any selected shard, and Back and Next.
fn lesson_panel(guide: Guide) -> impl IntoView {
    let heading = NodeRef::<H2>::new();
    follow_steps(guide.steps_entered, heading, move || guide.watched.track());
    let Guide { text: lesson, current_step, progress, player, .. } = guide;
    let go_to = Callback::new(move |step| guide.go_to(step));
    let outline = Outline { lesson, current_step, progress, open_question: Signal::stored(None), go_to };
    let step = move || {
        guide.steps_entered.track();
        untrack(|| {
            let (text, here) = (lesson.get_value(), current_step.get());
            view! {
                {step_text(&text, here, heading)}
                <div class="lesson-news">{steps::controls(guide, here)}</div>
                {sources(&text.sources, &text.steps[here].sources)}
            }
        })
    };
    let has_selection = Memo::new(move |_| player.chosen_shard.read().is_some());
    view! {
        <section class="lesson" aria-labelledby="step-title">
            <div class="lesson-column" tabindex="0" role="group" aria-labelledby="step-title">
                {outline.view(().into_any())}
                {step}
                {move || has_selection.get().then(|| panel::shard_detail(player))}
                <p class="asides">
                    <button type="button" class="link" id="again" on:click=move |_| guide.go_to(current_step.get_untracked())>"Restart this step"</button>
                </p>
            </div>
            {footer(guide)}
        </section>
    }
}

/// The Back and Next buttons of a lesson under load.
fn footer(guide: Guide) -> AnyView {
    let next = Memo::new(move |_| guide.next_button());
    let guard = MisclickGuard::new(move || next.read().action == NextAction::Skip);
    let press = move |()| {
        if !untrack(|| guard.is_blocking()) {
            guard.mark_skipped();
            guide.press_next(next.get_untracked().action);
        }
    };
    let back = move |()| guide.current_step.get_untracked().checked_sub(1).into_iter().for_each(|it| guide.go_to(it));
    Footer {
        next: next.into(),
        is_first: Signal::derive(move || guide.current_step.get() == 0),
        hides_back: Signal::stored(false),
        is_shut: Signal::derive(move || next.read().action == NextAction::Nothing || guard.is_blocking()),
        pulses: Signal::derive(move || !guide.watched.read().is_empty()),
        on_back: Callback::new(back),
        on_next: Callback::new(press),
    }
    .view()
}
