//! Builds the scenario for a measurement: another scenario's system, network, disks and seed, with probe clients.

use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, SimDuration};
use netsplit_sim::sim::{ClientConfig, Contact, LinkPatch, LinkRule, LinkSettings, LinkSpec, NetworkConfig, Retry};

use crate::lesson::Scenario;

/// The scenario without faults, with one client next to each node and one that is equally close to all of them.
/// `insists` says whether clients retry operations with an unknown outcome.
pub(super) fn with_probes(scenario: &Scenario, insists: bool) -> Scenario {
    let mut probed = scenario.clone();
    let nodes = || (1..=scenario.world.nodes).map(NodeId);
    let client = |name: String, contact: Contact| ClientConfig {
        name,
        contact,
        timeout: SimDuration::from_secs(12),
        retry: Retry { attempts: u16::MAX, after_unknown: insists, ..Retry::default() },
        session: scenario.system.has_sessions(),
        workload: None,
        holder: None,
    };
    let beside = nodes().map(|node| client(format!("Beside{node}"), Contact::ReadsNear(node)));
    probed.world.clients = beside.chain([client("Writer".to_owned(), Contact::Sticky)]).collect();
    probed.world.regions.clear();
    probed.world.schedule.clear();
    probed.faults = None;
    probed.claims.clear();
    probed.stores = None;
    let network = &mut probed.world.network;
    network.rules.retain(|rule| rule.wire.from.node().is_some() && rule.wire.to.node().is_some());
    // A client is as close to its own node as two machines in one rack.
    network.to_clients = LinkSettings { delay: Distribution::Constant(SimDuration(50)), ..LinkSettings::default() };
    let between = network.clone();
    for (client, own) in nodes().enumerate() {
        for other in nodes().filter(|node| *node != own) {
            let client = Endpoint::Client(ClientId(client as u8));
            network.rules.push(copy_link_settings(&between, (own, other), LinkSpec::one_way(client, other)));
            network.rules.push(copy_link_settings(&between, (other, own), LinkSpec::one_way(other, client)));
        }
    }
    probed
}

/// Gives a client's link the settings of the link between two nodes.
fn copy_link_settings(network: &NetworkConfig, (from, to): (NodeId, NodeId), wire: LinkSpec) -> LinkRule {
    let LinkSettings { delay, loss_ppm, duplicate_ppm, reorder } = network.link(from.into(), to.into());
    let patch = LinkPatch {
        delay: Some(delay),
        loss_ppm: Some(loss_ppm),
        duplicate_ppm: Some(duplicate_ppm),
        reorder: Some(reorder),
    };
    LinkRule { wire, patch }
}
