//! The panel that guides through a lesson: progress, text, the step's controls, and the footer.

use std::sync::Arc;

use leptos::html::H1;
use leptos::prelude::*;
use netsplit_session::lesson::text::Span;
use netsplit_session::lesson::{Lesson, StepKind};
use netsplit_session::session::homework::Homework;
use netsplit_view::stage::SeenBy;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::back_and_next::Foot;
use super::homework::{AskName, HandInKey, progress_name, stored};
use super::linked::Linked;
use super::own_database::OwnDatabase;
use super::predictions::Recall;
use super::prose::{line, sources, step_text};
use super::saved_progress;
use super::state::{Course, Phase, use_course};
use super::steps::controls;
use crate::ui::details::DetailsKey;
use crate::ui::embed::{Scene, use_scene};
use crate::ui::lab::use_lab;
use crate::ui::story::Telling;
use crate::ui::url_parameters::Query;

/// A lesson, starting at a step; that step has the run of a share link, if there is one.
#[component]
pub(crate) fn LessonPanel(lesson: Arc<Lesson>, step: usize, linked: Linked) -> impl IntoView {
    document().set_title(&format!("{} – Netsplit", lesson.title));
    if !Query::read().is_homework {
        return view! { <Guide lesson step linked homework=None /> }.into_any();
    }
    // Somebody else's run is no homework.
    linked.set_value(None);
    let begun = RwSignal::new(stored(&lesson));
    let shown = move || match begun.get() {
        None => view! { <AskName lesson=lesson.clone() begun /> }.into_any(),
        Some(homework) => {
            let lesson = Arc::new(lesson.with_seed(homework.seed));
            let here = saved_progress::of(&progress_name(&lesson.id)).here;
            let step = if step == 0 { lesson.step_named(&here).unwrap_or(0) } else { step };
            view! { <Guide lesson step linked homework=Some(homework) /> }.into_any()
        }
    };
    shown.into_any()
}

#[component]
fn Guide(lesson: Arc<Lesson>, step: usize, linked: Linked, homework: Option<Homework>) -> impl IntoView {
    let lab = use_lab();
    let course = Course::new(lab, lesson, step, homework);
    provide_context(course);
    provide_context(OwnDatabase::fetch(lab));
    if let Some(scene) = use_scene() {
        scene.follow(course);
    }
    course.begin(linked);
    Effect::new(move |_| course.look(lab.clock.get()));
    Effect::new(move |_| lab.guided.guesses.set(course.guesses()));
    on_cleanup(move || _ = lab.guided.guesses.try_set(Vec::new()));
    let heading = NodeRef::<H1>::new();
    Effect::new(move |_| {
        if course.arrivals.get() > 1 && !use_scene().is_some_and(Scene::is_slide) {
            // Wait until the step is rendered: it has another heading element.
            request_animation_frame(move || {
                if let Some(heading) = heading.get_untracked() {
                    let _ = heading.focus();
                }
            });
        }
    });
    Effect::new(move |before: Option<u32>| {
        course.phase.track();
        course.lit.track();
        course.watched.track();
        course.tried.track();
        let arrivals = course.arrivals.get();
        request_animation_frame(if before == Some(arrivals) { show_news } else { show_top });
        arrivals
    });
    view! {
        <section class="lesson" aria-labelledby="step-title">
            {move || {
                let here = course.here.get();
                view! { <Said here heading /> <Does here /> }
            }}
        </section>
    }
}

/// The last element that matches a selector.
fn found(selector: &str) -> Option<HtmlElement> {
    let all = document().query_selector_all(selector).ok()?;
    all.item(all.length().checked_sub(1)?)?.dyn_into::<HtmlElement>().ok()
}

/// Scrolls the text to its beginning.
pub(crate) fn show_top() {
    for scrolled in [found(".lesson-news"), found(".lesson-text, .talk")].into_iter().flatten() {
        scrolled.set_scroll_top(0);
    }
}

/// Scrolls the text, but never the page, until what is new is visible from its beginning: an answer before what it is about.
pub(super) fn show_news() {
    let Some(scrolled) = found(".lesson-news") else { return };
    let Ok(all) = scrolled.query_selector_all(".news:not([data-read])") else { return };
    let fresh: Vec<Element> = (0..all.length()).filter_map(|at| all.item(at)?.dyn_into().ok()).collect();
    let (Some(first), Some(last)) = (fresh.first(), fresh.last()) else { return };
    let below = last.get_bounding_client_rect().bottom() + 8.0 - scrolled.get_bounding_client_rect().bottom();
    // Above the edge if its reader had scrolled past its place.
    let room = first.get_bounding_client_rect().top() - scrolled.get_bounding_client_rect().top() - 8.0;
    if below > 0.0 || room < 0.0 {
        scrolled.set_scroll_top(scrolled.scroll_top() + below.min(room) as i32);
    }
    for element in fresh {
        let _ = element.set_attribute("data-read", "");
    }
}

