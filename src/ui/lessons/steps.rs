//! The controls that each kind of step has besides its text: a goal's hints, the runs to compare, the two runs side by side, the
//! learner's own words.

use leptos::prelude::*;
use netsplit_session::lesson::text::{Block, TextSpan, before_and_after};
use netsplit_session::lesson::{LessonStep, StepKind, Variant};
use netsplit_view::glossary::TermFinder;

use super::homework::HomeworkAnswer;
use super::prose::{blocks, blocks_with_terms, line, line_with_terms};
use super::questions::{DecidingMoment, ObservationQuestion, PredictionQuestion};
use super::saved_progress;
use super::state::{LessonPlayer, StepPhase, use_lesson_player};

/// Said in place of a run's text if the learner has changed the run, so that the text is not true of it.
pub(super) const CHANGED_RUN_TEXT: &str = "You changed this run, and it ended differently.";

/// The controls below a lesson step's text, depending on its kind: a question, hints, runs to compare or a text box.
pub(super) fn controls(step: &LessonStep) -> AnyView {
    match step.kind.clone() {
        StepKind::Predict(question) => view! { <PredictionQuestion question /> }.into_any(),
        StepKind::Observe { question: Some(question), .. } => view! { <ObservationQuestion question /> }.into_any(),
        StepKind::Observe { question: None, .. } => view! { <DecidingMoment /> }.into_any(),
        StepKind::Goal { .. } => {
            view! { <GoalControls hints=step.hints.clone() after=closing_text(step) /> }.into_any()
        }
        StepKind::Explain { question, model } => view! { <WrittenAnswer question model /> }.into_any(),
        StepKind::Vary { options, .. } => view! { <VaryOptions options /> }.into_any(),
        StepKind::Twin { first, second, .. } => view! { <ComparisonSummary first=*first second=*second /> }.into_any(),
        StepKind::Run { .. } => view! { <ClosingText after=closing_text(step) /> <DecidingMoment /> }.into_any(),
        StepKind::Explore => ().into_any(),
    }
}

/// The part of a lesson step's text that appears only once the step is done.
fn closing_text(step: &LessonStep) -> Vec<Block> {
    before_and_after(&step.say).1.to_vec()
}

/// Finds the glossary terms that the current step's closing text is the first to use.
fn closing_terms(player: LessonPlayer) -> TermFinder {
    TermFinder::after_step(&player.lesson(), player.current_step.get_untracked())
}

/// The explanation shown once the step's run has been watched.
#[component]
fn ClosingText(after: Vec<Block>) -> impl IntoView {
    let player = use_lesson_player();
    let is_done = Memo::new(move |_| player.phase.get() == StepPhase::Done);
    move || {
        (is_done.get() && !after.is_empty())
            .then(|| view! { <div class="feedback meant news" role="status">{blocks_with_terms(&after, &mut closing_terms(player))}</div> })
    }
}

/// The hints for a step's goal, revealed one at a time, and a button that shows the solution. `after` is the text shown
/// once the goal is reached.
#[component]
fn GoalControls(hints: Vec<Vec<TextSpan>>, after: Vec<Block>) -> impl IntoView {
    let player = use_lesson_player();
    let count = hints.len();
    let hints = StoredValue::new(hints);
    // The first paragraph stands in one line with "Done".
    let reached = match after.first() {
        Some(Block::Paragraph(first)) => (first.clone(), after[1..].to_vec()),
        _ => (Vec::new(), after),
    };
    let reached = StoredValue::new(reached);
    let is_done = Memo::new(move |_| player.phase.get() == StepPhase::Done);
    view! {
        <Show when=move || is_done.get()>
            {reached.with_value(|(first, rest)| {
                let mut terms = closing_terms(player);
                let (lead, first) = (if first.is_empty() { "Done." } else { "Done: " }, line_with_terms(first, &mut terms));
                view! {
                    <div class="feedback reached meant news" role="status">
                        <p><strong class="promised">{lead}</strong> {first}</p>
                        {blocks_with_terms(rest, &mut terms)}
                    </div>
                }
            })}
        </Show>
        <ol class="hints" hidden=move || player.hints_shown.get() == 0 aria-label="Hints" aria-live="polite">
            {move || hints.with_value(|hints| hints.iter().take(player.hints_shown.get()).map(|hint| view! { <li>{line(hint)}</li> }).collect_view())}
        </ol>
        <Show when=move || !is_done.get()>
            <p class="help">
                <button
                    type="button"
                    class="go quiet"
                    id="hint"
                    disabled=move || { player.hints_shown.get() >= count }
                    on:click=move |_| {
                        player.hints_shown.update(|hints| *hints += 1);
                        player.record_help(player.hints_shown.get_untracked(), false);
                    }
                >
                    {move || match player.hints_shown.get() {
                        0 => "Hint".to_owned(),
                        told if told < count => format!("Another hint ({told} of {count})"),
                        _ => "No more hints".to_owned(),
                    }}
                </button>
                <button type="button" class="go quiet" id="show-me" on:click=move |_| player.show_solution()>"Show me"</button>
                {player.is_homework().then(|| view! { <button type="button" class="link" id="skip-goal" on:click=move |_| player.go_to_next_step()>{move || if player.has_recorded(player.current_step.get(), |work| work.actions.is_some()) { "Go on: this goal already counts" } else { "Skip this goal" }}</button> })}
            </p>
        </Show>
    }
}

