//! The user's interventions: each function sends one command to a run. Menus, gestures, keys and dialogs share them.

use std::sync::Arc;
use std::time::Duration;

use leptos::prelude::*;
use netsplit_guide::setup::Change;
use netsplit_session::lesson::hands::manual_value;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::{Key, Operation, Update, Value};
use netsplit_sim::sim::{Command, Contact, Site};
use netsplit_view::facts::DisplayRole;
use netsplit_view::stage::client_cards::{WriteKind, form_key, last_proposal};
use netsplit_view::stage::{ClientFrame, Conflict, network_edits};

use super::run_state::{MapMove, RunState, Selected};
use super::side_panel::setup;

/// Cuts a link. One that is cut, one-way or flapping is healed instead.
pub(crate) fn toggle_link(run_state: RunState, from: Endpoint, to: Endpoint) {
    let command = network_edits::toggle_link(&run_state.frame.read_untracked(), from, to);
    run_state.apply(&command);
}

/// Heals every link that is cut or flaps.
pub(crate) fn heal_all(run_state: RunState) {
    run_state.apply(&Command::HealAll);
}

/// Heals the links of a node or client with one command.
pub(crate) fn reconnect(run_state: RunState, end: Endpoint) {
    let command = network_edits::reconnect(&run_state.frame.read_untracked(), end);
    run_state.apply(&command);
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

/// Whether *Start late* applies to a node. One that was added during the run has started late anyway. Tracked.
pub(crate) fn can_start_late(run_state: RunState, node: NodeId) -> bool {
    run_state.frame.read().node(node).is_some_and(|frame| !frame.awaits_start)
        && run_state.scenario().is_some_and(|scenario| node.0 <= scenario.world.nodes)
        && run_state.guided.allowed_tools.read().is_none()
}

/// Replays the run with a node down from the beginning.
pub(crate) fn start_late(run_state: RunState, node: NodeId) {
    setup::change_setup(run_state, Change::StartLate(node));
}

/// How long the stage shows what a move on the map has changed, unless the user intervenes again first.
const MOVE_SHOWN_FOR: Duration = Duration::from_secs(10);

/// Moves a node or client to another site on the map, shows what that changes, and announces its new round-trip times.
pub(crate) fn move_to(run_state: RunState, who: Endpoint, to: Site) {
    let frame = run_state.frame.get_untracked();
    let Some(map) = frame.map.as_ref().filter(|map| map.site(who) != Some(&to)) else { return };
    let command = map.move_command(who, to);
    let far = map.accessible_summary(who, &map.round_trips.after_move(&command));
    run_state.apply(&command);
    if let Command::Move { to, .. } = command {
        run_state.announcement.set(format!("Moved to {}: {far}", to.name));
        let moved = Arc::new(MapMove { who, to, before: frame.clone() });
        run_state.recent_move.set(Some(moved.clone()));
        let expire = move || {
            if run_state.recent_move.try_get_untracked().flatten().is_some_and(|it| Arc::ptr_eq(&it, &moved)) {
                run_state.recent_move.set(None);
            }
        };
        set_timeout(expire, MOVE_SHOWN_FOR);
    }
}

/// Writes a typed value as a client or through a node. To a counter, a set or a list, the value is added.
pub(crate) fn write(run_state: RunState, end: Endpoint, typed: &str) {
    match write_kind(run_state).parse(typed) {
        Ok(update) => request(run_state, end, update),
        // The notice adds a full stop of its own.
        Err(advice) => run_state.main().notice.set(Some(advice.trim_end_matches('.').to_owned())),
    }
}

/// The kind of write that suits the key of manual requests.
pub(crate) fn write_kind(run_state: RunState) -> WriteKind {
    run_state.with_playback(|playback| WriteKind::of(playback, &form_key(playback))).unwrap_or_default()
}

/// Writes the suggested value as a client, through the node that the client itself contacts.
pub(crate) fn client_writes(run_state: RunState, client: ClientId) {
    let amount =
        run_state.frame.read_untracked().cards.iter().find(|it| it.client == client).and_then(|it| it.counter_amount);
    write(run_state, client.into(), &amount.map_or_else(|| suggested_value(run_state), |it| it.to_string()));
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

/// Sends `update` for the key of manual requests: as a client, or through a node from a suitable client. Shows a notice
/// if there is no client.
pub(crate) fn request(run_state: RunState, end: Endpoint, update: Update) {
    let contact = end.node();
    let client = contact.map_or(end.client(), |node| pick_client(run_state, node));
    let Some(client) = client else {
        run_state.notice.set(Some("This run has no client to send the request".to_owned()));
        return;
    };
    run_state.apply(&Command::Invoke {
        client,
        operation: Operation { key: key_for_manual_requests(run_state), update },
        contact,
    });
    let is_reachable =
        |node| run_state.frame.read_untracked().clients.iter().any(|it| it.reachable_nodes.contains(node));
    if let Some(node) = contact.filter(|node| !is_reachable(*node)) {
        run_state.main().notice.set(Some(format!("The request is sent, but no client can reach {node}")));
    }
}

/// The client that sends a request to a node: the first that can reach it, preferably an idle one.
fn pick_client(run_state: RunState, node: NodeId) -> Option<ClientId> {
    let frame = run_state.frame.get_untracked();
    let scenario = run_state.scenario()?;
    // Where a node's card stands for its client, no other may use it.
    let is_its_own = |id: ClientId| {
        frame.diagram.is_some()
            && scenario.world.clients.get(id.slot()).is_some_and(|it| it.contact == Contact::Pinned(node))
    };
    let fitness = |client: &&ClientFrame| {
        (!is_its_own(client.id), !client.reachable_nodes.contains(node), client.pending_count > 0)
    };
    frame.clients.iter().min_by_key(fitness).map(|client| client.id)
}

/// The key that manual reads and writes use.
fn key_for_manual_requests(run_state: RunState) -> Key {
    run_state.with_playback(form_key).unwrap_or_else(|| Key::from("x"))
}

/// The value that is offered for the next manual write, derived from the number of operations so far. On a counter it
/// is 1.
pub(crate) fn suggested_value(run_state: RunState) -> String {
    if write_kind(run_state) == WriteKind::Increment {
        return "1".to_owned();
    }
    let asked = run_state.with_playback(|playback| {
        let seen = playback.records_at_cursor();
        playback.trace_index().operations().partition_point(|bar| bar.record.0 < seen)
    });
    manual_value(asked.unwrap_or_default() as u64).to_string()
}

/// The value in the menu of a node or client. Proposing again repeats its last proposal, as a retry would.
pub(crate) fn value_for_menu(run_state: RunState, target: Selected) -> String {
    let end = match target {
        Selected::Node(node) => Some(node.into()),
        Selected::Client(client) => Some(client.into()),
        _ => None,
    };
    let proposed = end.and_then(|end| run_state.with_playback(|playback| last_proposal(playback, end))?);
    proposed.unwrap_or_else(|| suggested_value(run_state))
}
