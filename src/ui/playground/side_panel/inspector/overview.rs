//! Everything on the stage as lists, with its actions as buttons. The inspector shows them while nothing is selected. They are
//! also the stage's text alternative.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::Command;
use netsplit_view::facts::DisplayRole;
use netsplit_view::stage::{LinkFrame, LinkState, StageFrame};

use crate::ui::playground::interventions;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};
use crate::ui::playground::side_panel::details::RenderTick;

/// The data of the cluster diagram (nodes, links, clients), sampled whenever the inspector refreshes.
type FrameSnapshot = Memo<Arc<StageFrame>>;

/// The most nodes that the cluster diagram has room for.
const MAX_NODES: usize = 9;

/// Lists all nodes, clients and links with their states and actions, while nothing is selected. It refreshes when
/// `tick` changes.
#[component]
pub(super) fn Overview(tick: RwSignal<RenderTick>) -> impl IntoView {
    let run_state = use_run_state();
    let shown: FrameSnapshot = Memo::new(move |_| {
        tick.get();
        run_state.frame.get_untracked()
    });
    let nodes = Memo::new(move |_| shown.read().nodes.iter().map(|node| node.id).collect::<Vec<_>>());
    let links = Memo::new(move |_| shown.read().links.iter().map(|link| (link.from, link.to)).collect::<Vec<_>>());
    let clients = Memo::new(move |_| shown.read().clients.iter().map(|client| client.id).collect::<Vec<_>>());
    view! {
        <p class="detail">"Select a node, client or link, here or on the stage, to see its state."</p>
        <section class="sheet overview" aria-label="Everything on the stage">
            <div>
                <h3 id="all-nodes">"Nodes"</h3>
                <ul class="things" aria-labelledby="all-nodes">
                    <For each=move || nodes.get() key=|node| *node children=move |node| node_row(run_state, shown, node) />
                </ul>
                <AddNode nodes />
            </div>
            <div>
                <h3 id="all-clients">"Clients"</h3>
                <ul class="things" aria-labelledby="all-clients">
                    <For each=move || clients.get() key=|client| *client children=move |client| client_row(run_state, shown, client) />
                </ul>
                <p>{move || shown.read().summary.clone()}</p>
                <p><button type="button" class="chip" on:click=move |_| describe(run_state)>"Describe now"</button></p>
            </div>
            <div><h3 id="all-links">"Links"</h3>
            <table aria-labelledby="all-links">
                <thead>
                    <tr>
                        <th scope="col">"Link"</th>
                        <th scope="col">"State"</th>
                        <th scope="col">
                            <span class="unseen">"Action"</span>
                        </th>
                    </tr>
                </thead>
                <tbody>
                    <For each=move || links.get() key=|link| *link children=move |(from, to)| link_row(run_state, shown, from, to) />
                </tbody>
            </table></div>
        </section>
    }
}

/// Announces a summary of the cluster to screen readers. The live region is cleared first, since one that does not
/// change announces nothing.
fn describe(run_state: RunState) {
    run_state.announcement.set(String::new());
    let words = run_state.frame.read_untracked().summary.clone();
    request_animation_frame(move || run_state.announcement.set(words));
}

/// A node's list item: its name, its role and data, and a button that crashes or restarts it.
fn node_row(run_state: RunState, shown: FrameSnapshot, node: NodeId) -> impl IntoView {
    let is_down = Memo::new(move |_| shown.read().node(node).is_some_and(|frame| frame.role == DisplayRole::Down));
    let says = move || {
        let shown = shown.read();
        let Some(frame) = shown.node(node) else { return String::new() };
        let held = frame.disc.items.iter().filter(|item| !item.is_missing).map(|item| item.text.as_str());
        let held = held.collect::<Vec<&str>>().join(", ");
        // A node with several keys starts its description with the key that is shown, unless it is paused.
        match frame.key_state.as_ref().filter(|_| !frame.is_paused) {
            _ if held.is_empty() => frame.role_label.clone(),
            Some(state) => format!("{} = {held}{}", state.key, frame.key_status),
            None => format!("{}, holds {held}", frame.role_label),
        }
    };
    let action = move || shown.read().node(node).map_or("Crash", |frame| frame.power_label());
    let is_allowed = move || run_state.allows(if is_down.get() { Tool::Restart } else { Tool::Crash });
    view! {
        <li>
            {select_button(run_state, Selected::Node(node), node.to_string())}
            <span class="state">{says}</span>
            <button
                type="button"
                class="chip"
                hidden=move || !is_allowed()
                aria-label=move || format!("{} {node}", action())
                on:click=move |_| interventions::toggle_crash(run_state, node)
            >
                {action}
            </button>
        </li>
    }
}

