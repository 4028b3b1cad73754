//! Draws membership changes as an operator makes them. An order is repeated, since it is refused while there is no leader, or
//! while the leader may not change the configuration yet. A removed server may be shut down once its removal is committed
//! (`retire`). A server whose disk was wiped stays down, is removed, and is replaced by one with a new id.
//!
//! It is not known beforehand which orders will succeed. In any case a majority of the voters must be up after healing, so in the
//! class of wiped disks fewer than half of the initial servers are ever wiped or removed.

use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::Order;
use netsplit_sim::sim::Command;

use crate::Class;
use crate::draws::Draws;

/// The most changes in a seed.
const CHANGES_MAX: u64 = 5;

/// When a server exists and may run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Life {
    pub(super) node: NodeId,
    pub(super) from: SimTime,
    /// When its disk was wiped. From then on it must not be restarted.
    pub(super) until: Option<SimTime>,
}

/// The membership changes of one seed.
pub(super) struct Members {
    pub(super) commands: Vec<(SimTime, Command)>,
    pub(super) lives: Vec<Life>,
    /// The last order about each server, which may be repeated after healing.
    pub(super) unfinished: Vec<Order>,
    /// For each change, when it is first ordered, and the server that it adds or removes.
    pub(super) changes: Vec<(SimTime, NodeId)>,
    /// When the operator shuts down a removed server, if its removal is committed by then.
    pub(super) retirements: Vec<(SimTime, NodeId)>,
    /// How many servers may still be wiped or removed.
    spare: usize,
}

impl Members {
    pub(super) fn draw(draws: &mut Draws, class: Class, nodes: u8, start: SimTime, heal_at: SimTime) -> Self {
        let lives = (1..=nodes).map(|node| Life { node: NodeId(node), from: SimTime::ZERO, until: None }).collect();
        let spare = if class == Class::Wipe { usize::from(nodes.saturating_sub(1) / 2) } else { usize::MAX };
        let (commands, unfinished, changes, retirements) = Default::default();
        let mut members = Self { commands, lives, unfinished, changes, retirements, spare };
        let is_eventful = class == Class::Wipe || draws.percent(45);
        let changes = if is_eventful { draws.range(1, CHANGES_MAX) } else { 0 };
        let mut at = draws.time(start, SimTime(start.0 + 1_000_000));
        // A hasty operator gives orders while another change is still uncommitted.
        let is_hasty = draws.percent(35);
        for n in 0..changes {
            let is_wipe = class == Class::Wipe && (n == 0 || draws.percent(35));
            let next = match draws.range(0, 9) {
                _ if is_wipe && members.spare > 0 => members.replace_wiped(draws, at),
                0..=4 => members.add(draws, at),
                5 => members.add_learner(draws, at),
                _ if members.spare > 0 => members.remove(draws, at),
                _ => members.add(draws, at),
            };
            at = if is_hasty { at + draws.any_size(500, 60_000) } else { next + draws.any_size(1_000, 800_000) };
            if at >= heal_at {
                break;
            }
        }
        members.commands.retain(|(time, _)| *time < heal_at);
        members.lives.retain(|life| life.from < heal_at);
        let there: Vec<NodeId> = members.lives.iter().map(|life| life.node).collect();
        members.unfinished.retain(|order| there.contains(&order.node()));
        members
    }

    /// The servers whose disks were never wiped: those that healing restarts.
    pub(super) fn staying(&self) -> impl Iterator<Item = NodeId> {
        self.lives.iter().filter(|life| life.until.is_none()).map(|life| life.node)
    }

    /// The servers that exist at a time, and can be hit by a fault.
    pub(super) fn at(&self, time: SimTime) -> Vec<NodeId> {
        let lives = |life: &&Life| life.from <= time && life.until.is_none_or(|until| time < until);
        self.lives.iter().filter(lives).map(|life| life.node).collect()
    }

    /// Whether a server may be started at a time.
    pub(super) fn may_start(&self, node: NodeId, time: SimTime) -> bool {
        self.lives.iter().any(|life| life.node == node && life.until.is_none_or(|until| time < until))
    }

    /// Adds a server, no earlier than the last one, since ids are given in the order of time. Returns its id and when it is
    /// added.
    fn new_node(&mut self, at: SimTime) -> (NodeId, SimTime) {
        let node = NodeId(self.lives.len() as u8 + 1);
        let at = self.lives.last().map_or(at, |last| at.max(last.from));
        self.commands.push((at, Command::AddNode));
        self.lives.push(Life { node, from: at, until: None });
        (node, at)
    }

    /// Schedules an order several times. Returns when it is given last.
    fn order(&mut self, draws: &mut Draws, order: Order, at: SimTime) -> SimTime {
        let gap = draws.any_size(20_000, 400_000);
        let times = draws.range(2, 6);
        for n in 0..times {
            self.commands.push((SimTime(at.0 + n * gap.0), Command::Order { node: None, order }));
        }
        self.changes.push((at, order.node()));
        self.unfinished.retain(|earlier| earlier.node() != order.node());
        self.unfinished.push(order);
        SimTime(at.0 + (times - 1) * gap.0)
    }

    fn add(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let (node, at) = self.new_node(at);
        let wait = draws.any_size(1_000, 50_000);
        self.order(draws, Order::AddServer(node), at + wait)
    }

    fn add_learner(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let (node, at) = self.new_node(at);
        let wait = draws.any_size(1_000, 50_000);
        self.order(draws, Order::AddLearner(node), at + wait)
    }

    fn remove(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let there = self.at(at);
        let node = draws.pick(&there);
        let mut ordered_at = at;
        if draws.percent(50) {
            // Make it the leader first, to test a leader that removes itself.
            self.commands.push((at, Command::Order { node: None, order: Order::Transfer { to: node } }));
            ordered_at += draws.any_size(2_000, 200_000);
        }
        let ordered = self.order(draws, Order::RemoveServer(node), ordered_at);
        if draws.percent(60) {
            self.retirements.push((ordered_at + draws.any_size(2_000, 2_000_000), node));
        }
        self.spare = self.spare.saturating_sub(1);
        ordered
    }

    fn replace_wiped(&mut self, draws: &mut Draws, at: SimTime) -> SimTime {
        let there = self.at(at);
        let node = draws.pick(&there);
        self.commands.push((at, Command::Wipe(node)));
        self.lose(node, at);
        let wait = draws.any_size(1_000, 300_000);
        let (first, second) = if draws.percent(50) {
            let removed = self.order(draws, Order::RemoveServer(node), at + wait);
            (removed, self.add(draws, removed + SimDuration::from_millis(20)))
        } else {
            let added = self.add(draws, at + wait);
            (added, self.order(draws, Order::RemoveServer(node), added + SimDuration::from_millis(20)))
        };
        first.max(second)
    }

    fn lose(&mut self, node: NodeId, at: SimTime) {
        self.spare = self.spare.saturating_sub(1);
        if let Some(life) = self.lives.iter_mut().find(|life| life.node == node) {
            life.until = Some(at);
        }
    }
}
