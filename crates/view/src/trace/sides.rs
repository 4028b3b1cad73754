//! The sides of a network partition: which nodes can reach each other, and whether a side has a quorum. A pure function
//! of which links and processes are up.

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_sim::base::{NodeId, NodeSet};

/// One side of a partition: nodes that reach each other in both directions, possibly through other nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Side {
    /// All its nodes. A node that is down belongs to the first side to which it has a link that is up both ways.
    pub nodes: NodeSet,
    /// Its voters that are running.
    pub running_voters: NodeSet,
    /// The most voters that one of its running voters reaches directly in both directions, including itself. This
    /// decides whether it has a quorum.
    pub reach: u8,
    /// The number of voters in the whole membership.
    pub total_voters: u8,
}

impl Side {
    /// The number of running voters on this side of the partition.
    #[must_use]
    pub fn size(&self) -> u8 {
        self.running_voters.len() as u8
    }

    /// The size of a majority.
    #[must_use]
    pub fn majority_size(&self) -> u8 {
        majority(usize::from(self.total_voters)) as u8
    }

    /// Whether one of its nodes reaches a majority of the whole membership, so that this side can decide.
    #[must_use]
    pub fn has_quorum(&self) -> bool {
        self.total_voters > 0 && self.reach >= self.majority_size()
    }
}

/// Splits a network into sides. Sides with a quorum come first, then larger ones, with ties in order of their first
/// running node. Nodes that are cut off from all running nodes come last. `runs` is the set of nodes whose process
/// handles messages, and `passes` says whether a link works in one direction.
#[must_use]
pub fn sides(all: NodeSet, voters: NodeSet, runs: NodeSet, passes: impl Fn(NodeId, NodeId) -> bool) -> Vec<Side> {
    let is_linked = |a: NodeId, b: NodeId| passes(a, b) && passes(b, a);
    let runs = runs.intersection(all);
    let mut groups: Vec<NodeSet> = Vec::new();
    let mut left = runs;
    while let Some(first) = left.iter().next() {
        let group = connected_component(first, left, &is_linked);
        left = left.difference(group);
        groups.push(group);
    }
    let mut sides: Vec<Side> = groups.iter().map(|&group| build_side(group, voters, &is_linked)).collect();
    let mut idle = all.difference(runs);
    // Attach stopped nodes first through links to running nodes, then through other stopped nodes, so that none is left
    // out of a side that it has a working link to.
    for by in [runs, all] {
        while let Some((node, at)) =
            idle.iter().find_map(|node| Some((node, attached_side(&sides, node, by, &is_linked)?)))
        {
            sides[at].nodes.insert(node);
            idle = idle.without(node);
        }
    }
    while let Some(first) = idle.iter().next() {
        let nodes = connected_component(first, idle, &is_linked);
        sides.push(Side { nodes, ..build_side(NodeSet::EMPTY, voters, &is_linked) });
        idle = idle.difference(nodes);
    }
    netsplit_sim::base::sort_by_key(&mut sides, |side| {
        (!side.has_quorum(), u8::MAX - side.size(), u8::MAX - side.nodes.intersection(runs).len() as u8)
    });
    sides
}

/// The most voters that any running node reaches directly both ways, itself included.
#[must_use]
pub fn best_reach(voters: NodeSet, runs: NodeSet, passes: impl Fn(NodeId, NodeId) -> bool) -> u8 {
    max_direct_reach(voters.intersection(runs), &|a, b| passes(a, b) && passes(b, a))
}

/// The index of the first side with a member of `by` that this node has a working two-way link to.
fn attached_side(
    sides: &[Side],
    node: NodeId,
    by: NodeSet,
    is_linked: &impl Fn(NodeId, NodeId) -> bool,
) -> Option<usize> {
    sides.iter().position(|side| side.nodes.intersection(by).iter().any(|other| is_linked(node, other)))
}

/// The side of a partition made up of the running nodes `group`, with its voters counted.
fn build_side(group: NodeSet, voters: NodeSet, is_linked: &impl Fn(NodeId, NodeId) -> bool) -> Side {
    let able = group.intersection(voters);
    Side {
        nodes: group,
        running_voters: able,
        reach: max_direct_reach(able, is_linked),
        total_voters: voters.len() as u8,
    }
}

