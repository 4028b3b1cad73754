//! Cargo commands on the project itself, and the test counts that they print.

use crate::paths;
use crate::process;
use crate::report::Outcome;
use crate::stage::Count;
use std::process::Command;

/// The features of the page, which `Trunk.toml` lists too. Native builds have the default features, so that they share their
/// artefacts with a plain `cargo test`.
pub(crate) const PAGE: [&str; 3] = ["--no-default-features", "--features", "ui"];

/// A cargo command in the checkout.
pub(crate) fn cargo<'a>(words: impl IntoIterator<Item = &'a str>) -> Command {
    let mut command = Command::new("cargo");
    as_outside_ci(&mut command).args(words).current_dir(paths::root());
    command
}

/// Makes a command that runs Cargo compile the same everywhere. If `CI` is set, Cargo turns incremental compilation off,
/// whatever the profile says, and the test page would no longer be the one that its budget was measured on.
pub(crate) fn as_outside_ci(command: &mut Command) -> &mut Command {
    command.env_remove("CI")
}

/// Runs a cargo command whose output goes to the terminal.
pub(crate) fn run(command: &mut Command) -> Outcome {
    let what = describe(command);
    process::run(command, &what)
}

/// A test with an `ignore` attribute, which a plain `cargo test` leaves out.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Ignored {
    pub(crate) name: String,
    pub(crate) reason: String,
}

/// How the reason of a slow test starts.
const SLOW: &str = "slow: ";

impl Ignored {
    pub(crate) fn is_slow(&self) -> bool {
        self.reason.starts_with(SLOW)
    }

    /// Why it can't run, if it can't. A reason is `slow: WHY`, `needs VARIABLE`, or both with a semicolon between them.
    pub(crate) fn obstacle(&self, is_set: impl Fn(&str) -> bool) -> Option<&str> {
        let is_met = |part: &str| part.starts_with(SLOW) || part.strip_prefix("needs ").is_some_and(&is_set);
        self.reason.split("; ").find(|part| !is_met(part))
    }
}

/// Runs `cargo test` and counts the tests by the lines that it prints. A test that it ignores counts as skipped.
pub(crate) fn test(command: &mut Command, count: &mut Count) -> Outcome {
    let what = describe(command);
    let status = process::watched(command, |line| {
        count.add(read_result(line).unwrap_or_default());
        count.skipped.extend(read_ignored(line).map(|test| test.reason));
    })?;
    process::check(status, &what)
}

/// Parses `test NAME ... ignored, REASON`.
pub(crate) fn read_ignored(line: &str) -> Option<Ignored> {
    let (name, rest) = line.strip_prefix("test ")?.split_once(" ... ignored")?;
    Some(Ignored { name: name.to_owned(), reason: rest.strip_prefix(", ").unwrap_or("no reason given").to_owned() })
}

fn describe(command: &Command) -> String {
    let words: Vec<_> = command.get_args().map(|word| word.to_string_lossy()).collect();
    format!("cargo {}", words.join(" "))
}

/// Parses `test result: ok. 12 passed; 0 failed; ...`.
pub(crate) fn read_result(line: &str) -> Option<Count> {
    let rest = line.strip_prefix("test result: ")?;
    let (_, rest) = rest.split_once(". ")?;
    let mut parts = rest.split("; ");
    let mut next = |word: &str| parts.next()?.strip_suffix(word)?.trim().parse().ok();
    Some(Count::of(next("passed")?, next("failed")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_of_good_and_bad_runs_are_read() {
        let good = "test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.02s";
        assert_eq!(read_result(good), Some(Count::of(12, 0)));
        let bad = "test result: FAILED. 3 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out";
        assert_eq!(read_result(bad), Some(Count::of(3, 2)));
        assert_eq!(read_result("test results are in"), None);
    }

    #[test]
    fn an_ignored_test_runs_only_if_it_is_merely_slow_or_has_what_it_needs() {
        let obstacle = |reason: &str| {
            let test = Ignored { name: String::new(), reason: reason.to_owned() };
            test.obstacle(|variable| variable == "SET").map(str::to_owned)
        };
        assert_eq!(["slow: many seeds", "needs SET", "slow: many seeds; needs SET"].map(obstacle), [None, None, None]);
        assert_eq!(obstacle("slow: many seeds; needs UNSET").as_deref(), Some("needs UNSET"));
        assert_eq!(obstacle("broken").as_deref(), Some("broken"));
    }

    #[test]
    fn an_ignored_test_is_read_with_its_reason() {
        let ignored = read_ignored("test data::rga ... ignored, needs NETSPLIT_ORACLES").expect("it is ignored");
        assert_eq!((ignored.name.as_str(), ignored.reason.as_str()), ("data::rga", "needs NETSPLIT_ORACLES"));
        assert_eq!(read_ignored("test data::rga ... ok"), None);
    }
}
