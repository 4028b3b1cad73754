//! Processes trace records in order and fills the index's tables. Nodes' notes are handled in `notes`, and messages in
//! `messages`.

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_session::lesson::{Quorums, current_sites};
use netsplit_sim::base::{
    ClientId, Endpoint, NodeId, NodeSet, OpId, PersistToken, RecordId, RequestId, SharedMap, SharedVec, SimTime,
};
use netsplit_sim::protocol::{Operation, Protocol, Update};
use netsplit_sim::sim::{AttemptEnd, Command, Kind, Outcome, TraceRecord, World};

use super::faults::FaultTracker;
use super::forks::AppliedRequests;
use super::key_events::KeyEventKind;
use super::locks::LockEvent;
use super::logs::LogModel;
use super::messages::InFlightReply;
use super::spans::{Attempt, LeadershipRole, Locations, MembershipChange, OperationSpan, TracePoint, TracedEntry};
use super::tables::Tables;
use super::waits::QuorumWaits;
use crate::trace::decoder::Decoder;
use crate::trace::fact::WaitFor;
use crate::trace::index::VersionTracking;

/// The state needed to index the next trace record. A clone serves as a checkpoint.
#[derive(Clone, Debug, Default)]
pub(super) struct Indexer {
    pub(super) faults: FaultTracker,
    pub(super) nodes: Vec<IndexedNode>,
    pub(super) current_input: CurrentInput,
    /// The log entries carried by each message in flight.
    pub(super) entries_in_flight: SharedMap<RecordId, Arc<[Arc<TracedEntry>]>>,
    /// The vote and append replies in flight, by message.
    pub(super) replies_in_flight: SharedMap<RecordId, InFlightReply>,
    /// The log of a snapshot's sender, by sender and receiver, if notes state the entries.
    pub(super) snapshots_sent: SharedMap<(NodeId, NodeId), SharedVec<Arc<TracedEntry>>>,
    pub(super) waits: QuorumWaits,
    /// The voters, according to the leader of the latest term.
    pub(super) voters: NodeSet,
    pub(super) learners: NodeSet,
    /// The highest term in which a leader was elected.
    pub(super) latest_term: u64,
    /// The leader of that term.
    pub(super) latest_leader: Option<NodeId>,
    /// The highest index that any leader has committed.
    pub(super) committed: u64,
    /// Whether a disk has been erased. From then on, different entries can have the same index and term.
    pub(super) has_wiped_disk: bool,
    /// The membership with which every new process starts.
    initial_members: NodeSet,
    /// Whether the nodes are a primary and its backups.
    pub(super) is_primary_backup: bool,
    /// Whether a backup shows an entry only once it has heard of its commit, which no note reports.
    pub(super) hides_uncommitted: bool,
    /// The sender's epoch and commit index in each message to such a backup that is in flight.
    pub(super) commits_in_flight: SharedMap<RecordId, (u64, u64)>,
    is_write_once: bool,
    /// The sizes of quorums, if each request gathers its own.
    pub(super) quorums: Option<Quorums>,
    /// Whether notes name the entries that a node stores.
    pub(super) states_entries: bool,
    pub(super) versions: VersionTracking,
    /// For each client, the node that it is pinned to, if any.
    pub(super) pinned_nodes: Arc<[Option<NodeId>]>,
}

/// What the trace has revealed about one node so far.
#[derive(Clone, Debug, Default)]
pub(super) struct IndexedNode {
    pub(super) log: LogModel,
    /// What it has applied from that log, and how much of it survives a restart.
    pub(super) applied: AppliedRequests,
    pub(super) in_snapshot: AppliedRequests,
    /// The latest add that it has applied.
    pub(super) applied_add: Option<OpId>,
    /// The highest index that it knows to be committed, if it is a primary or a backup.
    pub(super) known_commit: u64,
    pub(super) term: u64,
    /// Whether a message or note has revealed the term since the process started.
    pub(super) is_term_known: bool,
    /// The index of its open leadership span, if it is a leader, candidate or pre-candidate.
    pub(super) leadership_span: Option<usize>,
    pub(super) voters: NodeSet,
    pub(super) learners: NodeSet,
    /// Messages that it has handled but not replied to, in order: the sender, and the index into the message table.
    pub(super) unanswered: VecDeque<(Endpoint, usize)>,
    /// The latest disk write that its process has started.
    pub(super) last_write: PersistToken,
    /// The latest one that the disk has reported as durable.
    pub(super) last_durable_write: PersistToken,
    /// The disk writes that aren't durable yet and were made for a client's operation, in order.
    pub(super) served_by_writes: Vec<(PersistToken, OpId)>,
    /// When it last stopped waiting for a quorum.
    pub(super) last_settled: SimTime,
    /// Whether its disk was erased and it has not restarted since.
    is_wiping: bool,
}

