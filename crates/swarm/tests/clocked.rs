//! Swarm testing of the clocked groups: nothing fails while clocks stay within their bound, and each disabled rule is
//! detected.

use std::collections::BTreeMap;

use netsplit_session::lesson::System;
use netsplit_swarm::{FailureKind, FaultClass, draw_for, try_scenario};

fn system() -> System {
    System::named("clocked").expect("it is listed")
}

#[test]
fn nothing_fails_while_the_bound_holds() {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for seed in 1..=80 {
        let scenario = draw_for(&system(), FaultClass::Safe, seed);
        assert_eq!(scenario.problems(), [], "seed {seed}");
        let trial = try_scenario(&scenario);
        assert_eq!(trial.failures, [], "seed {seed}");
        for (name, count) in trial.counts {
            *counts.entry(name).or_default() += count;
        }
    }
    assert!(counts.len() == 6 && counts.values().all(|count| *count >= 20), "something hardly happens: {counts:?}");
}

/// A server's clock is drawn at the edge of its bound, drifts, and loses a fraction of a microsecond at each of its seven crashes.
#[test]
fn rounding_at_crashes_does_not_carry_a_clock_beyond_its_bound() {
    assert_eq!(try_scenario(&draw_for(&system(), FaultClass::Safe, 34_008_220)).failures, []);
}

#[test]
fn each_disabled_rule_is_detected() {
    let rules = [
        ("no_commit_wait", "T3"),
        ("show_during_wait", "T3"),
        ("ignore_drift", "T1"),
        ("ignore_old_lease", "T4"),
        ("read_before_safe_time", "T5"),
        ("ignore_uncertainty", "T3"),
    ];
    assert_eq!(system().rules(), rules.map(|(rule, _)| rule));
    for (rule, invariant) in rules {
        let mut system = system();
        assert!(system.switch_off(rule));
        let kind = FailureKind::Invariant(invariant.to_owned());
        let fails = |seed: &u32| {
            try_scenario(&draw_for(&system, FaultClass::Safe, *seed)).failures.iter().any(|it| it.kind == kind)
        };
        assert!((1..=400).any(|seed| fails(&seed)), "with {rule}, no seed breaks {invariant}");
    }
}