/// What a step says, above the stage: its text until it is done.
#[component]
fn Said(here: usize, heading: NodeRef<H1>) -> impl IntoView {
    let course = use_course();
    let lesson = course.lesson();
    let step = &lesson.steps[here];
    view! {
        <div class="title">
            <h1 id="step-title" tabindex="-1" node_ref=heading aria-describedby="step-line">{step.title.clone()}</h1>
            <div class="so-far">
                <p id="step-line"><span class="wide">{lesson.title.clone()} ", "</span> "step " <b>{here + 1}</b> " of " {lesson.steps.len()}</p>
                {course.is_homework().then(|| view! { <HandInKey /> })}
                // A scene has no details.
                {use_scene().is_none().then(|| view! { <DetailsKey /> })}
            </div>
            <div class="lesson-text" tabindex="0">
                {step_text(course, &step.say)}
                {sources(&lesson.sources, &step.sources)}
            </div>
        </div>
    }
}

/// What there is to do in a step, below the stage, and what it meant.
#[component]
fn Does(here: usize) -> impl IntoView {
    let course = use_course();
    let lesson = course.lesson();
    let step = &lesson.steps[here];
    let is_explore = matches!(step.kind, StepKind::Explore);
    // A scene tells it below its own stage.
    let is_framed = use_scene().is_some();
    let tells = Memo::new(move |_| {
        let is_faded = course.lab.seen_by.get() != SeenBy::Observer;
        !is_framed && (is_faded || course.phase.get() == Phase::Running)
    });
    view! {
        <div class="lesson-does">
            <div class="lesson-news">
                {move || match course.phase.get() {
                    Phase::Failed(reason) => Some(view! {
                        <div class="trouble" role="alert">
                            <p>"This step cannot be shown: " {reason} "."</p>
                            <button type="button" class="link" on:click=move |_| course.again()>"Try again"</button>
                        </div>
                    }),
                    _ => None,
                }}
                <Show when=move || tells.get()><Telling /></Show>
                <Recall />
                {controls(step)}
                {course.is_last(here).then(|| view! { <Learnt /> })}
                {move || course.is_changed.get().then(|| view! { <Changed /> })}
                {move || (course.went_otherwise.get() && !course.is_changed.get()).then(|| view! { <Otherwise /> })}
                <Walking />
            </div>
            <div class="lesson-ways">
                <Foot />
                <Aside is_explore />
            </div>
        </div>
    }
}

/// Shown when the learner has changed the step's run.
#[component]
fn Changed() -> impl IntoView {
    let course = use_course();
    view! {
        <div class="card changed news" role="status">
            <p>"You have changed this run. The rest of the lesson's script still runs, but it may end differently."</p>
            <button type="button" class="link" id="untangle" on:click=move |_| course.untangle()>"Back to the lesson's run"</button>
        </div>
    }
}

/// Shown when the step's run has ended differently because of what the steps before it left behind.
#[component]
fn Otherwise() -> impl IntoView {
    let course = use_course();
    view! {
        <div class="card changed news" role="status">
            <p>"This run ended differently from what the text says: you changed more than the lesson asked for."</p>
            <button type="button" class="link" id="own-run" on:click=move |_| course.own_run()>"Use the lesson's run"</button>
        </div>
    }
}

/// Shown while the run is being computed.
#[component]
fn Walking() -> impl IntoView {
    let course = use_course();
    let walks = Memo::new(move |_| course.phase.get() == Phase::Walking);
    move || walks.get().then(|| view! { <p class="quiet" role="status">"Preparing the run …"</p> })
}

/// The ways that do not lead on: restart the step, or explore freely.
#[component]
fn Aside(is_explore: bool) -> impl IntoView {
    let course = use_course();
    let own = expect_context::<OwnDatabase>();
    move || {
        if course.roams.get() {
            return view! { <p class="card" role="status">"You are on your own now, with all tools. The lesson waits for you."</p> }
                .into_any();
        }
        if is_explore {
            return own.button(course).into_any();
        }
        view! {
            <p class="asides">
                <button type="button" class="link" id="again" on:click=move |_| course.again()>"Restart this step"</button>
                {move || own.button(course).unwrap_or_else(|| {
                    view! { <button type="button" class="link" id="roam" on:click=move |_| course.roam()>"Explore from here"</button> }.into_any()
                })}
            </p>
        }
        .into_any()
    }
}

/// What the learner takes along, shown in the last step to those who have done the others.
#[component]
fn Learnt() -> impl IntoView {
    let course = use_course();
    move || {
        course.done.read().is_finished.then(|| {
            let lesson = course.lesson();
            let items = |lines: &[Vec<Span>]| lines.iter().map(|it| view! { <li>{line(it)}</li> }).collect_view();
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
