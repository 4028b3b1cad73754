//! Shuts down removed nodes, but not before their removal is committed, as the thesis asks of operators (4.2.2). To
//! find out whether it is, runs the scenario up to that time.

use netsplit_protocols::raft::node::Raft;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::start_world;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::sim::Command;

/// Permanently shuts down each of these nodes at its time, if its removal is committed by then. The others keep
/// running.
pub(super) fn shut_down_removed_nodes(scenario: &mut Scenario, mut shutdowns: Vec<(SimTime, NodeId)>) {
    netsplit_sim::base::sort(&mut shutdowns);
    for (time, node) in shutdowns {
        if time < scenario.until && is_removal_committed(scenario, node, time) {
            let schedule = &mut scenario.world.schedule;
            schedule.retain(|(at, command)| *at <= time || *command != Command::Restart(node));
            let index = schedule.partition_point(|(at, _)| *at <= time);
            schedule.insert(index, (time, Command::Crash { node, keep_some: false }));
        }
    }
}

/// Whether the latest configuration that any process has is committed, and does not contain this node.
fn is_removal_committed(scenario: &Scenario, node: NodeId, time: SimTime) -> bool {
    let mut cluster = start_world(scenario, scenario.seed);
    cluster.advance(time);
    let world = cluster.downcast::<Raft>().expect("a swarm of Raft runs Raft");
    let processes = world.nodes().filter_map(|(_, slot)| slot.process());
    let latest = processes.max_by_key(|raft| (raft.configuration_index(), raft.commit_index()));
    let is_committed = |raft: &Raft| raft.configuration_index() <= raft.commit_index();
    latest.is_some_and(|raft| is_committed(raft) && !raft.configuration().members().contains(node))
}
