//! What a side of a leaderless cluster can do: for how many of the keys in use it has enough replicas for a write or a read
//! quorum. Counts replicas; knows no dialog.

use std::collections::BTreeMap;

use netsplit_protocols::leaderless::node::{Break, Conflicts, Detector, Leaderless, LeaderlessConfig};
use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{NodeSlot, World};

use crate::Pictured;
use crate::describe::count;
use crate::stage::side_name;

/// The rule that decides what a side can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Rules {
    /// A majority chooses the primary, which confirms writes alone: until its lease is over, or for good. Then there can be
    /// two, since the old one does not know of the new one.
    Alone { primaries: NodeSet, has_lease: bool },
    /// A majority of all voters.
    Majority,
    /// One node takes all writes; every node answers reads.
    Writer {
        node: NodeId,
        /// How many nodes must have a write before it is confirmed, this one included.
        copies: usize,
    },
    /// A quorum of each key's own replicas, or of nodes that stand in for them.
    Replicas(Replication),
}

/// The replicas of the keys in use, and the sizes of quorums.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replication {
    /// How many replicas a read waits for.
    pub reads: usize,
    /// How many replicas a write waits for.
    pub writes: usize,
    /// Whether other nodes stand in for replicas that are suspected of being down.
    pub has_stand_ins: bool,
    /// The number of keys by their set of replicas, and by who can carry out a write of them.
    pub homes: BTreeMap<(NodeSet, Writer), u64>,
    /// The replicas that lost their disk and do not answer reads yet.
    pub silent: NodeSet,
}

/// Who can carry out a write of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Writer {
    Anybody,
    /// Only one of the key's own replicas.
    Replica,
    /// Only the key's owner.
    Owner(NodeId),
}

impl Rules {
    /// The rules of a cluster.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Self {
        with_world!(cluster, world => Pictured::rules(world))
    }
}

/// The running nodes of a side, and which of them reach each other directly.
pub(super) struct Ground<'a> {
    pub(super) runs: NodeSet,
    pub(super) meets: &'a dyn Fn(NodeId, NodeId) -> bool,
}

/// For how many keys a side can confirm writes and answer reads, and how many keys there are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Able {
    pub(super) writes: u64,
    pub(super) reads: u64,
    pub(super) of: u64,
    /// Whether some of them need stand-ins.
    pub(super) by_stand_ins: bool,
}

impl Replication {
    pub(crate) fn of(world: &World<Leaderless>) -> Self {
        let config = world.protocol();
        let given = world.config().data.iter().map(|(key, _)| key.clone());
        let held = world.nodes().filter_map(|(_, slot)| slot.process());
        let held = held.flat_map(|replica| replica.cells().map(|(key, _)| key.clone()).collect::<Vec<Key>>());
        let keys: std::collections::BTreeSet<Key> = given.chain(held).collect();
        let mut homes = BTreeMap::new();
        // Every process places keys alike. If none runs, no side can do anything.
        if let Some(replica) = world.nodes().find_map(|(_, slot)| slot.process()) {
            for key in &keys {
                let home: NodeSet = replica.home(key).iter().copied().collect();
                let conflicts = config.conflicts_of(key);
                let needs_replica = conflicts == Conflicts::Text || (conflicts.is_typed() && !config.hinted_handoff);
                let writer = match replica.owner(key) {
                    Some(owner) => Writer::Owner(owner),
                    None if needs_replica => Writer::Replica,
                    None => Writer::Anybody,
                };
                *homes.entry((home, writer)).or_insert(0) += 1;
            }
        }
        let is_silent = |slot: &NodeSlot<Leaderless>| slot.process().is_some_and(Leaderless::is_silent);
        let silent = world.nodes().filter(|(_, slot)| is_silent(slot)).map(|(node, _)| node).collect();
        Self { silent, ..Self::with(config, homes) }
    }

    /// The replication of keys with these replicas, under these settings.
    #[must_use]
    pub fn with(config: &LeaderlessConfig, homes: BTreeMap<(NodeSet, Writer), u64>) -> Self {
        let early = u8::from(config.breaks(Break::AnswerBeforeQuorum));
        Self {
            reads: usize::from(config.r),
            writes: usize::from(config.w.saturating_sub(early).max(1)),
            // Without a detector no node is suspected, so no other stands in for it.
            has_stand_ins: config.sloppy && config.detector != Detector::Off,
            homes,
            silent: NodeSet::EMPTY,
        }
    }

