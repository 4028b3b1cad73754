//! `netsplit hashes`: prints the trace hashes of many runs, to compare them with those of another build or of the page.

use std::io::Write;
use std::path::PathBuf;

use netsplit_session::lesson::Scenario;
use netsplit_session::session::start_world;
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::TRACE_HASH_NAME;
use serde::Serialize;

use crate::args::HashesArguments;
use crate::progress::ProgressReporter;
use crate::{Failure, interrupt, load, output};

/// The JSON output of `netsplit hashes`: the hash function's name and the trace hash of each run.
#[derive(Serialize)]
struct Hashes {
    hash: &'static str,
    runs: Vec<RunHash>,
}

/// The trace hash and the event and record counts of one run of a scenario with one seed.
#[derive(Serialize)]
struct RunHash {
    scenario: String,
    seed: u32,
    trace_hash: String,
    events: u64,
    records: u64,
}

/// `netsplit hashes`: runs each scenario with each seed and prints the trace hashes, for comparing builds.
pub(super) fn run(arguments: &HashesArguments) -> Result<bool, Failure> {
    let stores = |name: &PathBuf| load::scenario(name).map(|scenario| scenario.per_store());
    let scenarios: Vec<Vec<Scenario>> = arguments.scenarios.iter().map(stores).collect::<Result<_, _>>()?;
    let scenarios = scenarios.concat();
    let seeds = arguments.seeds.first..=arguments.seeds.last;
    let mut progress = ProgressReporter::new(scenarios.len() as u64 * seeds.clone().count() as u64, "hashing");
    let mut out = output::stdout();
    let mut runs = Vec::new();
    let mut done = 0;
    for scenario in &scenarios {
        for seed in seeds.clone() {
            let run = hash(scenario, seed)?;
            if arguments.json {
                runs.push(run);
            } else {
                writeln!(out, "{} {} {}", run.scenario, run.seed, run.trace_hash)?;
            }
            done += 1;
            progress.set(done);
        }
        out.flush()?;
    }
    if arguments.json {
        serde_json::to_writer(&mut out, &Hashes { hash: TRACE_HASH_NAME, runs }).map_err(std::io::Error::from)?;
        writeln!(out)?;
    }
    out.flush()?;
    Ok(true)
}

/// Runs a scenario with a seed and returns its trace hash. It runs in slices, so that Ctrl-C takes effect before the
/// end; they do not change the hash.
fn hash(scenario: &Scenario, seed: u32) -> Result<RunHash, Failure> {
    const SLICES: u64 = 64;
    let mut cluster = start_world(scenario, seed);
    for slice in 1..=SLICES {
        interrupt::check()?;
        let until = u128::from(scenario.until.0) * u128::from(slice) / u128::from(SLICES);
        cluster.advance(SimTime(until as u64));
    }
    if let Some(reason) = cluster.halt_reason() {
        let (id, at) = (&scenario.id, cluster.now().time);
        output::print_error(&format!("warning: {id} with seed {seed} stopped at {at}: {reason}"));
    }
    Ok(RunHash {
        scenario: scenario.id.clone(),
        seed,
        trace_hash: format!("{:016x}", cluster.trace_hash()),
        events: cluster.now().events,
        records: cluster.record_count(),
    })
}
