//! Applies commands. Each is recorded first, and is the cause of its immediate consequences.

use super::{Event, Halt, Kind, NodeSlot, NodeStatus, World};
use crate::base::{Distribution, Endpoint, NodeId, RecordId, range};
use crate::protocol::{AdminCommand, Input, Protocol, Role, Typing};
use crate::sim::command::{Command, LinkSpec};
use crate::sim::disk::Disk;
use crate::sim::node::QueuedInput;
use crate::sim::site::Site;

impl<P: Protocol> World<P> {
    /// Executes the command at `index` in the configured schedule, now that it is due.
    pub(super) fn on_scheduled(&mut self, index: u32) {
        let (_, command) = self.config.schedule[index as usize].clone();
        // Scenarios are checked before they run. A command that is invalid even so has no effect.
        if command.check(self.node_count(), self.clients.len() as u8).is_ok() {
            self.execute_command(&command);
        }
    }

    /// Records an already validated command, such as a fault or a client operation, in the trace and carries it out.
    pub(super) fn execute_command(&mut self, command: &Command) {
        let cause = self.record(None, &Kind::Command(command.clone()));
        self.counters.commands += 1;
        match command {
            Command::Cut(link_spec) => self.set_cut(*link_spec, true),
            Command::CutMany(links) => links.iter().for_each(|&link_spec| self.set_cut(link_spec, true)),
            Command::Heal(link_spec) => self.heal(*link_spec),
            Command::HealMany(links) => links.iter().for_each(|&link_spec| self.heal(link_spec)),
            Command::Partition { groups } => self.partition(groups),
            Command::HealAll => self.heal_all(),
            Command::Isolate(endpoint) => self.isolate(*endpoint),
            Command::SetLink { wire: link_spec, patch } => {
                for (from, to) in link_spec.directed() {
                    self.network.link_mut(from, to).settings_mut().apply(patch);
                }
            }
            Command::Flap { wire: link_spec, up, down } => self.flap(*link_spec, *up, *down),
            Command::Crash { node, keep_some } => self.crash(*node, *keep_some, cause),
            Command::Restart(node) => self.restart(*node, cause),
            Command::Wipe(node) => self.wipe(*node, cause),
            Command::Pause(node) => self.pause(*node),
            Command::Resume(node) => self.resume(*node),
            Command::SetService { node, service } => self.nodes[node.slot()].service_time = *service,
            Command::SetSync { node, sync } => self.nodes[node.slot()].disk.sync = *sync,
            Command::SetLying { node, flush_after } => self.nodes[node.slot()].disk.set_lying(*flush_after),
            Command::SetDrift { node, drift } => {
                self.nodes[node.slot()].clock.set_drift(self.now.time, *drift);
                self.reschedule_timers(*node);
            }
            Command::StepWall { node, by_us } => self.nodes[node.slot()].clock.step_wall(*by_us),
            Command::Invoke { client, operation, contact } => {
                self.invoke(*client, operation.clone(), *contact, false, Some(cause));
            }
            Command::SetWorkload { client, on: true } => self.start_workload(*client),
            Command::SetWorkload { client, on: false } => self.stop_workload(*client),
            Command::Sleep { client, stops_clock } => self.sleep(*client, *stops_clock),
            Command::Wake(client) => self.wake(*client),
            Command::AddNode => self.add_node(cause),
            Command::Order { node, order } => self.deliver_admin_command(*node, *order, cause),
            Command::Type { node, typing } => self.type_at(*node, typing.clone(), cause),
            Command::Move { who, to, delays } => self.move_to(*who, to, delays),
        }
    }

    /// Moves a node or client to another geographic location, and sets the `delays` of its links to the listed peers.
    /// Messages already in flight keep their arrival times.
    fn move_to(&mut self, who: Endpoint, to: &Site, delays: &[(Endpoint, Distribution)]) {
        self.sites.retain(|(other, _)| *other != who);
        self.sites.push((who, to.clone()));
        for (other, delay) in delays {
            for (from, to) in LinkSpec::both(who, *other).directed() {
                self.network.link_mut(from, to).settings_mut().delay = *delay;
            }
        }
    }

    /// Cuts or restores the given link. Cutting it drops the messages in flight on it.
    fn set_cut(&mut self, link_spec: LinkSpec, is_cut: bool) {
        for (from, to) in link_spec.directed() {
            self.network.link_mut(from, to).set_cut(is_cut);
            if is_cut {
                self.drop_flights(from, to);
            }
        }
    }

    /// Restores a link that is cut or flapping.
    fn heal(&mut self, link_spec: LinkSpec) {
        self.set_cut(link_spec, false);
        for (from, to) in link_spec.directed() {
            self.network.link_mut(from, to).stop_flapping();
        }
    }

    /// Partitions the network: cuts all links between the groups, and heals all links within each group.
    fn partition(&mut self, groups: &[Vec<Endpoint>]) {
        for (at, group) in groups.iter().enumerate() {
            for (other_at, other) in groups.iter().enumerate() {
                for (&from, &to) in group.iter().flat_map(|from| other.iter().map(move |to| (from, to))) {
                    let is_link = from != to && (from.node().is_some() || to.node().is_some());
                    match LinkSpec::one_way(from, to) {
                        link_spec if is_link && at != other_at => self.set_cut(link_spec, true),
                        link_spec if is_link => self.heal(link_spec),
                        _ => {}
                    }
                }
            }
        }
    }

    /// Restores every link that is cut or flapping.
    fn heal_all(&mut self) {
        let all: Vec<_> = self.network.iter().map(|(from, to, _)| LinkSpec::one_way(from, to)).collect();
        for link_spec in all {
            self.heal(link_spec);
        }
    }

