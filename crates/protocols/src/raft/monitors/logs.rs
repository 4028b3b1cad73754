//! Checks leader append-only, log matching, and that no log holds later entries of a leader's term than the leader's
//! own log.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::NodeId;

use super::input::{MonitorInput, NodeSummary};
use super::terms::LogTerms;
use crate::raft::node::log::LogEnd;
use crate::raft::node::{Command, Entry, Index, Log, Term};

const LEADER_APPEND_ONLY: Invariant = Invariant::LeaderAppendOnly;
const LOG_MATCHING: Invariant = Invariant::LogMatching;
const ELECTION_AND_COMMIT_RULES: Invariant = Invariant::ElectionAndCommitRules;

/// Checks leader append-only and log matching, using the logs at the last check and every entry that was ever in one.
#[derive(Clone, Debug, Default)]
pub(super) struct LogMonitor {
    mirrors: Vec<LogMirror>,
    entries: EntryRegistry,
    /// Whether terms decrease along some log. Only a broken rule or disk can cause that.
    is_out_of_order: bool,
}

/// The monitor's view of one node's log, for detecting what each event changed.
#[derive(Clone, Debug, Default)]
struct LogMirror {
    terms: LogTerms,
    /// The last event left the log unchanged up to this index.
    unchanged_through: Index,
    /// The log's last index before the last event.
    previous_last: Index,
}

impl LogMirror {
    /// Records that the last event left the log as it was.
    fn mark_unchanged(&mut self) {
        self.previous_last = self.terms.last_index();
        self.unchanged_through = self.previous_last;
    }
}

/// Every entry that was ever seen in a log, by index and term, with the term of its predecessor.
#[derive(Clone, Debug, Default)]
struct EntryRegistry {
    by_index: Vec<Vec<KnownEntry>>,
}

/// A log entry as it was first seen on any node, with the term of its predecessor, for checking log matching.
#[derive(Clone, Debug)]
struct KnownEntry {
    term: Term,
    previous: Term,
    command: Command,
    /// The node where it was first seen.
    node: NodeId,
}

