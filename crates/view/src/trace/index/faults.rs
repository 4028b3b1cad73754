//! Tracks the faults at the indexer's position (cut links, stopped processes, partitions) and whether a majority is
//! still reachable. Opens and closes outages, applying commands the same way as the simulator.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet};
use netsplit_sim::sim::{Command, LinkSpec};

use super::key_events::KeyEventKind;
use super::spans::{Outage, OutageKind, TracePoint};
use super::tables::Tables;
use crate::trace::sides::best_reach;

/// A directed link: sender and receiver.
type DirectedLink = (Endpoint, Endpoint);

/// Tracks which links and processes are faulty.
#[derive(Clone, Debug, Default)]
pub(super) struct FaultTracker {
    node_count: u8,
    client_count: u8,
    /// The links that are cut.
    cut: BTreeSet<DirectedLink>,
    flapping: BTreeSet<DirectedLink>,
    /// The flapping links that are currently down.
    flapped_down: BTreeSet<DirectedLink>,
    pub(super) down: NodeSet,
    paused: NodeSet,
    /// For each faulty link, the index of its open outage. The next three fields do the same for other faults.
    link_outages: BTreeMap<DirectedLink, usize>,
    /// For each node that is down, the index of its open outage.
    crash_outages: BTreeMap<NodeId, usize>,
    /// For each paused node, the index of its open outage.
    pause_outages: BTreeMap<NodeId, usize>,
    /// The index of the current partition's open outage.
    partition_outage: Option<usize>,
    /// Whether some node reached a majority at the last check.
    has_quorum: bool,
}

impl FaultTracker {
    /// A tracker for this many nodes and clients, with no faults yet.
    pub(super) fn new(nodes: u8, clients: u8) -> Self {
        Self { node_count: nodes, client_count: clients, has_quorum: true, ..Self::default() }
    }

    /// The nodes whose process is neither down nor paused.
    fn running_nodes(&self) -> NodeSet {
        NodeSet::first(self.node_count).difference(self.down).difference(self.paused)
    }

    /// Applies a command's cuts, heals, pauses and resumes, opening or closing the matching outages in `tables`.
    pub(super) fn apply_command(&mut self, command: &Command, when: TracePoint, tables: &mut Tables) {
        match command {
            Command::Cut(wire) => self.set_cut(*wire, true, when, tables),
            Command::CutMany(wires) => wires.iter().for_each(|&wire| self.set_cut(wire, true, when, tables)),
            Command::Heal(wire) => self.heal(*wire, when, tables),
            Command::HealMany(wires) => wires.iter().for_each(|&wire| self.heal(wire, when, tables)),
            Command::Partition { groups } => self.apply_partition(groups, when, tables),
            Command::HealAll => self.heal_all(when, tables),
            Command::Isolate(endpoint) => {
                for other in self.peers_of(*endpoint) {
                    self.set_cut(LinkSpec::both(*endpoint, other), true, when, tables);
                }
            }
            Command::Flap { wire, .. } => {
                for link in wire.directed() {
                    self.flapping.insert(link);
                    self.flapped_down.remove(&link);
                    self.update_link_outage(link, when, tables);
                }
            }
            Command::Pause(node) if !self.down.contains(*node) && self.paused.insert(*node) => {
                self.pause_outages.insert(*node, open_outage(OutageKind::Paused(*node), when, tables));
            }
            Command::Resume(node) => self.resume(*node, when, tables),
            Command::Pause(_)
            | Command::SetLink { .. }
            | Command::Crash { .. }
            | Command::Restart(_)
            | Command::Wipe(_)
            | Command::SetService { .. }
            | Command::SetSync { .. }
            | Command::SetLying { .. }
            | Command::SetDrift { .. }
            | Command::StepWall { .. }
            | Command::Invoke { .. }
            | Command::SetWorkload { .. }
            | Command::Sleep { .. }
            | Command::Wake(_)
            | Command::AddNode
            | Command::Order { .. }
            | Command::Type { .. }
            | Command::Move { .. } => {}
        }
        self.end_partition_if_healed(when, tables);
    }

