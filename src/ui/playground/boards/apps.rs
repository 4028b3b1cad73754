//! The apps beside the cluster: text boxes at replicas, and the small apps of clients. Owns the elements; `view` decides
//! what they show, and what the user does in them becomes commands.

mod client;
mod text_box;

use std::sync::OnceLock;

use leptos::prelude::*;
use netsplit_sim::base::ClientId;
use netsplit_view::facts::SharedText;
use netsplit_view::stage::apps::{ClientApp, client_apps, shared_text};

use crate::ui::kit::deferred::use_deferred_mount;
use crate::ui::playground::run_state::use_run_state;
use client::ClientCard;
use text_box::TextCard;

/// How many editors of the replicated text are shown: enough to type on both sides of a partition.
const TEXT_BOX_COUNT: usize = 2;

static LINKED: OnceLock<fn() -> AnyView> = OnceLock::new();

/// Makes the apps' code available. Only a later module may call this.
pub(crate) fn link() {
    LINKED.get_or_init(|| || view! { <AppRow /> }.into_any());
}

/// The demo apps (text editors, carts, feeds) that use the simulated database, once deferred parts are mounted and their code is there.
pub(crate) fn place() -> impl IntoView {
    let (mount, run_state) = (use_deferred_mount(), use_run_state());
    let is_ready = Memo::new(move |_| {
        run_state.later.code();
        run_state.tracked_scenario();
        mount.is_mounted() && LINKED.get().is_some()
    });
    move || is_ready.get().then(|| LINKED.get().map(|render| untrack(render)))
}

/// The editors of the replicated text and a card of demo apps for each client; empty if the run has neither.
#[component]
fn AppRow() -> impl IntoView {
    let run_state = use_run_state();
    let text = Memo::new(move |_| {
        run_state.frame.track();
        run_state.with_playback(|playback| shared_text(playback.session().cluster())).flatten()
    });
    let apps = Memo::new(move |_| {
        run_state.frame.track();
        let seen_by = run_state.seen_by.get();
        // Clients' responses may give away the answer to a lesson's question.
        if run_state.guided.hides_outcomes.get() {
            return Vec::new();
        }
        let apps = run_state.with_playback(|playback| {
            let scenario = playback.session().scenario();
            client_apps(scenario, playback.trace_index(), playback.records_at_cursor(), seen_by)
        });
        apps.unwrap_or_default()
    });
    // Cards are keyed by client, so that a card stays in place while its content changes: a finger may be on its button.
    let owners = Memo::new(move |_| {
        let mut owners: Vec<ClientId> = apps.read().iter().map(|app| app.client).collect();
        owners.dedup();
        owners
    });
    let is_there = move || text.read().is_some() || !owners.read().is_empty();
    view! {
        <Show when=is_there>
            <section class="apps" aria-label="Apps">
                {move || text.get().map(|page| text_boxes(&page))}
                <For each=move || owners.get() key=|owner| *owner let(owner)>
                    <ClientCard apps=Memo::new(move |_| apps_of(&apps.read(), owner)) />
                </For>
            </section>
        </Show>
    }
}

/// The demo apps, such as a cart or a feed, that belong to one client.
fn apps_of(apps: &[ClientApp], owner: ClientId) -> Vec<ClientApp> {
    apps.iter().filter(|app| app.client == owner).cloned().collect()
}

/// The two editors of a replicated text, initially at its first and its last replica.
fn text_boxes(page: &SharedText) -> impl IntoView + use<> {
    let ends = [page.replicas.first().copied(), page.replicas.last().copied()];
    let shown = page.replicas.len().min(TEXT_BOX_COUNT);
    let ends = ends.into_iter().flatten().take(shown).enumerate();
    let cards = ends.map(|(place, node)| view! { <TextCard page=page.clone() node place /> });
    cards.collect_view()
}