impl IndexedNode {
    pub(super) fn take_snapshot(&mut self, index: u64, term: u64) {
        self.log.compact(index, term);
        self.in_snapshot = self.applied.clone();
    }
}

/// The input that a node is handling, which causes the records that follow.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct CurrentInput {
    /// The index into the message table, if the input is a message.
    pub(super) message: Option<usize>,
    pub(super) is_timer: bool,
    /// The client's read that the message asks for, until a quorum round has begun for it.
    pub(super) read: Option<RequestId>,
    /// The client's operation that the input belongs to.
    pub(super) serves: Option<OpId>,
}

impl Indexer {
    /// Creates the state for the start of a trace, and adds the initial membership and map locations to `tables`.
    pub(super) fn new<P: Protocol>(world: &World<P>, decoder: &Decoder<P>, tables: &mut Tables) -> Self {
        let (config, replication) = (world.config(), decoder.replication);
        let members = if replication.needs_majority { world.initial_members() } else { NodeSet::EMPTY };
        let from = TracePoint { record: RecordId(0), at: SimTime::ZERO };
        tables.memberships.push(MembershipChange { from, voters: members, learners: NodeSet::EMPTY });
        tables.locations.push(Locations { from, sites: current_sites(config, &[]).into() });
        let preloaded = u64::from(!config.data.is_empty() && replication.infers_entries);
        let node =
            IndexedNode { log: LogModel::from_snapshot(preloaded, 0), voters: members, ..IndexedNode::default() };
        Self {
            versions: (decoder.version_tracking)(world),
            quorums: replication.quorums,
            pinned_nodes: config.clients.iter().map(|client| client.contact.pinned_node()).collect(),
            faults: FaultTracker::new(config.nodes, config.clients.len() as u8),
            nodes: vec![node; usize::from(config.nodes)],
            voters: members,
            initial_members: members,
            is_primary_backup: replication.is_primary_backup,
            hides_uncommitted: replication.hides_uncommitted,
            is_write_once: replication.is_write_once,
            states_entries: !replication.infers_entries,
            committed: preloaded,
            ..Self::default()
        }
    }

    /// Processes the next trace record: updates the tracked state and adds the resulting rows to the index's `tables`.
    pub(super) fn index_record<P: Protocol>(
        &mut self,
        record: TraceRecord<P>,
        decoder: &Decoder<P>,
        tables: &mut Tables,
    ) {
        let when = TracePoint { record: record.id, at: record.moment.time };
        let erases = matches!(record.kind, Kind::Stopped { .. } | Kind::Command(Command::Wipe(_)));
        let missing = tables.losses.len() + tables.stranded.len();
        self.on_record(record, decoder, when, tables);
        if erases || tables.losses.len() + tables.stranded.len() > missing {
            self.track_forked_writes(when, tables);
        }
    }

