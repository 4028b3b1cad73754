//! Builds, lints and runs the fuzz targets in `fuzz`, which is a workspace of its own.

use crate::args::Args;
use crate::cargo::{self, cargo};
use crate::nearest::nearest;
use crate::paths;
use crate::process;
use crate::report::{self, Failure, Outcome, cannot};
use crate::stage::Count;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

pub(super) const MANIFEST: &str = "--manifest-path=fuzz/Cargo.toml";

/// How long each target runs, unless `--seconds` says otherwise.
const USUAL_SECONDS: u32 = 60;

/// Makes the stable compiler report coverage to libFuzzer. There is no sanitizer, because the parsers have no unsafe code.
const COVERAGE: [&str; 5] = [
    "-Cpasses=sancov-module",
    "-Cllvm-args=-sanitizer-coverage-level=3",
    "-Cllvm-args=-sanitizer-coverage-inline-8bit-counters",
    "-Cllvm-args=-sanitizer-coverage-pc-table",
    "-Cllvm-args=-sanitizer-coverage-trace-compares",
];

/// An input that takes 20 s is a finding. Mutations are stacked only two deep, because most inputs don't survive more.
const LIBFUZZER_OPTIONS: [&str; 5] =
    ["-timeout=20", "-report_slow_units=20", "-max_len=65536", "-mutate_depth=2", "-print_final_stats=1"];

/// What one target's run came to.
struct Fuzzed {
    runs: u64,
    /// The inputs that panicked, hung or ran out of memory.
    findings: Vec<PathBuf>,
}

fn folder() -> PathBuf {
    paths::target().join("fuzz")
}

fn fuzz_cargo(verb: &str) -> Command {
    let mut command = cargo([verb, MANIFEST, "--target-dir"]);
    command.arg(folder());
    command
}

/// The task `fuzz`.
pub(super) fn run(args: &Args) -> Outcome {
    let (targets, seconds) = (chosen_targets(&args.all("--only"))?, seconds(args.last("--seconds"))?);
    let program = build()?;
    let mut results = Vec::new();
    for target in &targets {
        report::heading(format_args!("{target}, for {seconds} s"));
        results.push(fuzz(&program, target, seconds)?);
    }
    for (target, Fuzzed { runs, findings }) in targets.iter().zip(&results) {
        report::result(format!("{target}: {} runs, {} found", report::bytes(*runs), findings.len()));
        findings
            .iter()
            .for_each(|input| report::result(format!("  {} --target={target} {}", program.display(), input.display())));
    }
    match results.iter().all(|result| result.findings.is_empty()) {
        true => Ok(()),
        false => Err(Failure::Step("the fuzzer found failing inputs; each command above repeats one".to_owned())),
    }
}

/// The stage `fuzz`: lints the targets, which also shows that they compile and that their lock file is current.
pub(super) fn check(count: &mut Count) -> Outcome {
    let mut command = fuzz_cargo("clippy");
    // With this variable, the build script of libfuzzer-sys compiles no C++. Clippy links nothing, so the file needn't exist.
    command.env("CUSTOM_LIBFUZZER_PATH", folder().join("libunused.a"));
    count.one(cargo::run(command.args(["--locked", "--", "-D", "warnings"])))
}

/// The targets that `--only` names, or else all. Each is a file in `fuzz/src/targets`.
fn chosen_targets(only: &[&str]) -> Outcome<Vec<String>> {
    let files = files_in(&paths::root().join("fuzz/src/targets"))?;
    let all: Vec<String> = files.iter().filter_map(|file| Some(file.file_stem()?.to_str()?.to_owned())).collect();
    if let Some(unknown) = only.iter().find(|name| !all.iter().any(|target| target == *name)) {
        let hint = match nearest(unknown, all.iter().map(String::as_str)) {
            Some(near) => format!("did you mean {near}?"),
            None => format!("the targets are {}", all.join(", ")),
        };
        return Err(Failure::Usage(format!("unknown target {unknown}: {hint}")));
    }
    Ok(all.into_iter().filter(|target| only.is_empty() || only.contains(&target.as_str())).collect())
}

