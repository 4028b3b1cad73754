//! The form on a client's card: a value to write, a read, and the switch for automatic traffic.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::{Operation, Update};
use netsplit_sim::sim::Command;
use netsplit_view::stage::client_cards::{WriteKind, form_key};

use super::Shown;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// The values that the clients' fields start with. They differ, so that two writes can be told apart.
const SUGGESTIONS: [&str; 6] = ["5", "7", "2", "8", "3", "6"];

/// The same for a set, such as a cart.
const ITEMS: [&str; 6] = ["lamp", "pen", "mug", "hat", "map", "key"];

/// Applies a command, and resumes playback so that its effect can be seen.
fn apply_and_play(run_state: RunState, command: &Command) {
    run_state.apply(command);
    let main = run_state.main();
    if !main.status.get_untracked().is_playing && untrack(|| main.allows(Tool::Play)) {
        main.play();
    }
}

/// Makes a client send a request to the node that it talks to.
fn send(run_state: RunState, client: ClientId, update: Update) {
    if let Some(key) = run_state.with_playback(form_key) {
        apply_and_play(run_state, &Command::Invoke { client, operation: Operation { key, update }, contact: None });
    }
}

/// The form of a client's card. Enter in the field writes its value.
pub(super) fn request_form(client: ClientId, shown: Memo<Shown>) -> AnyView {
    let run_state = use_run_state();
    let is_set = shown.read_untracked().card.write_kind == WriteKind::Include;
    let suggestion = if is_set { ITEMS } else { SUGGESTIONS }[client.slot() % SUGGESTIONS.len()];
    let typed = RwSignal::new(suggestion.to_owned());
    let (is_edited, has_focus) = (StoredValue::new(false), StoredValue::new(false));
    let offered = Memo::new(move |_| shown.with(|it| it.card.counter_amount.map(i64::from).or(it.card.offered_number)));
    // While a client adds its own amount by itself, so does its button.
    let fixed =
        Memo::new(move |_| shown.with(|it| it.card.counter_amount.filter(|_| it.card.is_automatic == Some(true))));
    // Losing the focus doesn't update the field, so a click on the button sends the value that was shown.
    Effect::new(move |_| {
        if let Some(number) = offered.get().filter(|_| !is_edited.get_value() && !has_focus.get_value()) {
            typed.set(number.to_string());
        }
    });
    let problem = RwSignal::new("");
    // A sandboxed frame fires no `submit` event. Enter in the field clicks the button, too.
    let write = move |event: leptos::ev::MouseEvent| {
        event.prevent_default();
        let value = fixed.get_untracked().map_or_else(|| typed.get_untracked(), |amount| amount.to_string());
        let parsed = shown.read_untracked().card.write_kind.parse(&value);
        problem.set(parsed.as_ref().err().copied().unwrap_or_default());
        if let Ok(update) = parsed {
            send(run_state, client, update);
        }
    };
    let edit = move |event| {
        is_edited.set_value(true);
        typed.set(event_target_value(&event));
        problem.set("");
    };
    let switch = move |event| match event_target_checked(&event) {
        true => apply_and_play(run_state, &Command::SetWorkload { client, on: true }),
        false => run_state.apply(&Command::SetWorkload { client, on: false }),
    };
    // Follows every change of the run, so that the switch springs back if the workload has nothing left to do.
    let is_automatic = move || {
        run_state.frame.track();
        shown.read().card.is_automatic == Some(true)
    };
    view! {
        <form class:fixed=move || fixed.get().is_some() on:focusout=move |_| problem.set("")>
            <input
                type="text"
                aria-label="Value"
                autocomplete="off"
                prop:value=move || typed.get()
                on:input=edit
                on:focus=move |_| _ = has_focus.try_set_value(true)
                on:blur=move |_| _ = has_focus.try_set_value(false)
            />
            <button type="submit" on:click=write>{move || fixed.get().map_or_else(|| shown.read().card.write_kind.label().to_owned(), |it| format!("+{it}"))}</button>
            <button type="button" disabled=move || !run_state.allows(Tool::Read) on:click=move |_| send(run_state, client, Update::Read)>
                "Read"
            </button>
            <label>
                <input type="checkbox" role="switch" disabled=move || shown.read().card.is_automatic.is_none() prop:checked=is_automatic on:change=switch />
                "Auto"
            </label>
            <p role="alert" class:problem=move || !problem.read().is_empty()>{move || problem.get()}</p>
        </form>
    }
    .into_any()
}
