//! The cluster that is measured: the user's nodes, network and disks, with a client beside every node.

use netsplit_guide::settings::TEACHING_DELAY;
use netsplit_guide::setup::{Change, Mode, least_nodes, prepare_change};
use netsplit_session::lesson::{Region, Scenario, ScenarioError, System, one_way_delay, region, region_links};
use netsplit_session::session::{RunRecord, Session};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::Class;
use netsplit_sim::sim::{
    ClientConfig, Command, Contact, LinkPatch, LinkRule, LinkSettings, LinkSpec, NetworkConfig, Retry, WorldConfig,
};

/// The round trip between a client and the node beside it.
const LOCAL_ROUND_TRIP: SimDuration = SimDuration::from_millis(1);

/// How long a client waits for a response, and how often it follows a redirect or tries another node.
const CLIENT_TIMEOUT: SimDuration = SimDuration::from_secs(3);
const ATTEMPTS: u16 = 3;

const NAMES: [&str; Scenario::NODES_MAX as usize] =
    ["Alice", "Bob", "Carol", "Dan", "Erin", "Frank", "Grace", "Heidi", "Ivan"];

/// A cluster that can run under each PACELC class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// Its scenario under each of `Class::ALL`, with idle clients.
    designs: Vec<Scenario>,
}

/// Why a cluster can't be measured.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ClusterError {
    #[error("a single node can't be partitioned, so it has no trade-off to price: add nodes")]
    OneNode,
    #[error("a run under load has many clusters: choose an ordinary scenario")]
    UnderLoad,
    #[error("the cluster can't run: {0}")]
    Invalid(String),
    #[error("{0} fails requests on this network even without a partition: shorten its delays, or lower its loss")]
    Unhealthy(Class),
    #[error("one of the runs reached a limit: {0}")]
    Halted(String),
}

impl From<Vec<ScenarioError>> for ClusterError {
    fn from(problems: Vec<ScenarioError>) -> Self {
        Self::Invalid(problems.first().map(ToString::to_string).unwrap_or_default())
    }
}

impl Cluster {
    /// The cluster of a scenario, with its nodes where the user has moved them in a `run`. Its clients and faults are left
    /// out, and so are the settings of any protocol but Raft.
    pub fn of(scenario: &Scenario, run: Option<&RunRecord>) -> Result<Self, ClusterError> {
        if scenario.load.is_some() {
            return Err(ClusterError::UnderLoad);
        }
        let problems = scenario.problems();
        if !problems.is_empty() {
            return Err(problems.into());
        }
        if scenario.world.nodes < 2 {
            return Err(ClusterError::OneNode);
        }
        // Starting from a protocol that the switch doesn't use gives each class its usual settings.
        let neutral = System::named("backup").expect("it is one of the library's families");
        let own = if matches!(scenario.system, System::Raft(_)) { scenario.system.clone() } else { neutral.clone() };
        let mut base = idle(moved(&scenario.world, run), own);
        // The playground's network is only slowed down so that it can be watched.
        if base.world.regions.is_empty() && base.world.network.between_nodes.delay == TEACHING_DELAY {
            base = changed(&base, &Change::Mode(Mode::Pacelc))?;
        }
        base.world = with_clients(&base.world);
        let design = |class: Class| match changed(&base, &Change::Class(class))? {
            own if own.system.class(own.world.nodes) == Some(class) => served_locally(&own),
            _ => served_locally(&changed(&idle(base.world.clone(), neutral.clone()), &Change::Class(class))?),
        };
        Ok(Self { designs: Class::ALL.into_iter().map(design).collect::<Result<_, _>>()? })
    }

    #[must_use]
    pub fn nodes(&self) -> u8 {
        self.designs[0].world.nodes
    }

    #[must_use]
    pub fn can_run(&self, class: Class) -> bool {
        self.nodes() >= least_nodes(class)
    }

    /// Its scenario under a class, with idle clients.
    pub(super) fn design(&self, class: Class) -> &Scenario {
        &self.designs[Class::ALL.iter().position(|it| *it == class).expect("there are only these classes")]
    }

    /// "5 nodes in Virginia, Frankfurt, Tokyo, Sydney and São Paulo", or "3 nodes, 1 ms apart".
    #[must_use]
    pub fn description(&self) -> String {
        let world = &self.designs[0].world;
        let mut names: Vec<&str> = Vec::new();
        for name in world.regions.iter().filter_map(|(_, id)| Some(region(id)?.name)) {
            names.extend((!names.contains(&name)).then_some(name));
        }
        let place = match &names[..] {
            [] => {
                let links = nodes(world).flat_map(|from| nodes(world).map(move |to| (from, to)));
                let delays =
                    links.filter(|(from, to)| from != to).map(|(from, to)| world.network.link(from.into(), to.into()));
                let slowest = delays.map(|link| link.delay.median()).max().unwrap_or_default();
                format!(" with round trips of up to {}", crate::milliseconds(2e3 * super::seconds(slowest)))
            }
            [only] => format!(" in {only}"),
            [others @ .., last] => format!(" in {} and {last}", others.join(", ")),
        };
        format!("{} nodes{place}", world.nodes)
    }
}