    /// Records that a node's process started, which ends its crash outage, if any.
    pub(super) fn on_started(&mut self, node: NodeId, when: TracePoint, tables: &mut Tables) {
        tables.added_nodes.extend((node.0 > self.node_count).then_some(when));
        self.node_count = self.node_count.max(node.0);
        if self.down.remove(node) {
            close_outage(self.crash_outages.remove(&node), when, tables);
        }
    }

    /// Records that a node's process stopped: ends its pause, if any, and opens a crash outage.
    pub(super) fn on_stopped(&mut self, node: NodeId, when: TracePoint, tables: &mut Tables) {
        self.resume(node, when, tables);
        if self.down.insert(node) {
            self.crash_outages.insert(node, open_outage(OutageKind::Down(node), when, tables));
        }
    }

    /// Records that a node doesn't start with the others. A majority that has never existed isn't reported as lost.
    pub(super) fn on_late_node(&mut self, node: NodeId, voters: NodeSet, when: TracePoint, tables: &mut Tables) {
        self.on_stopped(node, when, tables);
        tables.outages[self.crash_outages[&node]].is_late_start = true;
        self.has_quorum = voters.intersection(self.running_nodes()).len() >= majority(voters.len());
    }

    /// Records that a flapping link went up or down, and closes or opens its outage.
    pub(super) fn on_flapped(&mut self, link: DirectedLink, is_up: bool, when: TracePoint, tables: &mut Tables) {
        if is_up {
            self.flapped_down.remove(&link);
        } else {
            self.flapped_down.insert(link);
        }
        self.update_link_outage(link, when, tables);
    }

    /// Adds a key event when no node can reach a majority any more, and when one can again.
    pub(super) fn check_quorum(&mut self, voters: NodeSet, when: TracePoint, tables: &mut Tables) {
        if voters.is_empty() {
            return;
        }
        let passes = |from: NodeId, to: NodeId| !self.link_outages.contains_key(&(from.into(), to.into()));
        let best = best_reach(voters, self.running_nodes(), passes);
        let has_quorum = usize::from(best) >= majority(voters.len());
        if has_quorum != self.has_quorum {
            let of = voters.len() as u8;
            let what = if has_quorum {
                KeyEventKind::QuorumRegained { best, of }
            } else {
                KeyEventKind::QuorumLost { best, of }
            };
            tables.push_event(when, what);
        }
        self.has_quorum = has_quorum;
    }

    /// Marks a paused node as running again, and closes its outage.
    fn resume(&mut self, node: NodeId, when: TracePoint, tables: &mut Tables) {
        if self.paused.remove(node) {
            close_outage(self.pause_outages.remove(&node), when, tables);
        }
    }

    /// Marks each direction of the link `wire` as cut or not cut, and updates its outage.
    fn set_cut(&mut self, wire: LinkSpec, is_cut: bool, when: TracePoint, tables: &mut Tables) {
        for link in wire.directed() {
            if is_cut {
                self.cut.insert(link);
            } else {
                self.cut.remove(&link);
            }
            self.update_link_outage(link, when, tables);
        }
    }

    /// Marks a link as neither cut nor flapping, and closes its outages.
    fn heal(&mut self, wire: LinkSpec, when: TracePoint, tables: &mut Tables) {
        for link in wire.directed() {
            self.flapping.remove(&link);
            self.flapped_down.remove(&link);
        }
        self.set_cut(wire, false, when, tables);
    }

    /// Heals every link that is cut or flapping.
    fn heal_all(&mut self, when: TracePoint, tables: &mut Tables) {
        let all: BTreeSet<DirectedLink> = self.cut.iter().chain(&self.flapping).copied().collect();
        for (from, to) in all {
            self.heal(LinkSpec::one_way(from, to), when, tables);
        }
    }

