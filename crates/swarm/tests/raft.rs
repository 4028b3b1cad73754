//! Swarm testing of Raft over many seeds: no invariant is violated under any faults, every healed cluster makes
//! progress, and disabled rules are detected.

use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use netsplit_protocols::raft::node::{Break, Breaks, Bug, RaftConfig};
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::Command;
use netsplit_swarm::{
    Coverage, Failure, FailureKind, FaultClass, Trial, draw, draw_for, fingerprint_of, reduce, run_seed, try_scenario,
};

/// Runs the jobs in parallel and returns their results sorted by class and seed.
fn run_all(jobs: &[(FaultClass, u32)], breaks: Breaks) -> Vec<Trial> {
    let threads = thread::available_parallelism().map_or(1, usize::from).min(8);
    let (next, done) = (AtomicUsize::new(0), Mutex::new(Vec::new()));
    thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                while let Some(&(class, seed)) = jobs.get(next.fetch_add(1, Ordering::Relaxed)) {
                    let trial = run_seed(class, seed, breaks);
                    done.lock().expect("no other thread has failed").push((class, seed, trial));
                }
            });
        }
    });
    let mut all = done.into_inner().expect("no thread has failed");
    all.sort_by_key(|(class, seed, _)| (*class, *seed));
    all.into_iter().map(|(_, _, trial)| trial).collect()
}

fn jobs(class: FaultClass, seeds: std::ops::RangeInclusive<u32>) -> Vec<(FaultClass, u32)> {
    seeds.map(|seed| (class, seed)).collect()
}

fn describe_failure(class: FaultClass, trial: &Trial) -> Option<String> {
    let Failure { kind, at, what } = trial.failures.first()?;
    Some(format!("{kind} at {at}: {what}; replay: netsplit swarm --class {class} --seed {}", trial.seed))
}

fn sums(trials: &[Trial]) -> (u64, u64, Coverage) {
    let mut coverage = Coverage::default();
    for trial in trials {
        coverage += trial.coverage;
    }
    let events = trials.iter().map(|trial| trial.end.events).sum();
    (events, trials.iter().map(|trial| trial.counters.ok).sum(), coverage)
}

/// Asserts that no seed fails, and that every coverage counter is nonzero except those in `absent`.
fn must_hold(class: FaultClass, seeds: std::ops::RangeInclusive<u32>, absent: &[&str]) {
    let trials = run_all(&jobs(class, seeds), Breaks::NONE);
    let (events, ok, coverage) = sums(&trials);
    println!("{class}: {} seeds, {events} events, {ok} good operations", trials.len());
    let failed: Vec<String> = trials.iter().filter_map(|trial| describe_failure(class, trial)).collect();
    assert!(failed.is_empty(), "{} of {} seeds failed:\n{}", failed.len(), trials.len(), failed.join("\n"));
    assert!(ok > 30 * trials.len() as u64, "only {ok} good operations");
    // A checker may run out of budget in any class, but that must stay rare.
    let undecided = coverage.histories_undecided;
    assert!(undecided * 100 <= coverage.histories_explained, "{undecided} histories were not decided");
    for (name, count) in coverage.rows().into_iter().filter(|(name, _)| *name != "histories_undecided") {
        assert_eq!(count == 0, absent.contains(&name), "{class}: {name} happened {count} times");
    }
}

