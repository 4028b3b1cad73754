//! The panel that guides through a lesson: progress, text, the step's controls, and the footer.

use std::sync::Arc;

use leptos::html::H1;
use leptos::prelude::*;
use netsplit_session::lesson::text::TextSpan;
use netsplit_session::lesson::{Lesson, StepKind};
use netsplit_session::session::homework::Homework;
use netsplit_view::stage::SeenBy;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::back_and_next::LessonFooter;
use super::homework::{AskName, HandInButton, load_homework, progress_name};
use super::own_database::UserDatabase;
use super::predictions::PredictionRecap;
use super::prose::{line, sources, step_text};
use super::saved_progress;
use super::shared_run::SharedRun;
use super::state::{LessonPlayer, StepPhase, use_lesson_player};
use super::steps::controls;
use crate::ui::embed::{Scene, use_scene};
use crate::ui::run_state::use_run_state;
use crate::ui::story::NarrationPanel;
use crate::ui::url_parameters::Query;

/// The panel that guides through a lesson from `step` on, as homework if the URL says so. `linked` is the run of a
/// share link to show in that step, if there is one.
#[component]
pub(crate) fn LessonPanel(lesson: Arc<Lesson>, step: usize, linked: SharedRun) -> impl IntoView {
    document().set_title(&format!("{} – Netsplit", lesson.title));
    if !Query::read().is_homework {
        return view! { <GuidedLesson lesson step linked homework=None /> }.into_any();
    }
    // Homework can't start from a shared run.
    linked.set_value(None);
    let begun = RwSignal::new(load_homework(&lesson));
    let shown = move || match begun.get() {
        None => view! { <AskName lesson=lesson.clone() begun /> }.into_any(),
        Some(homework) => {
            let lesson = Arc::new(lesson.with_seed(homework.seed));
            let here = saved_progress::load(&progress_name(&lesson.id)).current_step;
            let step = if step == 0 { lesson.step_named(&here).unwrap_or(0) } else { step };
            view! { <GuidedLesson lesson step linked homework=Some(homework) /> }.into_any()
        }
    };
    shown.into_any()
}

/// Sets up the lesson's player at `step`, and renders the current step's text and controls. `linked` is the run of a
/// share link, if there is one.
#[component]
fn GuidedLesson(lesson: Arc<Lesson>, step: usize, linked: SharedRun, homework: Option<Homework>) -> impl IntoView {
    let run_state = use_run_state();
    let player = LessonPlayer::new(run_state, lesson, step, homework);
    provide_context(player);
    provide_context(UserDatabase::fetch(run_state));
    if let Some(scene) = use_scene() {
        scene.attach_player(player);
    }
    player.start(linked);
    Effect::new(move |_| player.check_progress(run_state.status.get()));
    Effect::new(move |_| run_state.guided.predictions.set(player.predicted_responses()));
    on_cleanup(move || _ = run_state.guided.predictions.try_set(Vec::new()));
    let heading = NodeRef::<H1>::new();
    Effect::new(move |_| {
        if player.steps_entered.get() > 1 && !use_scene().is_some_and(Scene::is_slide) {
            // Wait until the step is rendered: it has another heading element.
            request_animation_frame(move || {
                if let Some(heading) = heading.get_untracked() {
                    let _ = heading.focus();
                }
            });
        }
    });
    Effect::new(move |before: Option<u32>| {
        player.phase.track();
        player.deciding_moment.track();
        player.watched.track();
        player.tried_choices.track();
        let arrivals = player.steps_entered.get();
        request_animation_frame(if before == Some(arrivals) { scroll_to_new_feedback } else { scroll_text_to_top });
        arrivals
    });
    view! {
        <section class="lesson" aria-labelledby="step-title">
            {move || {
                let here = player.current_step.get();
                view! { <StepText here heading /> <StepControls here /> }
            }}
        </section>
    }
}

/// The last element that matches a selector.
fn last_matching(selector: &str) -> Option<HtmlElement> {
    let all = document().query_selector_all(selector).ok()?;
    all.item(all.length().checked_sub(1)?)?.dyn_into::<HtmlElement>().ok()
}

/// Scrolls the lesson's text and feedback areas back to their top.
pub(crate) fn scroll_text_to_top() {
    for scrolled in [last_matching(".lesson-news"), last_matching(".lesson-text, .talk")].into_iter().flatten() {
        scrolled.set_scroll_top(0);
    }
}

/// Scrolls the lesson's text, but never the page, so that new feedback is visible from its start.
pub(super) fn scroll_to_new_feedback() {
    let Some(scrolled) = last_matching(".lesson-news") else { return };
    let Ok(all) = scrolled.query_selector_all(".news:not([data-read])") else { return };
    let fresh: Vec<Element> = (0..all.length()).filter_map(|at| all.item(at)?.dyn_into().ok()).collect();
    let (Some(first), Some(last)) = (fresh.first(), fresh.last()) else { return };
    let below = last.get_bounding_client_rect().bottom() + 8.0 - scrolled.get_bounding_client_rect().bottom();
    // Negative if the user has scrolled past it.
    let room = first.get_bounding_client_rect().top() - scrolled.get_bounding_client_rect().top() - 8.0;
    if below > 0.0 || room < 0.0 {
        scrolled.set_scroll_top(scrolled.scroll_top() + below.min(room) as i32);
    }
    for element in fresh {
        let _ = element.set_attribute("data-read", "");
    }
}

