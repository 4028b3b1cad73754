//! Checks leader append-only, log matching, leader completeness, state machine safety, the durability of committed
//! entries, the commit rule and match indexes.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::NodeSet;
use netsplit_sim::sim::Kind;

use super::{NaiveMonitors, NodeCapture, is_majority};
use crate::raft::node::{Index, Log, Raft, RaftRole, Term};

impl NaiveMonitors {
    /// Checks log matching, equal snapshots, the durability of committed entries, and every node's and leader's
    /// indexes.
    pub(super) fn check_logs(&self, report: &mut ViolationLog) {
        for (at, a) in self.logs.iter().enumerate() {
            report.require(self.logs[..at].iter().all(|b| logs_match(a, b)), Invariant::LogMatching, String::new);
        }
        for (at, a) in self.snapshots.iter().enumerate() {
            let same = |b: &&std::sync::Arc<crate::raft::node::Snapshot>| {
                a.last.index != b.last.index || a.store.iter().eq(b.store.iter())
            };
            report.require(self.snapshots[..at].iter().all(|b| same(&b)), Invariant::StateMachineSafety, String::new);
        }
        self.check_durability(report);
        for (was, is) in self.nodes_with_previous() {
            let Some(raft) = &is.process else { continue };
            self.check_indexes(was, is, raft, report);
            if is.is_leader() {
                self.check_leader(was, raft, report);
                self.check_followers(raft, report);
            }
        }
    }

    /// How many of the committed entries, from the first on, `log` holds or covers by a snapshot.
    fn committed_prefix_len(&self, log: &Log) -> u64 {
        (1..=self.committed.len() as u64).take_while(|at| self.is_held(log, Index(*at))).count() as u64
    }

    /// Checks that no committed entry is missing from the disks of a majority of the voters.
    fn check_durability(&self, report: &mut ViolationLog) {
        let voters = self.committed_configuration().voters;
        let captures = &self.now().nodes;
        let held = |capture: &NodeCapture| self.committed_prefix_len(&capture.disk.log);
        let held = |capture: &NodeCapture| if capture.is_erased() { u64::MAX } else { held(capture) };
        let holders: Vec<_> = captures.iter().map(|capture| (capture.node, held(capture))).collect();
        for at in 1..=self.committed.len() as u64 {
            let with: NodeSet = holders.iter().filter(|(_, held)| *held >= at).map(|(node, _)| *node).collect();
            let without = voters.difference(with);
            let is_lost = !without.is_empty() && is_majority(without, voters);
            report.require(!is_lost, Invariant::CommittedNeverLost, String::new);
        }
    }

    /// Checks a node's commit and applied indexes against its log and its previous state `was`, and that a leader
    /// commits only durable entries of its own term.
    fn check_indexes(&self, was: Option<&NodeCapture>, is: &NodeCapture, raft: &Raft, report: &mut ViolationLog) {
        const COMMITTED_NEVER_LOST: Invariant = Invariant::CommittedNeverLost;
        let (commit, applied) = (raft.commit_index(), raft.applied_index());
        report.require(commit <= raft.log().last_index() && applied <= commit, COMMITTED_NEVER_LOST, String::new);
        let Some(before) = was.and_then(|was| was.process.as_ref()) else {
            let now = self.now().moment.events;
            let has_started = self.new_records().iter().any(|record| {
                record.moment.events == now && matches!(record.kind, Kind::Started { node, .. } if node == is.node)
            });
            let as_disk = (raft.term(), raft.voted_for()) == (is.disk.term, is.disk.voted_for)
                && raft.log().end() == is.disk.log.end()
                && raft.log().base() == is.disk.log.base();
            return report.require(!has_started || as_disk, COMMITTED_NEVER_LOST, String::new);
        };
        report.require(
            commit >= before.commit_index() && applied >= before.applied_index(),
            COMMITTED_NEVER_LOST,
            String::new,
        );
        let led = matches!(before.role(), RaftRole::Leader(_)) && before.term() == raft.term();
        if commit > before.commit_index() && (is.is_leader() || led) {
            let is_own = raft.log().term_at(commit) == Some(raft.term());
            report.require(is_own, Invariant::ElectionAndCommitRules, String::new);
            let index = commit.0.min(self.committed.len() as u64);
            let captures = self.now().nodes.iter();
            let holds =
                |capture: &&NodeCapture| self.committed_prefix_len(&capture.disk.log) >= index || capture.is_erased();
            let holders: NodeSet = captures.filter(holds).map(|capture| capture.node).collect();
            let is_durable = [raft, before].iter().any(|raft| is_majority(holders, raft.configuration().voters));
            let has_own = !raft.config().own_disk_first || self.committed_prefix_len(&is.disk.log) >= index;
            let is_one = !report.is_broken(Invariant::StateMachineSafety);
            report.require(is_durable && has_own || !is_one, Invariant::MatchIndex, String::new);
        }
    }

