//! What one side of a partitioned leaderless cluster can do: for how many of the keys in use it has a write or read
//! quorum.

use std::collections::BTreeMap;

use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{NodeId, NodeSet};

use crate::facts::{AvailabilityRule, QuorumSetup, WriteCoordinator};
use crate::family::run_view::view_of;
use crate::text::describe::{count, list};

impl AvailabilityRule {
    /// The rule that decides what each side of a partition can do under this cluster's protocol and settings.
    #[must_use]
    pub fn from_cluster(cluster: &dyn AnyWorld) -> Self {
        view_of(cluster).availability()
    }
}

/// The running nodes of a side, and which of them reach each other directly.
pub(super) struct SideConnectivity<'a> {
    pub(super) running: NodeSet,
    /// Whether its clients' writes are all adds.
    pub(super) only_adds: bool,
    /// Whether two nodes can reach each other directly.
    pub(super) are_linked: &'a dyn Fn(NodeId, NodeId) -> bool,
}

/// The number of keys that one side of a partition can write and read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SideAvailability {
    pub writable_keys: u64,
    pub readable_keys: u64,
    pub total_keys: u64,
    /// Whether some of these keys only reach a quorum through fallback nodes.
    pub needs_fallbacks: bool,
    /// Whether an add fails for want of a replica to apply it.
    pub lacks_replica: bool,
    /// The replicas that can't do what the side as a whole can, because links within it are cut.
    pub poorly_linked: NodeSet,
}

impl QuorumSetup {
    /// Counts the keys that a side can write and read.
    pub(super) fn availability(&self, connectivity: &SideConnectivity<'_>) -> SideAvailability {
        let mut able = SideAvailability::default();
        for ((home, writer), keys) in &self.key_counts {
            let (running, ready) = (connectivity.running, connectivity.running.difference(self.recovering));
            let forwards = self.forwards_to_replica && !running.intersection(*home).is_empty();
            let serving = if forwards { ready.intersection(*home) } else { running };
            let coordinators = match writer {
                // The others pass an add on to the replicas that they reach, which decline it.
                WriteCoordinator::AnyNode if !self.is_sloppy && ready.intersection(*home).is_empty() => NodeSet::EMPTY,
                WriteCoordinator::AnyNode => ready.intersection(serving),
                WriteCoordinator::ReplicaForAdds if !connectivity.only_adds => serving,
                WriteCoordinator::ReplicaForAdds | WriteCoordinator::Replica => ready.intersection(*home),
                WriteCoordinator::Owner(owner) => ready.intersection(NodeSet::EMPTY.with(*owner)),
            };
            let writers = max_reachable(connectivity, coordinators, *home);
            let readers = max_reachable(connectivity, serving, home.difference(self.recovering));
            let can = |need: usize, strict: usize, from: NodeSet, declining: NodeSet| {
                strict >= need
                    || self.is_sloppy && max_reachable(connectivity, from, running.difference(declining)) >= need
            };
            let reads = can(self.read_quorum, readers, serving, home.intersection(self.recovering));
            let writes =
                can(self.write_quorum, writers, coordinators, NodeSet::EMPTY) && (reads || !self.writes_read_first);
            let holders = max_reachable(connectivity, serving, *home);
            let reads = reads && (!self.reads_write_back || can(self.write_quorum, holders, serving, NodeSet::EMPTY));
            // An owner coordinates every write, so another replica only needs a link to it.
            let owner = if let WriteCoordinator::Owner(owner) = writer { Some(*owner) } else { None };
            let falls_short = |node: &NodeId| {
                let own = NodeSet::EMPTY.with(*node);
                let reaches = |need: usize| can(need, max_reachable(connectivity, own, *home), own, NodeSet::EMPTY);
                let can_write = match owner {
                    Some(owner) => owner == *node || (connectivity.are_linked)(*node, owner),
                    None => reaches(self.write_quorum),
                };
                writes && !can_write || reads && !reaches(self.read_quorum)
            };
            let short: NodeSet = ready.intersection(*home).iter().filter(falls_short).collect();
            able.poorly_linked = able.poorly_linked.union(short);
            able.lacks_replica |=
                connectivity.only_adds && running.intersection(*home).is_empty() && coordinators.is_empty();
            able.total_keys += keys;
            able.writable_keys += if writes { *keys } else { 0 };
            able.readable_keys += if reads { *keys } else { 0 };
            able.needs_fallbacks |= (writes && writers < self.write_quorum) || (reads && readers < self.read_quorum);
        }
        able
    }

