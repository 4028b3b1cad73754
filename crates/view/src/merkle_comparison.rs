//! A comparison of two replicas' Merkle trees (anti-entropy), reconstructed from their messages: which branches were equal
//! or differed, which keys were exchanged, and the cost. The diagram is in `drawing`.

mod drawing;

pub use drawing::{Knot, Picture};

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::leaderless::node::{Leaderless, LeaderlessMessage};
use netsplit_session::session::Cluster;
use netsplit_sim::base::{NodeId, RecordId, SimTime};
use netsplit_sim::data::{Branch, MerkleTree};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{Kind, Payload, World};

use crate::chronicle::{Chronicle, Crossing, Ending, MessageKind};
use crate::describe::count;
use crate::inspector::Target;

/// How many messages are searched for a comparison, and then for its parts.
const REACH: usize = 20_000;
const PARTS: usize = 4_000;
/// The most records between a message and the one that caused it: a delivery, and what had to be written before it was sent.
const STEPS: usize = 6;
/// The most letters in the label under a leaf.
const LETTERS: usize = 12;

/// A comparison of two Merkle trees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchange {
    /// The replica that began it.
    pub asker: NodeId,
    pub asked: NodeId,
    /// When it began.
    pub at: SimTime,
    /// The depth of the trees: the number of levels below the root.
    pub depth: u8,
    /// The branches whose hashes were sent, and how they compared.
    pub branches: BTreeMap<Branch, Compared>,
    /// The keys that were exchanged, by leaf.
    pub keys: Vec<Exchanged>,
    /// The number of its messages so far.
    pub messages: u32,
    /// Their total size in bytes.
    pub bytes: u64,
    /// The size in bytes of all data that the asker holds now and that both replicas store. None if the asker is down.
    pub full_copy: Option<u64>,
    /// Whether one of its messages was dropped.
    pub is_broken: bool,
    /// How many later comparisons found nothing.
    pub since: u32,
}

/// The result for a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compared {
    /// Both replicas hold the same below it.
    Equal,
    /// Something below it differs.
    Differs,
    /// No answer yet.
    Asked,
}

/// A key that was exchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exchanged {
    pub leaf: u32,
    pub key: Key,
    /// The replicas that sent their versions of it.
    pub by: Vec<NodeId>,
}

/// The last comparison that found a difference, else the last one, at a node or between the ends of a link.
#[must_use]
pub fn exchange(cluster: &Cluster, chronicle: &Chronicle, target: Target) -> Option<Exchange> {
    let Cluster::Leaderless(world) = cluster else { return None };
    let seen = world.trace().len();
    let all = chronicle.crossings();
    let all = &all[..all.partition_point(|crossing| crossing.message.0 < seen)];
    let is_meant = |crossing: &Crossing| match target {
        Target::Node(node) => crossing.from == node.into() || crossing.to == node.into(),
        Target::Link(one, other) => {
            (crossing.from, crossing.to) == (one, other) || (crossing.from, crossing.to) == (other, one)
        }
        Target::Client(_) | Target::Message(_) | Target::Operation(_) => false,
    };
    let latest = |is: &dyn Fn(&Crossing) -> bool| {
        all.iter().enumerate().rev().take(REACH).find(|(_, crossing)| is_meant(crossing) && is(crossing))
    };
    // Only the reply that the roots differ is sent as foreground.
    let found = latest(&|it| it.kind == MessageKind::Compared && it.is_sent_as_foreground);
    let (_, last) = found.or_else(|| latest(&|it| it.kind == MessageKind::Compare))?;
    let first = beginning(world, last.message);
    let from = all.binary_search_by_key(&first, |crossing| crossing.message).ok()?;
    let mut exchange = Exchange::begin(&all[from])?;
    let own = exchange.read(world, &all[from..]);
    let later = all[from..].iter().filter(|it| is_meant(it) && it.kind == MessageKind::Compared);
    exchange.since = later.filter(|it| !own.contains(&it.message)).count() as u32;
    Some(exchange)
}

/// The message that caused another.
fn parent(world: &World<Leaderless>, message: RecordId) -> Option<RecordId> {
    let mut record = world.trace().get(message)?;
    for _ in 0..STEPS {
        record = world.trace().get(record.cause?)?;
        match record.kind {
            Kind::Sent { .. } => return Some(record.id),
            Kind::TimerFired { .. } => return None,
            _ => {}
        }
    }
    None
}

