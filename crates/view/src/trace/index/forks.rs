//! Follows Raft nodes after wipes have let them disagree on what was committed. A write that the leader lacks isn't lost
//! then while another node has it: that node may be elected, and it never undoes what it has applied.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_sim::base::{NodeId, OpId, SharedVec};

use super::indexer::{IndexedNode, Indexer};
use super::logs::LogModel;
use super::replicas::held_adds::HeldAdd;
use super::spans::{TracePoint, TracedEntry};
use super::tables::Tables;

/// The requests that a state machine has applied, up to a log index.
#[derive(Clone, Debug, Default)]
pub(super) struct AppliedRequests {
    index: u64,
    ops: SharedVec<OpId>,
}

impl AppliedRequests {
    pub(super) fn advance(&mut self, log: &LogModel, index: u64) {
        (self.index + 1..=index).filter_map(|at| log.get(at)?.request).for_each(|request| self.ops.push(request.op));
        self.index = self.index.max(index);
    }
}

impl Indexer {
    /// Records a fork if a wipe has let a Raft leader do without the latest committed entry, while another node has
    /// kept entries that were committed.
    pub(super) fn check_fork(&self, leader: NodeId, when: TracePoint, tables: &mut Tables) {
        let Some(last) = tables.commits.last().filter(|_| self.has_wiped_disk && !self.is_primary_backup) else {
            return;
        };
        let own = &self.nodes[leader.slot()].log;
        let is_other_commit = |entry: &Arc<TracedEntry>| {
            let request = entry.request.and_then(|it| tables.operation(it.op));
            request.is_some_and(|it| it.committed.is_some()) && !own.covers(entry.index, entry.term, entry.request)
        };
        let has_others =
            |state: &IndexedNode| state.log.base().0 > own.base().0 || state.log.entries().iter().any(is_other_commit);
        if tables.fork.is_none()
            && !own.covers(last.index, last.term, last.request)
            && self.nodes.iter().any(has_others)
        {
            tables.fork = Some(when);
        }
    }

    /// Updates which of the writes that were dropped or stranded some node still has, in its log or its state machine.
    pub(super) fn track_forked_writes(&self, when: TracePoint, tables: &mut Tables) {
        if !self.has_wiped_disk || self.is_primary_backup || self.latest_leader.is_none() {
            return;
        }
        let mut held = BTreeSet::new();
        for state in &self.nodes {
            let logged = state.log.entries().iter().filter_map(|entry| Some(entry.request?.op));
            held.extend(logged.chain(state.applied.ops.iter().copied()));
        }
        for add in tables.held_adds.iter_mut().filter(|add| add.until.is_none()) {
            add.until = (!held.remove(&add.op)).then_some(when);
        }
        let dropped = tables.losses.iter().flat_map(|loss| loss.entries.iter()).filter(|it| it.is_lost_acked_write());
        let missing = dropped.filter_map(|it| Some(it.entry.request?.op)).chain(tables.stranded.iter().map(|it| it.op));
        tables.held_adds.extend(missing.filter(|op| held.remove(op)).map(|op| HeldAdd { op, from: when, until: None }));
    }
}
