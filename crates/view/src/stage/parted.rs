//! The sides of a partitioned network in words: what each can still do.

use std::cmp::Reverse;

use netsplit_sim::base::{Endpoint, NodeSet};
use netsplit_sim::sim::{LinkHealth, NodeStatus, World};

use crate::Pictured;
use crate::describe::{count, list};
use crate::sides::{self, Side};

/// The sides of a partitioned network; empty while it is whole. In systems without votes, what a side can do depends on each
/// key's replicas, and quorums are not mentioned.
pub(super) fn sides<P: Pictured>(world: &World<P>) -> Vec<Side> {
    let all: NodeSet = world.nodes().map(|(node, _)| node).collect();
    let runs = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up).map(|(node, _)| node).collect();
    let up: Vec<(Endpoint, Endpoint)> =
        world.links().filter(|(_, _, link)| link.health() == LinkHealth::Up).map(|(from, to, _)| (from, to)).collect();
    let voters = P::membership(world).map_or(NodeSet::EMPTY, |members| members.voters);
    let sides = sides::sides(all, voters, runs, |from, to| up.contains(&(from.into(), to.into())));
    if sides.len() > 1 { sides } else { Vec::new() }
}

/// What a side is called: who is on it. "n1 alone", "n2 and n3".
#[must_use]
pub fn side_name(nodes: NodeSet) -> String {
    let all = list(nodes.iter());
    if nodes.len() == 1 { format!("{all} alone") } else { all }
}

/// Which colour a side has among its neighbours: the largest has the first one. A side keeps its colour while what it can do changes.
#[must_use]
pub fn side_colour(sides: &[Side], at: usize) -> usize {
    let rank = |side: &Side| (Reverse(side.nodes.len()), side.nodes.iter().next());
    sides.iter().filter(|other| rank(other) < rank(&sides[at])).count()
}

/// The label of a side's area. Its nodes stand in it with their names, so it says what they can do: "2 of 5, no majority". Where no
/// majority is counted, it names them if they are few.
#[must_use]
pub fn side_words(side: &Side) -> String {
    if side.of == 0 {
        return if side.nodes.len() > 3 { side_size(side) } else { side_name(side.nodes) };
    }
    let power = if side.is_quorum() { "majority" } else { "no majority" };
    format!("{}, {power}", side_size(side))
}

/// How large a side is: "2 of 5", or "2 nodes" where no majority is counted.
#[must_use]
pub fn side_size(side: &Side) -> String {
    if side.of == 0 {
        count(side.nodes.len() as u64, "node", "nodes")
    } else {
        format!("{} of {}", side.size(), side.of)
    }
}