/// The most nodes of the set that any one of them reaches directly, including itself.
fn max_direct_reach(able: NodeSet, is_linked: &impl Fn(NodeId, NodeId) -> bool) -> u8 {
    let from = |node: NodeId| 1 + able.iter().filter(|&other| other != node && is_linked(node, other)).count();
    able.iter().map(from).max().unwrap_or(0) as u8
}

/// The nodes of `among` that `first` reaches directly or through others, including itself.
fn connected_component(first: NodeId, among: NodeSet, is_linked: &impl Fn(NodeId, NodeId) -> bool) -> NodeSet {
    let mut group = NodeSet::EMPTY.with(first);
    let mut fresh = group;
    while !fresh.is_empty() {
        let near = among.difference(group).iter().filter(|&node| fresh.iter().any(|other| is_linked(node, other)));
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

    fn summarize(sides: &[Side]) -> Vec<(String, u8, u8, bool)> {
        sides.iter().map(|side| (side.nodes.to_string(), side.size(), side.reach, side.has_quorum())).collect()
    }

    fn all() -> NodeSet {
        NodeSet::first(5)
    }

    #[test]
    fn two_against_three() {
        let passes = |a: NodeId, b: NodeId| (a.0 <= 2) == (b.0 <= 2);
        let found = sides(all(), all(), all(), passes);
        assert_eq!(summarize(&found), [("{n3, n4, n5}".into(), 3, 3, true), ("{n1, n2}".into(), 2, 2, false)]);
    }

    #[test]
    fn a_majority_is_counted_over_the_whole_membership() {
        let up = set(&[1, 2]);
        let found = sides(all(), all(), up, |_, _| true);
        assert_eq!(summarize(&found), [("{n1, n2, n3, n4, n5}".into(), 2, 2, false)]);
        assert_eq!((found[0].total_voters, found[0].majority_size()), (5, 3));
    }

    #[test]
    fn one_way_links_do_not_join_sides() {
        let passes = |a: NodeId, b: NodeId| a < b;
        assert!(sides(all(), all(), all(), passes).iter().all(|side| side.size() == 1 && !side.has_quorum()));
    }

    #[test]
    fn a_quorum_needs_direct_links_to_a_majority() {
        let chain = |a: NodeId, b: NodeId| a.0.abs_diff(b.0) == 1;
        let found = sides(all(), all(), all(), chain);
        assert_eq!(summarize(&found), [("{n1, n2, n3, n4, n5}".into(), 5, 3, true)]);
        let found = sides(all(), all(), set(&[1, 2, 4, 5]), chain);
        assert_eq!(summarize(&found), [("{n1, n2, n3}".into(), 2, 2, false), ("{n4, n5}".into(), 2, 2, false)]);
    }

    #[test]
    fn a_stopped_node_joins_the_side_it_is_linked_to() {
        let cut = |a: u8, b: u8| [(3, 4), (4, 5)].contains(&(a.min(b), a.max(b)));
        let found = sides(all(), all(), set(&[3, 5]), |a, b| !cut(a.0, b.0));
        assert_eq!(summarize(&found), [("{n1, n2, n3, n4, n5}".into(), 2, 2, false)], "n4 by way of n1");
        let found = sides(all(), all(), set(&[1, 2, 3]), |a, b| (a.0 <= 3) == (b.0 <= 3));
        assert_eq!(summarize(&found), [("{n1, n2, n3}".into(), 3, 3, true), ("{n4, n5}".into(), 0, 0, false)]);
    }

    #[test]
    fn learners_do_not_count_and_an_isolated_stopped_node_is_its_own_side() {
        let found = sides(all(), set(&[1, 2, 3]), set(&[1, 2, 3, 4]), |a, b| a.0 != 5 && b.0 != 5);
        assert_eq!(summarize(&found), [("{n1, n2, n3, n4}".into(), 3, 3, true), ("{n5}".into(), 0, 0, false)]);
        assert_eq!(best_reach(set(&[1, 2, 3]), set(&[1, 4]), |_, _| true), 1);
    }
}