    /// Whether two of these sides can both acknowledge writes to the same key.
    pub(super) fn may_conflict(&self, sides: &[SideConnectivity<'_>]) -> bool {
        self.key_counts.iter().any(|(home, keys)| {
            let one = Self { key_counts: BTreeMap::from([(*home, *keys)]), ..self.clone() };
            sides.iter().filter(|side| one.availability(side).writable_keys > 0).count() > 1
        })
    }
}

/// The most nodes of a set that one of the nodes `from` reaches directly, itself included if it belongs to the set.
fn max_reachable(connectivity: &SideConnectivity<'_>, from: NodeSet, of: NodeSet) -> usize {
    let of = of.intersection(connectivity.running);
    let reached =
        |node: NodeId| of.iter().filter(|other| *other == node || (connectivity.are_linked)(node, *other)).count();
    from.iter().map(reached).max().unwrap_or(0)
}

impl SideAvailability {
    /// Describes what the side can do: "can read and write".
    pub(super) fn describe(&self) -> String {
        if self.total_keys == 0 {
            return "no key is in use yet".to_owned();
        }
        let keys = |count| {
            if count == self.total_keys { String::new() } else { format!(" {}", self.describe_key_count(count)) }
        };
        let when = if self.needs_fallbacks { " once fallback nodes fill in" } else { "" };
        match (self.writable_keys, self.readable_keys) {
            (0, 0) => "can’t read or write".to_owned(),
            // Fallback nodes store a plain write, but don't hold the value that an add builds on.
            (0, reads) if self.lacks_replica => {
                format!("can read{} from fallback nodes, but an add needs a replica", keys(reads))
            }
            (0, reads) => format!("can read{}{when}, but not write", keys(reads)),
            (writes, 0) => format!("can write{}{when}, but not read", keys(writes)),
            (writes, reads) if writes == reads => format!("can read and write{}{when}", keys(writes)),
            (writes, reads) => {
                format!(
                    "can read {} and write {}{when}",
                    self.describe_key_count(reads),
                    self.describe_key_count(writes)
                )
            }
        }
    }

