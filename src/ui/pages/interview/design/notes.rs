//! What the candidate writes: their answer, the API and the data model. None of it is simulated or judged.

use leptos::prelude::*;

use super::pieces::button;
use super::state::State;
use crate::ui::kit::storage::StoredText;
use crate::ui::pages::interview::progress::{not_saved, text_field};
use crate::ui::pages::interview::storage;

/// The id, heading and placeholder of each field, with its text.
fn all(state: State) -> [(&'static str, &'static str, &'static str, StoredText); 3] {
    let id = &state.question().id;
    [
        ("own-words", "Your notes", "Type or dictate your answer as you would say it.", state.progress.answer),
        ("own-api", "API", "A line for each call.", storage::api(id)),
        ("own-data", "Data model", "A line for each table, with its key.", storage::data_model(id)),
    ]
}

/// What the candidate wrote in the follow-ups of an earlier release, under each one's question.
fn explanations(state: State) -> Vec<(String, String)> {
    let question = state.question();
    let written = question
        .requirements
        .iter()
        .map(|it| (it.ask.clone(), untrack(|| storage::explanation(&question.id, &it.id).get())));
    written.filter(|(_, text)| !text.trim().is_empty()).collect()
}

/// Everything that they have written, under its headings.
pub(super) fn written(state: State) -> Vec<(String, String)> {
    let fields = all(state).map(|(_, heading, _, text)| (heading.to_owned(), untrack(|| text.get())));
    fields.into_iter().chain(explanations(state)).collect()
}

pub(super) fn list(notes: impl IntoIterator<Item = (String, String)>) -> AnyView {
    let entries = notes.into_iter().filter(|(_, text)| !text.trim().is_empty());
    view! { <dl>{entries.map(|(heading, text)| view! { <dt>{heading}</dt> <dd class="own">{text}</dd> }).collect_view()}</dl> }.into_any()
}

pub(super) fn fields(state: State) -> AnyView {
    let fields = all(state);
    let field = |(id, heading, placeholder, text)| {
        view! { <h2><label for=id>{heading}</label> <small>"Not simulated"</small></h2> {text_field(id, text, placeholder)} }
    };
    view! {
        <section class="own-words notes">
            {not_saved(fields.iter().map(|it| it.3).collect())}
            {fields.map(field)}
            <small>"Netsplit doesn’t judge prose. This stays in your browser, and the review lets you copy it for a reviewer."</small>
            {list(explanations(state))}
        </section>
    }
    .into_any()
}

/// The button that shows or hides the notes, and the one that raises a bottom sheet, where the notes and help are.
pub(super) fn buttons(state: State, shows_notes: RwSignal<bool>, raise: &'static str) -> AnyView {
    let label = move |is_on: RwSignal<bool>, on: &'static str, off: &'static str| {
        Signal::derive(move || if is_on.get() { on } else { off }.to_owned())
    };
    let toggle_sheet = move || {
        state.is_raised.update(|it| *it = !*it);
        shows_notes.set(false);
    };
    view! {
        {button(label(state.is_raised, "Less", raise), "go quiet to-question", toggle_sheet)}
        {button(label(shows_notes, "Close notes", "Your notes"), "go quiet to-notes", move || shows_notes.update(|it| *it = !*it))}
    }
    .into_any()
}