/// The first message of the comparison that a message belongs to.
fn beginning(world: &World<Leaderless>, message: RecordId) -> RecordId {
    let mut first = message;
    // Two messages per level, and those with the versions.
    for _ in 0..2 * usize::from(MerkleTree::MAX_DEPTH) + 4 {
        match parent(world, first) {
            Some(before) => first = before,
            None => break,
        }
    }
    first
}

impl Exchanged {
    /// The key with its leaf and its senders, in words.
    #[must_use]
    pub fn words(&self) -> String {
        let by: Vec<String> = self.by.iter().map(NodeId::to_string).collect();
        format!("{}, leaf {}: sent by {}", self.key, self.leaf, by.join(" and "))
    }
}

impl Exchange {
    fn begin(root: &Crossing) -> Option<Self> {
        Some(Self {
            asker: root.from.node()?,
            asked: root.to.node()?,
            at: root.sent_at,
            depth: 0,
            branches: BTreeMap::new(),
            keys: Vec::new(),
            messages: 0,
            bytes: 0,
            full_copy: None,
            is_broken: false,
            since: 0,
        })
    }

    /// Reads the messages that followed from the first one, and returns those that belong to the comparison.
    fn read(&mut self, world: &World<Leaderless>, crossings: &[Crossing]) -> BTreeSet<RecordId> {
        let process = |node: NodeId| world.node(node).and_then(|slot| slot.process());
        let tree = process(self.asker).and_then(|it| it.tree(self.asked));
        let tree = tree.or_else(|| process(self.asked).and_then(|it| it.tree(self.asker))).cloned();
        let depth = world.protocol().anti_entropy.as_ref().map_or(0, |comparing| comparing.depth);
        let tree = tree.unwrap_or_else(|| MerkleTree::new(depth));
        self.depth = tree.depth();
        self.full_copy = process(self.asker).map(|it| all_shared(it, self.asked));
        let ends = [self.asker, self.asked];
        let is_between = |it: &&Crossing| {
            let is_end = |end: netsplit_sim::base::Endpoint| end.node().is_some_and(|node| ends.contains(&node));
            is_end(it.from) && is_end(it.to)
        };
        let mut own: BTreeSet<RecordId> = BTreeSet::new();
        for crossing in crossings.iter().take(PARTS).filter(is_between) {
            let is_part = match crossing.kind {
                MessageKind::Compare | MessageKind::Compared | MessageKind::Version => {
                    own.is_empty() || parent(world, crossing.message).is_some_and(|before| own.contains(&before))
                }
                _ => false,
            };
            if is_part {
                own.insert(crossing.message);
                self.add(world, crossing, &tree);
            }
        }
        own
    }

    fn add(&mut self, world: &World<Leaderless>, crossing: &Crossing, tree: &MerkleTree) {
        self.messages += 1;
        self.bytes += u64::from(crossing.bytes);
        let is_known = |record: RecordId| record.0 < world.trace().len();
        let end = crossing.end.filter(|end| is_known(end.record));
        self.is_broken |= end.is_some_and(|end| matches!(end.how, Ending::Dropped(_)));
        let (Some(record), Some(by)) = (world.trace().get(crossing.message), crossing.from.node()) else { return };
        let Kind::Sent { payload: Payload::Node(message), .. } = record.kind else { return };
        match message {
            LeaderlessMessage::Compare { hashes } => {
                self.branches.extend(hashes.into_iter().map(|(branch, _)| (branch, Compared::Asked)));
            }
            LeaderlessMessage::Differ { branches } => {
                // A reply covers all branches that were sent and not answered before.
                for (branch, compared) in self.branches.iter_mut().filter(|(_, it)| **it == Compared::Asked) {
                    *compared = if branches.contains(branch) { Compared::Differs } else { Compared::Equal };
                }
            }
            LeaderlessMessage::Sync { cells, .. } => {
                for (key, _) in cells {
                    self.exchanged(tree.leaf_of(key.as_bytes()), key, by);
                }
            }
            LeaderlessMessage::Put { .. }
            | LeaderlessMessage::PutAck { .. }
            | LeaderlessMessage::Get { .. }
            | LeaderlessMessage::GetReply { .. }
            | LeaderlessMessage::Repair { .. }
            | LeaderlessMessage::Handoff { .. }
            | LeaderlessMessage::HandoffAck { .. }
            | LeaderlessMessage::Forward(_)
            | LeaderlessMessage::Forwarded { .. }
            | LeaderlessMessage::Letters { .. }
            | LeaderlessMessage::LettersAck { .. }
            | LeaderlessMessage::Lacks { .. }
            | LeaderlessMessage::Causes { .. }
            | LeaderlessMessage::CatchUp { .. }
            | LeaderlessMessage::CatchUpPart { .. }
            | LeaderlessMessage::NotYet { .. }
            | LeaderlessMessage::Gossip { .. } => {}
        }
    }

