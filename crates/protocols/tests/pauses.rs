//! Paused and slow nodes: expired timers and incoming messages queue up, and are handled in order of arrival.

use netsplit_protocols::raft::node::{ELECTION_TIMER, Raft, RaftConfig, RaftNote};
use netsplit_sim::base::{Distribution, SimDuration, TimeSpan};
use netsplit_sim::protocol::{Protocol, Role};
use netsplit_sim::sim::{Command, DropReason, Kind, NodeStatus, World, WorldConfig};
use netsplit_test_support::gossip::{ALARM_TIMER, ROUND_TIMER};
use netsplit_test_support::test_sim::{N1, N2, TestSim, constant_ms, ms, op, world_config};
use netsplit_test_support::{Gossip, GossipNote, Rounds};

#[test]
fn a_paused_node_keeps_its_state_and_handles_nothing() {
    let mut sim = TestSim::new(&world_config(2));
    sim.ask(N2, op("x", 5)).until(ms(10)).apply(Command::Pause(N2)).ask(N1, op("burst", 3)).until(ms(30));
    assert_eq!((sim.greatest(N2), sim.pings(N2).len()), (Some(5), 0));
    let node = sim.world.node(N2).expect("n2 is there");
    assert_eq!((node.status(), node.inbox_len(), node.incarnation()), (NodeStatus::Paused, 3, 1));
    sim.apply(Command::Resume(N2)).until(ms(31));
    assert_eq!(sim.pings(N2), [(ms(30), 1), (ms(30), 2), (ms(30), 3)]);
}

#[test]
fn timers_and_messages_are_handled_in_arrival_order() {
    let mut sim = TestSim::new(&world_config(2));
    sim.ask(N2, op("alarm", 5_000)).until(ms(3)).apply(Command::Pause(N2));
    // The alarm rings at 6 ms; one ping comes before it, one after.
    sim.ask(N1, op("burst", 1)).until(ms(8)).ask(N1, op("burst", 1)).until(ms(20));
    sim.apply(Command::Resume(N2)).until(ms(21));
    let facts: Vec<_> = sim.notes(N2).into_iter().skip(1).collect();
    let kinds: Vec<_> = facts.iter().map(|(_, fact)| matches!(fact, GossipNote::Rang(..))).collect();
    assert_eq!(kinds, [false, true, false], "{facts:?}");
    assert!(facts.iter().all(|(time, _)| *time == ms(20)));
}

#[test]
fn resetting_a_timer_cancels_its_queued_expiry() {
    let mut sim = TestSim::new(&world_config(2));
    sim.ask(N2, op("alarm", 10_000)).until(ms(3)).apply(Command::Pause(N2));
    // This request arrives at 4 ms and will reset the alarm. The old alarm expires at 11 ms. Both are queued.
    sim.ask(N2, op("alarm", 50_000)).until(ms(20));
    assert_eq!(sim.world.node(N2).map(|node| node.inbox_len()), Some(2));
    sim.apply(Command::Resume(N2)).until(ms(100));
    assert_eq!(sim.timer_firings(N2), [ms(70)], "50 ms after the request was handled, at 20 ms");
}

#[test]
fn a_queued_heartbeat_keeps_a_resumed_follower_from_campaigning() {
    // The same with Raft: the pause outlasts the election timeout, but a heartbeat was queued before the timer expired.
    let config = WorldConfig { nodes: 3, ..WorldConfig::default() };
    let mut world: World<Raft> = World::new(&config, &RaftConfig::default(), 1);
    world.advance(ms(400));
    let follower =
        world.nodes().find(|(_, slot)| slot.process().is_some_and(|raft| raft.observe().role == Role::Follower));
    let follower = follower.expect("somebody follows").0;
    world.apply(&Command::Pause(follower)).expect("a node can be frozen");
    world.advance(ms(1_000));
    assert_eq!(world.node(follower).and_then(|slot| slot.timer(ELECTION_TIMER)), None, "the timer has run out");
    world.apply(&Command::Resume(follower)).expect("a node can be thawed");
    world.advance(ms(2_000));
    let stood = world.trace().iter().filter(|record| {
        matches!(&record.kind, Kind::Note { node, note: RaftNote::BecameCandidate { .. } } if *node == follower)
    });
    assert_eq!(stood.count(), 0);
    assert!(world.node(follower).is_some_and(|slot| slot.timer(ELECTION_TIMER).is_some()));
}

