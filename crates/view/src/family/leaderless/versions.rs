//! Formats a replica's versions of a key, and finds its part in the pending request.

use std::collections::BTreeSet;

use netsplit_protocols::leaderless::node::{
    Conflicts, Leaderless, LeaderlessConfig, RequestPhase, SiblingValue, VersionContent, Versions,
};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::data::{Dot, Dotted, LwwTimestamp, VersionVector};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Command, Kind, World};

use crate::facts::{DisplayedVersion, Participation, ParticipationStatus, ReplicaKeyState, VersionEntry};
use crate::text::values::{element_text, plain_text, short_number};

/// The explanation of a version vector entry.
const VECTOR_LEGEND: &str = "for example, n1:2 has seen n1's first 2 writes";
/// The explanation of an entry whose write hasn't seen all earlier writes of its own node.
const DOTTED_LEGEND: &str = "n1:0+2 is n1's 2nd write, and has seen 0 before it";
/// The explanation of the new actor name that a node takes after losing its disk.
const NEW_DISK_LEGEND: &str = "n1b is n1 after it lost its disk: it counts anew under a new name";

/// The maximum length of a text shown under its replica.
const EXCERPT_CHARS: usize = 60;

/// The key to display for a leaderless cluster: that of the latest operation or typing. Before there is one, the
/// collaborative text, or the only key that has a value.
pub(crate) fn key_in_view(world: &World<Leaderless>) -> Option<Key> {
    match world.trace().last_user_action().map(|record| record.kind) {
        Some(Kind::Invoked { operation, .. }) => Some(operation.key),
        Some(Kind::Command(Command::Type { typing, .. })) => Some(typing.key),
        _ => text_key(world).or_else(|| match world.config().data.as_slice() {
            [(key, _)] => Some(key.clone()),
            _ => None,
        }),
    }
}

/// The first key whose conflict resolution rule makes it a collaboratively edited text.
#[must_use]
pub fn text_key(world: &World<Leaderless>) -> Option<Key> {
    let given = world.config().data.iter().map(|(key, _)| key);
    let held = world.nodes().filter_map(|(_, slot)| slot.process()).flat_map(Leaderless::cells).map(|(key, _)| key);
    text_key_among(world.protocol(), given.chain(held))
}

/// The first key that is a collaborative text, among these keys and those with their own conflict rule.
#[must_use]
pub fn text_key_among<'a>(config: &'a LeaderlessConfig, keys: impl Iterator<Item = &'a Key>) -> Option<Key> {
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

/// A leaderless replica's display state for one key. `part` is its part in the pending request, if any.
pub(crate) fn replica_key_state(replica: &Leaderless, key: &Key, part: Option<Participation>) -> ReplicaKeyState {
    let home = replica.preference_list(key).iter().position(|node| *node == replica.id());
    ReplicaKeyState {
        key: key.clone(),
        versions: replica.versions(key).map(display_versions).unwrap_or_default(),
        replica_rank: home.map(|at| at as u8 + 1),
        is_owner: home == Some(0) && replica.config().one_owner,
        keeps_siblings: replica.config().conflicts_of(key) == Conflicts::Siblings,
        disputed_other: None,
        hints_for: replica.hints().filter(|(.., hint)| hint.is_told).map(|(home, ..)| home).collect(),
        participation: part,
        in_write_quorum: false,
    }
}

/// The nodes that take part in the pending request for a key: the latest request that has no response yet, or else the
/// latest that is still collecting replies.
pub(crate) fn participants(world: &World<Leaderless>, key: &Key) -> Vec<(NodeId, Participation)> {
    let replicas = world.nodes().filter_map(|(_, slot)| slot.process());
    let open = replicas.flat_map(Leaderless::coordinations).filter(|open| open.key == *key);
    let told = open
        .filter_map(|open| participants_in_phase(&open.phase).map(|parts| (!open.is_answered, open.request, parts)));
    // Operations are numbered by invocation across all clients. A request's own order would put its client first.
    told.max_by_key(|(is_open, request, _)| (*is_open, request.op, request.attempt))
        .map(|(.., parts)| parts)
        .unwrap_or_default()
}