    /// Checks leader append-only against the previous state `was`, leader completeness, and that no log is ahead of the
    /// leader's in its term.
    fn check_leader(&self, was: Option<&NodeCapture>, raft: &Raft, report: &mut ViolationLog) {
        if let Some(before) = was.and_then(|was| was.process.as_ref()) {
            let kept = |index: Index, entry| index <= raft.log().base().index || raft.log().get(index) == Some(entry);
            let all = before.log().iter().all(|(index, entry)| kept(index, entry));
            report.require(all, Invariant::LeaderAppendOnly, String::new);
        }
        for at in 1..=self.committed.len() as u64 {
            let is_older = self.committed[at as usize - 1].in_term < raft.term();
            report.require(
                !is_older || self.is_held(raft.log(), Index(at)),
                Invariant::LeaderCompleteness,
                String::new,
            );
        }
        let own = last_index_of_term(raft.log(), raft.term());
        for other in self.now().nodes.iter().filter_map(|capture| capture.process.as_ref()) {
            let holds = last_index_of_term(other.log(), raft.term()) <= own;
            report.require(holds, Invariant::ElectionAndCommitRules, String::new);
        }
    }

    /// Checks that each follower's nextIndex is above its matchIndex, and that its disk holds the leader's log up to
    /// matchIndex.
    fn check_followers(&self, raft: &Raft, report: &mut ViolationLog) {
        let RaftRole::Leader(leadership) = raft.role() else { return };
        for (follower, progress) in leadership.followers() {
            report.require(progress.next > progress.matched, Invariant::MatchIndex, String::new);
            let Some(capture) = self.now().nodes.get(follower.slot()) else { continue };
            let term = capture.process.as_ref().map_or(capture.disk.term, Raft::term);
            let (own, theirs) = (raft.log(), &capture.disk.log);
            let agree = |index: Index| match (own.get(index), theirs.get(index)) {
                (Some(own), Some(theirs)) => own == theirs,
                _ => {
                    let committed = self.committed.get(index.0 as usize - 1).and_then(|entered| entered.term);
                    theirs.term_at(index).is_some_and(|term| Some(term) == own.term_at(index).or(committed))
                }
            };
            let holds = (theirs.base().index.0 + 1..=progress.matched.0).all(|at| agree(Index(at)));
            report.require(term != raft.term() || holds, Invariant::MatchIndex, String::new);
        }
    }
}

/// Log matching: if two logs hold an entry with the same index and term, they are identical up to it, as far back as
/// neither is compacted.
fn logs_match(a: &Log, b: &Log) -> bool {
    let from = a.base().index.max(b.base().index);
    let until = a.last_index().min(b.last_index());
    let meets = |index: &u64| a.term_at(Index(*index)) == b.term_at(Index(*index));
    let Some(meeting) = (from.0 + 1..=until.0).rev().find(meets) else { return true };
    let same = |index: u64| a.get(Index(index)) == b.get(Index(index));
    (from.0 + 1..=meeting).all(same) && a.term_at(from) == b.term_at(from)
}

/// The highest index with an entry of a term; the last entry of a snapshot counts.
fn last_index_of_term(log: &Log, term: Term) -> Index {
    let entries = log.iter().filter(|(_, entry)| entry.term == term).map(|(index, _)| index);
    let base = (log.base().term == term).then_some(log.base().index);
    entries.chain(base).max().unwrap_or_default()
}
