//! The sides of a network: which nodes reach each other, and whether a side can decide anything. A pure function of the
//! links and processes that are up; knows no world and no picture.

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_sim::base::{NodeId, NodeSet};

/// Nodes that reach each other in both directions, some perhaps by way of others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Side {
    /// All its nodes. A node that is down belongs to the first side to which it has a link that is up both ways.
    pub nodes: NodeSet,
    /// Its nodes that run and vote.
    pub able: NodeSet,
    /// The most voters that one of them reaches directly both ways, itself included. It decides with these.
    pub reach: u8,
    /// The number of voters in the whole membership.
    pub of: u8,
}

impl Side {
    /// How many of its nodes run and vote.
    #[must_use]
    pub fn size(&self) -> u8 {
        self.able.len() as u8
    }

    /// The size of a majority.
    #[must_use]
    pub fn need(&self) -> u8 {
        majority(usize::from(self.of)) as u8
    }

    /// Whether one of its nodes reaches a majority of the whole membership, so that this side can decide.
    #[must_use]
    pub fn is_quorum(&self) -> bool {
        self.of > 0 && self.reach >= self.need()
    }
}

/// The sides of a network. Sides that can decide come first, then larger sides. Equals are in the order of their first running
/// node. Nodes that are cut off from all running ones come last. `runs` are the nodes whose process handles messages, and
/// `passes` says whether messages pass in one direction.
#[must_use]
pub fn sides(all: NodeSet, voters: NodeSet, runs: NodeSet, passes: impl Fn(NodeId, NodeId) -> bool) -> Vec<Side> {
    let meets = |a: NodeId, b: NodeId| passes(a, b) && passes(b, a);
    let runs = runs.intersection(all);
    let mut groups: Vec<NodeSet> = Vec::new();
    let mut left = runs;
    while let Some(first) = left.iter().next() {
        let group = connected(first, left, &meets);
        left = left.difference(group);
        groups.push(group);
    }
    let mut sides: Vec<Side> = groups.iter().map(|&group| side(group, voters, &meets)).collect();
    let mut idle = all.difference(runs);
    // First by links to running nodes, then by way of nodes that are down. No link that is up both ways then joins two sides.
    for by in [runs, all] {
        while let Some((node, at)) = idle.iter().find_map(|node| Some((node, home(&sides, node, by, &meets)?))) {
            sides[at].nodes.insert(node);
            idle = idle.without(node);
        }
    }
    while let Some(first) = idle.iter().next() {
        let nodes = connected(first, idle, &meets);
        sides.push(Side { nodes, ..side(NodeSet::EMPTY, voters, &meets) });
        idle = idle.difference(nodes);
    }
    netsplit_sim::base::sort_by_key(&mut sides, |side| {
        (!side.is_quorum(), u8::MAX - side.size(), u8::MAX - side.nodes.intersection(runs).len() as u8)
    });
    sides
}

/// The most voters that any running node reaches directly both ways, itself included.
#[must_use]
pub fn best_reach(voters: NodeSet, runs: NodeSet, passes: impl Fn(NodeId, NodeId) -> bool) -> u8 {
    reach(voters.intersection(runs), &|a, b| passes(a, b) && passes(b, a))
}

/// The first side on which a node has a link that is up both ways to one of `by`.
fn home(sides: &[Side], node: NodeId, by: NodeSet, meets: &impl Fn(NodeId, NodeId) -> bool) -> Option<usize> {
    sides.iter().position(|side| side.nodes.intersection(by).iter().any(|other| meets(node, other)))
}

fn side(group: NodeSet, voters: NodeSet, meets: &impl Fn(NodeId, NodeId) -> bool) -> Side {
    let able = group.intersection(voters);
    Side { nodes: group, able, reach: reach(able, meets), of: voters.len() as u8 }
}

