//! The user's interventions: each function sends one command to a run. Menus, tools, gestures, keys and dialogs share them.

use leptos::prelude::*;
use netsplit_check::Facts;
use netsplit_session::lesson::hands::{own_key, own_value};
use netsplit_session::session::Cluster;
use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, NodeSet, SimDuration};
use netsplit_sim::protocol::{Key, Level, Operation, Order, Update, Value};
use netsplit_sim::sim::{Command, LinkPatch, Site, Wire};
use netsplit_view::first_screen;
use netsplit_view::layout::Point;
use netsplit_view::sides::sides;
use netsplit_view::stage::{Conflict, LinkState, Look, StageFrame};

use super::lab::{Lab, Selected};
use crate::ui::stage::placing::Placing;

/// Cuts a link. One that is cut, one-way or flapping is healed instead.
pub(crate) fn toggle_link(lab: Lab, from: Endpoint, to: Endpoint) {
    let state = lab.frame.read_untracked().link(from, to).map(|link| link.state);
    let wire = Wire::both(from, to);
    match state {
        Some(LinkState::Cut | LinkState::OneWay | LinkState::Flapping) => lab.act(&Command::Heal(wire)),
        Some(LinkState::Up | LinkState::Lossy | LinkState::Slow) | None => lab.act(&Command::Cut(wire)),
    }
}

/// Cuts the links that a stroke crosses. If that parts the nodes into groups, clients also lose their links to the nodes beyond the
/// stroke; otherwise, links between nodes are all that is cut.
pub(crate) fn cut_across(lab: Lab, placing: Placing, stroke: &[Point]) {
    let layout = placing.now();
    let mut wires: Vec<Wire> = layout
        .crossed_by(stroke)
        .into_iter()
        .map(|(from, to)| Wire::both(from, to))
        .filter(|wire| is_up(lab, *wire))
        .collect();
    let frame = lab.frame.get_untracked();
    let sides = parted_by(&frame, &wires);
    if lab.is_home.get_untracked() && sides.len() > 1 && wires.iter().any(|wire| wire.from.node().is_some()) {
        return lab.act(&first_screen::split(&sides, frame.clients.len()));
    }
    if wires.iter().any(|wire| wire.from.node().is_some()) {
        wires.retain(|wire| wire.from.node().is_some());
        let long = lengthened(stroke, layout.size.width + layout.size.height);
        // A client that only ever asks one node belongs to that node's side, wherever its card is drawn.
        for client in frame.clients.iter().filter(|client| client.bound.is_none() && sides.len() > 1) {
            let beyond = frame.nodes.iter().filter(|node| layout.separates(&long, client.id, node.id));
            wires.extend(beyond.map(|node| Wire::both(client.id, node.id)));
        }
    }
    match wires.len() {
        0 => lab.spoken.set("You did not cross a link".to_owned()),
        1 => lab.act(&Command::Cut(wires[0])),
        _ => lab.act(&Command::CutMany(wires)),
    }
}

/// The groups of nodes that still reach each other once these links are cut, the larger ones first.
fn parted_by(frame: &StageFrame, wires: &[Wire]) -> Vec<NodeSet> {
    let all: NodeSet = frame.nodes.iter().map(|node| node.id).collect();
    let is_up = |one: NodeId, other: NodeId| {
        let is_cut = wires.iter().any(|wire| *wire == Wire::both(one, other) || *wire == Wire::both(other, one));
        let state = frame.link(one.into(), other.into()).map(|link| link.state);
        !is_cut && !matches!(state, None | Some(LinkState::Cut | LinkState::OneWay))
    };
    sides(all, NodeSet::EMPTY, all, is_up).into_iter().map(|side| side.nodes).collect()
}

/// Extends a stroke at both ends, beyond the stage's edges.
fn lengthened(stroke: &[Point], by: f32) -> Vec<Point> {
    let [first, .., last] = stroke else { return stroke.to_vec() };
    // The whole stroke gives a steadier direction than its last few pixels.
    let way = last.minus(*first).unit().times(by);
    let mut long = vec![first.minus(way)];
    long.extend_from_slice(stroke);
    long.push(last.plus(way));
    long
}

fn is_up(lab: Lab, wire: Wire) -> bool {
    let frame = lab.frame.get_untracked();
    frame.link(wire.from, wire.to).is_none_or(|link| link.state != LinkState::Cut)
}

/// Heals every link that is cut or flaps.
pub(crate) fn heal_all(lab: Lab) {
    lab.act(&Command::HealAll);
}

/// Heals every link of a node or client with one command. Other links stay as they are.
pub(crate) fn reconnect(lab: Lab, end: Endpoint) {
    let frame = lab.frame.get_untracked();
    let nodes = frame.nodes.iter().map(|node| Endpoint::Node(node.id));
    let clients = frame.clients.iter().map(|client| Endpoint::Client(client.id));
    // Clients have no links to each other.
    let is_link = |other: &Endpoint| *other != end && (end.node().is_some() || other.node().is_some());
    lab.act(&Command::HealMany(nodes.chain(clients).filter(is_link).map(|other| Wire::both(end, other)).collect()));
}

/// Partitions the cluster into groups.
pub(crate) fn part(lab: Lab, groups: Vec<Vec<Endpoint>>) {
    lab.act(&Command::Partition { groups });
}

/// Crashes a node, or restarts it.
pub(crate) fn toggle_crash(lab: Lab, node: NodeId) {
    let is_down = lab.frame.read_untracked().node(node).is_some_and(|frame| frame.look == Look::Down);
    lab.act(&if is_down { Command::Restart(node) } else { Command::Crash { node, keep_some: false } });
}