    /// Describes a number of keys relative to the total: "every key", "2 of 5 keys".
    fn describe_key_count(&self, keys: u64) -> String {
        match keys {
            all if all == self.total_keys => "every key".to_owned(),
            some => format!("{some} of {}", count(self.total_keys, "key", "keys")),
        }
    }
}

/// What the sides of a partitioned cluster can do now, in one sentence.
pub(super) fn describe_sides(sides: &[(NodeSet, SideAvailability)]) -> String {
    let able: Vec<SideAvailability> = sides.iter().map(|(_, able)| *able).collect();
    if able.iter().all(|able| able.total_keys == 0) {
        return "No key is in use yet.".to_owned();
    }
    let is_available = |able: &SideAvailability| {
        able.writable_keys == able.total_keys && able.readable_keys == able.total_keys && able.poorly_linked.is_empty()
    };
    if able.iter().all(is_available) {
        let (all, rest) = if able.len() == 2 { ("Both", "other") } else { ("All", "others") };
        if able.iter().any(|able| able.needs_fallbacks) {
            let all = all.to_lowercase();
            return format!(
                "Once the partition is detected, fallback nodes fill in, and {all} sides can read and write."
            );
        }
        return format!(
            "{all} sides stay available: each can acknowledge writes and serve reads without waiting for the {rest}."
        );
    }
    let sentence = |(running, able): &(NodeSet, SideAvailability)| {
        let (linked, short) = (running.difference(able.poorly_linked), able.poorly_linked);
        let but = match short.len() {
            0 => String::new(),
            1 => format!("; {} reaches too few replicas", list(short.iter())),
            _ => format!("; {} reach too few replicas", list(short.iter())),
        };
        (!linked.is_empty()).then(|| format!("{} {}{but}", list(linked.iter()), able.describe()))
    };
    format!("{}.", sides.iter().filter_map(sentence).collect::<Vec<String>>().join("; "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(numbers: &[u8]) -> NodeSet {
        numbers.iter().map(|&number| NodeId(number)).collect()
    }

    fn rules(sloppy: bool, replica_sets: &[(&[u8], WriteCoordinator)]) -> QuorumSetup {
        let mut all = BTreeMap::new();
        for (home, writer) in replica_sets {
            *all.entry((set(home), *writer)).or_insert(0) += 1;
        }
        QuorumSetup { is_sloppy: sloppy, ..QuorumSetup::new(&Default::default(), all) }
    }

    fn words(rules: &QuorumSetup, runs: &[u8]) -> String {
        rules
            .availability(&SideConnectivity { running: set(runs), only_adds: false, are_linked: &|_, _| true })
            .describe()
    }

    #[test]
    fn strict_quorum_needs_the_keys_own_replicas() {
        let strict = rules(false, &[(&[1, 2, 3], WriteCoordinator::AnyNode), (&[3, 4, 5], WriteCoordinator::AnyNode)]);
        assert_eq!(words(&strict, &[1, 2]), "can read and write 1 of 2 keys");
        assert_eq!(words(&strict, &[2, 3, 4]), "can read and write");
        assert_eq!(words(&strict, &[1, 4]), "can’t read or write");
        let fast = QuorumSetup { read_quorum: 1, ..strict };
        assert_eq!(words(&fast, &[1, 4]), "can read, but not write");
        assert_eq!(words(&rules(false, &[]), &[1]), "no key is in use yet");
    }

    #[test]
    fn sloppy_quorum_takes_any_nodes_but_text_needs_a_replica() {
        let sloppy = rules(true, &[(&[1, 2, 3], WriteCoordinator::AnyNode)]);
        assert_eq!(words(&sloppy, &[4, 5]), "can read and write once fallback nodes fill in");
        assert_eq!(words(&sloppy, &[4]), "can’t read or write");
        let text = rules(true, &[(&[1, 2, 3], WriteCoordinator::Replica)]);
        assert_eq!(words(&text, &[4, 5]), "can read once fallback nodes fill in, but not write");
    }

    #[test]
    fn only_the_side_of_its_owner_writes_a_key() {
        let owned = rules(false, &[(&[1, 2, 3], WriteCoordinator::Owner(NodeId(3)))]);
        let fast = QuorumSetup { read_quorum: 1, write_quorum: 1, ..owned };
        assert_eq!(words(&fast, &[1, 2]), "can read, but not write");
        assert_eq!(words(&fast, &[3]), "can read and write");
    }

    #[test]
    fn in_a_chain_one_node_must_reach_enough_directly() {
        let forwarding = rules(false, &[(&[1, 3, 5], WriteCoordinator::AnyNode)]);
        let strict = QuorumSetup { forwards_to_replica: false, ..forwarding.clone() };
        let chain = |a: NodeId, b: NodeId| a.0.abs_diff(b.0) == 1;
        let able = |runs: &[u8]| {
            strict.availability(&SideConnectivity { running: set(runs), only_adds: false, are_linked: &chain })
        };
        assert_eq!(able(&[1, 2, 3, 4, 5]).writable_keys, 1, "n2 reaches n1 and n3");
        assert_eq!(able(&[1, 3, 5]).writable_keys, 0);
        let all = SideConnectivity { running: set(&[1, 2, 3, 4, 5]), only_adds: false, are_linked: &chain };
        assert_eq!(forwarding.availability(&all).readable_keys, 0, "no replica reaches another");
    }

    #[test]
    fn detects_sides_that_can_write_the_same_key() {
        let connectivity = |runs: &[u8]| SideConnectivity {
            running: set(runs),
            only_adds: false,
            are_linked: &|_: NodeId, _: NodeId| true,
        };
        let sides = [connectivity(&[1, 2]), connectivity(&[3, 4, 5])];
        assert!(
            !rules(false, &[(&[1, 2, 3], WriteCoordinator::AnyNode), (&[3, 4, 5], WriteCoordinator::AnyNode)])
                .may_conflict(&sides)
        );
        assert!(rules(true, &[(&[1, 2, 3], WriteCoordinator::AnyNode)]).may_conflict(&sides));
        let describe = |is_sloppy: bool| {
            let rules = rules(is_sloppy, &[(&[1, 2, 3], WriteCoordinator::AnyNode)]);
            describe_sides(&sides.each_ref().map(|side| (side.running, rules.availability(side))))
        };
        assert_eq!(describe(false), "n1 and n2 can read and write; n3, n4 and n5 can’t read or write.");
        assert_eq!(
            describe(true),
            "Once the partition is detected, fallback nodes fill in, and both sides can read and write."
        );
    }
}