fn nodes(world: &WorldConfig) -> impl Iterator<Item = NodeId> + Clone + use<> {
    (1..=world.nodes).map(NodeId)
}

/// A scenario in which nothing happens.
fn idle(world: WorldConfig, system: System) -> Scenario {
    let (id, title) = ("cost".to_owned(), "What it costs".to_owned());
    Scenario { id, title, until: SimTime::from_secs(1), system, world, ..Scenario::default() }
}

/// A scenario as the playground's switch would change it.
fn changed(scenario: &Scenario, change: &Change) -> Result<Scenario, ClusterError> {
    let session = Session::new(scenario, scenario.seed).map_err(|error| ClusterError::Invalid(error.to_string()))?;
    Ok(prepare_change(&session, change, &[])?.scenario)
}

/// Keeps each client at its own node wherever that takes every request. Otherwise a failed write would send the client's
/// reads to nodes beyond the partition too.
fn served_locally(scenario: &Scenario) -> Result<Scenario, ClusterError> {
    let mut scenario = changed(scenario, &Change::ForwardRequests)?;
    if !scenario.system.has_leaders() || scenario.system.capabilities().forwards_requests() {
        for (slot, client) in scenario.world.clients.iter_mut().enumerate() {
            client.contact = Contact::Pinned(NodeId::from_slot(slot));
        }
    }
    Ok(scenario)
}

/// The nodes, links and disks of a world, after the moves in a run. It has regions only if every node is in one.
fn moved(world: &WorldConfig, run: Option<&RunRecord>) -> WorldConfig {
    let is_node = |end: Endpoint| end.node().is_some_and(|node| node.0 <= world.nodes);
    let (mut network, mut regions) = (world.network.clone(), world.regions.clone());
    let done = run.into_iter().flat_map(|run| run.commands.iter().take(run.applied as usize));
    for command in done.filter_map(|(_, action)| action.command()) {
        let Command::Move { who, to, delays } = command else { continue };
        regions.retain(|(end, _)| end != who);
        regions.extend(Region::at(to).map(|region| (*who, region.id.to_owned())));
        network.rules.extend(delays.iter().map(|(other, delay)| LinkRule {
            wire: LinkSpec::both(*who, *other),
            patch: LinkPatch { delay: Some(*delay), ..LinkPatch::default() },
        }));
    }
    network.rules.retain(|rule| is_node(rule.wire.from) && is_node(rule.wire.to));
    let region_of = |node: NodeId| regions.iter().find(|(end, _)| *end == node.into()).cloned();
    let regions = nodes(world).map(region_of).collect::<Option<_>>().unwrap_or_default();
    WorldConfig { nodes: world.nodes, network, disk: world.disk.clone(), regions, ..WorldConfig::default() }
}

/// Puts a client beside every node. It is as far from the other nodes as its own node is.
fn with_clients(world: &WorldConfig) -> WorldConfig {
    let beside = |node: NodeId| Endpoint::from(ClientId(node.slot() as u8));
    let client = |node: NodeId| ClientConfig {
        name: NAMES[node.slot()].to_owned(),
        contact: Contact::Near(node),
        timeout: CLIENT_TIMEOUT,
        retry: Retry { attempts: ATTEMPTS, ..Retry::default() },
        ..ClientConfig::default()
    };
    let clients_regions = world.regions.iter().filter_map(|(end, id)| Some((beside(end.node()?), id.clone())));
    let regions: Vec<_> = world.regions.iter().cloned().chain(clients_regions).collect();
    let usual = world.network.between_nodes.clone();
    let mut network = NetworkConfig { between_nodes: usual.clone(), to_clients: usual, rules: region_links(&regions) };
    let local = LinkSettings { delay: one_way_delay(LOCAL_ROUND_TRIP), ..LinkSettings::default() };
    for (from, to) in nodes(world).flat_map(|from| nodes(world).map(move |to| (from, to))) {
        let wanted = if from == to { local.clone() } else { world.network.link(from.into(), to.into()) };
        for (one, other) in [(from.into(), to.into()), (beside(from), to.into()), (from.into(), beside(to))] {
            if one != other && network.link(one, other) != wanted {
                network.rules.push(LinkRule { wire: LinkSpec::one_way(one, other), patch: patch_to(&wanted) });
            }
        }
    }
    WorldConfig { network, regions, clients: nodes(world).map(client).collect(), ..world.clone() }
}

fn patch_to(settings: &LinkSettings) -> LinkPatch {
    LinkPatch {
        delay: Some(settings.delay),
        loss_ppm: Some(settings.loss_ppm),
        duplicate_ppm: Some(settings.duplicate_ppm),
        reorder: Some(settings.reorder),
    }
}
