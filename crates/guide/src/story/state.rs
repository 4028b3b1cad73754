//! How the cluster stands. It says nothing about what follows from that, so it spoils no prediction.

use std::fmt;

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_view::facts::{DisplayRole, Obstacle};
use netsplit_view::family::node_facts;
use netsplit_view::playback::Playback;
use netsplit_view::stage::layout_input::partition_groups;
use netsplit_view::stage::{LinkState, NodeFrame, StageFrame};
use netsplit_view::text::describe::{count, list};
use netsplit_view::trace::sides::Side;

use super::panel::headline_or;
use super::situation::Situation;
use super::statement::{Activity, Statement};
use super::wording::number_word;

/// The cluster's most serious fault, or that it has none. It displays as a headline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClusterState {
    /// There are this many sides, and more than two.
    Partitions(usize),
    /// The same, but the stage shows fewer tears: a stopped node or a one-way link joins some of the sides.
    Groups(usize),
    CutOff {
        smaller: NodeSet,
        larger: NodeSet,
    },
    Down(NodeSet),
    /// These nodes start late, and all others run.
    NotStarted(NodeSet),
    Paused(NodeSet),
    DownAndPaused(NodeSet, NodeSet),
    /// This many links are cut, but there is no partition.
    LinksCut(usize),
    /// There are this many nodes, and no fault.
    Connected(usize),
}

impl ClusterState {
    pub(super) fn of(frame: &StageFrame) -> Self {
        let nodes = |is_so: fn(&NodeFrame) -> bool| Some(frame.nodes_where(is_so)).filter(|nodes| !nodes.is_empty());
        // A stopped node that has links to both sides is cut off from neither.
        let without_bridges = |side: &Side, other: &Side| {
            let is_running = |node: NodeId| frame.node(node).is_some_and(NodeFrame::is_running);
            let is_apart = |node: &NodeId| is_running(*node) || frame.reached_by(*node, other.nodes).is_empty();
            Some(side.nodes.iter().filter(is_apart).collect::<NodeSet>())
                .filter(|it| !it.is_empty())
                .unwrap_or(side.nodes)
        };
        match (&frame.sides[..], cut_link_count(frame)) {
            ([larger, smaller], _) => {
                Self::CutOff { smaller: without_bridges(smaller, larger), larger: without_bridges(larger, smaller) }
            }
            ([_, ..], _) if partition_groups(frame).len() < frame.sides.len() => Self::Groups(frame.sides.len()),
            ([_, ..], _) => Self::Partitions(frame.sides.len()),
            _ if let Some(late) = nodes(|node| node.awaits_start)
                && frame.nodes.iter().all(|node| node.awaits_start || node.is_running()) =>
            {
                Self::NotStarted(late)
            }
            _ if let Some(down) = nodes(|node| node.role == DisplayRole::Down) => {
                nodes(|node| node.is_paused).map_or(Self::Down(down), |paused| Self::DownAndPaused(down, paused))
            }
            _ if let Some(paused) = nodes(|node| node.is_paused) => Self::Paused(paused),
            (_, 0) => Self::Connected(frame.nodes.len()),
            (_, cut) => Self::LinksCut(cut),
        }
    }

    /// The state, unless there is no fault.
    pub(crate) fn fault(frame: &StageFrame) -> Option<Self> {
        Some(Self::of(frame)).filter(|state| !matches!(state, Self::Connected(_)))
    }
}

impl fmt::Display for ClusterState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let clause = |nodes: NodeSet, state: &str| {
            format!("{} {} {state}", list(nodes.iter()), if nodes.len() == 1 { "is" } else { "are" })
        };
        let are = |nodes: NodeSet, state: &str, general: &str| headline_or(clause(nodes, state) + ".", general);
        f.write_str(&match *self {
            Self::Partitions(sides) => format!("The network is split into {sides} partitions."),
            Self::Groups(sides) => format!("The nodes work as {sides} separate groups."),
            Self::CutOff { smaller, larger } => are(
                smaller,
                &format!("cut off from {}", list(larger.iter())),
                "The network is split into two partitions.",
            ),
            Self::Down(nodes) => are(nodes, "down", "Most nodes have stopped."),
            Self::NotStarted(nodes) => {
                let have = if nodes.len() == 1 { "hasn’t" } else { "haven’t" };
                let general = format!("{} nodes haven’t started yet.", number_word(nodes.len()));
                headline_or(format!("{} {have} started yet.", list(nodes.iter())), &general)
            }
            Self::Paused(nodes) => are(nodes, "paused", "Most nodes have stopped."),
            Self::DownAndPaused(down, paused) => {
                let both = format!("{}, and {}.", clause(down, "down"), clause(paused, "paused"));
                headline_or(both, "Several nodes are down or paused.")
            }
            Self::LinksCut(cut) => {
                format!("{} cut, but there is no partition.", count(cut as u64, "link is", "links are"))
            }
            Self::Connected(1) => "A single node.".to_owned(),
            Self::Connected(nodes) => format!("{} nodes, all running.", number_word(nodes)),
        })
    }
}

