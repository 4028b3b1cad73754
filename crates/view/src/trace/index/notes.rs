//! Indexes the notes in which nodes report their decisions, and derives logs, roles, terms, commits and lost entries
//! from them.

use std::sync::Arc;

use netsplit_sim::base::{NodeId, NodeSet, RequestId};

use super::indexer::Indexer;
use super::key_events::KeyEventKind;
use super::kinds::MessageKind;
use super::locks::{LockEvent, index_storage_note};
use super::logs::LogModel;
use super::spans::{
    Commit, LeadershipRole, LeadershipSpan, LogLoss, LostEntry, MembershipChange, MessageOutcome, TermChange,
    TracePoint, TracedCommand, TracedEntry,
};
use super::stranded::StrandedWrite;
use super::tables::Tables;
use super::{OutageKind, StoredSum};
use crate::trace::fact::{Fact, WaitFor, WhySteppedDown};

impl Indexer {
    /// Indexes a decision that a node reported in the trace (a note), such as an election, an append or a commit.
    pub(super) fn on_note(&mut self, node: NodeId, summary: Fact, when: TracePoint, tables: &mut Tables) {
        self.on_round_note(node, &summary, when, tables);
        match summary {
            Fact::Other
            | Fact::CommittedAhead { .. }
            | Fact::GroupAppended { .. }
            | Fact::GroupCommitted { .. }
            | Fact::GroupStepsDown { .. } => {}
            Fact::Stated(change) => self.on_log_change(node, change, when, tables),
            Fact::SnapshotSent { to } => self.on_snapshot_sent(node, to),
            Fact::Rejected | Fact::TooFewAlive { .. } | Fact::GaveUp { .. } => self.promote_to_foreground(when, tables),
            Fact::Campaigns { term, role } => self.on_campaign(node, term, role, when, tables),
            Fact::Elected { term, votes } => self.on_elected(node, term, votes, when, tables),
            Fact::StepsDown { term, why } => self.on_step_down(node, term, why, when, tables),
            Fact::Follows { term } => {
                self.observe_term(node, term, when, tables);
                self.promote_to_foreground(when, tables);
            }
            Fact::InTerm(term) => self.observe_term(node, term, when, tables),
            Fact::HeardTerm(term) => {
                let state = self.node(node);
                if !state.is_term_known || term > state.term {
                    self.observe_term(node, term, when, tables);
                }
            }
            Fact::Appended { index, term, request } => {
                self.on_leader_append(node, (index, term), request, tables);
                self.record_backup_sum(node, when, tables);
            }
            Fact::AppendedOwn { index, term, content } => {
                self.node(node).log.push(Arc::new(TracedEntry { index, term, content, request: None }));
            }
            Fact::Accepted { first, last } => self.on_follower_append(node, first, last, when, tables),
            Fact::Truncated { first } => self.on_truncated(node, first, when, tables),
            Fact::Appointed { term, leader } => self.on_appointed(node, term, leader == Some(node), when, tables),
            Fact::Committed { index } => self.on_committed(node, index, false, when, tables),
            Fact::Decided { index } => self.on_committed(node, index, true, when, tables),
            Fact::Skipped { index } => mark_skipped(node, index, when, tables),
            Fact::SnapshotTaken { index, term } => self.node(node).take_snapshot(index, term),
            Fact::SnapshotInstalled { index, term } => self.on_snapshot(node, (index, term), when, tables),
            Fact::Configured { index, voters, learners } => {
                self.on_configured(node, index, (voters, learners), when, tables)
            }
            Fact::LeaseEnded { client } => {
                tables.push_event(when, KeyEventKind::Lock(LockEvent::LeaseEnded { client }))
            }
            Fact::LeaseExpiredLocally { client } => {
                tables.push_event(when, KeyEventKind::Lock(LockEvent::ExpiredAtNode { node, client }))
            }
            Fact::Storage(note) => index_storage_note(note, when, tables),
            Fact::Clock(what) => {
                if what == super::ClockEvent::SelfShutdown {
                    self.end_leadership_span(node, when, tables);
                    self.faults.on_stopped(node, when, tables);
                    self.check_quorum(when, tables);
                }
                tables.push_event(when, KeyEventKind::Clock { node, what });
            }
            Fact::LearnerPromoted { learner } => {
                tables.push_event(when, KeyEventKind::LearnerPromoted { node, learner })
            }
            Fact::AdminRequestRejected { order, why } => {
                tables.push_event(when, KeyEventKind::AdminRequestRejected { node, order, why })
            }
        }
    }

