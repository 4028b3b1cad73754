//! Leaderless replicas on the stage: their data, their hints, and the nodes that they suspect.

use netsplit_protocols::leaderless::node::{Leaderless, RequestPhase};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{NodeStatus, World};

use crate::facts::{
    DisplayRole, NodeFacts, QuorumKind, QuorumProgress, QuorumResponse, ReplicaKeyState, RunningNode, WriteQuorum,
};
use crate::family::leaderless::versions;
use crate::text::describe::{count, list};

/// The most keys whose values are spelled out in the label under a node in the cluster diagram.
const MAX_LABEL_KEYS: usize = 2;

/// With more keys than this, the stage doesn't look for one on which the replicas disagree.
const MAX_KEYS_COMPARED: usize = 16;

/// The most characters that fit in the label under a node in the cluster diagram.
const MAX_LABEL_CHARS: usize = 20;

/// The replicas that a write waits for: W of them, including the coordinator if it is a replica. If another node owns
/// the key, the write waits for that owner.
pub(super) fn write_quorum(world: &World<Leaderless>, contact: NodeId) -> Option<WriteQuorum> {
    let replica = world.node(contact).filter(|slot| slot.status() == NodeStatus::Up)?.process()?;
    let key = versions::key_in_view(world).unwrap_or_else(|| Key::from("x"));
    let copies = usize::from(world.protocol().w);
    if let Some(owner) = replica.owner(&key).filter(|owner| *owner != contact) {
        return Some(WriteQuorum {
            coordinator: contact,
            responders: NodeSet::EMPTY.with(owner),
            required: 1,
            kind: QuorumKind::Replicas(copies),
        });
    }
    let runs = |node: &NodeId| world.node(*node).is_some_and(|slot| slot.status() == NodeStatus::Up);
    let home: NodeSet = replica.preference_list(&key).iter().copied().filter(runs).collect();
    // The estimate is for one round at this node. Another node may pass the write on, and a query first makes two rounds.
    (home.contains(contact) && !world.protocol().queries_timestamp(&key)).then_some(WriteQuorum {
        coordinator: contact,
        responders: home.without(contact),
        required: copies.saturating_sub(1),
        kind: QuorumKind::Replicas(copies),
    })
}

/// A label for what a node believes about another node.
pub(super) fn viewer_knowledge(world: &World<Leaderless>, viewer: NodeId, other: NodeId) -> Option<String> {
    let replica = world.node(viewer)?.process()?;
    Some(if replica.is_alive(other) { "seems alive" } else { "seems dead" }.to_owned())
}

/// A label for a replica's data: "x = 1", or "x = a | b" with siblings.
fn data_label(replica: &Leaderless) -> String {
    let shown: Vec<String> = replica
        .cells()
        .take(MAX_LABEL_KEYS)
        .map(|(key, versions)| {
            let held: Vec<String> = versions
                .contents()
                .iter()
                .map(|content| content.value().map_or_else(|| "deleted".to_owned(), truncated_value))
                .collect();
            format!("{key} = {}", held.join(" | "))
        })
        .collect();
    let more = replica.cells().count().saturating_sub(MAX_LABEL_KEYS);
    let mut words = if shown.is_empty() { "empty".to_owned() } else { shown.join(", ") };
    if more > 0 {
        words += &format!(", +{more}");
    }
    words
}

/// A replica's value of the one other key on which its peers disagree. The discs show only `shown`, so replicas that differ
/// would otherwise look alike. `None` if there are several such keys.
fn disputed_other(world: &World<Leaderless>, replica: &Leaderless, shown: &Key) -> Option<String> {
    let running = || world.nodes().filter_map(|(_, slot)| slot.process());
    let fullest = running().max_by_key(|it| it.cells().take(MAX_KEYS_COMPARED + 1).count())?;
    let text = |it: &Leaderless, key: &Key| {
        let contents = it.versions(key).map(|versions| versions.contents()).unwrap_or_default();
        let values: Vec<String> = contents.iter().filter_map(|content| content.value()).map(truncated_value).collect();
        if values.is_empty() { format!("no {key}") } else { format!("{key} = {}", values.join(" | ")) }
    };
    let is_disputed = |key: &&Key| {
        let (owners, own) = (replica.preference_list(key), text(replica, key));
        let mut peers = running().filter(|it| owners.contains(&it.id()));
        *key != shown && owners.contains(&replica.id()) && peers.any(|it| text(it, key) != own)
    };
    let keys = fullest.cells().nth(MAX_KEYS_COMPARED).is_none().then(|| fullest.cells().map(|(key, _)| key))?;
    match keys.filter(is_disputed).collect::<Vec<_>>()[..] {
        // A shortened value might hide the difference.
        [key] => Some(text(replica, key)).filter(|text| !text.contains('…')),
        _ => None,
    }
}

/// The label under a node when no key is selected: `all`, the summary of its data, if it fits, otherwise the number of
/// keys.
fn short_data_label(replica: &Leaderless, all: &str) -> String {
    let is_short = all.chars().count() <= MAX_LABEL_CHARS;
    if is_short { all.to_owned() } else { count(replica.cells().count() as u64, "key", "keys") }
}

