//! Runs the native tests of every crate, program by program. nextest is no faster: see `docs/benchmarks.md`.

mod reads;

use super::cli;
use crate::cargo::{self, Ignored, cargo};
use crate::environment::variable;
use crate::inputs::{self, Version};
use crate::passes::Passes;
use crate::report::{self, Failure, Outcome};
use crate::stage::{Clock, Count};
use crate::{paths, process, tools};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::{Mutex, PoisonError};
use std::{fs, thread};

const ANKI: &str = "NETSPLIT_ANKI";

/// Which of a program's tests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tests {
    Quick,
    Slow,
}

/// A compiled test program.
#[derive(Debug, PartialEq, Eq)]
struct Program {
    /// Its package's folder, from the root.
    package: String,
    target: String,
    file: PathBuf,
}

/// Runs the programs whose inputs have changed since they passed. Several run at a time, because each spends part of its time
/// in one long test, or waiting.
pub(super) fn check(tests: Tests, passes: &Passes, count: &mut Count) -> Outcome {
    let (programs, anki) = thread::scope(|scope| {
        let anki = scope.spawn(tools::python::anki);
        (build(), anki.join().unwrap_or_default())
    });
    let (left, results) = (Mutex::new(programs?), Mutex::new((count, Vec::new())));
    let next = || left.lock().unwrap_or_else(PoisonError::into_inner).pop();
    let work = || {
        while let Some(program) = next() {
            let (name, anki, mut own) = (program.name(), anki.as_deref(), Count::default());
            let check = format!("native-{}", name.replace(['/', ' '], "-"));
            let inputs = || (tests, anki, program.inputs());
            let outcome = passes.unless_unchanged(&check, inputs, &mut own, |own| program.run(tests, anki, own));
            let (count, failed) = &mut *results.lock().unwrap_or_else(PoisonError::into_inner);
            failed.extend(outcome.err().map(|failure| failure.to_string()));
            count.add(own);
        }
    };
    let threads = thread::available_parallelism().map_or(1, usize::from).min(4);
    thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
    let (_, failed) = results.into_inner().unwrap_or_else(PoisonError::into_inner);
    if failed.is_empty() { Ok(()) } else { Err(Failure::Step(failed.join("; "))) }
}

/// Runs the unit tests in `src/ui`, for which Leptos has to be compiled natively.
pub(super) fn check_ui(count: &mut Count) -> Outcome {
    cargo::test(&mut cargo(["test", "--package=netsplit", "--lib", "--features", "ui"]), count)
}

/// Compiles the test programs, and returns them with the largest last.
fn build() -> Outcome<Vec<Program>> {
    let mut command = cargo(["test", "--no-run", "--message-format=json-render-diagnostics"]);
    let messages = process::output(&mut command, "compiling the tests")?;
    let mut programs: Vec<Program> = messages.lines().filter_map(|line| Program::read(line, &paths::root())).collect();
    let names: Vec<String> = programs.iter().map(Program::name).collect();
    if let Some(name) = reads::unknown_name(&names) {
        return Err(Failure::Step(format!(
            "inputs are declared for the test program `{name}`, which Cargo didn't build"
        )));
    }
    programs.sort_by_key(|program| inputs::version_of(&program.file));
    Ok(programs)
}

impl Program {
    /// Reads one of Cargo's JSON messages, if it is about a test program.
    fn read(message: &str, root: &Path) -> Option<Program> {
        let text =
            |key: &str| Some(message.split_once(&format!("\"{key}\":\""))?.1.split('"').next()?.replace("\\\\", "\\"));
        let profile = message.split_once("\"profile\":{")?.1.split('}').next()?;
        let manifest = PathBuf::from(text("manifest_path").filter(|_| profile.contains("\"test\":true"))?);
        let package = manifest.parent()?.strip_prefix(root).ok()?.to_string_lossy().replace('\\', "/");
        Some(Program { package, target: text("name")?, file: text("executable")?.into() })
    }

    fn name(&self) -> String {
        format!("{} {}", self.package, self.target).trim().to_owned()
    }

