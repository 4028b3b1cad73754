//! The inspector's sheet for a leaderless replica: its data, hints and merges, the requests that it coordinates, and the nodes it
//! suspects.

use std::collections::BTreeSet;

use netsplit_protocols::leaderless::node::{
    ANTI_ENTROPY_TIMER, CATCH_UP_TIMER, COMPACTION_TIMER, CatchingUp, DEADLINE_TIMER, GOSSIP_TIMER, HANDOFF_TIMER,
    Leaderless, Phase, Versions, Written,
};
use netsplit_sim::base::{NodeId, NodeSet, TimerId};
use netsplit_sim::data::{Dotted, Wire};
use netsplit_sim::sim::NodeSlot;

use super::words::way_word;
use crate::chronicle::OperationBar;
use crate::describe::{asked, list, merge};
use crate::inspector::scene::Scene;
use crate::inspector::{Group, Piece, Sheet, Table, Target, machine};
use crate::stage::{clock_line, how_read};

/// The timers of a replica.
const TIMERS: [TimerId; 6] =
    [DEADLINE_TIMER, CATCH_UP_TIMER, HANDOFF_TIMER, ANTI_ENTROPY_TIMER, COMPACTION_TIMER, GOSSIP_TIMER];

/// The most versions that are listed.
const KEYS: usize = 40;

/// The most merges that are listed, out of the last `REACH` merges of all nodes.
const MERGES: usize = 6;
const REACH: usize = 2_000;

pub(super) fn sheet(scene: &Scene<'_, Leaderless>, node: NodeId) -> Option<Sheet> {
    let slot = scene.world.node(node)?;
    let part = if slot.process().is_some() { "replica" } else { "down" };
    let mut sheet = Sheet::new(format!("{node}, {part}"));
    match slot.process() {
        Some(replica) => running(scene, slot, replica, &mut sheet),
        None => sheet.add(held("On its disk", slot.disk().durable().cells.iter())),
    }
    sheet.add(machine::timers(scene, slot, &TIMERS));
    sheet.add(machine::clocks(slot, scene.now));
    sheet.add(machine::disk(slot));
    sheet.add(machine::latest(scene, node));
    Some(sheet)
}

fn running(scene: &Scene<'_, Leaderless>, slot: &NodeSlot<Leaderless>, replica: &Leaderless, sheet: &mut Sheet) {
    let mut group = Group::new("Role");
    group.text("process", machine::status(slot.status()));
    let config = replica.config();
    group.text("quorums", format!("N {}, R {}, W {}", config.n, config.r, config.w));
    let all: NodeSet = replica.ring().places().iter().map(|(_, node)| *node).collect();
    let dead = all.difference(replica.alive());
    let words = if dead.is_empty() { "nobody".to_owned() } else { list(dead.iter()) };
    group.text("considers dead", words);
    if let Some(it) = replica.catching_up() {
        group.text("catching up", catching_up(replica, it));
    }
    sheet.add(group);
    sheet.add(requests(scene, replica));
    sheet.add(merges(scene, replica.id()));
    sheet.add(held("Holds", replica.cells()));
    if replica.config().causal {
        sheet.add(held(
            "Holds back until everything it depends on is here",
            replica.held_back().map(|(_, key, it)| (key, it)),
        ));
    }
    sheet.add(hints(replica));
    sheet.add(trees(replica));
}

/// Why a replica whose disk was erased does not answer yet, or not every request.
fn catching_up(replica: &Leaderless, it: &CatchingUp) -> String {
    let heard = if it.heard().is_empty() { "nobody yet".to_owned() } else { list(it.heard().iter()) };
    if !replica.is_silent() {
        return format!(
            "its disk was erased. It answers again, and has heard from {heard}. Until it has heard from all others, it \
             neither counts nor names anything itself"
        );
    }
    let config = replica.config();
    let need = config.n + 1 - config.w.min(config.n);
    format!(
        "its disk was erased, and with it writes that it had acknowledged. It answers nobody until it has copied \
         everything from {need} of a key's other replicas (N-W+1), or from all of them if fewer have kept their disks. \
         It has heard from {heard}"
    )
}

fn requests(scene: &Scene<'_, Leaderless>, replica: &Leaderless) -> Group {
    let mut group = Group::new("Requests it handles");
    for open in replica.coordinations().filter(|open| !open.is_answered) {
        let (have, need, what) = match &open.phase {
            Phase::Write { acked, need, .. } => (acked.len(), *need, "acknowledgements of a write"),
            Phase::Read { replies, need, write: None, .. } => (replies.len(), *need, "replies to a read"),
            Phase::Read { replies, need, .. } => (replies.len(), *need, "replies about what a write must replace"),
            Phase::WriteBack { holders, need, .. } => (holders.len(), *need, "copies of what a read will return"),
            Phase::Behind { .. } => {
                let whose = scene.names().client(open.request.client);
                group.text(open.key.to_string(), format!("waits for what {whose} has seen elsewhere"));
                continue;
            }
            Phase::Forwarded { to, .. } => {
                group.text(open.key.to_string(), format!("handed to {to}"));
                continue;
            }
        };
        let whose = scene.names().client(open.request.client);
        let missing = list(open.waits_for().iter());
        let words = format!("has {have} of {need} {what} for {whose}, waits for {missing}");
        group.text(open.key.to_string(), words);
    }
    group
}

