//! No input is ignored silently: for each family, changing any key of a scenario changes the run, gives a warning, or is on a
//! short list with a reason. The converse is checked too: what is said to have no effect can be removed without changing the run.

mod built_in;
mod commands;
mod document;
mod runs;
mod schema;

use std::collections::BTreeSet;

use netsplit_session::lesson::System;
use serde_json::{Value, json};

use self::document::{Path, differences, from_toml, get, leaves, merged, with};
use self::runs::{Effect, Run, example};

/// The keys that may leave a run as it is without a warning: the family or `*`, the path without indexes, and why.
const EXCUSED: &[(&str, &str, &str)] = &[
    ("*", "id", "it names the scenario"),
    ("*", "title", "it is only shown"),
    ("*", "summary", "it is only shown"),
    ("*", "story", "it only decides how the page narrates the run"),
    ("*", "claim", "a claim judges the run"),
    ("*", "client.name", "it is only shown"),
    ("*", "diagram.draw.name", "it is only shown"),
    ("*", "diagram.name_event", "it is only shown"),
    ("*", "diagram.cut_line", "a cut is judged, and changes no event"),
    ("*", "diagram.remove_cut", "a cut is judged, and changes no event"),
    ("backup", "system.backup.terminology", "it chooses the page's words"),
];

fn fixture(name: &str) -> String {
    std::fs::read_to_string(netsplit_test_support::root().join("tests/inputs").join(name)).expect("it can be read")
}

fn families() -> Vec<&'static str> {
    netsplit_families::install();
    System::names()
}

fn name_of(path: &Path) -> String {
    Vec::from_iter(path.iter().filter(|part| part.parse::<usize>().is_err()).map(String::as_str)).join(".")
}

fn is_excused(family: &str, key: &str) -> bool {
    let covers = |excused: &str| key.strip_prefix(excused).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
    EXCUSED.iter().any(|(name, excused, _)| ["*", family].contains(name) && covers(excused))
}

/// The scenarios in which a key gets its chance to matter: the family's example, and the same in each kind of trouble.
fn scenarios_of(family: &str) -> Vec<Value> {
    let (example, troubles) = (example(family), from_toml(&fixture("troubles.toml")));
    let busy = runs::kept_busy(&example);
    let troubled = troubles["trouble"].as_array().into_iter().flatten().map(|trouble| merged(&busy, trouble));
    [example].into_iter().chain(troubled).collect()
}

/// Whether some valid value at `path` changes the run or gets a warning. It is true as well if no other value is valid.
fn is_noticed(before: &Run, path: &Path) -> bool {
    let current = get(&before.document, path);
    let values = schema::other_values(path, current).into_iter().map(Some).chain(current.map(|_| None));
    let mut effects = values.map(|value| before.effect_of(&with(&before.document, path, value), path)).peekable();
    let mut is_refused = effects.peek().is_some();
    let is_noticed = effects.any(|effect| {
        is_refused &= effect == Effect::Refused;
        matches!(effect, Effect::Changed | Effect::Warned)
    });
    is_noticed || is_refused
}

/// The keys among `paths` that nothing shows to matter, in any of these scenarios.
fn silent_keys(family: &str, scenarios: &[Value], paths: Vec<Path>) -> Vec<String> {
    let mut silent = Vec::from_iter(paths.into_iter().filter(|path| !is_excused(family, &name_of(path))));
    for scenario in scenarios {
        if let Some(before) = (!silent.is_empty()).then(|| Run::of(scenario)).flatten() {
            silent.retain(|path| !is_noticed(&before, path));
        }
    }
    silent.iter().map(|path| format!("{family}: {}", path.join("."))).collect()
}

