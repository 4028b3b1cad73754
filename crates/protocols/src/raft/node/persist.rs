//! Persistence: the durable state, and which disk writes are pending. A node sends no response that depends on a write
//! before that write is durable (figure 2: "updated on stable storage before responding to RPCs").

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::base::{NodeId, NodeSet, PersistToken};
use netsplit_sim::data::TextChange;
use netsplit_sim::protocol::storage::{Files, Saved};
use netsplit_sim::protocol::{Effects, Key, Value};

use super::breaks::Break;
use super::log::{Entries, Index, Log, Term};
use super::snapshot::Snapshot;
use super::typing::UncommittedEdits;
use super::{Raft, RaftRole};

/// What survives a crash (figure 2, "persistent state on all servers").
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RaftDurable {
    /// The latest term seen.
    pub term: Term,
    /// The candidate that it voted for in that term.
    pub voted_for: Option<NodeId>,
    /// The log after the snapshot.
    pub log: Log,
    /// The latest snapshot, if there is one.
    pub snapshot: Option<Arc<Snapshot>>,
    /// Text edits made at this node that are not known to be committed.
    pub unstored: UncommittedEdits,
    /// The saved files, if this node hosts the fenced storage.
    pub files: Files,
}

/// One write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RaftChange {
    /// The term, and the vote in it.
    Term { term: Term, voted_for: Option<NodeId> },
    /// Appends entries at an index, after truncating the log there.
    Entries {
        /// The index of the first entry.
        first: Index,
        entries: Entries,
    },
    /// A snapshot, in place of the entries that it covers.
    Snapshot(Arc<Snapshot>),
    /// An edit that was just typed.
    Typed {
        change: TextChange,
        /// How many of the node's edits are committed, and need not be kept.
        committed: u64,
    },
    /// A file write that the fenced storage has accepted.
    Saved(Key, Saved),
}

impl RaftDurable {
    /// Puts a scenario's initial data on the disk before the first start, as a snapshot.
    pub(super) fn preload(&mut self, members: NodeSet, data: &[(Key, Value)]) {
        if !data.is_empty() {
            self.write(RaftChange::Snapshot(Arc::new(Snapshot::preloaded(members, data))));
        }
    }

    /// Applies one completed disk write to the durable state.
    pub(super) fn write(&mut self, change: RaftChange) {
        match change {
            RaftChange::Term { term, voted_for } => {
                self.term = term;
                self.voted_for = voted_for;
            }
            RaftChange::Entries { first, entries } => {
                self.log.truncate_from(first);
                for entry in entries.iter() {
                    self.log.push(entry.clone());
                }
            }
            RaftChange::Snapshot(snapshot) => {
                self.log.compact(snapshot.last);
                self.snapshot = Some(snapshot);
            }
            RaftChange::Typed { change, committed } => self.unstored.push(change, committed),
            RaftChange::Saved(file, saved) => _ = self.files.insert(file, saved),
        }
    }
}

/// Pending and durable disk writes.
#[derive(Clone, Debug, Default)]
pub(super) struct DiskWrites {
    last_token: PersistToken,
    durable: PersistToken,
    /// For each pending log write, the last index that is durable once it completes.
    log_ends: VecDeque<(PersistToken, Index)>,
    durable_index: Index,
}

impl DiskWrites {
    /// The state at startup: the log is durable up to `last`, and no write is pending.
    pub(super) fn all_durable(last: Index) -> Self {
        Self { durable_index: last, ..Self::default() }
    }

    /// The write that a response must wait for: the latest pending one, if any.
    pub(super) fn latest_pending(&self) -> Option<PersistToken> {
        (self.last_token > self.durable).then_some(self.last_token)
    }

    /// The last index of the log that is durable.
    pub(super) fn durable_index(&self) -> Index {
        self.durable_index
    }

    pub(super) fn is_durable(&self, token: PersistToken) -> bool {
        token <= self.durable
    }

    /// Allocates the token that identifies the next disk write.
    fn next_token(&mut self) -> PersistToken {
        self.last_token.0 += 1;
        self.last_token
    }

