//! Leaderless replicas on the stage: their data, their hints, and the nodes that they suspect.

use netsplit_protocols::leaderless::node::{Leaderless, Phase};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::describe::{count, list};
use crate::map::{Awaited, Whom};
use crate::stage::clients::unanswered;
use crate::stage::clocks::face;
use crate::stage::nodes::{Counted, blank, cut_links, down, oddities};
use crate::stage::versions::{self, Holding, Part};
use crate::stage::{Look, NodeFrame, SeenBy, Tally};

/// The most keys that are spelled out under a node.
const KEYS: usize = 2;

/// The most letters that fit under a node.
const LETTERS: usize = 20;

pub(super) fn nodes(world: &World<Leaderless>, seen_by: SeenBy) -> Vec<NodeFrame> {
    let key = versions::in_view(world);
    let parts = key.as_ref().map(|key| versions::parts(world, key)).unwrap_or_default();
    let part = |id: NodeId| parts.iter().find(|(node, _)| *node == id).map(|(_, part)| *part);
    world.nodes().map(|(id, slot)| node(world, id, slot, seen_by, (key.as_ref(), part(id)))).collect()
}

/// A write waits for W copies. If the node that takes it keeps a copy itself, that is the first. Where the key has an owner, it waits for
/// that one.
pub(super) fn awaited(world: &World<Leaderless>, contact: NodeId) -> Option<Awaited> {
    let replica = world.node(contact).filter(|slot| slot.status() == NodeStatus::Up)?.process()?;
    let key = versions::in_view(world).unwrap_or_else(|| Key::from("x"));
    let copies = usize::from(world.protocol().w);
    if let Some(owner) = replica.owner(&key).filter(|owner| *owner != contact) {
        return Some(Awaited { at: contact, from: NodeSet::EMPTY.with(owner), count: 1, whom: Whom::Copies(copies) });
    }
    let runs = |node: &NodeId| world.node(*node).is_some_and(|slot| slot.status() == NodeStatus::Up);
    let home: NodeSet = replica.home(&key).iter().copied().filter(runs).collect();
    let count = copies - usize::from(home.contains(contact)).min(copies);
    Some(Awaited { at: contact, from: home.without(contact), count, whom: Whom::Copies(copies) })
}

fn node(
    world: &World<Leaderless>,
    id: NodeId,
    slot: &NodeSlot<Leaderless>,
    seen_by: SeenBy,
    (key, part): (Option<&Key>, Option<Part>),
) -> NodeFrame {
    if !seen_by.is_at(id.into()) {
        let says = belief(world, id, seen_by).unwrap_or_default();
        let name = if says.is_empty() { format!("{id}, nothing known") } else { format!("{id}, {says}") };
        return NodeFrame { is_dim: true, ..blank(id, Look::Unknown, says, name) };
    }
    let Some(replica) = slot.process() else { return down(world, id, seen_by) };
    let is_paused = slot.status() == NodeStatus::Paused;
    let all = says(replica);
    let part = part.filter(|_| seen_by == SeenBy::Observer);
    let holding = key.map(|key| versions::of(replica, key, part));
    let is_silent = key.map_or_else(|| replica.is_silent(), |key| !replica.copy_counts(key));
    let mut says = match &holding {
        Some(holding) if is_silent => format!("{}, catching up", holding.key),
        Some(holding) if replica.owner(&holding.key) == Some(id) => format!("{}, owner", holding.key),
        Some(holding) => role(holding),
        None if is_silent => "catching up".to_owned(),
        None => brief(replica, &all),
    };
    if is_paused {
        says = format!("frozen, {says}");
    }
    let waits = waits(replica);
    let mut odd: Vec<String> = pocket(replica).into_iter().collect();
    odd.extend(is_silent.then(|| "does not answer yet".to_owned()));
    let clock = face(world, id, seen_by);
    odd.extend(oddities(slot, clock));
    odd.extend(suspicions(replica));
    let mut name = format!("{id}, replica, {}{all}", if is_paused { "frozen, " } else { "" });
    if let Some(tally) = waits {
        name += &format!(", {}", tally.words());
    }
    for words in &odd {
        name += &format!(", {words}");
    }
    name += &cut_links(world, id, seen_by);
    let value = holding.as_ref().map_or_else(String::new, Holding::short);
    NodeFrame { is_paused, value, waits, clock, oddities: odd, holding, ..blank(id, Look::Replica, says, name) }
}

