//! The controls that each kind of step has besides its text: a goal's hints, the runs to compare, the two runs side by side, the
//! learner's own words.

use leptos::prelude::*;
use netsplit_session::lesson::text::{Block, Span, before_and_after};
use netsplit_session::lesson::{Step, StepKind, Variant};

use super::prose::{blocks, line};
use super::questions::{Lit, Observation, Prediction};
use super::saved_progress;
use super::state::{Phase, use_course};

/// Said in place of a run's text if the learner has changed the run, so that the text is not true of it.
pub(super) const CHANGED: &str = "You changed this run, and it ended differently.";

/// The controls of a step's kind.
pub(super) fn controls(step: &Step) -> AnyView {
    match step.kind.clone() {
        StepKind::Predict(question) => view! { <Prediction question /> }.into_any(),
        StepKind::Observe { question: Some(question), .. } => view! { <Observation question /> }.into_any(),
        StepKind::Observe { question: None, .. } => view! { <Lit /> }.into_any(),
        StepKind::Goal { .. } => view! { <Goal hints=step.hints.clone() after=after(step) /> }.into_any(),
        StepKind::Explain { question, model } => view! { <OwnWords question model /> }.into_any(),
        StepKind::Vary { options, .. } => view! { <Options options /> }.into_any(),
        StepKind::Twin { first, second, .. } => view! { <Twin first=*first second=*second /> }.into_any(),
        StepKind::Run { .. } => view! { <Meant after=after(step) /> <Lit /> }.into_any(),
        StepKind::Explore => ().into_any(),
    }
}

/// What is said once the step is done.
fn after(step: &Step) -> Vec<Block> {
    before_and_after(&step.say).1.to_vec()
}

/// What a run meant, once it has been watched.
#[component]
fn Meant(after: Vec<Block>) -> impl IntoView {
    let course = use_course();
    let is_done = Memo::new(move |_| course.phase.get() == Phase::Done);
    move || {
        (is_done.get() && !after.is_empty())
            .then(|| view! { <div class="meant news" role="status">{blocks(&after)}</div> })
    }
}

/// A goal's hints, one at a time, and a button that shows the solution.
#[component]
fn Goal(hints: Vec<Vec<Span>>, after: Vec<Block>) -> impl IntoView {
    let course = use_course();
    let count = hints.len();
    let hints = StoredValue::new(hints);
    // The first paragraph stands in one line with "Done".
    let reached = match after.first() {
        Some(Block::Paragraph(first)) => (first.clone(), after[1..].to_vec()),
        _ => (Vec::new(), after),
    };
    let reached = StoredValue::new(reached);
    let is_done = Memo::new(move |_| course.phase.get() == Phase::Done);
    view! {
        <Show when=move || is_done.get()>
            {reached.with_value(|(first, rest)| view! {
                <div class="reached meant news" role="status">
                    <p><strong class="promised">{if first.is_empty() { "Done." } else { "Done: " }}</strong> {line(first)}</p>
                    {blocks(rest)}
                </div>
            })}
        </Show>
        <ol class="hints" hidden=move || course.hints.get() == 0 aria-label="Hints" aria-live="polite">
            {move || hints.with_value(|hints| hints.iter().take(course.hints.get()).map(|hint| view! { <li>{line(hint)}</li> }).collect_view())}
        </ol>
        <Show when=move || !is_done.get()>
            <p class="help">
                <button
                    type="button"
                    class="quiet-key edged"
                    id="hint"
                    disabled=move || { course.hints.get() >= count }
                    on:click=move |_| {
                        course.hints.update(|hints| *hints += 1);
                        course.note_help(course.hints.get_untracked(), false);
                    }
                >
                    {move || match course.hints.get() {
                        0 => "Hint".to_owned(),
                        told if told < count => format!("Another hint ({told} of {count})"),
                        _ => "No more hints".to_owned(),
                    }}
                </button>
                <button type="button" class="quiet-key edged" id="show-me" on:click=move |_| course.show_solution()>"Show me"</button>
                {course.is_homework().then(|| view! { <button type="button" class="link" id="skip-goal" on:click=move |_| course.go_on()>"Skip this goal"</button> })}
            </p>
        </Show>
    }
}

