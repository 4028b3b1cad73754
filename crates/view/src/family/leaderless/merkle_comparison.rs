//! A comparison of two replicas' Merkle trees (anti-entropy), reconstructed from their messages: which branches were equal
//! or differed, which keys were exchanged, and the cost. The diagram is in `drawing`.

mod drawing;

pub use drawing::{TreeDiagram, TreeVertex};

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::leaderless::node::{Leaderless, LeaderlessMessage};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{NodeId, RecordId, SimTime};
use netsplit_sim::data::{Branch, MerkleTree};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{Kind, Payload, World};

use crate::facts::inspector::InspectTarget;
use crate::text::describe::count;
use crate::trace::index::{MessageKind, MessageOutcome, MessageSpan, TraceIndex};

/// How many recent messages are searched for a comparison.
const MESSAGES_SEARCHED: usize = 20_000;
/// How many messages from the start of a comparison are searched for the rest of it.
const FOLLOW_UPS_SEARCHED: usize = 4_000;
/// The maximum number of trace records between a message and the one that caused it: a delivery, plus any disk writes
/// before the send.
const MAX_CAUSE_DEPTH: usize = 6;
/// The maximum length of the label under a leaf.
const MAX_LABEL_CHARS: usize = 12;

/// One anti-entropy comparison of two replicas' Merkle trees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MerkleComparison {
    /// The replica that began it.
    pub initiator: NodeId,
    pub responder: NodeId,
    /// When it began.
    pub started_at: SimTime,
    /// The depth of the trees: the number of levels below the root.
    pub depth: u8,
    /// The branches whose hashes were sent, and how they compared.
    pub branches: BTreeMap<Branch, BranchResult>,
    /// The keys that were exchanged, by leaf.
    pub keys: Vec<SyncedKey>,
    /// The number of its messages so far.
    pub messages: u32,
    /// Their total size in bytes.
    pub bytes: u64,
    /// The bytes needed to send all of the initiator's data for the keys that both replicas store. `None` if the
    /// initiator is down.
    pub full_sync_bytes: Option<u64>,
    /// Whether one of its messages was dropped.
    pub lost_message: bool,
    /// How many later comparisons found no difference.
    pub later_clean_count: u32,
}

/// The result of comparing the hashes of one branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BranchResult {
    /// Both replicas hold the same below it.
    Equal,
    /// Something below it differs.
    Differs,
    /// The hash was sent, but there is no reply yet.
    Pending,
}

/// A key whose versions were exchanged because its leaf differed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SyncedKey {
    pub leaf: u32,
    pub key: Key,
    /// The replicas that sent their versions of it.
    pub senders: Vec<NodeId>,
}

/// The last Merkle tree comparison that found a difference, else the last one, at a node or between the ends of a link.
#[must_use]
pub fn latest_comparison(
    cluster: &dyn AnyWorld,
    trace_index: &TraceIndex,
    target: InspectTarget,
) -> Option<MerkleComparison> {
    let world = cluster.downcast::<Leaderless>()?;
    let seen = world.trace().len();
    let all = trace_index.messages();
    let all = &all[..all.partition_point(|span| span.message.0 < seen)];
    let is_meant = |span: &MessageSpan| match target {
        InspectTarget::Node(node) => span.from == node.into() || span.to == node.into(),
        InspectTarget::Link(one, other) => (span.from, span.to) == (one, other) || (span.from, span.to) == (other, one),
        InspectTarget::Client(_) | InspectTarget::Message(_) | InspectTarget::Operation(_) => false,
    };
    let latest = |is: &dyn Fn(&MessageSpan) -> bool| {
        all.iter().enumerate().rev().take(MESSAGES_SEARCHED).find(|(_, span)| is_meant(span) && is(span))
    };
    // Only the reply that the roots differ is sent as foreground.
    let found = latest(&|it| it.kind == MessageKind::MerkleDiff && it.is_sent_as_foreground);
    let (_, last) = found.or_else(|| latest(&|it| it.kind == MessageKind::MerkleCompare))?;
    let first = first_message(world, last.message);
    let from = all.binary_search_by_key(&first, |span| span.message).ok()?;
    let mut exchange = MerkleComparison::starting_with(&all[from])?;
    let own = exchange.collect_messages(world, &all[from..]);
    let later = all[from..].iter().filter(|it| is_meant(it) && it.kind == MessageKind::MerkleDiff);
    exchange.later_clean_count = later.filter(|it| !own.contains(&it.message)).count() as u32;
    Some(exchange)
}