    /// Registers a pending disk write that replaces the log from `first` on and ends at `last`. Returns its token.
    fn log_write(&mut self, first: Index, last: Index) -> PersistToken {
        let token = self.next_token();
        let kept = first.previous();
        self.durable_index = self.durable_index.min(kept);
        for (_, end) in &mut self.log_ends {
            *end = (*end).min(kept);
        }
        self.log_ends.push_back((token, last));
        token
    }

    /// Records that the disk write `token` and all earlier ones have completed, and advances the durable log index.
    fn mark_durable(&mut self, token: PersistToken) {
        self.durable = self.durable.max(token);
        while let Some(&(written, end)) = self.log_ends.front() {
            if written > token {
                break;
            }
            self.durable_index = end;
            self.log_ends.pop_front();
        }
    }
}

impl Raft {
    /// Persists term and vote. Returns the write that a response must wait for.
    pub(super) fn persist_term(&mut self, out: &mut Effects<Self>) -> Option<PersistToken> {
        if self.config.breaks(Break::VoteWithoutPersisting) {
            return None;
        }
        let token = self.disk_writes.next_token();
        out.persist(token, RaftChange::Term { term: self.term, voted_for: self.voted_for });
        Some(token)
    }

    /// Writes entries to disk that were just appended to the log, from `first` on.
    pub(super) fn persist_entries(&mut self, first: Index, entries: Entries, out: &mut Effects<Self>) {
        let last = Index(first.0 + entries.len() as u64 - 1);
        let token = self.disk_writes.log_write(first, last);
        out.persist(token, RaftChange::Entries { first, entries });
    }

    /// Writes a snapshot to disk. It replaces the entries that it covers, or the whole log if that conflicts with it.
    pub(super) fn persist_snapshot(&mut self, snapshot: Arc<Snapshot>, out: &mut Effects<Self>) {
        let last = snapshot.last;
        let token = if self.log.term_at(last.index) == Some(last.term) {
            self.disk_writes.next_token()
        } else {
            self.disk_writes.log_write(last.index.next(), last.index)
        };
        out.persist(token, RaftChange::Snapshot(snapshot));
    }

    /// Writes a local edit of the collaborative text to disk. `committed` is how many of this node's edits are
    /// committed and need not be kept.
    pub(super) fn persist_typed(&mut self, change: TextChange, committed: u64, out: &mut Effects<Self>) {
        let token = self.disk_writes.next_token();
        out.persist(token, RaftChange::Typed { change, committed });
    }

    /// Writes to disk a file that the lock-guarded storage service has accepted.
    pub(super) fn persist_saved(&mut self, file: Key, saved: Saved, out: &mut Effects<Self>) {
        let token = self.disk_writes.next_token();
        out.persist(token, RaftChange::Saved(file, saved));
    }

    /// The latest pending disk write, if any, which a vote must wait for before it is sent.
    pub(super) fn latest_pending_vote(&self) -> Option<PersistToken> {
        self.disk_writes.latest_pending()
    }

    /// The write that an acknowledgement of entries must wait for.
    pub(super) fn latest_pending_entry(&self) -> Option<PersistToken> {
        self.disk_writes.latest_pending().filter(|_| !self.config.breaks(Break::AcknowledgeBeforePersisting))
    }

    /// Handles a completed disk write: a candidate may count its own vote, and a leader may commit and replicate.
    pub(super) fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        let before = self.disk_writes.durable_index();
        self.disk_writes.mark_durable(token);
        match &self.role {
            RaftRole::Follower { .. } | RaftRole::PreCandidate(_) => {}
            RaftRole::Candidate(_) => self.maybe_count_own_vote(out),
            RaftRole::Leader(_) => {
                self.maybe_commit(out);
                if self.disk_writes.durable_index() > before {
                    self.replicate_durable(out);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pending_truncation_lowers_the_durable_index() {
        let mut writes = DiskWrites::all_durable(Index(5));
        let longer = writes.log_write(Index(6), Index(8));
        let shorter = writes.log_write(Index(4), Index(4));
        assert_eq!(writes.durable_index(), Index(3));
        writes.mark_durable(longer);
        assert_eq!(writes.durable_index(), Index(3), "entries 6 to 8 are of a log that is gone");
        assert_eq!(writes.latest_pending(), Some(shorter));
        writes.mark_durable(shorter);
        assert_eq!((writes.durable_index(), writes.latest_pending()), (Index(4), None));
    }
}