/// Pauses a node's process, or resumes it.
pub(crate) fn toggle_freeze(lab: Lab, node: NodeId) {
    let is_paused = lab.frame.read_untracked().node(node).is_some_and(|frame| frame.is_paused);
    lab.act(&if is_paused { Command::Resume(node) } else { Command::Pause(node) });
}

/// Steps a node's wall clock.
pub(crate) fn step_clock(lab: Lab, node: NodeId, by_us: i64) {
    lab.act(&Command::StepWall { node, by_us });
}

/// Makes a node slow, with 30 ms for each input, or removes that delay.
pub(crate) fn set_slow(lab: Lab, node: NodeId, is_slow: bool) {
    let service = SimDuration::from_millis(if is_slow { 30 } else { 0 });
    lab.act(&Command::SetService { node, service: Distribution::Constant(service) });
}

/// Changes a link's settings: its delay, or the probability that it loses a message.
pub(crate) fn set_link(lab: Lab, from: Endpoint, to: Endpoint, patch: LinkPatch) {
    lab.act(&Command::SetLink { wire: Wire::both(from, to), patch });
}

/// Makes a link flap: it stays up for 650 ms and down for 450 ms on average, and never less than 50 ms.
pub(crate) fn flap(lab: Lab, from: Endpoint, to: Endpoint) {
    // `mean` is added to `min`.
    let some = |ms| Distribution::Exponential { min: SimDuration::from_millis(50), mean: SimDuration::from_millis(ms) };
    lab.act(&Command::Flap { wire: Wire::both(from, to), up: some(600), down: some(400) });
}

/// Moves a server or a person to another place on the map, and says how far everybody is from there.
pub(crate) fn move_to(lab: Lab, who: Endpoint, to: Site) {
    let frame = lab.frame.get_untracked();
    let Some(map) = frame.map.as_ref().filter(|map| map.site(who) != Some(&to)) else { return };
    let command = map.moving(who, to);
    let far = map.told(who, &map.trips.after(&command));
    lab.act(&command);
    if let Command::Move { to, .. } = command {
        lab.spoken.set(format!("Moved to {}: {far}", to.name));
    }
}

/// Orders a transfer of leadership.
pub(crate) fn transfer(lab: Lab, to: NodeId) {
    order(lab, Order::Transfer { to });
}

/// Sends an order to the current leader.
pub(crate) fn order(lab: Lab, order: Order) {
    lab.act(&Command::Order { node: None, order });
}

/// Writes through a node, as the selected client or one that `caller` finds.
pub(crate) fn write_through(lab: Lab, node: NodeId) {
    invoke(lab, caller(lab, node), Update::Write(next_value(lab)), Some(node));
}

/// The same for a read.
pub(crate) fn read_through(lab: Lab, node: NodeId) {
    invoke(lab, caller(lab, node), Update::Read, Some(node));
}

/// Writes as a client, through the node that the client itself contacts.
pub(crate) fn client_writes(lab: Lab, client: ClientId) {
    invoke(lab, Some(client), Update::Write(next_value(lab)), None);
}

/// The same for a read.
pub(crate) fn client_reads(lab: Lab, client: ClientId) {
    invoke(lab, Some(client), Update::Read, None);
}

/// The same for a read at a consistency level, where a system offers levels.
pub(crate) fn client_reads_at(lab: Lab, client: ClientId, level: Level) {
    invoke(lab, Some(client), Update::ReadAt(level), None);
}

/// Resolves a conflict: a client writes one value, which replaces all versions, since it has read them all.
pub(crate) fn settle(lab: Lab, conflict: &Conflict, value: Value) {
    let operation = Operation { key: conflict.key.clone(), update: Update::Write(value) };
    lab.act(&Command::Invoke { client: conflict.client, operation, contact: None });
}

/// Starts or stops a client's own workload.
pub(crate) fn set_workload(lab: Lab, client: ClientId, on: bool) {
    lab.act(&Command::SetWorkload { client, on });
}

fn invoke(lab: Lab, client: Option<ClientId>, update: Update, contact: Option<NodeId>) {
    let Some(client) = client else {
        lab.notice.set(Some("This run has no client to ask".to_owned()));
        return;
    };
    lab.act(&Command::Invoke { client, operation: Operation { key: key(lab), update }, contact });
}

/// The client that sends a request to a node: the selected one, else the first that is idle and can reach the node, else the
/// first idle one, else the first.
fn caller(lab: Lab, node: NodeId) -> Option<ClientId> {
    if let Some(Selected::Client(client)) = lab.selected.get_untracked() {
        return Some(client);
    }
    let frame = lab.frame.get_untracked();
    let reaches = |client: ClientId| {
        let ends = (Endpoint::from(client), Endpoint::from(node));
        let are_up = |cluster: &Cluster| cluster.passes(ends.0, ends.1) && cluster.passes(ends.1, ends.0);
        lab.read(|playback| are_up(playback.session().cluster())) == Some(true)
    };
    let all = || frame.clients.iter();
    let idle = || all().filter(|client| client.open == 0);
    let found = idle().find(|client| reaches(client.id)).or_else(|| idle().next()).or_else(|| all().next());
    found.map(|client| client.id)
}

fn key(lab: Lab) -> Key {
    lab.read(|playback| own_key(playback.session().scenario())).unwrap_or_else(|| Key::from("x"))
}

fn next_value(lab: Lab) -> Value {
    let asked = lab.read(|playback| {
        let seen = playback.seen();
        playback.chronicle().operations().partition_point(|bar| bar.record.0 < seen)
    });
    own_value(asked.unwrap_or_default() as u64)
}
