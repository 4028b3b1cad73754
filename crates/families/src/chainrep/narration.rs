//! What the page says above a chain: whatever is most wrong with it, or else how it works.

use netsplit_check::Facts;
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{NodeStatus, World};
use netsplit_view::text::describe::list;
use netsplit_view::text::headline::Headline;

use super::configuration::master_of;
use super::node::Chain;
use super::settings::Break;

fn say(text: String, detail: impl Into<String>) -> Headline {
    Headline { text, detail: detail.into(), is_violation: false }
}

/// A running node that knows the latest configuration.
fn best_informed(world: &World<Chain>) -> Option<&Chain> {
    world.nodes().filter_map(|(_, slot)| slot.process()).max_by_key(|it| it.configuration_number())
}

/// Whether a node still acts as the head or the tail, although the master has removed it.
pub(super) fn is_deposed(world: &World<Chain>, node: NodeId) -> bool {
    let has_role = world.node(node).and_then(|slot| slot.process()).is_some_and(|it| it.is_head() || it.is_tail());
    has_role && best_informed(world).is_some_and(|it| !it.chain().contains(&node))
}

/// Whether a node that takes itself for the tail would answer a read now.
pub(super) fn serves_reads(world: &World<Chain>, node: NodeId) -> bool {
    let (config, Some(slot)) = (world.protocol(), world.node(node)) else { return false };
    let has_lease = slot.process().is_some_and(|it| it.has_lease(slot.clock(world.now().time).monotonic));
    has_lease || config.breaks(Break::ReadWithoutLease) || config.breaks(Break::ReadAtAnyReplica)
}

pub(super) fn headline(world: &World<Chain>) -> Headline {
    let chain = best_informed(world).map(Chain::chain).unwrap_or_default();
    let (Some(&head), Some(&tail)) = (chain.first(), chain.last()) else {
        return say("No running node knows the chain.".to_owned(), "Nothing is served until a member is back.");
    };
    harmful_node(world)
        .or_else(|| stalled(world, &chain))
        .or_else(|| lacks_master(world, tail))
        .or_else(|| lacks_lease(world, tail))
        .or_else(|| harmless_node(world))
        .unwrap_or_else(|| working(world, &chain, [head, tail]))
}

fn deposed(world: &World<Chain>) -> impl Iterator<Item = (NodeId, &Chain)> {
    let running = world.nodes().filter(|(node, slot)| slot.status() == NodeStatus::Up && is_deposed(world, *node));
    running.filter_map(|(node, slot)| Some((node, slot.process()?)))
}

/// A removed node that still answers clients.
fn harmful_node(world: &World<Chain>) -> Option<Headline> {
    deposed(world).find_map(|(node, it)| {
        let headline = if it.is_head() && world.protocol().breaks(Break::AcknowledgeAtHead) {
            say(
                format!("{node} was removed, but still acknowledges."),
                "It doesn’t wait for the tail, and the chain will never get those writes.",
            )
        } else if it.is_tail() && serves_reads(world, node) {
            say(
                format!("{node} was removed, but still answers reads."),
                "It takes itself for the tail, and misses every later write.",
            )
        } else {
            return None;
        };
        Some(Headline { is_violation: true, ..headline })
    })
}

fn harmless_node(world: &World<Chain>) -> Option<Headline> {
    let (node, it) = deposed(world).next()?;
    let detail = match it.is_tail() {
        true => "Its lease has expired, so it serves no reads. The chain goes on without it.",
        false => "Its writes can’t reach the tail, so none is acknowledged. The chain goes on without it.",
    };
    Some(say(format!("{node} was removed, and doesn’t know it."), detail))
}

/// A member that isn't running, or a cut between two neighbours.
fn stalled(world: &World<Chain>, chain: &[NodeId]) -> Option<Headline> {
    let outcome = if world.protocol().breaks(Break::AcknowledgeAtHead) { "commits" } else { "is acknowledged" };
    let stopped = Vec::from_iter(chain.iter().filter(|node| world.status(**node) != Some(NodeStatus::Up)));
    if !stopped.is_empty() {
        let repair = match stopped_master(world) {
            Some(master) => format!("The master, {master}, has stopped too, so none is removed."),
            None => "Only the master can remove one.".to_owned(),
        };
        let (who, has) = (list(&stopped), if stopped.len() == 1 { "has" } else { "have" });
        let detail = format!("A write {outcome} only once every member has it. {repair}");
        return Some(say(format!("{who} {has} stopped, so the chain waits."), detail));
    }
    let pair = chain.windows(2).find(|pair| !world.passes(pair[0].into(), pair[1].into()))?;
    let detail = format!(
        "No new write {outcome} in {}. The master only removes a replica whose heartbeats it misses.",
        path(chain)
    );
    Some(say(format!("The chain is broken between {} and {}.", pair[0], pair[1]), detail))
}

fn stopped_master(world: &World<Chain>) -> Option<NodeId> {
    master_of(world.nodes().map(|(node, _)| node).collect()).filter(|node| world.status(*node) != Some(NodeStatus::Up))
}

fn lacks_master(world: &World<Chain>, tail: NodeId) -> Option<Headline> {
    let reads = match serves_reads(world, tail) {
        true => "The tail’s lease isn’t renewed either.",
        false => "The tail has no lease, so it serves no reads.",
    };
    let detail = format!("The chain can go on writing, but won’t be repaired. {reads}");
    stopped_master(world).map(|master| say(format!("The master, {master}, has stopped."), detail))
}

fn lacks_lease(world: &World<Chain>, tail: NodeId) -> Option<Headline> {
    if world.node(tail).and_then(|slot| slot.process()).is_some_and(|it| !it.is_tail()) {
        let detail = "It serves reads once it has heard that, and has a lease.";
        return Some(say(format!("The master has made {tail} the tail."), detail));
    }
    let detail =
        "It serves reads only while it has a lease, which is the master’s promise not to replace it for a while.";
    (!serves_reads(world, tail)).then(|| say(format!("The tail, {tail}, has no lease."), detail))
}

fn working(world: &World<Chain>, chain: &[NodeId], [head, tail]: [NodeId; 2]) -> Headline {
    let config = world.protocol();
    if head == tail {
        return say(format!("{head} is both the head and the tail."), "It is the only replica in the chain.");
    }
    let who = match (config.breaks(Break::AcknowledgeAtHead), config.breaks(Break::ReadAtAnyReplica)) {
        (false, false) => "The tail acknowledges them, and serves reads.",
        (true, _) => "The head acknowledges them without waiting for the tail.",
        (false, true) => "The tail acknowledges them, but any replica serves reads.",
    };
    say(format!("{head} is the head, and {tail} is the tail."), format!("Writes pass {}. {who}", path(chain)))
}

fn path(chain: &[NodeId]) -> String {
    Vec::from_iter(chain.iter().map(NodeId::to_string)).join(" → ")
}
