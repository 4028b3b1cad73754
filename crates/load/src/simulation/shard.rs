//! One shard: its replica group, its nodes' queues, and what the router knows about it.

use netsplit_sim::base::{NodeId, NodeSet, Purpose, SimTime};
use netsplit_sim::protocol::{Key, Role, Value};

use crate::draws::Draws;
use crate::group::{self, Group, router};
use crate::layout::Layout;
use crate::node_queue::NodeQueue;
use crate::{LoadScenario, ShardCounts};

/// How many seeds are tried to find one with which n1 wins a shard's first election. Even with nine nodes, one of them
/// is all but certain to work.
const SEEDS_TRIED: u32 = 200;

/// A shard as one router sees it.
#[derive(Clone, Copy, Debug)]
pub(super) struct View {
    /// The nodes that passed its last health check.
    pub(super) healthy: NodeSet,
    /// The node that the router believes to be the leader, from its last health check or a later redirect.
    pub(super) known_leader: Option<NodeId>,
}

/// One shard: its replica group, the queue in front of each node, and what the routers know about it.
#[derive(Clone, Debug)]
pub(super) struct Shard {
    /// The simulated nodes and their network.
    pub(super) group: Box<dyn Group>,
    /// All of its nodes, including any that are down.
    pub(super) nodes: NodeSet,
    pub(super) queues: Vec<NodeQueue>,
    /// What the router of each site knows.
    pub(super) views: Vec<View>,
    /// The site of each node.
    pub(super) node_sites: Vec<u8>,
    /// Whether its protocol has a leader, whether or not one is elected at the moment.
    pub(super) has_leaders: bool,
    /// For each node, the router's requests that have neither been answered nor timed out.
    pub(super) outstanding: Vec<u32>,
    /// The routers' requests to it since the last sample.
    pub(super) counts: ShardCounts,
    /// The term of the latest leader in any sample.
    pub(super) sampled_term: u64,
}

impl Shard {
    /// Starts a shard whose leader is n1, so that a scenario can name a follower whatever its seed.
    pub(super) fn start(scenario: &LoadScenario, layout: &Layout, index: u32, now: SimTime) -> Self {
        let mut seeds = Draws::new(scenario.seed, Purpose::Swarm, index);
        let mut next = || Self::with_seed(scenario, layout, seeds.next() as u32, now);
        let led_by_n1 =
            (0..SEEDS_TRIED).map(|_| next()).find(|shard| shard.views[0].known_leader.is_none_or(|it| it == NodeId(1)));
        led_by_n1.unwrap_or_else(next)
    }

    /// Starts a shard with this seed, whichever node then wins the first election, and runs the first health check.
    fn with_seed(scenario: &LoadScenario, layout: &Layout, seed: u32, now: SimTime) -> Self {
        let nodes = scenario.settings.nodes;
        let mut shard = Self {
            group: group::start(layout, &scenario.settings, seed, now),
            nodes: NodeSet::first(nodes as u8),
            queues: (0..nodes).map(|node| NodeQueue::new(seed, node)).collect(),
            views: vec![View { healthy: NodeSet::EMPTY, known_leader: None }; layout.sites],
            node_sites: layout.node_sites.clone(),
            has_leaders: layout.system.roles().contains(&Role::Leader),
            outstanding: vec![0; nodes as usize],
            counts: ShardCounts::default(),
            sampled_term: 0,
        };
        shard.sampled_term = shard.leaders(shard.nodes).max().map_or(0, |(term, _)| term);
        shard.check_health();
        shard
    }

    /// The nodes in `among` that believe that they are the leader, as (term, node) pairs. The maximum is the latest
    /// leader.
    pub(super) fn leaders(&self, among: NodeSet) -> impl Iterator<Item = (u64, NodeId)> {
        among
            .iter()
            .filter_map(|node| Some((self.group.observe(node).filter(|it| it.role == Role::Leader)?.epoch, node)))
    }

    /// Updates each site's view of the shard: which nodes are up and reachable, and which of those is the latest
    /// leader.
    pub(super) fn check_health(&mut self) {
        for site in 0..self.views.len() {
            let responds = |node: &NodeId| {
                self.group.is_link_up(router(site as u8), (*node).into()) && self.group.observe(*node).is_some()
            };
            let healthy = self.nodes.iter().filter(responds).collect();
            self.views[site] = View { healthy, known_leader: self.leaders(healthy).max().map(|(_, node)| node) };
        }
    }

    /// A key's value at the live node that has applied the most log entries, or `None` if there is no value there. It
    /// bypasses the network, so it is for measurements only.
    pub(super) fn latest_value(&self, key: &Key) -> Option<Value> {
        let node = self.nodes.iter().max_by_key(|node| self.group.observe(*node).map(|it| it.applied_index))?;
        self.group.value(node, key)
    }
}
