//! Placement: the preference list of a key, and the nodes that take part in a request (the paper, sections 4.3 and 4.6).

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::data::{Ring, RingPosition};
use netsplit_sim::protocol::Key;

use super::Leaderless;

/// The participants of a request, each with the replica it is a fallback for, if any.
pub(super) type Targets = Vec<(NodeId, Option<NodeId>)>;

/// For each position on a ring, the preference list of the keys just before it. Computed in advance, since each request needs it
/// many times.
pub(super) fn preference_lists(ring: &Ring, n: u8) -> Vec<Vec<NodeId>> {
    ring.vnodes().iter().map(|(position, _)| ring.walk(*position).take(usize::from(n)).collect()).collect()
}

/// A key's preference list: the replicas that it belongs to, in order.
fn preference_list_in<'a>(ring: &Ring, lists: &'a [Vec<NodeId>], key: &Key) -> &'a [NodeId] {
    lists.get(ring.start(RingPosition::of_key(key.as_bytes()))).map_or(&[], Vec::as_slice)
}

/// The other replicas of a key, if a node is one of its replicas; otherwise none.
pub(super) fn peer_replicas(ring: &Ring, lists: &[Vec<NodeId>], node: NodeId, key: &Key) -> NodeSet {
    let replicas: NodeSet = preference_list_in(ring, lists, key).iter().copied().collect();
    if replicas.contains(node) { replicas.without(node) } else { NodeSet::EMPTY }
}

impl Leaderless {
    /// A key's preference list: the replicas that it belongs to, in order.
    #[must_use]
    pub fn preference_list(&self, key: &Key) -> &[NodeId] {
        preference_list_in(&self.ring, &self.preference_lists, key)
    }

    pub(super) fn is_replica_of(&self, key: &Key) -> bool {
        self.preference_list(key).contains(&self.id)
    }

    /// The participants of a request: the key's own replicas, or with a sloppy quorum the first N nodes that seem alive.
    pub(super) fn targets(&self, key: &Key) -> Targets {
        self.targets_of(key, self.preference_list(key))
    }

    /// The participants of a request for a key whose preference list is already known.
    pub(super) fn targets_of(&self, key: &Key, replicas: &[NodeId]) -> Targets {
        if self.config.sloppy {
            self.ring.sloppy_quorum(key.as_bytes(), usize::from(self.config.n), self.alive())
        } else {
            replicas.iter().map(|node| (*node, None)).collect()
        }
    }

    /// The participants of a write whose dot this node assigns. It must store the write itself, or it would reuse the
    /// dot. If it is not a participant, all of them are fallback nodes, and it replaces the last one.
    pub(super) fn with_self(&self, mut targets: Targets) -> Targets {
        let takes_part = targets.iter().any(|(node, _)| *node == self.id);
        if let Some((node, _)) = targets.iter_mut().rev().find(|(_, hint_for)| !takes_part && hint_for.is_some()) {
            *node = self.id;
        }
        targets
    }

    /// The targets that seem alive.
    pub(super) fn alive_targets(&self, targets: &Targets) -> NodeSet {
        targets.iter().map(|(node, _)| *node).filter(|node| self.is_alive(*node)).collect()
    }
}
