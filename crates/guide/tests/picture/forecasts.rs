//! The rules for sentences about what the nodes can and can't do, and about the quorums that they count.

use netsplit_session::lesson::System;
use netsplit_sim::base::{NodeId, NodeSet};

use super::narration::{Rule, count, nodes};
use super::page::Page;

pub(super) const QUORUMS: &[Rule] = &[
    ("No majority of the nodes is running, so nothing can commit", |page, _| {
        2 * page.truth.running().len() <= page.truth.all().len()
    }),
    ("A quorum is {} of the {} nodes", |page, it| is_majority(page, it)),
    ("A write needs {} of the {} nodes, and no side can reach that many", |page, it| {
        is_majority(page, it) && !page.truth.all().iter().any(|node| page.truth.reaches_majority(node))
    }),
    ("Quorum: a {} needs {} of the {} nodes", |page, it| is_quorum(page, it[0], it[1])),
    ("No quorum: a {} needs {} of the {} nodes", |page, it| is_quorum(page, it[0], it[1])),
    ("With W = {}, neither side waits for the other", |page, it| is_quorum(page, "write", it[0])),
    ("{} of {} are a majority, so {} can go on", |page, it| {
        let named = nodes(it[2]);
        2 * named.len() > page.truth.all().len() && page.truth.groups(page.truth.running()).contains(&named)
    }),
];

pub(super) const CLASSES: &[Rule] = &[
    ("Cut-off followers still serve reads, which can be stale", |page, _| {
        page.truth
            .running()
            .iter()
            .any(|node| !page.truth.reaches_majority(node) && page.truth.leads_in(node).is_none())
    }),
    ("{}: both sides answer, and they diverge", |page, it| is_class(page, it[0]) && sides(page).len() == 2),
    ("P{}: every side keeps answering", |page, it| {
        is_class(page, &format!("P{}", it[0])) && page.truth.is_partitioned()
    }),
    ("{}: no side has a quorum, so nothing commits", |page, it| {
        is_class(page, it[0]) && !page.truth.all().iter().any(|node| page.truth.reaches_majority(node))
    }),
    ("{}: the majority goes on, the minority waits", |page, it| {
        is_class(page, it[0]) && page.truth.all().iter().any(|node| page.truth.reaches_majority(node))
    }),
    ("The network is split into {} partitions", |page, it| {
        let (of_all, of_running) = (page.truth.groups(page.truth.all()).len(), sides(page).len());
        count(it[0]).is_some_and(|said| said == of_all || said == of_running)
    }),
    ("{} partitions acknowledge different writes", |page, it| count(it[0]) <= Some(sides(page).len())),
    ("{} nodes, all connected", |page, it| {
        count(it[0]) == Some(page.truth.running().len()) && page.truth.cut_links() == 0
    }),
];

pub(super) const RIVALS: &[Rule] = &[
    ("The majority has elected {}", |page, it| node(it[0]).is_some_and(|new| page.truth.leads_in(new).is_some())),
    ("Unlike in split brain, {} can’t acknowledge a write, so no acknowledged write is lost", |page, it| {
        node(it[0]).is_some_and(|old| page.truth.is_superseded(old))
    }),
    ("Two {}: {} doesn’t know it was replaced", |page, it| {
        node(it[1]).is_some_and(|old| page.truth.is_superseded(old))
    }),
    ("{} has taken over in {} {}, but {} still takes writes", |page, it| {
        let term = node(it[0]).and_then(|new| page.truth.leads_in(new));
        term == it[2].parse().ok() && node(it[3]).is_some_and(|old| page.truth.is_superseded(old))
    }),
    ("{} goes on alone", |page, it| {
        node(it[0]).is_some_and(|it| page.truth.leads_in(it).is_some() && !page.truth.reaches_majority(it))
    }),
];

/// The one node that a text names.
fn node(text: &str) -> Option<NodeId> {
    nodes(text).iter().next()
}

/// The groups of running nodes that reach each other.
fn sides(page: &Page<'_>) -> Vec<NodeSet> {
    page.truth.groups(page.truth.running())
}

/// Whether the first of two numbers is the least majority of the second, which is the number of nodes.
fn is_majority(page: &Page<'_>, numbers: &[&str]) -> bool {
    let all = page.truth.all().len();
    (count(numbers[0]), count(numbers[1])) == (Some(all / 2 + 1), Some(all))
}

/// Whether the settings make a read, a write or a write-back wait for that many nodes. A primary's rules are too varied to say.
fn is_quorum(page: &Page<'_>, request: &str, needed: &str) -> bool {
    let system = &page.playback.session().scenario().system;
    match system {
        System::Leaderless(config) => {
            count(needed) == Some(usize::from(if request.starts_with("write") { config.w } else { config.r }))
        }
        _ => system.as_raft().is_none() || count(needed) == Some(page.truth.all().len() / 2 + 1),
    }
}

fn is_class(page: &Page<'_>, name: &str) -> bool {
    let scenario = page.playback.session().scenario();
    scenario.system.class(scenario.world.nodes).is_some_and(|class| class.to_string() == name)
}
