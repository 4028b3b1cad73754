//! The narration of a cluster on the map: what its PACELC class does in a partition, and what it trades without one.

use netsplit_protocols::raft::node::FollowerReads;
use netsplit_sim::base::Endpoint;
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};
use netsplit_view::stage::DisplayRole;
use netsplit_view::stage::map::format_whole_ms;
use netsplit_view::trace::sides::Side;

use super::panel::{StoryAction, StoryChoice, StoryPanel};
use super::situation::Situation;
use crate::setup::{Mode, switch_position};

impl Situation<'_> {
    /// The narration of a cluster on the map: what its PACELC class trades while there is no partition.
    pub(super) fn pacelc(&self) -> Option<StoryPanel> {
        self.frame.map.as_ref()?;
        let class = self.scenario().system.class(self.scenario().world.nodes)?;
        let [strict, fast_reads, available, _] = Class::ALL;
        let (headline, detail) = match class {
            _ if class == strict => (
                "PC/EC: every read is fresh, but pays latency.",
                "No read is answered from a replica that may be behind, so distance costs time. Drag a node to see how much."
                    .to_owned(),
            ),
            _ if class == fast_reads => (
                "PC/EL: nearby reads are fast, but can be stale.",
                self.replication_lag().unwrap_or_else(|| {
                    "Clients read from the replica next to them, which hears of each write some time later.".to_owned()
                }),
            ),
            _ if class == available => (
                "PA/EC: consistent until the network splits.",
                if self.scenario().system.capabilities().has_primary() {
                    "Every request travels to the primary, which costs latency. A partition can lose acknowledged writes."
                } else {
                    "Requests wait for overlapping quorums, which costs latency. In a partition, each side answers anyway."
                }
                .to_owned(),
            ),
            _ => (
                "PA/EL: everything is fast, but can be stale.",
                "Requests don’t wait for overlapping quorums, so distant replicas hear of each write later.".to_owned(),
            ),
        };
        let other = if class == strict { fast_reads } else { strict };
        Some(StoryPanel::new(headline, &detail).offering(Some(StoryChoice::Main(StoryAction::TryClass(other)))))
    }

    /// Restates the narration of a partition on the map as what the cluster's PACELC class does in one, and offers the
    /// opposite class. `is_available` says whether every node answers on its own.
    pub(super) fn pacelc_in_partition(&self, mut panel: StoryPanel, is_available: bool) -> StoryPanel {
        let scenario = self.scenario();
        let class =
            scenario.system.class(scenario.world.nodes).filter(|_| switch_position(scenario) == Some(Mode::Pacelc));
        let Some(class) = class else { return panel };
        let raft = scenario.system.as_raft();
        let does = match (class.when_cut, class.otherwise) {
            (OnPartition::Answer, _) if is_available && self.frame.sides.len() == 2 && self.writing_sides() == 2 => {
                "both sides answer, and they diverge"
            }
            (OnPartition::Answer, _) if is_available => "every side keeps answering",
            (OnPartition::Answer, _) => "writes go on, but some may be lost",
            _ if raft.is_none() => "at most one side takes writes",
            _ if !self.frame.sides.iter().any(Side::has_quorum) => "no side has a quorum, so nothing commits",
            (_, Otherwise::Wait) => "the majority goes on, the minority waits",
            (_, Otherwise::BeFast) => "only the majority can commit writes",
        };
        panel.headline = format!("{class}: {does}.");
        let is_follower = |node| self.frame.node(node).is_some_and(|it| it.role == DisplayRole::Follower);
        let has_follower = self.frame.sides.iter().any(|side| !side.has_quorum() && side.nodes.iter().any(is_follower));
        if has_follower && raft.is_some_and(|raft| raft.follower_reads == FollowerReads::Local) {
            panel.detail += " Cut-off followers still serve reads, which can be stale.";
        }
        if panel.main_action().is_none_or(|action| matches!(action, StoryAction::Heal | StoryAction::HealAll)) {
            return panel;
        }
        let [strict, .., fast] = Class::ALL;
        let other = if class.when_cut == OnPartition::Refuse { fast } else { strict };
        panel.offering(Some(StoryChoice::Main(StoryAction::TryClass(other))))
    }

    /// How far behind the leader the replica of the most distant client is.
    fn replication_lag(&self) -> Option<String> {
        let map = self.frame.map.as_ref()?;
        let leader = Endpoint::Node(self.frame.nodes.iter().find(|node| node.role == DisplayRole::Leader)?.id);
        let trips = self
            .frame
            .clients
            .iter()
            .filter_map(|client| Some((map.round_trips.between(leader, client.contact.into())?, &client.name)));
        let (mut lag, name) = trips.max()?;
        lag.0 /= 2;
        Some(format!(
            "{name} reads from the nearest replica, which hears of each commit at least {} after the leader in {}.",
            format_whole_ms(lag),
            map.site(leader)?.name
        ))
    }
}
