//! Decides when a disk may be wiped: only if every entry that is committed, or may be because this server has acknowledged it,
//! stays on the disks of a majority of the voters, and if no other voter has lost its disk. To find out, runs the scenario up to
//! that time.

use netsplit_protocols::raft::node::log::{Index, LogEnd};
use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::{Configuration, Raft};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::Cluster;
use netsplit_sim::base::{NodeId, NodeSet, SimTime};
use netsplit_sim::sim::{Command, World};

/// Turns wipes that are not allowed into crashes. The server stays down either way.
pub(super) fn spare_what_is_needed(scenario: &mut Scenario) {
    for at in 0..scenario.world.schedule.len() {
        let (time, Command::Wipe(node)) = scenario.world.schedule[at] else { continue };
        if !may_lose(scenario, node, time) {
            scenario.world.schedule[at].1 = Command::Crash { node, keep_some: false };
        }
    }
}

/// Whether every wipe in a scenario is allowed at its time.
pub(super) fn are_bearable(scenario: &Scenario) -> bool {
    scenario.world.schedule.iter().all(|(time, command)| match command {
        Command::Wipe(node) => may_lose(scenario, *node, *time),
        _ => true,
    })
}

fn may_lose(scenario: &Scenario, node: NodeId, time: SimTime) -> bool {
    let mut cluster = Cluster::new(scenario, scenario.seed);
    cluster.advance(SimTime(time.0.saturating_sub(1)));
    let wiped = scenario.world.schedule.iter().filter_map(|(at, command)| match command {
        Command::Wipe(wiped) if *at < time => Some(*wiped),
        _ => None,
    });
    let gone: NodeSet = wiped.chain([node]).collect();
    let world = cluster.as_raft().expect("a swarm of Raft runs Raft");
    // A leader may still count this server's acknowledgements, and commit entries by them, after its disk is gone.
    let own = world.node(node).map(|slot| slot.disk().durable().log.end()).unwrap_or_default();
    let Some(committed) = last_committed(world) else { return false };
    let is_bearable = |now: Configuration| {
        let voters = now.voters;
        let has = |voter: NodeId| [committed, own].into_iter().all(|entry| has_on_disk(world, voter, entry));
        let holds = |voter: &NodeId| !gone.contains(*voter) && has(*voter);
        voters.iter().filter(holds).count() >= majority(voters.len()) && gone.intersection(voters).len() <= 1
    };
    configurations(world).into_iter().all(is_bearable)
}

/// The last entry that is committed, or may be. None if no log holds its term any more.
fn last_committed(world: &World<Raft>) -> Option<LogEnd> {
    let processes = || world.nodes().filter_map(|(_, slot)| slot.process());
    let index = processes().map(Raft::commit_index).max()?;
    // A server that is down may have known a higher commit index, so then take everything on any disk for committed.
    let longest = world.nodes().map(|(_, slot)| slot.disk().durable().log.last_index()).max()?;
    let is_whole = processes().count() == world.nodes().count();
    let index: Index = if is_whole { index } else { longest.max(index) };
    let term = processes().find_map(|process| process.log().term_at(index));
    let on_disk = || world.nodes().find_map(|(_, slot)| slot.disk().durable().log.term_at(index));
    Some(LogEnd { term: term.or_else(on_disk)?, index })
}

fn has_on_disk(world: &World<Raft>, node: NodeId, entry: LogEnd) -> bool {
    let Some(slot) = world.node(node) else { return false };
    let log = &slot.disk().durable().log;
    log.base().index >= entry.index || log.term_at(entry.index) == Some(entry.term)
}

/// Every configuration that some process uses.
fn configurations(world: &World<Raft>) -> Vec<Configuration> {
    let mut all: Vec<Configuration> =
        world.nodes().filter_map(|(_, slot)| slot.process()).map(Raft::configuration).collect();
    netsplit_sim::base::sort(&mut all);
    all.dedup();
    all
}
