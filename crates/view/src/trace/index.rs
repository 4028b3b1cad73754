//! An index over a run's trace, built in one pass and read by the stage, the captions and the playback pace. All its
//! tables are ordered by record. It is derived from the trace alone and is independent of rendering.

mod clock_events;
pub(crate) mod faults;
mod forks;
mod holds;
mod indexer;
pub(crate) mod key_events;
pub(crate) mod kinds;
mod locks;
mod logs;
mod messages;
mod notes;
mod purposes;
mod replica_events;
mod rounds;
pub(crate) mod spans;
mod stated_logs;
mod stranded;
mod tables;
mod version_tracking;
mod versions;
mod waits;

pub use clock_events::ClockEvent;
pub use key_events::{KeyEvent, KeyEventKind, QuorumTally, StepDownCause};
pub use kinds::MessageKind;
pub use locks::LockEvent;
pub(crate) use locks::granted_token;
pub use locks::{is_background, is_listed};
pub use purposes::{ArrivalEffect, Prominence};
pub use replica_events::{HintEvent, LossKind, Merge, QuorumWrite, ReplicaEvent, reported_loss};
pub use spans::{
    Attempt, Commit, LeadershipRole, LeadershipSpan, LogLoss, LostEntry, MembershipChange, MessageEnd, MessageOutcome,
    MessageSpan, OperationSpan, Outage, OutageKind, TermChange, TracePoint, TracedCommand, TracedEntry,
};

pub(crate) use logs::ENTRIES_SEARCHED;
pub(crate) use rounds::{MemberProgress, QuorumRound, ROUNDS_FOLLOWED, RoundKind};
pub(crate) use tables::Tables;
pub(crate) use version_tracking::VersionTracker;
pub use version_tracking::VersionTracking;
pub(crate) use versions::{
    ADDS_SEARCHED, AppliedAdd, HeldAdd, StoredSum, VersionConflict, WrittenVersion, joined, plain_versions,
};
pub use versions::{ClientMerge, SiblingRead, WriteBack};

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_protocols::leaderless::node::Versions;
use netsplit_session::lesson::Election;
use netsplit_sim::base::{Endpoint, NodeId, NodeSet, OpId, RecordId, SimTime};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{ManualHistory, Site, TraceCursor, World};

use crate::trace::checkpoints::thin_out;
use crate::trace::decoder::{Decoder, Replication};
use crate::trace::fact::ValueChange;
use crate::trace::sides::{Side, sides};
use indexer::Indexer;
use logs::LogModel;

/// The number of trace records between two checkpoints of the indexer.
const CHECKPOINT_INTERVAL: u64 = 2_048;

/// The most checkpoints of the indexer, if they are small.
const CHECKPOINTS_MAX: usize = 32;

/// What a checkpoint of the indexer takes for each key, in bytes: the last chunks of the key's lists.
const CHECKPOINT_BYTES_PER_KEY: u64 = 8_192;

/// Lookup tables built from the trace of one run: its messages, client operations, leaders, faults and key events.
#[derive(Clone, Debug, Default)]
pub struct TraceIndex {
    replication: Replication,
    /// Whether it keeps neither checkpoints nor what is only drawn.
    is_for_report: bool,
    tables: Tables,
    /// How far the trace has been indexed.
    position: IndexPosition,
    /// Earlier positions that `truncate` can rewind to.
    checkpoints: Vec<IndexPosition>,
    halted_at: Option<SimTime>,
    value_changes: Option<Vec<ValueChange>>,
    by_hand: Option<Arc<ManualHistory>>,
}

/// A position in the trace, with the state that the indexer needs to resume from there.
#[derive(Clone, Debug, Default)]
struct IndexPosition {
    /// The number of records indexed so far.
    records: u64,
    cursor: TraceCursor,
    /// `None` before the first record.
    indexer: Option<Indexer>,
}

impl TraceIndex {
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// An empty index that will keep only what a report of incidents needs.
    pub(crate) fn without_detail() -> Self {
        Self { is_for_report: true, ..Self::default() }
    }

