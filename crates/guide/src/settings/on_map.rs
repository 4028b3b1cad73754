//! Places a run's nodes in regions on different continents, with the clients next to them, and removes them from the
//! map again.

use netsplit_session::lesson::{Scenario, region_links};
use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, SimDuration};
use netsplit_sim::sim::Contact;

/// The region for each node, in order. The first three are far apart, and no two are the same.
const DEFAULT_REGIONS: [&str; Scenario::NODES_MAX as usize] =
    ["virginia", "frankfurt", "tokyo", "sydney", "sao-paulo", "johannesburg", "pune", "washington", "dubai"];

/// The delay of a link between regions that has none of its own, as that of a node added during the run.
const WIDE_AREA_DELAY: Distribution =
    Distribution::Uniform { min: SimDuration::from_millis(40), max: SimDuration::from_millis(80) };

/// A delay that is slow enough to watch.
pub const TEACHING_DELAY: Distribution =
    Distribution::Uniform { min: SimDuration::from_millis(15), max: SimDuration::from_millis(25) };

/// Whether the user has spread the cluster over the globe. A scenario that comes with a map has regions too, but no
/// wide-area network besides.
pub(crate) fn spans_the_globe(scenario: &Scenario) -> bool {
    !scenario.world.regions.is_empty() && scenario.world.network.between_nodes.delay == WIDE_AREA_DELAY
}

/// Puts a cluster on the map and on a wide-area network. Whoever has a region keeps it.
pub(crate) fn spread_over_the_globe(scenario: &mut Scenario) {
    let network = &mut scenario.world.network;
    (network.between_nodes.delay, network.to_clients.delay) = (WIDE_AREA_DELAY, WIDE_AREA_DELAY);
    let kept = scenario.world.regions.clone();
    place_in_regions(scenario, &kept);
}

/// Places every node and client in a region: the one in `kept`, if any. Other nodes get a region of their own, and other
/// clients that of their node.
pub(crate) fn place_in_regions(scenario: &mut Scenario, kept: &[(Endpoint, String)]) {
    clear_regions(scenario);
    let world = &mut scenario.world;
    let (nodes, clients) = (usize::from(world.nodes), world.clients.len());
    let region_of = |end: Endpoint| kept.iter().find(|(other, _)| *other == end).map(|(_, region)| region.clone());
    let mut all: Vec<(Endpoint, String)> = Vec::new();
    for end in (0..nodes).map(|slot| NodeId::from_slot(slot).into()) {
        let is_free = |id: &&str| all.iter().chain(kept).all(|(other, region)| other.node().is_none() || region != id);
        let free = DEFAULT_REGIONS.into_iter().find(is_free).unwrap_or(DEFAULT_REGIONS[0]);
        all.push((end, region_of(end).unwrap_or_else(|| free.to_owned())));
    }
    for (slot, client) in world.clients.iter().enumerate() {
        let near = match client.contact {
            Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) => node.slot(),
            Contact::Sticky | Contact::Any => slot * nodes / clients,
        };
        let end = ClientId(slot as u8).into();
        all.push((end, region_of(end).unwrap_or_else(|| all[near % nodes].1.clone())));
    }
    // The scenario's own rules come last, so that they take precedence.
    world.network.rules.splice(..0, region_links(&all));
    world.regions = all;
}

/// Removes the regions and the link delays derived from them.
pub(crate) fn clear_regions(scenario: &mut Scenario) {
    let regions = std::mem::take(&mut scenario.world.regions);
    let links = region_links(&regions);
    if scenario.world.network.rules.starts_with(&links) {
        scenario.world.network.rules.drain(..links.len());
    }
}