    /// What its results depend on. Cargo links it again when its code has changed, so that leaves what it reads and runs.
    fn inputs(&self) -> ([Option<Version>; 2], u64) {
        let description = fs::read_to_string(self.file.with_extension("d")).unwrap_or_default();
        let runs_the_command_line = description.contains("CARGO_BIN_EXE_netsplit");
        let command_line = inputs::version_of(&cli::path()).filter(|_| runs_the_command_line);
        ([inputs::version_of(&self.file), command_line], inputs::digest_of(&reads::of(&self.name())))
    }

    /// Runs the quick or the slow tests. One that needs something from outside the project runs if its variable is set, and counts
    /// as skipped if it isn't.
    fn run(&self, tests: Tests, anki: Option<&Path>, count: &mut Count) -> Outcome {
        let clock = Clock::start();
        let (ignored, mut outcome) = match tests {
            Tests::Quick => self.pass(&[], anki, count),
            Tests::Slow => (self.ignored_tests()?, Ok(())),
        };
        let is_set = |name: &str| variable(name).is_some() || (name == ANKI && anki.is_some());
        let mut runnable = Vec::new();
        for test in ignored.iter().filter(|test| test.is_slow() == (tests == Tests::Slow)) {
            match test.obstacle(is_set) {
                Some(reason) => count.skipped.push(reason.to_owned()),
                None => runnable.push(test.name.as_str()),
            }
        }
        if !runnable.is_empty() {
            outcome = outcome.and(self.pass(&[&["--ignored", "--exact"], &runnable[..]].concat(), anki, count).1);
        }
        if count.passed + count.failed > 0 {
            report::note(format!("{}: {} ok, {} not ok, in {}", self.name(), count.passed, count.failed, clock.read()));
        }
        outcome
    }

    /// Finds the ignored tests without running any. A list has no reasons, so the program is then asked to run just those.
    fn ignored_tests(&self) -> Outcome<Vec<Ignored>> {
        let list = process::output(Command::new(&self.file).args(["--list", "--ignored"]), &self.name())?;
        let names: Vec<&str> = list.lines().filter_map(|line| line.strip_suffix(": test")).collect();
        if names.is_empty() {
            return Ok(Vec::new());
        }
        let (ignored, outcome) = self.pass(&[&["--exact"], &names[..]].concat(), None, &mut Count::default());
        outcome.map(|()| ignored)
    }

    /// Runs the program once, as Cargo would. Its output is shown only if it fails, so that two programs' lines don't mix.
    fn pass(&self, words: &[&str], anki: Option<&Path>, count: &mut Count) -> (Vec<Ignored>, Outcome) {
        let (mut command, folder) = (Command::new(&self.file), paths::root().join(&self.package));
        command.args(words).current_dir(&folder).env("CARGO_MANIFEST_DIR", &folder).envs(anki.map(|it| (ANKI, it)));
        let mut ignored = Vec::new();
        let result = process::captured(command, |line| {
            count.add(cargo::read_result(line).unwrap_or_default());
            ignored.extend(cargo::read_ignored(line));
        });
        let check = |(status, output): (_, String)| {
            let failures = output.lines().filter(|line| !line.ends_with(" ... ok"));
            process::check(status, &self.name())
                .inspect_err(|_| report::result(failures.collect::<Vec<_>>().join("\n")))
        };
        (ignored, result.and_then(check))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message(is_test: bool) -> String {
        format!(
            r#"{{"reason":"compiler-artifact","manifest_path":"/a b/crates/sim/Cargo.toml","target":{{"name":"integration","test":true}},"profile":{{"opt_level":"1","test":{is_test}}},"executable":"/t/integration-1"}}"#
        )
    }

    #[test]
    fn only_test_programs_are_read_from_cargos_messages() {
        let program = Program::read(&message(true), Path::new("/a b")).expect("it is a test program");
        assert_eq!(
            (program.name().as_str(), program.file.to_str()),
            ("crates/sim integration", Some("/t/integration-1"))
        );
        assert_eq!(Program::read(&message(false), Path::new("/a b")), None);
    }
}
