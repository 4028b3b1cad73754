//! The tests of clusters under load, and what they share.

mod application;
mod audit;
mod components;
mod determinism;
mod messaging;
mod metastable;
mod needs;
mod placement;
mod queueing;
mod reports;
mod safety;
mod tails;

use netsplit_load::{Action, LoadScenario, Measure, Settings, Simulation};
use netsplit_protocols::raft::node::{FollowerReads, RaftConfig, ReadPath};
use netsplit_session::lesson::System;
use netsplit_sim::base::{SimDuration, SimTime};

const ALL: u32 = 1_000_000;

fn ms(millis: u64) -> SimDuration {
    SimDuration::from_millis(millis)
}

fn second(seconds: u64) -> SimTime {
    SimTime::from_secs(seconds)
}

/// Raft shards whose nodes all answer reads from their own state, so that a read takes only its service time.
fn scenario(settings: Settings, seconds: u64, actions: &[(u64, Action)]) -> LoadScenario {
    let raft = RaftConfig {
        reads: ReadPath::Lease,
        follower_reads: FollowerReads::Local,
        check_quorum: true,
        leader_stickiness: true,
        ..RaftConfig::default()
    };
    let mut scenario = LoadScenario::new(System::from(raft), settings, second(seconds));
    actions.iter().for_each(|(time, action)| scenario.add(second(*time), *action));
    scenario.validate().expect("the scenario is valid");
    scenario
}

fn run(settings: Settings, seconds: u64, actions: &[(u64, Action)]) -> Simulation {
    let run = Simulation::run(scenario(settings, seconds, actions));
    assert_eq!(run.halted(), None);
    run
}

/// The textbook server: one node with a mean service time of 1 ms, no network, and clients that wait.
fn server(rate: u32) -> Settings {
    Settings {
        rate,
        nodes: 1,
        reads: ALL,
        service_time: ms(1),
        network_delay: ms(0),
        timeout: ms(10_000),
        ..Settings::default()
    }
}

fn total(run: &Simulation, measure: Measure) -> f64 {
    run.window(SimTime::ZERO, run.now()).measure(measure).expect("there is something to measure")
}

#[track_caller]
fn assert_near(measured: f64, expected: f64, percent: f64) {
    println!("{}: {measured:.4} for {expected:.4}", std::panic::Location::caller());
    assert!(
        (measured - expected).abs() <= expected * percent / 100.0,
        "{measured} isn't within {percent}% of {expected}"
    );
}
