//! Which nodes truly reach a majority. While Raft's members change, each node counts the voters of its own log.

use netsplit_protocols::raft::node::{Configuration, Raft};
use netsplit_sim::base::{NodeId, NodeSet};

use super::truth::Truth;

impl Truth<'_> {
    fn raft(&self, node: NodeId) -> Option<&Raft> {
        self.world.downcast::<Raft>()?.node(node)?.process()
    }

    fn configuration(&self, node: NodeId) -> Configuration {
        self.raft(node).map_or(Configuration::of(NodeSet::first(self.world.config().nodes)), Raft::configuration)
    }

    pub(super) fn members_known_to(&self, node: NodeId) -> NodeSet {
        self.configuration(node).members()
    }

    /// The voters as each node knows them.
    pub(super) fn configurations(&self) -> impl Iterator<Item = NodeSet> {
        self.world.nodes().into_iter().map(|node| self.configuration(node).voters)
    }

    pub(super) fn has_several_configurations(&self) -> bool {
        self.all().iter().any(|node| self.configuration(node) != self.configuration(NodeId(1)))
    }

    /// The most voters that a voter among some nodes reaches, itself included.
    pub(super) fn reach(&self, among: NodeSet, voters: NodeSet) -> usize {
        among
            .intersection(voters)
            .iter()
            .map(|node| self.neighbours(node).intersection(voters).len())
            .max()
            .unwrap_or(0)
    }

    /// It counts the voters of the newest log within reach, since a node with an older one won't be elected.
    pub(super) fn reaches_majority(&self, node: NodeId) -> bool {
        let near = self.neighbours(node);
        let newest = near.iter().max_by_key(|it| {
            self.raft(*it).map(Raft::log).map(|log| (log.term_at(log.last_index()), log.last_index()))
        });
        let voters = self.configuration(newest.unwrap_or(node)).voters;
        self.running().contains(node)
            && (voters.contains(node) || self.leads_in(node).is_some())
            && 2 * near.intersection(voters).len() > voters.len()
    }

    /// Whether any node reaches a majority.
    pub(super) fn has_majority(&self) -> bool {
        self.all().iter().any(|node| self.reaches_majority(node))
    }

    /// Whether a leader reaches a majority.
    pub(super) fn can_commit(&self) -> bool {
        self.all().iter().any(|node| self.leads_in(node).is_some() && self.reaches_majority(node))
    }
}
