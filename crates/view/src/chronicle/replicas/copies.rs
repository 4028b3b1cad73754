//! Which replica may hold which version of a key, as far as the trace tells. In doubt a replica holds it: so a version that none may
//! hold is surely gone.

use netsplit_sim::base::{NodeId, SharedMap, SimTime};
use netsplit_sim::data::Stamp;
use netsplit_sim::protocol::Key;

#[derive(Clone, Debug, Default)]
pub(super) struct Copies {
    latest: SharedMap<(NodeId, Key), Held>,
    disks: SharedMap<NodeId, Writes>,
}

/// The latest version of a key that a replica may hold.
#[derive(Clone, Copy, Debug)]
struct Held {
    stamp: Stamp,
    /// The one that it replaced.
    over: Option<Stamp>,
    /// So many writes to the disk were begun before it came: none of those has it.
    after: u64,
}

/// How many writes a replica has begun on its disk, and not lost.
#[derive(Clone, Copy, Debug, Default)]
struct Writes {
    all: u64,
    /// The time of the last one, and how many were begun before that time. A write may be recorded before the version that it is for.
    last: SimTime,
    earlier: u64,
}

impl Writes {
    fn before(self, now: SimTime) -> u64 {
        if now == self.last { self.earlier } else { self.all }
    }
}

impl Copies {
    fn writes(&self, node: NodeId) -> Writes {
        self.disks.get(&node).copied().unwrap_or_default()
    }

    pub(super) fn persisting(&mut self, node: NodeId, now: SimTime) {
        let writes = self.writes(node);
        self.disks.insert(node, Writes { all: writes.all + 1, last: now, earlier: writes.before(now) });
    }

    pub(super) fn came(&mut self, node: NodeId, key: &Key, stamp: Stamp, now: SimTime) {
        let name = (node, key.clone());
        let over = self.latest.get(&name).map(|held| held.stamp);
        if over.is_none_or(|over| over < stamp) {
            self.latest.insert(name, Held { stamp, over, after: self.writes(node).before(now) });
        }
    }

    pub(super) fn purged(&mut self, node: NodeId, key: &Key) {
        self.latest.remove(&(node, key.clone()));
    }

    /// Whether any replica may hold this version or a later one.
    pub(super) fn has(&self, key: &Key, stamp: Stamp) -> bool {
        self.latest.iter().any(|((_, other), held)| other == key && held.stamp >= stamp)
    }

    /// A disk is erased. Returns the versions that go with it.
    pub(super) fn wiped(&mut self, node: NodeId) -> Vec<(Key, Stamp)> {
        self.take(node, 0, |_| None)
    }

    /// A process stops, and its last writes were not durable. Returns the versions that no other write can have had.
    pub(super) fn stopped(&mut self, node: NodeId, lost_writes: u32) -> Vec<(Key, Stamp)> {
        let writes = self.writes(node);
        let all = writes.all.saturating_sub(lost_writes.into());
        self.disks.insert(node, Writes { all, earlier: writes.earlier.min(all), ..writes });
        self.take(node, all, |held| held.over)
    }

    /// Takes from a replica what came after so many writes.
    fn take(&mut self, node: NodeId, writes: u64, left: fn(Held) -> Option<Stamp>) -> Vec<(Key, Stamp)> {
        let own = self.latest.iter().filter(|((at, _), held)| *at == node && held.after >= writes);
        let own: Vec<(Key, Held)> = own.map(|((_, key), held)| (key.clone(), *held)).collect();
        for (key, held) in &own {
            match left(*held) {
                Some(stamp) => self.latest.insert((node, key.clone()), Held { stamp, over: None, after: 0 }),
                None => self.latest.remove(&(node, key.clone())),
            };
        }
        own.into_iter().map(|(key, held)| (key, held.stamp)).collect()
    }
}
