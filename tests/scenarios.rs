//! The built-in scenarios: each one parses, its claims hold with its own seed, and the JSON Schema is current.
//! `UPDATE_GOLDEN=1 cargo test` regenerates it.
#![cfg(all(feature = "cli", not(target_arch = "wasm32")))]

use std::collections::BTreeSet;
use std::fs;

use netsplit_protocols::raft::node::Raft;
use netsplit_session::lesson::{Literal, Predicate, Quantifier, Scenario};
use netsplit_session::session::{Session, run_scenario, start_world};
use netsplit_sim::base::SimTime;
use netsplit_test_assets::scenarios;
use netsplit_test_support::{assert_golden, root};

/// The same, with a scenario for each store where there are several.
fn stores() -> Vec<Scenario> {
    scenarios().iter().flat_map(Scenario::per_store).collect()
}

#[test]
fn every_claim_holds() {
    let mut failed = Vec::new();
    for scenario in stores() {
        let report = run_scenario(&scenario, scenario.seed, scenario.until, |_| true);
        let wrong = report.claims.iter().filter(|claim| !claim.holds);
        failed.extend(wrong.map(|claim| format!("{}: {}", scenario.id, claim.name)));
        let broken = report.broken.iter().filter(|broken| !report.is_claimed(broken));
        failed.extend(broken.map(|broken| format!("{}: {}: {}", scenario.id, broken.invariant, broken.seen)));
        failed.extend(report.halted.map(|halt| format!("{}: {halt}", scenario.id)));
    }
    assert!(failed.is_empty(), "these do not hold:\n{}", failed.join("\n"));
}

#[test]
fn page_benchmarks_have_the_advertised_number_of_messages_in_flight() {
    for count in [300, 3000] {
        let id = format!("bench-flights-{count}");
        let source = fs::read(root().join(format!("benches/page/{id}.toml"))).expect("the page's bench has it");
        let scenario = netsplit_format::parse(&source, &id, Some(&id)).unwrap_or_else(|problems| panic!("{problems}"));
        let mut session = Session::new(&scenario, scenario.seed).expect("it can run");
        session.seek(SimTime::from_secs(90));
        let Some(world) = session.cluster().downcast::<Raft>() else { panic!("{id} runs Raft") };
        let under_way = world.flights().count();
        assert!((count..count + count / 10).contains(&under_way), "{id}: {under_way}");
    }
}

#[test]
fn every_scenario_claims_that_something_happens() {
    let all = stores();
    assert!(all.len() >= 8, "only {} scenarios", all.len());
    let mut used = Vec::new();
    for scenario in &all {
        let quantifiers: Vec<Quantifier> = scenario.claims.iter().map(|claim| claim.quantifier).collect();
        let happens = |quantifier| matches!(quantifier, Quantifier::Sometimes | Quantifier::Eventually);
        assert!(quantifiers.iter().copied().any(happens), "{}: nothing is claimed to happen", scenario.id);
        used.extend(quantifiers);
    }
    for quantifier in [Quantifier::Always, Quantifier::Sometimes, Quantifier::Eventually, Quantifier::Never] {
        assert!(used.contains(&quantifier), "no claim says {quantifier:?}");
    }
}

#[test]
#[ignore = "slow: runs every claim of every scenario"]
fn every_negated_claim_fails() {
    for mut scenario in stores() {
        for claim in &mut scenario.claims {
            claim.quantifier = match claim.quantifier {
                Quantifier::Always | Quantifier::Sometimes => Quantifier::Never,
                Quantifier::Never => Quantifier::Sometimes,
                Quantifier::Eventually => {
                    claim.predicate = opposite(&claim.predicate);
                    Quantifier::Eventually
                }
            };
        }
        let report = run_scenario(&scenario, scenario.seed, scenario.until, |_| true);
        let held: Vec<_> = report.claims.iter().filter(|claim| claim.holds).map(|claim| &claim.name).collect();
        assert!(held.is_empty(), "{}: the opposite of these holds as well: {held:?}", scenario.id);
    }
}

fn opposite(predicate: &Predicate) -> Predicate {
    let turned = |literals: &[Literal]| {
        literals.iter().map(|literal| Literal { holds: !literal.holds, fact: literal.fact.clone() }).collect()
    };
    match predicate {
        Predicate::All(literals) => Predicate::Any(turned(literals)),
        Predicate::Any(literals) => Predicate::All(turned(literals)),
    }
}

#[test]
fn titles_are_unique_and_summaries_are_sentences() {
    let mut all = scenarios();
    all.retain(|scenario| !netsplit_session::lesson::editions::is_superseded(&scenario.id));
    let titles: BTreeSet<&str> = all.iter().map(|scenario| scenario.title.as_str()).collect();
    assert_eq!(titles.len(), all.len());
    for scenario in &all {
        assert!(scenario.summary.ends_with('.'), "{}: a summary is made of sentences", scenario.id);
    }
}

/// A rejected request had no effect, while one that timed out has an unknown outcome. A summary must name the right
/// one.
#[test]
fn summaries_match_the_outcomes_that_clients_get() {
    let mut looked_at = 0;
    for scenario in scenarios() {
        let summary = scenario.summary.to_lowercase();
        let names = || scenario.world.clients.iter().map(|client| client.name.as_str().to_lowercase());
        let mut subjects: Vec<String> = names().chain(["she", "he"].map(String::from)).collect();
        for owner in names().map(|name| format!("{name}'s")).chain(["her", "his"].map(String::from)) {
            for request in ["read", "write", "request"] {
                subjects.extend([format!("{owner} {request}"), format!("{owner} {request}s")]);
            }
        }
        let says = |forms: &[&str]| {
            subjects.iter().any(|subject| forms.iter().any(|form| summary.contains(&form.replace('_', subject))))
        };
        let rejected = says(&["_ is rejected", "_ are rejected", "rejects _", "_ is refused", "refuses _"]);
        let timed_out = says(&["_ times out", "_ time out", "_ gets no answer", "_ gets no clear answer"]);
        if !rejected && !timed_out {
            continue;
        }
        let mut cluster = start_world(&scenario, scenario.seed);
        cluster.advance(scenario.until);
        let told = cluster.tally(None);
        assert!(!rejected || told.failed > 0, "{}: no request is rejected: {}", scenario.id, scenario.summary);
        let is_dark = told.ok + told.failed < told.invoked;
        assert!(!timed_out || is_dark, "{}: no request times out: {}", scenario.id, scenario.summary);
        looked_at += 1;
    }
    assert!(looked_at >= 5, "only {looked_at} summaries");
}

#[test]
fn the_schema_is_current() {
    netsplit_families::install();
    assert_golden(&root().join("assets/scenario.schema.json"), &netsplit_format::schema());
}