fn reach(able: NodeSet, meets: &impl Fn(NodeId, NodeId) -> bool) -> u8 {
    let from = |node: NodeId| 1 + able.iter().filter(|&other| other != node && meets(node, other)).count();
    able.iter().map(from).max().unwrap_or(0) as u8
}

fn connected(first: NodeId, among: NodeSet, meets: &impl Fn(NodeId, NodeId) -> bool) -> NodeSet {
    let mut group = NodeSet::EMPTY.with(first);
    let mut fresh = group;
    while !fresh.is_empty() {
        let near = among.difference(group).iter().filter(|&node| fresh.iter().any(|other| meets(node, other)));
        fresh = near.collect();
        group = group.union(fresh);
    }
    group
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(numbers: &[u8]) -> NodeSet {
        numbers.iter().map(|&number| NodeId(number)).collect()
    }

    fn told(sides: &[Side]) -> Vec<(String, u8, u8, bool)> {
        sides.iter().map(|side| (side.nodes.to_string(), side.size(), side.reach, side.is_quorum())).collect()
    }

    fn all() -> NodeSet {
        NodeSet::first(5)
    }

    #[test]
    fn two_against_three() {
        let passes = |a: NodeId, b: NodeId| (a.0 <= 2) == (b.0 <= 2);
        let found = sides(all(), all(), all(), passes);
        assert_eq!(told(&found), [("{n3, n4, n5}".into(), 3, 3, true), ("{n1, n2}".into(), 2, 2, false)]);
    }

    #[test]
    fn a_majority_is_counted_over_the_whole_membership() {
        let up = set(&[1, 2]);
        let found = sides(all(), all(), up, |_, _| true);
        assert_eq!(told(&found), [("{n1, n2, n3, n4, n5}".into(), 2, 2, false)]);
        assert_eq!((found[0].of, found[0].need()), (5, 3));
    }

    #[test]
    fn a_link_that_passes_one_way_joins_nobody() {
        let passes = |a: NodeId, b: NodeId| a < b;
        assert!(sides(all(), all(), all(), passes).iter().all(|side| side.size() == 1 && !side.is_quorum()));
    }

    #[test]
    fn in_a_chain_only_who_reaches_a_majority_directly_can_decide() {
        let chain = |a: NodeId, b: NodeId| a.0.abs_diff(b.0) == 1;
        let found = sides(all(), all(), all(), chain);
        assert_eq!(told(&found), [("{n1, n2, n3, n4, n5}".into(), 5, 3, true)]);
        let found = sides(all(), all(), set(&[1, 2, 4, 5]), chain);
        assert_eq!(told(&found), [("{n1, n2, n3}".into(), 2, 2, false), ("{n4, n5}".into(), 2, 2, false)]);
    }

    #[test]
    fn who_is_down_stands_where_its_links_lead() {
        let cut = |a: u8, b: u8| [(3, 4), (4, 5)].contains(&(a.min(b), a.max(b)));
        let found = sides(all(), all(), set(&[3, 5]), |a, b| !cut(a.0, b.0));
        assert_eq!(told(&found), [("{n1, n2, n3, n4, n5}".into(), 2, 2, false)], "n4 by way of n1");
        let found = sides(all(), all(), set(&[1, 2, 3]), |a, b| (a.0 <= 3) == (b.0 <= 3));
        assert_eq!(told(&found), [("{n1, n2, n3}".into(), 3, 3, true), ("{n4, n5}".into(), 0, 0, false)]);
    }

    #[test]
    fn a_learner_counts_for_nothing_and_a_lonely_node_that_is_down_stands_alone() {
        let found = sides(all(), set(&[1, 2, 3]), set(&[1, 2, 3, 4]), |a, b| a.0 != 5 && b.0 != 5);
        assert_eq!(told(&found), [("{n1, n2, n3, n4}".into(), 3, 3, true), ("{n5}".into(), 0, 0, false)]);
        assert_eq!(best_reach(set(&[1, 2, 3]), set(&[1, 4]), |_, _| true), 1);
    }
}
