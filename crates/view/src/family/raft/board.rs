//! Raft servers on the board of terms and logs.

use netsplit_protocols::raft::node::{Command, ELECTION_TIMER, Index, Log, Raft, RaftRole};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{NodeSlot, World};

use super::stage::waits;
use crate::log_board::{Cell, ENTRIES, LogBoard, Row};
use crate::stage::nodes::{Counted, short_operation};
use crate::stage::{SeenBy, Tally};

pub(super) fn board(world: &World<Raft>, seen_by: SeenBy) -> LogBoard {
    let known = || world.nodes().filter(|(id, _)| seen_by.is_at((*id).into()));
    let longest = known().map(|(_, slot)| log(slot).last_index().0).max().unwrap_or(0);
    let first = longest.saturating_sub(ENTRIES) + 1;
    let leaders =
        known().filter_map(|(_, slot)| slot.process()).filter(|raft| matches!(raft.role(), RaftRole::Leader(_)));
    let leader = leaders.max_by_key(|raft| raft.term());
    let furthest = known().filter_map(|(_, slot)| slot.process()).max_by_key(|raft| raft.commit_index());
    LogBoard { first, rows: known().map(|(id, slot)| row(world, (id, slot), (leader, furthest), first)).collect() }
}

fn log(slot: &NodeSlot<Raft>) -> &Log {
    slot.process().map_or(&slot.disk().durable().log, Raft::log)
}

/// `furthest` is the server that knows of the most commits.
fn row(
    world: &World<Raft>,
    (node, slot): (NodeId, &NodeSlot<Raft>),
    (leader, furthest): (Option<&Raft>, Option<&Raft>),
    first: u64,
) -> Row {
    let (raft, disk) = (slot.process(), slot.disk().durable());
    let role = match raft.map(Raft::role) {
        None => "down",
        Some(RaftRole::Leader(_)) => "leader",
        Some(RaftRole::Candidate(_)) => "candidate",
        // It has only asked whether it could win: it has begun no term, and has no votes.
        Some(RaftRole::PreCandidate(_)) => "asks",
        Some(RaftRole::Follower { .. }) => "follower",
    };
    let cell = |index: u64| {
        let entry = log(slot).get(Index(index))?;
        let text =
            if let Command::Operation(it) = &entry.command { short_operation(&it.operation) } else { String::new() };
        let commits = |raft: &Raft| {
            index <= raft.commit_index().0 && raft.log().term_at(Index(index)).is_none_or(|term| term == entry.term)
        };
        Some(Cell { term: entry.term.0, text, is_committed: furthest.is_some_and(commits) })
    };
    // A server counts itself only once its own disk has answered.
    let counts = raft.and_then(|raft| waits(raft, node)).filter(|it| it.have > 0).and_then(
        |Tally { of, have, members, .. }| match of {
            Counted::Votes => Some(format!("{have} of {members} votes")),
            Counted::Copies => Some(format!("{have} of {members} copies")),
            Counted::PreVotes | Counted::Replies => None,
        },
    );
    let longest = world.protocol().election_timeout.max.0.max(1);
    let timer = slot.timer(ELECTION_TIMER).filter(|_| !matches!(role, "down" | "leader"));
    let left = |due: netsplit_sim::base::SimTime| due.0.saturating_sub(world.now().time.0);
    let progress = leader.and_then(|leader| match leader.role() {
        RaftRole::Leader(leadership) => leadership.followers().iter().find(|(other, _)| *other == node),
        _ => None,
    });
    Row {
        node,
        role,
        term: raft.map_or(disk.term, Raft::term).0,
        voted_for: raft.map_or(disk.voted_for, Raft::voted_for),
        patience: timer.map(|(_, due)| (left(due).saturating_mul(100) / longest).min(100) as u8),
        counts,
        log: (first..=log(slot).last_index().0).map(cell).collect(),
        progress: progress.map(|(_, progress)| (progress.next.0, progress.matched.0)),
    }
}