#[test]
fn safe_seeds_keep_every_invariant_and_make_progress() {
    must_hold(FaultClass::Safe, 1..=200, &["wipes"]);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn seeds_with_replaced_nodes_keep_every_invariant_and_make_progress() {
    must_hold(FaultClass::Wipe, 1..=150, &[]);
}

#[test]
#[ignore = "slow: runs many seeds"]
fn hostile_seeds_keep_the_invariants_that_still_apply() {
    must_hold(FaultClass::Hostile, 1..=100, &[]);
}

#[test]
fn progress_is_required_of_every_healed_cluster() {
    for (class, is_demanded) in [(FaultClass::Safe, true), (FaultClass::Wipe, true), (FaultClass::Hostile, false)] {
        let demands = |seed| !draw(class, seed, Breaks::NONE).claims.is_empty();
        assert!((1..=100).all(|seed| demands(seed) == is_demanded), "{class}");
    }
}

/// The liveness check is not vacuous: it detects a cluster whose nodes stay isolated.
#[test]
fn a_cluster_that_is_not_healed_makes_no_progress() {
    let mut scenario = draw(FaultClass::Safe, 1, Breaks::NONE);
    let asked_at = scenario.claims[0].from;
    let added = scenario.world.schedule.iter().filter(|(_, command)| *command == Command::AddNode).count() as u8;
    for node in 1..=scenario.world.nodes + added {
        scenario.world.schedule.push((asked_at, Command::Isolate(NodeId(node).into())));
    }
    scenario.world.schedule.sort_by_key(|(time, _)| *time);
    let trial = try_scenario(&scenario);
    assert!(trial.failures.iter().any(|failure| failure.kind == FailureKind::NoProgress), "{:?}", trial.failures);
    assert_eq!(trial.end.time, scenario.until, "the whole time that is allowed was waited out");
    let reduced = reduce(&scenario, &FailureKind::NoProgress, 200).expect("it fails");
    let before = reduced.scenario.world.schedule.iter().filter(|(time, _)| *time < asked_at).count();
    assert_eq!(before, 0, "nothing that comes before is needed for that");
    assert!(reduced.scenario.world.schedule.iter().any(|(_, command)| *command == Command::HealAll));
}

/// The first of `most` safe seeds that detects a disabled rule, and its failure.
fn first_failure(rule: Break, most: u32) -> Option<(u32, Failure)> {
    let found = |seed| run_seed(FaultClass::Safe, seed, rule.into()).failures.into_iter().next();
    (1..=most).find_map(|seed| found(seed).map(|failure| (seed, failure)))
}

#[test]
#[ignore = "slow: runs many seeds"]
fn disabled_rules_are_detected() {
    let rules = [
        Break::VoteWithoutPersisting,
        Break::AcknowledgeBeforePersisting,
        Break::LeaderDropsUncommitted,
        Break::SkipLogMatching,
        Break::IgnoreLogUpToDateness,
        Break::ApplyBeforeCommit,
        Break::CountSentAsMatched,
        Break::ServeReadsLocally,
        Break::ReadIndexBeforeOwnTerm,
        Break::AcknowledgeBeforeReplicating,
        Break::NoSessions,
    ];
    for rule in rules {
        match first_failure(rule, 300) {
            Some((seed, Failure { kind, at, what })) => println!("{rule}: seed {seed}: {kind} at {at}: {what}"),
            None => panic!("{rule} was not found out in 300 seeds"),
        }
    }
}

/// The scenario that `--break` draws for a bug.
fn draw_with_bug(bug: Bug, class: FaultClass, seed: u32) -> Scenario {
    let mut system = System::from(RaftConfig::default());
    assert!(system.switch_off(bug.name()));
    draw_for(&system, class, seed)
}

/// In this seed, the leader commits a write and its own removal, and is shut down before its followers learn of either.
/// The next leader has no no-op and gets no write, so no running node ever applies them.
#[test]
fn a_write_that_is_committed_but_not_applied_is_not_lost() {
    let (class, seed) = (FaultClass::Wipe, 91_014_822);
    let trial = run_seed(class, seed, Breaks::NONE);
    assert_eq!(trial.failures, []);
    assert_eq!((trial.coverage.leaders_removed, trial.coverage.histories_explained), (1, 0));
}

#[test]
fn the_safety_bugs_are_detected() {
    for bug in Bug::ALL.into_iter().filter(|bug| !bug.only_affects_liveness()) {
        let found = (1..=300).find_map(|seed| {
            let failures = try_scenario(&draw_with_bug(bug, FaultClass::Safe, seed)).failures;
            failures.into_iter().find(|it| matches!(it.kind, FailureKind::Invariant(_))).map(|it| (seed, it))
        });
        let (seed, failure) = found.unwrap_or_else(|| panic!("{bug:?} was not detected in 300 seeds"));
        println!("{bug:?}: seed {seed}: {}", failure.what);
        assert_eq!(run_seed(FaultClass::Safe, seed, Breaks::NONE).failures, [], "{bug:?} is the only cause");
    }
}

#[test]
#[ignore = "slow: runs many seeds"]
fn no_bug_causes_a_panic_and_the_timer_bugs_violate_no_invariant() {
    for bug in Bug::ALL {
        for (class, seed) in FaultClass::ALL.into_iter().flat_map(|class| jobs(class, 1..=20)) {
            let failures = try_scenario(&draw_with_bug(bug, class, seed)).failures;
            let is_unsafe = failures.iter().any(|it| matches!(it.kind, FailureKind::Invariant(_)));
            assert!(!(is_unsafe && bug.only_affects_liveness()), "{bug:?}, {class} {seed}: {failures:?}");
        }
    }
}

/// A disabled rule may break the simulated protocol, but never the simulator.
#[test]
#[ignore = "slow: runs many seeds"]
fn no_disabled_rule_causes_a_panic() {
    for rule in Break::ALL {
        for class in FaultClass::ALL {
            run_all(&jobs(class, 1..=5), rule.into());
        }
    }
}

#[test]
fn a_reduced_failure_still_fails_after_a_round_trip() {
    let breaks = Breaks::from(Break::CountSentAsMatched);
    let (seed, failure) = first_failure(Break::CountSentAsMatched, 300).expect("it is found out");
    let scenario = draw(FaultClass::Safe, seed, breaks);
    let reduced = reduce(&scenario, &failure.kind, 300).expect("it fails");
    let (before, after) = (scenario.world.schedule.len(), reduced.scenario.world.schedule.len());
    println!("{before} commands to {after} in {} runs: {}", reduced.runs, reduced.failure.what);
    assert!(reduced.commands_before == before && after * 2 < before, "{before} commands, and still {after}");
    assert!(reduced.runs <= 300);
    let raft = reduced.scenario.system.as_raft().expect("a swarm of Raft draws Raft");
    assert!(raft.breaks(Break::CountSentAsMatched), "what is looked for stays");
    let text = serde_json::to_string(&reduced.scenario).expect("a scenario is plain data");
    let read: Scenario = serde_json::from_str(&text).expect("and can be read");
    assert_eq!(read.problems(), []);
    let again = try_scenario(&read).failures;
    assert!(again.contains(&reduced.failure), "{again:?}");
}

#[test]
fn a_passing_scenario_is_not_reduced() {
    let scenario = draw(FaultClass::Safe, 1, Breaks::NONE);
    assert!(reduce(&scenario, &FailureKind::Diverged, 10).is_none());
}

#[test]
#[ignore = "slow: runs many seeds"]
fn a_seed_gives_the_same_result_whatever_runs_in_parallel() {
    let mut all: Vec<(FaultClass, u32)> = FaultClass::ALL.into_iter().flat_map(|class| jobs(class, 1..=20)).collect();
    let together = run_all(&all, Breaks::NONE);
    all.reverse();
    let backwards: Vec<Trial> = all.iter().map(|&(class, seed)| run_seed(class, seed, Breaks::NONE)).collect();
    let prints = |trials: &[Trial]| trials.iter().map(|trial| trial.fingerprint).collect::<Vec<u64>>();
    let mut expected = prints(&together);
    expected.reverse();
    assert_eq!(prints(&backwards), expected);
    let mut different = expected.clone();
    different.sort_unstable();
    different.dedup();
    assert_eq!(different.len(), expected.len(), "each seed is a run of its own");
    let sum = |classes: &[FaultClass]| {
        let of =
            |class: FaultClass| (1..=20).map(move |seed| fingerprint_of(class, &run_seed(class, seed, Breaks::NONE)));
        classes.iter().flat_map(|&class| of(class)).fold(0, u64::wrapping_add)
    };
    assert_eq!(
        sum(&[FaultClass::Safe]).wrapping_add(sum(&[FaultClass::Wipe])),
        sum(&[FaultClass::Wipe, FaultClass::Safe])
    );
}
