//! Placement: the preference list of a key, and the nodes that take part in a request (the paper, sections 4.3 and 4.6).

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::data::{Position, Ring};
use netsplit_sim::protocol::Key;

use super::Leaderless;

/// The participants of a request, each with the replica that it stands in for, if any.
pub(super) type Targets = Vec<(NodeId, Option<NodeId>)>;

/// For each position on a ring, the preference list of the keys just before it. Computed in advance, since each request needs it
/// many times.
pub(super) fn homes(ring: &Ring, n: u8) -> Vec<Vec<NodeId>> {
    ring.places().iter().map(|(position, _)| ring.walk(*position).take(usize::from(n)).collect()).collect()
}

/// A key's preference list: the replicas that it belongs to, in order.
fn home_in<'a>(ring: &Ring, homes: &'a [Vec<NodeId>], key: &Key) -> &'a [NodeId] {
    homes.get(ring.start(Position::of_key(key.as_bytes()))).map_or(&[], Vec::as_slice)
}

/// The other replicas of a key, if a node is one of its replicas; otherwise none.
pub(super) fn sharers_in(ring: &Ring, homes: &[Vec<NodeId>], node: NodeId, key: &Key) -> NodeSet {
    let home: NodeSet = home_in(ring, homes, key).iter().copied().collect();
    if home.contains(node) { home.without(node) } else { NodeSet::EMPTY }
}

impl Leaderless {
    /// A key's preference list: the replicas that it belongs to, in order.
    #[must_use]
    pub fn home(&self, key: &Key) -> &[NodeId] {
        home_in(&self.ring, &self.homes, key)
    }

    pub(super) fn is_home(&self, key: &Key) -> bool {
        self.home(key).contains(&self.id)
    }

    /// The participants of a request: the key's own replicas, or with a sloppy quorum the first N nodes that seem alive.
    pub(super) fn targets(&self, key: &Key) -> Targets {
        self.targets_of(key, self.home(key))
    }

    /// The same for a key whose preference list is known.
    pub(super) fn targets_of(&self, key: &Key, home: &[NodeId]) -> Targets {
        if self.config.sloppy {
            self.ring.sloppy(key.as_bytes(), usize::from(self.config.n), self.alive())
        } else {
            home.iter().map(|node| (*node, None)).collect()
        }
    }

    /// The participants of a write to which this node assigns the dot. It must store the write itself, or it would assign the dot
    /// again. If it is not a participant, all of them are stand-ins, and it replaces the last one.
    pub(super) fn with_self(&self, mut targets: Targets) -> Targets {
        let takes_part = targets.iter().any(|(node, _)| *node == self.id);
        if let Some((node, _)) = targets.iter_mut().rev().find(|(_, hint_for)| !takes_part && hint_for.is_some()) {
            *node = self.id;
        }
        targets
    }

    /// The targets that seem alive.
    pub(super) fn living(&self, targets: &Targets) -> NodeSet {
        targets.iter().map(|(node, _)| *node).filter(|node| self.is_alive(*node)).collect()
    }
}