/// A client's list item: its name, its oldest pending request, and a button that makes it write.
fn client_row(run_state: RunState, shown: FrameSnapshot, client: ClientId) -> impl IntoView {
    let frame = move || shown.read().clients.iter().find(|frame| frame.id == client).cloned();
    let called = frame().map_or_else(|| client.to_string(), |frame| frame.name);
    let does = move || match frame().and_then(|frame| frame.oldest_pending) {
        Some((asked, _)) => format!("{asked}, waiting"),
        None => "idle".to_owned(),
    };
    let verb = interventions::write_kind(run_state).label();
    let label = format!("{verb} as {called}");
    view! {
        <li>
            {select_button(run_state, Selected::Client(client), called)}
            <span class="state">{does}</span>
            <button
                type="button"
                class="chip"
                hidden=move || !run_state.allows(Tool::Write)
                aria-label=label
                on:click=move |_| interventions::client_writes(run_state, client)
            >
                {verb}
            </button>
        </li>
    }
}

/// A link's table row: its endpoints, its state, and a button that cuts or heals it.
fn link_row(run_state: RunState, shown: FrameSnapshot, from: Endpoint, to: Endpoint) -> impl IntoView {
    let state = Memo::new(move |_| shown.read().link(from, to).map_or(LinkState::Up, |link| link.state));
    let words = move || shown.read().link(from, to).map_or_else(String::new, link_description);
    let action = move || match state.get() {
        LinkState::Cut | LinkState::OneWay | LinkState::Flapping => "Heal",
        LinkState::Up | LinkState::Lossy | LinkState::Slow | LinkState::Holding => "Cut",
    };
    view! {
        <tr>
            <th scope="row">{select_button(run_state, Selected::Link(from, to), format!("{from}–{to}"))}</th>
            <td>{words}</td>
            <td>
                <button
                    type="button"
                    class="chip"
                    hidden=move || !run_state.allows(Tool::Links)
                    aria-label=move || format!("{} {from}–{to}", action())
                    on:click=move |_| interventions::toggle_link(run_state, from, to)
                >
                    {action}
                </button>
            </td>
        </tr>
    }
}

/// A link's state in words, followed by any delay and loss rate unless it is cut.
fn link_description(link: &LinkFrame) -> String {
    let mut words = link.state_label().to_owned();
    for more in [&link.delay, &link.loss] {
        if !more.is_empty() && link.state != LinkState::Cut {
            words += &format!(", {more}");
        }
    }
    words
}

/// A button labelled `words` that selects `on`, a node, client or link, for the inspector.
fn select_button(run_state: RunState, on: Selected, words: String) -> impl IntoView {
    view! {
        <button type="button" class="link" on:click=move |_| run_state.selected.set(Some(on))>{words}</button>
    }
}

/// A button that starts another node. It has an empty disk, and becomes a member only once it is added to the cluster
/// from its menu.
#[component]
fn AddNode(nodes: Memo<Vec<NodeId>>) -> impl IntoView {
    let run_state = use_run_state();
    let is_full = move || nodes.read().len() >= MAX_NODES;
    let can_join = move || run_state.tracked_scenario().is_some_and(|scenario| scenario.system.changes_members());
    view! {
        <p hidden=move || !(can_join() && run_state.allows(Tool::Nodes))>
            <button type="button" class="chip" disabled=is_full on:click=move |_| run_state.apply(&Command::AddNode)>"Start another node"</button>
            <span class="detail">{move || if is_full() { " Nine is the most." } else { " It is empty, and not a member until you add it to the cluster." }}</span>
        </p>
    }
}
