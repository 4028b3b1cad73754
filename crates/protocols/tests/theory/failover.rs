//! How long a cluster is without a leader after a crash. All followers receive the last heartbeat `c` after it was
//! sent. The leader crashes at a uniformly random point in the heartbeat interval `h`, and each of the `m` followers
//! has a timeout between `T` and `T + w`. The first expires on average `w / (m + 1)` after `T`, so the mean time from
//! crash to candidacy is `T + c - h/2 + w / (m + 1)`. An uncontested candidate then wins after one round trip.

use netsplit_protocols::raft::node::{Raft, RaftNote};
use netsplit_sim::base::{Purpose, SimDuration, SimTime, Stream, StreamId, range};
use netsplit_sim::sim::{Command, World};

use super::stage::{assert_mean, cluster, leader, notes_since, with_election_timeout};
use crate::support::watched::TestMonitors;

const T: SimDuration = SimDuration::from_millis(150);
const W: SimDuration = SimDuration::from_millis(150);
const H: SimDuration = SimDuration::from_millis(50);
const ONE_WAY: SimDuration = SimDuration(500);
const RUNS: u32 = 3_000;

/// The time from the crash to the first candidacy, and from there to the next leader if no other node campaigned.
fn fail_over(nodes: u8, seed: u32) -> (SimDuration, Option<SimDuration>) {
    let mut world: World<Raft> =
        World::new(&cluster(nodes, ONE_WAY), &with_election_timeout(T, SimDuration(T.0 + W.0)), seed);
    let mut monitors = TestMonitors::default();
    let until = SimTime::from_secs(2);
    monitors.run(&mut world, until);
    while leader(&world).is_none() {
        let until = world.now().time + SimDuration::from_secs(1);
        monitors.run(&mut world, until);
    }
    let mut draws = Stream::new(seed, Purpose::FaultTime, StreamId(0, 0));
    let until = world.now().time + SimDuration(range(draws.at(0), 0, H.0 - 1));
    monitors.run(&mut world, until);
    let crashed_at = world.now().time;
    let node = leader(&world).expect("nothing has disturbed the leader");
    world.apply(&Command::Crash { node, keep_some: false }).expect("the leader is there");
    let until = crashed_at + SimDuration(2 * (T.0 + W.0));
    monitors.run(&mut world, until);
    monitors.assert_no_violations();
    let notes = notes_since(&world, crashed_at);
    let stood: Vec<SimTime> = notes
        .iter()
        .filter_map(|(at, _, note)| matches!(note, RaftNote::BecameCandidate { .. }).then_some(*at))
        .collect();
    let led = notes.iter().find_map(|(at, _, note)| matches!(note, RaftNote::BecameLeader { .. }).then_some(*at));
    let first = *stood.first().expect("somebody stands");
    let undisturbed = led.filter(|led| stood.iter().skip(1).all(|at| at > led));
    (first.since(crashed_at), undisturbed.map(|led| led.since(first)))
}

fn measure(nodes: u8) {
    let followers = f64::from(nodes - 1);
    let (t, w, h, c) = (T.0 as f64, W.0 as f64, H.0 as f64, ONE_WAY.0 as f64);
    let runs: Vec<_> = (0..RUNS).map(|seed| fail_over(nodes, seed)).collect();
    let detected: Vec<f64> = runs.iter().map(|(detected, _)| detected.0 as f64).collect();
    let expected = t + c - h / 2.0 + w / (followers + 1.0);
    let variance = h * h / 12.0 + w * w * followers / (libm::pow(followers + 1.0, 2.0) * (followers + 2.0));
    assert_mean(&format!("{nodes} nodes: crash to candidacy, us"), &detected, expected, variance.sqrt());
    let undisturbed: Vec<SimDuration> = runs.iter().filter_map(|(_, elected)| *elected).collect();
    assert!(undisturbed.len() * 10 > runs.len() * 9, "nearly all elections go undisturbed");
    assert!(undisturbed.iter().all(|elected| *elected == SimDuration(2 * ONE_WAY.0)), "one round trip, always");
}

#[test]
#[ignore = "slow: runs many seeds"]
fn crash_detection_time_matches_theory_with_two_followers() {
    measure(3);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn crash_detection_time_matches_theory_with_four_followers() {
    measure(5);
}
