//! Runs the native tests of every crate.

use crate::cargo::{self, Ignored, cargo};
use crate::digest::fnv1a;
use crate::environment::variable;
use crate::paths;
use crate::process;
use crate::report::{self, Failure, Outcome};
use crate::stage::Count;
use crate::tools;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

const ANKI: &str = "NETSPLIT_ANKI";
const ORACLES: &str = "NETSPLIT_ORACLES";

/// The tests of the crates in `crates`. Tests are chosen by target, because choosing packages would change the features of shared
/// dependencies and compile them again.
const ENGINE: &[&str] = &["--lib", "--test", "integration"];
/// The tests of the application and of this tool.
const APPLICATION: &[&str] = &["--bin", "xtask", "--test", "all", "--test", "released_api", "--examples"];

/// Everything in the checkout that the engine's tests are built from or read.
const ENGINE_INPUTS: [&str; 6] = ["crates", "assets", "docs", ".cargo", "Cargo.toml", "Cargo.lock"];

/// Runs the tests. Those of the engine take minutes, so they are reported as skipped if they have passed with the same inputs.
pub(super) fn check(count: &mut Count) -> Outcome {
    let anki = tools::python::anki();
    let application = run(APPLICATION, anki.as_deref(), count);
    let inputs =
        fingerprint(anki.as_deref()).map_err(|error| Failure::Step(format!("cannot read a source: {error}")))?;
    let last_pass = fs::read_to_string(last_pass_file()).unwrap_or_default();
    if let Some(tests) = last_pass.strip_prefix(&inputs).and_then(|tests| tests.parse().ok()) {
        report::note("the engine is unchanged since its tests last passed; --all runs them anyway");
        count.skipped.extend(vec!["engine unchanged since its last test run".to_owned(); tests]);
        return application;
    }
    let mut engine = Count::default();
    let outcome = run(ENGINE, anki.as_deref(), &mut engine);
    if outcome.is_ok() {
        // If this fails, the tests merely run again next time.
        let _ = fs::write(last_pass_file(), format!("{inputs}{}", engine.passed as usize + engine.skipped.len()));
    }
    count.add(engine);
    application.and(outcome)
}

/// Runs the unit tests in `src/ui`, for which Leptos has to be compiled natively.
pub(super) fn check_ui(count: &mut Count) -> Outcome {
    cargo::test(&mut cargo(["test", "--lib", "--features", "ui"]), count)
}

/// Makes the next [`check`] run every test.
pub(super) fn forget_last_pass() {
    let _ = fs::remove_file(last_pass_file());
}

fn last_pass_file() -> PathBuf {
    paths::target().join("engine-tests-passed.txt")
}

/// Runs the tests of some targets. A test that needs something from outside the project is ignored with the reason
/// `needs VARIABLE`: it runs in a second pass if that variable is set, and counts as skipped if it isn't.
fn run(targets: &[&str], anki: Option<&Path>, count: &mut Count) -> Outcome {
    let tests = || {
        let mut command = cargo(["test", "--workspace", "--no-fail-fast"]);
        command.args(targets).envs(anki.map(|folder| (ANKI, folder)));
        command
    };
    let (ignored, first_pass) = cargo::test_unless_ignored(&mut tests(), count);
    let is_set = |name: &str| variable(name).is_some() || (name == ANKI && anki.is_some());
    let (runnable, skipped): (Vec<Ignored>, Vec<Ignored>) =
        ignored.into_iter().partition(|test| test.reason.strip_prefix("needs ").is_some_and(is_set));
    count.skipped.extend(skipped.into_iter().map(|test| test.reason));
    if runnable.is_empty() {
        return first_pass;
    }
    let mut second_pass = tests();
    second_pass.args(["--", "--ignored", "--exact"]).args(runnable.iter().map(|test| &test.name));
    first_pass.and(cargo::test(&mut second_pass, count))
}

/// A line that changes with the engine's inputs, the compiler, and the variables that its tests read.
fn fingerprint(anki: Option<&Path>) -> io::Result<String> {
    let compiler = process::first_line(Command::new("rustc").arg("--version"));
    let mut text = format!("{compiler:?} {anki:?} {:?}\n", [ORACLES, ANKI, "UPDATE_GOLDEN"].map(variable));
    for input in ENGINE_INPUTS {
        describe(&paths::root().join(input), &mut text)?;
    }
    Ok(format!("{:016x}\n", fnv1a(text.as_bytes())))
}

/// Appends the name and a hash of the content of a file, or of every file below a folder.
fn describe(path: &Path, text: &mut String) -> io::Result<()> {
    if !path.is_dir() {
        *text += &format!("{} {:016x}\n", path.display(), fnv1a(&fs::read(path)?));
        return Ok(());
    }
    let mut entries: Vec<PathBuf> = fs::read_dir(path)?.map(|entry| Ok(entry?.path())).collect::<io::Result<_>>()?;
    entries.sort();
    entries.iter().try_for_each(|entry| describe(entry, text))
}
