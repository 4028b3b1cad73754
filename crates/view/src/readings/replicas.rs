//! Readings of leaderless replicas: whether the replicas of a key agree, and which confirmed operations were lost or undone.
//! All of it as the observer sees it, who can look at every disk.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::leaderless::node::{Leaderless, Versions};
use netsplit_session::session::Cluster;
use netsplit_sim::base::{NodeId, NodeSet, OpId};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::World;

use super::Seen;
use super::lost::{Fate, Loss};
use crate::chronicle::{BeatKind, ReplicaBeat};

/// The most keys that are compared.
const KEYS: usize = 200;

/// The readings of a leaderless cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replicas {
    /// How many keys were compared.
    pub keys: usize,
    pub all_keys: usize,
    /// For how many of them all replicas hold the same.
    pub same: usize,
    /// The key with the fewest replicas that are up to date.
    pub worst: Option<Behind>,
    /// The number of pending hints.
    pub hints: usize,
    /// Confirmed operations that were lost or undone, oldest first.
    pub broken: Vec<Loss>,
}

/// How far the replicas of a key agree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Behind {
    pub key: Key,
    /// How many of its replicas hold all versions that any node holds of it.
    pub have: usize,
    /// The number of its replicas.
    pub of: usize,
    /// The number of those versions.
    pub versions: usize,
}

/// The readings, if the cluster is leaderless.
pub(super) fn replicas(seen: &Seen<'_>) -> Option<Replicas> {
    let Cluster::Leaderless(world) = seen.cluster else { return None };
    let mut out = Replicas { broken: broken(seen), ..Replicas::default() };
    let processes = world.nodes().filter_map(|(_, slot)| slot.process());
    out.hints = processes.map(|replica| replica.hints().count()).sum();
    look(world, &mut out);
    Some(out)
}

fn broken(seen: &Seen<'_>) -> Vec<Loss> {
    let mut known = BTreeSet::new();
    let mut all = Vec::new();
    for beat in seen.chronicle.beats().iter().take_while(|beat| seen.has(beat.when.record)) {
        let BeatKind::Replica(it) = &beat.what else { continue };
        let Some((op, fate)) = fate(it).filter(|(op, _)| known.insert(*op)) else { continue };
        if let Some(bar) = seen.chronicle.operation(op) {
            all.push(Loss::new(seen, bar, fate, beat.when.at));
        }
    }
    all
}

/// The confirmed operation that a beat reports as lost or undone, and how.
pub(crate) fn fate(beat: &ReplicaBeat) -> Option<(OpId, Fate)> {
    match beat {
        ReplicaBeat::Thrown { op, is_confirmed: true, .. }
        | ReplicaBeat::PartLost { op }
        | ReplicaBeat::ConfirmedInVain { op, .. } => Some((*op, Fate::ThrownAway)),
        ReplicaBeat::ElementBack { op, .. } | ReplicaBeat::ValueBack { op: Some(op), .. } => Some((*op, Fate::Undone)),
        ReplicaBeat::CopyLost { op } => Some((*op, Fate::Gone)),
        ReplicaBeat::Thrown { is_confirmed: false, .. }
        | ReplicaBeat::ValueBack { op: None, .. }
        | ReplicaBeat::Deleted { .. }
        | ReplicaBeat::Enough { .. }
        | ReplicaBeat::Siblings { .. }
        | ReplicaBeat::Got { .. }
        | ReplicaBeat::Met { .. }
        | ReplicaBeat::Repairs { .. }
        | ReplicaBeat::Hint { .. }
        | ReplicaBeat::HintsLost { .. }
        | ReplicaBeat::TreesDiffer { .. }
        | ReplicaBeat::Purged { .. }
        | ReplicaBeat::Suspects { .. }
        | ReplicaBeat::Trusts { .. }
        | ReplicaBeat::GaveUp { .. }
        | ReplicaBeat::TooFew { .. }
        | ReplicaBeat::OwnerAway { .. }
        | ReplicaBeat::HeldBack { .. }
        | ReplicaBeat::Behind { .. }
        | ReplicaBeat::CatchesUp { .. }
        | ReplicaBeat::CaughtUp { .. }
        | ReplicaBeat::Stale { .. } => None,
    }
}

/// Compares what nodes hold: in memory if they run, else on disk.
fn look(world: &World<Leaderless>, out: &mut Replicas) {
    let Some(any) = world.nodes().find_map(|(_, slot)| slot.process()) else { return };
    let mut held: BTreeMap<Key, Vec<(NodeId, Versions)>> = BTreeMap::new();
    for (node, slot) in world.nodes() {
        let mut note = |key: &Key, versions: &Versions| {
            held.entry(key.clone()).or_default().push((node, versions.clone()));
        };
        match slot.process() {
            Some(replica) => replica.cells().for_each(|(key, versions)| note(key, versions)),
            None => slot.disk().durable().cells.iter().for_each(|(key, versions)| note(key, versions)),
        }
    }
    out.all_keys = held.len();
    for (key, copies) in held.into_iter().take(KEYS) {
        let home: NodeSet = any.home(&key).iter().copied().collect();
        let behind = behind(key, home, &copies);
        out.keys += 1;
        out.same += usize::from(behind.have == behind.of);
        if out.worst.as_ref().is_none_or(|worst| behind.have < worst.have) {
            out.worst = Some(behind);
        }
    }
}

fn behind(key: Key, home: NodeSet, copies: &[(NodeId, Versions)]) -> Behind {
    let mut all = copies[0].1.clone();
    for (_, versions) in &copies[1..] {
        all.merge(versions);
    }
    let is_deleted = all.deleted_for(netsplit_sim::base::Wall(i64::MAX)).is_some();
    let own = |node: NodeId| copies.iter().find(|(other, _)| *other == node).map(|(_, versions)| versions);
    // A replica that has purged the tombstone lacks nothing.
    let has_all = |node: NodeId| own(node).map_or(is_deleted, |versions| *versions == all);
    let have = home.iter().filter(|node| has_all(*node)).count();
    Behind { key, have, of: home.len(), versions: all.count() }
}
