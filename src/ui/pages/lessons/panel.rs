//! The panel that guides through a lesson: one scrolling column with its progress and the step's text, question
//! and feedback, and a fixed footer.

use std::sync::Arc;

use leptos::html::H2;
use leptos::prelude::*;
use netsplit_guide::glossary::TermFinder;
use netsplit_guide::lessons::vocabulary::untaught;
use netsplit_session::lesson::text::before_and_after;
use netsplit_session::lesson::{Evidence, Lesson, LessonStep, StepKind};
use netsplit_session::session::homework::HomeworkFile;
use wasm_bindgen::JsCast;
use web_sys::Element;

use super::back_and_next::LessonFooter;
use super::costs::LessonCosts;
use super::going_further::GoingFurther;
use super::hand_in::HandInButton;
use super::homework::{AskName, load_homework, progress_name};
use super::outline::Outline;
use super::own_database::UserDatabase;
use super::predictions::PredictionRecap;
use super::prose::{blocks_with_terms, line, sources};
use super::saved_progress;
use super::state::{LessonPlayer, StepPhase, use_lesson_player};
use super::steps::controls;
use super::unfinished_homework::unless_homework_is_open;
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::embed::{Scene, use_scene};
use crate::ui::pages::recording::excerpt::excerpt;
use crate::ui::pages::walkthrough::LinkedWalkthrough;
use crate::ui::playground::page_layout::SharedRun;
use crate::ui::playground::run_state::use_run_state;
use crate::ui::playground::side_panel::details::LessonDetails;
use crate::ui::playground::space_time;
use crate::ui::playground::story::playground_link::open_in_playground;