    /// Truncates the index to its first `records` records, for a branch that forks there. Spans started by a later
    /// record are removed, and spans ended by one are reopened. It rewinds to the last checkpoint, so a little more may
    /// be removed; the next [`TraceIndex::catch_up`] indexes those records again, since the branch shares them.
    pub fn truncate(&mut self, records: u64) {
        if records >= self.position.records {
            return;
        }
        self.checkpoints.truncate(self.checkpoints.partition_point(|checkpoint| checkpoint.records <= records));
        self.position = self.checkpoints.last().cloned().unwrap_or_default();
        self.tables.truncate(RecordId(self.position.records));
        self.halted_at = None;
    }

    /// Indexes the records of the world's trace that haven't been indexed yet. At regular intervals it saves a
    /// checkpoint, or, in an index for a report, discards detail instead.
    pub(crate) fn index_new_records<P: Protocol>(&mut self, world: &World<P>, decoder: &Decoder<P>) {
        let trace = world.trace();
        self.replication = decoder.replication;
        let mut reported_events = 0;
        while let Some(record) = trace.read_next(&mut self.position.cursor) {
            let indexer = self.position.indexer.get_or_insert_with(|| Indexer::new(world, decoder, &mut self.tables));
            indexer.index_record(record, decoder, &mut self.tables);
            self.position.records += 1;
            let is_due = self.position.records.is_multiple_of(CHECKPOINT_INTERVAL);
            if is_due && self.is_for_report {
                indexer.forget_finished_messages(&mut self.tables);
                indexer.versions.tell(|it| it.forget_detail());
                reported_events = self.tables.forget_detail(reported_events);
            } else if is_due {
                self.checkpoints.push(self.position.clone());
                let most = world.checkpoints_max(CHECKPOINT_BYTES_PER_KEY).min(CHECKPOINTS_MAX);
                thin_out(&mut self.checkpoints, most, |checkpoint| checkpoint.records);
            }
        }
        // A halt at the memory limit has no record. The index may also be ahead of this world.
        if self.position.records == trace.len() {
            self.halted_at = world.halted().map(|_| world.now().time);
            self.value_changes = (decoder.value_changes)(world);
            self.by_hand = world.manual_history().cloned();
        }
    }

    /// The node that coordinated a request's last quorum round, and the replicas that it asked.
    #[must_use]
    pub fn asked_replicas(&self, op: OpId) -> Option<(NodeId, NodeSet)> {
        let began = self.operation(op)?.record;
        let since = &self.rounds()[self.rounds().partition_point(|round| round.from.record < began)..];
        since[..since.len().min(ROUNDS_FOLLOWED)]
            .iter()
            .rfind(|round| round.request.op == op)
            .map(|round| (round.node, round.members))
    }

    /// The acknowledged writes that a failover had left behind before a record, each with that failover.
    pub(crate) fn stranded_writes(&self, before: u64) -> impl Iterator<Item = (OpId, TracePoint)> {
        let begun = self.tables.stranded.iter().take_while(move |write| write.from.record.0 < before);
        let open = begun.filter(move |write| write.until.is_none_or(|until| until.record.0 >= before));
        open.map(|write| (write.op, write.from))
    }

    /// The writes that were stranded before a record, and that no log had any more.
    pub(crate) fn vanished_writes(&self, before: u64) -> impl Iterator<Item = OpId> {
        self.tables.stranded.iter().filter(move |it| it.from.record.0 < before && !it.is_in_a_log).map(|it| it.op)
    }

    /// The discarded adds that a node was still found to hold before a record. Each comes with the record at which none
    /// did any more, if there has been one.
    pub(crate) fn held_adds(&self, before: u64) -> impl Iterator<Item = (OpId, Option<RecordId>)> {
        let begun = self.tables.held_adds.iter().take_while(move |add| add.from.record.0 < before);
        begun.map(move |add| (add.op, add.until.map(|it| it.record).filter(|it| it.0 < before)))
    }

    /// Whether the read that ended at this record came from a Raft node that lacked another's acknowledged add.
    pub(crate) fn misses_forked_add(&self, end: RecordId) -> bool {
        self.tables.forked_reads.binary_search_by_key(&end, |it| it.record).is_ok()
    }

