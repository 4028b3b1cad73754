//! The panel beside the main column: the tabs, what the open part needs, and the way on. On a phone it is a bottom sheet.

use gloo_timers::callback::Interval;
use leptos::prelude::*;
use netsplit_interview::design::Part;

use super::choices::slot_section;
use super::follow_ups;
use super::pieces::{button, prompt};
use super::state::{State, View};
use crate::ui::kit::storage::warning;
use crate::ui::kit::time_slice::now;
use crate::ui::pages::interview::progress::text_field;
use crate::ui::pages::interview::{LIST_ADDRESS, storage};
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

const MINUTE_MS: f64 = 60_000.0;
/// How many choices fit into the panel below the prompt.
const BESIDE_PROMPT_MAX: usize = 2;

/// The interview's side panel: a tab for each part, and the open part's content. On a phone it is a bottom sheet.
pub(super) fn panel(state: State) -> AnyView {
    let (tab, is_raised, clock) = (Memo::new(move |_| state.part.get().tab()), state.is_raised, clock(state));
    let tabs = state.parts().into_iter().filter(|part| part.tab() == *part).map(|part| {
        view! { <button type="button" aria-current=move || (tab.get() == part).then_some("step") on:click=move |_| state.go_to(part)>{part.meaning()}</button> }
    });
    let content = move || match tab.get() {
        Part::Design => design(state, clock),
        Part::FollowUps => follow_ups::panel(state),
        _ => beside_text(state, clock),
    };
    view! {
        <aside class=move || format!("design-panel at-{}{}", tab.get().word(), if is_raised.get() { " raised" } else { "" }) aria-label="The interview">
            <button type="button" class="handle" aria-label="Show the whole panel" aria-expanded=move || is_raised.get().to_string() on:click=move |_| is_raised.update(|it| *it = !*it)></button>
            <nav aria-label="Parts of the question">{tabs.collect_view()}</nav>
            {move || whose_design(state)}
            {content}
        </aside>
    }
    .into_any()
}

/// Says so if the design that is shown isn't the candidate's own.
fn whose_design(state: State) -> Option<AnyView> {
    let design =
        state.borrowed.get().filter(|_| matches!(state.part.get(), Part::Design | Part::FollowUps | Part::Review))?;
    let text = if design == state.question().model() {
        "This is the model design."
    } else {
        "This isn’t your saved design."
    };
    let back = button("Back to mine", "link", move || state.return_to_own_design());
    Some(
        view! { <p class="borrowed" role="status">{text} " " <span>"Changing it makes it yours. "</span> {back}</p> }
            .into_any(),
    )
}

/// "12 of 35 min", counted from when the question was opened.
fn clock(state: State) -> Signal<String> {
    let (opened_at, minutes, limit) = (now(), RwSignal::new(0), state.question().listing.minutes);
    let timer = Interval::new(5_000, move || _ = minutes.try_set(((now() - opened_at) / MINUTE_MS) as u32));
    StoredValue::new_local(timer);
    Signal::derive(move || format!("{} of {limit} min", minutes.get()))
}

/// The panel's heading, with a small note beside it.
pub(super) fn titled(title: String, aside: Signal<String>) -> AnyView {
    view! { <div class="titled"><h2 id="panel-title" tabindex="-1">{title}</h2> <small>{aside}</small></div> }
        .into_any()
}

/// The panel's footer, with the secondary buttons before the main one.
pub(super) fn footer(side: AnyView, main: AnyView) -> AnyView {
    view! { <footer>{side} <span id="next">{main}</span></footer> }.into_any()
}

/// The section with the text field for the candidate's own notes.
fn notes(state: State) -> AnyView {
    let placeholder =
        "Type or dictate your answer as you would say it. It stays in this browser, and you grade it in the review.";
    view! {
        <section class="own-words notes">
            <h2><label for="own-words">"Your notes"</label></h2>
            {text_field("own-words", state.progress.answer, placeholder)}
        </section>
    }
    .into_any()
}

