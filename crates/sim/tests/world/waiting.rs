//! Wait diagnostics: when an attempt times out, the trace names exactly the members that have not replied and the
//! messages dropped on the way.

use netsplit_sim::base::{Endpoint, NodeId, NodeSet, RecordId, SimTime};
use netsplit_sim::sim::{Command, Kind, LinkSpec, TraceRecord};
use netsplit_test_support::Gossip;
use netsplit_test_support::test_sim::{ALICE, BOB, N1, N2, N3, TestSim, crash, ms, op, world_config};

struct WaitReport {
    time: SimTime,
    party: Endpoint,
    members: NodeSet,
    drops: Vec<RecordId>,
}

fn wait_reports(sim: &TestSim) -> Vec<WaitReport> {
    let found = |record: TraceRecord<Gossip>| match record.kind {
        Kind::WaitingFor { party, members, drops } => {
            Some(WaitReport { time: record.moment.time, party, members, drops })
        }
        _ => None,
    };
    sim.records().into_iter().filter_map(found).collect()
}

fn set(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
}

#[test]
fn a_timeout_names_the_silent_members_and_the_dropped_messages() {
    let mut sim = TestSim::new(&world_config(3));
    sim.apply(Command::Cut(LinkSpec::both(N1, N3))).ask(N1, op("everybody", 5)).until(ms(200));
    let waits = wait_reports(&sim);
    assert_eq!(waits.len(), 2);
    let [client, node] = &waits[..] else { unreachable!("two parties wait") };
    assert_eq!((client.time, client.party, client.members), (ms(100), ALICE.into(), set(&[N1])));
    assert!(client.drops.is_empty(), "nothing died between Alice and n1");
    assert_eq!((node.party, node.members), (N1.into(), set(&[N3])), "n2 has answered");
    let died: Vec<_> = node.drops.iter().map(|&drop| sim.record(drop).kind).collect();
    assert!(
        matches!(&died[..], [Kind::Dropped { from, to, .. }] if (*from, *to) == (N1.into(), N3.into())),
        "{died:?}"
    );
}

#[test]
fn a_dropped_reply_is_reported_like_a_dropped_request() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(Command::Cut(LinkSpec::one_way(N2, N1))).ask(N1, op("everybody", 5)).until(ms(200));
    let waits = wait_reports(&sim);
    let drops: Vec<_> = waits[1].drops.iter().map(|&drop| sim.record(drop).kind).collect();
    assert!(matches!(&drops[..], [Kind::Dropped { from, .. }] if *from == N2.into()), "{drops:?}");
}

#[test]
fn drops_on_a_client_link_are_in_the_clients_report() {
    for wire in [LinkSpec::one_way(ALICE, N1), LinkSpec::one_way(N1, ALICE)] {
        let mut sim = TestSim::new(&world_config(1));
        sim.apply(Command::Cut(wire)).ask(N1, op("x", 5)).until(ms(200));
        let waits = wait_reports(&sim);
        assert_eq!(waits.len(), 1);
        let died: Vec<_> = waits[0].drops.iter().map(|&drop| sim.record(drop).kind).collect();
        assert!(matches!(&died[..], [Kind::Dropped { from, to, .. }] if (*from, *to) == (wire.from, wire.to)));
    }
}

#[test]
fn another_client_s_losses_are_not_named() {
    let mut config = world_config(1);
    config.clients.push(config.clients[0].clone());
    let mut sim = TestSim::new(&config);
    sim.apply(Command::Cut(LinkSpec::both(BOB, N1))).ask(N1, op("silence", 0));
    sim.apply(Command::Invoke { client: BOB, operation: op("x", 1), contact: Some(N1) }).until(ms(200));
    let alice = wait_reports(&sim).into_iter().find(|wait| wait.party == ALICE.into()).expect("Alice waits");
    assert!(alice.drops.is_empty());
}

#[test]
fn a_wait_that_all_members_answered_names_none() {
    let mut sim = TestSim::new(&world_config(3));
    sim.ask(N1, op("everybody", 5)).until(ms(200));
    let node = wait_reports(&sim).into_iter().find(|wait| wait.party == N1.into()).expect("the node never settled");
    assert_eq!(node.members, NodeSet::EMPTY, "all have answered, and Alice was not told");
}

#[test]
fn an_answer_to_a_later_wait_answers_the_earlier_ones() {
    let mut sim = TestSim::new(&world_config(3));
    sim.apply(Command::Cut(LinkSpec::both(N1, N3))).ask(N1, op("everybody", 5)).until(ms(50));
    sim.apply(Command::HealAll).apply(Command::Cut(LinkSpec::both(N1, N2))).ask(N1, op("everybody", 6)).until(ms(300));
    let node: Vec<_> = wait_reports(&sim).into_iter().filter(|wait| wait.party == N1.into()).collect();
    assert_eq!(node[0].members, NodeSet::EMPTY, "n2 took 5; n3 took 6, which is more");
    assert_eq!(node[1].members, set(&[N2]));
}

#[test]
fn drops_to_members_that_have_replied_are_not_reported() {
    let mut sim = TestSim::new(&world_config(3));
    sim.apply(Command::Cut(LinkSpec::both(N1, N3))).ask(N1, op("everybody", 5)).until(ms(50));
    sim.apply(Command::Cut(LinkSpec::both(N1, N2))).ask(N1, op("burst", 3)).until(ms(200));
    let node = wait_reports(&sim).into_iter().find(|wait| wait.party == N1.into()).expect("n1 waits for n3");
    let receivers = node.drops.iter().map(|&drop| match sim.record(drop).kind {
        Kind::Dropped { to, .. } => to,
        other => panic!("{other:?} is no drop"),
    });
    assert_eq!(receivers.collect::<Vec<_>>(), [Endpoint::from(N3); 4], "the offer and three pings");
}

#[test]
fn a_crash_ends_the_waiting() {
    let mut sim = TestSim::new(&world_config(3));
    sim.apply(Command::Cut(LinkSpec::both(N1, N3))).ask(N1, op("everybody", 5)).until(ms(50));
    sim.apply(crash(N1)).until(ms(200));
    assert!(wait_reports(&sim).iter().all(|wait| wait.party == ALICE.into()), "the process that waited is gone");
}

#[test]
fn of_many_drops_the_latest_are_named() {
    let mut sim = TestSim::new(&world_config(2));
    sim.apply(Command::Cut(LinkSpec::both(N1, N2))).ask(N1, op("everybody", 5)).until(ms(10));
    sim.ask(N1, op("burst", 20)).until(ms(300));
    let node = wait_reports(&sim).into_iter().find(|wait| wait.party == N1.into()).expect("n1 waits");
    assert_eq!(node.drops.len(), 8);
    assert!(node.drops.is_sorted());
    let died = sim.records().into_iter().rfind(|record| matches!(record.kind, Kind::Dropped { .. }));
    assert_eq!(node.drops.last().copied(), died.map(|record| record.id));
}