/// The title and introductory text of the step at index `here`, above the cluster diagram. `heading` receives the title
/// element, for focusing.
#[component]
fn StepText(here: usize, heading: NodeRef<H1>) -> impl IntoView {
    let player = use_lesson_player();
    let lesson = player.lesson();
    let step = &lesson.steps[here];
    view! {
        <div class="title">
            <h1 id="step-title" tabindex="-1" node_ref=heading aria-describedby="step-line">{step.title.clone()}</h1>
            <div class="so-far">
                <p id="step-line"><span class="wide">{lesson.title.clone()} ", "</span> "step " <b>{here + 1}</b> " of " {lesson.steps.len()}</p>
                {player.is_homework().then(|| view! { <HandInButton /> })}
            </div>
            <div class="lesson-text" tabindex="0">
                {step_text(player, &step.say)}
                {sources(&lesson.sources, &step.sources)}
            </div>
        </div>
    }
}

/// The controls and closing explanation of the step at index `here`, below the cluster diagram.
#[component]
fn StepControls(here: usize) -> impl IntoView {
    let player = use_lesson_player();
    let lesson = player.lesson();
    let step = &lesson.steps[here];
    let is_explore = matches!(step.kind, StepKind::Explore);
    // An embedded view has its own narration below the stage.
    let is_framed = use_scene().is_some();
    let tells = Memo::new(move |_| {
        let is_faded = player.run_state.seen_by.get() != SeenBy::Observer;
        !is_framed && (is_faded || player.phase.get() == StepPhase::Running)
    });
    view! {
        <div class="lesson-does">
            <div class="lesson-news">
                {move || match player.phase.get() {
                    StepPhase::Failed(reason) => Some(view! {
                        <div class="trouble" role="alert">
                            <p>"This step cannot be shown: " {reason} "."</p>
                            <button type="button" class="link" on:click=move |_| player.restart_step()>"Try again"</button>
                        </div>
                    }),
                    _ => None,
                }}
                <Show when=move || tells.get()><NarrationPanel /></Show>
                <PredictionRecap />
                {controls(step)}
                {player.is_last(here).then(|| view! { <Takeaways /> })}
                {move || player.is_changed.get().then(|| view! { <ChangedRunNotice /> })}
                {move || (player.ended_unexpectedly.get() && !player.is_changed.get()).then(|| view! { <UnexpectedEndNotice /> })}
                <PreparingNotice />
            </div>
            <div class="lesson-ways">
                <LessonFooter />
                <SecondaryActions is_explore />
            </div>
        </div>
    }
}

/// Shown when the learner has changed the step's run.
#[component]
fn ChangedRunNotice() -> impl IntoView {
    let player = use_lesson_player();
    view! {
        <div class="card changed news" role="status">
            <p>"You have changed this run. The rest of the lesson's script still runs, but it may end differently."</p>
            <button type="button" class="link" id="untangle" on:click=move |_| player.revert_changes()>"Back to the lesson's run"</button>
        </div>
    }
}

/// Shown when the step's run has ended differently because of what the steps before it left behind.
#[component]
fn UnexpectedEndNotice() -> impl IntoView {
    let player = use_lesson_player();
    view! {
        <div class="card changed news" role="status">
            <p>"This run ended differently from what the text says: you changed more than the lesson asked for."</p>
            <button type="button" class="link" id="own-run" on:click=move |_| player.reset_to_authored_run()>"Use the lesson's run"</button>
        </div>
    }
}

/// Shown while the run is being computed.
#[component]
fn PreparingNotice() -> impl IntoView {
    let player = use_lesson_player();
    let walks = Memo::new(move |_| player.phase.get() == StepPhase::Computing);
    move || walks.get().then(|| view! { <p class="quiet" role="status">"Preparing the run …"</p> })
}

/// The buttons to restart the step or explore freely. A step that is free exploration already (`is_explore`) has
/// neither.
#[component]
fn SecondaryActions(is_explore: bool) -> impl IntoView {
    let player = use_lesson_player();
    let own = expect_context::<UserDatabase>();
    move || {
        if player.is_exploring.get() {
            return view! { <p class="card" role="status">"You are on your own now, with all tools. The lesson waits for you."</p> }
                .into_any();
        }
        if is_explore {
            return own.button(player).into_any();
        }
        view! {
            <p class="asides">
                <button type="button" class="link" id="again" on:click=move |_| player.restart_step()>"Restart this step"</button>
                {move || own.button(player).unwrap_or_else(|| {
                    view! { <button type="button" class="link" id="roam" on:click=move |_| player.explore_freely()>"Explore from here"</button> }.into_any()
                })}
            </p>
        }
        .into_any()
    }
}

/// What the lesson has taught, shown in the last step once the others are done.
#[component]
fn Takeaways() -> impl IntoView {
    let player = use_lesson_player();
    move || {
        player.progress.read().is_finished.then(|| {
            let lesson = player.lesson();
            let items = |lines: &[Vec<TextSpan>]| lines.iter().map(|it| view! { <li>{line(it)}</li> }).collect_view();
            view! {
                <section class="card learnt" aria-label="What you have learnt">
                    <p><strong>"You have just disproved:"</strong></p>
                    <ul class="disproved">{items(&lesson.misconceptions)}</ul>
                    <p><strong>"Now you can:"</strong></p>
                    <ul>{items(&lesson.objectives)}</ul>
                </section>
            }
        })
    }
}
