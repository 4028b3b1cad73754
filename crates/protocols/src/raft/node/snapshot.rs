//! Log compaction (section 7): a snapshot replaces the applied part of the log, on disk and in memory, and is sent to followers
//! that need compacted entries.

use std::sync::Arc;

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::{Effects, Key, Value};
use serde::{Deserialize, Serialize};

use super::Raft;
use super::breaks::Break;
use super::log::{Index, LogEnd, Term};
use super::membership::{Configuration, ConfigurationHistory};
use super::message::{AppendOutcome, InstallSnapshot};
use super::note::RaftNote;
use super::store::StateMachine;

/// The state after applying all entries up to `last`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// The last entry that it covers.
    pub last: LogEnd,
    /// The configuration after that entry.
    pub configuration: Configuration,
    /// The state machine after that entry, client sessions included.
    pub store: StateMachine,
}

impl Snapshot {
    /// The initial data, as a snapshot at index 1 of term 0. A node that joins later receives it like any other
    /// snapshot.
    pub(super) fn preloaded(members: NodeSet, data: &[(Key, Value)]) -> Self {
        let last = LogEnd { term: Term(0), index: Index(1) };
        Self { last, configuration: Configuration::of(members), store: data.iter().cloned().collect() }
    }
}

impl Raft {
    /// Takes a snapshot if enough entries were applied since the last one.
    pub(super) fn maybe_compact(&mut self, out: &mut Effects<Self>) {
        let Some(after) = self.config.snapshot_after else { return };
        let since_last = self.applied_index.0.saturating_sub(self.log.base().index.0);
        if since_last < u64::from(after.max(1)) {
            return;
        }
        let index = self.applied_index;
        let Some(term) = self.log.term_at(index) else { return };
        let mut store = self.store.clone();
        if self.config.breaks(Break::SnapshotWithoutSessions) {
            store.forget_sessions();
        }
        let last = LogEnd { term, index };
        let snapshot = Arc::new(Snapshot { last, configuration: self.memberships.at(index), store });
        out.note(RaftNote::SnapshotTaken { last });
        self.persist_snapshot(snapshot.clone(), out);
        self.log.compact(last);
        self.memberships.compact(index);
        self.snapshot = Some(snapshot);
    }

    /// Restores the state from the snapshot on disk after a restart.
    pub(super) fn recover_snapshot(&mut self, snapshot: Option<Arc<Snapshot>>) {
        if let Some(snapshot) = &snapshot {
            self.store = snapshot.store.clone();
            self.commit_index = snapshot.last.index;
            self.applied_index = snapshot.last.index;
            self.memberships = ConfigurationHistory::starting_with(snapshot.configuration);
        }
        self.snapshot = snapshot;
    }

    /// The latest snapshot.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Arc<Snapshot>> {
        self.snapshot.as_ref()
    }

    pub(super) fn on_install_snapshot(&mut self, from: NodeId, install: InstallSnapshot, out: &mut Effects<Self>) {
        let InstallSnapshot { term, snapshot, round } = install;
        if term < self.term {
            return self.send_append_reply(from, AppendOutcome::OldTerm, round, out);
        }
        self.follow(from, out);
        let last = snapshot.last;
        if last.index > self.commit_index {
            self.install(snapshot, out);
        }
        self.send_append_reply(from, AppendOutcome::Matched(last.index), round, out);
    }

    /// Replaces this node's state with a snapshot from the leader. Later log entries stay only if the log matches it.
    fn install(&mut self, snapshot: Arc<Snapshot>, out: &mut Effects<Self>) {
        let last = snapshot.last;
        out.note(RaftNote::SnapshotInstalled { last });
        let keeps_log = self.log.term_at(last.index) == Some(last.term);
        self.persist_snapshot(snapshot.clone(), out);
        self.log.compact(last);
        if !keeps_log {
            self.memberships = ConfigurationHistory::starting_with(snapshot.configuration);
            self.membership_changed(out);
        }
        self.memberships.compact(last.index);
        self.store = snapshot.store.clone();
        self.commit_index = last.index;
        self.applied_index = last.index;
        self.snapshot = Some(snapshot);
        self.rebuild_draft();
        out.note(RaftNote::Committed { index: last.index });
        self.membership_committed(out);
        self.serve_ready_reads(out);
    }
}
