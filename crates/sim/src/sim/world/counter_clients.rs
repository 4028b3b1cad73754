//! Clients that share one counter. Each alternates between adding its own amount and reading, whatever the protocol, so
//! that all protocols get the same requests. Like a database driver with health checks, it avoids nodes that it can't
//! reach or that have stopped.

use super::World;
use crate::base::{ClientId, Endpoint, NodeId, NodeSet};
use crate::protocol::Protocol;
use crate::sim::{LinkHealth, NodeStatus};

impl<P: Protocol> World<P> {
    /// Makes all clients share a counter. `amounts` is what each adds, in order; one without an amount only reads.
    #[doc(hidden)]
    pub fn share_counter(&mut self, amounts: &[u32]) {
        for (slot, client) in self.clients.iter_mut().enumerate() {
            client.counter_amount = Some(amounts.get(slot).copied().unwrap_or(0));
        }
    }

    /// The nodes that pass a client's health checks. `None` if it makes none.
    pub(super) fn healthy_nodes(&self, client: ClientId) -> Option<NodeSet> {
        self.clients[client.slot()].counter_amount?;
        let is_up = |from: Endpoint, to: Endpoint| self.network.link(from, to).health() == LinkHealth::Up;
        let is_healthy = |node: &NodeId| {
            self.nodes[node.slot()].status == NodeStatus::Up
                && is_up(client.into(), (*node).into())
                && is_up((*node).into(), client.into())
        };
        Some(NodeSet::first(self.contact_count()).iter().filter(is_healthy).collect())
    }
}