/// The runs to compare. The outcome of each stays visible.
#[component]
fn Options(options: Vec<Variant>) -> impl IntoView {
    let course = use_course();
    let step = course.here.get_untracked();
    let items = options.into_iter().enumerate().map(|(at, option)| {
        let came = Memo::new(move |_| course.watched.read().get(&(step, at)).copied());
        let is_shown = Memo::new(move |_| course.shown.get() == Some(at));
        let runs = move || is_shown.get() && matches!(course.phase.get(), Phase::Running | Phase::Walking);
        let say = StoredValue::new(option.say);
        view! {
            <li class:shown=move || is_shown.get()>
                <button type="button" class="choice option" aria-pressed=move || if is_shown.get() { "true" } else { "false" } on:click=move |_| course.choose(at)>
                    <span>{option.label}</span>
                    <span class="state">
                        {move || if runs() { "runs …" } else if came.get().is_some() { "run again" } else { "run" }}
                    </span>
                </button>
                {move || came.get().map(|is_as_meant| view! {
                    <p class="came" class:news=move || is_shown.get()>{if is_as_meant { line(&say.get_value()).into_any() } else { CHANGED.into_any() }}</p>
                })}
            </li>
        }
    });
    view! { <ul class="options" aria-label="Runs to compare">{items.collect_view()}</ul> }
}

/// Two runs side by side: what they are, where they diverge, and how each ended.
#[component]
fn Twin(first: Variant, second: Variant) -> impl IntoView {
    let course = use_course();
    let step = course.here.get_untracked();
    let sides = [(0, "First", first), (1, "Second", second)].map(|(at, name, side)| {
        let came = Memo::new(move |_| course.watched.read().get(&(step, at)).copied());
        let say = StoredValue::new(side.say);
        view! {
            <li>
                <p><b>{name} ": "</b> {side.label}</p>
                {move || came.get().map(|_| view! { <p class="came news">{line(&say.get_value())}</p> })}
            </li>
        }
    });
    let parting =
        Memo::new(move |_| course.parting.get().filter(|_| course.has_parted.get()).map(|parting| parting.words));
    view! {
        <ul class="options pair" aria-label="Two runs">{sides.into_iter().collect_view()}</ul>
        {move || parting.get().map(|words| view! {
            <div class="card parting news" role="status">
                <p><strong>"Where they diverge"</strong></p>
                <p>{words}</p>
            </div>
        })}
    }
}

/// The learner's own explanation first, then a model answer.
#[component]
fn OwnWords(question: Vec<Span>, model: Vec<Block>) -> impl IntoView {
    let course = use_course();
    let step = course.here.get_untracked();
    let (lesson, id) = (course.lesson().id.clone(), course.id(step));
    let written = saved_progress::own_words(&lesson, &id);
    let is_open = RwSignal::new(false);
    let keep = move |text: String| {
        if !saved_progress::keep_own_words(&lesson, &id, &text) {
            course.is_unkept.set(true);
        }
    };
    let answer = StoredValue::new(model);
    view! {
        <div class="own-words">
            <label for="own-words"><strong>{line(&question)}</strong></label>
            <textarea id="own-words" rows="5" prop:value=written on:change=move |event| keep(event_target_value(&event))></textarea>
            <p class="quiet">"Your answer stays in this browser. Nobody else sees it."</p>
        </div>
        <Show
            when=move || is_open.get()
            fallback=move || view! {
                <button type="button" class="quiet-key edged" id="compare" on:click=move |_| {
                    is_open.set(true);
                    course.finish();
                }>
                    "Compare with a model answer"
                </button>
            }
        >
            <section class="card model news" aria-label="A model answer" role="status">{answer.with_value(|model| blocks(model))}</section>
        </Show>
    }
}