    /// Replaces a follower's state with the snapshot that it has been sent.
    fn on_snapshot(&mut self, node: NodeId, (index, term): (u64, u64), when: TracePoint, tables: &mut Tables) {
        self.promote_to_foreground(when, tables);
        if let Some(sender) = self.current_sender(tables) {
            self.node(node).applied = self.node(sender).in_snapshot.clone();
        }
        self.node(node).take_snapshot(index, term);
        self.record_applied_sum(node, index, when, tables);
        self.track_forked_writes(when, tables);
    }

    /// Records that a leader or candidate became a follower in `term`, and adds a key event.
    fn on_step_down(&mut self, node: NodeId, term: u64, why: WhySteppedDown, when: TracePoint, tables: &mut Tables) {
        self.observe_term(node, term, when, tables);
        self.promote_to_foreground(when, tables);
        if let Some((was, was_term)) = self.end_leadership_span(node, when, tables) {
            let why = why.with_sender(self.current_sender(tables));
            tables.push_event(when, KeyEventKind::StepsDown { node, was, was_term, term, why });
            // After a wipe, entries of the same term can conflict without being truncated.
            if self.has_wiped_disk && was == LeadershipRole::Leader && self.has_leader() {
                self.find_stranded_writes(when, tables);
            }
        }
    }

    /// Records that a node was seen to be in `term`, and adds a term change to the index if that is new.
    pub(super) fn observe_term(&mut self, node: NodeId, term: u64, when: TracePoint, tables: &mut Tables) {
        let state = self.node(node);
        let is_new = if state.is_term_known { term > state.term } else { term != state.term };
        state.is_term_known = true;
        if is_new {
            state.term = term;
            tables.terms.push(TermChange { node, term, from: when });
        }
    }

    /// Marks the routine message being handled, such as a heartbeat, as foreground (prominently drawn) traffic, because
    /// it had an effect. Skips messages that were queued, since they arrived long before.
    fn promote_to_foreground(&self, when: TracePoint, tables: &mut Tables) {
        let Some(span) = self.current_input.message.and_then(|at| tables.messages.get_mut(at)) else { return };
        let is_direct = span.end.is_some_and(|end| end.how == MessageOutcome::Delivered);
        if is_direct && !span.is_sent_as_foreground && span.promoted_at.is_none() {
            span.promoted_at = Some(when);
        }
    }

    /// The node whose message is being handled.
    pub(super) fn current_sender(&self, tables: &Tables) -> Option<NodeId> {
        tables.messages.get(self.current_input.message?)?.from.node()
    }

    /// Records that a node became a candidate or pre-candidate for `term`, and adds a key event.
    fn on_campaign(&mut self, node: NodeId, term: u64, role: LeadershipRole, when: TracePoint, tables: &mut Tables) {
        // A pre-candidate campaigns for the term after its own.
        let own = if role == LeadershipRole::PreCandidate { term.saturating_sub(1) } else { term };
        self.observe_term(node, own, when, tables);
        let handled = self.current_input.message.and_then(|at| tables.messages.get(at));
        let is_transfer = handled.is_some_and(|span| span.kind == MessageKind::TimeoutNow);
        self.begin_leadership_span(node, term, role, when, tables);
        tables.push_event(when, KeyEventKind::Campaigns { node, term, role, is_transfer });
    }

    /// Starts a node's period as leader, candidate or pre-candidate in the index, ending its previous one.
    fn begin_leadership_span(
        &mut self,
        node: NodeId,
        term: u64,
        role: LeadershipRole,
        when: TracePoint,
        tables: &mut Tables,
    ) {
        self.end_leadership_span(node, when, tables);
        tables.leadership_spans.push(LeadershipSpan { node, term, role, from: when, until: None });
        self.node(node).leadership_span = Some(tables.leadership_spans.len() - 1);
    }

