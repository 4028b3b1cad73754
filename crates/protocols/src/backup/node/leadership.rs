//! The state that only a primary has: what its backups have, the answers that wait, and what it shows to readers.

use std::collections::VecDeque;

use netsplit_sim::base::{Monotonic, NodeId, NodeSet, RequestId, SharedMap};
use netsplit_sim::protocol::{Key, Reply, Request, Value};

use super::InSync;

/// Volatile state on a primary.
#[derive(Clone, Debug)]
pub struct Leadership {
    pub(super) backups: Vec<Copied>,
    /// Answers that wait until an entry is confirmed, in the order of the log.
    pub(super) pending: VecDeque<Pending>,
    /// The first entry of its epoch. Until that is confirmed, it does not know what was confirmed before. 0 without failover.
    pub(super) opening: u64,
    /// The values that readers see: a write is not shown before it is confirmed.
    pub(super) shown: SharedMap<Key, Value>,
    pub(super) shown_through: u64,
    /// Whether it has given up waiting for its backups.
    pub(super) is_alone: bool,
    /// Its successor, while it hands over.
    pub(super) successor: Option<NodeId>,
    /// Whether it has asked the successor to stand: from then on it never has a lease again.
    pub(super) has_handed_over: bool,
    /// The latest in-sync set that is on the disks of enough granters.
    pub(super) agreed: Option<InSync>,
}

/// What the primary knows of a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Copied {
    pub node: NodeId,
    /// How many entries it has acknowledged as durable.
    pub known: u64,
    /// After which entry the primary goes on sending.
    pub(super) next: u64,
    /// When the latest copy was sent that it has acknowledged, on the primary's clock.
    pub acknowledged: Option<Monotonic>,
    /// When its last answer came. A lease counts from the sending, but a backup is in touch however long its answers take.
    pub(super) heard_at: Option<Monotonic>,
    /// The last entry of the latest message that held as many as it could: when that is acknowledged, the next one follows.
    pub(super) full_through: Option<u64>,
    /// Whether it holds data, and not only grants epochs.
    pub holds: bool,
    /// The latest time of which it has everything, on the primary's clock.
    pub(super) caught_up: Monotonic,
    /// How many entries there were at the time that counts next.
    pub(super) mark: (Monotonic, u64),
    /// The latest in-sync set that it has on disk.
    pub(super) knows: InSync,
}

/// An answer that waits until an entry is confirmed.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) index: u64,
    pub(super) since: Monotonic,
    pub(super) answer: Answer,
}

#[derive(Clone, Debug)]
pub(super) enum Answer {
    /// Nobody waits: the entry opens an epoch.
    Nobody,
    Write(RequestId, Reply),
    /// A read that must see everything that was confirmed.
    Read(Box<Request>),
}

impl Leadership {
    /// A primary from now on, with this many entries, of which it shows all. The arbiters among the others hold none.
    pub(super) fn new(
        (others, holders): (NodeSet, NodeSet),
        (entries, opening): (u64, u64),
        shown: SharedMap<Key, Value>,
        now: Monotonic,
    ) -> Self {
        let copied = |node| Copied {
            node,
            known: 0,
            next: if opening == 0 { 0 } else { entries },
            acknowledged: None,
            heard_at: None,
            full_through: None,
            holds: holders.contains(node),
            caught_up: now,
            mark: (now, opening),
            knows: InSync::default(),
        };
        Self {
            backups: others.iter().map(copied).collect(),
            pending: VecDeque::new(),
            opening,
            shown,
            shown_through: entries,
            is_alone: false,
            successor: None,
            has_handed_over: false,
            agreed: None,
        }
    }

    /// What it knows of each backup.
    #[must_use]
    pub fn backups(&self) -> &[Copied] {
        &self.backups
    }

    /// Whether it has given up waiting for its backups, and confirms alone.
    #[must_use]
    pub fn is_alone(&self) -> bool {
        self.is_alone
    }

    /// The server that it hands over to.
    #[must_use]
    pub fn successor(&self) -> Option<NodeId> {
        self.successor
    }

    /// How many answers wait.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.pending.iter().filter(|pending| !matches!(pending.answer, Answer::Nobody)).count()
    }

    pub(super) fn backup(&mut self, node: NodeId) -> Option<&mut Copied> {
        self.backups.iter_mut().find(|backup| backup.node == node)
    }

    /// How many entries at least this many backups have.
    pub(super) fn held_by(&self, count: u8) -> u64 {
        let mut known: Vec<u64> = self.backups.iter().filter(|it| it.holds).map(|backup| backup.known).collect();
        netsplit_sim::base::sort_by(&mut known, |one, other| other.cmp(one));
        usize::from(count).checked_sub(1).map_or(u64::MAX, |at| known.get(at).copied().unwrap_or(0))
    }
}
