//! The stage of a replay. A recording has no messages, so it shows the nodes, the clients and the links between them.

use leptos::prelude::*;
use netsplit_load_view::recording::{ReplayClient, ReplayCluster, ReplayFrame, ReplayNode};
use netsplit_recording::{Client, Outcome};

use super::position::Position;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::prefs::prefers_reduced_motion;

/// A place in per cent of the sheet.
type Place = (i32, i32);

/// The places of the clients and the nodes. The style sheet picks the wide or the narrow layout.
struct Layout {
    is_wide: bool,
    clients: [Place; 2],
    nodes: Vec<Place>,
    /// How many of the nodes are on Alice's side.
    minority: usize,
}

impl Layout {
    fn new(cluster: ReplayCluster, is_wide: bool) -> Self {
        let nodes = match (cluster.nodes, is_wide) {
            (1, true) => vec![(66, 52)],
            (1, false) => vec![(76, 33)],
            (3, true) => vec![(34, 52), (68, 32), (63, 75)],
            (3, false) => vec![(24, 33), (79, 19), (70, 49)],
            // Otherwise each side is a zigzag, whose first node is next to its client.
            (nodes, _) => {
                let sides = [cluster.minority, nodes - cluster.minority].map(i32::from);
                (0..2).flat_map(|side| (0..sides[side]).map(move |at| zigzag(side, at, sides[side], is_wide))).collect()
            }
        };
        let clients = if is_wide { [(10, 52), (90, 52)] } else { [(24, 74), (88, 74)] };
        Self { is_wide, clients, nodes, minority: cluster.minority.into() }
    }
}

/// The place of the node `at` among the `count` nodes of a side.
fn zigzag(side: usize, at: i32, count: i32, is_wide: bool) -> Place {
    let (outer, inner, bottom, top) = if is_wide { (27, 39, 70, 18) } else { (15, 35, 49, 13) };
    let x = if at % 2 == 0 { outer } else { inner };
    let y = if count == 1 { (bottom + top) / 2 } else { bottom + (top - bottom) * at / (count - 1) };
    (if side == 0 { x } else { 100 - x }, y)
}

/// The teeth of the tear, from top to bottom, in thousandths of the width.
const TEAR: [i32; 12] = [500, 492, 510, 494, 511, 490, 507, 495, 509, 489, 506, 500];

const HUES: [&str; 2] = ["first", "second"];

/// The replay's stage at the current frame: the nodes, the clients, their links, and a note for each side.
pub(super) fn stage(frame: Memo<ReplayFrame>, cluster: ReplayCluster, position: Position) -> impl IntoView {
    let layouts = [true, false].map(|is_wide| Layout::new(cluster, is_wide));
    let content = move || {
        let frame = frame.get();
        let notes = (0..2).map(|side| {
            let (strong, text) = frame.notes[side].clone();
            let hue = if frame.has_diverged[side] { HUES[side] } else { "calm" };
            view! { <p class=hue><b>{strong}</b>{text}</p> }
        });
        view! {
            {layouts.iter().map(|layout| drawing(&frame, layout)).collect_view()}
            {write_dots(&frame, &layouts)}
            {frame.nodes.iter().enumerate().map(|(at, node)| node_view(at, node, &layouts)).collect_view()}
            {Client::BOTH.into_iter().zip(&frame.clients).map(client_view).collect_view()}
            <div class="replay-notes">{notes.collect_view()}</div>
        }
    };
    let progress =
        move || format!("{:.2}", if prefers_reduced_motion() { 0.55 } else { (position.time.get() + 0.55).fract() });
    let is_crowded = cluster.nodes > 3;
    view! {
        <div class="replay-stage" class:is-crowded=is_crowded style=("--progress", progress) role="group" aria-label="The nodes and clients">
            {content}
        </div>
    }
}

/// The two halves of the sheet, and the links on it.
fn drawing(frame: &ReplayFrame, layout: &Layout) -> AnyView {
    let half = |side: usize| {
        let shift = if frame.is_partitioned { [-8, 8][side] } else { 0 };
        let teeth: String = (0..).zip(TEAR).map(|(at, x)| format!("L{} {}", x + shift, at * 92 - 6)).collect();
        let edge = [-9, 1009][side];
        let hue = if frame.has_diverged[side] { HUES[side] } else { "calm" };
        let torn = if frame.is_partitioned { " is-torn" } else { "" };
        view! { <path class=format!("replay-paper {hue}{torn}") d=format!("M{edge} -6{teeth}H{edge}Z") /> }
    };
    // The first `tenths` of the way from one place to another.
    let line = |(x, y): Place, (to_x, to_y): Place, tenths: i32| {
        format!("M{} {}l{} {}", x * 10, y * 10, (to_x - x) * tenths, (to_y - y) * tenths)
    };
    let (mut across, mut within) = (String::new(), String::new());
    for (at, &from) in layout.nodes.iter().enumerate() {
        for (other, &to) in layout.nodes.iter().enumerate().skip(at + 1) {
            match (at < layout.minority) == (other < layout.minority) {
                true => within += &line(from, to, 10),
                false if frame.is_partitioned => across += &(line(from, to, 3) + &line(to, from, 3)),
                false => across += &line(from, to, 10),
            }
        }
    }
    // In the wide layout, a straight line from Alice to another node would seem to end at n1.
    let contact = |client: usize, node: usize| match (layout.clients[client], layout.nodes[node]) {
        ((x, y), (to_x, to_y)) if client == 0 && node > 0 && layout.is_wide => {
            format!("M{x}0 {y}0Q300 {} {to_x}0 {to_y}0", if to_y < y { -100 } else { 1000 })
        }
        (from, to) => line(from, to, 10),
    };
    let contacts = (0..).zip(&frame.clients).filter_map(|(at, it)| Some(contact(at, usize::from(it.node?) - 1)));
    let class = if layout.is_wide { "for-wide" } else { "for-narrow" };
    view! {
        <svg class=class viewBox="0 0 1000 1000" preserveAspectRatio="none" aria-hidden="true">
            {half(0)} {half(1)}
            <path class="replay-wire" class:is-idle={!frame.is_partitioned && frame.has_diverged[1]} d=across />
            <path class="replay-wire" d=within />
            <path class="replay-contact" d=String::from_iter(contacts) />
        </svg>
    }
    .into_any()
}