    /// Cuts all links of a node or client, in both directions.
    fn isolate(&mut self, endpoint: Endpoint) {
        for other in self.network.peers(endpoint) {
            self.set_cut(LinkSpec::both(endpoint, other), true);
        }
    }

    /// Makes a link go up and down repeatedly. `up` and `down` give the random length of each phase.
    fn flap(&mut self, link_spec: LinkSpec, up: Distribution, down: Distribution) {
        for (from, to) in link_spec.directed() {
            let (generation, first) = self.network.link_mut(from, to).start_flapping(self.now.time, up, down);
            let link = self.network.link_id(from, to);
            self.queue.push(first, Event::Flap { link, generation });
        }
    }

    /// Crashes a node, which loses its unsynced disk writes. With `keep_some`, a random number of them survive.
    fn crash(&mut self, node: NodeId, keep_some: bool, cause: RecordId) {
        let slot = &mut self.nodes[node.slot()];
        if slot.status == NodeStatus::Down {
            return;
        }
        let survivors = if keep_some { Self::draw_survivors(slot) } else { 0 };
        let lost = slot.disk.crash(survivors);
        self.stop_process(node, lost, cause);
    }

    /// Draws how many unsynced writes survive a crash.
    fn draw_survivors(slot: &mut NodeSlot<P>) -> usize {
        let n = slot.crashes;
        slot.crashes += 1;
        let unsynced = slot.disk.unsynced() as u64;
        range(slot.crash_draws.at(n), 0, unsynced) as usize
    }

    /// Ends a node's process and drops its queued inputs. `lost_writes`, the number of disk writes lost, goes into the
    /// trace.
    fn stop_process(&mut self, node: NodeId, lost_writes: usize, cause: RecordId) {
        let inbox = self.nodes[node.slot()].lose_process(self.now.time);
        self.record(Some(cause), &Kind::Stopped { node, lost_writes: lost_writes as u32 });
        for waiting in inbox {
            if let QueuedInput::Message { from, message, payload } = waiting {
                self.drop_queued(node, from, message, &payload);
            }
        }
    }

    /// Starts a new process on a node from its disk's content, if the node is down.
    fn restart(&mut self, node: NodeId, cause: RecordId) {
        if self.nodes[node.slot()].status == NodeStatus::Down {
            self.start_process(node, Some(cause));
        }
    }

    /// Erases a node's disk and stops its process.
    fn wipe(&mut self, node: NodeId, cause: RecordId) {
        let slot = &mut self.nodes[node.slot()];
        let (was_up, unsynced) = (slot.status != NodeStatus::Down, slot.disk.unsynced());
        slot.disk.wipe();
        if was_up {
            self.stop_process(node, unsynced, cause);
        }
    }

    /// Freezes a node's process: it keeps its state, and its inputs queue up until it is resumed.
    fn pause(&mut self, node: NodeId) {
        let slot = &mut self.nodes[node.slot()];
        if slot.status == NodeStatus::Up {
            slot.status = NodeStatus::Paused;
            slot.draining = None;
        }
    }

    /// Unfreezes a paused node, which then processes its queued inputs.
    fn resume(&mut self, node: NodeId) {
        let slot = &mut self.nodes[node.slot()];
        if slot.status == NodeStatus::Paused {
            slot.status = NodeStatus::Up;
            self.drain_inbox(node);
        }
    }

    /// Delivers an admin command. The operator's connection is not part of the simulated network. A command that names
    /// no node goes to the node that the protocol designates, or else to the current leader. A node that is down
    /// doesn't get it.
    fn deliver_admin_command(&mut self, node: Option<NodeId>, order: AdminCommand, cause: RecordId) {
        let Some(node) = node.or_else(|| P::takes_order(order)).or_else(|| self.current_leader()) else { return };
        let slot = &self.nodes[node.slot()];
        match slot.status {
            NodeStatus::Down => {}
            _ if slot.must_queue() => self.enqueue_input(node, QueuedInput::Order { order, record: cause }),
            NodeStatus::Up | NodeStatus::Paused => self.handle(node, Input::Order(order), cause),
        }
    }

    /// Passes a user's edit of a collaborative text to the node where it was typed. It is ignored if the node is down.
    fn type_at(&mut self, node: NodeId, typing: Typing, cause: RecordId) {
        let slot = &self.nodes[node.slot()];
        match slot.status {
            NodeStatus::Down => {}
            _ if slot.must_queue() => self.enqueue_input(node, QueuedInput::Typed { typing, record: cause }),
            NodeStatus::Up | NodeStatus::Paused => self.handle(node, Input::Typed(typing), cause),
        }
    }

    /// Of the running nodes that believe that they are the leader, the one with the highest epoch.
    fn current_leader(&self) -> Option<NodeId> {
        let leads = |(node, slot): (NodeId, &NodeSlot<P>)| {
            let seen = slot.process.as_ref().filter(|_| slot.status == NodeStatus::Up)?.observe();
            (seen.role == Role::Leader).then_some((seen.epoch, node))
        };
        self.nodes().filter_map(leads).max().map(|(_, node)| node)
    }

    /// Adds a node with an empty disk and starts it, or halts the run if no node id is left.
    fn add_node(&mut self, cause: RecordId) {
        if self.nodes.len() >= usize::from(NodeId::MAX) {
            return self.halt(Halt::Nodes);
        }
        let node = NodeId::from_slot(self.nodes.len());
        self.nodes.push(NodeSlot::new(self.seed, node, Disk::new(self.config.disk.sync)));
        self.network.add_node();
        self.start_process(node, Some(cause));
    }
}