    /// Records an election win as a key event. If it is for the latest term, the leader's membership becomes the
    /// cluster's.
    fn on_elected(&mut self, node: NodeId, term: u64, votes: NodeSet, when: TracePoint, tables: &mut Tables) {
        self.begin_leadership_span(node, term, LeadershipRole::Leader, when, tables);
        let role_spans = self.nodes.iter().filter_map(|state| Some(tables.leadership_spans[state.leadership_span?]));
        let rival = role_spans.filter(|role_span| role_span.role == LeadershipRole::Leader && role_span.node != node);
        let rival = rival.map(|role_span| (role_span.term, role_span.node)).max().map(|(term, node)| (node, term));
        self.check_fork(node, when, tables);
        let state = self.node(node);
        let (voters, learners) = (state.voters, state.learners);
        tables.push_event(when, KeyEventKind::Elected { node, term, votes, voters: voters.len() as u8, rival });
        if term >= self.latest_term {
            (self.latest_term, self.latest_leader) = (term, Some(node));
            self.find_stranded_writes(when, tables);
            self.adopt_membership((voters, learners), when, tables);
        }
    }

    /// Records that a node has learned of a term in which it `leads` or doesn't, without an election.
    fn on_appointed(&mut self, node: NodeId, term: u64, leads: bool, when: TracePoint, tables: &mut Tables) {
        self.observe_term(node, term, when, tables);
        self.promote_to_foreground(when, tables);
        if leads {
            self.begin_leadership_span(node, term, LeadershipRole::Leader, when, tables);
        } else {
            self.end_leadership_span(node, when, tables);
        }
        if leads && term >= self.latest_term {
            (self.latest_term, self.latest_leader) = (term, Some(node));
        }
        if self.has_leader() {
            self.find_stranded_writes(when, tables);
        }
    }

    /// Makes these the cluster's current voters and learners, and rechecks whether a majority is reachable.
    fn adopt_membership(&mut self, (voters, learners): (NodeSet, NodeSet), when: TracePoint, tables: &mut Tables) {
        if (self.voters, self.learners) != (voters, learners) {
            (self.voters, self.learners) = (voters, learners);
            tables.memberships.push(MembershipChange { from: when, voters, learners });
        }
        self.check_quorum(when, tables);
    }

    /// Appends an entry to the leader's reconstructed log: the operation of the client's `request`, or else a no-op.
    fn on_leader_append(
        &mut self,
        node: NodeId,
        (index, term): (u64, u64),
        request: Option<RequestId>,
        tables: &Tables,
    ) {
        let operation =
            request.and_then(|request| tables.operation(request.op)).map(|op_span| op_span.operation.clone());
        let content = operation.map_or(TracedCommand::Noop, TracedCommand::Operation);
        self.node(node).log.push(Arc::new(TracedEntry { index, term, content, request }));
    }

    /// Copies the entries `first..=last` from the message being handled into the follower's reconstructed log.
    fn on_follower_append(&mut self, node: NodeId, first: u64, last: u64, when: TracePoint, tables: &mut Tables) {
        self.promote_to_foreground(when, tables);
        let message = self.current_input.message.and_then(|at| tables.messages.get(at)).map(|span| span.message);
        let Some(carried) = message.and_then(|message| self.entries_in_flight.remove(&message)) else { return };
        let log = &mut self.node(node).log;
        for entry in carried.iter().filter(|entry| (first..=last).contains(&entry.index)) {
            log.push(entry.clone());
        }
        let is_carried = |op| carried.iter().any(|entry| entry.request.is_some_and(|it| it.op == op));
        if self.has_wiped_disk && tables.stranded.iter().any(|write| is_carried(write.op)) {
            self.track_forked_writes(when, tables);
        }
        self.record_backup_sum(node, when, tables);
    }

    /// Drops the entries from index `first` on from a node's reconstructed log, and records them as lost.
    fn on_truncated(&mut self, node: NodeId, first: u64, when: TracePoint, tables: &mut Tables) {
        self.promote_to_foreground(when, tables);
        self.check_truncation(node, first, when, tables);
        let state = self.node(node);
        state.known_commit = state.known_commit.min(first.saturating_sub(1));
        let dropped = state.log.truncate(first);
        self.record_backup_sum(node, when, tables);
        self.record_dropped(node, dropped, when, tables);
    }

