//! A node's history: a snapshot and the transactions after it, in memory and on disk.

use std::fmt;
use std::sync::Arc;

use netsplit_protocols::raft::node::Proposal;
use netsplit_protocols::raft::node::store::StateMachine;
use netsplit_sim::base::SharedVec;
use serde::{Deserialize, Serialize};

pub(super) type Epoch = u32;

/// A transaction's position in a history, from 1. ZooKeeper has only zxids, but the page numbers a log's entries.
pub(super) type Index = u64;

/// A transaction's id. Counter 0 marks the start of an epoch, and no transaction has it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Zxid {
    pub(super) epoch: Epoch,
    pub(super) counter: u32,
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.epoch, self.counter)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Transaction {
    pub(super) zxid: Zxid,
    pub(super) proposal: Arc<Proposal>,
}

/// The state after the committed transactions up to an index.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Snapshot {
    pub(super) index: Index,
    pub(super) zxid: Zxid,
    pub(super) state: StateMachine,
}

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    pub(super) snapshot: Snapshot,
    log: SharedVec<Transaction>,
}

/// A change to a history: it keeps the transactions up to an index, or starts again from a snapshot, and then appends.
#[derive(Clone, Debug)]
pub(super) struct Edit {
    pub(super) snapshot: Option<Snapshot>,
    pub(super) keeps: Index,
    pub(super) appends: Vec<Transaction>,
}

impl History {
    pub(super) fn last_index(&self) -> Index {
        self.snapshot.index + self.log.len() as Index
    }

    pub(super) fn get(&self, index: Index) -> Option<&Transaction> {
        self.log.get(index.checked_sub(self.snapshot.index + 1)? as usize)
    }

    /// The zxid at an index that is in the log, or else the snapshot's.
    pub(super) fn zxid_at(&self, index: Index) -> Zxid {
        self.get(index).map_or(self.snapshot.zxid, |it| it.zxid)
    }

    pub(super) fn last_zxid(&self) -> Zxid {
        self.zxid_at(self.last_index())
    }

    /// The index of the last transaction that isn't later than a zxid, or else the snapshot's.
    pub(super) fn index_through(&self, zxid: Zxid) -> Index {
        self.snapshot.index + self.log.partition_point(|it| it.zxid <= zxid) as Index
    }

    /// The transactions in the log after an index.
    pub(super) fn after(&self, index: Index) -> impl Iterator<Item = &Transaction> {
        (index.max(self.snapshot.index) + 1..=self.last_index()).filter_map(|index| self.get(index))
    }

    pub(super) fn edit(&mut self, edit: Edit) {
        match edit.snapshot {
            Some(snapshot) => *self = Self { snapshot, log: SharedVec::default() },
            None if edit.keeps < self.last_index() => self.log.truncate((edit.keeps - self.snapshot.index) as usize),
            None => {}
        }
        edit.appends.into_iter().for_each(|it| self.log.push(it));
    }
}

/// What survives a crash.
#[derive(Clone, Debug, Default)]
pub(super) struct Durable {
    /// The latest epoch that a prospective leader has proposed to it.
    pub(super) accepted_epoch: Epoch,
    /// The latest epoch whose leader's history it has adopted.
    pub(super) current_epoch: Epoch,
    pub(super) history: History,
}

/// One write to the disk. As in ZooKeeper, the two epochs and the log are separate files, so a crash can come between them.
#[derive(Clone, Debug)]
pub(super) enum Change {
    AcceptedEpoch(Epoch),
    CurrentEpoch(Epoch),
    History(Edit),
}

impl Durable {
    pub(super) fn write(&mut self, change: Change) {
        match change {
            Change::AcceptedEpoch(epoch) => self.accepted_epoch = epoch,
            Change::CurrentEpoch(epoch) => self.current_epoch = epoch,
            Change::History(edit) => self.history.edit(edit),
        }
    }
}