    /// Whether Raft nodes have disagreed on what was committed, before a record. A node's commit index can then lie beyond
    /// its log, so that nothing follows from who reaches a quorum.
    #[must_use]
    pub fn has_forked(&self, before: u64) -> bool {
        self.tables.fork.is_some_and(|fork| fork.record.0 < before)
    }

    /// The protocol's word for a leader's period in office: "term", "ballot" or "epoch".
    #[must_use]
    pub fn term_name(&self) -> &'static str {
        if self.is_primary_backup() { "epoch" } else { self.election().term_name() }
    }

    #[must_use]
    pub fn election(&self) -> Election {
        self.replication.election
    }

    /// How the protocol replicates, including its deliberate bugs.
    pub(crate) fn replication(&self) -> Replication {
        self.replication
    }

    /// Whether the nodes are a primary and its backups, with epochs in place of terms.
    pub(crate) fn is_primary_backup(&self) -> bool {
        self.replication.is_primary_backup
    }

    /// The number of records read so far.
    #[must_use]
    pub fn record_count(&self) -> u64 {
        self.position.records
    }

    /// Every message sent, including duplicates made by the network.
    #[must_use]
    pub fn messages(&self) -> &[MessageSpan] {
        &self.tables.messages
    }

    /// The message that this record sent or duplicated.
    #[must_use]
    pub fn message(&self, message: RecordId) -> Option<&MessageSpan> {
        self.tables.message_index(message).map(|at| &self.tables.messages[at])
    }

    /// The last message between two endpoints that was dropped before a record.
    #[must_use]
    pub fn last_dropped_between(&self, before: u64, (one, other): (Endpoint, Endpoint)) -> Option<&MessageSpan> {
        let sent = self.messages().partition_point(|span| span.message.0 < before);
        let was_dropped = |span: &&MessageSpan| {
            let end = span.end.filter(|end| end.record.0 < before);
            end.is_some_and(|end| matches!(end.how, MessageOutcome::Dropped(_)))
        };
        let is_between = |span: &&MessageSpan| [(one, other), (other, one)].contains(&(span.from, span.to));
        self.messages()[..sent].iter().rev().filter(is_between).find(was_dropped)
    }

    /// All client operations, in order of invocation.
    #[must_use]
    pub fn operations(&self) -> &[OperationSpan] {
        &self.tables.operations
    }

    #[must_use]
    pub fn operation(&self, op: OpId) -> Option<&OperationSpan> {
        self.tables.operation(op)
    }

    /// The periods in which a node considered itself leader, candidate or pre-candidate.
    #[must_use]
    pub fn leadership_spans(&self) -> &[LeadershipSpan] {
        &self.tables.leadership_spans
    }

    /// Every time a node entered a new term.
    #[must_use]
    pub fn terms(&self) -> &[TermChange] {
        &self.tables.terms
    }

    /// Faults, with their beginning and end.
    #[must_use]
    pub fn outages(&self) -> &[Outage] {
        &self.tables.outages
    }

    /// Every loss of entries from a node's log: overwritten by a leader, or acknowledged and then lost in a crash.
    #[must_use]
    pub fn losses(&self) -> &[LogLoss] {
        &self.tables.losses
    }

    /// The first commit of each entry, in order of time. After a wipe, an index can occur again.
    #[must_use]
    pub fn commits(&self) -> &[Commit] {
        &self.tables.commits
    }

    /// Whether a committed request had no effect, because its client had given up on it, and said so in a request that
    /// is earlier in the log.
    #[must_use]
    pub fn is_abandoned(&self, request: &OperationSpan) -> bool {
        let Some(committed) = request.committed else { return false };
        let mut since = self.commits()[self.commits().partition_point(|commit| commit.when < committed)..].iter();
        since
            .find(|commit| commit.request.is_some_and(|it| it.op == request.op))
            .is_some_and(|commit| commit.is_skipped)
    }

    /// Every time a node advanced its commit index, with the new index.
    #[must_use]
    pub fn commit_indexes(&self) -> &[(TracePoint, NodeId, u64)] {
        &self.tables.commit_indexes
    }

    /// The run's notable events, such as elections, commits and faults, in order.
    #[must_use]
    pub fn key_events(&self) -> &[KeyEvent] {
        &self.tables.key_events
    }

    /// Merge decisions of leaderless replicas.
    #[must_use]
    pub fn merges(&self) -> &[Merge] {
        &self.tables.merges
    }

    /// Writes that reached their write quorum in leaderless replication, in that order.
    #[must_use]
    pub fn quorum_writes(&self) -> &[QuorumWrite] {
        &self.tables.quorum_writes
    }

    /// The quorums that nodes have gathered for clients' requests, in the order in which they began.
    pub(crate) fn rounds(&self) -> &[QuorumRound] {
        &self.tables.rounds
    }

    /// The meetings of concurrent versions at leaderless replicas.
    pub(crate) fn conflicts(&self) -> &[VersionConflict] {
        &self.tables.conflicts
    }

    /// Whether one of the siblings among the versions of an add's key includes it.
    pub(crate) fn has_sibling_with(&self, versions: &Versions, add: &OperationSpan) -> bool {
        let tracker = self.position.indexer.as_ref().and_then(|it| it.versions.0.as_ref());
        tracker.is_some_and(|it| it.has_sibling_with(&add.operation.key, versions, add.op))
    }

    /// Every change of the sum that a node holds. Nodes with several logs aren't followed.
    pub(crate) fn stored_sums(&self) -> &[StoredSum] {
        &self.tables.stored_sums
    }

    /// When each node was started that the run didn't begin with.
    pub(crate) fn added_nodes(&self) -> &[TracePoint] {
        &self.tables.added_nodes
    }

    /// The adds that leaderless coordinators have applied.
    pub(crate) fn applied_adds(&self) -> &[AppliedAdd] {
        &self.tables.applied_adds
    }

    /// The reads that returned several sums of adds.
    pub(crate) fn sibling_reads(&self) -> &[SiblingRead] {
        &self.tables.sibling_reads
    }

    /// The requests that dropped adds when they replaced siblings.
    #[must_use]
    pub fn client_merges(&self) -> &[ClientMerge] {
        &self.tables.client_merges
    }

    /// The index of the first key event at or after a time.
    #[must_use]
    pub fn first_event_at(&self, time: SimTime) -> usize {
        self.tables.first_event_at(time)
    }

    /// The voters as of the last indexed record, according to the leader of the latest term.
    #[must_use]
    pub fn voters(&self) -> NodeSet {
        self.position.indexer.as_ref().map_or(NodeSet::EMPTY, |indexer| indexer.voters)
    }

    /// A node's log entries after its snapshot, as of the last indexed record. Reconstructed from the trace.
    #[must_use]
    pub fn log(&self, node: NodeId) -> Vec<Arc<TracedEntry>> {
        self.log_model(node).map_or_else(Vec::new, |log| log.entries().iter().cloned().collect())
    }

    /// Index and term of the last entry that a node's snapshot covers; (0, 0) if it has none.
    #[must_use]
    pub fn snapshot_end(&self, node: NodeId) -> (u64, u64) {
        self.log_model(node).map_or((0, 0), LogModel::base)
    }

    /// The reconstructed log of a node.
    fn log_model(&self, node: NodeId) -> Option<&LogModel> {
        Some(&self.position.indexer.as_ref()?.nodes.get(node.slot())?.log)
    }

    /// A node's term as of the last indexed record. `None` if the trace has not revealed it since the process started.
    #[must_use]
    pub fn term(&self, node: NodeId) -> Option<u64> {
        let state = self.position.indexer.as_ref()?.nodes.get(node.slot())?;
        state.is_term_known.then_some(state.term)
    }

    /// The voters at a record, according to the leader of the latest term.
    #[must_use]
    pub fn voters_at(&self, record: RecordId) -> NodeSet {
        let after = self.tables.memberships.partition_point(|membership| membership.from.record <= record);
        let acting = after.checked_sub(1).map(|at| self.tables.memberships[at].voters);
        acting.or_else(|| self.tables.memberships.first().map(|first| first.voters)).unwrap_or_default()
    }

    /// The voters and learners of the last membership that was committed within the first `seen` records.
    pub(crate) fn committed_members(&self, seen: u64) -> NodeSet {
        let latest = self.tables.committed_members.iter().rfind(|(when, _)| when.record.0 < seen);
        latest.map_or_else(|| self.voters_at(RecordId(0)), |(_, members)| *members)
    }

    /// The membership over time, according to the leader of the latest term. The first element is the initial
    /// membership.
    #[must_use]
    pub fn memberships(&self) -> &[MembershipChange] {
        &self.tables.memberships
    }

    /// The number of nodes and, for each client, the node that it is pinned to, if any.
    #[must_use]
    pub fn participants(&self) -> (u8, Arc<[Option<NodeId>]>) {
        self.position
            .indexer
            .as_ref()
            .map_or_else(Default::default, |indexer| (indexer.nodes.len() as u8, indexer.pinned_nodes.clone()))
    }

    /// Where nodes and clients were on the map just after a record; empty without a map.
    #[must_use]
    pub fn sites_at(&self, record: RecordId) -> &[(Endpoint, Site)] {
        let after = self.tables.locations.partition_point(|places| places.from.record <= record);
        after.checked_sub(1).map_or(&[], |at| &*self.tables.locations[at].sites)
    }

    /// Whether the run is on a map.
    pub(crate) fn is_on_map(&self) -> bool {
        self.tables.locations.first().is_some_and(|places| !places.sites.is_empty())
    }

    /// The faults that are active just after a record.
    fn faults_at(&self, record: RecordId) -> impl Iterator<Item = &OutageKind> {
        let begun = &self.tables.outages[..self.tables.outages.partition_point(|outage| outage.from.record <= record)];
        let lasts = move |outage: &&Outage| outage.until.is_none_or(|until| until.record > record);
        begun.iter().filter(lasts).map(|outage| &outage.fault)
    }

    /// The directed links that drop all messages just after a record.
    #[must_use]
    pub fn cut_links_at(&self, record: RecordId) -> BTreeSet<(Endpoint, Endpoint)> {
        let direction = |what: &OutageKind| match what {
            OutageKind::Link { from, to } => Some((*from, *to)),
            OutageKind::Down(_) | OutageKind::Paused(_) | OutageKind::Partition(_) => None,
        };
        self.faults_at(record).filter_map(direction).collect()
    }

    /// The last node that an operation was sent to over a working link, considering only the first `known` records.
    #[must_use]
    pub fn last_reachable_contact(&self, op_span: &OperationSpan, known: u64) -> Option<NodeId> {
        let link_was_up = |attempt: &&Attempt| {
            let link = OutageKind::Link { from: op_span.client.into(), to: attempt.to.into() };
            !self.faults_at(attempt.started.record).any(|broken| *broken == link)
        };
        let mut made = op_span.attempts.iter().rev().filter(|attempt| attempt.started.record.0 < known);
        made.find(link_was_up).map(|attempt| attempt.to)
    }

    /// The sides of the network partition just after a record: groups of nodes that can reach each other.
    #[must_use]
    pub fn sides_at(&self, record: RecordId) -> Vec<Side> {
        let (nodes, _) = self.participants();
        let cut = self.cut_links_at(record);
        let idle = self.faults_at(record).filter_map(|what| match what {
            OutageKind::Down(node) | OutageKind::Paused(node) => Some(*node),
            OutageKind::Link { .. } | OutageKind::Partition(_) => None,
        });
        let idle: NodeSet = idle.collect();
        let all = NodeSet::first(nodes);
        let passes = |from: NodeId, to: NodeId| !cut.contains(&(from.into(), to.into()));
        let started = nodes - self.added_nodes().iter().filter(|it| it.record > record).count() as u8;
        sides(all, self.voters_at(record), NodeSet::first(started).difference(idle), passes)
    }

    /// The values that the nodes have held, if the family reports them instead of leaving them to be inferred.
    pub(crate) fn value_changes(&self) -> Option<&[ValueChange]> {
        self.value_changes.as_deref()
    }

    /// When the run halted, if it did.
    #[must_use]
    pub fn halted_at(&self) -> Option<SimTime> {
        self.halted_at
    }
}
