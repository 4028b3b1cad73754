//! What each sentence of the headline and the line under it claims. The rules read the words that the user reads, so a
//! sentence can't say more than is checked by being reworded.

use super::forecasts::{CLASSES, QUORUMS, RIVALS};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::SimDuration;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Role;
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::NodeStatus;

use super::page::{Checks, Page, Verdict};

/// A sentence with `{}` for its variable parts, and whether it is true with those parts.
pub(super) type Rule = (&'static str, fn(&Page<'_>, &[&str]) -> bool);

const NETWORK: &[Rule] = &[
    ("{} nodes each hold a replica of one counter", |page, it| count(it[0]) == Some(page.truth.all().len())),
    // A scripted node may stop itself, and is drawn down although its process exists.
    ("{} is down", |page, it| {
        !page.is_free_play || nodes(it[0]).difference(page.truth.with_status(NodeStatus::Down)).is_empty()
    }),
    ("{} are down", |page, it| nodes(it[0]) == page.truth.with_status(NodeStatus::Down)),
    ("{} cut, but there is no partition", |page, it| {
        count(it[0]) == Some(page.truth.cut_links()) && page.truth.groups(page.truth.running()).len() < 2
    }),
    ("{} are cut off from {}", |page, it| {
        let (one, other) = (nodes(it[0]).intersection(page.truth.running()), nodes(it[1]));
        !page.is_free_play || one.iter().all(|node| page.truth.neighbours(node).intersection(other).is_empty())
    }),
    ("The partition has healed", |page, _| !page.is_free_play || page.truth.groups(page.truth.all()).len() == 1),
    ("All links work again", |page, _| page.truth.cut_links() == 0),
    ("Only the link {} still joins the two sides", |page, it| {
        let (ends, truth) = (nodes(it[0]), &page.truth);
        let mut side: NodeSet = ends.iter().take(1).collect();
        for _ in truth.all().iter() {
            let joins = |node: &NodeId| {
                side.iter().any(|it| truth.is_linked(it, *node) && NodeSet::EMPTY.with(it).with(*node) != ends)
            };
            side = side.union(truth.all().iter().filter(joins).collect());
        }
        truth.groups(truth.all()).len() == 1 && side != truth.all()
    }),
];

const LEADERS: &[Rule] = &[
    ("The majority goes on, and the minority waits", |page, _| page.truth.is_partitioned() && can_commit(page)),
    ("No side has a {}", |page, _| !page.truth.all().iter().any(|node| page.truth.reaches_majority(node))),
    ("{} saw a higher term and stepped down", |page, it| {
        // The run pauses a microsecond early, while the old log can still be read.
        let mut next = page.playback.session().clone();
        next.advance(next.now().time + SimDuration(1));
        nodes(it[0]).iter().all(|node| next.cluster().observation(node).is_some_and(|it| it.role == Role::Follower))
    }),
    ("{} acknowledged, so no acknowledged write is lost with them", |page, _| {
        let discarded = page.frame.mechanisms.step_down.iter().flat_map(|step| &step.requests);
        discarded.into_iter().all(|op| !page.truth.requests[op.0 as usize - 1].is_acknowledged())
    }),
    ("Zombie leader: {} thinks it still leads", |page, it| nodes(it[0]).iter().all(|it| page.truth.is_superseded(it))),
    ("Split brain: two {}, two histories", |page, _| {
        page.truth.all().iter().filter(|node| page.truth.leads_in(*node).is_some()).count() > 1
    }),
];

const DATA: &[Rule] = &[
    ("AP: every side of the partition keeps answering", |page, _| {
        let has_running = |group: &NodeSet| !group.intersection(page.truth.running()).is_empty();
        page.truth.is_partitioned() && page.truth.groups(page.truth.all()).iter().all(has_running)
    }),
    ("Both sides acknowledge, so replicas diverge", |page, _| page.truth.groups(page.truth.running()).len() == 2),
    ("PC/EC: every read is fresh, but pays latency", |page, _| page.score.stale_reads.count == 0),
    ("Healed, and no acknowledged write is lost", |page, _| {
        // Without a quorum behind each write, its only copy may be on a node that is down.
        let is_raft = page.playback.session().scenario().system.as_raft().is_some();
        page.score.lost_writes.count == 0 && (is_raft || page.truth.running() == page.truth.all())
    }),
    ("{}’s acknowledged write is lost", |page, _| page.score.lost_writes.count > 0),
    ("{}, so every replica keeps {} {}", |page, it| {
        let is_kept = |values: &Vec<Value>| matches!(values[..], [Value::Int(held)] if held.to_string() == it[2]);
        it[2].parse::<i64>().is_err() || page.truth.held().iter().all(is_kept)
    }),
    ("The total should be {}, but {}", |page, it| {
        let ((least, most), total) = (page.truth.added(), it[0].parse::<i64>().ok());
        let added = total.zip(page.truth.counter_start()).map(|(total, start)| total - start);
        !page.is_free_play || added.is_some_and(|added| (least..=most).contains(&added))
    }),
    ("CRDT merge: both writes survive", |page, _| rule(page) == Some(Conflicts::Counter)),
    ("Siblings: both versions are kept", |page, _| page.truth.held().iter().any(|values| values.len() > 1)),
    ("Siblings: the replicas keep concurrent versions", |page, _| {
        page.truth.all().iter().any(|node| page.truth.values(node).len() > 1)
    }),
    ("Siblings: {}’s read returned {} values", |page, it| {
        let read = page.truth.client(it[0]).and_then(|client| page.truth.world.last_read(client));
        read.map(<[Value]>::len) == count(it[1])
    }),
    ("{}’s merge dropped {}", |page, it| {
        let dropped = if it[1] == "an add" { Some(1) } else { count(it[1]) };
        rule(page) == Some(Conflicts::Siblings)
            && dropped <= Some(page.score.lost_writes.count + page.score.writes_at_risk)
    }),
    ("LWW merge: {} acknowledged adds are lost", |page, it| count(it[0]) <= Some(page.score.lost_writes.count)),
    ("Alice adds 1{}", |page, it| is_running(page, "Alice") && it[0].contains("Bob") == is_running(page, "Bob")),
    ("{} reads it", |page, it| it[0].rsplit(' ').next().is_some_and(|name| is_running(page, name))),
];