/// The state as a headline that names the clients of a minority too, since a prediction is about them.
pub(super) fn name_cut_off(frame: &StageFrame) -> String {
    let state = ClusterState::of(frame);
    let ClusterState::CutOff { smaller, larger } = state else { return state.to_string() };
    let is_cut_off = |reached: NodeSet| !reached.is_empty() && reached.intersection(larger).is_empty();
    let clients = frame.clients.iter().zip(&frame.cards).filter(|(client, _)| is_cut_off(client.reachable_nodes));
    let names: Vec<String> =
        smaller.iter().map(|node| node.to_string()).chain(clients.map(|(_, card)| card.name.clone())).collect();
    match names.len() > smaller.len() && smaller.len() < larger.len() {
        true => headline_or(format!("{} are cut off.", list(names)), &state.to_string()),
        false => state.to_string(),
    }
}

/// The number of links between nodes that are cut in at least one direction.
pub(super) fn cut_link_count(frame: &StageFrame) -> usize {
    frame.links.iter().filter(|link| matches!(link.state, LinkState::Cut | LinkState::OneWay)).count()
}

impl Situation<'_> {
    /// The nodes that should hold a value, if a wipe has left any without one.
    pub(super) fn empty_replicas(&self) -> Option<Statement> {
        let nodes = self.frame.nodes_where(|node| {
            let is_replica = node.key_state.as_ref().is_none_or(|it| it.replica_rank.is_some());
            let has_data = !matches!(node.role, DisplayRole::Arbiter | DisplayRole::Storage) && !node.is_removed;
            is_replica && has_data && !node.is_hidden && node.disc.items.is_empty()
        });
        (self.has_wiped_disk() && !nodes.is_empty()).then_some(Statement::EmptyReplicas(nodes))
    }

    /// A node whose clock is off, if timestamps decide between the versions of a shared counter.
    pub(super) fn skewed_clock(&self) -> Option<Statement> {
        let capabilities = self.scenario().system.capabilities();
        let (quorums, conflicts) = capabilities.quorums().zip(capabilities.default_conflict_rule())?;
        let uses_clocks =
            conflicts == Conflicts::LastWriterWins && !quorums.asks_for_timestamps && !quorums.has_one_owner;
        let skew = |node: &NodeFrame| node.clock_skew.map_or(0, |it| it.ahead_ms);
        let running = || self.frame.nodes.iter().filter(|it| uses_clocks && self.frame.has_counter && it.is_running());
        let node = running().find(|it| skew(it) != 0)?;
        running().any(|it| skew(it) != skew(node)).then_some(Statement::ClockSkewed(node.id))
    }

    /// Whether the playground's consensus cluster has half of its nodes or more down.
    pub(super) fn lacks_majority(&self) -> bool {
        let (nodes, system) = (&self.frame.nodes, &self.scenario().system);
        let are_voters = self.playback.trace_index().memberships().len() <= 1 && system.switched_off().is_empty();
        let down = nodes.iter().filter(|node| node.role == DisplayRole::Down).count();
        self.frame.has_counter && system.is_consensus() && are_voters && !self.has_forked() && 2 * down >= nodes.len()
    }

    /// Whether the primary of a shared counter has gone, and no node has taken its place.
    pub(super) fn lacks_primary(&self) -> bool {
        let is_backup = |node: &NodeFrame| {
            let facts = node_facts(self.playback.session().cluster(), node.id);
            facts.is_some_and(|it| !matches!(it.role, DisplayRole::Leader | DisplayRole::StaleLeader))
        };
        self.frame.has_counter
            && self.scenario().system.capabilities().has_primary()
            && self.frame.nodes.iter().all(is_backup)
    }

    /// Why the running leader of a shared counter takes no writes, if it takes none.
    pub(super) fn blocked_leader(&self) -> Option<Statement> {
        let applies = self.frame.has_counter && self.scenario().system.switched_off().is_empty();
        let leader = self.frame.nodes.iter().find(|it| applies && it.role == DisplayRole::Leader && it.is_running())?;
        let reached = self.frame.reached_by(leader.id, self.frame.nodes_where(NodeFrame::is_running));
        let unreached = leader.in_sync_backups.difference(reached).iter().next().map(Obstacle::InSyncReplica);
        let own = node_facts(self.playback.session().cluster(), leader.id)?.obstacle;
        Some(Statement::LeaderBlocked(leader.id, own.or(unreached)?))
    }
}

/// Introduces the playground's cluster and what its clients do by themselves.
pub(super) fn introduce_cluster(playback: &Playback, frame: &StageFrame) -> Statement {
    let scenario = playback.session().scenario();
    let replicas = match scenario.system.capabilities().replication_factor() {
        Some(replicas) => usize::from(replicas),
        None => frame.nodes.iter().filter(|node| node.role != DisplayRole::Arbiter && !node.is_removed).count(),
    };
    let running = playback.session().cluster().clients().into_iter().filter(|(_, client)| client.is_running);
    let clients = running.map(|(id, client)| {
        let writes = client.config.workload.as_ref().is_some_and(|it| it.mix.total() > it.mix.read.into());
        match scenario.counter.as_ref().map(|amounts| amounts.get(id.slot())) {
            Some(Some(amount @ 1..)) => (id, Activity::Adds(*amount)),
            None if writes => (id, Activity::Writes),
            _ => (id, Activity::Reads),
        }
    });
    Statement::Cluster { replicas, nodes: frame.nodes.len(), clients: clients.collect() }
}
