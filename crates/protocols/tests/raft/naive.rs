//! The monitors agree with a naive reference implementation on which invariants are violated and at which event first.
//! This covers every random setting, fault and operator command, including disabled rules, lying disks and wiped nodes.

use std::collections::BTreeMap;

use netsplit_check::Invariant;
use netsplit_protocols::Invariants;
use netsplit_protocols::raft::monitors::naive::NaiveMonitors;
use netsplit_protocols::raft::node::Break;
use netsplit_sim::base::{Moment, SimTime};
use netsplit_test_support::test_sim::ms;

use crate::support::swarm::{Case, Class};

/// The first moment at which each invariant was violated.
type Violations = BTreeMap<Invariant, Moment>;

/// The violations found by the monitors and by the reference, and the monitors' descriptions.
fn run_both_checkers(case: &Case) -> (Violations, Violations, Vec<String>) {
    let mut world = case.world();
    let (mut monitors, mut naive) = (Invariants::default(), NaiveMonitors::default());
    while world.step_until(case.until) {
        monitors.check_raft(&world);
        naive.check(&world);
    }
    let words = monitors.broken().iter().map(|broken| format!("{}: {}", broken.invariant, broken.seen)).collect();
    (
        monitors.broken().iter().map(|broken| (broken.invariant, broken.at)).collect(),
        naive.broken().into_iter().collect(),
        words,
    )
}

fn check(class: Class, seeds: std::ops::RangeInclusive<u32>, until: SimTime) -> BTreeMap<Invariant, usize> {
    let mut counts = BTreeMap::new();
    for seed in seeds {
        let case = Case::generate(seed, class, until);
        let (monitors, naive, words) = run_both_checkers(&case);
        assert_eq!(
            monitors, naive,
            "{class:?} seed {seed}, broken {}: the monitors say {words:#?}",
            case.raft.break_it
        );
        for invariant in monitors.keys() {
            *counts.entry(*invariant).or_default() += 1;
        }
    }
    counts
}

#[test]
#[ignore = "slow: runs many seeds"]
fn monitors_match_the_reference_under_hostile_faults() {
    let broken = check(Class::Hostile, 1..=60, ms(700));
    assert!(broken.len() >= 6, "too little is broken to tell: {broken:?}");
}

#[test]
#[ignore = "slow: runs many seeds"]
fn monitors_match_the_reference_for_each_disabled_rule() {
    for (at, rule) in Break::ALL.into_iter().enumerate() {
        for seed in 1..=2 {
            let case = Case::generate(seed + 10 * at as u32, Class::Safe, ms(700)).without(rule);
            let (monitors, naive, words) = run_both_checkers(&case);
            assert_eq!(monitors, naive, "without {rule}, seed {}: the monitors say {words:#?}", case.seed);
        }
    }
}

#[test]
#[ignore = "slow: runs many seeds"]
fn monitors_and_the_reference_find_nothing_in_safe_runs() {
    assert!(check(Class::Safe, 1..=20, ms(700)).is_empty());
}
