//! The user's interventions: each function sends one command to a run. Menus, tools, gestures, keys and dialogs share them.

use leptos::prelude::*;
use netsplit_check::Facts;
use netsplit_session::lesson::hands::{manual_key, manual_value};
use netsplit_session::session::Cluster;
use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, NodeSet, SimDuration};
use netsplit_sim::protocol::{AdminCommand, Key, Level, Operation, Update, Value};
use netsplit_sim::sim::{Command, LinkPatch, LinkSpec, Site};
use netsplit_view::first_screen;
use netsplit_view::layout::Point;
use netsplit_view::sides::sides;
use netsplit_view::stage::{Conflict, DisplayRole, LinkState, StageFrame};

use super::run_state::{RunState, Selected};
use crate::ui::stage::layout_state::LayoutState;

/// Cuts a link. One that is cut, one-way or flapping is healed instead.
pub(crate) fn toggle_link(run_state: RunState, from: Endpoint, to: Endpoint) {
    let state = run_state.frame.read_untracked().link(from, to).map(|link| link.state);
    let wire = LinkSpec::both(from, to);
    match state {
        Some(LinkState::Cut | LinkState::OneWay | LinkState::Flapping) => run_state.apply(&Command::Heal(wire)),
        Some(LinkState::Up | LinkState::Lossy | LinkState::Slow) | None => run_state.apply(&Command::Cut(wire)),
    }
}

/// Cuts the links that the user's `stroke` across the cluster diagram crosses; `placing` has the diagram's layout. If
/// that partitions the nodes, clients also lose their links to the nodes on the far side of the stroke; otherwise only
/// links between nodes are cut.
pub(crate) fn cut_across(run_state: RunState, placing: LayoutState, stroke: &[Point]) {
    let layout = placing.current();
    let mut wires: Vec<LinkSpec> = layout
        .links_crossed_by(stroke)
        .into_iter()
        .map(|(from, to)| LinkSpec::both(from, to))
        .filter(|wire| is_up(run_state, *wire))
        .collect();
    let frame = run_state.frame.get_untracked();
    let sides = groups_after_cut(&frame, &wires);
    if run_state.is_home.get_untracked() && sides.len() > 1 && wires.iter().any(|wire| wire.from.node().is_some()) {
        return run_state.apply(&first_screen::partition_command(&sides, frame.clients.len()));
    }
    if wires.iter().any(|wire| wire.from.node().is_some()) {
        wires.retain(|wire| wire.from.node().is_some());
        let long = extend_stroke(stroke, layout.size.width + layout.size.height);
        // A client that only ever asks one node belongs to that node's side, wherever its card is drawn.
        for client in frame.clients.iter().filter(|client| client.pinned_node.is_none() && sides.len() > 1) {
            let beyond = frame.nodes.iter().filter(|node| layout.separates(&long, client.id, node.id));
            wires.extend(beyond.map(|node| LinkSpec::both(client.id, node.id)));
        }
    }
    match wires.len() {
        0 => run_state.announcement.set("You did not cross a link".to_owned()),
        1 => run_state.apply(&Command::Cut(wires[0])),
        _ => run_state.apply(&Command::CutMany(wires)),
    }
}

/// The groups of nodes that still reach each other once these links are cut, the larger ones first.
fn groups_after_cut(frame: &StageFrame, wires: &[LinkSpec]) -> Vec<NodeSet> {
    let all: NodeSet = frame.nodes.iter().map(|node| node.id).collect();
    let is_up = |one: NodeId, other: NodeId| {
        let is_cut =
            wires.iter().any(|wire| *wire == LinkSpec::both(one, other) || *wire == LinkSpec::both(other, one));
        let state = frame.link(one.into(), other.into()).map(|link| link.state);
        !is_cut && !matches!(state, None | Some(LinkState::Cut | LinkState::OneWay))
    };
    sides(all, NodeSet::EMPTY, all, is_up).into_iter().map(|side| side.nodes).collect()
}