impl LogMonitor {
    /// Checks changed logs for leader append-only and log matching, and that none is ahead of a leader in that leader's
    /// term.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        self.mirrors.resize_with(input.after.len(), LogMirror::default);
        for (node, was, is) in input.nodes() {
            if is.is_same_process(was) && (is.base, is.end) == (was.base, was.end) {
                // By log matching, a log with the same first and last entry as before is unchanged.
                self.mirrors[node.slot()].mark_unchanged();
            } else if let Some(raft) = input.raft(node) {
                self.check_log(node, (was, is), raft.log(), report);
            }
        }
        for (node, was, is) in input.nodes().filter(|(_, _, is)| is.is_running()) {
            let mirror = &self.mirrors[node.slot()];
            if is.became_leader(was) || (is.is_leader() && mirror.unchanged_through < mirror.previous_last) {
                self.check_own_term(node, is, input, report);
            } else if mirror.unchanged_through < mirror.terms.last_index() || !is.is_same_process(was) {
                self.check_against_leaders(node, !is.is_same_process(was), input, report);
            }
        }
    }

    /// The index up to which the last event left a node's log unchanged.
    pub(super) fn unchanged_through(&self, node: NodeId) -> Index {
        self.mirrors[node.slot()].unchanged_through
    }

    /// Whether the last event removed or replaced entries of a node's log.
    pub(super) fn has_dropped(&self, node: NodeId) -> bool {
        let mirror = &self.mirrors[node.slot()];
        mirror.unchanged_through < mirror.previous_last
    }

    /// Checks a changed log: its new entries satisfy log matching, and a leader has dropped none. `was` and `is` are
    /// the node's state before and after the event.
    fn check_log(
        &mut self,
        node: NodeId,
        (was, is): (&NodeSummary, &NodeSummary),
        log: &Log,
        report: &mut ViolationLog,
    ) {
        let mirror = &mut self.mirrors[node.slot()];
        mirror.previous_last = mirror.terms.last_index();
        mirror.unchanged_through = mirror.terms.update(log);
        let (kept, length) = (mirror.unchanged_through, mirror.previous_last);
        for index in kept.0 + 1..=log.last_index().0 {
            self.check_log_matching(node, Index(index), log, report);
        }
        // Winning an election changes no log, so a leader that was elected in this event must have kept its log too.
        let must_keep = is.is_leader() && is.is_same_process(was);
        report.require(!must_keep || kept >= length, LEADER_APPEND_ONLY, || {
            format!(
                "{node} leads term {} and has dropped or changed entries {} to {length} of its log",
                is.term,
                kept.next()
            )
        });
    }

    /// Checks that the entry at `index` has the same command and preceding term as any seen before with that index and
    /// term.
    fn check_log_matching(&mut self, node: NodeId, index: Index, log: &Log, report: &mut ViolationLog) {
        let Some(entry) = log.get(index) else { return };
        let previous = log.term_at(index.previous()).unwrap_or_default();
        self.is_out_of_order |= entry.term < previous;
        let known = self.entries.get_or_insert(node, index, previous, entry);
        report.require(known.previous == previous && known.command == entry.command, LOG_MATCHING, || {
            let what = if known.command == entry.command { "follow different entries" } else { "are different" };
            format!("entries {index} of term {} at {} and {node} {what}", entry.term, known.node)
        });
    }

    fn last_index_of_term(&self, node: NodeId, term: Term) -> Index {
        self.mirrors[node.slot()].terms.last_index_of_term(term, !self.is_out_of_order)
    }

    /// Checks that no log reaches further in the leader's term than the leader's own.
    fn check_own_term(&self, leader: NodeId, is: &NodeSummary, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        let own = self.last_index_of_term(leader, is.term);
        for (node, _, _) in input.nodes().filter(|(_, _, other)| other.is_running()) {
            let theirs = self.last_index_of_term(node, is.term);
            report.require(theirs <= own, ELECTION_AND_COMMIT_RULES, || {
                describe_ahead_of_leader(leader, is.term, own, node, theirs)
            });
        }
    }

    /// Checks that a changed log does not reach further in any current leader's term than that leader's own. Covers the
    /// new entries, or all of them after a restart.
    fn check_against_leaders(
        &self,
        node: NodeId,
        has_restarted: bool,
        input: &MonitorInput<'_>,
        report: &mut ViolationLog,
    ) {
        let mirror = &self.mirrors[node.slot()];
        for (leader, is) in input.leaders().filter(|(leader, _)| *leader != node) {
            let theirs = mirror.terms.last_index_of_term(is.term, !self.is_out_of_order);
            if has_restarted || theirs > mirror.unchanged_through {
                let own = self.last_index_of_term(leader, is.term);
                report.require(theirs <= own, ELECTION_AND_COMMIT_RULES, || {
                    describe_ahead_of_leader(leader, is.term, own, node, theirs)
                });
            }
        }
    }

    /// The entries from `first` on that a snapshot up to `last` covers, oldest first; none for those that were never seen in a
    /// log. By log matching, they are the ones that lead to the snapshot's last entry.
    pub(super) fn entries_leading_to(&self, last: LogEnd, first: Index) -> Vec<Option<Entry>> {
        let mut found = Vec::new();
        let mut term = Some(last.term);
        for index in (first.0..=last.index.0).rev() {
            let known = term.and_then(|term| self.entries.find(Index(index), term));
            found.push(known.map(|known| Entry { term: known.term, command: known.command.clone() }));
            term = known.map(|known| known.previous);
        }
        found.reverse();
        found
    }
}

impl EntryRegistry {
    fn find(&self, index: Index, term: Term) -> Option<&KnownEntry> {
        self.by_index.get(index.0.checked_sub(1)? as usize)?.iter().find(|known| known.term == term)
    }

    /// The known entry of this index and term. Records it if it is new.
    fn get_or_insert(&mut self, node: NodeId, index: Index, previous: Term, entry: &Entry) -> &KnownEntry {
        let slot = index.0 as usize - 1;
        if self.by_index.len() <= slot {
            self.by_index.resize_with(slot + 1, Vec::new);
        }
        let known = &mut self.by_index[slot];
        let at = known.iter().position(|known| known.term == entry.term).unwrap_or_else(|| {
            known.push(KnownEntry { term: entry.term, previous, command: entry.command.clone(), node });
            known.len() - 1
        });
        &known[at]
    }
}

/// The violation message for `node` holding entries of the leader's term up to `theirs`, beyond the leader's `own` last
/// one.
fn describe_ahead_of_leader(leader: NodeId, term: Term, own: Index, node: NodeId, theirs: Index) -> String {
    format!("{leader} leads term {term} and holds its entries up to index {own}, {node} up to index {theirs}")
}