    pub(super) fn able(&self, ground: &Ground<'_>) -> Able {
        let mut able = Able { writes: 0, reads: 0, of: 0, by_stand_ins: false };
        for ((home, writer), keys) in &self.homes {
            let loose = best(ground, ground.runs);
            let (writers, readers) = (best(ground, *home), best(ground, home.difference(self.silent)));
            let can = |need: usize, strict: usize| strict >= need || (self.has_stand_ins && loose >= need);
            let has_writer = match writer {
                Writer::Anybody => true,
                Writer::Replica => !home.intersection(ground.runs).is_empty(),
                Writer::Owner(owner) => ground.runs.contains(*owner),
            };
            let (writes, reads) = (has_writer && can(self.writes, writers), can(self.reads, readers));
            able.of += keys;
            able.writes += if writes { *keys } else { 0 };
            able.reads += if reads { *keys } else { 0 };
            able.by_stand_ins |= (writes && writers < self.writes) || (reads && readers < self.reads);
        }
        able
    }

    /// Whether two of these sides can both confirm writes of the same key.
    pub(super) fn may_conflict(&self, sides: &[Ground<'_>]) -> bool {
        self.homes.iter().any(|(home, keys)| {
            let one = Self { homes: BTreeMap::from([(*home, *keys)]), ..self.clone() };
            sides.iter().filter(|side| one.able(side).writes > 0).count() > 1
        })
    }
}

/// The most nodes of a set that a running node reaches directly, itself included if it belongs to the set.
fn best(ground: &Ground<'_>, of: NodeSet) -> usize {
    let of = of.intersection(ground.runs);
    let reached = |node: NodeId| of.iter().filter(|other| *other == node || (ground.meets)(node, *other)).count();
    ground.runs.iter().map(reached).max().unwrap_or(0)
}

impl Able {
    /// What a side can do.
    pub(super) fn words(&self) -> String {
        if self.of == 0 {
            return "no key is in use yet".to_owned();
        }
        let with = if self.by_stand_ins { ", with stand-ins" } else { "" };
        match (self.writes, self.reads) {
            (0, 0) => "no writes and no reads".to_owned(),
            (writes, reads) if writes == reads => format!("writes and reads of {}{with}", self.keys(writes)),
            (writes, reads) => {
                format!("writes of {}, reads of {}{with}", self.keys(writes), self.keys(reads))
            }
        }
    }

