//! The page's lost writes against the checker's, in random runs with a partition, a skewed clock or an erased disk.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use netsplit_check::{Consistency, Verdict};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::OpId;
use netsplit_view::panels::readings::RunIncidents;
use rand::rngs::ChaCha8Rng;
use rand::{RngExt, SeedableRng};

use super::runs::run_to_end;

/// Writes the update with this number. It may draw from the generator.
type DrawUpdate = fn(u32, &mut ChaCha8Rng) -> String;

/// Powers of two, so that a sum tells which additions it lacks.
const ADD: DrawUpdate = |nth, _| format!("add = {{ key = 'x', by = {} }}", 1 << nth);
const APPEND: DrawUpdate = |nth, _| format!("append = {{ key = 'x', value = {nth} }}");
const INCLUDE: DrawUpdate = |nth, _| format!("include = {{ key = 'x', value = {nth} }}");
const WRITE: DrawUpdate = |nth, _| format!("write = {{ key = 'x', value = {nth} }}");
const TOGGLE: DrawUpdate = |_, draws| {
    let verb = if draws.random_bool(0.5) { "include" } else { "exclude" };
    format!("{verb} = {{ key = 'x', value = {} }}", draws.random_range(0..2))
};

/// A run of eight updates, each by a client of its own. It ends with a read, long after all faults are over.
fn random_run(conflicts: &str, update: DrawUpdate, can_wipe: bool, seed: u32) -> Scenario {
    let mut draws = ChaCha8Rng::seed_from_u64(seed.into());
    let mut source = format!(
        "id = 'random'\ntitle = 'Random'\nsummary = 'Random.'\nseed = {seed}\nuntil = '12s'\n\
         cluster = {{ nodes = 3 }}\n[system.leaderless]\nn = 3\nr = 1\nw = 1\n\
         conflicts = '{conflicts}'\nanti_entropy = {{ interval = '500ms' }}\n"
    );
    let (from, length) = (draws.random_range(900..2_000), draws.random_range(200..1_500));
    let mut commands = vec![
        (from, "cut = 'n1-n2'".to_owned()),
        (from, "cut = 'n1-n3'".to_owned()),
        (from + length, "heal_all = true".to_owned()),
        (11_000, "invoke = { client = 'C0', read = 'x' }".to_owned()),
    ];
    if draws.random_bool(0.3) {
        commands.push((0, format!("step_wall = {{ node = 'n{}', by = '+1s' }}", draws.random_range(1..=3))));
    }
    if can_wipe && draws.random_bool(0.5) {
        let at = from + draws.random_range(0..length + 200);
        commands.extend([(at, "wipe = 'n1'".to_owned()), (at + 100, "restart = 'n1'".to_owned())]);
    }
    for nth in 0..8 {
        writeln!(source, "[[client]]\nname = 'C{nth}'\nretry = {{ attempts = 1 }}").expect("a string takes it");
        let (node, update) = (draws.random_range(0..=3).max(1), update(nth, &mut draws));
        commands.push((1_000 + nth * 250, format!("invoke = {{ client = 'C{nth}', at = 'n{node}', {update} }}")));
    }
    commands.sort();
    for (at, command) in commands {
        writeln!(source, "[[at]]\ntime = '{at}ms'\n{command}").expect("a string takes it");
    }
    netsplit_format::parse(source.as_bytes(), "random.toml", None).unwrap_or_else(|problems| panic!("{problems}"))
}

/// The lost writes according to the page and according to the checker, for each of 200 seeds that the checker can decide.
fn losses(conflicts: &str, update: DrawUpdate, can_wipe: bool) -> Vec<(u32, [BTreeSet<OpId>; 2])> {
    let both = |seed: u32| {
        let scenario = random_run(conflicts, update, can_wipe, seed);
        let cluster = run_to_end(&scenario);
        let (verdict, history) = (cluster.verdict(Consistency::AcknowledgedWrites), cluster.history());
        let found = verdict.violation().into_iter().flat_map(|it| it.against.iter().chain([&it.operation]));
        let counted = RunIncidents::find(&scenario, &*cluster, scenario.until).lost_writes;
        let sets =
            [counted.iter().map(|write| write.op).collect(), found.map(|at| history.operations()[*at].id).collect()];
        (!matches!(verdict, Verdict::Undecided(_))).then_some((seed, sets))
    };
    let all: Vec<(u32, [BTreeSet<OpId>; 2])> = (0..200).filter_map(both).collect();
    assert!(all.iter().filter(|(_, [_, found])| !found.is_empty()).count() >= 10, "{conflicts} hardly loses anything");
    all
}

#[test]
#[ignore = "slow: runs many seeds"]
fn both_name_the_same_writes_where_the_final_value_shows_every_loss() {
    let cases = [
        ("counter", ADD),
        ("set", INCLUDE),
        ("two_phase_set", INCLUDE),
        ("lww_set", INCLUDE),
        ("union", INCLUDE),
        ("last_writer_wins", ADD),
        ("last_writer_wins", APPEND),
        ("last_writer_wins", INCLUDE),
        ("siblings", ADD),
        ("siblings", APPEND),
        ("highest", ADD),
        ("highest", APPEND),
    ];
    let mut differing = Vec::new();
    for (conflicts, update) in cases {
        let runs = losses(conflicts, update, true).into_iter();
        differing.extend(runs.filter(|(_, [counted, found])| counted != found).map(|run| (conflicts, run)));
    }
    assert_eq!(differing, []);
}

#[test]
fn the_page_counts_all_that_the_checker_finds_where_later_updates_hide_losses() {
    for (conflicts, update, can_wipe) in [("last_writer_wins", WRITE, true), ("lww_set", TOGGLE, false)] {
        for (seed, [counted, found]) in losses(conflicts, update, can_wipe) {
            assert!(found.is_subset(&counted), "{conflicts}, seed {seed}: {found:?} against {counted:?}");
        }
    }
}

#[test]
#[ignore = "slow: runs many seeds"]
fn a_crdt_that_keeps_its_disks_loses_nothing() {
    for (conflicts, update) in [("set", TOGGLE), ("counter", ADD), ("siblings", WRITE)] {
        for seed in 0..200 {
            let scenario = random_run(conflicts, update, false, seed);
            let lost = RunIncidents::find(&scenario, &*run_to_end(&scenario), scenario.until).lost_writes;
            assert_eq!(lost, [], "{conflicts}, seed {seed}");
        }
    }
}
