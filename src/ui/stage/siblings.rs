//! Conflicting versions that a client has read. The user is asked which of them to keep.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_view::stage::{Conflict, SeenBy, conflicts};

use crate::ui::interventions;
use crate::ui::lab::{Lab, use_lab};

/// The question about the first conflict that is known from the current perspective.
#[component]
pub(super) fn Siblings() -> impl IntoView {
    let lab = use_lab();
    let open = Memo::new(move |_| {
        let frame = lab.frame.read();
        let knows = |conflict: &Conflict| match lab.seen_by.get() {
            SeenBy::Observer => true,
            SeenBy::Client(client) => client == conflict.client,
            SeenBy::Node(_) => false,
        };
        // What clients were told may be part of the answer to a lesson's question.
        // A story says itself what became of them.
        let is_told = lab.reader.read().is_some();
        if is_told || lab.guided.hides_outcomes.get() || !lab.allows(Tool::Write) {
            return Vec::new();
        }
        let clients = frame.clients.len();
        let all = lab.read(|playback| conflicts(playback.chronicle(), clients, playback.seen())).unwrap_or_default();
        all.into_iter().filter(knows).take(1).collect::<Vec<_>>()
    });
    view! {
        <div class="conflicts" aria-live="polite">
            {move || open.get().into_iter().map(|conflict| offer(lab, conflict)).collect_view()}
        </div>
    }
}

fn offer(lab: Lab, conflict: Conflict) -> impl IntoView {
    let frame = lab.frame.get_untracked();
    let name = frame.clients.iter().find(|it| it.id == conflict.client).map(|it| it.name.clone()).unwrap_or_default();
    let count = conflict.values.len();
    let says = lab.in_their_words(&format!(
        "{name} has read {count} conflicting versions of {}. Which one should stay?",
        conflict.key
    ));
    let ways = conflict.ways_out().into_iter().map(|(words, value)| {
        let conflict = conflict.clone();
        view! {
            <button type="button" class="go quiet" on:click=move |_| interventions::settle(lab, &conflict, value.clone())>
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