    fn keys(&self, keys: u64) -> String {
        match keys {
            0 => "no key".to_owned(),
            all if all == self.of => "every key".to_owned(),
            some => format!("{some} of {}", count(self.of, "key", "keys")),
        }
    }
}

/// What the sides of a partitioned cluster can do now: first writes, then reads.
pub(super) fn now(rules: &Replication, sides: &[Ground<'_>]) -> String {
    let able: Vec<Able> = sides.iter().map(|side| rules.able(side)).collect();
    if able.iter().all(|able| able.of == 0) {
        return "No key is in use yet.".to_owned();
    }
    let stand_ins = if able.iter().any(|able| able.by_stand_ins) { " Some servers stand in for others." } else { "" };
    if able.iter().all(|able| able.writes == able.of && able.reads == able.of) {
        let (all, rest) = if able.len() == 2 { ("Both", "other") } else { ("All", "others") };
        return format!(
            "{all} sides go on: each confirms writes and answers reads without hearing from the {rest}.{stand_ins}"
        );
    }
    let told = |of: fn(&Able) -> u64| {
        let words =
            sides.iter().zip(&able).map(|(side, able)| format!("{}: {}", side_name(side.runs), able.keys(of(able))));
        words.collect::<Vec<String>>().join("; ")
    };
    let (writes, reads) = (told(|able| able.writes), told(|able| able.reads));
    if writes == reads {
        format!("What can each side answer? {writes}.{stand_ins}")
    } else {
        format!("Which writes can each side confirm? {writes}. Which reads can it answer? {reads}.{stand_ins}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(numbers: &[u8]) -> NodeSet {
        numbers.iter().map(|&number| NodeId(number)).collect()
    }

    fn rules(sloppy: bool, homes: &[(&[u8], Writer)]) -> Replication {
        let config = LeaderlessConfig { sloppy, ..LeaderlessConfig::default() };
        let mut all = BTreeMap::new();
        for (home, writer) in homes {
            *all.entry((set(home), *writer)).or_insert(0) += 1;
        }
        Replication::with(&config, all)
    }

    fn words(rules: &Replication, runs: &[u8]) -> String {
        rules.able(&Ground { runs: set(runs), meets: &|_, _| true }).words()
    }

    #[test]
    fn a_strict_side_has_as_many_of_the_keys_own_replicas_as_requests_wait_for() {
        let strict = rules(false, &[(&[1, 2, 3], Writer::Anybody), (&[3, 4, 5], Writer::Anybody)]);
        assert_eq!(words(&strict, &[1, 2]), "writes and reads of 1 of 2 keys");
        assert_eq!(words(&strict, &[2, 3, 4]), "writes and reads of every key");
        assert_eq!(words(&strict, &[1, 4]), "no writes and no reads");
        let fast = Replication { reads: 1, ..strict };
        assert_eq!(words(&fast, &[1, 4]), "writes of no key, reads of every key");
        assert_eq!(words(&rules(false, &[]), &[1]), "no key is in use yet");
    }

    #[test]
    fn with_stand_ins_enough_nodes_will_do_but_a_text_needs_one_of_its_replicas() {
        let sloppy = rules(true, &[(&[1, 2, 3], Writer::Anybody)]);
        assert_eq!(words(&sloppy, &[4, 5]), "writes and reads of every key, with stand-ins");
        assert_eq!(words(&sloppy, &[4]), "no writes and no reads");
        let text = rules(true, &[(&[1, 2, 3], Writer::Replica)]);
        assert_eq!(words(&text, &[4, 5]), "writes of no key, reads of every key, with stand-ins");
        let blind = LeaderlessConfig { sloppy: true, detector: Detector::Off, ..LeaderlessConfig::default() };
        assert!(!Replication::with(&blind, BTreeMap::new()).has_stand_ins, "nobody is ever taken for dead");
    }

    #[test]
    fn only_the_side_of_its_owner_writes_a_key() {
        let owned = rules(false, &[(&[1, 2, 3], Writer::Owner(NodeId(3)))]);
        let fast = Replication { reads: 1, writes: 1, ..owned };
        assert_eq!(words(&fast, &[1, 2]), "writes of no key, reads of every key");
        assert_eq!(words(&fast, &[3]), "writes and reads of every key");
    }

    #[test]
    fn in_a_chain_one_node_must_reach_enough_directly() {
        let strict = rules(false, &[(&[1, 3, 5], Writer::Anybody)]);
        let chain = |a: NodeId, b: NodeId| a.0.abs_diff(b.0) == 1;
        let able = |runs: &[u8]| strict.able(&Ground { runs: set(runs), meets: &chain });
        assert_eq!(able(&[1, 2, 3, 4, 5]).writes, 1, "n2 reaches n1 and n3");
        assert_eq!(able(&[1, 3, 5]).writes, 0);
    }

    #[test]
    fn sides_that_both_take_writes_of_a_key_are_found() {
        let ground = |runs: &[u8]| Ground { runs: set(runs), meets: &|_: NodeId, _: NodeId| true };
        let sides = [ground(&[1, 2]), ground(&[3, 4, 5])];
        assert!(!rules(false, &[(&[1, 2, 3], Writer::Anybody), (&[3, 4, 5], Writer::Anybody)]).may_conflict(&sides));
        assert!(rules(true, &[(&[1, 2, 3], Writer::Anybody)]).may_conflict(&sides));
        assert_eq!(
            now(&rules(false, &[(&[1, 2, 3], Writer::Anybody)]), &sides),
            "What can each side answer? n1 and n2: every key; n3, n4 and n5: no key."
        );
        assert_eq!(
            now(&rules(true, &[(&[1, 2, 3], Writer::Anybody)]), &sides),
            "Both sides go on: each confirms writes and answers reads without hearing from the other. Some servers stand in for others."
        );
    }
}