    fn on_record<P: Protocol>(
        &mut self,
        record: TraceRecord<P>,
        decoder: &Decoder<P>,
        when: TracePoint,
        tables: &mut Tables,
    ) {
        let cause = record.cause;
        match record.kind {
            Kind::Command(command) => self.on_command(command, when, tables),
            Kind::Started { node, .. } => self.on_started(node, when, tables),
            Kind::Stopped { node, .. } if cause.is_none() => self.faults.on_late_node(node, self.voters, when, tables),
            Kind::Stopped { node, lost_writes } => self.on_stopped(node, lost_writes, when, tables),
            Kind::Sent { from, to, payload } => self.on_sent((from, to), (&payload, decoder), cause, when, tables),
            Kind::Duplicated { .. } => self.on_duplicated(cause, when, tables),
            Kind::Dropped { why, .. } => self.on_dropped(cause, why, when, tables),
            Kind::Held { .. } => self.on_queued(cause, when, tables),
            Kind::Delivered { .. } => self.on_delivered(cause, when, tables),
            Kind::TimerFired { node, timer } => self.on_timer(node, (decoder.is_election_timer)(timer), when, tables),
            Kind::Persisting { node, token } => self.on_persist_started(node, token, when),
            Kind::Persisted { node, token } => self.on_persisted(node, token, when, tables),
            Kind::Note { node, note } => {
                self.on_note(node, (decoder.fact)(&note), when, tables);
                let handled = self.current_input.message.and_then(|at| tables.messages.get(at));
                let latency = handled.map(|span| when.at.since(span.sent_at)).unwrap_or_default();
                self.versions.tell(|it| it.on_note(node, &note, latency, when, tables));
            }
            Kind::Awaits { node, wait, request, members, need } => {
                let counts_self = self.node(node).voters.contains(node) || (decoder.counts_itself)(wait);
                if let Some(wait) = (decoder.wait)(wait) {
                    self.waits.begin(node, wait, request, (members, need), counts_self);
                    self.on_round_awaited((node, wait, request), (members, need, counts_self), when, tables);
                }
            }
            Kind::Settled { node, wait } => {
                if let Some(wait) = (decoder.wait)(wait) {
                    self.waits.end(node, wait);
                    self.node(node).last_settled = when.at;
                    self.on_round_settled(node, wait, when, tables);
                }
            }
            Kind::WaitingFor { .. } => {}
            Kind::Invoked { op, client, operation } => self.on_invoked((op, client, operation), cause, when, tables),
            Kind::Attempted { request, to } => {
                if let Some(op_span) = tables.operation_mut(request.op) {
                    op_span.attempts.push(Attempt { to, started: when, ended: None });
                }
            }
            Kind::AttemptEnded { request, end } => on_attempt_ended(request, end, when, tables),
            Kind::Ended { op, outcome } => {
                on_operation_ended(op, outcome.clone(), when, tables);
                self.find_late_stranded_write(op, when, tables);
                self.record_forked_read(op, when, tables);
                self.versions.tell(|it| it.on_ended(op, &outcome, self.has_wiped_disk, when, tables));
            }
            Kind::Flapped { from, to, is_up } => {
                self.faults.on_flapped((from, to), is_up, when, tables);
                tables.push_event(when, KeyEventKind::LinkFlapped { from, to, is_up });
                self.check_quorum(when, tables);
            }
            Kind::LeaseOver { client } => {
                tables.push_event(when, KeyEventKind::Lock(LockEvent::ExpiredAtClient { client }))
            }
            Kind::Halted(halt) => tables.push_event(when, KeyEventKind::Halted(halt)),
        }
    }

    fn on_timer(&mut self, node: NodeId, is_election_timer: bool, when: TracePoint, tables: &mut Tables) {
        self.current_input = CurrentInput { is_timer: true, ..CurrentInput::default() };
        if is_election_timer {
            tables.push_event(when, KeyEventKind::ElectionTimeout { node });
        }
    }

    /// Adds an operation that has just been invoked. `cause` is the record that led to it.
    fn on_invoked(
        &mut self,
        (op, client, operation): (OpId, ClientId, Operation),
        cause: Option<RecordId>,
        TracePoint { record, at: invoked_at }: TracePoint,
        tables: &mut Tables,
    ) {
        self.versions.tell(|it| it.on_invoked(op, &operation, client));
        let events = &tables.key_events;
        let event = cause.and_then(|cause| events.get(events.partition_point(|event| event.when.record < cause)));
        let is_scheduled = event.is_some_and(|event| matches!(event.kind, KeyEventKind::Command(_)));
        let (attempts, ended, committed) = (Vec::new(), None, None);
        let span = OperationSpan {
            is_proposal: self.is_write_once && matches!(operation.update, Update::CompareAndSet { .. }),
            op,
            client,
            operation,
            record,
            invoked_at,
            is_scheduled,
            attempts,
            ended,
            committed,
            is_interrupted: false,
        };
        tables.operations.push(span);
    }