/// The nodes that take part in a request's current phase. `None` if no replicas are being asked.
fn participants_in_phase(phase: &RequestPhase) -> Option<Vec<(NodeId, Participation)>> {
    let of = |writes: bool, asked: NodeSet, counted: NodeSet| {
        let mark = |node: NodeId| {
            if counted.contains(node) { ParticipationStatus::Responded } else { ParticipationStatus::Asked }
        };
        asked.union(counted).iter().map(|node| (node, Participation { is_write: writes, status: mark(node) })).collect()
    };
    match phase {
        RequestPhase::Write { targets, acked, .. } => {
            Some(of(true, targets.iter().map(|(node, _)| *node).collect(), *acked))
        }
        RequestPhase::Read { asked, replies, declined, .. } => {
            Some(of(false, asked.difference(*declined), replies.iter().map(|(node, _)| *node).collect()))
        }
        RequestPhase::WriteBack { holders, .. } => Some(of(true, *holders, *holders)),
        RequestPhase::Forwarded { .. } | RequestPhase::Behind { .. } => None,
    }
}

/// Formats the stored versions of a key for display.
fn display_versions(versions: &Versions) -> Vec<DisplayedVersion> {
    match versions {
        Versions::Lww(register) => {
            register.newest().map(|it| timestamped_version(&it.value, it.stamp)).into_iter().collect()
        }
        Versions::Siblings(siblings) => siblings.versions().iter().map(dotted_version).collect(),
        Versions::Resting(resting) => display_versions(&resting.versions),
        Versions::ServerVectors(siblings) => siblings
            .versions()
            .map(|(clock, it)| display_version(&it.content, vector_entries(clock, None), None))
            .collect(),
        Versions::Counter(counter) => {
            let shares = |counts: Vec<(NodeId, u64)>, sign: char| counts.into_iter().map(move |it| (it, sign));
            let added = shares(counter.increments().shares().collect(), '+');
            let taken = shares(counter.decrements().shares().collect(), '−');
            let entry = |((node, count), sign): ((NodeId, u64), char)| VersionEntry {
                node: Some(node.split_actor_id().0),
                text: format!("{node}:{sign}{count}"),
                legend: (node.split_actor_id().1 > 0).then_some(NEW_DISK_LEGEND),
            };
            let past = added.chain(taken).filter(|((_, count), _)| *count > 0).map(entry).collect();
            vec![display_version(&VersionContent::Value(Value::Int(counter.value())), past, None)]
        }
        Versions::Set(set) => {
            let all = Value::List(set.iter().cloned().collect());
            vec![display_version(&VersionContent::Value(all), vector_entries(set.seen(), None), None)]
        }
        Versions::TwoPhaseSet(set) => {
            let out = set.tombstones().map(|it| VersionEntry {
                node: None,
                text: format!("{} is out", element_text(it)),
                legend: None,
            });
            vec![display_version(&versions.contents()[0], out.collect(), None)]
        }
        Versions::LwwSet(_) => vec![display_version(&versions.contents()[0], Vec::new(), None)],
        Versions::Text(text) => {
            // The display has no room for more than this.
            let shown = Value::Text(text.letters().prefix(EXCERPT_CHARS).into());
            vec![display_version(&VersionContent::Value(shown), vector_entries(text.seen(), None), None)]
        }
    }
}

/// Formats one version of a key, with its causal context `past` and the node that took the write.
fn display_version(content: &VersionContent, past: Vec<VersionEntry>, writer: Option<NodeId>) -> DisplayedVersion {
    let is_deleted = *content == VersionContent::Deleted;
    let number = content.value().and_then(short_number);
    DisplayedVersion { text: content_text(content), number, causal_context: past, writer, is_deleted }
}

/// The content of a version as text.
pub(crate) fn content_text(content: &VersionContent) -> String {
    content.value().map_or_else(|| "deleted".to_owned(), plain_text)
}

/// Formats a last-writer-wins version with its writer and timestamp.
fn timestamped_version(content: &VersionContent, stamp: LwwTimestamp) -> DisplayedVersion {
    // Initial data has no timestamp.
    let is_first = stamp.wall.0 == i64::MIN;
    let words =
        if is_first { "at start".to_owned() } else { format!("{}: {}", stamp.writer, format_wall_clock(stamp.wall.0)) };
    let node = (!is_first).then_some(stamp.writer);
    display_version(content, vec![VersionEntry { node, text: words, legend: None }], node)
}