/// The panel that guides through a lesson from `step` on, as homework if the URL says so. `linked` is the run of a
/// share link to show in that step, if there is one.
#[component]
pub(crate) fn LessonPanel(lesson: Arc<Lesson>, step: usize, linked: SharedRun) -> impl IntoView {
    document().set_title(&format!("{} – Netsplit", lesson.title));
    if let Some(walkthrough) = use_context::<LinkedWalkthrough>() {
        use_run_state().notice.set(walkthrough.notice());
        return view! { <GuidedLesson lesson step linked homework=None /> }.into_any();
    }
    if !Query::read().is_homework {
        let own = lesson.clone();
        let page = move || view! { <GuidedLesson lesson=own.clone() step linked homework=None /> }.into_any();
        return unless_homework_is_open(lesson, page);
    }
    // Homework can't start from a shared run.
    linked.set_value(None);
    let begun = RwSignal::new(load_homework(&lesson.id));
    let shown = move || match begun.get() {
        None => view! { <AskName lesson=lesson.clone() begun /> }.into_any(),
        Some(homework) => {
            let lesson = Arc::new(lesson.with_seed(homework.homework.seed));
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
fn GuidedLesson(lesson: Arc<Lesson>, step: usize, linked: SharedRun, homework: Option<HomeworkFile>) -> impl IntoView {
    let run_state = use_run_state();
    let player = LessonPlayer::new(run_state, lesson, step, homework);
    provide_context(player);
    run_state.guided.untaught.set(untaught(&player.lesson()));
    provide_context(UserDatabase::fetch(run_state));
    if let Some(scene) = use_scene() {
        scene.attach_player(player);
    }
    if let Some(costs) = LessonCosts::start(&player.lesson()) {
        costs.cover_stage(player);
    }
    player.watch_homework();
    player.start(linked);
    player.follow_history();
    Effect::new(move |_| player.check_progress(run_state.status.get()));
    Effect::new(move |_| run_state.guided.predictions.set(player.predicted_responses()));
    on_cleanup(move || _ = run_state.guided.predictions.try_set(Vec::new()));
    let heading = NodeRef::<H2>::new();
    follow_steps(player.steps_entered, heading, move || {
        player.phase.track();
        player.deciding_moment.track();
        player.watched.track();
        player.tried_choices.track();
    });
    let LessonPlayer { lesson, current_step, progress, open_question, .. } = player;
    let go_to = Callback::new(move |step| player.go_to(step));
    let outline = Outline { lesson, current_step, progress, open_question: open_question.into(), go_to };
    let header = match player.is_retry() {
        true => view! { <header class="so-far"><b>{player.lesson().title.clone()}</b> <span class="retrying">"Trying again"</span></header> }.into_any(),
        false => outline.view(player.is_homework().then(|| view! { <HandInButton /> }).into_any()),
    };
    let evidence =
        move || player.shows_result().then(|| player.with_step(player.current_step.get(), highlighted_areas));
    let cited = move || {
        let lesson = player.lesson();
        sources(&lesson.sources, &lesson.steps[player.current_step.get()].sources)
    };
    view! {
        <section class="lesson" aria-labelledby="step-title" data-shows=evidence>
            <div class="lesson-column" tabindex="0" role="group" aria-labelledby="step-title">
                {header}
                {move || {
                    let here = player.current_step.get();
                    view! { {step_text(&player.lesson(), here, heading)} {space_time::table()} <StepControls here /> }
                }}
                <div class="on-request">
                    {cited}
                    {player.under_load.map_or_else(|| view! { <LessonDetails /> }.into_any(), |runs| runs.details())}
                    <SecondaryActions />
                </div>
                {player.linked.map(LinkedWalkthrough::byline)}
            </div>
            <LessonFooter />
        </section>
    }
}

/// The parts of the page that show a step's result, as the words by which the style sheet highlights them.
fn highlighted_areas(step: &LessonStep) -> String {
    let word = |evidence: &Evidence| match evidence {
        Evidence::Mark(_) => "marks",
        Evidence::Area(area) => area.word(),
        Evidence::Reading(_) => "readings",
    };
    step.shown_by.iter().map(word).collect::<Vec<_>>().join(" ")
}

/// Focuses the heading of each step that the learner enters, and scrolls to new feedback whenever something changes that
/// `track_feedback` tracks.
fn follow_steps(steps_entered: RwSignal<u32>, heading: NodeRef<H2>, track_feedback: impl Fn() + 'static) {
    Effect::new(move |_| {
        if steps_entered.get() > 1 && !use_scene().is_some_and(Scene::is_slide) {
            // Wait until the step is rendered: it has another heading element.
            request_animation_frame(move || {
                if let Some(heading) = heading.get_untracked() {
                    let _ = heading.focus();
                }
            });
        }
    });
    Effect::new(move |before: Option<u32>| {
        track_feedback();
        let arrivals = steps_entered.get();
        request_animation_frame(if before == Some(arrivals) { scroll_to_new_feedback } else { scroll_text_to_top });
        arrivals
    });
}

/// The panel's scrolling column.
fn column() -> Option<Element> {
    document().query_selector(".lesson-column").ok()?
}

/// Scrolls the panel's column back to its top.
pub(crate) fn scroll_text_to_top() {
    if let Some(column) = column() {
        column.set_scroll_top(0);
    }
}

/// Whether an element stays in place while the text scrolls under it.
fn is_sticky(element: &Element) -> bool {
    let style = window().get_computed_style(element).ok().flatten();
    style.is_some_and(|style| style.get_property_value("position").is_ok_and(|position| position == "sticky"))
}

/// Scrolls the lesson's text, but never the page, so that new feedback is visible from its start.
pub(crate) fn scroll_to_new_feedback() {
    let Some(scrolled) = column() else { return };
    let all = |selector: &str| -> Vec<Element> {
        let Ok(found) = scrolled.query_selector_all(selector) else { return Vec::new() };
        (0..found.length()).filter_map(|at| found.item(at)?.dyn_into().ok()).collect()
    };
    // What is in a closed `details` has a position too, although it can't be seen.
    let fresh = all(".news:not([data-read], details:not([open]) *)");
    let (Some(first), Some(last)) = (fresh.first(), fresh.last()) else { return };
    let window = scrolled.get_bounding_client_rect();
    let footer = scrolled.query_selector(".on-request").ok().flatten().filter(is_sticky);
    let covered = footer.map_or(0.0, |footer| footer.get_bounding_client_rect().height());
    let below = last.get_bounding_client_rect().bottom() + 8.0 + covered - window.bottom();
    let header = scrolled.query_selector(".so-far").ok().flatten().filter(is_sticky);
    let edge = header.map_or(window.top(), |header| header.get_bounding_client_rect().bottom()) + 4.0;
    // How far to scroll for an element to be at the top. Negative if the user has scrolled past it.
    let distance = |element: &Element| element.get_bounding_client_rect().top() - edge;
    let room = distance(first);
    if below > 0.0 || room < 0.0 {
        // Stop at the top of a block, so that no line of text is cut in half.
        let blocks = all(".lesson-text > *, #question, .lesson-news :is(h3, .answer, .feedback)");
        let by = blocks.iter().map(distance).filter(|by| *by >= below.max(0.0)).fold(room, f64::min);
        scrolled.set_scroll_top(scrolled.scroll_top() + by as i32);
    }
    for element in fresh {
        let _ = element.set_attribute("data-read", "");
    }
}

/// The title and introductory text of the step at index `here`. `heading` receives the title element, for
/// focusing.
fn step_text(lesson: &Lesson, here: usize, heading: NodeRef<H2>) -> impl IntoView + use<> {
    let step = &lesson.steps[here];
    view! {
        <div class="title">
            <h2 id="step-title" tabindex="-1" node_ref=heading aria-describedby="step-line">{step.title.clone()}</h2>
            <div class="lesson-text">
                {blocks_with_terms(before_and_after(&step.say).0, &mut TermFinder::at_step(lesson, here))}
            </div>
        </div>
    }
}

/// The controls and closing explanation of the step at index `here`.
#[component]
fn StepControls(here: usize) -> impl IntoView {
    let player = use_lesson_player();
    let lesson = player.lesson();
    let step = &lesson.steps[here];
    let is_about_recording = matches!(step.kind, StepKind::Explain { .. });
    let has_takeaways = player.is_last(here) && !player.has_summary() && !lesson.to_remember().1.is_empty();
    // A recording would give away the end of a run.
    let is_run = matches!(step.kind, StepKind::Run { .. });
    let is_due = Memo::new(move |_| !is_run || player.phase.get() == StepPhase::Done);
    let recordings = move || {
        let lesson = player.lesson();
        let cited = lesson.steps[here].sources.iter().filter_map(|at| lesson.sources.get(*at));
        is_due.get().then(|| cited.filter_map(excerpt).collect_view())
    };
    view! {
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
            <PredictionRecap />
            {is_about_recording.then_some(recordings)}
            {player.under_load.map(|runs| player.with_step(here, |step| runs.settings(step)))}
            {controls(step)}
            {(!is_about_recording).then_some(recordings)}
            {move || (has_takeaways && player.progress.read().is_finished).then(|| takeaways(&player.lesson()))}
            {move || player.is_changed.get().then(|| view! { <ChangedRunNotice /> })}
            {move || (player.ended_unexpectedly.get() && !player.is_changed.get()).then(|| view! { <UnexpectedEndNotice /> })}
        </div>
        <GoingFurther here />
    }
}

/// Shown when the learner has changed the step's run.
#[component]
fn ChangedRunNotice() -> impl IntoView {
    let player = use_lesson_player();
    view! {
        <div class="feedback changed news" role="status">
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
        <div class="feedback changed news" role="status">
            <p>"This run ended differently from what the text says: you changed more than the lesson asked for."</p>
            <button type="button" class="link" id="own-run" on:click=move |_| player.reset_to_authored_run()>"Use the lesson's run"</button>
        </div>
    }
}

/// The less common ways on: restarting the step, and taking its run to the playground or to another database.
#[component]
fn SecondaryActions() -> impl IntoView {
    let player = use_lesson_player();
    let own = expect_context::<UserDatabase>();
    move || {
        if player.is_exploring.get() {
            return view! { <p class="feedback" role="status">"You are on your own now. The lesson will wait for you."</p> }.into_any();
        }
        view! {
            <p class="asides">
                <button type="button" class="link" id="again" on:click=move |_| player.restart_step()>"Restart" <span class="unseen">" this step"</span></button>
                {own.button(player)}
                // A phone has no room for this button above the stage.
                <button type="button" class="link on-phones" hidden=move || player.under_load.is_some() || player.run_state.guided.is_confined.get() on:click=move |_| open_in_playground(player.run_state)>"Open in Playground"</button>
            </p>
        }
        .into_any()
    }
}

/// What the lesson has taught. Where there is no summary, the last step has it.
pub(super) fn takeaways(lesson: &Lesson) -> impl IntoView + use<> {
    let (heading, lines) = lesson.to_remember();
    view! {
        <section class="learnt" aria-labelledby="to-remember">
            <h2 id="to-remember">{heading}</h2>
            <ul>{lines.iter().map(|it| view! { <li>{line(it)}</li> }).collect_view()}</ul>
        </section>
    }
}