    /// The state of a node, created on first use.
    pub(super) fn node(&mut self, node: NodeId) -> &mut IndexedNode {
        let slot = node.slot();
        if slot >= self.nodes.len() {
            let fresh = IndexedNode {
                log: LogModel::from_snapshot(0, 0),
                voters: self.initial_members,
                ..IndexedNode::default()
            };
            self.nodes.resize(slot + 1, fresh);
        }
        &mut self.nodes[slot]
    }

    /// Adds a key event if a majority has become unreachable, or reachable again.
    pub(super) fn check_quorum(&mut self, when: TracePoint, tables: &mut Tables) {
        self.faults.check_quorum(self.voters, when, tables);
    }

    /// Indexes a command from the user or the scenario: applies its faults, disk wipe or move, and adds a key event.
    fn on_command(&mut self, command: Command, when: TracePoint, tables: &mut Tables) {
        self.current_input = CurrentInput::default();
        self.faults.apply_command(&command, when, tables);
        let mut wiped = None;
        match &command {
            Command::Wipe(node) => {
                let state = self.node(*node);
                let taken = state.log.wipe();
                (state.applied, state.in_snapshot) = Default::default();
                state.is_wiping = true;
                self.record_crash_loss(*node, taken, when, tables);
                (wiped, self.has_wiped_disk) = (Some(*node), true);
            }
            Command::Move { who, to, .. } => {
                let others = tables.locations.last().into_iter().flat_map(|places| places.sites.iter());
                let mut sites: Vec<_> = others.filter(|(other, _)| other != who).cloned().collect();
                sites.push((*who, to.clone()));
                netsplit_sim::base::sort_by_key(&mut sites, |(end, _)| *end);
                tables.locations.push(Locations { from: when, sites: sites.into() });
            }
            Command::SetLying { node, flush_after } => self.node(*node).log.set_lying(flush_after.is_some()),
            _ => {}
        }
        tables.push_event(when, KeyEventKind::Command(command));
        if let Some(node) = wiped {
            self.versions.tell(|it| it.on_wiped(node, when, tables));
        }
        self.check_quorum(when, tables);
    }

    /// Indexes the start of a node's process: its outage ends, and its term is unknown until the trace reveals it.
    fn on_started(&mut self, node: NodeId, when: TracePoint, tables: &mut Tables) {
        self.current_input = CurrentInput::default();
        self.faults.on_started(node, when, tables);
        self.versions.tell(|it| it.on_started(node));
        let state = self.node(node);
        state.is_term_known = false;
        state.is_wiping = false;
        state.known_commit = 0;
        (state.last_write, state.last_durable_write) = Default::default();
        let index = state.in_snapshot.index;
        self.record_applied_sum(node, if self.states_entries { index } else { 0 }, when, tables);
        self.record_backup_sum(node, when, tables);
        self.check_quorum(when, tables);
    }

    /// Indexes the stop of a node's process, which loses its role, its quorum waits and its last `lost_writes` disk
    /// writes.
    fn on_stopped(&mut self, node: NodeId, lost_writes: u32, when: TracePoint, tables: &mut Tables) {
        self.faults.on_stopped(node, when, tables);
        self.waits.forget(node);
        self.versions.tell(|it| it.on_stopped(node, lost_writes, when, tables));
        self.end_leadership_span(node, when, tables);
        let state = self.node(node);
        state.unanswered.clear();
        state.served_by_writes.clear();
        state.applied = state.in_snapshot.clone();
        if !state.is_wiping {
            let taken = state.log.on_stopped(lost_writes);
            self.record_crash_loss(node, taken, when, tables);
        }
        // Once the newest leader is gone, the next election decides what survives.
        if self.has_leader() {
            self.find_stranded_writes(when, tables);
        }
        self.check_quorum(when, tables);
    }

