//! Servers of leader groups on the stage: what each leads, and whether it has a lease for that.

use netsplit_protocols::clocked::node::{Clocked, Group};
use netsplit_protocols::raft::node::Term;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Protocol, Role};
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::describe::list;
use crate::stage::clients::unanswered;
use crate::stage::clocks::face;
use crate::stage::nodes::{blank, cut_links, down, oddities, short_value};
use crate::stage::{Look, NodeFrame, SeenBy};

pub(super) fn nodes(world: &World<Clocked>, seen_by: SeenBy) -> Vec<NodeFrame> {
    world.nodes().map(|(id, slot)| node(world, id, slot, seen_by)).collect()
}

/// Who leads the latest term of a group, if it runs.
pub(super) fn newest_leader(world: &World<Clocked>, at: usize) -> Option<(Term, NodeId)> {
    let led = |(id, slot): (NodeId, &NodeSlot<Clocked>)| {
        let group = slot.process().filter(|it| !it.has_stopped())?.groups().get(at)?;
        group.leads().then(|| (group.raft().term(), id))
    };
    world.nodes().filter_map(led).max()
}

fn node(world: &World<Clocked>, id: NodeId, slot: &NodeSlot<Clocked>, seen_by: SeenBy) -> NodeFrame {
    if !seen_by.is_at(id.into()) {
        let says = belief(world, id, seen_by).unwrap_or_default();
        let name = if says.is_empty() { format!("{id}, nothing known") } else { format!("{id}, {says}") };
        return NodeFrame { is_dim: true, ..blank(id, Look::Unknown, says, name) };
    }
    let Some(it) = slot.process() else { return down(world, id, seen_by) };
    if it.has_stopped() {
        return blank(
            id,
            Look::Down,
            "stopped itself".to_owned(),
            format!("{id}, stopped itself: its clock is far off"),
        );
    }
    let led = || it.groups().iter().filter(|group| group.leads());
    let is_left = |group: &Group| newest_leader(world, group.id().slot()).is_some_and(|(_, newest)| newest != id);
    let stands = it.groups().iter().any(|group| group.raft().observe().role == Role::Candidate);
    let (look, mut says) = match leads(world, led()) {
        Some(says) if seen_by == SeenBy::Observer && led().all(is_left) => (Look::StaleLeader, format!("says: {says}")),
        Some(says) => (Look::Leader, says),
        None if stands => (Look::Candidate, "candidate".to_owned()),
        None => (Look::Follower, "follower".to_owned()),
    };
    if led().any(|group| it.lease(group, slot.clock(world.now().time)).is_none()) {
        says += ", no lease";
    }
    let is_paused = slot.status() == NodeStatus::Paused;
    let says = if is_paused { format!("frozen, {says}") } else { says };
    let name = format!("{id}, {says}{}", cut_links(world, id, seen_by));
    // The wall clock of a server that follows the time master decides nothing.
    let clock = face(world, id, seen_by).filter(|_| it.master().is_none_or(|master| master == id));
    let first = world.config().data.first().and_then(|(key, _)| it.values(key).pop());
    let value = first.map_or_else(String::new, |value| short_value(&value));
    NodeFrame { is_paused, value, clock, oddities: oddities(slot, clock), ..blank(id, look, says, name) }
}

/// "leads x and z". A group is called by its first key among the first data, or by its number.
fn leads<'a>(world: &World<Clocked>, groups: impl Iterator<Item = &'a Group>) -> Option<String> {
    let name = |group: &Group| {
        let mut keys = world.config().data.iter().map(|(key, _)| key);
        let key = keys.find(|key| world.protocol().group_of(key) == group.id().slot());
        key.map_or_else(|| format!("group {}", group.id().0), ToString::to_string)
    };
    let groups: Vec<&Group> = groups.collect();
    let first = groups.first()?;
    Some(match first.id().is_only() {
        true => format!("leader, term {}", first.raft().term()),
        false => format!("leads {}", list(groups.into_iter().map(name))),
    })
}

/// What one party knows about a server: another server knows which groups it leads.
fn belief(world: &World<Clocked>, other: NodeId, seen_by: SeenBy) -> Option<String> {
    match seen_by {
        SeenBy::Node(eyes) => {
            let groups = world.node(eyes)?.process()?.groups().iter();
            leads(world, groups.filter(|group| group.raft().observe().leader == Some(other)))
        }
        SeenBy::Client(client) => unanswered(world, other, client),
        SeenBy::Observer => None,
    }
}