/// The panel's content in the Design part: the prompt, the selected slot's choices or the notes, and the Next button.
fn design(state: State, clock: Signal<String>) -> AnyView {
    let (shows_notes, question) = (RwSignal::new(false), state.question());
    let (is_exercise, rows) = (state.is_exercise(), if question.is_matrix() { question.trials.len() } else { 1 });
    // An exercise has no follow-ups, so its outcomes are shown here, one trial after the other.
    let is_over = move || is_exercise && matches!(state.view.get(), View::Outcome { .. });
    let next_trial = move || Some(state.trial.get() + 1).filter(|at| *at < rows);
    let label = Signal::derive(move || match (is_over(), next_trial()) {
        (false, _) => "Next: See the outcome".to_owned(),
        (true, Some(at)) => format!("Next: {}", state.question().trials[at].name),
        (true, None) => "Next: Review".to_owned(),
    });
    let go_on = move || match untrack(|| (is_over(), next_trial())) {
        _ if !is_exercise => state.go_to(Part::FollowUps),
        (false, _) => state.show_outcome(None),
        (true, Some(at)) => state.set_trial(at),
        (true, None) => state.go_to(Part::Review),
    };
    let next = move || {
        state.is_raised.set(false);
        go_on();
    };
    // The prompt is folded where it would push a choice out of sight.
    let has_room = Memo::new(move |_| {
        let (question, design) = (state.question(), state.design());
        let choices = question
            .in_slot(&design, state.trial.get(), state.slot())
            .filter(|at| question.choices[*at].counts.is_none());
        let count = choices.count() + usize::from(state.borrowed.read().is_some());
        count <= BESIDE_PROMPT_MAX || shows_notes.get() || state.is_raised.get()
    });
    let notes_label = Signal::derive(move || if shows_notes.get() { "The choices" } else { "Your notes" }.to_owned());
    let raise_label =
        Signal::derive(move || if state.is_raised.get() { "The stage" } else { "The question" }.to_owned());
    let side = view! {
        {(!is_exercise).then(|| button(notes_label, "go quiet to-notes", move || shows_notes.update(|it| *it = !*it)))}
        {button(raise_label, "go quiet to-question", move || state.is_raised.update(|it| *it = !*it))}
    };
    view! {
        <div>
            <section class="brief">
                {titled(state.progress.question().title.clone(), clock)}
                <details prop:open=has_room><summary hidden=has_room>"The question"</summary> {prompt(state)}</details>
            </section>
            {move || if shows_notes.get() { notes(state) } else { slot_section(state) }}
            <p class="not-saved" role="status">{move || warning().filter(|_| !shows_notes.get())}</p>
        </div>
        {footer(side.into_any(), button(label, "go", next))}
    }
    .into_any()
}

/// The panel of the requirements, the review, the model answer and the summary.
fn beside_text(state: State, clock: Signal<String>) -> AnyView {
    let later: Vec<Part> = state.parts().into_iter().filter(|part| part.tab() == Part::Review).collect();
    let has_later = later.len() > 1 && state.part.get_untracked().tab() == Part::Review;
    let switch = later.into_iter().map(|part| {
        view! { <ToggleButton is_on=Signal::derive(move || state.part.get() == part) on:click=move |_| state.go_to(part)>{part.meaning()}</ToggleButton> }
    });
    let next = move || match state.parts().into_iter().find(|part| *part > state.part.get()) {
        Some(part) => button(format!("Next: {}", part.meaning()), "go", move || state.go_to(part)),
        None => view! { <a class="go" href=LIST_ADDRESS>"All questions"</a> }.into_any(),
    };
    let side = (!state.is_exercise())
        .then(|| button("Your notes", "go quiet to-question", move || state.is_raised.update(|it| *it = !*it)));
    view! {
        <div>
            <section>
                {titled(state.progress.question().title.clone(), clock)}
                {has_later.then(|| view! { <div class="segmented" role="group" aria-label="Parts of the review">{switch.collect_view()}</div> })}
                {state.is_exercise().then(|| prompt(state))}
            </section>
            {(!state.is_exercise()).then(|| notes(state))}
            {has_later.then(|| explanations(state)).flatten().map(|all| view! { <section><h2>"Your answers to the follow-ups"</h2> {all}</section> })}
        </div>
        {footer(side.into_any(), next.into_any())}
    }
    .into_any()
}

/// What the candidate has written in the follow-ups, if anything.
pub(super) fn explanations(state: State) -> Option<AnyView> {
    let question = state.question();
    let written = question
        .requirements
        .iter()
        .map(|it| (it.ask.clone(), untrack(|| storage::explanation(&question.id, &it.id).get())));
    let all: Vec<_> = written
        .filter(|(_, text)| !text.trim().is_empty())
        .map(|(ask, text)| view! { <dt>{ask}</dt> <dd class="own">{text}</dd> })
        .collect();
    (!all.is_empty()).then(|| view! { <dl>{all}</dl> }.into_any())
}