    /// Records the entries that a node has dropped from its log, if there are any.
    pub(super) fn record_dropped(
        &mut self,
        node: NodeId,
        dropped: Vec<Arc<TracedEntry>>,
        when: TracePoint,
        tables: &mut Tables,
    ) {
        let Some(first) = dropped.first() else { return };
        self.check_truncation(node, first.index, when, tables);
        let entries = dropped.into_iter().map(|entry| self.classify_lost_entry(entry, tables)).collect();
        tables.losses.push(LogLoss { by_crash: false, when, node, entries });
        tables.push_event(when, KeyEventKind::EntriesLost(tables.losses.len() - 1));
        // A copy on a node that is down would keep a write from counting as lost for as long as that lasts.
        let has_leader = self.has_leader();
        if has_leader
            && tables.outages.iter().rev().any(|it| it.until.is_none() && matches!(it.fault, OutageKind::Down(_)))
        {
            self.find_stranded_writes(when, tables);
        }
    }

    /// Records the log entries `taken` from a node by a crash or disk wipe. Such losses are normal, so they are
    /// recorded only if an acknowledged write is among them.
    pub(super) fn record_crash_loss(
        &mut self,
        node: NodeId,
        taken: Vec<Arc<TracedEntry>>,
        when: TracePoint,
        tables: &mut Tables,
    ) {
        let mut entries: Vec<LostEntry> =
            taken.into_iter().map(|entry| self.classify_lost_entry(entry, tables)).collect();
        // A message may still bring a wiped entry to a node that is then elected.
        for lost in entries.iter_mut().filter(|it| self.has_wiped_disk && it.is_lost_acked_write()) {
            let is_carried = self.entries_in_flight.values().any(|carried| carried.contains(&lost.entry));
            if let Some(op) = lost.entry.request.map(|it| it.op).filter(|_| is_carried) {
                lost.is_gone = false;
                if !tables.stranded.iter().any(|it| it.op == op && it.until.is_none()) {
                    tables.stranded.push(StrandedWrite { op, from: when, until: None, is_in_a_log: false });
                }
            }
        }
        if entries.iter().any(LostEntry::is_lost_acked_write) {
            tables.losses.push(LogLoss { by_crash: true, when, node, entries });
            tables.push_event(when, KeyEventKind::EntriesLost(tables.losses.len() - 1));
        }
    }

    /// Whether some node's log has a committed entry.
    pub(super) fn is_in_a_log(&self, commit: &Commit) -> bool {
        self.nodes.iter().any(|state| state.log.covers(commit.index, commit.term, commit.request))
    }

    /// Determines whether a dropped entry was acknowledged, and whether it survives in some log.
    fn classify_lost_entry(&self, entry: Arc<TracedEntry>, tables: &Tables) -> LostEntry {
        let op_span = entry.request.and_then(|request| tables.operation(request.op));
        let survives_as_retry = op_span.is_some_and(|op_span| {
            let Some(committed) = op_span.committed else { return false };
            let first = tables.commits.partition_point(|commit| commit.when < committed);
            let known = tables.commits[first..].iter().take_while(|commit| commit.when == committed);
            let mut own = known.filter(|commit| commit.request.is_some_and(|request| request.op == op_span.op));
            own.any(|commit| self.is_in_a_log(commit))
        });
        LostEntry {
            was_acknowledged: op_span.is_some_and(|it| it.is_acknowledged() && !it.operation.update.is_read()),
            is_gone: !self.nodes.iter().any(|state| state.log.covers(entry.index, entry.term, entry.request))
                && !survives_as_retry,
            entry,
        }
    }

