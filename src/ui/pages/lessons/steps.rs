//! The controls that each kind of step has besides its text: a goal's hints, the runs to compare, the two runs side by side, the
//! learner's own words.

use leptos::prelude::*;
use netsplit_guide::glossary::TermFinder;
use netsplit_session::lesson::text::{Block, TextSpan, before_and_after};
use netsplit_session::lesson::{Lesson, LessonStep, StepKind, Variant};

use super::homework::HomeworkAnswer;
use super::prose::{blocks, blocks_with_terms, line, line_with_terms};
use super::questions::{DecidingMoment, ObservationQuestion, PredictionQuestion};
use super::saved_progress;
use super::state::{StepPhase, use_lesson_player};

/// Said in place of a run's text if the learner has changed the run, so that the text is not true of it.
pub(super) const CHANGED_RUN_TEXT: &str = "You changed this run, and it ended differently.";

/// The controls below a lesson step's text, depending on its kind: a question, hints, runs to compare or a text box.
pub(super) fn controls(step: &LessonStep) -> AnyView {
    match step.kind.clone() {
        StepKind::Predict(question) => view! { <PredictionQuestion question /> }.into_any(),
        StepKind::Observe { question: Some(question), .. } => view! { <ObservationQuestion question /> }.into_any(),
        StepKind::Observe { question: None, .. } => view! { <DecidingMoment /> }.into_any(),
        StepKind::Goal { .. } => view! { <GoalControls hints=step.hints.clone() /> }.into_any(),
        StepKind::Explain { question, model } => view! { <WrittenAnswer question model /> }.into_any(),
        StepKind::Vary { options, .. } => view! { <VaryOptions options /> }.into_any(),
        StepKind::Twin { first, second, .. } => view! { <ComparisonSummary first=*first second=*second /> }.into_any(),
        StepKind::Run { .. } => view! { <ClosingText /> }.into_any(),
        StepKind::Explore => ().into_any(),
    }
}

/// The part of a step's text that appears only once it is done, and the finder of the terms that it is the first to use.
fn text_after(lesson: &Lesson, step: usize) -> (&[Block], TermFinder) {
    (before_and_after(&lesson.steps[step].say).1, TermFinder::after_step(lesson, step))
}

/// The explanation of a goal that has been reached.
fn reached_text(lesson: &Lesson, step: usize) -> impl IntoView + use<> {
    let (after, mut terms) = text_after(lesson, step);
    // The first paragraph stands in one line with "Done".
    let (first, rest) = match after {
        [Block::Paragraph(first), rest @ ..] => (first.as_slice(), rest),
        _ => (&[][..], after),
    };
    let (lead, first) = (if first.is_empty() { "Done." } else { "Done: " }, line_with_terms(first, &mut terms));
    view! {
        <div class="feedback reached meant news" role="status">
            <p><strong class="promised">{lead}</strong> {first}</p>
            {blocks_with_terms(rest, &mut terms)}
        </div>
    }
}

/// The verdict on any prediction and the step's closing text, which appear once the step is done.
#[component]
fn ClosingText() -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let is_done = Memo::new(move |_| player.phase.get() == StepPhase::Done);
    move || {
        let lesson = player.lesson();
        let (after, mut terms) = text_after(&lesson, step);
        let lead = player.feedback_lead(!after.is_empty());
        (is_done.get() && (lead.is_some() || !after.is_empty())).then(|| {
            view! { <div class="feedback meant news" role="status">{lead} {blocks_with_terms(after, &mut terms)}</div> }
        })
    }
}

/// The controls of a goal step: hints one at a time, the solution, a skip button in homework, and the text shown on reaching the
/// goal.
#[component]
fn GoalControls(hints: Vec<Vec<TextSpan>>) -> impl IntoView {
    let player = use_lesson_player();
    let (step, shown, count) = (player.current_step.get_untracked(), player.hints_shown, hints.len());
    let is_done = Memo::new(move |_| player.phase.get() == StepPhase::Done);
    let reveal = move |_| {
        shown.update(|hints| *hints += 1);
        player.record_help(shown.get_untracked(), false);
    };
    let counts = move || player.has_recorded(player.current_step.get(), |work| work.actions.is_some());
    let skip = move || {
        let label = move || if counts() { "Go on: this goal already counts" } else { "Skip this goal" };
        view! { <button type="button" class="link" id="skip-goal" on:click=move |_| player.go_to_next_step()>{label}</button> }
    };
    view! {
        {move || is_done.get().then(|| reached_text(&player.lesson(), step))}
        <ol class="hints" hidden=move || shown.get() == 0 aria-label="Hints" aria-live="polite">
            {move || hints.iter().take(shown.get()).map(|hint| view! { <li>{line(hint)}</li> }).collect_view()}
        </ol>
        <Show when=move || !is_done.get()>
            <p class="help">
                <button type="button" class="go quiet" id="hint" disabled=move || { shown.get() >= count } on:click=reveal>
                    {move || match shown.get() {
                        0 => "Hint".to_owned(),
                        told if told < count => format!("Another hint ({told} of {count})"),
                        _ => "No more hints".to_owned(),
                    }}
                </button>
                <button type="button" class="go quiet" id="show-me" on:click=move |_| player.show_solution()>"Show me"</button>
                {player.is_homework().then(skip)}
            </p>
        </Show>
    }
}

