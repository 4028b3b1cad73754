//! Checks that committed entries are never lost: no majority of the voters lacks one on disk. Tracks how long a prefix
//! of the committed entries each disk holds.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::sim::{NodeSlot, NodeStatus};

use super::committed::CommittedLog;
use super::input::MonitorInput;
use super::terms::LogTerms;
use crate::raft::node::{Index, Log, Raft, Term};

const LOG_MATCHING: Invariant = Invariant::LogMatching;
const COMMITTED_NEVER_LOST: Invariant = Invariant::CommittedNeverLost;

/// Checks that committed entries are never lost, by tracking how many of them each node's disk holds.
#[derive(Clone, Debug, Default)]
pub(super) struct DurabilityMonitor {
    disks: Vec<DiskSummary>,
}

/// What one node's disk held at the last check: its log's terms, and how many of the committed entries.
#[derive(Clone, Debug, Default)]
struct DiskSummary {
    terms: LogTerms,
    /// It holds all committed entries up to this index.
    committed_prefix: Index,
    /// Its node is down and the disk erased. While that lasts, the node does not count as lacking entries, since it
    /// cannot vote for a candidate without them.
    is_erased: bool,
}

/// Whether a node is down and its disk holds nothing.
pub(super) fn is_erased(slot: &NodeSlot<Raft>) -> bool {
    let disk = slot.disk().durable();
    slot.status() == NodeStatus::Down && disk.term == Term(0) && disk.log.last_index() == Index(0)
}

impl DurabilityMonitor {
    /// Updates how many committed entries each disk holds, and checks that no majority of the voters lacks one.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, committed: &CommittedLog, report: &mut ViolationLog) {
        self.disks.resize_with(input.after.len(), DiskSummary::default);
        let mut is_due = committed.has_changed();
        for (node, slot) in input.world.nodes() {
            let disk = &mut self.disks[node.slot()];
            let before = (disk.committed_prefix, disk.is_erased);
            disk.update(&slot.disk().durable().log, committed, report.is_broken(LOG_MATCHING));
            disk.is_erased = is_erased(slot);
            is_due |= disk.committed_prefix < before.0 || disk.is_erased != before.1;
        }
        if is_due {
            self.check_majority_holds_committed(committed, report);
        }
    }

    /// The index up to which a node's disk holds all committed entries.
    pub(super) fn committed_prefix(&self, node: NodeId) -> Index {
        self.disks.get(node.slot()).map_or(Index(0), |disk| disk.committed_prefix)
    }

    fn check_majority_holds_committed(&self, committed: &CommittedLog, report: &mut ViolationLog) {
        let (voters, quorum) = (committed.configuration().voters, committed.configuration().quorum());
        let is_erased = |voter: NodeId| self.disks.get(voter.slot()).is_some_and(|disk| disk.is_erased);
        let lacks = |voter: NodeId, index: Index| self.committed_prefix(voter) < index && !is_erased(voter);
        let without = |index: Index| voters.iter().filter(|voter| lacks(*voter, index)).collect::<NodeSet>();
        let last = Index(committed.len() as u64);
        let lacking = without(last);
        report.require(lacking.is_empty() || !quorum.is_reached_by(lacking), COMMITTED_NEVER_LOST, || {
            // The first index that a majority lacks directly follows the prefix of one of the voters.
            let ends = voters.iter().map(|voter| self.committed_prefix(voter).next());
            let first = ends.filter(|index| quorum.is_reached_by(without(*index))).min().unwrap_or(last);
            let lacking = without(first);
            format!("entry {first} is committed, and not on the disks of {lacking}, a majority of the voters {voters}")
        });
    }
}

impl DiskSummary {
    /// Recomputes how many of the committed entries the disk's `log` holds; from the first entry on if `rescans_all`.
    fn update(&mut self, log: &Log, committed: &CommittedLog, rescans_all: bool) {
        let kept = self.terms.update(log);
        self.committed_prefix = if rescans_all { Index(0) } else { self.committed_prefix.min(kept) };
        let end = Index(committed.len() as u64);
        self.committed_prefix = self.committed_prefix.max(log.base().index.min(end));
        while self.committed_prefix < end && committed.is_held(log, self.committed_prefix.next()) {
            self.committed_prefix = self.committed_prefix.next();
        }
    }
}