    fn exchanged(&mut self, leaf: u32, key: Key, by: NodeId) {
        match self.keys.iter_mut().find(|it| it.key == key) {
            Some(known) => known.by.push(by),
            None => self.keys.push(Exchanged { leaf, key, by: vec![by] }),
        }
    }

    /// A summary in sentences: the result and the cost.
    #[must_use]
    pub fn sentences(&self) -> Vec<String> {
        let (all, leaves) = ((2_u64 << self.depth) - 1, self.leaves().count() as u64);
        let of = self.branches.len();
        let found = match leaves {
            0 if self.is_equal() => "The roots are equal, so everything below them is too.".to_owned(),
            0 => format!("{of} of {all} branches compared so far."),
            leaves => {
                let verb = if leaves == 1 { "differs" } else { "differ" };
                format!("{of} of {all} branches compared: {leaves} of {} leaves {verb}.", 1_u64 << self.depth)
            }
        };
        let mut out = vec![found];
        if self.is_equal() {
            return out;
        }
        if self.is_broken {
            out.push("A message was lost. The next comparison starts again.".to_owned());
        }
        let cost = format!(
            "{} in {}",
            count(self.bytes, "byte", "bytes"),
            count(u64::from(self.messages), "message", "messages")
        );
        out.push(match self.full_copy {
            Some(full) => {
                let verdict = if full < self.bytes { "with so few keys, that is cheaper" } else { "that is more" };
                format!(
                    "{cost}. Sending everything that {} holds for both would take {}: {verdict}.",
                    self.asker,
                    count(full, "byte", "bytes")
                )
            }
            None => format!("{cost}."),
        });
        if self.since > 0 {
            out.push(format!(
                "Compared {} since then, without a difference.",
                count(u64::from(self.since), "time", "times")
            ));
        }
        out
    }

    /// Whether the roots are equal.
    #[must_use]
    pub fn is_equal(&self) -> bool {
        self.branches.get(&Branch::ROOT) == Some(&Compared::Equal)
    }

    /// The only leaf that differs, with its keys as a label. `None` if several leaves differ, or if the label does not fit.
    #[must_use]
    pub fn only_leaf(&self) -> Option<(u32, String)> {
        let mut leaves = self.leaves();
        let (leaf, None) = (leaves.next()?, leaves.next()) else { return None };
        let keys: Vec<String> = self.keys.iter().filter(|it| it.leaf == leaf).map(|it| it.key.to_string()).collect();
        Some((leaf, keys.join(", "))).filter(|(_, keys)| (1..=LETTERS).contains(&keys.chars().count()))
    }

    /// The leaves that differ, from left to right.
    pub fn leaves(&self) -> impl Iterator<Item = u32> + '_ {
        let is_leaf = |(branch, it): &(&Branch, &Compared)| branch.level == self.depth && **it == Compared::Differs;
        self.branches.iter().filter(is_leaf).map(|(branch, _)| branch.index)
    }
}

/// The size in bytes, in the trace's encoding, of all data that a replica holds for keys that `other` stores as well.
fn all_shared(replica: &Leaderless, other: NodeId) -> u64 {
    let shared = replica.cells().filter(|(key, _)| {
        let home = replica.home(key);
        home.contains(&replica.id()) && home.contains(&other)
    });
    let size = |cell: (&Key, &_)| postcard::serialize_with_flavor(&cell, postcard::ser_flavors::Size::default());
    shared.map(|cell| size(cell).unwrap_or_default() as u64).sum()
}
