//! Reducing swarm failures of every kind: the reduced scenario fails for the same reason as the original. Faults that
//! were healed stay healed, and with every rule enabled nothing fails.

use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::run_scenario;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::{Command, NodeStatus};
use netsplit_swarm::{Failure, FailureKind, FaultClass, draw_for, reduce, try_scenario};

/// How many runs a reduction may take here.
const RUNS: u32 = 150;

/// The same scenario with all rules in force.
fn with_all_rules(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    match &mut scenario.system {
        System::Raft(config) => config.restore_rules(),
        System::Leaderless(config) => config.break_it = Default::default(),
        System::Backup(config) => config.break_it = Default::default(),
        System::Redlock(config) => config.break_it = Default::default(),
        System::Clocked(config) => config.break_it = Default::default(),
        System::Other(_) => panic!("no family is installed"),
    }
    scenario
}

/// The first failure of each kind that disabled rules cause, with its scenario.
fn provoked(family: &str, seeds: std::ops::RangeInclusive<u32>) -> Vec<(Scenario, Failure)> {
    let system = System::named(family).expect("it is listed");
    let mut found: Vec<(Scenario, Failure)> = Vec::new();
    for rule in system.rules() {
        let mut system = system.clone();
        assert!(system.switch_off(rule), "{rule}");
        for seed in seeds.clone() {
            let scenario = draw_for(&system, FaultClass::Safe, seed);
            for failure in try_scenario(&scenario).failures {
                let is_known = |(_, known): &(Scenario, Failure)| kind(&known.kind) == kind(&failure.kind);
                if !found.iter().any(is_known) {
                    found.push((scenario.clone(), failure));
                }
            }
        }
    }
    found
}

/// The name of a failure kind, with all invariant violations counted as one kind.
fn kind(kind: &FailureKind) -> String {
    if matches!(kind, FailureKind::Invariant(_)) { "invariant".to_owned() } else { kind.to_string() }
}

/// Descriptions of the nodes that are not up and the links that are cut at the end of a run.
fn unhealed_faults(scenario: &Scenario) -> Vec<String> {
    let cluster = run_scenario(scenario, scenario.seed, scenario.until, |_| true).cluster;
    let nodes = cluster.nodes();
    let clients = (0..scenario.world.clients.len()).map(|client| Endpoint::from(ClientId(client as u8)));
    let ends: Vec<Endpoint> = nodes.iter().map(|&node| Endpoint::from(node)).chain(clients).collect();
    let mut broken = Vec::new();
    for &node in &nodes {
        if cluster.status(node) != Some(NodeStatus::Up) {
            broken.push(format!("{node} is not up"));
        }
        let others = ends.iter().filter(|end| **end != Endpoint::from(node));
        let cut = others.filter(|end| !cluster.passes(node.into(), **end) || !cluster.passes(**end, node.into()));
        broken.extend(cut.map(|end| format!("{node} and {end} are cut off from each other")));
    }
    broken
}

fn reduces_for_the_same_reason(family: &str, seeds: std::ops::RangeInclusive<u32>, kinds: &[&str]) {
    let found = provoked(family, seeds);
    for (scenario, failure) in &found {
        let about = format!("{family}, {} of seed {}: {}", failure.kind, scenario.seed, failure.what);
        let reduced = reduce(scenario, &failure.kind, RUNS).unwrap_or_else(|| panic!("not reduced: {about}"));
        let (before, after) = (scenario.world.schedule.len(), reduced.scenario.world.schedule.len());
        println!("{about}; {before} commands to {after}: {}", reduced.failure.what);
        assert_eq!(reduced.failure.kind, failure.kind, "{about}");
        assert_eq!(
            try_scenario(&with_all_rules(&reduced.scenario)).failures,
            [],
            "{about}: it fails with every rule in force"
        );
        if failure.kind.is_recovery_failure() {
            assert_eq!(reduced.scenario.until, scenario.until, "{about}: there is as much time");
            let (broken, before) = (unhealed_faults(&reduced.scenario), unhealed_faults(scenario));
            assert!(broken.len() <= before.len(), "{about}: {broken:?}, and in the whole scenario {before:?}");
        }
    }
    let mut seen: Vec<String> = found.iter().map(|(_, failure)| kind(&failure.kind)).collect();
    seen.sort();
    assert_eq!(seen, kinds, "{family}");
}

#[test]
#[ignore = "slow: reduces the failures of many seeds"]
fn reduction_preserves_raft_failures() {
    reduces_for_the_same_reason("raft", 1..=12, &["diverged", "history", "invariant"]);
}

#[test]
#[ignore = "slow: reduces the failures of many seeds"]
fn reduction_preserves_primary_backup_failures() {
    reduces_for_the_same_reason("backup", 1..=40, &["diverged", "history", "invariant"]);
}

#[test]
fn reduction_preserves_leaderless_failures() {
    reduces_for_the_same_reason("leaderless", 1..=5, &["invariant"]);
}

/// Few disabled rules keep a node out of sync for good, so this breaks the premise instead: one node is isolated after
/// all faults are healed. The reduced scenario keeps that partition and no earlier fault.
#[test]
fn a_node_that_stays_isolated_is_detected() {
    for family in System::RELEASED_NAMES {
        let system = System::named(family).expect("it is listed");
        let (scenario, failure) = (1..=50).find_map(|seed| cut_off(&system, seed)).expect("50 seeds find it out");
        println!("{family}: {}: {}", failure.kind, failure.what);
        let mended_at = scenario.claims[0].from;
        let reduced = reduce(&scenario, &failure.kind, RUNS).expect("it fails").scenario;
        let before = reduced.world.schedule.iter().filter(|(time, _)| *time < mended_at).count();
        assert_eq!(before, 0, "{family}: nothing that comes before is needed for that");
        let cut = (mended_at, Command::Isolate(NodeId(reduced.world.nodes).into()));
        assert!(reduced.world.schedule.contains(&cut), "{family}: the cut stays");
    }
}

/// The seed's scenario with its last node isolated after the final heal, if that makes it fail.
fn cut_off(system: &System, seed: u32) -> Option<(Scenario, Failure)> {
    let mut scenario = draw_for(system, FaultClass::Safe, seed);
    let mended_at = scenario.claims[0].from;
    let last = NodeId(scenario.world.nodes);
    let place = scenario.world.schedule.partition_point(|(time, _)| *time <= mended_at);
    scenario.world.schedule.insert(place, (mended_at, Command::Isolate(last.into())));
    let failures = try_scenario(&scenario).failures;
    let failure = failures.into_iter().find(|failure| failure.kind.is_recovery_failure());
    failure.filter(|_| scenario.world.nodes >= 3).map(|failure| (scenario, failure))
}