fn seconds(given: Option<&str>) -> Outcome<u32> {
    let Some(given) = given else { return Ok(USUAL_SECONDS) };
    // libFuzzer would take 0 as "for ever", and reads the number as a C `int`.
    let seconds = given.parse::<i32>().ok().filter(|seconds| *seconds > 0).map(i32::unsigned_abs);
    seconds.ok_or_else(|| Failure::Usage(format!("--seconds needs a whole number above 0, not {given}")))
}

/// Builds the program that has all targets, and returns its path.
fn build() -> Outcome<PathBuf> {
    let host = process::output(Command::new("rustc").args(["--print", "host-tuple"]), "rustc")?;
    // With `--target`, the flags leave build scripts and macros alone, which couldn't be linked with them.
    cargo::run(fuzz_cargo("build").args(["--target", host.trim()]).env("RUSTFLAGS", COVERAGE.join(" ")))?;
    Ok(folder().join(host.trim()).join("debug/netsplit-fuzz"))
}

/// Runs one target. Its corpus grows from run to run, but its seeds and findings are replaced.
fn fuzz(program: &Path, target: &str, seconds: u32) -> Outcome<Fuzzed> {
    let [corpus, seeds, findings] = ["corpus", "seeds", "findings"].map(|kind| folder().join(kind).join(target));
    for replaced in [&seeds, &findings].into_iter().filter(|folder| folder.exists()) {
        fs::remove_dir_all(replaced).map_err(cannot("remove", replaced))?;
    }
    for folder in [&corpus, &seeds, &findings] {
        fs::create_dir_all(folder).map_err(cannot("create", folder))?;
    }
    let mut command = Command::new(program);
    command.args(LIBFUZZER_OPTIONS).args([
        format!("--target={target}"),
        format!("--seeds={}", seeds.display()),
        format!("--findings={}", findings.display()),
        format!("-artifact_prefix={}/", findings.display()),
        format!("-max_total_time={seconds}"),
    ]);
    // libFuzzer adds new inputs to the first folder.
    command.args([&corpus, &seeds]);
    let (status, log) = process::captured(command, |line| {
        if line.starts_with("finding: ") || line.starts_with("SUMMARY: ") {
            report::note(line);
        }
    })?;
    let log_file = folder().join(format!("{target}.log"));
    fs::write(&log_file, &log).map_err(cannot("write", &log_file))?;
    let findings = files_in(&findings)?;
    if findings.is_empty() {
        process::check(status, &format!("the fuzzer, whose output is in {},", log_file.display()))?;
    }
    Ok(Fuzzed { runs: read_runs(&log), findings })
}

/// The number of inputs that libFuzzer says it has tried.
fn read_runs(log: &str) -> u64 {
    let read = |line: &str| line.strip_prefix("stat::number_of_executed_units:")?.trim().parse().ok();
    log.lines().find_map(read).unwrap_or_default()
}

fn files_in(folder: &Path) -> Outcome<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).map_err(cannot("read", folder))?;
    let mut files: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn targets_are_chosen_by_name() {
        assert_eq!(chosen_targets(&["links"]).expect("it exists"), ["links"]);
        assert!(chosen_targets(&[]).expect("all are chosen").len() > 1);
        let told = |name| chosen_targets(&[name]).expect_err("it doesn't exist").to_string();
        assert_eq!(told("link"), "unknown target link: did you mean links?");
        assert!(told("everything").contains("the targets are challenges, histories, "));
    }

    #[test]
    fn seconds_are_a_positive_whole_number() {
        assert_eq!(seconds(Some("300")).expect("it is one"), 300);
        for wrong in ["0", "-1", "1.5", "5m", "", "4294967295"] {
            assert_eq!(seconds(Some(wrong)).expect_err("it is none").exit_code(), 2);
        }
    }

    #[test]
    fn the_runs_are_read_from_the_final_statistics() {
        assert_eq!(read_runs("#9\tDONE\nstat::number_of_executed_units: 1234\nstat::peak_rss_mb: 80\n"), 1234);
    }
}
