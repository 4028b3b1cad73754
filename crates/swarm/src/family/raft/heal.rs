//! Heals the cluster: all links up with default settings, all remaining nodes running at full speed, disks honest and
//! fast, clocks without drift.

use netsplit_sim::base::{ClientId, Distribution, Drift, Endpoint, NodeId, SimDuration};
use netsplit_sim::sim::{Command, DiskSettings, LinkSettings, LinkSpec};

use super::members::MembershipPlan;
use crate::healing::full_patch;

/// The commands that undo all `faults` and restore default links and disks, in order. Only what a fault or the drawn
/// `link` and disk `sync` settings can have changed is reset.
pub(super) fn heal(
    members: &MembershipPlan,
    clients: u8,
    (link, sync): (&LinkSettings, Distribution),
    faults: &[&Command],
) -> Vec<Command> {
    let quiet = LinkSettings::default();
    let mut commands = vec![Command::HealAll];
    let mut links: Vec<LinkSpec> = Vec::new();
    if *link == quiet {
        for command in faults {
            if let Command::SetLink { wire, .. } = command
                && !links.contains(wire)
            {
                links.push(*wire);
            }
        }
    } else {
        links = every_link(members, clients);
    }
    commands.extend(links.into_iter().map(|wire| Command::SetLink { wire, patch: full_patch(&quiet) }));
    let disk = DiskSettings::default();
    for life in &members.lifetimes {
        let node = life.node;
        let was = |test: fn(&Command) -> Option<NodeId>| faults.iter().any(|command| test(command) == Some(node));
        if was(|command| if let Command::SetService { node, .. } = command { Some(*node) } else { None }) {
            let service = Distribution::Constant(SimDuration::ZERO);
            commands.push(Command::SetService { node, service });
        }
        if sync != disk.sync
            || was(|command| if let Command::SetSync { node, .. } = command { Some(*node) } else { None })
        {
            commands.push(Command::SetSync { node, sync: disk.sync });
        }
        if was(|command| if let Command::SetLying { node, .. } = command { Some(*node) } else { None }) {
            commands.push(Command::SetLying { node, flush_after: None });
        }
        if was(|command| if let Command::SetDrift { node, .. } = command { Some(*node) } else { None }) {
            commands.push(Command::SetDrift { node, drift: Drift(0) });
        }
        if was(|command| if let Command::Pause(node) = command { Some(*node) } else { None }) {
            commands.push(Command::Resume(node));
        }
    }
    commands.extend(members.unwiped_nodes().map(Command::Restart));
    commands
}

/// All links between the nodes that ever exist, and between each of them and each client.
fn every_link(members: &MembershipPlan, clients: u8) -> Vec<LinkSpec> {
    let nodes: Vec<NodeId> = members.lifetimes.iter().map(|life| life.node).collect();
    let mut links = Vec::new();
    for (at, &node) in nodes.iter().enumerate() {
        links.extend(nodes[at + 1..].iter().map(|&other| LinkSpec::both(node, other)));
        links.extend((0..clients).map(|client| LinkSpec::both(Endpoint::from(ClientId(client)), node)));
    }
    links
}
