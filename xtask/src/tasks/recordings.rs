//! Builds and checks the recorder, which is a workspace of its own, and records real databases with it.

use super::cli;
use crate::args::Args;
use crate::cargo::{self, cargo};
use crate::inputs::Inputs;
use crate::paths;
use crate::process;
use crate::report::{self, Failure, Outcome};
use crate::stage::Count;
use crate::tools::servers;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

pub(super) const MANIFEST: &str = "--manifest-path=crates/recorder/Cargo.toml";

/// What the recorder is built and checked from.
pub(super) const RECORDER: Inputs = Inputs::of(&[
    "crates/recorder",
    "crates/recording",
    "Cargo.toml",
    ".cargo",
    "clippy.toml",
    "xtask/src/tools/servers.rs",
    "xtask/src/tasks/recordings.rs",
]);

/// The system that tests record. It is small, and its failover has the least randomness.
const TESTED: &str = "redis";

fn recorder_cargo(verb: &str) -> Command {
    let mut command = cargo([verb, MANIFEST, "--locked", "--target-dir"]);
    command.arg(paths::target().join("recorder"));
    command
}

fn ensure_buildable() -> Outcome {
    if cfg!(target_os = "linux") {
        servers::ensure_protoc()
    } else {
        Err(Failure::Missing("the recorder needs Linux".to_owned()))
    }
}

/// Builds the command line with the recorder beside it, and returns the paths of both.
fn build() -> Outcome<[PathBuf; 2]> {
    cargo::run(&mut recorder_cargo("build"))?;
    let netsplit = cli::build()?;
    let recorder = netsplit.with_file_name("netsplit-record");
    // A program that is running can be replaced, but not overwritten.
    let _ = fs::remove_file(&recorder);
    fs::copy(paths::target().join("recorder/debug/netsplit-record"), &recorder)
        .map_err(|error| Failure::Step(format!("cannot write {}: {error}", recorder.display())))?;
    Ok([netsplit, recorder])
}

/// Adds a system's id and the folders of its servers, which are installed if necessary.
fn with_system<'c>(command: &'c mut Command, system: &str) -> Outcome<&'c mut Command> {
    for folder in servers::ensure(system)? {
        command.arg("--servers").arg(folder);
    }
    Ok(command.arg(system))
}

/// Fails if the recording disagrees with the simulation.
fn record(netsplit: &Path, system: &str, folder: &Path) -> Outcome {
    let mut command = Command::new(netsplit);
    command.args(["record", "--out"]).arg(folder.join(format!("{system}.jsonl")));
    process::run(with_system(&mut command, system)?, &format!("netsplit record {system}"))
}

/// The task `recordings`.
pub(super) fn run(args: &Args) -> Outcome {
    ensure_buildable()?;
    let [netsplit, recorder] = build()?;
    let all = process::output(Command::new(recorder).arg("--list"), "the recorder")?;
    let systems = Some(args.all("--only")).filter(|only| !only.is_empty()).unwrap_or_else(|| all.lines().collect());
    let fails = |system: &&str| {
        report::heading(system);
        record(&netsplit, system, &paths::root().join("assets/recordings")).inspect_err(report::failure).is_err()
    };
    let failed: Vec<&str> = systems.into_iter().filter(fails).collect();
    if failed.is_empty() { Ok(()) } else { Err(Failure::Step(format!("failed or disagreed: {}", failed.join(", ")))) }
}

/// The stage `recorder`: lints it.
pub(super) fn lint(count: &mut Count) -> Outcome {
    if let Err(reason) = ensure_buildable() {
        count.skipped.push(reason.to_string());
        return Ok(());
    }
    cargo::run(recorder_cargo("clippy").args(["--all-targets", "--", "-D", "warnings"]))?;
    count.passed += 1;
    Ok(())
}

/// The stage `real-database`: tests the recorder on a real server, and compares a new recording with the simulation.
pub(super) fn check(count: &mut Count) -> Outcome {
    let folders = match ensure_buildable().and_then(|()| servers::ensure(TESTED)) {
        Ok(folders) => folders,
        Err(reason) => {
            count.skipped.push(reason.to_string());
            return Ok(());
        }
    };
    let [netsplit, recorder] = build()?;
    if process::run(with_system(Command::new(recorder).arg("--check"), TESTED)?, "the recorder").is_err() {
        count.skipped.push("recording needs user and network namespaces".to_owned());
        return Ok(());
    }
    cargo::test(recorder_cargo("test").args(["--", "--include-ignored"]).env("NETSPLIT_REDIS", &folders[0]), count)?;
    record(&netsplit, TESTED, &paths::target())?;
    count.passed += 1;
    Ok(())
}