/// One of the runs to compare, with what it showed. `outcome` is set once it has been watched, and says whether it ended
/// as its author intended.
fn option_item(
    label: String,
    say: impl Fn(bool) -> AnyView + Send + 'static,
    is_shown: Memo<bool>,
    shows_all: RwSignal<bool>,
    is_running: Signal<bool>,
    outcome: Memo<Option<bool>>,
    choose: impl Fn() + 'static,
) -> AnyView {
    view! {
        <li class:shown=move || is_shown.get()>
            <button type="button" class="answer option" aria-pressed=move || is_shown.get().to_string() on:click=move |_| choose()>
                <span>{label}</span>
                <small class="state">
                    {move || if is_running.get() { "Running …" } else if outcome.get().is_some() { "Run again" } else { "Run" }}
                </small>
            </button>
            {move || outcome.get().map(|it| view! {
                <div class="feedback came" class:news=is_shown hidden=move || !is_shown.get() && !shows_all.get()>{say(it)}</div>
            })}
        </li>
    }
    .into_any()
}

/// Buttons that each play the simulation with different settings, for comparison. Earlier outcomes are shown on request.
#[component]
fn VaryOptions(options: Vec<Variant>) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let shows_all = RwSignal::new(false);
    let items = options.into_iter().enumerate().map(|(at, Variant { label, say, .. })| {
        let outcome = Memo::new(move |_| player.watched.read().get(&(step, at)).copied());
        let is_shown = Memo::new(move |_| player.shown_option.get() == Some(at));
        let runs = move || is_shown.get() && matches!(player.phase.get(), StepPhase::Running | StepPhase::Computing);
        let say = move |is_as_meant| {
            let lead = (at == 0).then(|| player.feedback_lead(true));
            let text = if is_as_meant { line(&say).into_any() } else { CHANGED_RUN_TEXT.into_any() };
            view! { {lead} <p>{text}</p> }.into_any()
        };
        option_item(label, say, is_shown, shows_all, Signal::derive(runs), outcome, move || player.choose(at))
    });
    let has_hidden =
        move || player.watched.read().keys().any(|(of, at)| *of == step && Some(*at) != player.shown_option.get());
    view! {
        <ul class="options" aria-label="Runs to compare">{items.collect_view()}</ul>
        <button type="button" class="link" id="all-results" hidden=move || !has_hidden() || player.is_slide on:click=move |_| shows_all.update(|it| *it = !*it)>
            {move || if shows_all.get() { "Show only this result" } else { "Show all results" }}
        </button>
    }
}

/// Two runs side by side: where they diverge, and how each ended.
#[component]
fn ComparisonSummary(first: Variant, second: Variant) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let sides = [first, second].into_iter().enumerate().map(|(at, side)| {
        let has_ended = Memo::new(move |_| player.watched.read().contains_key(&(step, at)));
        move || {
            has_ended.get().then(
                || view! { <li class="came news"><strong>{side.label.clone()} ": "</strong> {line(&side.say)}</li> },
            )
        }
    });
    let parting = Memo::new(move |_| {
        player.divergence.get().filter(|_| player.has_diverged.get()).map(|parting| parting.description)
    });
    view! {
        {move || parting.get().filter(|_| player.phase.get() != StepPhase::Done).map(|words| view! {
            <p class="parting news" role="status"><strong>"Where they diverge. "</strong> {words}</p>
        })}
        <ul class="feedback options pair" aria-label="Two runs">
            {move || player.feedback_lead(true).map(|lead| view! { <li class="news">{lead}</li> })}
            {sides.collect_view()}
        </ul>
    }
}

/// A question, a `field` for the learner's own explanation, and a button that then reveals the model answer.
fn written_answer(
    question: &[TextSpan],
    model: Vec<Block>,
    field: AnyView,
    is_missing: Signal<bool>,
    on_open: Callback<()>,
) -> AnyView {
    let is_open = RwSignal::new(false);
    let open = move |_| {
        is_open.set(true);
        on_open.run(());
    };
    view! {
        <div class="own-words"><label for="own-words"><strong>{line(question)}</strong></label> {field}</div>
        <Show
            when=move || is_open.get()
            fallback=move || view! { <button type="button" class="go quiet" id="compare" disabled=is_missing on:click=open>"Compare with a model answer"</button> }
        >
            <section class="feedback model news" aria-label="A model answer" role="status">{blocks(&model)}</section>
        </Show>
    }
    .into_any()
}

/// A question that the learner answers in their own words, with a model answer to reveal. Revealing it completes the
/// step.
#[component]
fn WrittenAnswer(question: Vec<TextSpan>, model: Vec<Block>) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let is_missing = Signal::derive(move || player.is_homework() && player.written_answer(step).trim().is_empty());
    let field = match player.is_homework() {
        true => view! { <HomeworkAnswer /> }.into_any(),
        false => private_answer(&player.lesson().id, &player.step_id(step)),
    };
    let on_open = move |()| {
        player.record_help(0, true);
        player.complete_step();
    };
    written_answer(&question, model, field, is_missing, Callback::new(on_open))
}

/// The field for a written answer outside homework.
fn private_answer(lesson: &str, step: &str) -> AnyView {
    let written = saved_progress::written_answer(lesson, step);
    view! {
        <p class="not-saved" role="status">{move || written.warning()}</p>
        <textarea id="own-words" rows="5" prop:value=move || written.get() on:input=move |event| written.set(event_target_value(&event))></textarea>
        <p class="quiet" hidden=move || written.warning().is_some()>"Your answer stays in this browser. Nobody else sees it."</p>
    }
    .into_any()
}