/// What another node or a client believes about a node.
fn belief(world: &World<Leaderless>, other: NodeId, seen_by: SeenBy) -> Option<String> {
    let eyes = match seen_by {
        SeenBy::Node(eyes) => eyes,
        SeenBy::Client(client) => return unanswered(world, other, client),
        SeenBy::Observer => return None,
    };
    let replica = world.node(eyes)?.process()?;
    Some(if replica.is_alive(other) { "seems alive" } else { "seems dead" }.to_owned())
}

/// What it holds: "x = 1", with siblings "x = a | b".
fn says(replica: &Leaderless) -> String {
    let shown: Vec<String> = replica
        .cells()
        .take(KEYS)
        .map(|(key, versions)| {
            let held: Vec<String> = versions
                .contents()
                .iter()
                .map(|content| content.value().map_or_else(|| "deleted".to_owned(), short))
                .collect();
            format!("{key} = {}", held.join(" | "))
        })
        .collect();
    let more = replica.cells().count().saturating_sub(KEYS);
    let mut words = if shown.is_empty() { "empty".to_owned() } else { shown.join(", ") };
    if more > 0 {
        words += &format!(", +{more}");
    }
    words
}

/// The text for when no key is in view: the same if it fits, or else the number of keys.
fn brief(replica: &Leaderless, all: &str) -> String {
    let is_short = all.chars().count() <= LETTERS;
    if is_short { all.to_owned() } else { count(replica.cells().count() as u64, "key", "keys") }
}

/// The line under a node: the key in view, and what is special about it here.
fn role(holding: &Holding) -> String {
    let key = &holding.key;
    match (holding.home, holding.versions.len()) {
        (None, 0) => format!("{key}, no copy"),
        (None, _) => format!("{key}, stand-in"),
        (Some(_), 0) => format!("{key}, nothing yet"),
        (Some(_), 1) => key.to_string(),
        (Some(_), count) => format!("{key}, {count} siblings"),
    }
}

fn short(value: &Value) -> String {
    let text = match value {
        Value::Text(text) => text.to_string(),
        Value::Int(_) | Value::Bytes(_) | Value::List(_) => value.to_string(),
    };
    if text.chars().count() <= 12 { text } else { text.chars().take(11).chain(['…']).collect() }
}

/// The hints that it keeps.
fn pocket(replica: &Leaderless) -> Option<String> {
    let homes: NodeSet = replica.hints().map(|(home, ..)| home).collect();
    (!homes.is_empty()).then(|| format!("hint for {}", list(homes.iter())))
}

fn suspicions(replica: &Leaderless) -> Option<String> {
    let all: NodeSet = replica.ring().places().iter().map(|(_, node)| *node).collect();
    let dead = all.difference(replica.alive());
    match dead.len() {
        0 => None,
        1 | 2 => Some(format!("considers {} dead", list(dead.iter()))),
        // A list of more would be wider than the room of a node. The inspector names them.
        more => Some(format!("considers {more} others dead")),
    }
}

/// The progress of the first request that it coordinates and has not answered.
fn waits(replica: &Leaderless) -> Option<Tally> {
    let open = replica.coordinations().find(|open| !open.is_answered)?;
    let count = |nodes: NodeSet| nodes.len() as u8;
    match &open.phase {
        Phase::Write { targets, acked, need, .. } => {
            let members = targets.len() as u8;
            Some(Tally { of: Counted::Copies, have: count(*acked), members, need: *need })
        }
        Phase::Read { asked, replies, declined, need, .. } => {
            let members = count(asked.difference(*declined));
            Some(Tally { of: Counted::Replies, have: replies.len() as u8, members, need: *need })
        }
        Phase::WriteBack { holders, need, .. } => {
            let members = replica.config().n;
            Some(Tally { of: Counted::Copies, have: count(*holders), members, need: *need })
        }
        Phase::Forwarded { .. } | Phase::Behind { .. } => None,
    }
}