/// This replica's status for the selected key, which follows the key in the label under the node.
fn key_status_suffix(holding: &ReplicaKeyState) -> String {
    match (holding.replica_rank, holding.versions.len()) {
        (None, 0) => ", not stored here".to_owned(),
        (None, _) => ", fallback".to_owned(),
        (Some(_), 0) => ", nothing yet".to_owned(),
        (Some(_), 1) => String::new(),
        (Some(_), count) => format!(", {count} siblings"),
    }
}

/// A value as text of at most 12 characters, with an ellipsis if it was shortened.
fn truncated_value(value: &Value) -> String {
    let text = match value {
        Value::Text(text) => text.to_string(),
        Value::Int(_) | Value::Bytes(_) | Value::List(_) => value.to_string(),
    };
    if text.chars().count() <= 12 { text } else { text.chars().take(11).chain(['…']).collect() }
}

/// A label naming the nodes that this replica stores hints for.
fn hints_label(replica: &Leaderless) -> Option<String> {
    let homes: NodeSet = replica.hints().map(|(home, ..)| home).collect();
    (!homes.is_empty()).then(|| format!("hint for {}", list(homes.iter())))
}

/// A label naming the nodes that this replica suspects of being down.
fn suspicions_label(replica: &Leaderless) -> Option<String> {
    let all: NodeSet = replica.ring().vnodes().iter().map(|(_, node)| *node).collect();
    let dead = all.difference(replica.alive());
    match dead.len() {
        0 => None,
        1 | 2 => Some(format!("considers {} dead", list(dead.iter()))),
        // A longer list would not fit under the node. The inspector names them all.
        more => Some(format!("considers {more} others dead")),
    }
}

/// The quorum progress of the first pending request that this replica coordinates.
fn pending_quorum(replica: &Leaderless) -> Option<QuorumProgress> {
    let open = replica.coordinations().find(|open| !open.is_answered)?;
    let count = |nodes: NodeSet| nodes.len() as u8;
    match &open.phase {
        RequestPhase::Write { targets, acked, need, .. } => {
            let members = targets.len() as u8;
            Some(QuorumProgress::of_request(QuorumResponse::Stored, count(*acked), members, *need))
        }
        RequestPhase::Read { asked, replies, declined, need, .. } => {
            let members = count(asked.difference(*declined));
            Some(QuorumProgress::of_request(QuorumResponse::Replies, replies.len() as u8, members, *need))
        }
        RequestPhase::WriteBack { holders, need, .. } => {
            let members = replica.config().n;
            Some(QuorumProgress::of_request(QuorumResponse::Stored, count(*holders), members, *need))
        }
        RequestPhase::Forwarded { .. } | RequestPhase::Behind { .. } => None,
    }
}

/// A running replica's versions of the key on display, and the request that it coordinates.
pub(super) fn node_facts(node: &RunningNode<'_, Leaderless>) -> NodeFacts {
    let (replica, key) = (node.process, versions::key_in_view(node.world));
    let key_state = key.as_ref().map(|key| {
        let parts = if node.is_observed { versions::participants(node.world, key) } else { Vec::new() };
        let part = parts.into_iter().find(|(id, _)| *id == node.id).map(|(_, part)| part);
        let disputed_other = node.is_observed.then(|| disputed_other(node.world, replica, key)).flatten();
        ReplicaKeyState { disputed_other, ..versions::replica_key_state(replica, key, part) }
    });
    let is_silent = key.as_ref().map_or_else(|| replica.declines_reads(), |key| !replica.can_serve_reads(key));
    let key_status = match &key_state {
        Some(_) if is_silent => ", catching up".to_owned(),
        Some(state) if replica.owner(&state.key) == Some(node.id) => ", owner".to_owned(),
        Some(state) => key_status_suffix(state),
        None => String::new(),
    };
    let (data, paused) = (data_label(replica), if node.is_paused() { "paused, " } else { "" });
    let label = match &key_state {
        Some(state) => format!("{paused}{}{key_status}", state.key),
        None if is_silent => format!("{paused}catching up"),
        None => format!("{paused}{}", short_data_label(replica, &data)),
    };
    let is_replica = key_state.as_ref().is_none_or(|it| it.replica_rank.is_some());
    let facts = NodeFacts {
        waits_for: pending_quorum(replica),
        remarks: hints_label(replica).into_iter().chain(is_silent.then(|| "does not answer yet".to_owned())).collect(),
        suspicions: suspicions_label(replica),
        key_state,
        key_status,
        ..NodeFacts::new(DisplayRole::Replica, label)
    };
    let mut clauses = vec![format!("{}, {paused}{data}", if is_replica { "replica" } else { "not a replica" })];
    clauses.extend(facts.waits_for.map(|it| it.label()));
    clauses.extend(facts.anomalies(&node.machine()));
    NodeFacts { description: Some(clauses.join(", ")), ..facts }
}