    /// Records the entries up to `index` that are committed for the first time in the run, and adds a key event.
    /// With `decides`, the node does so without being the leader.
    fn on_committed(&mut self, node: NodeId, index: u64, decides: bool, when: TracePoint, tables: &mut Tables) {
        tables.commit_indexes.push((when, node, index));
        let is_leader = decides || self.node(node).leadership_span.is_some();
        self.note_commit(node, index, is_leader, tables);
        let state = self.node(node);
        state.applied.advance(&state.log, index);
        state.known_commit = index;
        self.record_applied_sum(node, index, when, tables);
        // A follower that is ahead of its leader has applied an entry too early. Backups report no commits.
        if !(is_leader || self.is_primary_backup) {
            return;
        }
        let log = self.node(node).log.clone();
        let known = self.committed.min(index);
        let again = (self.has_wiped_disk && !self.is_primary_backup).then(|| first_uncommitted(&log, known, tables));
        let first = again.flatten().unwrap_or(known + 1);
        if first > index {
            return;
        }
        self.check_fork(node, when, tables);
        self.committed = self.committed.max(index);
        let mut last_request = None;
        for index in first..=index {
            let Some(entry) = log.get(index) else { continue };
            let request = entry.request;
            tables.commits.push(Commit { when, node, index, term: entry.term, request, is_skipped: false });
            last_request = request;
            if let TracedCommand::Membership { voters, learners } = entry.content {
                tables.committed_members.push((when, voters.union(learners)));
            }
            if let Some(op_span) = request.and_then(|request| tables.operation_mut(request.op)) {
                op_span.committed = op_span.committed.or(Some(when));
            }
        }
        if is_leader {
            self.promote_to_foreground(when, tables);
        }
        let tally = self.waits.tally(node, WaitFor::Acks(index), Self::is_durable(&log, index));
        tables.push_event(when, KeyEventKind::Committed { node, first, last: index, request: last_request, tally });
    }

    /// Records whose sum a node holds, now that it has applied its log up to an index.
    pub(super) fn record_applied_sum(&mut self, node: NodeId, index: u64, when: TracePoint, tables: &mut Tables) {
        let state = self.node(node);
        let add = state.log.last_add_until(index);
        if std::mem::replace(&mut state.applied_add, add) != add {
            tables.stored_sums.push(StoredSum { when, node, add });
        }
    }

    /// Backups and asynchronous primaries report no commits, so their whole log counts.
    pub(super) fn record_backup_sum(&mut self, node: NodeId, when: TracePoint, tables: &mut Tables) {
        if self.is_primary_backup {
            self.record_applied_sum(node, u64::MAX, when, tables);
        }
    }

    /// Records that a node switched to the membership in log entry `index`. The latest leader's becomes the cluster's.
    fn on_configured(
        &mut self,
        node: NodeId,
        index: u64,
        (voters, learners): (NodeSet, NodeSet),
        when: TracePoint,
        tables: &mut Tables,
    ) {
        let state = self.node(node);
        (state.voters, state.learners) = (voters, learners);
        let leads = state
            .leadership_span
            .map(|at| tables.leadership_spans[at])
            .filter(|role_span| role_span.role == LeadershipRole::Leader);
        if leads.is_some() {
            // The leader's note about appending this entry came just before, and did not include its content.
            let amend = |entry: &TracedEntry| TracedEntry {
                content: TracedCommand::Membership { voters, learners },
                ..entry.clone()
            };
            state.log.amend(index, amend);
        }
        if leads.is_some_and(|role_span| role_span.term >= self.latest_term) {
            self.adopt_membership((voters, learners), when, tables);
        }
    }
}

/// The first of the requests at the end of a log, up to `last`, that have never been committed. After a wipe, a leader can
/// commit them at indexes where another has committed different entries.
fn first_uncommitted(log: &LogModel, last: u64, tables: &Tables) -> Option<u64> {
    let entries = (1..=last).rev().map_while(|index| log.get(index));
    let requests = entries.filter_map(|entry| Some((entry.index, tables.operation(entry.request?.op)?)));
    requests.take_while(|(_, request)| request.committed.is_none()).last().map(|(index, _)| index)
}

/// Marks a committed entry as having no effect. Only the node that commits it first counts, and it applies the entry in the
/// same step.
fn mark_skipped(node: NodeId, index: u64, when: TracePoint, tables: &mut Tables) {
    let first = tables.commits.iter_mut().rev().take_while(|it| it.when.at == when.at && it.node == node);
    first.filter(|it| it.index == index).for_each(|it| it.is_skipped = true);
}
