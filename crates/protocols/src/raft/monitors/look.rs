//! The input of a check: a summary of each server before and after the last event, and the new trace records.

use netsplit_sim::base::{Monotonic, NodeId, RecordId, SimTime};
use netsplit_sim::sim::{Kind, NodeSlot, TraceRecord, World};

use super::mail::Handled;
use crate::raft::node::log::LogEnd;
use crate::raft::node::{Configuration, Index, Raft, RaftConfig, RaftNote, RaftRole, Term};

/// A server's role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Part {
    /// No process is running.
    #[default]
    Down,
    /// With its leader, if it knows one.
    Follower(Option<NodeId>),
    PreCandidate,
    Candidate,
    Leader,
}

/// A summary of one server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Seen {
    pub(super) incarnation: u32,
    pub(super) part: Part,
    pub(super) term: Term,
    pub(super) vote: Option<NodeId>,
    pub(super) base: LogEnd,
    pub(super) end: LogEnd,
    pub(super) commit: Index,
    pub(super) applied: Index,
    pub(super) configuration: Configuration,
}

impl Seen {
    pub(super) fn of(slot: &NodeSlot<Raft>) -> Self {
        let incarnation = slot.incarnation();
        let Some(raft) = slot.process() else { return Self { incarnation, ..Self::default() } };
        let part = match raft.role() {
            RaftRole::Follower { leader } => Part::Follower(*leader),
            RaftRole::PreCandidate(_) => Part::PreCandidate,
            RaftRole::Candidate(_) => Part::Candidate,
            RaftRole::Leader(_) => Part::Leader,
        };
        Self {
            incarnation,
            part,
            term: raft.term(),
            vote: raft.voted_for(),
            base: raft.log().base(),
            end: raft.log().end(),
            commit: raft.commit_index(),
            applied: raft.applied_index(),
            configuration: raft.configuration(),
        }
    }

    pub(super) fn runs(&self) -> bool {
        self.part != Part::Down
    }

    pub(super) fn leads(&self) -> bool {
        self.part == Part::Leader
    }

    /// Whether this is still the same running process as before.
    pub(super) fn continues(&self, was: &Self) -> bool {
        self.runs() && was.runs() && self.incarnation == was.incarnation
    }

    /// Whether it has become the leader of its term since the last check.
    pub(super) fn has_come_to_lead(&self, was: &Self) -> bool {
        self.leads() && !(was.leads() && was.term == self.term && self.continues(was))
    }
}

pub(super) struct Look<'a> {
    pub(super) world: &'a World<Raft>,
    pub(super) config: &'a RaftConfig,
    pub(super) now: SimTime,
    /// The servers at the last check. New ones have default values.
    pub(super) was: &'a [Seen],
    pub(super) is: &'a [Seen],
    /// The new trace records.
    pub(super) records: &'a [TraceRecord<Raft>],
    /// The messages between servers that the new records say were handled.
    pub(super) handled: &'a [Handled],
}

impl<'a> Look<'a> {
    /// The servers in order of their ids, before and after the last event.
    pub(super) fn servers(&self) -> impl Iterator<Item = (NodeId, &'a Seen, &'a Seen)> {
        let pairs = self.was.iter().zip(self.is).enumerate();
        pairs.map(|(at, (was, is))| (NodeId::from_slot(at), was, is))
    }

    pub(super) fn leaders(&self) -> impl Iterator<Item = (NodeId, &'a Seen)> {
        self.servers().filter(|(_, _, is)| is.leads()).map(|(node, _, is)| (node, is))
    }

    pub(super) fn raft(&self, node: NodeId) -> Option<&'a Raft> {
        self.world.node(node)?.process()
    }

    /// The reading of a node's monotonic clock.
    pub(super) fn reading(&self, node: NodeId) -> Monotonic {
        self.world.node(node).map_or(Monotonic(0), |slot| slot.clock(self.now).monotonic)
    }

    /// The new notes, each with the record that caused it.
    pub(super) fn notes(&self) -> impl Iterator<Item = (NodeId, &'a RaftNote, Option<RecordId>)> {
        self.records.iter().filter_map(|record| match &record.kind {
            Kind::Note { node, note } => Some((*node, note, record.cause)),
            _ => None,
        })
    }
}
