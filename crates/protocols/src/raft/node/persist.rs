//! Persistence: the durable state, and which disk writes are pending. A server sends no answer that depends on a write before
//! that write is durable (figure 2: "updated on stable storage before responding to RPCs").

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::base::{NodeId, NodeSet, PersistToken};
use netsplit_sim::data::TextChange;
use netsplit_sim::protocol::storage::{Files, Saved};
use netsplit_sim::protocol::{Effects, Key, Value};

use super::breaks::Break;
use super::log::{Entries, Index, Log, Term};
use super::snapshot::Snapshot;
use super::typing::Unstored;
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
    /// Text typed at it that is not known to be committed.
    pub unstored: Unstored,
    /// What was saved, if the node is a storage.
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
        /// How many of the server's edits are committed, and need not be kept.
        committed: u64,
    },
    /// A save that the storage has taken.
    Saved(Key, Saved),
}

impl RaftDurable {
    pub(super) fn preload(&mut self, members: NodeSet, data: &[(Key, Value)]) {
        if !data.is_empty() {
            self.write(RaftChange::Snapshot(Arc::new(Snapshot::preloaded(members, data))));
        }
    }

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
            RaftChange::Typed { change, committed } => self.unstored.keep(change, committed),
            RaftChange::Saved(file, saved) => _ = self.files.insert(file, saved),
        }
    }
}

/// Pending and durable disk writes.
#[derive(Clone, Debug, Default)]
pub(super) struct Writes {
    asked: PersistToken,
    durable: PersistToken,
    /// For each pending log write, the last index that is durable once it completes.
    log_ends: VecDeque<(PersistToken, Index)>,
    durable_index: Index,
}

impl Writes {
    pub(super) fn all_durable(last: Index) -> Self {
        Self { durable_index: last, ..Self::default() }
    }

    /// The write that an answer must wait for: the latest pending one, if any.
    pub(super) fn latest_pending(&self) -> Option<PersistToken> {
        (self.asked > self.durable).then_some(self.asked)
    }

    /// The last index of the log that is durable.
    pub(super) fn durable_index(&self) -> Index {
        self.durable_index
    }

    pub(super) fn is_durable(&self, token: PersistToken) -> bool {
        token <= self.durable
    }

    fn next(&mut self) -> PersistToken {
        self.asked.0 += 1;
        self.asked
    }

    fn log_write(&mut self, first: Index, last: Index) -> PersistToken {
        let token = self.next();
        let kept = first.previous();
        self.durable_index = self.durable_index.min(kept);
        for (_, end) in &mut self.log_ends {
            *end = (*end).min(kept);
        }
        self.log_ends.push_back((token, last));
        token
    }

    fn done(&mut self, token: PersistToken) {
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
    /// Persists term and vote. Returns the write that an answer must wait for.
    pub(super) fn persist_term(&mut self, out: &mut Effects<Self>) -> Option<PersistToken> {
        if self.config.breaks(Break::VoteWithoutPersisting) {
            return None;
        }
        let token = self.writes.next();
        out.persist(token, RaftChange::Term { term: self.term, voted_for: self.voted_for });
        Some(token)
    }

    /// Writes entries to disk that were just appended to the log, from `first` on.
    pub(super) fn persist_entries(&mut self, first: Index, entries: Entries, out: &mut Effects<Self>) {
        let last = Index(first.0 + entries.len() as u64 - 1);
        let token = self.writes.log_write(first, last);
        out.persist(token, RaftChange::Entries { first, entries });
    }

    /// Writes a snapshot to disk. It replaces the entries that it covers, or the whole log if that conflicts with it.
    pub(super) fn persist_snapshot(&mut self, snapshot: Arc<Snapshot>, out: &mut Effects<Self>) {
        let last = snapshot.last;
        let token = if self.log.term_at(last.index) == Some(last.term) {
            self.writes.next()
        } else {
            self.writes.log_write(last.index.next(), last.index)
        };
        out.persist(token, RaftChange::Snapshot(snapshot));
    }

    /// Writes an edit to disk.
    pub(super) fn persist_typed(&mut self, change: TextChange, committed: u64, out: &mut Effects<Self>) {
        let token = self.writes.next();
        out.persist(token, RaftChange::Typed { change, committed });
    }

    /// Writes a file to disk.
    pub(super) fn persist_saved(&mut self, file: Key, saved: Saved, out: &mut Effects<Self>) {
        let token = self.writes.next();
        out.persist(token, RaftChange::Saved(file, saved));
    }

    /// The write that a vote must wait for.
    pub(super) fn latest_pending_vote(&self) -> Option<PersistToken> {
        self.writes.latest_pending()
    }

    /// The write that an acknowledgement of entries must wait for.
    pub(super) fn latest_pending_entry(&self) -> Option<PersistToken> {
        self.writes.latest_pending().filter(|_| !self.config.breaks(Break::AcknowledgeBeforePersisting))
    }

    pub(super) fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        let before = self.writes.durable_index();
        self.writes.done(token);
        match &self.role {
            RaftRole::Follower { .. } | RaftRole::PreCandidate(_) => {}
            RaftRole::Candidate(_) => self.maybe_count_own_vote(out),
            RaftRole::Leader(_) => {
                self.maybe_commit(out);
                if self.writes.durable_index() > before {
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
    fn a_truncation_under_way_takes_durable_entries_back() {
        let mut writes = Writes::all_durable(Index(5));
        let longer = writes.log_write(Index(6), Index(8));
        let shorter = writes.log_write(Index(4), Index(4));
        assert_eq!(writes.durable_index(), Index(3));
        writes.done(longer);
        assert_eq!(writes.durable_index(), Index(3), "entries 6 to 8 are of a log that is gone");
        assert_eq!(writes.latest_pending(), Some(shorter));
        writes.done(shorter);
        assert_eq!((writes.durable_index(), writes.latest_pending()), (Index(4), None));
    }
}
