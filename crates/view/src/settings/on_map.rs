//! Puts the servers of a run into regions on different continents, and its clients beside them; and takes them off the map again.

use netsplit_session::lesson::{Scenario, region_links};
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::Contact;

/// Where the servers go, in their order: the first three are far apart, and no two are in one region.
const SPREAD: [&str; Scenario::NODES_MAX as usize] =
    ["virginia", "frankfurt", "tokyo", "sao-paulo", "sydney", "johannesburg", "pune", "washington", "dubai"];

/// Puts everybody into regions.
pub(super) fn put(scenario: &mut Scenario) {
    take_off(scenario);
    let world = &mut scenario.world;
    let (nodes, clients) = (usize::from(world.nodes), world.clients.len());
    let region = |slot: usize| SPREAD[slot % SPREAD.len()].to_owned();
    let mut all: Vec<(Endpoint, String)> =
        (0..nodes).map(|slot| (NodeId::from_slot(slot).into(), region(slot))).collect();
    for (slot, client) in world.clients.iter().enumerate() {
        let near = match client.contact {
            Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) => node.slot(),
            Contact::Sticky | Contact::Any => slot * nodes / clients,
        };
        all.push((ClientId(slot as u8).into(), region(near)));
    }
    // Rules of the scenario's own come last, so that they win.
    world.network.rules.splice(..0, region_links(&all));
    world.regions = all;
}

/// Gives the links back the delays that they have without regions.
pub(super) fn take_off(scenario: &mut Scenario) {
    let regions = std::mem::take(&mut scenario.world.regions);
    let links = region_links(&regions);
    if scenario.world.network.rules.starts_with(&links) {
        scenario.world.network.rules.drain(..links.len());
    }
}
