//! Scenarios from etcd's tests: small clusters driven step by step.

use netsplit_protocols::raft::node::{
    ELECTION_TIMER, FollowerReads, Raft, RaftConfig, RaftMessage, RaftNote, ReadPath,
};
use netsplit_sim::base::{Endpoint, NodeId, SimDuration, SimTime, TimeSpan};
use netsplit_sim::sim::{Command, Kind, World, WorldConfig};
use serde_json::Value;

use crate::support::raft_group::RaftGroup;

/// In etcd, check-quorum implies leader stickiness. Here they are separate settings.
fn check_quorum() -> RaftConfig {
    RaftConfig { check_quorum: true, leader_stickiness: true, ..RaftConfig::default() }
}

/// A group that has been up long enough for leader stickiness after startup to expire.
fn group(size: u8, config: &RaftConfig) -> RaftGroup {
    let mut group = RaftGroup::new(size, config);
    group.advance_all_ms(200);
    group
}

#[test]
#[ignore = "needs NETSPLIT_ORACLES"]
fn every_scenario_matches_etcd() {
    let tables = super::text("raft_tables.dev.json");
    let tables: Value = serde_json::from_str(&tables).expect("the tables are JSON");
    let scenarios = tables["scenarios"].as_array().expect("scenarios");
    for scenario in scenarios {
        match scenario["id"].as_str().expect("an id") {
            "leader_election_reachability" => reachability(scenario),
            "no_commit_without_current_term_entry" => no_commit_without_an_entry_of_the_own_term(scenario),
            "dueling_candidates" => dueling_candidates(scenario),
            "disruptive_follower_prevote" => disruptive_follower(scenario),
            "vote_lease" => vote_lease(),
            "check_quorum_stepdown" => check_quorum_steps_down(),
            "read_index" => read_index(scenario),
            "randomised_timeout" => randomised_timeout(),
            other => panic!("nobody has told how to act out the scenario {other}"),
        }
    }
    println!("{} scenarios compared", scenarios.len());
}

fn reachability(scenario: &Value) {
    for case in scenario["cases"].as_array().expect("cases") {
        for pre_vote in [false, true] {
            let size = case["cluster"].as_u64().expect("a size") as u8;
            let mut group = group(size, &RaftConfig { pre_vote, ..RaftConfig::default() });
            for dead in case["dead"].as_array().expect("a list") {
                group.isolate(dead.as_u64().expect("a number") as u8);
            }
            group.campaign(1);
            let expected = if pre_vote && case.get("prevote").is_some() { &case["prevote"] } else { case };
            assert_eq!(Some(group.at(1).role()), expected["role"].as_str(), "{case}, pre-vote {pre_vote}");
            assert_eq!(Some(group.at(1).raft.term().0), expected["term"].as_u64(), "{case}, pre-vote {pre_vote}");
        }
    }
}

fn no_commit_without_an_entry_of_the_own_term(scenario: &Value) {
    let mut group = group(5, &RaftConfig::default());
    group.campaign(1);
    assert_eq!(group.at(1).raft.commit_index().0, 1);
    for other in 3..=5 {
        group.cut(1, other);
        group.cut(other, 1);
    }
    group.write(1, "x", 1);
    group.write(1, "x", 2);
    group.settle();
    assert_eq!((group.at(1).raft.commit_index().0, group.at(2).raft.log().last_index().0), (1, 3));
    group.heal();
    // The new leader's entries do not arrive at first.
    group.time_out(2);
    while let Some(message) = group.queue.pop_front() {
        if !matches!(message.2, RaftMessage::Append(_)) {
            group.deliver(message);
        }
    }
    assert_eq!((group.at(2).role(), group.at(2).raft.commit_index().0), ("leader", 1));
    group.heartbeat(2);
    group.write(2, "x", 3);
    group.settle();
    assert_eq!(Some(group.at(2).raft.commit_index().0), scenario["expect"]["commit_final"].as_u64());
}