/// The results of merges at this replica, the latest first.
fn merges(scene: &Scene<'_, Leaderless>, node: NodeId) -> Group {
    let mut group = Group::new("Versions received, and what happened to them");
    let all = scene.chronicle.merges();
    let passed = &all[..all.partition_point(|merge| scene.has(merge.when.record))];
    for it in passed.iter().rev().take(REACH).filter(|it| it.node == node).take(MERGES) {
        let mut value = vec![Piece::Moment(it.when.at)];
        if it.from == node {
            value.push(Piece::Text(format!(" {}, written here", it.key)));
        } else {
            value.push(Piece::Text(format!(" {} from ", it.key)));
            value.push(scene.endpoint(it.from.into()));
            value.push(Piece::Text(format!(", {}", way_word(it.way))));
        }
        value.push(Piece::Text(format!(": {}.", merge::merge(&it.notes).join("; "))));
        let is_told = |bar: &&OperationBar| bar.ended.as_ref().is_some_and(|(stamp, _)| scene.has(stamp.record));
        let undone = it.undoes.iter().filter_map(|op| scene.chronicle.operation(*op));
        for bar in undone.filter(|bar| bar.is_acknowledged()).filter(is_told) {
            value.push(Piece::Text(" Lost: ".to_owned()));
            let whose = format!("{} {}", scene.names().client(bar.client), asked(&bar.operation));
            value.push(Piece::Mention(whose, Target::Operation(bar.op)));
            value.push(Piece::Text(", although it was confirmed.".to_owned()));
        }
        group.row("", value);
    }
    group
}

fn held<'a>(
    title: &'static str,
    cells: impl Iterator<Item = (&'a netsplit_sim::protocol::Key, &'a Versions)>,
) -> Group {
    let mut group = Group::new(title);
    let (mut rows, mut read): (Vec<Vec<String>>, BTreeSet<&str>) = Default::default();
    for (key, versions) in cells {
        read.extend(how_read(versions));
        // The size in a message, and so the cost of a repair: all versions together with their clocks.
        let bytes = versions.wire_size();
        for (at, (value, clock)) in lines(versions).into_iter().enumerate() {
            let bytes = if at == 0 { bytes.to_string() } else { String::new() };
            rows.push(vec![key.to_string(), value, clock, bytes]);
        }
    }
    let left_out = rows.len().saturating_sub(KEYS) as u64;
    rows.truncate(KEYS);
    read.into_iter().for_each(|words| group.text("", words));
    group.table = Some(Table { head: vec!["key", "value", "written", "bytes"], rows, left_out });
    group
}

/// Each version with its clock or timestamp.
fn lines(versions: &Versions) -> Vec<(String, String)> {
    match versions {
        Versions::Lww(register) => {
            let line = |it: &netsplit_sim::data::Stamped<netsplit_protocols::leaderless::node::Content>| {
                let when = match it.stamp.wall.0 {
                    i64::MIN => "before the run".to_owned(),
                    wall => format!("{}.{:03} ms by {}", wall / 1_000, (wall % 1_000).abs(), it.stamp.writer),
                };
                (it.value.to_string(), when)
            };
            register.newest().map(line).into_iter().collect()
        }
        Versions::Siblings(siblings) => {
            let line = |it: &Dotted<Written>| (it.value.content.to_string(), clock_line(it));
            siblings.versions().iter().map(line).collect()
        }
        Versions::ServerVectors(siblings) => {
            siblings.versions().map(|(clock, it)| (it.content.to_string(), clock.to_string())).collect()
        }
        Versions::Text(text) => {
            let (all, deleted) = text.letters().counts();
            let letters = format!("{} letters, {deleted} of {all} deleted; seen: {}", all - deleted, text.seen());
            let start = text.letters().start(EXCERPT);
            let more = if (start.chars().count() as u64) < text.letters().len() { "…" } else { "" };
            vec![(format!("{start:?}{more}"), letters)]
        }
        Versions::Resting(resting) => {
            let keys: Vec<_> = resting.past.iter().map(|(key, _)| key).collect();
            let rests = if keys.is_empty() { String::new() } else { format!("; rests on {}", list(keys)) };
            let line = |(value, clock): (String, String)| (value, format!("{clock}{rests}"));
            lines(&resting.versions).into_iter().map(line).collect()
        }
        Versions::Counter(_) | Versions::Set(_) | Versions::TwoPhaseSet(_) | Versions::LwwSet(_) => {
            versions.contents().iter().map(|content| (content.to_string(), String::new())).collect()
        }
    }
}

/// The most letters of a text that are shown.
const EXCERPT: usize = 120;

fn hints(replica: &Leaderless) -> Group {
    let mut group = Group::new("Keeps for others");
    for (home, key, _) in replica.hints() {
        group.text(home.to_string(), format!("what it holds of {key}"));
    }
    group
}

fn trees(replica: &Leaderless) -> Group {
    let mut group = Group::new("Tree roots");
    let all: NodeSet = replica.ring().places().iter().map(|(_, node)| *node).collect();
    for other in all.without(replica.id()).iter() {
        if let Some(tree) = replica.tree(other) {
            group.text(format!("shared with {other}"), format!("{:016x}", tree.root()));
        }
    }
    group
}
