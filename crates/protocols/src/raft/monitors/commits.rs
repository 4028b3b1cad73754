//! Checks what processes consider committed and replicated: commit and applied indexes, the commit rule, match indexes,
//! and the durability of committed entries.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::sim::Kind;

use super::committed::CommittedLog;
use super::disks::{DurabilityMonitor, is_erased};
use super::input::{MonitorInput, NodeSummary};
use crate::raft::node::{FollowerProgress, Index, Log, Raft, RaftRole, Term};

const LOG_MATCHING: Invariant = Invariant::LogMatching;
const STATE_MACHINE_SAFETY: Invariant = Invariant::StateMachineSafety;
const COMMITTED_NEVER_LOST: Invariant = Invariant::CommittedNeverLost;
const ELECTION_AND_COMMIT_RULES: Invariant = Invariant::ElectionAndCommitRules;
const MATCH_INDEX: Invariant = Invariant::MatchIndex;

/// Checks every running node's commit and applied indexes, and every leader's commits and match indexes.
pub(super) fn check(
    input: &MonitorInput<'_>,
    committed: &CommittedLog,
    disks: &DurabilityMonitor,
    report: &mut ViolationLog,
) {
    for (node, was, is) in input.nodes().filter(|(_, _, is)| is.is_running()) {
        check_indexes(node, was, is, report);
        if is.is_same_process(was) {
            check_commit_rule(node, was, is, input, report);
            check_is_durable(node, (was, is), input, (committed, disks), report);
        } else {
            check_start(node, is, input, report);
        }
        if let Some(raft) = input.raft(node).filter(|_| is.is_leader()) {
            check_followers(node, raft, input, committed, report);
        }
    }
}

/// Checks that applied index <= commit index <= last index, and that neither of the first two decreased from `was` to
/// `is`.
fn check_indexes(node: NodeId, was: &NodeSummary, is: &NodeSummary, report: &mut ViolationLog) {
    let (commit, applied, last) = (is.commit, is.applied, is.end.index);
    report.require(commit <= last, COMMITTED_NEVER_LOST, || {
        format!("{node} calls {commit} entries committed, but its log ends at {last}")
    });
    report.require(applied <= commit, COMMITTED_NEVER_LOST, || {
        format!("{node} has applied {applied} entries, but only {commit} are committed")
    });
    if is.is_same_process(was) {
        let (was_at, was_applied) = (was.commit, was.applied);
        report.require(commit >= was_at, COMMITTED_NEVER_LOST, || {
            format!("{node} took its commit index back from {was_at} to {commit}")
        });
        report.require(applied >= was_applied, COMMITTED_NEVER_LOST, || {
            format!("{node} took its applied index back from {was_applied} to {applied}")
        });
    }
}

/// Checks that a process that started in this event has the term, vote and log that its disk holds.
fn check_start(node: NodeId, is: &NodeSummary, input: &MonitorInput<'_>, report: &mut ViolationLog) {
    let now = input.world.now().events;
    let is_new = input.records.iter().any(|record| {
        record.moment.events == now && matches!(record.kind, Kind::Started { node: started, .. } if started == node)
    });
    let Some(slot) = input.world.node(node).filter(|_| is_new) else { return };
    let disk = slot.disk().durable();
    let holds =
        (is.term, is.vote) == (disk.term, disk.voted_for) && (is.base, is.end) == (disk.log.base(), disk.log.end());
    report.require(holds, COMMITTED_NEVER_LOST, || {
        format!(
            "{node} starts in term {} with a log of {} entries, its disk holds term {} and {}",
            is.term,
            is.end.index,
            disk.term,
            disk.log.last_index()
        )
    });
}

/// Whether a node has advanced its commit index as leader, by counting replicas. It may have stepped down in the same
/// event.
fn has_committed_as_leader(was: &NodeSummary, is: &NodeSummary) -> bool {
    is.commit > was.commit && (is.is_leader() || (was.is_leader() && was.term == is.term))
}