fn dueling_candidates(scenario: &Value) {
    let mut group = group(3, &RaftConfig::default());
    group.cut(1, 3);
    group.cut(3, 1);
    group.campaign(1);
    assert_eq!(group.at(1).role(), "leader");
    group.campaign(3);
    assert_eq!(group.at(3).role(), "candidate");
    group.heal().campaign(3);
    for (id, (role, term, last, _)) in (1..=3).zip(group.statuses()) {
        let expected = &scenario["expect"][id.to_string()];
        // Both peers reject n3. In etcd it then becomes a follower; in the paper it stays a candidate until its
        // timeout.
        assert_eq!(Some(role), if id == 3 { Some("candidate") } else { expected[0].as_str() });
        assert_eq!((Some(term), Some(last)), (expected[1].as_u64(), expected[2].as_u64()), "n{id}");
    }
}

fn disruptive_follower(scenario: &Value) {
    let mut group = group(3, &RaftConfig { pre_vote: true, ..check_quorum() });
    group.campaign(2);
    // So that n1 can win term 2, n2 must have been silent for long enough.
    group.advance_ms(1, 200);
    group.advance_ms(3, 200);
    group.campaign(1);
    assert_eq!((group.at(1).role(), group.at(1).raft.term().0), ("leader", 2));
    group.isolate(3);
    for number in 0..3 {
        group.write(1, "x", number);
        group.settle();
    }
    group.heal().campaign(3);
    for (id, (role, term, ..)) in (1..=3).zip(group.statuses()) {
        let expected = &scenario["expect"][id.to_string()];
        assert_eq!((Some(role), Some(term)), (expected[0].as_str(), expected[1].as_u64()), "n{id}");
    }
}

fn vote_lease() {
    let mut group = group(3, &check_quorum());
    group.campaign(1);
    group.campaign(3);
    assert_eq!(group.at(3).role(), "candidate", "n2 has just heard the leader");
    group.advance_ms(2, 150);
    group.campaign(3);
    assert_eq!(group.at(3).role(), "leader");
}

fn check_quorum_steps_down() {
    let mut group = group(3, &check_quorum());
    group.campaign(1);
    group.isolate(1);
    // etcd checks once in each election timeout, so stepping down may take two. Here it takes exactly one.
    group.advance_ms(1, 149);
    assert_eq!(group.at(1).role(), "leader");
    group.advance_ms(1, 1);
    assert_eq!((group.at(1).role(), group.at(1).raft.term().0), ("follower", 1));
}

fn read_index(scenario: &Value) {
    for reads in [ReadPath::ReadIndex, ReadPath::Lease] {
        let follower_reads = FollowerReads::ReadIndex;
        let config = RaftConfig { reads, follower_reads, leader_stickiness: true, ..RaftConfig::default() };
        let mut group = group(3, &config);
        group.campaign(1);
        for case in scenario["cases"].as_array().expect("cases") {
            let at = case["at"].as_u64().expect("a server") as u8;
            for number in 0..case["proposals_before"].as_i64().expect("a number") {
                group.write(1, "x", number);
                group.settle();
            }
            let request = group.read(at, "x");
            group.settle();
            let served = group.notes.iter().find_map(|(node, note)| match note {
                RaftNote::ReadServed { request: id, index, .. } if *id == request => Some((node.0, index.0)),
                _ => None,
            });
            let expected = case["read_index"].as_u64().map(|index| (at, index));
            assert_eq!(served, expected, "{case}, {reads:?}");
        }
    }
}

/// An isolated node campaigns repeatedly, and the intervals are the election timeouts that the world draws.
fn randomised_timeout() {
    let election_timeout = TimeSpan { min: SimDuration(10), max: SimDuration(19) };
    let raft = RaftConfig { election_timeout, ..RaftConfig::default() };
    let mut world: World<Raft> = World::new(&WorldConfig { nodes: 3, ..WorldConfig::default() }, &raft, 1);
    for node in 1..=3 {
        world.apply(&Command::Isolate(Endpoint::Node(NodeId(node)))).expect("there is such a node");
    }
    world.advance(SimTime(9_000));
    let at = |record: netsplit_sim::sim::TraceRecord<Raft>| match record.kind {
        Kind::TimerFired { node: NodeId(1), timer: ELECTION_TIMER } => Some(record.moment.time),
        _ => None,
    };
    let times: Vec<SimTime> = world.trace().iter().filter_map(at).take(501).collect();
    assert_eq!(times.len(), 501);
    let mut drawn: Vec<u64> = times.windows(2).map(|pair| pair[1].since(pair[0]).0).collect();
    drawn.sort_unstable();
    drawn.dedup();
    assert_eq!(drawn, (10..=19).collect::<Vec<u64>>());
}
