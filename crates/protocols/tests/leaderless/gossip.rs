//! The gossip failure detector soon considers a running node alive, whatever happened to its disk and its clock.

use netsplit_protocols::leaderless::node::{Heartbeat, Leaderless, LeaderlessConfig, LeaderlessMessage};
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::sim::{Command, LinkSpec, World, WorldConfig};

use crate::support::replica_alone::{EffectList, Replica, sent};

/// The heartbeat that a node gossips about itself.
fn own_heartbeat(effects: &EffectList) -> Heartbeat {
    let beats = sent(effects).into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::Gossip { beats } => Some(beats),
        _ => None,
    });
    let beats = beats.expect("it gossips");
    beats.into_iter().find(|(node, _)| *node == NodeId(1)).expect("of itself, too").1
}

#[test]
fn a_node_advances_its_heartbeat_past_what_peers_remember() {
    let mut replica = Replica::of_three(1, &LeaderlessConfig::default());
    let known = Heartbeat { start: 7, count: 90 };
    assert!(own_heartbeat(&replica.fire_gossip_timer()) < known);
    replica.receive(2, LeaderlessMessage::Gossip { beats: vec![(NodeId(1), known)] });
    let heartbeat = own_heartbeat(&replica.fire_gossip_timer());
    assert!(heartbeat > known);
    replica.sync();
    replica.restart();
    assert!(own_heartbeat(&replica.fire_gossip_timer()) > heartbeat, "and remembers it");
    let older = own_heartbeat(&replica.fire_gossip_timer());
    replica.receive(3, LeaderlessMessage::Gossip { beats: vec![(NodeId(1), known)] });
    assert_eq!(own_heartbeat(&replica.fire_gossip_timer()).start, older.start, "old news changes nothing");
}

/// One node restarts a few times, loses its disk once or twice while a link is cut in one direction, and has its clock
/// set back.
fn fault_schedule(seed: u32, nodes: u8) -> Vec<(SimTime, Command)> {
    let unlucky = NodeId(1 + (seed % u32::from(nodes)) as u8);
    let other = NodeId(unlucky.0 % nodes + 1);
    let ms = SimTime::from_millis;
    let mut all = Vec::new();
    for restart in 0..u64::from(seed / 2 % 4) {
        all.push((ms(500 + restart * 400), Command::Crash { node: unlucky, keep_some: false }));
        all.push((ms(600 + restart * 400), Command::Restart(unlucky)));
    }
    let (from, to) = if seed.is_multiple_of(2) { (unlucky, other) } else { (other, unlucky) };
    all.push((ms(3_000), Command::Cut(LinkSpec::one_way(from, to))));
    for loss in 0..=u64::from(seed / 3 % 2) {
        all.push((ms(4_000 + loss * 900), Command::Wipe(unlucky)));
        all.push((ms(4_000 + loss * 900), Command::StepWall { node: unlucky, by_us: -3_600_000_000 }));
        all.push((ms(4_010 + loss * 900), Command::Restart(unlucky)));
    }
    all.push((ms(6_000), Command::HealAll));
    all
}

#[test]
fn every_running_node_is_soon_considered_alive() {
    let config = LeaderlessConfig::default();
    for seed in 0..96 {
        let nodes = 2 + (seed / 24) as u8;
        let world = WorldConfig { nodes, schedule: fault_schedule(seed, nodes), ..WorldConfig::default() };
        let mut world: World<Leaderless> = World::new(&world, &config, seed);
        // Check from two rounds of gossip after the heal onwards.
        let soon = SimTime::from_secs(6) + SimDuration(config.gossip_interval.0 * 2 * u64::from(nodes));
        for later in 0..40 {
            world.advance(soon + SimDuration::from_millis(later * 100));
            for (node, slot) in world.nodes() {
                let alive = slot.process().expect("all are up").alive();
                assert_eq!(alive.len(), usize::from(nodes), "seed {seed}, {}: for {node} only {alive}", world.now());
            }
        }
    }
}