/// Extends a line that the user drew by the distance `by` at both ends, so that it reaches beyond the diagram's edges.
fn extend_stroke(stroke: &[Point], by: f32) -> Vec<Point> {
    let [first, .., last] = stroke else { return stroke.to_vec() };
    // The whole stroke gives a steadier direction than its last few pixels.
    let way = last.minus(*first).unit().times(by);
    let mut long = vec![first.minus(way)];
    long.extend_from_slice(stroke);
    long.push(last.plus(way));
    long
}

/// Whether a link is not fully cut in the displayed state of the cluster.
fn is_up(run_state: RunState, wire: LinkSpec) -> bool {
    let frame = run_state.frame.get_untracked();
    frame.link(wire.from, wire.to).is_none_or(|link| link.state != LinkState::Cut)
}

/// Heals every link that is cut or flaps.
pub(crate) fn heal_all(run_state: RunState) {
    run_state.apply(&Command::HealAll);
}

/// Heals every link of a node or client with one command. Other links stay as they are.
pub(crate) fn reconnect(run_state: RunState, end: Endpoint) {
    let frame = run_state.frame.get_untracked();
    let nodes = frame.nodes.iter().map(|node| Endpoint::Node(node.id));
    let clients = frame.clients.iter().map(|client| Endpoint::Client(client.id));
    // Clients have no links to each other.
    let is_link = |other: &Endpoint| *other != end && (end.node().is_some() || other.node().is_some());
    run_state.apply(&Command::HealMany(
        nodes.chain(clients).filter(is_link).map(|other| LinkSpec::both(end, other)).collect(),
    ));
}

/// Partitions the cluster into groups.
pub(crate) fn partition(run_state: RunState, groups: Vec<Vec<Endpoint>>) {
    run_state.apply(&Command::Partition { groups });
}

/// Crashes a node, or restarts it.
pub(crate) fn toggle_crash(run_state: RunState, node: NodeId) {
    let is_down = run_state.frame.read_untracked().node(node).is_some_and(|frame| frame.role == DisplayRole::Down);
    run_state.apply(&if is_down { Command::Restart(node) } else { Command::Crash { node, keep_some: false } });
}

/// Pauses a node's process, or resumes it.
pub(crate) fn toggle_freeze(run_state: RunState, node: NodeId) {
    let is_paused = run_state.frame.read_untracked().node(node).is_some_and(|frame| frame.is_paused);
    run_state.apply(&if is_paused { Command::Resume(node) } else { Command::Pause(node) });
}

/// Makes a node's wall clock jump by `by_us` microseconds, backwards if negative.
pub(crate) fn step_clock(run_state: RunState, node: NodeId, by_us: i64) {
    run_state.apply(&Command::StepWall { node, by_us });
}

/// Makes a node slow, with 30 ms for each input, or removes that delay.
pub(crate) fn set_slow(run_state: RunState, node: NodeId, is_slow: bool) {
    let service = SimDuration::from_millis(if is_slow { 30 } else { 0 });
    run_state.apply(&Command::SetService { node, service: Distribution::Constant(service) });
}

/// Changes a link's settings: its delay, or the probability that it loses a message.
pub(crate) fn set_link(run_state: RunState, from: Endpoint, to: Endpoint, patch: LinkPatch) {
    run_state.apply(&Command::SetLink { wire: LinkSpec::both(from, to), patch });
}

/// Makes a link flap: it stays up for 650 ms and down for 450 ms on average, and never less than 50 ms.
pub(crate) fn flap(run_state: RunState, from: Endpoint, to: Endpoint) {
    // `mean` is added to `min`.
    let some = |ms| Distribution::Exponential { min: SimDuration::from_millis(50), mean: SimDuration::from_millis(ms) };
    run_state.apply(&Command::Flap { wire: LinkSpec::both(from, to), up: some(600), down: some(400) });
}

/// Moves a node or client to another site on the map, and announces its new round-trip times.
pub(crate) fn move_to(run_state: RunState, who: Endpoint, to: Site) {
    let frame = run_state.frame.get_untracked();
    let Some(map) = frame.map.as_ref().filter(|map| map.site(who) != Some(&to)) else { return };
    let command = map.move_command(who, to);
    let far = map.accessible_summary(who, &map.round_trips.after_move(&command));
    run_state.apply(&command);
    if let Command::Move { to, .. } = command {
        run_state.announcement.set(format!("Moved to {}: {far}", to.name));
    }
}

