//! The invariants of Zab, and the numbers that lessons can ask about.

use std::collections::BTreeMap;

use netsplit_check::{InvariantInfo, MonitorReport};
use netsplit_session::lesson::{Election, FamilyNode, ReadFreshness, ReplicatedLog};
use netsplit_sim::base::{NodeId, RequestId, SharedMap, SharedVec, SimDuration};
use netsplit_sim::sim::{Kind, TraceCursor, TraceFold, TraceRecord, World};

use super::history::{Epoch, Index, Zxid};
use super::message::Note;
use super::node::Zab;
use super::settings::{Reads, ZabConfig};
use super::sync::SyncMode;

const HONEST_DISKS: &str = "No disk lies or is erased.";

const ONE_LEADER: InvariantInfo = InvariantInfo {
    id: "Z1",
    name: "one leader per epoch",
    meaning: "At most one leader is established in any epoch.",
    assumes: HONEST_DISKS,
};
pub(super) const PREFIXES: InvariantInfo = InvariantInfo {
    id: "Z2",
    name: "committed histories agree",
    meaning: "Of any two nodes' committed histories, one is a prefix of the other.",
    assumes: HONEST_DISKS,
};
const PRIMARY_ORDER: InvariantInfo = InvariantInfo {
    id: "Z3",
    name: "primary order",
    meaning: "Only proposed transactions are committed: in the order of their epochs, and each leader's in its order, without a gap.",
    assumes: HONEST_DISKS,
};
pub(super) const PRIMARY_INTEGRITY: InvariantInfo = InvariantInfo {
    id: "Z4",
    name: "primary integrity",
    meaning: "Before a leader proposes anything, it has committed every transaction that was committed in an earlier epoch.",
    assumes: HONEST_DISKS,
};

#[derive(Clone, Debug, Default)]
pub(super) struct Monitor {
    cursor: TraceCursor,
    leaders: BTreeMap<Epoch, NodeId>,
    /// What the established leaders have proposed.
    proposed: SharedMap<Zxid, RequestId>,
    /// The longest committed history.
    committed: SharedVec<(Zxid, RequestId)>,
    /// How much of each node's committed history has been checked.
    checked: BTreeMap<NodeId, Index>,
}

impl Monitor {
    fn on_established(&mut self, leader: &Zab, epoch: Epoch, report: &mut MonitorReport<'_>) {
        let other = self.leaders.insert(epoch, leader.id);
        report.require(other.is_none(), ONE_LEADER, || format!("epoch {epoch} was established twice"));
        // A later epoch can be established first, if acknowledgements are delayed.
        let due = self.committed.partition_point(|(zxid, _)| zxid.epoch < epoch) as Index;
        let Some(&(zxid, _)) = due.checked_sub(1).and_then(|at| self.committed.get(at as usize)) else { return };
        let has_it = leader.committed >= due && leader.history.get(due).is_none_or(|it| it.zxid == zxid);
        report.require(has_it, PRIMARY_INTEGRITY, || {
            format!("{} leads epoch {epoch} without the committed transaction {zxid}", leader.id)
        });
    }

    fn on_committed(&mut self, node: &Zab, last: Index, report: &mut MonitorReport<'_>) {
        let first = self.checked.insert(node.id, last).unwrap_or(0).max(node.history.snapshot.index) + 1;
        for (index, transaction) in (first..=last).filter_map(|index| Some((index, node.history.get(index)?))) {
            let (zxid, request) = (transaction.zxid, transaction.proposal.request);
            let before = node.history.zxid_at(index - 1);
            let is_next =
                zxid > before && zxid.counter == if zxid.epoch == before.epoch { before.counter + 1 } else { 1 };
            report.require(is_next && self.proposed.get(&zxid) == Some(&request), PRIMARY_ORDER, || {
                format!("{} committed {zxid} after {before}, which no leader proposed in that order", node.id)
            });
            if index > self.committed.len() as Index {
                self.committed.push((zxid, request));
            }
            self.compare(node.id, index, zxid, report);
        }
    }

