//! Follows the adds that LWW has discarded at one replica, while another still counts them. A read that lacks such an add
//! is stale, which it isn't once the add is gone everywhere.

use netsplit_sim::base::{NodeSet, OpId};
use netsplit_sim::protocol::{Key, Update};

use super::super::key_events::KeyEventKind;
use super::super::spans::TracePoint;
use super::super::tables::Tables;
use super::ReplicaTracker;
use crate::panels::readings::reported_loss;

/// An add that had been reported lost, and that a replica still held when some reads ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct HeldAdd {
    pub(crate) op: OpId,
    /// The end of the first of those reads.
    pub(crate) from: TracePoint,
    /// The end of the first read after them.
    pub(crate) until: Option<TracePoint>,
}

impl ReplicaTracker {
    /// Updates the held adds when the request `op` ends, if it is a read. The replicas that are `down` serve nothing.
    pub(in super::super) fn track_held_adds(&mut self, op: OpId, down: NodeSet, when: TracePoint, tables: &mut Tables) {
        if !tables.operation(op).is_some_and(|it| it.operation.update.is_read()) {
            return;
        }
        let since = self.last_read_end.replace(when);
        if self.reported_lost.is_empty() {
            return;
        }
        let mut held = std::mem::take(&mut tables.held_adds);
        let is_held = |op: OpId| {
            let add = tables.operation(op).filter(|it| matches!(it.operation.update, Update::Add(_)));
            self.is_reported(op)
                && add.is_some_and(|add| self.is_held_by(self.nodes.difference(down), &add.operation.key, op))
        };
        for add in held.iter_mut().filter(|add| add.until.is_none() && !is_held(add.op)) {
            add.until = Some(when);
        }
        for event in tables.key_events.iter().rev().take_while(|event| Some(event.when) > since) {
            if let KeyEventKind::Replica(event) = &event.kind {
                let op = reported_loss(event).map(|(op, _)| op).filter(|op| is_held(*op));
                held.extend(op.map(|op| HeldAdd { op, from: when, until: None }));
            }
        }
        tables.held_adds = held;
    }

    /// Whether one of these replicas holds an LWW version that includes an add.
    fn is_held_by(&self, replicas: NodeSet, key: &Key, add: OpId) -> bool {
        let mut stamps = replicas.iter().filter_map(|node| self.versions.held_by(node, key));
        stamps.any(|stamp| self.led_to(key, [self.lww_writes.get(&(key.clone(), stamp)), None])(add))
    }
}
