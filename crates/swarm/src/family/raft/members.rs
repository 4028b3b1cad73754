//! Draws membership changes as an operator makes them. An order is repeated, since it is rejected while there is no
//! leader or the leader may not change the configuration yet. A removed node may be shut down once its removal is
//! committed (`retire`). A node whose disk was wiped stays down, is removed, and is replaced by one with a new id.
//!
//! It is not known beforehand which orders will succeed. A majority of the voters must be up after healing in any case,
//! so in the wipe class fewer than half of the initial nodes are ever wiped or removed.

use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::Command;

use crate::FaultClass;
use crate::draws::Draws;

/// The most membership changes in one generated scenario.
const CHANGES_MAX: u64 = 5;

/// The period of a test run in which a node exists and may run: from when it is added until its disk is wiped.
#[derive(Clone, Copy, Debug)]
pub(super) struct NodeLifetime {
    pub(super) node: NodeId,
    pub(super) from: SimTime,
    /// When its disk was wiped. From then on it must not be restarted.
    pub(super) until: Option<SimTime>,
}

/// The membership changes of one generated Raft scenario: their commands, and when each node exists.
pub(super) struct MembershipPlan {
    pub(super) commands: Vec<(SimTime, Command)>,
    pub(super) lifetimes: Vec<NodeLifetime>,
    /// The last order about each node, which may be repeated after healing.
    pub(super) last_orders: Vec<AdminCommand>,
    /// For each change, when it is first ordered, and the node that it adds or removes.
    pub(super) changes: Vec<(SimTime, NodeId)>,
    /// When the operator shuts down a removed node, if its removal is committed by then.
    pub(super) retirements: Vec<(SimTime, NodeId)>,
    /// How many nodes may still be wiped or removed.
    removable: usize,
}

impl MembershipPlan {
    /// Draws random membership changes between `start` and `heal_at`, for a cluster that begins with `nodes` nodes.
    pub(super) fn draw(draws: &mut Draws, class: FaultClass, nodes: u8, start: SimTime, heal_at: SimTime) -> Self {
        let lives =
            (1..=nodes).map(|node| NodeLifetime { node: NodeId(node), from: SimTime::ZERO, until: None }).collect();
        let spare = if class == FaultClass::Wipe { usize::from(nodes.saturating_sub(1) / 2) } else { usize::MAX };
        let (commands, unfinished, changes, retirements) = Default::default();
        let mut members =
            Self { commands, lifetimes: lives, last_orders: unfinished, changes, retirements, removable: spare };
        let is_eventful = class == FaultClass::Wipe || draws.percent(45);
        let changes = if is_eventful { draws.range(1, CHANGES_MAX) } else { 0 };
        let mut at = draws.time(start, SimTime(start.0 + 1_000_000));
        // A hasty operator gives orders while another change is still uncommitted.
        let is_hasty = draws.percent(35);
        for n in 0..changes {
            let is_wipe = class == FaultClass::Wipe && (n == 0 || draws.percent(35));
            let next = match draws.range(0, 9) {
                _ if is_wipe && members.removable > 0 => members.replace_wiped(draws, at),
                0..=4 => members.add(draws, at),
                5 => members.add_learner(draws, at),
                _ if members.removable > 0 => members.remove(draws, at),
                _ => members.add(draws, at),
            };
            at = if is_hasty { at + draws.log_uniform(500, 60_000) } else { next + draws.log_uniform(1_000, 800_000) };
            if at >= heal_at {
                break;
            }
        }
        members.commands.retain(|(time, _)| *time < heal_at);
        members.lifetimes.retain(|life| life.from < heal_at);
        let existing: Vec<NodeId> = members.lifetimes.iter().map(|life| life.node).collect();
        members.last_orders.retain(|order| existing.contains(&order.node()));
        members
    }