    fn compare(&self, node: NodeId, index: Index, zxid: Zxid, report: &mut MonitorReport<'_>) {
        let other =
            index.checked_sub(1).and_then(|at| self.committed.get(at as usize)).map_or_else(Zxid::default, |it| it.0);
        report.require(other == zxid, PREFIXES, || format!("{node} committed {zxid} in the place of {other}"));
    }
}

/// How often followers were synchronized by DIFF, TRUNC and SNAP.
#[derive(Clone, Debug, Default)]
struct Synchronizations(BTreeMap<(&'static str, NodeId), u64>);

impl TraceFold<Zab> for Synchronizations {
    fn add(&mut self, record: TraceRecord<Zab>) {
        if let Kind::Note { note: Note::Synchronizes(follower, mode), .. } = record.kind {
            let name = match mode {
                SyncMode::Diff => "diffs",
                SyncMode::Trunc(_) => "truncs",
                SyncMode::Snap => "snaps",
            };
            *self.0.entry((name, follower)).or_default() += 1;
        }
    }
}

impl FamilyNode for Zab {
    const INVARIANTS: &'static [InvariantInfo] = &[ONE_LEADER, PREFIXES, PRIMARY_ORDER, PRIMARY_INTEGRITY];
    const MEASURES: &'static [(&'static str, &'static str)] = &[
        ("diffs", "Zab: how often a follower, or a given one, was sent DIFF."),
        ("truncs", "Zab: how often a follower, or a given one, was sent TRUNC."),
        ("snaps", "Zab: how often a follower, or a given one, was sent SNAP."),
    ];
    const FIRST_LEADER_SETTING: Option<&'static str> = Some("highest_id");

    type Monitor = Monitor;

    fn replicated_log(config: &ZabConfig) -> Option<ReplicatedLog> {
        let reads = ReadFreshness::MayBeStale(match config.reads {
            Reads::Local => "every node serves reads from its local state",
            Reads::Sync => "a sync asks the leader, but no quorum",
        });
        let failure_timeout = config.timeout(true) + config.tick + config.finalize_wait;
        Some(ReplicatedLog { election: Election::LatestHistory, reads, forwards_requests: true, failure_timeout })
    }

    /// ZooKeeper's ten seconds are a long wait on the stage.
    fn playground_config() -> ZabConfig {
        let (tick, finalize_wait) = (SimDuration::from_secs(1), SimDuration::from_millis(100));
        ZabConfig { tick, sync_limit: 1, init_limit: 3, finalize_wait, highest_id: Some(1), ..ZabConfig::default() }
    }

    fn check(monitor: &mut Monitor, world: &World<Self>, report: &mut MonitorReport<'_>) {
        while let Some(record) = world.trace().read_next(&mut monitor.cursor) {
            let (node, note) = match record.kind {
                Kind::Note { node, note } => (node, note),
                Kind::Started { node, .. } => {
                    monitor.checked.remove(&node);
                    continue;
                }
                _ => continue,
            };
            let Some(process) = world.node(node).and_then(|slot| slot.process()) else { continue };
            match note {
                Note::Established { epoch, .. } => monitor.on_established(process, epoch, report),
                Note::Commits(last, _) => monitor.on_committed(process, last, report),
                Note::Logs { keeps, snapshot, appends, .. } => {
                    snapshot.into_iter().for_each(|zxid| monitor.compare(node, keeps, zxid, report));
                    monitor.checked.entry(node).and_modify(|checked| *checked = keeps.min(*checked));
                    for (zxid, request) in
                        appends.into_iter().filter(|it| monitor.leaders.get(&it.0.epoch) == Some(&node))
                    {
                        monitor.proposed.get_or_insert_with(zxid, || request);
                    }
                }
                _ => {}
            }
        }
    }

    fn measure(world: &World<Self>, name: &str, node: Option<NodeId>) -> Option<u64> {
        let all = world.folded::<Synchronizations>();
        let counted = all.0.iter().filter(|((mode, to), _)| *mode == name && node.is_none_or(|node| node == *to));
        Some(counted.map(|(_, count)| count).sum())
    }
}
