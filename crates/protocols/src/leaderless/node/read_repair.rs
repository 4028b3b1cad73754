//! Read repair (the paper, section 5): after a read, its coordinator sends the merged versions to replicas that returned older
//! ones.

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::protocol::{Effects, Key};

use super::config_and_defaults::ReadRepair;
use super::coordinate::RequestPhase;
use super::reads::{merge_replies, replicas_holding};
use super::replica::{AfterMerge, Arrival};
use super::version::Versions;
use super::{ArrivalPath, Leaderless, LeaderlessMessage, LeaderlessNote};

impl Leaderless {
    /// Sends the merged versions to replicas that replied with older ones.
    pub(super) fn repair_stale_replicas(&mut self, request: RequestId, out: &mut Effects<Self>) {
        if self.config.read_repair == ReadRepair::Off {
            return;
        }
        let Some(coordination) = self.open.get_mut(&request) else { return };
        let RequestPhase::Read { replies, .. } = &mut coordination.phase else { return };
        if replies.windows(2).all(|pair| pair[0].1 == pair[1].1) {
            // The common case: all replicas agree.
            return;
        }
        let Some(found) = merge_replies(replies) else { return };
        let repliers: NodeSet = replies.iter().map(|(node, _)| *node).collect();
        let behind = repliers.difference(replicas_holding(replies, &found));
        if behind.is_empty() {
            return;
        }
        for (_, versions) in replies.iter_mut().filter(|(node, _)| behind.contains(*node)) {
            *versions = Some(found.clone());
        }
        let key = coordination.key.clone();
        out.note(LeaderlessNote::Repairs { key: key.clone(), behind });
        for node in behind.without(self.id).iter() {
            out.send(node, LeaderlessMessage::Repair { key: key.clone(), versions: found.clone() });
        }
        if behind.contains(self.id) {
            self.on_repair(self.id, key, found, out);
        }
    }

    /// Merges the versions that a read's coordinator has sent because it found this replica stale.
    pub(super) fn on_repair(&mut self, from: NodeId, key: Key, versions: Versions, out: &mut Effects<Self>) {
        self.receive(
            Arrival { from, key, versions, path: ArrivalPath::ReadRepair, after_merge: AfterMerge::Nothing },
            out,
        );
    }
}
