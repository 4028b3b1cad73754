//! One M/M/1 node in the load engine beside the same queue in SimPy. The two take turns, so that a change in the machine's speed
//! affects both alike. Python must find SimPy; `cargo xtask bench --simpy` sees to that.
#![expect(clippy::disallowed_types, reason = "a benchmark reads the clock")]

use std::process::Command;
use std::time::Instant;

use netsplit_load::{LoadScenario, Measure, Settings, Simulation};
use netsplit_protocols::raft::node::{RaftConfig, ReadPath};
use netsplit_session::lesson::System;
use netsplit_sim::base::{SimDuration, SimTime};

const ROUNDS: usize = 7;
/// With a mean service time of 1 ms, the node is 80% busy and a request takes 5 ms.
const RATE: u32 = 800;
const SECONDS: u64 = 300;

struct Figures {
    requests_per_second: f64,
    mean_ms: f64,
}

/// Every request is a read that goes through the client, the router, the node's queue and Raft.
fn netsplit() -> Figures {
    let raft =
        RaftConfig { reads: ReadPath::Lease, check_quorum: true, leader_stickiness: true, ..RaftConfig::default() };
    let settings = Settings {
        rate: RATE,
        nodes: 1,
        reads: 1_000_000,
        service_time: SimDuration::from_millis(1),
        network_delay: SimDuration::ZERO,
        ..Settings::default()
    };
    let start = Instant::now();
    let run = Simulation::run(LoadScenario::new(System::from(raft), settings, SimTime::from_secs(SECONDS)));
    let (elapsed, whole) = (start.elapsed().as_secs_f64(), run.window(SimTime::ZERO, run.now()));
    let mean_ms = whole.measure(Measure::Mean).expect("requests were served");
    Figures { requests_per_second: whole.count(|it| it.succeeded) / elapsed, mean_ms }
}

fn simpy() -> Figures {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/benches/queue/simpy_queue.py");
    let output = Command::new("python3").arg(script).args([RATE.to_string(), SECONDS.to_string()]).output();
    let output = output.expect("python3 can be started");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8_lossy(&output.stdout);
    let mut numbers = text.split_whitespace().map(str::parse);
    let mut next = || numbers.next().and_then(Result::ok).expect("it prints two numbers");
    Figures { requests_per_second: next(), mean_ms: next() }
}

fn main() {
    let rounds: Vec<[Figures; 2]> = (0..ROUNDS).map(|_| [netsplit(), simpy()]).collect();
    let best = |side: usize| rounds.iter().map(|round| round[side].requests_per_second).fold(0.0, f64::max);
    println!("| M/M/1 | requests a second | mean latency (5 ms in theory) |\n|---|---|---|");
    for (side, name) in ["Netsplit", "SimPy"].into_iter().enumerate() {
        println!("| {name} | {:.0} | {:.2} ms |", best(side), rounds[0][side].mean_ms);
    }
    println!("\nNetsplit simulates {:.1} times as many requests a second; the target is 5.", best(0) / best(1));
}
