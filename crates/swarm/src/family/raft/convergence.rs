//! The state that a healed cluster must reach: the leader and every live member are in contact, and each has the whole
//! log on its disk, including the probe write issued after healing.

use netsplit_protocols::raft::node::{Raft, RaftRole};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Protocol, Value};
use netsplit_sim::sim::{NodeSlot, NodeStatus};

use crate::FailureKind;

/// Why a healed Raft cluster has not converged yet: no leader, a member out of contact, or an incomplete log. `None` if
/// it has. Nodes that are no longer members do not count.
pub(super) fn unmet_condition(cluster: &dyn AnyWorld) -> Option<(FailureKind, String)> {
    let world = cluster.downcast::<Raft>().expect("a swarm of Raft runs Raft");
    let apart = |what: String| Some((FailureKind::Apart, what));
    let live = || {
        let up = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up);
        up.filter_map(|(node, slot)| Some((node, slot, slot.process()?)))
    };
    let leads = live().filter(|(_, _, it)| matches!(it.role(), RaftRole::Leader(_)));
    let Some((leader, _, it)) = leads.max_by_key(|(_, _, it)| it.term()) else {
        return apart("no live node is the leader".to_owned());
    };
    let (term, end, members) = (it.term(), it.log().end(), it.configuration().members());
    for (node, slot, other) in live().filter(|(node, ..)| members.contains(*node)) {
        let hears = matches!(other.role(), RaftRole::Follower { leader: Some(heard) } if *heard == leader);
        if node != leader && !(hears && other.term() == term) {
            return apart(format!("{node} does not follow {leader}, the leader of term {term}"));
        }
        if node != leader && !is_known_to_have_all(it, node) {
            return apart(format!("{leader}, the leader, has not heard from {node} that it has everything"));
        }
        if !has_all_on_disk(slot, it) || !other.holds(&"probe".into(), &Value::Int(1)) {
            let what = format!("{node} does not have everything up to entry {} on its disk", end.index);
            return Some((FailureKind::TooFewCopies, what));
        }
    }
    None
}

/// Whether the leader's match index for `node` has reached the end of the leader's log.
fn is_known_to_have_all(leader: &Raft, node: NodeId) -> bool {
    let RaftRole::Leader(leadership) = leader.role() else { return false };
    let mut followers = leadership.followers().iter();
    followers.any(|(follower, progress)| *follower == node && progress.matched == leader.log().last_index())
}

/// Whether a node's durable log ends with the same entry as the leader's log.
fn has_all_on_disk(slot: &NodeSlot<Raft>, leader: &Raft) -> bool {
    slot.disk().durable().log.end() == leader.log().end()
}
