//! The kernel is independent of the protocol: a second one, without leaders, logs or terms, runs through every fault
//! with no kernel changes.

use netsplit_sim::base::{SimDuration, TimeSpan};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::{Command, Kind, Outcome, World, WorldConfig};
use netsplit_test_support::faults::{plan, with_faults};
use netsplit_test_support::test_sim::{ALICE, ms, op, world_config};
use netsplit_test_support::{Gossip, Rounds};

const ROUNDS: Rounds = Rounds(Some(TimeSpan { min: SimDuration::from_millis(20), max: SimDuration::from_millis(60) }));

fn setting_with_writes(nodes: u8, seed: u32) -> WorldConfig {
    let mut config = with_faults(&world_config(nodes), &plan(ms(4_000)), seed);
    for at in 0..100 {
        let write = Command::Invoke { client: ALICE, operation: op("x", at), contact: None };
        config.schedule.push((ms(at.unsigned_abs() * 40), write));
    }
    config
}

#[test]
fn all_nodes_agree_on_the_greatest_number_once_faults_are_over() {
    for seed in 1..=50 {
        let mut world: World<Gossip> = World::new(&setting_with_writes(4, seed), &ROUNDS, seed);
        world.advance(ms(4_000));
        assert!(world.nodes().all(|(_, node)| node.process().is_some()), "seed {seed}: every fault is over");
        world.advance(ms(4_500));
        let greatest: Vec<i64> = world.nodes().filter_map(|(_, node)| node.process().map(Gossip::greatest)).collect();
        assert!(greatest.windows(2).all(|pair| pair[0] == pair[1]), "seed {seed}: {greatest:?}");
        let kept: Vec<i64> = world.nodes().map(|(_, node)| node.disk().durable().greatest).collect();
        assert_eq!(greatest, kept, "seed {seed}: all is durable by now");
    }
}

#[test]
fn what_was_acknowledged_is_never_lost() {
    for seed in 1..=50 {
        let mut world: World<Gossip> = World::new(&setting_with_writes(3, seed), &ROUNDS, seed);
        world.advance(ms(4_500));
        let acknowledged = world.trace().iter().filter_map(|record| match record.kind {
            Kind::Ended { op, outcome: Outcome::Ok { .. } } => Some(i64::from(op.0) - 1),
            _ => None,
        });
        let greatest = acknowledged.max().unwrap_or(0);
        assert!(greatest > 0, "seed {seed}: something was acknowledged");
        assert!(world.nodes().all(|(_, node)| node.disk().durable().greatest >= greatest), "seed {seed}: {greatest}");
    }
}

#[test]
fn every_node_is_observed_as_a_leaderless_replica() {
    let mut world: World<Gossip> = World::new(&world_config(3), &ROUNDS, 1);
    world.advance(ms(500));
    for (id, node) in world.nodes() {
        let process = node.process().expect("it runs");
        assert_eq!((process.id(), process.observe().role), (id, netsplit_sim::protocol::Role::Replica));
        assert_eq!(process.observe().leader, None);
    }
}
