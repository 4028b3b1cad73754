//! How the page and the log show primary/backup replication.

mod indexing;
mod inspector;
pub mod partition_log;
mod predictability;
pub(crate) mod stage;
mod words;

use netsplit_check::Facts;
use netsplit_protocols::backup::monitors::succession;
use netsplit_protocols::backup::node::{
    Backup, BackupConfig, BackupMessage, BackupNote, Entry, EntryContent, FAILOVER_TIMER, Lease, LogPosition,
    REPLICATION_TIMER, REPLICATION_WAIT, ReadRouting, SESSION_TIMER,
};
use netsplit_protocols::raft::node::Configuration;
use netsplit_protocols::raft::node::quorum::majority;
use netsplit_sim::base::{NodeId, NodeSet, OpId, SharedVec, TimerId, WaitId};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::facts::inspector::InspectorPage;
use crate::facts::inspector::context::InspectContext;
use crate::facts::{
    AvailabilityRule, FamilyView, NodeFacts, Past, Predictability, QuorumKind, RivalryKind, RunningNode, WriteQuorum,
};
use crate::family::backup::partition_log::{is_kafka, records_among};
use crate::family::backup::stage::newest_primary;
use crate::text::terms::Terms;
use crate::trace::decoder::Replication;
use crate::trace::fact::{Fact, MessageSummary, WaitFor};
use crate::trace::index::{TracedCommand, TracedEntry};
use crate::trace::prefix::RunPrefix;

/// How many of a log's last entries are searched. A log that has diverged hardly grows.
const ENTRIES_SEARCHED: usize = 256;