    /// Records that a node started the disk write `token`, to work out later what survives a crash.
    fn on_persist_started(&mut self, node: NodeId, token: PersistToken, when: TracePoint) {
        self.node(node).log.on_persist_started(token);
        self.node(node).last_write = token;
        self.note_purpose_of_write(node, token);
        self.versions.tell(|it| it.on_persist_started(node, when));
    }

    /// Records that a node's disk reported the write `token` as durable.
    fn on_persisted(&mut self, node: NodeId, token: PersistToken, when: TracePoint, tables: &mut Tables) {
        self.current_input =
            CurrentInput { serves: self.take_purpose_of_write(node, token), ..CurrentInput::default() };
        self.node(node).log.on_persisted(token);
        self.node(node).last_durable_write = token;
        self.versions.tell(|it| it.on_persisted(node));
        self.count_own_disk(node, when, tables);
    }

    /// Ends the node's current period as leader, candidate or pre-candidate, if any, and returns its role and term.
    pub(super) fn end_leadership_span(
        &mut self,
        node: NodeId,
        when: TracePoint,
        tables: &mut Tables,
    ) -> Option<(LeadershipRole, u64)> {
        let at = self.node(node).leadership_span.take()?;
        let role_span = &mut tables.leadership_spans[at];
        role_span.until = Some(when);
        Some((role_span.role, role_span.term))
    }

    /// Adds a key event for each election or log entry in `all` for which `node` got too few votes or acknowledgements.
    pub(super) fn report_missed_quorums(
        &self,
        node: NodeId,
        all: Vec<super::waits::MissedQuorum>,
        tables: &mut Tables,
    ) {
        for missed in all {
            let tally = missed.tally;
            let what = match missed.wait {
                WaitFor::Acks(index) => KeyEventKind::TooFewAcks { node, index, request: missed.request, tally },
                WaitFor::Votes(term) => KeyEventKind::TooFewVotes { node, term, is_pre: false, tally },
                WaitFor::PreVotes(term) => KeyEventKind::TooFewVotes { node, term, is_pre: true, tally },
                // A leaderless coordinator reports giving up in a note of its own.
                WaitFor::Replies(..) | WaitFor::Relay { .. } => continue,
            };
            tables.push_event(missed.when, what);
        }
    }
}

/// Records how a client's attempt at an operation ended, and adds a key event if it was rejected or unanswered.
fn on_attempt_ended(request: RequestId, end: AttemptEnd, when: TracePoint, tables: &mut Tables) {
    let Some(op_span) = tables.operation_mut(request.op) else { return };
    let Some(attempt) = op_span.attempts.get_mut(usize::from(request.attempt).saturating_sub(1)) else { return };
    attempt.ended = Some((when, end));
    let node = attempt.to;
    match end {
        AttemptEnd::Answered => {}
        AttemptEnd::Refused(refusal) => {
            tables.push_event(when, KeyEventKind::AttemptRejected { request, node, refusal })
        }
        AttemptEnd::TimedOut | AttemptEnd::Reset | AttemptEnd::GaveUp => {
            tables.push_event(when, KeyEventKind::AttemptUnanswered { request, node, end });
        }
    }
}

/// Records a client operation's outcome in the index, and adds a key event for it.
fn on_operation_ended(op: OpId, outcome: Outcome, when: TracePoint, tables: &mut Tables) {
    // A leaderless coordinator only gives up at a timeout of its own.
    let has_leaders = !tables.leadership_spans.is_empty();
    let is_timeout = |end: AttemptEnd| end == AttemptEnd::TimedOut || end == AttemptEnd::GaveUp && !has_leaders;
    let Some(op_span) = tables.operation_mut(op) else { return };
    op_span.ended = Some((when, outcome.clone()));
    op_span.is_interrupted = outcome == Outcome::Unknown
        && !op_span.attempts.iter().filter_map(|it| it.ended).any(|(_, end)| is_timeout(end));
    let last = op_span.attempts.last().and_then(|attempt| attempt.ended);
    let timed_out = matches!(last, Some((_, AttemptEnd::TimedOut)));
    let client = op_span.client;
    tables.push_event(when, KeyEventKind::OperationEnded { op, client, outcome, timed_out });
}
