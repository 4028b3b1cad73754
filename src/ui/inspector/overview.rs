//! Everything on the stage as lists, with its actions as buttons. The inspector shows them while nothing is selected. They are
//! also the stage's text alternative.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::Command;
use netsplit_view::stage::{LinkFrame, LinkState, Look, StageFrame};

use crate::ui::details::Beat;
use crate::ui::interventions;
use crate::ui::lab::{Lab, Selected, use_lab};

/// The stage as the lists show it, updated together with the panel.
type Shown = Memo<Arc<StageFrame>>;

/// The most nodes that the stage has room for.
const MOST_NODES: usize = 9;

#[component]
pub(super) fn Overview(beat: RwSignal<Beat>) -> impl IntoView {
    let lab = use_lab();
    let shown: Shown = Memo::new(move |_| {
        beat.get();
        lab.frame.get_untracked()
    });
    let nodes = Memo::new(move |_| shown.read().nodes.iter().map(|node| node.id).collect::<Vec<_>>());
    let links = Memo::new(move |_| shown.read().links.iter().map(|link| (link.from, link.to)).collect::<Vec<_>>());
    let clients = Memo::new(move |_| shown.read().clients.iter().map(|client| client.id).collect::<Vec<_>>());
    view! {
        <section class="sheet overview" aria-label="Everything on the stage">
            <div>
                <h3 id="all-nodes">"Nodes"</h3>
                <ul class="things" aria-labelledby="all-nodes">
                    <For each=move || nodes.get() key=|node| *node children=move |node| node_row(lab, shown, node) />
                </ul>
                <AddServer nodes />
            </div>
            <div>
                <h3 id="all-clients">"Clients"</h3>
                <ul class="things" aria-labelledby="all-clients">
                    <For each=move || clients.get() key=|client| *client children=move |client| client_row(lab, shown, client) />
                </ul>
                <p>{move || shown.read().summary.clone()}</p>
                <p><button type="button" class="chip" on:click=move |_| describe(lab)>"Describe now"</button></p>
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
                    <For each=move || links.get() key=|link| *link children=move |(from, to)| link_row(lab, shown, from, to) />
                </tbody>
            </table></div>
        </section>
    }
}

/// Announces what is on the stage. The live region is cleared first, since one that does not change announces nothing.
fn describe(lab: Lab) {
    lab.spoken.set(String::new());
    let words = lab.frame.read_untracked().summary.clone();
    request_animation_frame(move || lab.spoken.set(words));
}

fn node_row(lab: Lab, shown: Shown, node: NodeId) -> impl IntoView {
    let is_down = Memo::new(move |_| shown.read().node(node).is_some_and(|frame| frame.look == Look::Down));
    let says = move || {
        let shown = shown.read();
        let Some(frame) = shown.node(node) else { return String::new() };
        let held = frame.shown.items.iter().filter(|item| !item.is_gap).map(|item| item.text.as_str());
        let held = held.collect::<Vec<&str>>().join(", ");
        // Who keeps several keys says first of which one it speaks.
        let key = frame.holding.as_ref().map(|holding| holding.key.to_string());
        match key.and_then(|key| Some((frame.says.strip_prefix(&key)?.to_owned(), key))) {
            _ if held.is_empty() => frame.says.clone(),
            Some((more, key)) => format!("{key} = {held}{more}"),
            None => format!("{}, holds {held}", frame.says),
        }
    };
    let deed = move || if is_down.get() { "Start" } else { "Crash" };
    let is_allowed = move || lab.allows(if is_down.get() { Tool::Restart } else { Tool::Crash });
    view! {
        <li>
            {name(lab, Selected::Node(node), node.to_string())}
            <span class="state">{says}</span>
            <button
                type="button"
                class="chip"
                hidden=move || !is_allowed()
                aria-label=move || format!("{} {node}", deed())
                on:click=move |_| interventions::toggle_crash(lab, node)
            >
                {deed}
            </button>
        </li>
    }
}

fn client_row(lab: Lab, shown: Shown, client: ClientId) -> impl IntoView {
    let frame = move || shown.read().clients.iter().find(|frame| frame.id == client).cloned();
    let called = frame().map_or_else(|| client.to_string(), |frame| frame.name);
    let does = move || match frame().and_then(|frame| frame.waits) {
        Some((asked, _)) => format!("{asked}, no answer yet"),
        None => "idle".to_owned(),
    };
    let label = format!("Write as {called}");
    view! {
        <li>
            {name(lab, Selected::Client(client), called)}
            <span class="state">{does}</span>
            <button
                type="button"
                class="chip"
                hidden=move || !lab.allows(Tool::Write)
                aria-label=label
                on:click=move |_| interventions::client_writes(lab, client)
            >
                "Write"
            </button>
        </li>
    }
}

fn link_row(lab: Lab, shown: Shown, from: Endpoint, to: Endpoint) -> impl IntoView {
    let state = Memo::new(move |_| shown.read().link(from, to).map_or(LinkState::Up, |link| link.state));
    let words = move || shown.read().link(from, to).map_or_else(String::new, words);
    let deed = move || match state.get() {
        LinkState::Cut | LinkState::OneWay | LinkState::Flapping => "Heal",
        LinkState::Up | LinkState::Lossy | LinkState::Slow => "Cut",
    };
    view! {
        <tr>
            <th scope="row">{name(lab, Selected::Link(from, to), format!("{from}–{to}"))}</th>
            <td>{words}</td>
            <td>
                <button
                    type="button"
                    class="chip"
                    hidden=move || !lab.allows(Tool::Links)
                    aria-label=move || format!("{} {from}–{to}", deed())
                    on:click=move |_| interventions::toggle_link(lab, from, to)
                >
                    {deed}
                </button>
            </td>
        </tr>
    }
}

fn words(link: &LinkFrame) -> String {
    let mut words = link.state.word().to_owned();
    for more in [&link.delay, &link.loss] {
        if !more.is_empty() && link.state != LinkState::Cut {
            words += &format!(", {more}");
        }
    }
    words
}

/// A name as a button that selects what it names.
fn name(lab: Lab, on: Selected, words: String) -> impl IntoView {
    view! {
        <button type="button" class="link" on:click=move |_| lab.selected.set(Some(on))>{words}</button>
    }
}

/// A button that starts another server. Its disk is empty, and it becomes a member once *Take it into the cluster* in its menu
/// has succeeded.
#[component]
fn AddServer(nodes: Memo<Vec<NodeId>>) -> impl IntoView {
    let lab = use_lab();
    let is_full = move || nodes.read().len() >= MOST_NODES;
    let can_join = move || lab.running().is_some_and(|scenario| scenario.system.changes_members());
    view! {
        <p hidden=move || !(can_join() && lab.allows(Tool::Nodes))>
            <button type="button" class="chip" disabled=is_full on:click=move |_| lab.act(&Command::AddNode)>"Start another server"</button>
            <span class="detail">{move || if is_full() { " Nine is the most." } else { " It is empty, and not a member until you add it to the cluster." }}</span>
        </p>
    }
}
