//! What a leaderless replica holds of one key: each version with its causal past, whether the node is one of the key's replicas, and its
//! part in the pending request.

use std::collections::BTreeSet;

use netsplit_protocols::leaderless::node::{
    Conflicts, Content, Leaderless, LeaderlessConfig, Phase, Versions, Written,
};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::data::{Dot, Dotted, Stamp, VersionVector};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Command, Kind, World};

use super::nodes::short_value;

/// What one node holds of the key in view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holding {
    pub key: Key,
    /// The versions; several if they are concurrent.
    pub versions: Vec<Version>,
    /// Its rank in the key's preference list, from 1; none if it is not one of the key's own replicas.
    pub home: Option<u8>,
    /// The nodes for which it keeps hints, for any key.
    pub pocket: NodeSet,
    /// Its part in the pending request.
    pub part: Option<Part>,
    /// Whether it had the last confirmed write of the key, while the key is being read.
    pub wrote: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    /// The value: "cup · lamp", "deleted".
    pub text: String,
    /// Its causal past, by node; empty if the data type keeps none.
    pub past: Vec<VersionEntry>,
    /// The node that took the write, if that is known.
    pub writer: Option<NodeId>,
    /// Whether it is a tombstone.
    pub is_deleted: bool,
}

impl Holding {
    /// The values in a few letters each: "5", or "3 | 4" for concurrent ones.
    pub(crate) fn short(&self) -> String {
        let short = |version: &Version| short_value(&Value::Text(version.text.as_str().into()));
        self.versions.iter().map(short).collect::<Vec<_>>().join(" | ")
    }

    /// While the key is read: whether this node is in the quorum of the last confirmed write, of this read, or where they meet.
    #[must_use]
    pub fn meets(&self) -> Option<&'static str> {
        let answers = self.part.is_some_and(|part| !part.writes && part.mark == Mark::Counted);
        match (self.wrote, answers) {
            (true, true) => Some("wrote and is read"),
            (true, false) => Some("wrote"),
            (false, true) => Some("is read"),
            (false, false) => None,
        }
    }
}

/// What a version has of one node: a version vector entry "n1:3", a counter's share "n1:+3", or a reading of its clock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionEntry {
    /// The node; none for what belongs to no node.
    pub node: Option<NodeId>,
    /// The text, with the node's name.
    pub words: String,
    /// An explanation of the notation, for users who do not know it; none if the text needs none.
    pub key: Option<&'static str>,
}

/// The explanation of a version vector entry.
const SEEN: &str = "n1:2 has seen n1's first 2 writes";
/// The same if a version has not seen all earlier writes of the node that took it.
const APART_FROM_SEEN: &str = "n1:0+2 is n1's 2nd write, and has seen 0 before it";
/// The explanation of a name that a node has got with a new disk.
const NEW_DISK: &str = "n1b is n1 after it lost its disk: it counts anew under a new name";

/// A node's part in a pending request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    /// Whether the request is a write. Otherwise it is a read.
    pub writes: bool,
    pub mark: Mark,
}

/// How far a node's part has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Asked,
    /// It has answered, and counts towards the quorum.
    Counted,
}

/// The most letters of a text that are shown under its replica.
const EXCERPT: usize = 60;

/// The key of the latest operation or typing. Before there is one, the collaborative text, or the only key that has a value.
pub(crate) fn in_view(world: &World<Leaderless>) -> Option<Key> {
    match world.trace().last_deed().map(|record| record.kind) {
        Some(Kind::Invoked { operation, .. }) => Some(operation.key),
        Some(Kind::Command(Command::Type { typing, .. })) => Some(typing.key),
        _ => text_key(world).or_else(|| match world.config().data.as_slice() {
            [(key, _)] => Some(key.clone()),
            _ => None,
        }),
    }
}

/// The first key that is a collaborative text by its conflict rule.
#[must_use]
pub fn text_key(world: &World<Leaderless>) -> Option<Key> {
    let given = world.config().data.iter().map(|(key, _)| key);
    let held = world.nodes().filter_map(|(_, slot)| slot.process()).flat_map(Leaderless::cells).map(|(key, _)| key);
    text_among(world.protocol(), given.chain(held))
}

/// The same, among these keys and those that have a conflict rule of their own.
#[must_use]
pub fn text_among<'a>(config: &'a LeaderlessConfig, keys: impl Iterator<Item = &'a Key>) -> Option<Key> {
    let is_text = |key: &Key| config.conflicts_of(key) == Conflicts::Text;
    let has_texts = config.conflicts == Conflicts::Text;
    let ruled = config.rules.iter().map(|rule| &rule.key);
    if !has_texts && !ruled.clone().any(is_text) {
        return None;
    }
    // If every key is a text and there is no key yet, start with this one.
    let first = ruled.chain(keys).filter(|key| is_text(key)).min().cloned();
    first.or_else(|| has_texts.then(|| Key::from("page")))
}

