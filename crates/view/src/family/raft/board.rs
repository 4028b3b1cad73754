//! Builds the panel that shows each Raft node's term, vote and log.

use netsplit_protocols::raft::node::{Command, ELECTION_TIMER, Index, Log, Raft, RaftRole};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{NodeSlot, World};

use super::stage::pending_quorum;
use crate::facts::log_board::{LogBoard, LogBoardEntry, LogBoardRole, LogBoardRow, VISIBLE_ENTRIES};
use crate::facts::{QuorumProgress, QuorumResponse, SeenBy};
use crate::text::values::short_operation;

/// Builds the panel that shows each Raft node's term, vote and latest log entries, from the viewpoint `seen_by`.
pub(super) fn log_board(world: &World<Raft>, seen_by: SeenBy) -> LogBoard {
    let known = || world.nodes().filter(|(id, _)| seen_by.can_see((*id).into()));
    let longest = known().map(|(_, slot)| current_log(slot).last_index().0).max().unwrap_or(0);
    // Entries that every node has in its snapshot, such as the initial data, would be an empty column.
    let compacted = known().map(|(_, slot)| current_log(slot).base().index.0).min().unwrap_or(0);
    let first = longest.saturating_sub(VISIBLE_ENTRIES).max(compacted) + 1;
    let leaders =
        known().filter_map(|(_, slot)| slot.process()).filter(|raft| matches!(raft.role(), RaftRole::Leader(_)));
    let leader = leaders.max_by_key(|raft| raft.term());
    let furthest = known().filter_map(|(_, slot)| slot.process()).max_by_key(|raft| raft.commit_index());
    LogBoard {
        first_index: first,
        rows: known().map(|(id, slot)| node_row(world, (id, slot), (leader, furthest), first)).collect(),
    }
}

/// A node's log: from memory while it runs, otherwise from its disk.
fn current_log(slot: &NodeSlot<Raft>) -> &Log {
    slot.process().map_or(&slot.disk().durable().log, Raft::log)
}

/// Builds one node's row of the Raft log panel, from log index `first` on. `furthest` is the node with the highest
/// commit index.
fn node_row(
    world: &World<Raft>,
    (node, slot): (NodeId, &NodeSlot<Raft>),
    (leader, furthest): (Option<&Raft>, Option<&Raft>),
    first: u64,
) -> LogBoardRow {
    let (raft, disk) = (slot.process(), slot.disk().durable());
    let role = match raft.map(Raft::role) {
        None => LogBoardRole::Down,
        Some(RaftRole::Leader(_)) => LogBoardRole::Leader,
        Some(RaftRole::Candidate(_)) => LogBoardRole::Candidate,
        Some(RaftRole::PreCandidate(_)) => LogBoardRole::PreCandidate,
        Some(RaftRole::Follower { .. }) => LogBoardRole::Follower,
    };
    let cell = |index: u64| {
        let entry = current_log(slot).get(Index(index))?;
        let text = match &entry.command {
            Command::Operation(it) => short_operation(&it.operation),
            Command::Configure(_) => "cfg".to_owned(),
            _ => String::new(),
        };
        let commits = |raft: &Raft| {
            index <= raft.commit_index().0 && raft.log().term_at(Index(index)).is_none_or(|term| term == entry.term)
        };
        // A node that is down knows nothing, so its disk is judged by what the others know.
        Some(LogBoardEntry { term: entry.term.0, text, is_committed: raft.or(furthest).is_some_and(commits) })
    };
    // A node counts itself only after its own disk write has completed.
    let counts = raft.and_then(|raft| pending_quorum(raft, node)).filter(|it| it.received > 0).and_then(
        |QuorumProgress { counted: of, received: have, members, .. }| match of {
            QuorumResponse::Votes => Some(format!("{have} of {members} votes")),
            QuorumResponse::Stored => Some(format!("{have} of {members} acks")),
            QuorumResponse::PreVotes | QuorumResponse::Promises | QuorumResponse::Replies => None,
        },
    );
    let longest = world.protocol().election_timeout.max.0.max(1);
    let timer = slot.timer(ELECTION_TIMER).filter(|_| !matches!(role, LogBoardRole::Down | LogBoardRole::Leader));
    let left = |due: netsplit_sim::base::SimTime| due.0.saturating_sub(world.now().time.0);
    let progress = leader.and_then(|leader| match leader.role() {
        RaftRole::Leader(leadership) => leadership.followers().iter().find(|(other, _)| *other == node),
        _ => None,
    });
    LogBoardRow {
        node,
        role,
        term: raft.map_or(disk.term, Raft::term).0,
        voted_for: raft.map_or(disk.voted_for, Raft::voted_for),
        timeout_percent: timer.map(|(_, due)| (left(due).saturating_mul(100) / longest).min(100) as u8),
        quorum_progress: counts,
        log: (first..=current_log(slot).last_index().0).map(cell).collect(),
        progress: progress.map(|(_, progress)| (progress.next.0, progress.matched.0)),
    }
}
