//! A naive reference implementation of the same invariants. It keeps every state and after each event checks everything again,
//! from the first entry and the first record on. It is slow, but short enough to be checked by reading; tests compare the
//! monitors with it.

mod clients;
mod leaders;
mod logs;

use std::sync::Arc;

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{Endpoint, Moment, Monotonic, NodeId, NodeSet, RecordId};
use netsplit_sim::protocol::{Key, Value};
use netsplit_sim::sim::{Kind, NodeSlot, NodeStatus, Payload, TraceRecord, World};

use crate::raft::node::log::LogEnd;
use crate::raft::node::{
    Command, Configuration, Entry, Index, Log, Raft, RaftConfig, RaftDurable, RaftMessage, RaftRole, Snapshot, Term,
};

#[doc(hidden)]
pub use crate::compat::raft_monitors_naive::*;

/// Reference monitors that keep the full history of a run and recheck all of it after every event.
#[derive(Clone, Debug, Default)]
pub struct NaiveMonitors {
    states: Vec<ClusterState>,
    records: Vec<TraceRecord<Raft>>,
    report: ViolationLog,
    logs: Vec<Log>,
    snapshots: Vec<Arc<Snapshot>>,
    committed: Vec<NaiveCommittedEntry>,
}

/// The state of the cluster after one event.
#[derive(Clone, Debug)]
struct ClusterState {
    moment: Moment,
    config: RaftConfig,
    first_members: NodeSet,
    data: Vec<(Key, Value)>,
    nodes: Vec<NodeCapture>,
    /// The index of the first trace record that this event added.
    first_record: usize,
    committed_before: usize,
}

/// A full copy of one node's state after an event.
#[derive(Clone, Debug)]
struct NodeCapture {
    node: NodeId,
    incarnation: u32,
    can_act: bool,
    process: Option<Raft>,
    disk: RaftDurable,
    clock: Monotonic,
    /// The reading of its clock when its process started.
    started_at: Monotonic,
}

/// A committed entry as first seen, with the term it was committed in and whether a different one was committed at its
/// index.
#[derive(Clone, Debug)]
struct NaiveCommittedEntry {
    entry: Option<Entry>,
    term: Option<Term>,
    in_term: Term,
    is_contradicted: bool,
}

impl NaiveCommittedEntry {
    /// Whether `entry` is this committed entry, as far as that is known: a snapshot reveals at most its term.
    fn matches(&self, entry: &Entry) -> bool {
        self.entry.as_ref().map_or(self.term.is_none_or(|term| term == entry.term), |known| known == entry)
    }
}

impl NodeCapture {
    /// Whether the node is down and its disk has neither a term nor a log.
    fn is_erased(&self) -> bool {
        self.process.is_none() && self.disk.term == Term(0) && self.disk.log.last_index() == Index(0)
    }

    fn is_leader(&self) -> bool {
        self.process.as_ref().is_some_and(|raft| matches!(raft.role(), RaftRole::Leader(_)))
    }

    fn term(&self) -> Term {
        self.process.as_ref().map_or(Term(0), Raft::term)
    }
}

impl NaiveMonitors {
    /// Stores the cluster's state after an event, and rechecks all of Raft's invariants over the whole history.
    pub fn check(&mut self, world: &World<Raft>) {
        let first_record = self.records.len();
        self.records.extend(world.trace().iter_from(RecordId(first_record as u64)));
        let committed_before = self.committed.len();
        let captures = world.nodes().map(|(node, slot)| self.capture_node(node, slot, world, first_record)).collect();
        self.states.push(ClusterState {
            moment: world.now(),
            config: world.protocol().clone(),
            first_members: world.initial_members(),
            data: world.config().data.clone(),
            nodes: captures,
            first_record,
            committed_before,
        });
        self.report.set_moment(world.now());
        let mut report = std::mem::take(&mut self.report);
        self.collect_logs_and_snapshots();
        self.check_committed(&mut report);
        self.check_leaders(&mut report);
        self.check_logs(&mut report);
        self.check_clients(&mut report);
        self.report = report;
    }

    /// Copies a node's process, disk and clock. `first` is the index of the first trace record that this event added.
    fn capture_node(&self, node: NodeId, slot: &NodeSlot<Raft>, world: &World<Raft>, first: usize) -> NodeCapture {
        let started = self.records[first..].iter().rev().find_map(|record| match record.kind {
            Kind::Started { node: started, .. } if started == node => Some(slot.clock(record.moment.time).monotonic),
            _ => None,
        });
        let before = self.states.last().and_then(|state| state.nodes.get(node.slot()));
        NodeCapture {
            node,
            incarnation: slot.incarnation(),
            can_act: slot.status() == NodeStatus::Up && slot.inbox_len() == 0,
            process: slot.process().cloned(),
            disk: slot.disk().durable().clone(),
            clock: slot.clock(world.now().time).monotonic,
            started_at: started.or(before.map(|before| before.started_at)).unwrap_or_default(),
        }
    }