/// Checks the families side by side, and fails with all that is silent.
fn assert_nothing_is_silent(silent_in: impl Fn(&'static str) -> Vec<String> + Sync) {
    let silent: Vec<String> = std::thread::scope(|scope| {
        let threads = Vec::from_iter(
            families()
                .into_iter()
                .map(|family| (family, &silent_in))
                .map(|(family, check)| scope.spawn(move || check(family))),
        );
        threads.into_iter().flat_map(|thread| thread.join().expect("the family can be checked")).collect()
    });
    assert!(silent.is_empty(), "these change nothing and get no warning, or get a false one:\n{}", silent.join("\n"));
}

#[test]
fn every_key_of_an_example_matters_or_is_warned_about() {
    assert_nothing_is_silent(|family| silent_keys(family, &scenarios_of(family), leaves(&example(family))));
}

#[test]
#[ignore = "slow: tries each setting of each protocol in several runs"]
fn every_setting_of_a_protocol_matters_or_is_warned_about() {
    assert_nothing_is_silent(|family| {
        let mut scenarios = scenarios_of(family);
        scenarios.extend(runs::built_in_scenarios(family));
        silent_keys(family, &scenarios, schema::keys_below(&vec!["system".to_owned(), family.to_owned()]))
    });
}

/// Each change in the samples: the text with every choice at its first alternative, and with one at its second.
fn sample_changes() -> Vec<(Value, Vec<Value>)> {
    let lines = Vec::from_iter(fixture("samples.txt").lines().filter(|line| !line.starts_with('#'))).join("\n");
    let changes = |sample: &str| {
        let parts = Vec::from_iter(sample.split(['«', '»']));
        let text = |changed: usize| {
            let choose = |(at, part): (usize, &&str)| match part.split_once('|') {
                Some((first, second)) => (if at == changed { second } else { first }).to_owned(),
                None => (*part).to_owned(),
            };
            from_toml(&parts.iter().enumerate().map(choose).collect::<String>())
        };
        (text(0), (1..parts.len()).step_by(2).map(text).collect())
    };
    lines.split("\n\n").filter(|sample| !sample.trim().is_empty()).map(changes).collect()
}

#[test]
fn the_samples_change_every_key_that_the_schema_allows() {
    families();
    let mut changed = BTreeSet::new();
    for (before, variants) in sample_changes() {
        for path in variants.iter().flat_map(|after| differences(&before, after)) {
            changed.extend(schema::fields_along(&path));
        }
    }
    // The settings of protocols have a test of their own, and the keys of stores are those of a scenario.
    let is_covered_otherwise =
        |path: &Path| is_excused("*", &name_of(path)) || ["system", "store"].contains(&&*path[0]);
    let all = schema::keys_below(&Vec::new()).into_iter().filter(|path| !is_covered_otherwise(path));
    let missed = all.filter(|path| path.last().is_some_and(|it| it != "store"));
    let missed = BTreeSet::from_iter(
        missed.filter_map(|path| schema::fields_along(&path).pop()).filter(|it| !changed.contains(it)),
    );
    assert!(missed.is_empty(), "add a change of these to samples.txt: {missed:?}");
}

/// Whether a fault or a link's setting changes a run depends on its traffic, so each only has to matter in some family.
#[test]
#[ignore = "slow: tries each shared key with each protocol"]
fn every_shared_key_matters_somewhere_and_gets_no_false_warning() {
    let (changes, effective) = (sample_changes(), std::sync::Mutex::new(BTreeSet::new()));
    let label = |before: &Value, after: &Value| name_of(&differences(before, after)[0]);
    assert_nothing_is_silent(|family| {
        let (scenarios, mut silent) = (scenarios_of(family), Vec::new());
        for (number, (before, variants)) in changes.iter().enumerate() {
            let runs =
                Vec::from_iter(scenarios.iter().take(2).filter_map(|it| Some((it, Run::of(&merged(it, before))?))));
            for (variant, after) in variants.iter().enumerate() {
                let effects = Vec::from_iter(runs.iter().map(|(scenario, run)| {
                    let changed = merged(scenario, after);
                    let path = differences(&run.document, &changed).into_iter().next().unwrap_or_default();
                    silent.extend(runs::false_warnings(&changed));
                    run.effect_of(&changed, &path)
                }));
                if effects.contains(&Effect::Changed) || effects.contains(&Effect::Warned) {
                    effective.lock().expect("no thread has failed").insert((number, variant));
                }
            }
        }
        silent
    });
    // A mistake in a sample would have it refused everywhere, and so pass.
    let effective = effective.into_inner().expect("no thread has failed");
    let all = changes.iter().enumerate().flat_map(|(number, (before, variants))| {
        variants.iter().enumerate().map(move |(variant, after)| ((number, variant), label(before, after)))
    });
    let idle = Vec::from_iter(all.filter(|(it, key)| !effective.contains(it) && !is_excused("*", key)));
    assert!(idle.is_empty(), "these changes in samples.txt matter in no family: {idle:?}");
}

#[test]
#[ignore = "slow: runs many seeds"]
fn a_broken_rule_that_is_warned_about_changes_no_random_run() {
    for family in families() {
        let system = System::named(family).expect("it is installed");
        let scenarios = scenarios_of(family);
        for rule in system.rules() {
            let broken = json!({ "system": { family: { "break_it": [rule] } } });
            for (seed, scenario) in (0..10).zip(scenarios.iter().cycle()) {
                let scenario = merged(&merged(scenario, &broken), &json!({ "seed": seed }));
                assert_eq!(runs::false_warnings(&scenario), [""; 0]);
            }
        }
    }
}
