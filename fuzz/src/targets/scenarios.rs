//! Scenarios in their source and compiled forms, load scenarios, system files and the gallery.

use std::sync::LazyLock;

use netsplit_format::{gallery, known, load};
use netsplit_load::link;
use netsplit_session::lesson::{Scenario, ScenarioEntry, packed};

use crate::bundled::{self, SCENARIOS, content, files, read_all};
use crate::checks::{accepted, assert_compiles, assert_packs, assert_starts, assert_starts_under_load};
use crate::target::{Parser, Seeds, Syntax};

pub(super) const PARSERS: &[Parser] = &[
    Parser { name: "source", syntax: Syntax::Text, seeds: sources, examine: source },
    Parser { name: "json", syntax: Syntax::Text, seeds: json_files, examine: json },
    Parser { name: "packed", syntax: Syntax::Binary, seeds: packed_files, examine: packed_file },
    Parser { name: "load", syntax: Syntax::Text, seeds: || read_all(&content("load", "toml")), examine: under_load },
    Parser { name: "system", syntax: Syntax::Text, seeds: || read_all(&content("systems", "toml")), examine: system },
    Parser { name: "gallery", syntax: Syntax::Text, seeds: galleries, examine: gallery },
];

fn sources() -> Seeds {
    let fixtures = [files("crates/format/tests/scenarios", "toml"), files("tests/links", "toml")];
    read_all(&[content("scenarios", "toml"), fixtures.concat()].concat())
}

fn source(input: &[u8]) {
    if let Some(scenario) = accepted(netsplit_format::parse(input, "fuzz.toml", None)) {
        assert_compiles(&scenario);
        assert_starts(&scenario);
    }
}

fn json_files() -> Seeds {
    bundled::varied_scenarios().map(|it| serde_json::to_vec_pretty(it).expect("a scenario is plain data")).collect()
}

fn json(input: &[u8]) {
    accepted(serde_json::from_slice(input)).inspect(compiled);
}

fn packed_files() -> Seeds {
    bundled::varied_scenarios().map(packed::pack).collect()
}

fn packed_file(input: &[u8]) {
    accepted(packed::unpack(input)).inspect(compiled);
}

/// A compiled scenario hasn't passed the parser's limits, so its validation alone must reject whatever can't run.
fn compiled(scenario: &Scenario) {
    let problems = scenario.problems();
    assert!(problems.iter().all(|problem| !problem.to_string().is_empty()));
    if problems.is_empty() {
        assert_packs(scenario);
        assert_starts(scenario);
    }
}

fn under_load(input: &[u8]) {
    if let Some(scenario) = accepted(load::parse(input, "fuzz.toml", None)) {
        assert_compiles(&scenario);
        let shared = link::decode(&format!("#{}", link::encode(&scenario, scenario.until)));
        assert!(matches!(shared, Some(Ok(_))), "its link can't be read: {shared:?}");
        assert_starts_under_load(&scenario);
    }
}

fn system(input: &[u8]) {
    if let Some(system) = accepted(known::parse_with_card(input, "fuzz.toml", None)) {
        assert_compiles(&system);
        assert_starts(&system.0.scenario());
    }
}

fn galleries() -> Seeds {
    vec![bundled::bytes("assets/gallery.toml")]
}

fn gallery(input: &[u8]) {
    static ENTRIES: LazyLock<Vec<ScenarioEntry>> =
        LazyLock::new(|| SCENARIOS.values().map(ScenarioEntry::of).collect());
    accepted(gallery::parse(&String::from_utf8_lossy(input), &ENTRIES)).inspect(assert_compiles);
}
