//! Crashes and disks: what survives, which messages wait for a disk write, and what a lying disk does.

use netsplit_sim::base::{ClientId, NodeId, SimDuration};
use netsplit_sim::protocol::{Refusal, Value};
use netsplit_sim::sim::{ClientConfig, Command, DropReason, Kind, NodeStatus, Outcome, Payload};
use netsplit_test_support::test_sim::{ALICE, N1, N2, TestSim, constant_ms, crash, done, ms, op, read, world_config};
use netsplit_test_support::{GossipMessage, GossipNote};

fn values_at_startup(sim: &TestSim, node: NodeId) -> Vec<i64> {
    let facts = sim.notes(node).into_iter();
    facts.filter_map(|(_, fact)| if let GossipNote::Woke(number) = fact { Some(number) } else { None }).collect()
}

#[test]
fn a_crash_takes_memory_and_leaves_what_was_durable() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("x", 5)).until(ms(10)).ask(N1, op("x", 8)).until(ms(12));
    assert_eq!((sim.greatest(N1), sim.durable_value(N1)), (Some(8), 5), "8 is still on its way to the disk");
    sim.apply(crash(N1));
    assert_eq!(sim.greatest(N1), None);
    sim.apply(Command::Restart(N1)).until(ms(20));
    assert_eq!((values_at_startup(&sim, N1), sim.durable_value(N1)), (vec![0, 5], 5));
    let stopped = sim.records().into_iter().find_map(|record| match record.kind {
        Kind::Stopped { lost_writes, .. } => Some(lost_writes),
        _ => None,
    });
    assert_eq!(stopped, Some(1));
}

#[test]
fn a_reply_is_sent_only_once_its_write_is_durable() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("x", 5)).until(ms(10));
    // 1 ms there, 2 ms on the disk, 1 ms back.
    assert_eq!(
        sim.ends().iter().map(|(time, _, outcome)| (*time, outcome.clone())).collect::<Vec<_>>(),
        [(ms(4), done())]
    );
    let records = sim.records();
    let reply = records.iter().find(|record| matches!(record.kind, Kind::Sent { payload: Payload::Reply { .. }, .. }));
    let cause = reply.and_then(|record| record.cause).expect("an answer has a cause");
    assert!(matches!(sim.record(cause).kind, Kind::Persisted { .. }), "the disk's report released it");
}

#[test]
fn messages_waiting_for_a_disk_write_are_lost_in_a_crash() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("x", 5)).until(ms(2)).apply(crash(N1)).apply(Command::Restart(N1));
    // The restarted process reuses the same token for its first write, which must not release messages that waited for
    // the old one.
    sim.ask(N1, op("x", 3)).until(ms(300));
    let ends: Vec<_> = sim.ends().into_iter().map(|(_, op, outcome)| (op.0, outcome)).collect();
    assert_eq!(ends, [(2, done()), (1, Outcome::Unknown)]);
    let replies = sim
        .records()
        .iter()
        .filter(|record| matches!(record.kind, Kind::Sent { payload: Payload::Reply { .. }, .. }))
        .count();
    assert_eq!(replies, 1);
}

#[test]
fn a_disk_completion_from_before_a_crash_is_not_delivered_after_it() {
    let mut sim = TestSim::new(&world_config(1));
    sim.ask(N1, op("x", 5)).until(ms(2)).apply(crash(N1)).apply(Command::Restart(N1));
    sim.ask(N1, op("x", 3)).until(ms(10));
    // Both incarnations use token 1 for their first write. Only the second completes, 2 ms after it started at 3 ms.
    let durable: Vec<_> =
        sim.notes(N1).into_iter().filter(|(_, fact)| matches!(fact, GossipNote::Durable(_))).collect();
    assert_eq!(durable, [(ms(5), GossipNote::Durable(1))]);
    assert_eq!(sim.durable_value(N1), 3);
}

#[test]
fn each_message_waits_for_its_own_write_and_for_no_other() {
    let mut sim = TestSim::new(&world_config(2));
    sim.ask(N1, op("gate", 0)).until(ms(50));
    assert_eq!(
        sim.pings(N2),
        [(ms(2), 0), (ms(4), 1), (ms(4), 2)],
        "the send that waits for write 2 does not hold up that for write 1"
    );
}

#[test]
fn a_slower_disk_keeps_the_order_of_writes() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(Command::SetSync { node: N1, sync: constant_ms(20) }).ask(N1, op("x", 1)).until(ms(1));
    sim.apply(Command::SetSync { node: N1, sync: constant_ms(1) }).ask(N1, op("x", 2)).until(ms(50));
    let durable: Vec<_> =
        sim.notes(N1).into_iter().filter(|(_, fact)| matches!(fact, GossipNote::Durable(_))).collect();
    assert_eq!(durable, [(ms(21), GossipNote::Durable(1)), (ms(21), GossipNote::Durable(2))]);
}

#[test]
fn some_of_the_unsynced_writes_may_survive_oldest_first() {
    let mut survivors: Vec<i64> = (1..=40)
        .map(|seed| {
            let mut config = world_config(1);
            config.disk.sync = constant_ms(50);
            let mut world =
                netsplit_sim::sim::World::<netsplit_test_support::Gossip>::new(&config, &Default::default(), seed);
            for number in 1..=3 {
                let ask = Command::Invoke { client: ALICE, operation: op("x", number), contact: Some(N1) };
                world.apply(&ask).expect("n1 can be asked");
            }
            world.advance(ms(10));
            world.apply(&Command::Crash { node: N1, keep_some: true }).expect("n1 can crash");
            world.node(N1).expect("n1 is there").disk().durable().greatest
        })
        .collect();
    survivors.sort_unstable();
    survivors.dedup();
    assert_eq!(survivors, [0, 1, 2, 3], "none, some and all, each for some seed");
}

