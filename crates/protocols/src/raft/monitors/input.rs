//! The input of a check: a summary of each node before and after the last event, and the new trace records.

use netsplit_sim::base::{Monotonic, NodeId, RecordId, SimTime};
use netsplit_sim::sim::{Kind, NodeSlot, TraceRecord, World};

use super::messages::HandledMessage;
use crate::raft::node::log::LogEnd;
use crate::raft::node::{Configuration, Index, Raft, RaftConfig, RaftNote, RaftRole, Term};

/// A node's role, without the role's state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum RoleSummary {
    /// No process is running.
    #[default]
    Down,
    /// With its leader, if it knows one.
    Follower(Option<NodeId>),
    PreCandidate,
    Candidate,
    Leader,
}

/// A summary of one node's state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct NodeSummary {
    pub(super) incarnation: u32,
    pub(super) role: RoleSummary,
    pub(super) term: Term,
    pub(super) vote: Option<NodeId>,
    pub(super) base: LogEnd,
    pub(super) end: LogEnd,
    pub(super) commit: Index,
    pub(super) applied: Index,
    pub(super) configuration: Configuration,
}

impl NodeSummary {
    /// Summarises a simulated node's Raft state. A node without a running process counts as down.
    pub(super) fn from_slot(slot: &NodeSlot<Raft>) -> Self {
        let incarnation = slot.incarnation();
        let Some(raft) = slot.process() else { return Self { incarnation, ..Self::default() } };
        let role = match raft.role() {
            RaftRole::Follower { leader } => RoleSummary::Follower(*leader),
            RaftRole::PreCandidate(_) => RoleSummary::PreCandidate,
            RaftRole::Candidate(_) => RoleSummary::Candidate,
            RaftRole::Leader(_) => RoleSummary::Leader,
        };
        Self {
            incarnation,
            role,
            term: raft.term(),
            vote: raft.voted_for(),
            base: raft.log().base(),
            end: raft.log().end(),
            commit: raft.commit_index(),
            applied: raft.applied_index(),
            configuration: raft.configuration(),
        }
    }

    pub(super) fn is_running(&self) -> bool {
        self.role != RoleSummary::Down
    }

    pub(super) fn is_leader(&self) -> bool {
        self.role == RoleSummary::Leader
    }

    /// Whether this is still the same running process as before.
    pub(super) fn is_same_process(&self, was: &Self) -> bool {
        self.is_running() && was.is_running() && self.incarnation == was.incarnation
    }

    /// Whether it has become the leader of its term since the last check.
    pub(super) fn became_leader(&self, was: &Self) -> bool {
        self.is_leader() && !(was.is_leader() && was.term == self.term && self.is_same_process(was))
    }
}

/// What the monitors check after an event: the world, node summaries, and what happened since the last check.
pub(super) struct MonitorInput<'a> {
    pub(super) world: &'a World<Raft>,
    pub(super) config: &'a RaftConfig,
    pub(super) now: SimTime,
    /// The nodes at the last check. New ones have default values.
    pub(super) before: &'a [NodeSummary],
    /// The nodes now.
    pub(super) after: &'a [NodeSummary],
    /// The new trace records.
    pub(super) records: &'a [TraceRecord<Raft>],
    /// The messages between nodes that were handled, according to the new records.
    pub(super) handled: &'a [HandledMessage],
}

impl<'a> MonitorInput<'a> {
    /// The nodes in id order, each with its summary before and after the last event.
    pub(super) fn nodes(&self) -> impl Iterator<Item = (NodeId, &'a NodeSummary, &'a NodeSummary)> {
        let pairs = self.before.iter().zip(self.after).enumerate();
        pairs.map(|(at, (was, is))| (NodeId::from_slot(at), was, is))
    }

    /// The nodes that currently believe they are leader, with their state.
    pub(super) fn leaders(&self) -> impl Iterator<Item = (NodeId, &'a NodeSummary)> {
        self.nodes().filter(|(_, _, is)| is.is_leader()).map(|(node, _, is)| (node, is))
    }

    /// A node's Raft state, if its process is running.
    pub(super) fn raft(&self, node: NodeId) -> Option<&'a Raft> {
        self.world.node(node)?.process()
    }

    /// The reading of a node's monotonic clock.
    pub(super) fn clock(&self, node: NodeId) -> Monotonic {
        self.world.node(node).map_or(Monotonic(0), |slot| slot.clock(self.now).monotonic)
    }

    /// The decisions that nodes have recorded in the trace since the last check, each with its node and the record that
    /// caused it.
    pub(super) fn notes(&self) -> impl Iterator<Item = (NodeId, &'a RaftNote, Option<RecordId>)> {
        self.records.iter().filter_map(|record| match &record.kind {
            Kind::Note { node, note } => Some((*node, note, record.cause)),
            _ => None,
        })
    }
}
