//! The input of a check: the world, the records since the last check, and the nodes that these may have changed.

use netsplit_sim::base::{Endpoint, NodeId, NodeSet};
use netsplit_sim::sim::{Command, Kind, NodeSlot, TraceRecord, World};

use crate::leaderless::node::{Leaderless, LeaderlessNote};

/// What the monitors check after an event: the world, the new trace records and the nodes they affect.
pub(super) struct MonitorInput<'a> {
    pub(super) world: &'a World<Leaderless>,
    pub(super) records: &'a [TraceRecord<Leaderless>],
    /// The nodes whose memory or disk may have changed.
    pub(super) touched: NodeSet,
    /// The nodes whose disk was erased.
    pub(super) wiped: NodeSet,
}

impl<'a> MonitorInput<'a> {
    pub(super) fn new(world: &'a World<Leaderless>, records: &'a [TraceRecord<Leaderless>]) -> Self {
        let (mut touched, mut wiped) = (NodeSet::EMPTY, NodeSet::EMPTY);
        for record in records {
            let node = match &record.kind {
                Kind::Started { node, .. }
                | Kind::Stopped { node, .. }
                | Kind::TimerFired { node, .. }
                | Kind::Persisting { node, .. }
                | Kind::Persisted { node, .. }
                | Kind::Note { node, .. }
                | Kind::Awaits { node, .. }
                | Kind::Settled { node, .. }
                | Kind::Delivered { to: Endpoint::Node(node), .. } => *node,
                Kind::Command(Command::Wipe(node)) => {
                    wiped.insert(*node);
                    *node
                }
                Kind::Command(Command::Crash { node, .. }) => *node,
                Kind::Command(_)
                | Kind::Sent { .. }
                | Kind::Duplicated { .. }
                | Kind::Dropped { .. }
                | Kind::Held { .. }
                | Kind::Delivered { .. }
                | Kind::WaitingFor { .. }
                | Kind::Invoked { .. }
                | Kind::Attempted { .. }
                | Kind::AttemptEnded { .. }
                | Kind::Ended { .. }
                | Kind::Flapped { .. }
                | Kind::LeaseOver { .. }
                | Kind::Halted(_) => continue,
            };
            touched.insert(node);
        }
        Self { world, records, touched, wiped }
    }

    /// The nodes whose memory or disk may have changed since the last check, each with its process and disk.
    pub(super) fn touched(&self) -> impl Iterator<Item = (NodeId, &'a NodeSlot<Leaderless>)> + '_ {
        self.touched.iter().filter_map(|node| Some((node, self.world.node(node)?)))
    }

    /// The decisions that nodes have recorded in the trace since the last check, each with its node.
    pub(super) fn notes(&self) -> impl Iterator<Item = (NodeId, &'a LeaderlessNote)> + '_ {
        self.records.iter().filter_map(|record| match &record.kind {
            Kind::Note { node, note } => Some((*node, note)),
            _ => None,
        })
    }
}