#[test]
fn a_lying_disk_loses_what_it_reported_as_durable() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(Command::SetLying { node: N1, flush_after: Some(SimDuration::from_millis(30)) });
    sim.ask(N1, op("x", 5)).until(ms(10));
    assert_eq!(sim.outcomes(), [done()], "the client was told so");
    sim.apply(crash(N1)).apply(Command::Restart(N1)).until(ms(50));
    assert_eq!(values_at_startup(&sim, N1), [0, 0]);
}

#[test]
fn a_lying_disk_eventually_flushes_its_cache() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(Command::SetLying { node: N1, flush_after: Some(SimDuration::from_millis(30)) });
    sim.ask(N1, op("x", 5)).until(ms(32));
    assert_eq!(sim.durable_value(N1), 0);
    sim.until(ms(33));
    assert_eq!(sim.durable_value(N1), 5, "1 ms there, 2 ms until the report, 30 ms in the cache");
}

#[test]
fn a_disk_that_stops_lying_flushes_its_cache_and_cancels_the_pending_flush() {
    let lie = |ms| Command::SetLying { node: N1, flush_after: Some(SimDuration::from_millis(ms)) };
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(lie(30)).ask(N1, op("x", 5)).until(ms(10));
    sim.apply(Command::SetLying { node: N1, flush_after: None });
    assert_eq!(sim.durable_value(N1), 5);
    // The flush that was due at 33 ms is obsolete. The flush of 6 is due at 14 + 30 ms.
    sim.apply(lie(30)).until(ms(11)).ask(N1, op("x", 6)).until(ms(40));
    assert_eq!((sim.greatest(N1), sim.durable_value(N1)), (Some(6), 5));
    sim.until(ms(44));
    assert_eq!(sim.durable_value(N1), 6);
}

#[test]
fn a_wiped_node_returns_with_nothing() {
    let mut config = world_config(1);
    config.data = vec![("x".into(), Value::Int(3))];
    let mut sim = TestSim::new(&config);
    sim.ask(N1, op("x", 5)).until(ms(10)).apply(Command::Wipe(N1));
    assert_eq!(sim.world.node(N1).map(|node| node.status()), Some(NodeStatus::Down));
    sim.apply(Command::Restart(N1)).until(ms(20));
    assert_eq!(values_at_startup(&sim, N1), [3, 0], "what was there before the run is gone too");
}

#[test]
fn a_message_to_a_down_node_is_dropped_on_arrival() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(crash(N2)).ask(N1, op("burst", 1)).until(ms(10));
    assert_eq!(sim.drops(N1, N2), [(ms(2), DropReason::Down)]);
    assert_eq!(sim.notes(N1).len(), 1, "nodes send as over a datagram: the sender is told nothing");
}

#[test]
fn a_paused_nodes_inbox_is_dropped_in_a_crash_and_traced() {
    let mut config = world_config(2);
    config.clients.push(ClientConfig::default());
    let mut sim = TestSim::new(&config);
    sim.apply(Command::Pause(N2)).ask(N1, op("burst", 2));
    sim.apply(Command::Invoke { client: ClientId(1), operation: read("x"), contact: Some(N2) }).until(ms(10));
    assert_eq!(sim.world.node(N2).map(|node| node.inbox_len()), Some(3));
    sim.apply(crash(N2)).apply(Command::Restart(N2)).until(ms(30));
    assert_eq!(sim.drops(N1, N2), [(ms(10), DropReason::Down), (ms(10), DropReason::Down)]);
    assert!(sim.pings(N2).is_empty());
    // The client's connection breaks, and it cannot know whether its request was handled before.
    assert!(sim.ends().iter().any(|(time, _, outcome)| (*time, outcome) == (ms(11), &Outcome::Unknown)));
}

#[test]
fn commands_that_change_nothing_are_no_error() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(Command::Restart(N1)).apply(Command::Resume(N1)).apply(crash(N1)).apply(crash(N1));
    sim.apply(Command::Pause(N1)).until(ms(1));
    assert_eq!(sim.world.node(N1).map(|node| (node.status(), node.incarnation())), Some((NodeStatus::Down, 1)));
    let stops = sim.records().iter().filter(|record| matches!(record.kind, Kind::Stopped { .. })).count();
    assert_eq!(stops, 1);
}

#[test]
fn an_added_node_starts_empty_and_reaches_the_others() {
    let mut config = world_config(2);
    config.data = vec![("x".into(), Value::Int(3))];
    let mut sim = TestSim::new(&config);
    sim.until(ms(5)).apply(Command::AddNode);
    let added = NodeId(3);
    assert_eq!((sim.durable_value(added), sim.greatest(added)), (0, Some(0)));
    // The others don't count it as a member and offer it nothing, but it sends offers to them on request.
    sim.ask(added, op("everybody", 9)).until(ms(20));
    assert_eq!((sim.greatest(N1), sim.greatest(N2)), (Some(9), Some(9)));
    assert!(sim.handled(added).iter().any(|(_, payload)| *payload == Payload::Node(GossipMessage::Taken(9))));
    let refused = sim.world.apply(&crash(NodeId(4))).expect_err("there is no n4");
    assert_eq!(refused.to_string(), "there is no node n4");
}

#[test]
fn a_request_to_a_down_node_definitely_fails() {
    let mut sim = TestSim::new(&world_config(1));
    sim.apply(crash(N1)).ask(N1, op("x", 5)).until(ms(50));
    assert_eq!(sim.outcomes(), [Outcome::Failed(Refusal::Down)]);
}