/// A dot that travels wherever writes are getting through. It stands for the stream, not for one message.
fn write_dots(frame: &ReplayFrame, layouts: &[Layout; 2]) -> Vec<AnyView> {
    let dot = |from: &dyn Fn(&Layout) -> Place, to: usize, side: usize| {
        let between = |start: i32, end: i32| format!("calc({start}% + {}% * var(--progress))", end - start);
        let [wide, narrow] = layouts.each_ref().map(|it| {
            format!("{} auto auto {}", between(from(it).1, it.nodes[to].1), between(from(it).0, it.nodes[to].0))
        });
        let class = format!("replay-dot {}", HUES[side]);
        view! { <i class=class style=("--wide", wide) style=("--narrow", narrow)></i> }.into_any()
    };
    let served = frame
        .clients
        .iter()
        .enumerate()
        .filter(|(_, it)| matches!(it.outcome, Some(Outcome::Acknowledged | Outcome::Lost)));
    let straight = served.filter(|(side, it)| *side == 1 || it.node == Some(1));
    let requests =
        straight.filter_map(|(side, it)| Some(dot(&|layout| layout.clients[side], usize::from(it.node?) - 1, side)));
    let majority = layouts[0].minority..frame.nodes.len();
    let leader = majority.clone().find(|at| frame.nodes[*at].leads);
    let followers = majority.filter(|at| Some(*at) != leader && frame.nodes[*at].is_ahead);
    let replication = followers.filter_map(|to| leader.map(|from| dot(&|layout| layout.nodes[from], to, 1)));
    requests.chain(replication).collect()
}

/// Renders the node at index `at` on the replay's stage, with its latest write and its role.
fn node_view(at: usize, node: &ReplayNode, layouts: &[Layout; 2]) -> AnyView {
    let hue = node.latest.filter(|_| node.is_ahead).map_or("calm", |(client, _)| HUES[client as usize]);
    let state = match () {
        () if node.is_down => " is-down",
        () if node.is_unacknowledged => " is-unacknowledged",
        () => "",
    };
    let latest =
        node.latest.filter(|_| !node.is_down).map(|(client, number)| view! { <i>{&client.name()[..1]}</i>{number} });
    let pill = (!node.pill.is_empty()).then(|| {
        let class = match (node.leads, node.is_replaced) {
            (true, false) => "is-leader",
            (true, true) => "is-replaced",
            (false, _) => "",
        };
        view! { <em class=class>{node.leads.then(|| view! { <Icon name="crown" /> })}{node.pill.clone()}</em> }
    });
    let [wide, narrow] = layouts.each_ref().map(|it| format!("{}% auto auto {}%", it.nodes[at].1, it.nodes[at].0));
    view! {
        <div class=format!("replay-node {hue}{state}") style=("--wide", wide) style=("--narrow", narrow)>
            <span>{format!("n{}", at + 1)}</span> <b>{latest}</b> {pill}
        </div>
    }
    .into_any()
}

/// A client's card on the replay's stage: its request, the response, and what is known of it in hindsight.
fn client_view((client, card): (Client, &ReplayClient)) -> AnyView {
    let tone = match card.outcome {
        None | Some(Outcome::TimedOut) => "tone-wait",
        Some(Outcome::Rejected) => "tone-plain",
        Some(_) => "tone-ok",
    };
    let hindsight = if card.outcome == Some(Outcome::TimedOut) { "tone-plain" } else { "tone-bad" };
    view! {
        <div class=format!("replay-client {}", HUES[client as usize])>
            <strong><i aria-hidden="true">{&client.name()[..1]}</i>{client.name()}</strong>
            <span>{card.request.clone()}</span>
            <b class=tone>{card.response.clone()}</b>
            <b class=hindsight>{card.hindsight}</b>
        </div>
    }
    .into_any()
}
