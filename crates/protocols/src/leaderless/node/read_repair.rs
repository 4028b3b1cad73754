//! Read repair (the paper, section 5): after a read, its coordinator sends the merged versions to replicas that returned older
//! ones.

use netsplit_sim::base::{NodeId, NodeSet, RequestId};
use netsplit_sim::protocol::{Effects, Key};

use super::config_and_defaults::ReadRepair;
use super::coordinate::Phase;
use super::reads::{merged, who_holds};
use super::replica::{Arrival, Then};
use super::version::Versions;
use super::{Leaderless, LeaderlessMessage, LeaderlessNote, Way};

impl Leaderless {
    /// Sends the merged versions to replicas that replied with older ones.
    pub(super) fn mend_behind(&mut self, request: RequestId, out: &mut Effects<Self>) {
        if self.config.read_repair == ReadRepair::Off {
            return;
        }
        let Some(coordination) = self.open.get_mut(&request) else { return };
        let Phase::Read { replies, .. } = &mut coordination.phase else { return };
        if replies.windows(2).all(|pair| pair[0].1 == pair[1].1) {
            // The common case: all replicas agree.
            return;
        }
        let Some(found) = merged(replies) else { return };
        let repliers: NodeSet = replies.iter().map(|(node, _)| *node).collect();
        let behind = repliers.difference(who_holds(replies, &found));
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

    pub(super) fn on_repair(&mut self, from: NodeId, key: Key, versions: Versions, out: &mut Effects<Self>) {
        self.receive(Arrival { from, key, versions, way: Way::ReadRepair, then: Then::Nothing }, out);
    }
}