    /// Cuts the links between `groups`, heals those within each, and replaces the previous partition's outage.
    fn apply_partition(&mut self, groups: &[Vec<Endpoint>], when: TracePoint, tables: &mut Tables) {
        for (at, group) in groups.iter().enumerate() {
            for (other_at, other) in groups.iter().enumerate() {
                for (&from, &to) in group.iter().flat_map(|from| other.iter().map(move |to| (from, to))) {
                    let is_link = from != to && (from.node().is_some() || to.node().is_some());
                    match LinkSpec::one_way(from, to) {
                        wire if is_link && at != other_at => self.set_cut(wire, true, when, tables),
                        wire if is_link => self.heal(wire, when, tables),
                        _ => {}
                    }
                }
            }
        }
        close_outage(self.partition_outage.take(), when, tables);
        if groups.len() > 1 {
            self.partition_outage = Some(open_outage(OutageKind::Partition(groups.into()), when, tables));
        }
    }

    /// Closes the current partition's outage once no link between its groups is cut any more.
    fn end_partition_if_healed(&mut self, when: TracePoint, tables: &mut Tables) {
        let Some(at) = self.partition_outage else { return };
        let OutageKind::Partition(groups) = tables.outages[at].fault.clone() else { return };
        let is_apart = groups.iter().enumerate().any(|(at, group)| {
            let others = || groups.iter().enumerate().filter(move |(other, _)| *other != at).flat_map(|(_, it)| it);
            group.iter().any(|&from| others().any(|&to| self.cut.contains(&(from, to))))
        });
        if !is_apart {
            close_outage(self.partition_outage.take(), when, tables);
        }
    }

    /// Opens or closes a link's outage to match its current state.
    fn update_link_outage(&mut self, link: DirectedLink, when: TracePoint, tables: &mut Tables) {
        let is_broken = self.cut.contains(&link) || self.flapped_down.contains(&link);
        match self.link_outages.get(&link) {
            None if is_broken => {
                let (from, to) = link;
                self.link_outages.insert(link, open_outage(OutageKind::Link { from, to }, when, tables));
            }
            Some(_) if !is_broken => close_outage(self.link_outages.remove(&link), when, tables),
            None | Some(_) => {}
        }
    }

    /// Every endpoint that has a link to this one. Clients have no links to each other.
    fn peers_of(&self, endpoint: Endpoint) -> Vec<Endpoint> {
        let clients = (0..self.client_count).map(|client| Endpoint::from(ClientId(client)));
        let all = clients.chain(NodeSet::first(self.node_count).iter().map(Endpoint::from));
        all.filter(|&other| other != endpoint && (other.node().is_some() || endpoint.node().is_some())).collect()
    }
}

/// Appends an outage (a fault's period) that begins at `when`, and returns its index in the outage table.
fn open_outage(what: OutageKind, when: TracePoint, tables: &mut Tables) -> usize {
    tables.outages.push(Outage { fault: what, from: when, until: None, is_late_start: false });
    tables.outages.len() - 1
}

/// Ends the outage at index `at` of the outage table, if any, at the trace point `when`.
fn close_outage(at: Option<usize>, when: TracePoint, tables: &mut Tables) {
    if let Some(at) = at {
        tables.outages[at].until = Some(when);
    }
}

/// Whether two nodes have been partitioned since `since`: no message could have passed in either direction, even
/// through other nodes of `all`.
pub(crate) fn partitioned_since(
    outages: &[Outage],
    all: NodeSet,
    (one, other): (NodeId, NodeId),
    since: TracePoint,
) -> bool {
    let lasting = |outage: &&Outage| outage.from.record <= since.record && outage.until.is_none();
    let (mut idle, mut cut) = (NodeSet::EMPTY, BTreeSet::new());
    for outage in outages.iter().filter(lasting) {
        match &outage.fault {
            OutageKind::Down(node) | OutageKind::Paused(node) => {
                idle.insert(*node);
            }
            OutageKind::Link { from, to } => {
                cut.insert((*from, *to));
            }
            OutageKind::Partition(_) => {}
        }
    }
    let reaches = |from: NodeId, to: NodeId| {
        let (mut seen, mut next) = (NodeSet::EMPTY.with(from), vec![from]);
        while let Some(node) = next.pop() {
            let left = all.difference(seen).difference(idle);
            for near in left.iter().filter(|near| !cut.contains(&(node.into(), (*near).into()))) {
                seen.insert(near);
                next.push(near);
            }
        }
        seen.contains(to)
    };
    !reaches(one, other) && !reaches(other, one)
}