    /// The nodes whose disks were never wiped: those that healing restarts.
    pub(super) fn unwiped_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.lifetimes.iter().filter(|life| life.until.is_none()).map(|life| life.node)
    }

    /// The nodes that exist at a time, and can be hit by a fault.
    pub(super) fn nodes_at(&self, time: SimTime) -> Vec<NodeId> {
        let lives = |life: &&NodeLifetime| life.from <= time && life.until.is_none_or(|until| time < until);
        self.lifetimes.iter().filter(lives).map(|life| life.node).collect()
    }

    /// Whether a node may be started at a time.
    pub(super) fn may_start(&self, node: NodeId, time: SimTime) -> bool {
        self.lifetimes.iter().any(|life| life.node == node && life.until.is_none_or(|until| time < until))
    }

    /// Adds a node, no earlier than the previous one, since ids are assigned in time order. Returns its id and when it
    /// is added.
    fn new_node(&mut self, at: SimTime) -> (NodeId, SimTime) {
        let node = NodeId(self.lifetimes.len() as u8 + 1);
        let at = self.lifetimes.last().map_or(at, |last| at.max(last.from));
        self.commands.push((at, Command::AddNode));
        self.lifetimes.push(NodeLifetime { node, from: at, until: None });
        (node, at)
    }

    /// Schedules an operator's command several times from `at` on, since it may be rejected. Returns the time of the
    /// last.
    fn schedule_order(&mut self, draws: &mut Draws, order: AdminCommand, at: SimTime) -> SimTime {
        let gap = draws.log_uniform(20_000, 400_000);
        let times = draws.range(2, 6);
        for n in 0..times {
            self.commands.push((SimTime(at.0 + n * gap.0), Command::Order { node: None, order }));
        }
        self.changes.push((at, order.node()));
        self.last_orders.retain(|earlier| earlier.node() != order.node());
        self.last_orders.push(order);
        SimTime(at.0 + (times - 1) * gap.0)
    }

    /// Schedules a new node and the operator's commands to add it as a voter. Returns the time of the last command.
    fn add(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let (node, at) = self.new_node(at);
        let wait = draws.log_uniform(1_000, 50_000);
        self.schedule_order(draws, AdminCommand::AddServer(node), at + wait)
    }

    /// Schedules a new node and the operator's commands to add it as a learner. Returns the time of the last command.
    fn add_learner(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let (node, at) = self.new_node(at);
        let wait = draws.log_uniform(1_000, 50_000);
        self.schedule_order(draws, AdminCommand::AddLearner(node), at + wait)
    }

    /// Schedules the removal of a random node, sometimes after making it the leader. Returns the time of the last
    /// removal command.
    fn remove(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let existing = self.nodes_at(at);
        let node = draws.pick(&existing);
        let mut ordered_at = at;
        if draws.percent(50) {
            // Make it the leader first, to test a leader that removes itself.
            self.commands.push((at, Command::Order { node: None, order: AdminCommand::Transfer { to: node } }));
            ordered_at += draws.log_uniform(2_000, 200_000);
        }
        let ordered = self.schedule_order(draws, AdminCommand::RemoveServer(node), ordered_at);
        if draws.percent(60) {
            self.retirements.push((ordered_at + draws.log_uniform(2_000, 2_000_000), node));
        }
        self.removable = self.removable.saturating_sub(1);
        ordered
    }

    /// Schedules a random node's disk wipe, its removal, and the addition of a replacement. Returns the time of the
    /// last command.
    fn replace_wiped(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let existing = self.nodes_at(at);
        let node = draws.pick(&existing);
        self.commands.push((at, Command::Wipe(node)));
        self.mark_wiped(node, at);
        let wait = draws.log_uniform(1_000, 300_000);
        let (first, second) = if draws.percent(50) {
            let removed = self.schedule_order(draws, AdminCommand::RemoveServer(node), at + wait);
            (removed, self.add(draws, removed + SimDuration::from_millis(20)))
        } else {
            let added = self.add(draws, at + wait);
            (added, self.schedule_order(draws, AdminCommand::RemoveServer(node), added + SimDuration::from_millis(20)))
        };
        first.max(second)
    }

    /// Records that a node's disk is wiped at time `at`, so that it is never restarted afterwards.
    fn mark_wiped(&mut self, node: NodeId, at: SimTime) {
        self.removable = self.removable.saturating_sub(1);
        if let Some(life) = self.lifetimes.iter_mut().find(|life| life.node == node) {
            life.until = Some(at);
        }
    }
}