/// Checks that a leader advances its commit index only to an entry of its own term. `was` and `is` are its state before
/// and after the event.
fn check_commit_rule(
    node: NodeId,
    was: &NodeSummary,
    is: &NodeSummary,
    input: &MonitorInput<'_>,
    report: &mut ViolationLog,
) {
    let Some(raft) = input.raft(node).filter(|_| has_committed_as_leader(was, is)) else { return };
    let term = raft.log().term_at(is.commit);
    report.require(term == Some(is.term), ELECTION_AND_COMMIT_RULES, || {
        let of = term.map_or("no known term".to_owned(), |Term(term)| format!("term {term}"));
        format!("{node} leads term {} and commits entry {} of {of} by counting", is.term, is.commit)
    });
}

/// Checks that an entry which a leader commits is on the disks of a majority, and with `own_disk_first` on its own. The
/// configuration may have changed in the same event, after the leader counted, so a majority of either one will do. A
/// voter whose disk was erased after it acknowledged the entry counts while it is down, since it cannot vote for a
/// candidate that lacks the entry.
fn check_is_durable(
    node: NodeId,
    (was, is): (&NodeSummary, &NodeSummary),
    input: &MonitorInput<'_>,
    (committed, disks): (&CommittedLog, &DurabilityMonitor),
    report: &mut ViolationLog,
) {
    // If two different entries are committed at one index, no disk holds both. State machine safety reports that.
    if !has_committed_as_leader(was, is) || report.is_broken(STATE_MACHINE_SAFETY) {
        return;
    }
    let commit = is.commit.min(Index(committed.len() as u64));
    let voters = is.configuration.voters.union(was.configuration.voters);
    let is_lost = |voter: NodeId| input.world.node(voter).is_some_and(is_erased);
    let holders: NodeSet =
        voters.iter().filter(|voter| disks.committed_prefix(*voter) >= commit || is_lost(*voter)).collect();
    let is_durable = [was, is].into_iter().any(|summary| summary.configuration.quorum().is_reached_by(holders));
    report.require(is_durable, MATCH_INDEX, || {
        format!(
            "{node} commits entry {commit}, which is on the disks of {holders}, not on those of a majority of {}",
            is.configuration.voters
        )
    });
    let has_own = !input.config.own_disk_first || disks.committed_prefix(node) >= commit;
    report.require(has_own, MATCH_INDEX, || format!("{node} commits entry {commit}, which is not on its own disk"));
}

/// Checks that each follower's nextIndex is above its matchIndex, and that its disk holds the leader's log up to
/// matchIndex.
fn check_followers(
    leader: NodeId,
    raft: &Raft,
    input: &MonitorInput<'_>,
    committed: &CommittedLog,
    report: &mut ViolationLog,
) {
    let RaftRole::Leader(leadership) = raft.role() else { return };
    for (follower, progress) in leadership.followers() {
        let FollowerProgress { next, matched, .. } = *progress;
        report.require(next > matched, MATCH_INDEX, || {
            format!("{leader} counts {matched} entries as replicated to {follower}, but sends from {next} on")
        });
        let Some(slot) = input.world.node(*follower).filter(|_| matched.0 > 0) else { continue };
        let disk = slot.disk().durable();
        let term = slot.process().map_or(disk.term, Raft::term);
        // A follower in a newer term may overwrite entries that it acknowledged to an old leader.
        if term == raft.term()
            && !disk_matches_log(raft.log(), &disk.log, matched, committed, report.is_broken(LOG_MATCHING))
        {
            report.require(false, MATCH_INDEX, || {
                format!(
                    "{leader} counts entries up to {matched} as replicated to {follower}, whose disk does not hold \
                     them"
                )
            });
        }
    }
}

/// Whether a disk holds a leader's log up to an index. While log matching holds, it is enough to compare the entry at
/// that index; otherwise `compares_all` compares every entry.
fn disk_matches_log(log: &Log, disk: &Log, index: Index, committed: &CommittedLog, compares_all: bool) -> bool {
    let covered = disk.base().index;
    let same = |at: Index| match (log.get(at), disk.get(at)) {
        (Some(own), Some(theirs)) => own == theirs,
        // The leader has compacted this entry, so it is committed: take its term from the committed entries.
        _ => disk.term_at(at).is_some_and(|term| Some(term) == log.term_at(at).or_else(|| committed.term_at(at))),
    };
    let first = if compares_all { covered.next() } else { index };
    index <= covered || (first.0..=index.0).all(|at| same(Index(at)))
}
