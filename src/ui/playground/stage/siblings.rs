//! Conflicting versions that a client has read. The user is asked which of them to keep.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_view::stage::{Conflict, SeenBy, conflicts};

use crate::ui::playground::interventions;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// Asks the user which version to keep after a client has read conflicting versions (siblings) of a key. Shows only the
/// first conflict that is known from the current perspective.
#[component]
pub(super) fn Siblings() -> impl IntoView {
    let run_state = use_run_state();
    let open = Memo::new(move |_| {
        let frame = run_state.frame.read();
        let knows = |conflict: &Conflict| match run_state.seen_by.get() {
            SeenBy::Observer => true,
            SeenBy::Client(client) => client == conflict.client,
            SeenBy::Node(_) => false,
        };
        // Clients' responses may give away the answer to a lesson's question, and a story explains conflicts itself.
        let is_told = run_state.reader.read().is_some();
        if is_told || run_state.guided.hides_outcomes.get() || !run_state.allows(Tool::Write) {
            return Vec::new();
        }
        let clients = frame.clients.len();
        let all = run_state
            .with_playback(|playback| conflicts(playback.trace_index(), clients, playback.records_at_cursor()))
            .unwrap_or_default();
        all.into_iter().filter(knows).take(1).collect::<Vec<_>>()
    });
    view! {
        <div class="conflicts" aria-live="polite">
            {move || open.get().into_iter().map(|conflict| conflict_prompt(run_state, conflict)).collect_view()}
        </div>
    }
}

/// Asks which of the conflicting versions that a client has read should stay, with a button for each resolution.
fn conflict_prompt(run_state: RunState, conflict: Conflict) -> impl IntoView {
    let frame = run_state.frame.get_untracked();
    let name = frame.clients.iter().find(|it| it.id == conflict.client).map(|it| it.name.clone()).unwrap_or_default();
    let count = conflict.values.len();
    let says = run_state.with_key_names(&format!("{name} has read {count} conflicting versions of {}.", conflict.key));
    let ways = conflict.resolutions().into_iter().map(|(words, value)| {
        let conflict = conflict.clone();
        view! {
            <button type="button" class="go quiet" on:click=move |_| interventions::resolve_conflict(run_state, &conflict, value.clone())>
                {words}
            </button>
        }
    });
    view! {
        <section class="conflict" aria-label="Conflicting versions">
            <p>{says}</p>
            <p class="ways">{ways.collect_view()}</p>
        </section>
    }
}