/// Asks the current leader to transfer leadership to node `to`.
pub(crate) fn transfer(run_state: RunState, to: NodeId) {
    send_to_leader(run_state, AdminCommand::Transfer { to });
}

/// Sends an administrative command to the current leader.
pub(crate) fn send_to_leader(run_state: RunState, order: AdminCommand) {
    run_state.apply(&Command::Order { node: None, order });
}

/// Sends a write to this node, from the selected client or else a suitable idle one.
pub(crate) fn write_through(run_state: RunState, node: NodeId) {
    invoke(run_state, pick_client(run_state, node), Update::Write(next_value(run_state)), Some(node));
}

/// Sends a read to this node, from the selected client or else a suitable idle one.
pub(crate) fn read_through(run_state: RunState, node: NodeId) {
    invoke(run_state, pick_client(run_state, node), Update::Read, Some(node));
}

/// Writes as a client, through the node that the client itself contacts.
pub(crate) fn client_writes(run_state: RunState, client: ClientId) {
    invoke(run_state, Some(client), Update::Write(next_value(run_state)), None);
}

/// Reads as a client, through the node that the client itself contacts.
pub(crate) fn client_reads(run_state: RunState, client: ClientId) {
    invoke(run_state, Some(client), Update::Read, None);
}

/// Reads as a client at a consistency level, in systems that have levels.
pub(crate) fn client_reads_at(run_state: RunState, client: ClientId, level: Level) {
    invoke(run_state, Some(client), Update::ReadAt(level), None);
}

/// Resolves concurrent versions of a key: a client writes one value, which replaces all versions, since it has read
/// them all.
pub(crate) fn resolve_conflict(run_state: RunState, conflict: &Conflict, value: Value) {
    let operation = Operation { key: conflict.key.clone(), update: Update::Write(value) };
    run_state.apply(&Command::Invoke { client: conflict.client, operation, contact: None });
}

/// Starts or stops a client's own workload.
pub(crate) fn set_workload(run_state: RunState, client: ClientId, on: bool) {
    run_state.apply(&Command::SetWorkload { client, on });
}

/// Makes a client issue `update` on the key for manual requests, at node `contact` if given. Shows a notice if there is
/// no client.
fn invoke(run_state: RunState, client: Option<ClientId>, update: Update, contact: Option<NodeId>) {
    let Some(client) = client else {
        run_state.notice.set(Some("This run has no client to ask".to_owned()));
        return;
    };
    run_state.apply(&Command::Invoke {
        client,
        operation: Operation { key: key_for_manual_requests(run_state), update },
        contact,
    });
}

/// The client that sends a request to a node: the selected one, else the first that is idle and can reach the node, else the
/// first idle one, else the first.
fn pick_client(run_state: RunState, node: NodeId) -> Option<ClientId> {
    if let Some(Selected::Client(client)) = run_state.selected.get_untracked() {
        return Some(client);
    }
    let frame = run_state.frame.get_untracked();
    let reaches = |client: ClientId| {
        let ends = (Endpoint::from(client), Endpoint::from(node));
        let are_up = |cluster: &Cluster| cluster.passes(ends.0, ends.1) && cluster.passes(ends.1, ends.0);
        run_state.with_playback(|playback| are_up(playback.session().cluster())) == Some(true)
    };
    let all = || frame.clients.iter();
    let idle = || all().filter(|client| client.pending_count == 0);
    let found = idle().find(|client| reaches(client.id)).or_else(|| idle().next()).or_else(|| all().next());
    found.map(|client| client.id)
}

/// The key that manual reads and writes use.
fn key_for_manual_requests(run_state: RunState) -> Key {
    run_state.with_playback(|playback| manual_key(playback.session().scenario())).unwrap_or_else(|| Key::from("x"))
}

/// The value for the next manual write, derived from the number of operations so far.
fn next_value(run_state: RunState) -> Value {
    let asked = run_state.with_playback(|playback| {
        let seen = playback.records_at_cursor();
        playback.trace_index().operations().partition_point(|bar| bar.record.0 < seen)
    });
    manual_value(asked.unwrap_or_default() as u64)
}