impl FamilyView for Backup {
    fn timer_name(timer: TimerId) -> &'static str {
        words::timer_name(timer)
    }

    fn is_routine_timer(timer: TimerId) -> bool {
        matches!(timer, REPLICATION_TIMER | SESSION_TIMER)
    }

    fn describe_wait(wait: WaitId) -> String {
        words::describe_wait(wait)
    }

    fn summary(message: &BackupMessage) -> MessageSummary {
        indexing::summary(message)
    }

    fn fact(note: &BackupNote) -> Fact {
        indexing::fact(note)
    }

    fn is_election_timer(timer: TimerId) -> bool {
        timer == FAILOVER_TIMER
    }

    /// The primary's own disk counts as a replica of a write.
    fn counts_itself(wait: WaitId) -> bool {
        wait.kind == REPLICATION_WAIT
    }

    fn replication(config: &BackupConfig) -> Replication {
        Replication {
            is_primary_backup: true,
            hides_uncommitted: hides_uncommitted(config) && is_synchronous(config),
            needs_majority: elects_by_majority(config),
            infers_entries: true,
            ..Replication::default()
        }
    }

    fn wait(wait: WaitId) -> Option<WaitFor> {
        Some(if wait.kind == REPLICATION_WAIT { WaitFor::Acks(wait.number) } else { WaitFor::Votes(wait.number) })
    }

    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        stage::node_facts(node)
    }

    const LABELS_UNSEEN_NODES: bool = true;

    fn known_to(world: &World<Self>, viewer: NodeId, other: NodeId) -> Option<String> {
        stage::viewer_knowledge(world, viewer, other)
    }

    fn inspect_node(scene: &InspectContext<'_, Self>, node: NodeId) -> Option<InspectorPage> {
        inspector::inspect_node(scene, node)
    }

    fn terms(world: &World<Self>) -> Terms {
        Terms::of_database(world.protocol().options().terminology)
    }

    fn serves_uncommitted(world: &World<Self>) -> bool {
        is_synchronous(world.protocol()) && world.protocol().reads != ReadRouting::Primary
    }

    fn is_fenced(world: &World<Self>, node: NodeId) -> bool {
        let lease = |slot: &NodeSlot<Self>| Some(slot.process()?.lease(slot.clock(world.now().time).monotonic));
        world.node(node).and_then(lease) == Some(Lease::Expired)
    }

    fn diverged_writes(world: &World<Self>) -> Vec<OpId> {
        // The newest history counts even while it is only on the disks of crashed nodes, since it wins once they are back.
        let histories = world.nodes().map(|(_, slot)| {
            let log = slot.process().map_or(&slot.disk().durable().log, Backup::log);
            let leads_in = slot.process().filter(|_| is_primary(slot)).map(Backup::epoch);
            (leads_in.or(log.iter_back().next().map(|last| last.epoch)), leads_in.is_some(), log)
        });
        let Some((epoch, _, newest)) = histories.max_by_key(|it| (it.0, it.1)) else { return Vec::new() };
        let mut writes = Vec::new();
        let logs = world.nodes().filter_map(|(_, slot)| slot.process()).map(Backup::log);
        for old in logs.filter(|log| log.iter_back().next().map(|last| last.epoch) < epoch) {
            let common = old.iter().zip(newest.iter()).take_while(|(one, other)| one.epoch == other.epoch).count();
            writes.extend(old.iter().skip(common).filter_map(|entry| Some(entry.request?.op)));
        }
        writes
    }

    /// If writes wait for more replicas than a majority, being on the majority side is not enough.
    fn availability(world: &World<Self>) -> AvailabilityRule {
        let config = world.protocol();
        let gives_up = config.semi_sync_timeout.is_some();
        let copies = if gives_up { 1 } else { 1 + usize::from(config.wait_for_replica_count) };
        // A partitioned primary cannot shrink its in-sync set.
        let waits = config.has_in_sync_set();
        if elects_by_majority(config) && copies <= majority(usize::from(world.config().nodes)) {
            // A replaced primary keeps serving alongside the new one, until it lacks a lease or replicas.
            let newest = newest_primary(world).and_then(Backup::primary);
            let serves = |node: &NodeId| {
                Some(*node) == newest
                    || stage::superseded_primary(world, *node).is_none_or(RivalryKind::can_acknowledge)
            };
            let primaries: NodeSet =
                world.nodes().filter(|(_, slot)| is_primary(slot)).map(|(node, _)| node).filter(serves).collect();
            let leadership = newest_primary(world).and_then(Backup::leadership);
            let still_waits = config.semi_sync_timeout.filter(|_| !leadership.is_some_and(|it| it.is_async_fallback()));
            let is_alone = copies == 1 && !waits && !primaries.is_empty();
            return if is_alone {
                AvailabilityRule::LonePrimary {
                    primaries,
                    has_lease: config.fencing,
                    backups_in_touch: config.least_in_touch,
                    semi_sync: still_waits.map(|wait| (config.wait_for_replica_count, wait)),
                }
            } else {
                AvailabilityRule::Majority
            };
        }
        let witness = config.witness.filter(|_| config.has_failover()).map(NodeId);
        let node = witness.or_else(|| newest_primary(world)?.primary()).unwrap_or(NodeId(1));
        AvailabilityRule::SingleWriter { node, required_replicas: copies }
    }

    fn write_quorum(world: &World<Self>, _: NodeId) -> Option<WriteQuorum> {
        let at = newest_primary(world)?.primary()?;
        let config = world.protocol();
        let up = world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up).map(|(node, _)| node).collect();
        let from = config.data_nodes(NodeSet::first(world.config().nodes)).intersection(up).without(at);
        let in_sync = world.node(at).and_then(|slot| slot.process()?.awaited_backups());
        let in_sync = in_sync.filter(|_| config.has_in_sync_set()).map(NodeSet::len);
        let count = in_sync.unwrap_or(usize::from(config.wait_for_replica_count));
        Some(WriteQuorum { coordinator: at, responders: from, required: count, kind: QuorumKind::Backups })
    }

    /// The nodes that vote on epochs, if a majority grants them.
    fn membership(world: &World<Self>) -> Option<Configuration> {
        elects_by_majority(world.protocol()).then(|| Configuration::of(NodeSet::first(world.config().nodes)))
    }

    fn promotion_candidate(world: &World<Self>) -> Option<NodeId> {
        succession::node_to_promote(world)
    }

    /// Entries that are in some log and on the disks of fewer than a majority.
    fn under_replicated_entries(world: &World<Self>, _: NodeSet) -> u64 {
        let disks = || world.nodes().map(|(_, slot)| &slot.disk().durable().log);
        let mut all: Vec<LogPosition> = Vec::new();
        for log in disks() {
            let place = |(at, entry): (usize, &Entry)| LogPosition { epoch: entry.epoch, index: at as u64 + 1 };
            all.extend(log.iter().enumerate().map(place));
        }
        netsplit_sim::base::sort_by_key(&mut all, |place| *place);
        let need = majority(world.protocol().data_nodes(NodeSet::first(world.config().nodes)).len());
        all.chunk_by(|one, other| one == other).filter(|holders| holders.len() < need).count() as u64
    }

    fn log_tail(&self, count: usize) -> (Vec<TracedEntry>, u64) {
        let first = self.log().len().saturating_sub(count);
        let entries = self.log().iter_from(first).zip(first as u64 + 1..);
        (entries.map(|(entry, index)| indexing::traced_entry(index, entry)).collect(), known_commit_index(self))
    }

    fn uncommitted_value(&self, key: &Key) -> Option<(Value, OpId)> {
        let mut open = self.log().iter_back().take(self.log().len().saturating_sub(known_commit_index(self) as usize));
        let last = open.find(|entry| matches!(&entry.content, EntryContent::Operation(it) if it.key == *key))?;
        let (_, value) = self.store().find(|(other, _)| *other == key)?;
        Some((value.clone(), last.request?.op))
    }

    fn superseded_leader(world: &World<Self>, node: NodeId) -> RivalryKind {
        stage::superseded_primary(world, node).unwrap_or(RivalryKind::Zombie)
    }

    fn linearizability_caveats(world: &World<Self>, _: &RunPrefix<'_>, _: &Key) -> Vec<&'static str> {
        let config = world.protocol();
        let clauses = [
            (config.reads == ReadRouting::AnyCopy, "replicas serve reads from their local state"),
            (
                config.reads == ReadRouting::SessionToken,
                "a replica serves a read as soon as it has what this client has seen, even if that is stale",
            ),
            (
                config.reads == ReadRouting::Primary && config.has_failover() && !config.fencing,
                "a deposed primary may return stale values",
            ),
            (config.shows_unconfirmed, "a read may return a write that a failover rolls back"),
            (!config.keeps_data, "a restart loses all data"),
            (
                config.keeps_data && !config.preserves_acked_writes(world.config().nodes),
                "a failover may lose acknowledged writes",
            ),
        ];
        clauses.into_iter().filter(|(is_so, _)| *is_so).map(|(_, clause)| clause).collect()
    }

    fn predictability(world: &World<Self>, past: Past) -> Predictability {
        predictability::predictability(world, past)
    }

    fn in_sync_backups(&self) -> Option<Vec<(NodeId, u64)>> {
        let awaited = self.awaited_backups().filter(|_| self.config().has_in_sync_set())?;
        let backups = self.leadership()?.backups();
        let known = |node: NodeId| backups.iter().find(|backup| backup.node == node).map_or(0, |backup| backup.known);
        Some(awaited.iter().map(|node| (node, known(node))).collect())
    }

    fn hidden_entries(&self) -> Option<Vec<TracedEntry>> {
        if !hides_uncommitted(self.config()) {
            return None;
        }
        let (mut uncommitted, _) = self.log_tail(self.log().len().saturating_sub(known_commit_index(self) as usize));
        if self.leadership().is_some() {
            // A new primary has applied what it inherited, up to the no-op of its epoch, and nothing since.
            let is_opening = |it: &TracedEntry| it.content == TracedCommand::Noop && it.term == self.epoch();
            let opening = uncommitted.iter().position(is_opening).filter(|_| is_synchronous(self.config()))?;
            uncommitted[opening..].iter_mut().for_each(|entry| entry.content = TracedCommand::Noop);
        }
        uncommitted.reverse();
        Some(uncommitted)
    }

    fn offset_after(&self, entries: u64) -> Option<u64> {
        is_kafka(self.config()).then(|| records_among(self, entries))
    }

    /// A crashed node counts while it is cut off from the newest primary, because it would serve the write again after a restart.
    fn still_serves(world: &World<Self>, op: OpId) -> bool {
        let has_write = |log: &SharedVec<Entry>| {
            log.iter_back().take(ENTRIES_SEARCHED).any(|entry| entry.request.is_some_and(|it| it.op == op))
        };
        let primary = newest_primary(world).and_then(Backup::primary);
        let serves = |(node, slot): (NodeId, &NodeSlot<Backup>)| match slot.process() {
            Some(process) => has_write(process.log()),
            None => {
                primary.is_some_and(|it| !world.passes(it.into(), node.into())) && has_write(&slot.disk().durable().log)
            }
        };
        world.protocol().reads != ReadRouting::Primary && world.nodes().any(serves)
    }
}

/// The index up to which a node knows its log to be committed. An asynchronous primary sends only what it has
/// committed, but a synchronous one reports the commit with a later message.
pub(crate) fn known_commit_index(node: &Backup) -> u64 {
    if is_synchronous(node.config()) || node.leadership().is_some() {
        node.commit_index()
    } else {
        node.log().len() as u64
    }
}

/// Whether no read can see what a backup has applied before it is committed.
fn hides_uncommitted(config: &BackupConfig) -> bool {
    config.reads == ReadRouting::Primary && !config.shows_unconfirmed
}

fn is_synchronous(config: &BackupConfig) -> bool {
    config.wait_for_replica_count > 0 || config.has_in_sync_set()
}

/// Whether a node's process believes that it is the primary.
fn is_primary(slot: &NodeSlot<Backup>) -> bool {
    slot.process().is_some_and(|it| it.leadership().is_some())
}

/// Whether failover is decided by a majority of the nodes, rather than by a witness or not at all.
fn elects_by_majority(config: &BackupConfig) -> bool {
    config.has_failover() && config.witness.is_none()
}