pub(crate) fn of(replica: &Leaderless, key: &Key, part: Option<Part>) -> Holding {
    let home = replica.home(key).iter().position(|node| *node == replica.id());
    Holding {
        key: key.clone(),
        versions: replica.versions(key).map(versions).unwrap_or_default(),
        home: home.map(|at| at as u8 + 1),
        pocket: replica.hints().filter(|(.., hint)| hint.is_told).map(|(home, ..)| home).collect(),
        part,
        wrote: false,
    }
}

/// The nodes that take part in the pending request for a key: the latest request that its client has no answer to yet, else
/// the latest whose replies still come in.
pub(crate) fn parts(world: &World<Leaderless>, key: &Key) -> Vec<(NodeId, Part)> {
    let replicas = world.nodes().filter_map(|(_, slot)| slot.process());
    let open = replicas.flat_map(Leaderless::coordinations).filter(|open| open.key == *key);
    let told = open.filter_map(|open| phase(&open.phase).map(|parts| (!open.is_answered, open.request, parts)));
    // Operations are numbered by invocation across all clients. A request's own order would put its client first.
    told.max_by_key(|(is_open, request, _)| (*is_open, request.op, request.attempt))
        .map(|(.., parts)| parts)
        .unwrap_or_default()
}

fn phase(phase: &Phase) -> Option<Vec<(NodeId, Part)>> {
    let of = |writes: bool, asked: NodeSet, counted: NodeSet| {
        let mark = |node: NodeId| if counted.contains(node) { Mark::Counted } else { Mark::Asked };
        asked.union(counted).iter().map(|node| (node, Part { writes, mark: mark(node) })).collect()
    };
    match phase {
        Phase::Write { targets, acked, .. } => Some(of(true, targets.iter().map(|(node, _)| *node).collect(), *acked)),
        Phase::Read { asked, replies, declined, .. } => {
            Some(of(false, asked.difference(*declined), replies.iter().map(|(node, _)| *node).collect()))
        }
        Phase::WriteBack { holders, .. } => Some(of(true, *holders, *holders)),
        Phase::Forwarded { .. } | Phase::Behind { .. } => None,
    }
}

fn versions(versions: &Versions) -> Vec<Version> {
    match versions {
        Versions::Lww(register) => register.newest().map(|it| stamped(&it.value, it.stamp)).into_iter().collect(),
        Versions::Siblings(siblings) => siblings.versions().iter().map(dotted).collect(),
        Versions::Resting(resting) => self::versions(&resting.versions),
        Versions::ServerVectors(siblings) => {
            siblings.versions().map(|(clock, it)| version(&it.content, entries(clock, None), None)).collect()
        }
        Versions::Counter(counter) => {
            let shares = |counts: Vec<(NodeId, u64)>, sign: char| counts.into_iter().map(move |it| (it, sign));
            let added = shares(counter.increments().shares().collect(), '+');
            let taken = shares(counter.decrements().shares().collect(), '−');
            let entry = |((node, count), sign): ((NodeId, u64), char)| VersionEntry {
                node: Some(node.named().0),
                words: format!("{node}:{sign}{count}"),
                key: (node.named().1 > 0).then_some(NEW_DISK),
            };
            let past = added.chain(taken).filter(|((_, count), _)| *count > 0).map(entry).collect();
            vec![version(&Content::Value(Value::Int(counter.value())), past, None)]
        }
        Versions::Set(set) => {
            let all = Value::List(set.iter().cloned().collect());
            vec![version(&Content::Value(all), entries(set.seen(), None), None)]
        }
        Versions::TwoPhaseSet(set) => {
            let out = set.tombstones().map(|it| VersionEntry {
                node: None,
                words: format!("{} is out", element(it)),
                key: None,
            });
            vec![version(&versions.contents()[0], out.collect(), None)]
        }
        Versions::LwwSet(_) => vec![version(&versions.contents()[0], Vec::new(), None)],
        Versions::Text(text) => {
            // No strip is wider than this.
            let shown = Value::Text(text.letters().start(EXCERPT).into());
            vec![version(&Content::Value(shown), entries(text.seen(), None), None)]
        }
    }
}

fn version(content: &Content, past: Vec<VersionEntry>, writer: Option<NodeId>) -> Version {
    let is_deleted = *content == Content::Deleted;
    Version { text: text(content), past, writer, is_deleted }
}

/// The content of a version as text.
pub(crate) fn text(content: &Content) -> String {
    content.value().map_or_else(|| "deleted".to_owned(), plain)
}

/// An element of a list, as the list shows it: without quotes.
pub(crate) fn element(element: &impl ToString) -> String {
    element.to_string().trim_matches('"').to_owned()
}