#[test]
fn a_paused_nodes_disk_write_completes_and_the_completion_is_queued() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("x", 5)).until(ms(2)).apply(Command::Pause(N1)).until(ms(20));
    assert_eq!(sim.durable_value(N1), 5);
    assert!(sim.outcomes().is_empty());
    sim.apply(Command::Resume(N1)).until(ms(30));
    assert_eq!(sim.ends()[0].0, ms(21), "handled at 20 ms, and 1 ms back");
}

#[test]
fn a_full_inbox_drops_messages_but_not_timers_or_disk_completions() {
    let mut config = world_config(2);
    config.limits.inbox = 2;
    let mut sim = TestSim::new(&config);
    sim.ask(N2, op("alarm", 6_000)).ask(N2, op("x", 5)).until(ms(2)).apply(Command::Pause(N2));
    sim.ask(N1, op("burst", 5)).until(ms(20));
    // The disk completion arrived at 3 ms and one ping at 4 ms, which filled the inbox. The alarm was queued anyway.
    assert_eq!(sim.drops(N1, N2), [(ms(4), DropReason::Full); 4]);
    assert_eq!(sim.world.node(N2).map(|node| node.inbox_len()), Some(3));
    sim.apply(Command::Resume(N2)).until(ms(30));
    assert_eq!((sim.pings(N2).len(), sim.timer_firings(N2).len(), sim.outcomes().len()), (1, 1, 3));
}

#[test]
fn a_slow_node_takes_one_thing_after_another() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(Command::SetService { node: N2, service: constant_ms(10) }).ask(N1, op("burst", 3)).until(ms(100));
    assert_eq!(sim.pings(N2), [(ms(12), 1), (ms(22), 2), (ms(32), 3)]);
}

#[test]
fn a_node_that_is_fast_again_still_keeps_the_order() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(Command::SetService { node: N2, service: constant_ms(10) }).ask(N1, op("burst", 3)).until(ms(5));
    sim.apply(Command::SetService { node: N2, service: Distribution::Constant(SimDuration::ZERO) });
    sim.ask(N1, op("burst", 4)).until(ms(100));
    assert_eq!(sim.ping_numbers(N2), [1, 2, 3, 1, 2, 3, 4]);
    assert!(sim.pings(N2).iter().all(|(time, _)| *time == ms(12)), "the input under way takes as long as it began");
}

#[test]
fn a_slow_node_that_is_paused_loses_nothing() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(Command::SetService { node: N2, service: constant_ms(10) }).ask(N1, op("burst", 3)).until(ms(15));
    sim.apply(Command::Pause(N2)).until(ms(50)).apply(Command::Resume(N2)).until(ms(100));
    assert_eq!(sim.pings(N2), [(ms(12), 1), (ms(60), 2), (ms(70), 3)]);
}

#[test]
fn gossip_rounds_of_a_paused_node_do_not_pile_up() {
    let span = TimeSpan::exactly(SimDuration::from_millis(10));
    let mut world: World<Gossip> = World::new(&world_config(2), &Rounds(Some(span)), 1);
    world.apply(&Command::Pause(N1)).expect("n1 can be frozen");
    world.advance(ms(1_000));
    assert!(world.node(N1).is_some_and(|node| node.timer(ROUND_TIMER).is_none() && node.timer(ALARM_TIMER).is_none()));
    world.apply(&Command::Resume(N1)).expect("n1 can be thawed");
    world.advance(ms(1_009));
    let rings =
        world.trace().iter().filter(|record| matches!(record.kind, Kind::TimerFired { node, .. } if node == N1));
    assert_eq!(rings.count(), 1, "a timer runs out once, however long nobody looks");
}
