//! The stage of a replay. A recording has no messages, so it shows the nodes, the clients and the links between them.

use leptos::prelude::*;
use netsplit_load_view::recording::{ReplayClient, ReplayFrame, ReplayNode};
use netsplit_recording::{Client, Outcome};

use super::position::Position;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::prefs::prefers_reduced_motion;

/// The places of n1, n2, n3, Alice and Bob, in per cent of the sheet. The style sheet picks one of the two layouts.
type Places = [(i32, i32); 5];
const WIDE: Places = [(34, 52), (68, 32), (63, 75), (10, 52), (90, 52)];
const NARROW: Places = [(24, 33), (79, 19), (70, 49), (24, 74), (88, 74)];

/// The teeth of the tear, from top to bottom, in thousandths of the width.
const TEAR: [i32; 12] = [500, 492, 510, 494, 511, 490, 507, 495, 509, 489, 506, 500];

const HUES: [&str; 2] = ["first", "second"];

/// The replay's stage at the current frame: the nodes, the clients, their links, and a note for each side.
pub(super) fn stage(frame: Memo<ReplayFrame>, position: Position) -> impl IntoView {
    let content = move || {
        let frame = frame.get();
        let notes = (0..2).map(|side| {
            let (strong, text) = frame.notes[side].clone();
            let hue = if frame.has_diverged[side] { HUES[side] } else { "calm" };
            view! { <p class=hue><b>{strong}</b>{text}</p> }
        });
        view! {
            {drawing(&frame, &WIDE, "for-wide")}
            {drawing(&frame, &NARROW, "for-narrow")}
            {write_dots(&frame)}
            {frame.nodes.iter().enumerate().map(node_view).collect_view()}
            {Client::BOTH.into_iter().zip(&frame.clients).map(client_view).collect_view()}
            <div class="replay-notes">{notes.collect_view()}</div>
        }
    };
    let progress =
        move || format!("{:.2}", if prefers_reduced_motion() { 0.55 } else { (position.time.get() + 0.55).fract() });
    view! { <div class="replay-stage" style=("--progress", progress) role="group" aria-label="The nodes and clients">{content}</div> }
}

/// The two halves of the sheet, and the links on it.
fn drawing(frame: &ReplayFrame, places: &Places, class: &'static str) -> AnyView {
    let half = |side: usize| {
        let shift = if frame.is_partitioned { [-8, 8][side] } else { 0 };
        let teeth: String = (0..).zip(TEAR).map(|(at, x)| format!("L{} {}", x + shift, at * 92 - 6)).collect();
        let edge = [-9, 1009][side];
        let hue = if frame.has_diverged[side] { HUES[side] } else { "calm" };
        let torn = if frame.is_partitioned { " is-torn" } else { "" };
        view! { <path class=format!("replay-paper {hue}{torn}") d=format!("M{edge} -6{teeth}H{edge}Z") /> }
    };
    // The first `tenths` of the way from one place to another.
    let line = |from: usize, to: usize, tenths: i32| {
        let ((x, y), (to_x, to_y)) = (places[from], places[to]);
        format!("M{} {}l{} {}", x * 10, y * 10, (to_x - x) * tenths, (to_y - y) * tenths)
    };
    let across = |to| if frame.is_partitioned { line(0, to, 3) + &line(to, 0, 3) } else { line(0, to, 10) };
    // In the wide layout, a straight line from Alice to n2 or n3 would seem to end at n1.
    let contact = |from: usize, to: usize| match (places[from], places[to]) {
        ((x, y), (to_x, to_y)) if from == 3 && to > 0 && *places == WIDE => {
            format!("M{x}0 {y}0Q300 {} {to_x}0 {to_y}0", if to_y < y { -100 } else { 1000 })
        }
        _ => line(from, to, 10),
    };
    let contacts = (3..).zip(&frame.clients).filter_map(|(at, it)| Some(contact(at, usize::from(it.node?) - 1)));
    view! {
        <svg class=class viewBox="0 0 1000 1000" preserveAspectRatio="none" aria-hidden="true">
            {half(0)} {half(1)}
            <path class="replay-wire" class:is-idle={!frame.is_partitioned && frame.has_diverged[1]} d=across(1) + &across(2) />
            <path class="replay-wire" d=line(1, 2, 10) />
            <path class="replay-contact" d=String::from_iter(contacts) />
        </svg>
    }
    .into_any()
}

/// A dot that travels wherever writes are getting through. It stands for the stream, not for one message.
fn write_dots(frame: &ReplayFrame) -> Vec<AnyView> {
    let dot = |from: usize, to: usize, side: usize| {
        let between = |start: i32, end: i32| format!("calc({start}% + {}% * var(--progress))", end - start);
        let place =
            |it: &Places| format!("{} auto auto {}", between(it[from].1, it[to].1), between(it[from].0, it[to].0));
        let class = format!("replay-dot {}", HUES[side]);
        view! { <i class=class style=("--wide", place(&WIDE)) style=("--narrow", place(&NARROW))></i> }.into_any()
    };
    let served = frame
        .clients
        .iter()
        .enumerate()
        .filter(|(_, it)| matches!(it.outcome, Some(Outcome::Acknowledged | Outcome::Lost)));
    let straight = served.filter(|(side, it)| *side == 1 || it.node == Some(1));
    let requests = straight.filter_map(|(side, it)| Some(dot(3 + side, usize::from(it.node?) - 1, side)));
    let replicates = |(from, to): &(usize, usize)| frame.nodes[*from].leads && frame.nodes[*to].is_ahead;
    requests.chain([(1, 2), (2, 1)].into_iter().filter(replicates).map(|(from, to)| dot(from, to, 1))).collect()
}

/// Renders the node at index `at` on the replay's stage, with its latest write and its role.
fn node_view((at, node): (usize, &ReplayNode)) -> AnyView {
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
    let place = |places: &Places| format!("{}% auto auto {}%", places[at].1, places[at].0);
    view! {
        <div class=format!("replay-node {hue}{state}") style=("--wide", place(&WIDE)) style=("--narrow", place(&NARROW))>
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