/// Sentences about data that only lessons and scenarios have.
const SCRIPTED: &[Rule] = &[("Union merge: the removed {} is back", |page, it| {
    rule(page) == Some(Conflicts::Union)
        && page.truth.held().concat().iter().any(|list| list.to_string().contains(it[0]))
})];

/// The rules for a page. Scripts change the members and break rules, so only free play can be held to the forecasts.
fn rules(is_free_play: bool) -> impl Iterator<Item = &'static Rule> {
    let own: &[&[Rule]] = if is_free_play { &[QUORUMS, CLASSES, RIVALS] } else { &[SCRIPTED] };
    [NETWORK, LEADERS, DATA].into_iter().chain(own.iter().copied()).flatten()
}

/// The sentences that have a rule, and that a visitor can come across.
pub(super) fn patterns() -> impl Iterator<Item = &'static str> {
    rules(true).map(|(pattern, _)| *pattern)
}

pub(super) fn check(page: &Page<'_>, checks: &mut Checks) -> Verdict {
    let text = format!("{} {} ", page.told.headline, page.told.detail);
    let evidence = || format!("“{text}” with {:?} and {:?}", page.truth.held(), page.score);
    if page.is_free_play {
        checks.expect(
            "a sentence names only nodes that exist",
            nodes(&text).difference(page.truth.all()).is_empty(),
            evidence,
        )?;
    }
    for sentence in text.split(". ") {
        let mut has_rule = false;
        for (pattern, is_true) in rules(page.is_free_play) {
            if let Some(parts) = variable_parts(pattern, sentence) {
                checks.expect(pattern, is_true(page, &parts), evidence)?;
                has_rule = true;
            }
        }
        if !has_rule && !sentence.trim().is_empty() {
            checks.without_rule.insert(sentence.replace(|it: char| it.is_ascii_digit(), "").replace("Bob", "Alice"));
        }
    }
    Ok(())
}

/// The parts of a sentence that stand in for the `{}` of a pattern, if it fits.
fn variable_parts<'a>(pattern: &str, sentence: &'a str) -> Option<Vec<&'a str>> {
    let fixed: Vec<&str> = pattern.split("{}").collect();
    let [first, middle @ .., last] = &fixed[..] else { return (pattern == sentence).then(Vec::new) };
    let (mut rest, mut parts) = (sentence.strip_prefix(first)?.strip_suffix(last)?, Vec::new());
    for words in middle {
        let (part, after) = rest.split_once(words)?;
        parts.push(part);
        rest = after;
    }
    parts.push(rest);
    Some(parts)
}

/// The nodes that a text names.
pub(super) fn nodes(text: &str) -> NodeSet {
    let numbers = text.split(|it: char| !it.is_alphanumeric()).filter_map(|word| word.strip_prefix('n')?.parse().ok());
    numbers.map(NodeId).collect()
}

/// The number with which a text begins, in digits or as a word.
pub(super) fn count(text: &str) -> Option<usize> {
    let word = text.split(' ').next()?.to_lowercase();
    let words = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    word.parse().ok().or_else(|| words.iter().position(|it| *it == word))
}

/// Whether a leader reaches a majority.
fn can_commit(page: &Page<'_>) -> bool {
    page.truth.all().iter().any(|node| page.truth.leads_in(node).is_some() && page.truth.reaches_majority(node))
}

/// How the replicas resolve conflicts.
fn rule(page: &Page<'_>) -> Option<Conflicts> {
    page.playback.session().scenario().system.capabilities().conflict_rule(&page.truth.key)
}

/// Whether the client with this name sends requests by itself.
fn is_running(page: &Page<'_>, name: &str) -> bool {
    page.truth.world.clients().iter().any(|(_, client)| client.config.name == name && client.is_running)
}