    /// The first time that each invariant was broken, in order.
    #[must_use]
    pub fn broken(&self) -> Vec<(Invariant, Moment)> {
        self.report.broken().iter().map(|broken| (broken.invariant, broken.at)).collect()
    }

    /// The cluster's state after the latest event.
    fn now(&self) -> &ClusterState {
        self.states.last().expect("a state has just been kept")
    }

    /// Each node now, with its previous state if the same process was running then.
    fn nodes_with_previous(&self) -> impl Iterator<Item = (Option<&NodeCapture>, &NodeCapture)> {
        let before = self.states.len().checked_sub(2).map(|at| &self.states[at]);
        self.now().nodes.iter().map(move |capture| {
            let was = before.and_then(|state| state.nodes.get(capture.node.slot()));
            let same = |was: &&NodeCapture| was.incarnation == capture.incarnation && was.process.is_some();
            (was.filter(same).filter(|_| capture.process.is_some()), capture)
        })
    }

    /// The trace records that the latest event added.
    fn new_records(&self) -> &[TraceRecord<Raft>] {
        &self.records[self.now().first_record..]
    }

    /// The message between nodes that a record stands for, whether the original or a duplicate.
    fn message(&self, id: RecordId) -> Option<(NodeId, NodeId, &RaftMessage)> {
        let record = self.records.get(id.0 as usize)?;
        match &record.kind {
            Kind::Sent { from: Endpoint::Node(from), to: Endpoint::Node(to), payload: Payload::Node(message) } => {
                Some((*from, *to, message))
            }
            Kind::Duplicated { .. } => self.message(record.cause?),
            _ => None,
        }
    }

    /// The message between nodes whose delivery this record reports.
    fn handled(&self, record: &TraceRecord<Raft>) -> Option<(NodeId, NodeId, &RaftMessage)> {
        if matches!(record.kind, Kind::Delivered { .. }) { self.message(record.cause?) } else { None }
    }

    /// Adds the running nodes' logs and snapshots to the lists of all distinct ones seen in the run.
    fn collect_logs_and_snapshots(&mut self) {
        let (logs, snapshots) = (&mut self.logs, &mut self.snapshots);
        let state = self.states.last().expect("a state has just been kept");
        for raft in state.nodes.iter().filter_map(|capture| capture.process.as_ref()) {
            if !logs.contains(raft.log()) {
                logs.push(raft.log().clone());
            }
            if let Some(snapshot) = raft.snapshot().filter(|snapshot| !snapshots.contains(snapshot)) {
                snapshots.push(snapshot.clone());
            }
        }
    }

    /// The entry at an index, from any log of the run that also holds the entry at `end`.
    fn entry_leading_to(&self, end: LogEnd, index: Index) -> Option<Entry> {
        let leads_there = |log: &&Log| log.term_at(end.index) == Some(end.term) && log.get(index).is_some();
        self.logs.iter().find(leads_there)?.get(index).cloned()
    }

    /// State machine safety: compares everything that nodes consider committed with the list of committed entries, from
    /// the first on, and extends the list.
    fn check_committed(&mut self, report: &mut ViolationLog) {
        let state = self.now().clone();
        for capture in &state.nodes {
            let Some(raft) = &capture.process else { continue };
            let (log, base) = (raft.log(), raft.log().base());
            for at in 1..=raft.commit_index().min(log.last_index()).0 {
                let index = Index(at);
                let entry = log.get(index).cloned();
                let Some(known) = self.committed.get_mut(at as usize - 1) else {
                    let entry = entry.or_else(|| self.entry_leading_to(base, index));
                    let covered_last = (index == base.index).then_some(base.term);
                    let term = entry.as_ref().map(|entry| entry.term).or(covered_last);
                    self.committed.push(NaiveCommittedEntry {
                        entry,
                        term,
                        in_term: raft.term(),
                        is_contradicted: false,
                    });
                    continue;
                };
                let is_same = match &entry {
                    Some(entry) => known.matches(entry),
                    None => index != base.index || known.term.is_none_or(|term| term == base.term),
                };
                known.is_contradicted |= !is_same;
                report.require(is_same, Invariant::StateMachineSafety, String::new);
            }
        }
    }

    /// The latest committed configuration.
    fn committed_configuration(&self) -> Configuration {
        let configured = self.committed.iter().rev().find_map(|known| match &known.entry {
            Some(Entry { command: Command::Configure(next), .. }) => Some(**next),
            _ => None,
        });
        configured.unwrap_or(Configuration::of(self.now().first_members))
    }

    /// Whether a log holds a committed entry, or covers it by a snapshot.
    fn is_held(&self, log: &Log, index: Index) -> bool {
        let known = &self.committed[index.0 as usize - 1];
        index <= log.base().index || log.get(index).is_some_and(|entry| known.matches(entry))
    }
}

/// Whether `some` contains more than half of the nodes in `of`; true if `of` is empty.
fn is_majority(some: NodeSet, of: NodeSet) -> bool {
    of.is_empty() || 2 * some.intersection(of).len() > of.len()
}