fn stamped(content: &Content, stamp: Stamp) -> Version {
    // Initial data have no reading of any clock.
    let is_first = stamp.wall.0 == i64::MIN;
    let words = if is_first { "at start".to_owned() } else { format!("{}: {}", stamp.writer, clock(stamp.wall.0)) };
    let node = (!is_first).then_some(stamp.writer);
    version(content, vec![VersionEntry { node, words, key: None }], node)
}

/// A reading of a wall clock in seconds, to the millisecond.
fn clock(micros: i64) -> String {
    let (sign, micros) = (if micros < 0 { "−" } else { "" }, micros.unsigned_abs());
    format!("{sign}{}.{:03} s", micros / 1_000_000, micros / 1_000 % 1_000)
}

fn dotted(it: &Dotted<Written>) -> Version {
    version(&it.value.content, entries(&it.past, Some(it.dot)), Some(it.dot.actor.named().0))
}

/// A version vector entry by entry. A write that does not directly follow what is seen of its own node is written after a
/// plus: "n1:1+3" is the third write of n1, which has seen the first and not the second (dotted version vectors).
fn entries(past: &VersionVector, dot: Option<Dot>) -> Vec<VersionEntry> {
    let mut nodes: Vec<NodeId> = past.iter().chain(dot).map(|dot| dot.actor).collect();
    netsplit_sim::base::sort(&mut nodes);
    nodes.dedup();
    let entry = |node: NodeId| {
        let seen = past.get(node);
        let own = dot.filter(|dot| dot.actor == node).map(|dot| dot.count);
        let (words, key) = match own {
            Some(count) if count == seen + 1 => (format!("{node}:{count}"), SEEN),
            Some(count) => (format!("{node}:{seen}+{count}"), APART_FROM_SEEN),
            None => (format!("{node}:{seen}"), SEEN),
        };
        let (node, lost_disks) = node.named();
        VersionEntry { node: Some(node), words, key: Some(if lost_disks > 0 { NEW_DISK } else { key }) }
    };
    nodes.into_iter().map(entry).collect()
}

/// The clock of a version in one line, as on the stage.
pub(crate) fn clock_line(it: &Dotted<Written>) -> String {
    let words: Vec<String> = entries(&it.past, Some(it.dot)).into_iter().map(|entry| entry.words).collect();
    words.join(" ")
}

/// The explanations of the notation in these versions.
pub(crate) fn how_read(held: &Versions) -> BTreeSet<&'static str> {
    versions(held).iter().flat_map(|version| &version.past).filter_map(|entry| entry.key).collect()
}

/// The separator between the elements of a list.
pub(super) const APART: &str = " · ";

/// A value without quotes. A list has dots between its elements.
fn plain(value: &Value) -> String {
    match value {
        Value::Text(text) => text.to_string(),
        Value::List(list) if list.is_empty() => "nothing in it".to_owned(),
        Value::List(list) => {
            let words: Vec<String> = list.iter().map(element).collect();
            words.join(APART)
        }
        Value::Int(_) | Value::Bytes(_) => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(past: &[(u8, u64)], dot: Option<(u8, u64)>) -> Vec<String> {
        let mut vector = VersionVector::new();
        for (actor, count) in past {
            for _ in 0..*count {
                vector.increment(NodeId(*actor));
            }
        }
        let dot = dot.map(|(actor, count)| Dot { actor: NodeId(actor), count });
        entries(&vector, dot).into_iter().map(|entry| entry.words).collect()
    }

    #[test]
    fn a_write_that_follows_at_once_is_one_number() {
        assert_eq!(words(&[(1, 2), (2, 1)], Some((1, 3))), ["n1:3", "n2:1"]);
        assert_eq!(words(&[], Some((2, 1))), ["n2:1"]);
    }

    #[test]
    fn a_gap_between_what_was_seen_and_the_write_shows() {
        assert_eq!(words(&[(1, 1)], Some((1, 3))), ["n1:1+3"]);
        assert_eq!(words(&[], Some((1, 2))), ["n1:0+2"]);
    }

    #[test]
    fn what_people_must_know_to_read_a_clock_comes_with_it() {
        let keys = |past: &[(u8, u64)], (actor, count): (u8, u64)| -> Vec<&'static str> {
            let mut vector = VersionVector::new();
            past.iter().for_each(|(actor, count)| vector.include(Dot { actor: NodeId(*actor), count: *count }));
            let own = Dot { actor: NodeId(actor), count };
            entries(&vector, Some(own)).into_iter().filter_map(|entry| entry.key).collect()
        };
        assert_eq!(keys(&[(1, 1)], (1, 2)), [SEEN]);
        assert_eq!(keys(&[(1, 1)], (2, 2)), [SEEN, APART_FROM_SEEN]);
    }

    #[test]
    fn clocks_before_the_beginning_have_a_sign() {
        assert_eq!([clock(-1_500_000), clock(3_020_999)], ["−1.500 s", "3.020 s"]);
    }
}
