//! Decides when a disk may be wiped: only if every entry that is committed, or may be because this node has
//! acknowledged it, stays on the disks of a majority of the voters, and no other voter has lost its disk. To find out,
//! runs the scenario up to that time.

use netsplit_protocols::raft::node::log::{Index, LogEnd};
use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::{Configuration, Raft};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::start_world;
use netsplit_sim::base::{NodeId, NodeSet, SimTime};
use netsplit_sim::sim::{Command, World};

/// Turns scheduled disk wipes that could lose a committed entry into crashes. The node stays down either way.
pub(super) fn downgrade_unsafe_wipes(scenario: &mut Scenario) {
    for at in 0..scenario.world.schedule.len() {
        let (time, Command::Wipe(node)) = scenario.world.schedule[at] else { continue };
        if !is_safe_to_wipe(scenario, node, time) {
            scenario.world.schedule[at].1 = Command::Crash { node, keep_some: false };
        }
    }
}

/// Whether every disk wipe in a scenario leaves all committed entries on a majority of the voters.
pub(super) fn are_all_safe(scenario: &Scenario) -> bool {
    scenario.world.schedule.iter().all(|(time, command)| match command {
        Command::Wipe(node) => is_safe_to_wipe(scenario, *node, *time),
        _ => true,
    })
}

/// Whether wiping a node's disk at `time` leaves all possibly committed entries on a majority of the voters, with no
/// other voter wiped. Runs the scenario up to then.
fn is_safe_to_wipe(scenario: &Scenario, node: NodeId, time: SimTime) -> bool {
    let mut cluster = start_world(scenario, scenario.seed);
    cluster.advance(SimTime(time.0.saturating_sub(1)));
    let wiped = scenario.world.schedule.iter().filter_map(|(at, command)| match command {
        Command::Wipe(wiped) if *at < time => Some(*wiped),
        _ => None,
    });
    let gone: NodeSet = wiped.chain([node]).collect();
    let world = cluster.downcast::<Raft>().expect("a swarm of Raft runs Raft");
    // A leader may still count this node's acknowledgements, and commit entries by them, after its disk is gone.
    let own = world.node(node).map(|slot| slot.disk().durable().log.end()).unwrap_or_default();
    let Some(committed) = last_committed(world) else { return false };
    let is_safe = |now: Configuration| {
        let voters = now.voters;
        let has = |voter: NodeId| [committed, own].into_iter().all(|entry| has_on_disk(world, voter, entry));
        let holds = |voter: &NodeId| !gone.contains(*voter) && has(*voter);
        voters.iter().filter(holds).count() >= majority(voters.len()) && gone.intersection(voters).len() <= 1
    };
    configurations(world).into_iter().all(is_safe)
}

/// The last entry that is committed, or may be. None if no log holds its term any more.
fn last_committed(world: &World<Raft>) -> Option<LogEnd> {
    let processes = || world.nodes().filter_map(|(_, slot)| slot.process());
    let index = processes().map(Raft::commit_index).max()?;
    // A node that is down may have known a higher commit index, so in that case treat everything on any disk as
    // committed.
    let longest = world.nodes().map(|(_, slot)| slot.disk().durable().log.last_index()).max()?;
    let are_all_up = processes().count() == world.nodes().count();
    let index: Index = if are_all_up { index } else { longest.max(index) };
    let term = processes().find_map(|process| process.log().term_at(index));
    let on_disk = || world.nodes().find_map(|(_, slot)| slot.disk().durable().log.term_at(index));
    Some(LogEnd { term: term.or_else(on_disk)?, index })
}

/// Whether a node's durable log or snapshot contains the entry with this index and term.
fn has_on_disk(world: &World<Raft>, node: NodeId, entry: LogEnd) -> bool {
    let Some(slot) = world.node(node) else { return false };
    let log = &slot.disk().durable().log;
    log.base().index >= entry.index || log.term_at(entry.index) == Some(entry.term)
}

/// Every distinct membership configuration that some Raft node currently uses.
fn configurations(world: &World<Raft>) -> Vec<Configuration> {
    let mut all: Vec<Configuration> =
        world.nodes().filter_map(|(_, slot)| slot.process()).map(Raft::configuration).collect();
    netsplit_sim::base::sort(&mut all);
    all.dedup();
    all
}
