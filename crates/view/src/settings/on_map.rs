//! Places a run's nodes in regions on different continents, with the clients next to them, and removes them from the
//! map again.

use netsplit_session::lesson::{Scenario, region_links};
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::Contact;

/// The region for each node, in order. The first three are far apart, and no two are the same.
const DEFAULT_REGIONS: [&str; Scenario::NODES_MAX as usize] =
    ["virginia", "frankfurt", "tokyo", "sao-paulo", "sydney", "johannesburg", "pune", "washington", "dubai"];

/// Places every node and client in a region.
pub(super) fn assign_regions(scenario: &mut Scenario) {
    clear_regions(scenario);
    let world = &mut scenario.world;
    let (nodes, clients) = (usize::from(world.nodes), world.clients.len());
    let region = |slot: usize| DEFAULT_REGIONS[slot % DEFAULT_REGIONS.len()].to_owned();
    let mut all: Vec<(Endpoint, String)> =
        (0..nodes).map(|slot| (NodeId::from_slot(slot).into(), region(slot))).collect();
    for (slot, client) in world.clients.iter().enumerate() {
        let near = match client.contact {
            Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) => node.slot(),
            Contact::Sticky | Contact::Any => slot * nodes / clients,
        };
        all.push((ClientId(slot as u8).into(), region(near)));
    }
    // The scenario's own rules come last, so that they take precedence.
    world.network.rules.splice(..0, region_links(&all));
    world.regions = all;
}

/// Removes the regions and the link delays derived from them.
pub(super) fn clear_regions(scenario: &mut Scenario) {
    let regions = std::mem::take(&mut scenario.world.regions);
    let links = region_links(&regions);
    if scenario.world.network.rules.starts_with(&links) {
        scenario.world.network.rules.drain(..links.len());
    }
}
