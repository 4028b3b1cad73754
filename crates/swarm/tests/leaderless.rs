//! Swarm testing of leaderless replicas over many seeds. Under any faults, write-back quorums stay atomic, no update is
//! lost, versions never regress and tombstones get their grace period. Replicas converge once all faults are healed,
//! and disabled rules are detected.

use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread;

use netsplit_protocols::leaderless::node::{Break, Breaks};
use netsplit_swarm::{
    Failure, FailureKind, FaultClass, ReplicaCoverage, Trial, draw_leaderless, reduce, run_leaderless_seed,
    try_scenario,
};

/// Runs the seeds in parallel and returns their results in seed order.
fn run_all(class: FaultClass, seeds: std::ops::RangeInclusive<u32>, breaks: Breaks) -> Vec<Trial> {
    let threads = thread::available_parallelism().map_or(1, usize::from).min(8);
    let (next, done) = (AtomicU32::new(*seeds.start()), Mutex::new(Vec::new()));
    thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed > *seeds.end() {
                        break;
                    }
                    let trial = run_leaderless_seed(class, seed, breaks);
                    done.lock().expect("no other thread has failed").push(trial);
                }
            });
        }
    });
    let mut all = done.into_inner().expect("no thread has failed");
    all.sort_by_key(|trial| trial.seed);
    all
}

fn describe_failure(class: FaultClass, trial: &Trial) -> Option<String> {
    let Failure { kind, at, what } = trial.failures.first()?;
    Some(format!("{kind} at {at}: {what}; class {class}, seed {}", trial.seed))
}

fn must_hold(class: FaultClass, seeds: std::ops::RangeInclusive<u32>) {
    let trials = run_all(class, seeds, Breaks::NONE);
    let mut coverage = ReplicaCoverage::default();
    for trial in &trials {
        coverage += trial.replicas;
    }
    let events: u64 = trials.iter().map(|trial| trial.end.events).sum();
    let ok: u64 = trials.iter().map(|trial| trial.counters.ok).sum();
    println!("{class}: {} seeds, {events} events, {ok} good operations, {coverage:?}", trials.len());
    let failed: Vec<String> = trials.iter().filter_map(|trial| describe_failure(class, trial)).collect();
    assert!(failed.is_empty(), "{} of {} seeds failed:\n{}", failed.len(), trials.len(), failed.join("\n"));
    assert!(ok > 20 * trials.len() as u64, "only {ok} good operations");
    let is_possible = |name: &str| match name {
        // Without a lost disk nobody has anything to catch up on.
        "caught_up" => class != FaultClass::Safe,
        "all_alive" | "confirmed_by_all" => class.demands_progress(),
        _ => true,
    };
    for (name, count) in coverage.rows().into_iter().filter(|(name, _)| is_possible(name)) {
        assert!(count > 0, "{class}: {name} never happened");
    }
}

#[test]
fn safe_seeds_keep_every_invariant_and_converge() {
    must_hold(FaultClass::Safe, 1..=200);
}

#[test]
fn seeds_with_a_lost_disk_keep_every_invariant() {
    must_hold(FaultClass::Wipe, 1..=100);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn hostile_seeds_keep_the_invariants_that_still_apply() {
    must_hold(FaultClass::Hostile, 1..=300);
}

#[test]
fn generated_scenarios_are_valid_and_deterministic() {
    for class in FaultClass::ALL {
        for seed in 0..200 {
            let scenario = draw_leaderless(class, seed, Breaks::NONE);
            assert_eq!(scenario.problems(), [], "{class} {seed}");
            assert_eq!(scenario, draw_leaderless(class, seed, Breaks::NONE));
        }
    }
}

#[test]
#[ignore = "slow: runs many seeds"]
fn disabled_rules_are_detected() {
    for rule in Break::ALL {
        // No disk is lost in the safe class.
        let class = if rule == Break::AnswerAfterErasure { FaultClass::Wipe } else { FaultClass::Safe };
        // Most are detected within ten seeds.
        let found = (1..=800).step_by(10).find_map(|first| {
            let trials = run_all(class, first..=first + 9, Breaks::from(rule));
            trials.iter().find_map(|trial| describe_failure(class, trial))
        });
        println!("{rule}: {found:?}");
        assert!(found.is_some(), "800 seeds do not find out {rule}");
    }
}

#[test]
fn an_invariant_violation_is_reduced() {
    let breaks = Breaks::from(Break::HintDroppedOnRestart);
    let broken = |seed| {
        let failures = run_leaderless_seed(FaultClass::Safe, seed, breaks).failures;
        failures.into_iter().find(|failure| matches!(failure.kind, FailureKind::Invariant(_)))
    };
    let (seed, failure) = (1..=100).find_map(|seed| Some((seed, broken(seed)?))).expect("it is found out");
    let scenario = draw_leaderless(FaultClass::Safe, seed, breaks);
    let reduced = reduce(&scenario, &failure.kind, 300).expect("it fails");
    let (before, after) = (scenario.world.schedule.len(), reduced.scenario.world.schedule.len());
    println!("seed {seed}: {before} commands to {after} in {} runs: {}", reduced.runs, reduced.failure.what);
    assert!(after * 2 < before, "{before} commands, and still {after}");
    assert!(try_scenario(&reduced.scenario).failures.contains(&reduced.failure), "and it fails so again");
}