/// Buttons that each play the simulation with different settings, for comparison. The outcome of each stays visible.
#[component]
fn VaryOptions(options: Vec<Variant>) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let items = options.into_iter().enumerate().map(|(at, option)| {
        let came = Memo::new(move |_| player.watched.read().get(&(step, at)).copied());
        let is_shown = Memo::new(move |_| player.shown_option.get() == Some(at));
        let runs = move || is_shown.get() && matches!(player.phase.get(), StepPhase::Running | StepPhase::Computing);
        let say = StoredValue::new(option.say);
        view! {
            <li class:shown=move || is_shown.get()>
                <button type="button" class="answer option" aria-pressed=move || if is_shown.get() { "true" } else { "false" } on:click=move |_| player.choose(at)>
                    <span>{option.label}</span>
                    <small class="state">
                        {move || if runs() { "Running …" } else if came.get().is_some() { "Run again" } else { "Run" }}
                    </small>
                </button>
                {move || came.get().map(|is_as_meant| view! {
                    <p class="feedback came" class:news=move || is_shown.get()>{if is_as_meant { line(&say.get_value()).into_any() } else { CHANGED_RUN_TEXT.into_any() }}</p>
                })}
            </li>
        }
    });
    view! { <ul class="options" aria-label="Runs to compare">{items.collect_view()}</ul> }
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
        {move || parting.get().map(|words| view! {
            <p class="parting news" role="status"><strong>"Where they diverge. "</strong> {words}</p>
        })}
        <ul class="feedback options pair" aria-label="Two runs">{sides.collect_view()}</ul>
    }
}

/// A text box for the learner's own explanation, and a button that then reveals the model answer.
#[component]
fn WrittenAnswer(question: Vec<TextSpan>, model: Vec<Block>) -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let is_missing = move || player.is_homework() && player.written_answer(step).trim().is_empty();
    let is_open = RwSignal::new(false);
    let answer = StoredValue::new(model);
    view! {
        <div class="own-words">
            <label for="own-words"><strong>{line(&question)}</strong></label>
            {if player.is_homework() { view! { <HomeworkAnswer /> }.into_any() } else { view! { <PrivateAnswer /> }.into_any() }}
        </div>
        <Show
            when=move || is_open.get()
            fallback=move || view! {
                <button type="button" class="go quiet" id="compare" disabled=is_missing on:click=move |_| {
                    player.record_help(0, true);
                    is_open.set(true);
                    player.complete_step();
                }>
                    "Compare with a model answer"
                </button>
            }
        >
            <section class="feedback model news" aria-label="A model answer" role="status">{answer.with_value(|model| blocks(model))}</section>
        </Show>
    }
}

/// The field for a written answer outside homework.
#[component]
fn PrivateAnswer() -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let written = saved_progress::written_answer(&player.lesson().id, &player.step_id(step));
    view! {
        <p class="not-saved" role="status">{move || written.warning()}</p>
        <textarea id="own-words" rows="5" prop:value=move || written.get() on:input=move |event| written.set(event_target_value(&event))></textarea>
        <p class="quiet" hidden=move || written.warning().is_some()>"Your answer stays in this browser. Nobody else sees it."</p>
    }
}
