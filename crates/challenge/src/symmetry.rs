//! Which nodes a search treats as interchangeable: those with the same task, which no move has told apart. Their random timers
//! still differ, so this saves most of the work but proves nothing.

use netsplit_sim::base::{NodeId, NodeSet};

use crate::moves::Move;

/// A cluster has at most nine nodes.
const SLOTS: usize = 9;

/// For each node, the first node that it is interchangeable with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Classes([NodeId; SLOTS]);

impl Classes {
    pub(crate) fn all_alike() -> Self {
        Self([NodeId(1); SLOTS])
    }

    pub(crate) fn all_different() -> Self {
        Self(std::array::from_fn(NodeId::from_slot))
    }

    /// Keeps nodes together only if they have the same `property`.
    pub(crate) fn refine<T: PartialEq>(&mut self, nodes: NodeSet, property: impl Fn(NodeId) -> T) {
        let keys: Vec<(NodeId, T)> = nodes.iter().map(|node| (self.0[node.slot()], property(node))).collect();
        for (slot, key) in keys.iter().enumerate() {
            self.0[slot] = NodeId::from_slot(keys.iter().position(|other| other == key).unwrap_or(slot));
        }
    }

    /// Separates the nodes that a move treats differently.
    pub(crate) fn after(&mut self, nodes: NodeSet, played: Move) {
        match played {
            Move::Partition(side) => self.refine(nodes, |node| side.contains(node)),
            _ => self.refine(nodes, |node| played.node() == Some(node)),
        }
    }

    /// Keeps the first of all moves that differ only by interchangeable nodes.
    pub(crate) fn reduce(self, nodes: NodeSet, moves: &mut Vec<Move>) {
        let counts = |side: NodeSet| {
            let mut counts = [0_u8; SLOTS];
            side.iter().for_each(|node| counts[self.0[node.slot()].slot()] += 1);
            counts
        };
        let mut seen = Vec::new();
        moves.retain(|candidate| match (*candidate, candidate.node()) {
            (Move::Partition(side), _) => {
                let shape = counts(side).min(counts(nodes.difference(side)));
                let is_new = !seen.contains(&shape);
                seen.extend(is_new.then_some(shape));
                is_new
            }
            (_, Some(node)) => self.0[node.slot()] == node,
            (_, None) => true,
        });
    }
}
