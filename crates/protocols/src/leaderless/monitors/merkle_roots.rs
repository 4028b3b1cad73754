//! Checks that two replicas' Merkle trees have equal roots if and only if they hold the same versions of the keys they
//! share.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Key;

use super::input::MonitorInput;
use crate::leaderless::node::{Leaderless, Versions};

/// Checks that each `changed` replica and its peers have equal Merkle roots exactly when they hold the same versions of
/// their shared keys.
pub(super) fn check(input: &MonitorInput<'_>, changed: NodeSet, report: &mut ViolationLog) {
    for node in changed.iter() {
        let Some(replica) = input.world.node(node).and_then(|slot| slot.process()) else { continue };
        for (other, slot) in input.world.nodes().filter(|(other, _)| *other != node) {
            let Some(peer) = slot.process() else { continue };
            let (Some(tree), Some(their)) = (replica.tree(other), peer.tree(node)) else { continue };
            let is_equal = shared_versions(replica, other).eq(shared_versions(peer, node));
            report.require((tree.root() == their.root()) == is_equal, Invariant::Convergence, || {
                let are = if is_equal { "hold the same" } else { "hold different versions" };
                format!("{node} and {other} {are}, and their trees say otherwise")
            });
        }
    }
}

/// What a replica holds of the keys that it shares with another.
fn shared_versions(replica: &Leaderless, other: NodeId) -> impl Iterator<Item = (&Key, &Versions)> {
    replica.cells().filter(move |(key, _)| {
        let home = replica.preference_list(key);
        home.contains(&replica.id()) && home.contains(&other)
    })
}
