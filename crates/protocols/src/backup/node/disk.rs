//! What a server writes to its disk, and which writes are durable.

use std::collections::VecDeque;

use netsplit_sim::base::{NodeId, PersistToken, SharedMap, SharedVec};
use netsplit_sim::protocol::Effects;

use super::note::BackupNote;
use super::{Backup, Entry, InSync, Position};

/// What survives a crash.
#[derive(Clone, Debug, Default)]
pub struct BackupDurable {
    pub log: SharedVec<Entry>,
    /// Set before the first start, and lost when the disk is erased. With failover, a server has it again as soon as it follows
    /// a primary.
    pub is_founded: bool,
    /// The latest epoch that it has granted, followed or led.
    pub epoch: u64,
    /// Who may lead that epoch.
    pub holder: Option<NodeId>,
    /// The latest in-sync set that it knows.
    pub in_sync: InSync,
    /// Of an arbiter: up to where writes were confirmed, as a primary told it.
    pub told: Position,
}

/// One write to the disk.
#[derive(Clone, Debug)]
pub enum BackupChange {
    Append(Vec<Entry>),
    /// Drops the entries after the first `keep` ones.
    Cut {
        keep: u64,
    },
    Epoch {
        epoch: u64,
        holder: NodeId,
    },
    InSync(InSync),
    Told(Position),
}

impl BackupDurable {
    pub(super) fn write(&mut self, change: BackupChange) {
        match change {
            BackupChange::Append(entries) => entries.into_iter().for_each(|entry| self.log.push(entry)),
            BackupChange::Cut { keep } => self.log.truncate(keep as usize),
            BackupChange::Epoch { epoch, holder } => {
                (self.epoch, self.holder, self.is_founded) = (epoch, Some(holder), true);
            }
            BackupChange::InSync(set) => self.in_sync = set,
            BackupChange::Told(end) => self.told = end,
        }
    }
}

/// The writes that a process has asked for.
#[derive(Clone, Debug, Default)]
pub(super) struct Writes {
    asked: PersistToken,
    /// How many entries are durable, and will still be once the pending writes are done.
    durable: u64,
    /// Pending writes, each with the number of entries that are durable once it is done.
    pending: VecDeque<(PersistToken, u64)>,
    /// The latest write of what the server has promised: an epoch, an in-sync set, or what an arbiter compares candidates with.
    epoch: PersistToken,
}

impl Writes {
    pub(super) fn all_durable(entries: u64) -> Self {
        Self { durable: entries, ..Self::default() }
    }

    pub(super) fn durable(&self) -> u64 {
        self.durable
    }

    /// The latest pending write.
    pub(super) fn latest(&self) -> Option<PersistToken> {
        self.pending.back().map(|(token, _)| *token)
    }

    /// The latest write of a promise, if it is pending: no message may be sent on the strength of it before.
    pub(super) fn epoch(&self) -> Option<PersistToken> {
        self.pending.iter().any(|(token, _)| *token == self.epoch).then_some(self.epoch)
    }

    /// A write begins, after which the disk holds this many entries.
    fn begin(&mut self, entries: u64) -> PersistToken {
        self.asked.0 += 1;
        self.pending.push_back((self.asked, entries));
        self.asked
    }

    fn cut(&mut self, keep: u64) {
        self.durable = self.durable.min(keep);
        for (_, entries) in &mut self.pending {
            *entries = (*entries).min(keep);
        }
    }

    pub(super) fn done(&mut self, token: PersistToken) {
        while let Some((_, entries)) = self.pending.pop_front_if(|(written, _)| *written <= token) {
            self.durable = entries;
        }
    }
}

impl Backup {
    /// Appends entries to the log, and writes them to the disk together.
    pub(super) fn append(&mut self, entries: Vec<Entry>, out: &mut Effects<Self>) {
        for entry in &entries {
            entry.apply(&mut self.values);
            self.log.push(entry.clone());
        }
        let token = self.writes.begin(self.last_index());
        out.persist(token, BackupChange::Append(entries));
    }

    /// Drops the entries after the first `keep` ones, which the primary of a newer epoch does not have.
    pub(super) fn cut(&mut self, keep: u64, out: &mut Effects<Self>) {
        let (first, last) = (keep + 1, self.last_index());
        out.note(BackupNote::Cut { first, last, confirmed: self.confirmed.saturating_sub(keep) });
        self.log.truncate(keep as usize);
        self.confirmed = self.confirmed.min(keep);
        self.recompute();
        self.writes.cut(keep);
        let token = self.writes.begin(keep);
        out.persist(token, BackupChange::Cut { keep });
    }

    /// Starts without the data of before.
    pub(super) fn forget(&mut self, out: &mut Effects<Self>) {
        out.note(BackupNote::StartedEmpty);
        self.log = SharedVec::default();
        self.recompute();
        self.writes.cut(0);
        let token = self.writes.begin(0);
        out.persist(token, BackupChange::Cut { keep: 0 });
    }

    /// Writes the latest epoch and its holder to the disk.
    pub(super) fn enter_epoch(&mut self, epoch: u64, holder: NodeId, out: &mut Effects<Self>) -> PersistToken {
        (self.epoch, self.holder, self.is_founded) = (epoch, Some(holder), true);
        self.promise(BackupChange::Epoch { epoch, holder }, out)
    }

    /// Writes to the disk what the next messages rest on.
    pub(super) fn promise(&mut self, change: BackupChange, out: &mut Effects<Self>) -> PersistToken {
        let token = self.writes.begin(self.last_index());
        self.writes.epoch = token;
        out.persist(token, change);
        token
    }

    /// Computes the values from the log.
    pub(super) fn recompute(&mut self) {
        let mut values = SharedMap::default();
        self.log.iter().for_each(|entry| entry.apply(&mut values));
        self.values = values;
    }
}
