//! Messages at a node: which of them queue, which are shed or dropped, and when the protocol gets them.

use netsplit_protocols::raft::node::FollowerReads;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Role;

use super::{Event, Simulation};
use crate::group::{NEVER, Release, Work};
use crate::node_queue::Task;

impl Simulation {
    /// Handles a message that has reached a node: queues it, or delivers it at once if it needs no thread. A request
    /// that finds the queue full is rejected.
    pub(super) fn on_arrival_at_node(&mut self, shard: u8, node: NodeId, ticket: u32, work: Work) {
        if !self.must_queue(shard, node, work) {
            return self.release(shard, ticket, Release::Process);
        }
        let queue = &mut self.shards[usize::from(shard)].queues[node.slot()];
        let deadline = match work {
            Work::Request { .. } if (1..=queue.requests).contains(&self.settings.queue_limit) => {
                self.counts.shed += 1;
                return self.release(shard, ticket, Release::Reject);
            }
            Work::Request { id, .. } => self.router.deadline(id).unwrap_or(self.now),
            _ => NEVER,
        };
        queue.push(Task { ticket, work, arrived_at: self.now, deadline }, &self.settings);
        self.serve(shard, node);
    }

    /// Whether a message has to wait for one of the node's threads, instead of going straight to its protocol. False if
    /// the node is down.
    fn must_queue(&self, shard: u8, node: NodeId, work: Work) -> bool {
        let (shard, settings) = (&self.shards[usize::from(shard)], &self.settings);
        let Some(seen) = shard.group.observe(node) else { return false };
        match work {
            // Redirecting or forwarding a request takes no time.
            Work::Request { is_read, .. } => {
                let refuses_reads = self.scenario.system.capabilities().follower_reads() == Some(FollowerReads::Refuse);
                matches!(seen.role, Role::Leader | Role::Replica) || is_read && !refuses_reads
            }
            Work::Forwarded => true,
            _ if settings.shared_queue => true,
            Work::Replication(0) => shard.queues[node.slot()].replication > 0,
            Work::Replication(_) => !settings.replication_cost.is_zero(),
            Work::Repair(_) => !settings.repair_cost.is_zero(),
            Work::Control => false,
        }
    }

    /// Starts a node's waiting messages on its free threads. If `drop_expired` is on, it discards the requests whose
    /// deadline has passed.
    pub(super) fn serve(&mut self, shard: u8, node: NodeId) {
        loop {
            let queue = &mut self.shards[usize::from(shard)].queues[node.slot()];
            let Some(task) = queue.pop(self.now, &self.settings) else { return };
            if self.settings.drop_expired && task.deadline <= self.now {
                self.counts.dropped += 1;
                self.release(shard, task.ticket, Release::Drop);
            } else {
                if let Work::Request { id, .. } = task.work {
                    self.router.set_queued(id, self.now.since(task.arrived_at));
                }
                let (takes, incarnation) = (queue.start(self.now, task, &self.settings), queue.incarnation);
                self.schedule(takes, Event::Served { shard, node, incarnation, ticket: task.ticket });
            }
        }
    }

    /// Handles the end of a message's service time: frees its thread, delivers it to the protocol if it is complete,
    /// and starts the next one. A stall postpones this, and a crash since `incarnation` cancels it.
    pub(super) fn on_served(&mut self, shard: u8, node: NodeId, incarnation: u32, ticket: u32) {
        let queue = &mut self.shards[usize::from(shard)].queues[node.slot()];
        if queue.incarnation != incarnation {
            return;
        }
        if self.now < queue.stalled_until {
            return self.events.push(queue.stalled_until, Event::Served { shard, node, incarnation, ticket });
        }
        if queue.finish(self.now, ticket, &self.settings) {
            self.release(shard, ticket, Release::Process);
        }
        self.serve(shard, node);
    }

    /// Delivers, rejects or drops the message that a shard is holding back under `ticket`.
    pub(super) fn release(&mut self, shard: u8, ticket: u32, how: Release) {
        self.with_group(shard, |group, now| group.release(now, ticket, how));
    }
}
