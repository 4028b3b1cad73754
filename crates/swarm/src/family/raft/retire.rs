//! Shuts down removed servers, but not before their removal is committed, as the thesis asks of operators (4.2.2). To find out
//! whether it is, runs the scenario up to that time.

use netsplit_protocols::raft::node::Raft;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::Cluster;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::sim::Command;

/// Shuts down each of these servers at its time, for good, if its removal is committed by then. The others keep running.
pub(super) fn shut_down_who_left(scenario: &mut Scenario, mut wishes: Vec<(SimTime, NodeId)>) {
    netsplit_sim::base::sort(&mut wishes);
    for (time, node) in wishes {
        if time < scenario.until && has_left(scenario, node, time) {
            let schedule = &mut scenario.world.schedule;
            schedule.retain(|(at, command)| *at <= time || *command != Command::Restart(node));
            let place = schedule.partition_point(|(at, _)| *at <= time);
            schedule.insert(place, (time, Command::Crash { node, keep_some: false }));
        }
    }
}

/// Whether the latest configuration that any process has is committed, and does not contain this server.
fn has_left(scenario: &Scenario, node: NodeId, time: SimTime) -> bool {
    let mut cluster = Cluster::new(scenario, scenario.seed);
    cluster.advance(time);
    let world = cluster.as_raft().expect("a swarm of Raft runs Raft");
    let processes = world.nodes().filter_map(|(_, slot)| slot.process());
    let latest = processes.max_by_key(|raft| (raft.configuration_index(), raft.commit_index()));
    let is_committed = |raft: &Raft| raft.configuration_index() <= raft.commit_index();
    latest.is_some_and(|raft| is_committed(raft) && !raft.configuration().members().contains(node))
}
