//! The files that the page loads, compiled from `assets` by the command line once for each run of the tests. The
//! crates `session`, `load-view` and `interview` prove them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use netsplit_interview::{QuestionList, file};
use netsplit_session::lesson::{Scenario, ScenarioIndex, packed};
use netsplit_session::session::run_scenario;
use netsplit_test_assets::{id_of, index, scenarios};
use netsplit_test_support::{files_in, root};

/// The folder of compiled `scenarios`, `lessons`, `interviews` or `systems`.
pub(crate) fn folder(kind: &str) -> &'static Path {
    static FOLDERS: [OnceLock<PathBuf>; 4] = [const { OnceLock::new() }; 4];
    let (slot, arguments, extension): (usize, &[&str], _) = match kind {
        "scenarios" => (0, &["scenario", "build", "--gallery", "assets/gallery.toml"], Some("toml")),
        "lessons" => (1, &["lesson", "build", "--no-proof"], Some("md")),
        "interviews" => (2, &["lesson", "build", "--no-proof"], Some("toml")),
        "systems" => (3, &["systems", "--recordings", "assets/recordings"], None),
        _ => panic!("the page loads no {kind}"),
    };
    FOLDERS[slot].get_or_init(|| {
        let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join("compiled").join(kind);
        let _ = fs::remove_dir_all(&out);
        let sources = extension.map(|extension| files_in(format!("assets/{kind}"), extension)).unwrap_or_default();
        let mut netsplit = Command::new(env!("CARGO_BIN_EXE_netsplit"));
        netsplit.current_dir(root()).args(arguments).args(sources).arg("--out").arg(&out);
        let output = netsplit.output().expect("the command line runs");
        assert!(output.status.success(), "{output:?}");
        out
    })
}

fn read(kind: &str, name: &str) -> Vec<u8> {
    fs::read(folder(kind).join(name)).unwrap_or_else(|error| panic!("{kind}/{name}: {error}"))
}

#[test]
fn compiled_scenarios_equal_their_sources_in_both_forms() {
    for scenario in scenarios() {
        let id = &scenario.id;
        let json: Scenario = serde_json::from_slice(&read("scenarios", &format!("{id}.json"))).expect("it is JSON");
        let binary: Scenario = packed::unpack(&read("scenarios", &format!("{id}.bin"))).expect("it unpacks");
        assert!(json == scenario && binary == scenario, "{id}");
    }
    let compiled: ScenarioIndex = packed::unpack(&read("scenarios", "index.bin")).expect("it unpacks");
    let mut expected = index();
    expected.scenarios.sort_by(|one, other| one.id.cmp(&other.id));
    assert_eq!(compiled, expected);
}

#[test]
fn earlier_editions_are_compiled_and_their_claims_hold() {
    let sources = files_in("assets/earlier-scenarios", "toml");
    assert!(sources.len() >= 10);
    for edition in sources.iter().map(|path| id_of(path)) {
        let scenario: Scenario = packed::unpack(&read("scenarios", &format!("{edition}.bin"))).expect("it unpacks");
        assert!(edition.starts_with(&format!("{}.", scenario.id)), "{edition}");
        let report = run_scenario(&scenario, scenario.seed, scenario.until, |_| true);
        assert!(report.claims.iter().all(|claim| claim.holds), "{edition}");
    }
}

#[test]
fn compiled_interview_questions_equal_their_sources() {
    let compiled = QuestionList::unpack(&read("interviews", "index.bin")).expect("it unpacks").into_questions();
    let sources = files_in("assets/interviews", "toml");
    assert_eq!(compiled.len(), sources.len());
    for path in sources {
        let (id, source) = (id_of(&path), fs::read(&path).expect("a question can be read"));
        let (parsed, _) = file::parse_any(&source, &id, Some(&id)).unwrap_or_else(|problems| panic!("{problems}"));
        assert!(compiled.contains(&parsed), "{id}");
    }
}
