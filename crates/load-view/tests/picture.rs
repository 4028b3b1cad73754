//! The picture's swarm for runs under load. A visitor drawn from a seed opens a listed scenario and plays with its
//! controls, and whatever the page then says is checked against the run's samples.
//!
//! Scenarios are scaled down to ten seconds, 120 requests a second and seven shards. The rules read the page's texts, and recompute
//! each figure from the samples of the window that the text names. A failure is reported with its seed and a link.
//!
//! `NETSPLIT_LOAD_SEEDS=FIRST..END` chooses the seeds of the long run.

mod figures;
mod headlines;
mod mechanisms;
mod page;
mod visitor;

use std::ops::Range;

use netsplit_test_assets::load_scenarios;

use self::page::{Checks, Page};
use self::visitor::Visitor;

/// Every module of rules. Each is shown every page, and picks the topics and texts that it knows.
const RULES: [fn(&Page, &mut Checks); 4] =
    [figures::check_summary, figures::check_pictures, headlines::check, mechanisms::check];

/// Runs the visits of these seeds. Fails with the first example of each rule that is broken.
fn swarm(seeds: Range<u32>) -> Checks {
    let (scenarios, mut checks) = (load_scenarios(), Checks::default());
    for seed in seeds {
        let mut visitor = Visitor::new(&scenarios[seed as usize % scenarios.len()], seed);
        while let Some(page) = visitor.next_page() {
            RULES.iter().for_each(|rules| rules(&page, &mut checks));
            checks.locate_failures(|| format!("seed {seed}: {}", page.whereabouts()));
        }
    }
    assert!(checks.failures().is_empty(), "the picture contradicts the run:\n{}", checks.failures());
    checks
}

#[test]
fn a_visitor_of_each_load_scenario_finds_no_contradiction() {
    let checks = swarm(0..load_scenarios().len() as u32);
    assert!(checks.total() > 1_000, "{checks}");
}

#[test]
#[ignore = "slow: runs many seeds"]
#[expect(clippy::disallowed_methods, reason = "the environment only chooses the seeds")]
fn visitors_under_load_find_no_contradiction() {
    let parse =
        |text: &str| text.split_once("..").and_then(|(first, end)| Some(first.parse().ok()?..end.parse().ok()?));
    let chosen = std::env::var("NETSPLIT_LOAD_SEEDS").ok();
    let seeds = chosen.map_or(0..500, |text| parse(&text).expect("NETSPLIT_LOAD_SEEDS has the form FIRST..END"));
    let (is_long, checks) = (seeds.len() >= 500, swarm(seeds));
    println!("{checks}");
    // A rule that finds its text by its wording would otherwise lapse silently when that is changed.
    assert!(!is_long || checks.unused().is_empty(), "no page had the text of {:?}", checks.unused());
}