/// The message that caused another.
fn causing_message(world: &World<Leaderless>, message: RecordId) -> Option<RecordId> {
    let mut record = world.trace().get(message)?;
    for _ in 0..MAX_CAUSE_DEPTH {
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
fn first_message(world: &World<Leaderless>, message: RecordId) -> RecordId {
    let mut first = message;
    // Two messages per level, and those with the versions.
    for _ in 0..2 * usize::from(MerkleTree::MAX_DEPTH) + 4 {
        match causing_message(world, first) {
            Some(before) => first = before,
            None => break,
        }
    }
    first
}

impl SyncedKey {
    /// The key with its leaf and its senders, in words.
    #[must_use]
    pub fn describe(&self) -> String {
        let by: Vec<String> = self.senders.iter().map(NodeId::to_string).collect();
        format!("{}, leaf {}: sent by {}", self.key, self.leaf, by.join(" and "))
    }
}

impl MerkleComparison {
    /// An empty comparison, initialized from its first message.
    fn starting_with(root: &MessageSpan) -> Option<Self> {
        Some(Self {
            initiator: root.from.node()?,
            responder: root.to.node()?,
            started_at: root.sent_at,
            depth: 0,
            branches: BTreeMap::new(),
            keys: Vec::new(),
            messages: 0,
            bytes: 0,
            full_sync_bytes: None,
            lost_message: false,
            later_clean_count: 0,
        })
    }

    /// Reads the messages that followed from the first one, and returns those that belong to the comparison.
    fn collect_messages(&mut self, world: &World<Leaderless>, spans: &[MessageSpan]) -> BTreeSet<RecordId> {
        let process = |node: NodeId| world.node(node).and_then(|slot| slot.process());
        let tree = process(self.initiator).and_then(|it| it.tree(self.responder));
        let tree = tree.or_else(|| process(self.responder).and_then(|it| it.tree(self.initiator))).cloned();
        let depth = world.protocol().anti_entropy.as_ref().map_or(0, |comparing| comparing.depth);
        let tree = tree.unwrap_or_else(|| MerkleTree::new(depth));
        self.depth = tree.depth();
        self.full_sync_bytes = process(self.initiator).map(|it| shared_data_bytes(it, self.responder));
        let ends = [self.initiator, self.responder];
        let is_between = |it: &&MessageSpan| {
            let is_end = |end: netsplit_sim::base::Endpoint| end.node().is_some_and(|node| ends.contains(&node));
            is_end(it.from) && is_end(it.to)
        };
        let mut own: BTreeSet<RecordId> = BTreeSet::new();
        for span in spans.iter().take(FOLLOW_UPS_SEARCHED).filter(is_between) {
            let is_part = match span.kind {
                MessageKind::MerkleCompare | MessageKind::MerkleDiff | MessageKind::Version => {
                    own.is_empty() || causing_message(world, span.message).is_some_and(|before| own.contains(&before))
                }
                _ => false,
            };
            if is_part {
                own.insert(span.message);
                self.record_message(world, span, &tree);
            }
        }
        own
    }

    /// Updates the totals, branch results and exchanged keys with one message of the comparison.
    fn record_message(&mut self, world: &World<Leaderless>, span: &MessageSpan, tree: &MerkleTree) {
        self.messages += 1;
        self.bytes += u64::from(span.bytes);
        let is_known = |record: RecordId| record.0 < world.trace().len();
        let end = span.end.filter(|end| is_known(end.record));
        self.lost_message |= end.is_some_and(|end| matches!(end.how, MessageOutcome::Dropped(_)));
        let (Some(record), Some(by)) = (world.trace().get(span.message), span.from.node()) else { return };
        let Kind::Sent { payload: Payload::Node(message), .. } = record.kind else { return };
        match message {
            LeaderlessMessage::Compare { hashes } => {
                self.branches.extend(hashes.into_iter().map(|(branch, _)| (branch, BranchResult::Pending)));
            }
            LeaderlessMessage::Differ { branches } => {
                // A reply covers all branches that were sent and not answered before.
                for (branch, compared) in self.branches.iter_mut().filter(|(_, it)| **it == BranchResult::Pending) {
                    *compared = if branches.contains(branch) { BranchResult::Differs } else { BranchResult::Equal };
                }
            }
            LeaderlessMessage::Sync { cells, .. } => {
                for (key, _) in cells {
                    self.record_synced_key(tree.leaf_of(key.as_bytes()), key, by);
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

    /// Notes that replica `by` sent its versions of `key`, which belongs to the Merkle tree leaf `leaf`.
    fn record_synced_key(&mut self, leaf: u32, key: Key, by: NodeId) {
        match self.keys.iter_mut().find(|it| it.key == key) {
            Some(known) => known.senders.push(by),
            None => self.keys.push(SyncedKey { leaf, key, senders: vec![by] }),
        }
    }

    /// A summary in sentences: the result and the cost.
    #[must_use]
    pub fn summary(&self) -> Vec<String> {
        let (all, leaves) = ((2_u64 << self.depth) - 1, self.differing_leaves().count() as u64);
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
        if self.lost_message {
            out.push("A message was lost. The next comparison starts again.".to_owned());
        }
        let cost = format!(
            "{} in {}",
            count(self.bytes, "byte", "bytes"),
            count(u64::from(self.messages), "message", "messages")
        );
        out.push(match self.full_sync_bytes {
            Some(full) => {
                let verdict = if full < self.bytes { "with so few keys, that is cheaper" } else { "that is more" };
                format!(
                    "{cost}. Sending everything that {} holds for both would take {}: {verdict}.",
                    self.initiator,
                    count(full, "byte", "bytes")
                )
            }
            None => format!("{cost}."),
        });
        if self.later_clean_count > 0 {
            out.push(format!(
                "Compared {} since then, without a difference.",
                count(u64::from(self.later_clean_count), "time", "times")
            ));
        }
        out
    }

    /// Whether the roots are equal.
    #[must_use]
    pub fn is_equal(&self) -> bool {
        self.branches.get(&Branch::ROOT) == Some(&BranchResult::Equal)
    }

    /// The only leaf that differs, with its keys as a label. `None` if several leaves differ, or if the label does not fit.
    #[must_use]
    pub fn single_differing_leaf(&self) -> Option<(u32, String)> {
        let mut leaves = self.differing_leaves();
        let (leaf, None) = (leaves.next()?, leaves.next()) else { return None };
        let keys: Vec<String> = self.keys.iter().filter(|it| it.leaf == leaf).map(|it| it.key.to_string()).collect();
        Some((leaf, keys.join(", "))).filter(|(_, keys)| (1..=MAX_LABEL_CHARS).contains(&keys.chars().count()))
    }

    /// The leaves that differ, from left to right.
    pub fn differing_leaves(&self) -> impl Iterator<Item = u32> + '_ {
        let is_leaf =
            |(branch, it): &(&Branch, &BranchResult)| branch.level == self.depth && **it == BranchResult::Differs;
        self.branches.iter().filter(is_leaf).map(|(branch, _)| branch.index)
    }
}

/// The size in bytes, in the trace's encoding, of all data that a replica holds for keys that `other` stores as well.
fn shared_data_bytes(replica: &Leaderless, other: NodeId) -> u64 {
    let shared = replica.cells().filter(|(key, _)| {
        let home = replica.preference_list(key);
        home.contains(&replica.id()) && home.contains(&other)
    });
    let size = |cell: (&Key, &_)| postcard::serialized_size(&cell);
    shared.map(|cell| size(cell).unwrap_or_default() as u64).sum()
}
