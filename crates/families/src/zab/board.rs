//! Zab's own picture: the phase that each node is in, what the earlier ones came to, and the zxids in its history.

use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{NodeSlot, World};
use netsplit_view::facts::SeenBy;
use netsplit_view::facts::phase_board::{EntryState, HistoryEntry, PhaseBoard, PhaseRow, VISIBLE_ENTRIES};

use super::follower::Following;
use super::history::{History, Index, Transaction};
use super::leader::{Leading, Phase};
use super::node::{State, Zab};

const PHASES: [&str; 4] = ["Election", "Discovery", "Synchronization", "Broadcast"];
const LEGEND: &str = "Each box is a transaction: a value above its zxid, which is epoch:counter. \
                      It is dashed until the node knows that it is committed.";
const HIGHEST_ID: &str = "highest id: see All settings";
const WAITING: &str = "waiting";

pub(super) fn phase_board(world: &World<Zab>, seen_by: SeenBy) -> PhaseBoard {
    let seen = || world.nodes().filter(|(id, _)| seen_by.can_see((*id).into()));
    let furthest = seen().filter_map(|(_, slot)| slot.process()).max_by_key(|node| node.committed);
    let members = seen().filter(|(id, _)| world.initial_members().contains(*id));
    let rows = members.map(|(id, slot)| slot.process().map_or_else(|| row_of_disk(id, slot, furthest), row_of_process));
    // Without the remark, an election that this node wins would contradict the rule that the highest id wins.
    let favourite = world.protocol().highest_id.filter(|id| usize::from(*id) < world.nodes().count());
    let rows = rows.map(|row| PhaseRow { remark: (favourite == Some(row.node.0)).then_some(HIGHEST_ID), ..row });
    PhaseBoard { phases: &PHASES, rows: rows.collect(), legend: LEGEND }
}

fn row_of_process(node: &Zab) -> PhaseRow {
    let vote = format!("vote {}", node.vote.leader);
    let (progress, adoption) = match &node.state {
        State::Looking(_) => (vec![vote], None),
        State::Following(it) => (follower_progress(vote, it), it.adoption.as_ref()),
        State::Leading(it) => (leader_progress(node, it), None),
    };
    let summary = match (adoption, &node.state) {
        (Some(adoption), _) => adoption.mode.name().to_owned(),
        // Beside the current epoch, "epoch 2" would look like a contradiction.
        (None, State::Leading(it)) if matches!(it.phase, Phase::StoringEpoch | Phase::Discovery) => {
            format!("new: {}", node.accepted_epoch)
        }
        (None, State::Following(it)) if it.accepted_epoch.is_some() => format!("new: {}", node.accepted_epoch),
        (None, _) => progress.last().cloned().unwrap_or_default(),
    };
    let mut entries = entries(&node.history, |index| index <= node.committed);
    // What it dropped stays in view until its history grows.
    if let Some(adoption) = adoption.filter(|it| it.last_index == node.history.last_index()) {
        let at = entries.len().saturating_sub((adoption.last_index - adoption.kept) as usize);
        entries.splice(at..at, adoption.truncated.iter().map(|it| entry(it, EntryState::Truncated)));
        entries.drain(..entries.len().saturating_sub(VISIBLE_ENTRIES));
    }
    PhaseRow {
        node: node.id,
        progress,
        summary,
        epoch: node.current_epoch.into(),
        awaits_start: false,
        remark: None,
        entries,
    }
}

/// A node that is down knows nothing, so its disk is judged by the node that has committed the most.
fn row_of_disk(node: NodeId, slot: &NodeSlot<Zab>, furthest: Option<&Zab>) -> PhaseRow {
    let disk = slot.disk().durable();
    let is_committed = |index| {
        furthest.is_some_and(|it| index <= it.committed && it.history.zxid_at(index) == disk.history.zxid_at(index))
    };
    let entries = entries(&disk.history, is_committed);
    PhaseRow {
        node,
        progress: Vec::new(),
        summary: String::new(),
        epoch: disk.current_epoch.into(),
        awaits_start: slot.incarnation() == 0,
        remark: None,
        entries,
    }
}

/// As in ZooKeeper, a follower's discovery ends with its ACKEPOCH, and its synchronization with UPTODATE.
fn follower_progress(vote: String, following: &Following) -> Vec<String> {
    let Some(epoch) = following.accepted_epoch else { return vec![vote, WAITING.to_owned()] };
    let mode = following.adoption.as_ref().map_or(WAITING, |it| it.mode.name());
    let mut progress = vec![vote, format!("epoch {epoch}"), mode.to_owned()];
    progress.extend(following.is_serving.then(|| "follower".to_owned()));
    progress
}

fn leader_progress(node: &Zab, leading: &Leading) -> Vec<String> {
    let (elected, epoch) = ("elected".to_owned(), format!("epoch {}", node.accepted_epoch));
    match leading.phase {
        Phase::Connecting => vec![elected, WAITING.to_owned()],
        Phase::StoringEpoch | Phase::Discovery => vec![elected, epoch],
        Phase::Synchronization => vec![elected, epoch, format!("{} of {}", leading.ready.len(), node.members.len())],
        Phase::Broadcast => vec![elected, epoch, "quorum".to_owned(), "leader".to_owned()],
    }
}

fn entry(transaction: &Transaction, state: EntryState) -> HistoryEntry {
    HistoryEntry::transaction(transaction.zxid.to_string(), &transaction.proposal.operation, state)
}

/// The end of a history. The snapshot of the initial data holds no transaction, and is left out.
fn entries(history: &History, is_committed: impl Fn(Index) -> bool) -> Vec<HistoryEntry> {
    let at = |index: Index| match history.get(index) {
        Some(it) => Some(entry(it, if is_committed(index) { EntryState::Committed } else { EntryState::Logged })),
        None => (index == history.snapshot.index).then(|| HistoryEntry::snapshot(history.snapshot.zxid.to_string())),
    };
    let last = history.last_index();
    (last.saturating_sub(VISIBLE_ENTRIES as Index) + 1..=last).filter_map(at).collect()
}