/// A reading of a wall clock in seconds, to the millisecond.
fn format_wall_clock(micros: i64) -> String {
    let (sign, micros) = (if micros < 0 { "−" } else { "" }, micros.unsigned_abs());
    format!("{sign}{}.{:03} s", micros / 1_000_000, micros / 1_000 % 1_000)
}

/// Formats a sibling with its dotted version vector.
fn dotted_version(it: &Dotted<SiblingValue>) -> DisplayedVersion {
    display_version(&it.value.content, vector_entries(&it.past, Some(it.dot)), Some(it.dot.actor.split_actor_id().0))
}

/// A version vector entry by entry. A write that does not directly follow what is seen of its own node is written after a
/// plus: "n1:1+3" is the third write of n1, which has seen the first and not the second (dotted version vectors).
fn vector_entries(past: &VersionVector, dot: Option<Dot>) -> Vec<VersionEntry> {
    let mut nodes: Vec<NodeId> = past.iter().chain(dot).map(|dot| dot.actor).collect();
    netsplit_sim::base::sort(&mut nodes);
    nodes.dedup();
    let entry = |node: NodeId| {
        let seen = past.get(node);
        let own = dot.filter(|dot| dot.actor == node).map(|dot| dot.count);
        let (words, key) = match own {
            Some(count) if count == seen + 1 => (format!("{node}:{count}"), VECTOR_LEGEND),
            Some(count) => (format!("{node}:{seen}+{count}"), DOTTED_LEGEND),
            None => (format!("{node}:{seen}"), VECTOR_LEGEND),
        };
        let (node, lost_disks) = node.split_actor_id();
        VersionEntry { node: Some(node), text: words, legend: Some(if lost_disks > 0 { NEW_DISK_LEGEND } else { key }) }
    };
    nodes.into_iter().map(entry).collect()
}

/// A version's dotted version vector on one line, as on the stage.
pub(crate) fn format_version_vector(it: &Dotted<SiblingValue>) -> String {
    let words: Vec<String> = vector_entries(&it.past, Some(it.dot)).into_iter().map(|entry| entry.text).collect();
    words.join(" ")
}

/// The explanations of the notation in these versions.
pub(crate) fn notation_legends(held: &Versions) -> BTreeSet<&'static str> {
    display_versions(held).iter().flat_map(|version| &version.causal_context).filter_map(|entry| entry.legend).collect()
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
        vector_entries(&vector, dot).into_iter().map(|entry| entry.text).collect()
    }

    #[test]
    fn contiguous_write_is_one_number() {
        assert_eq!(words(&[(1, 2), (2, 1)], Some((1, 3))), ["n1:3", "n2:1"]);
        assert_eq!(words(&[], Some((2, 1))), ["n2:1"]);
    }

    #[test]
    fn gap_before_the_dot_is_shown() {
        assert_eq!(words(&[(1, 1)], Some((1, 3))), ["n1:1+3"]);
        assert_eq!(words(&[], Some((1, 2))), ["n1:0+2"]);
    }

    #[test]
    fn entries_come_with_their_legends() {
        let keys = |past: &[(u8, u64)], (actor, count): (u8, u64)| -> Vec<&'static str> {
            let mut vector = VersionVector::new();
            past.iter().for_each(|(actor, count)| vector.include(Dot { actor: NodeId(*actor), count: *count }));
            let own = Dot { actor: NodeId(actor), count };
            vector_entries(&vector, Some(own)).into_iter().filter_map(|entry| entry.legend).collect()
        };
        assert_eq!(keys(&[(1, 1)], (1, 2)), [VECTOR_LEGEND]);
        assert_eq!(keys(&[(1, 1)], (2, 2)), [VECTOR_LEGEND, DOTTED_LEGEND]);
    }

    #[test]
    fn negative_clock_readings_have_a_sign() {
        assert_eq!([format_wall_clock(-1_500_000), format_wall_clock(3_020_999)], ["−1.500 s", "3.020 s"]);
    }
}
