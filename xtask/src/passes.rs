//! Remembers which checks have passed with which inputs, so that a run repeats only what failed, what has changed and what it
//! didn't get to.

use crate::digest::fnv1a;
use crate::environment;
use crate::report::Outcome;
use crate::stage::Count;
use crate::{inputs, paths, process};
use std::fmt::Debug;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;

/// The name of the folder with the records, both in the build folder and in the cache.
pub(crate) const FOLDER: &str = "passed-checks";

/// The compiler's version, with its host.
pub(crate) static COMPILER: LazyLock<String> =
    LazyLock::new(|| process::output(Command::new("rustc").arg("-vV"), "rustc").unwrap_or_default());

/// A folder of records.
#[derive(Clone, Debug)]
pub(crate) struct Passes {
    folder: PathBuf,
    /// What every check in the folder depends on.
    surroundings: String,
    /// Whether checks run even if they have passed.
    again: bool,
}

/// The record of one check with one set of inputs.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Record {
    file: PathBuf,
    again: bool,
}

impl Passes {
    /// A linter depends on the sources and the compiler alone, so its result holds for every clone.
    pub(crate) fn of_linters(again: bool) -> Passes {
        let surroundings = format!("{} {:?}", *COMPILER, environment::starting_with(&["RUSTFLAGS", "CLIPPY_"]));
        Passes { folder: paths::cache().join(FOLDER), surroundings, again }
    }

    /// A test may depend on more than a digest can see, so each clone runs it at least once.
    pub(crate) fn of_tests(again: bool) -> Passes {
        let variables = environment::starting_with(&["RUSTFLAGS", "NETSPLIT_", "PROPTEST_", "UPDATE_GOLDEN"]);
        let oracles = environment::variable("NETSPLIT_ORACLES").map(|folder| inputs::versions_below(folder.as_ref()));
        let oracles = fnv1a(format!("{oracles:?}").as_bytes());
        let surroundings = format!("{} {variables:?} {oracles}", *COMPILER);
        Passes { folder: paths::target().join(FOLDER), surroundings, again }
    }

    /// The record for a check, which may not exist yet.
    pub(crate) fn record(&self, check: &str, inputs: &impl Debug) -> Record {
        let digest = fnv1a(format!("{} {inputs:?}", self.surroundings).as_bytes());
        Record { file: self.folder.join(format!("{check}-{digest:016x}")), again: self.again }
    }

    /// Runs a check, unless it has passed with the same inputs.
    pub(crate) fn unless_unchanged<I: Debug>(
        &self,
        check: &str,
        inputs: impl Fn() -> I,
        count: &mut Count,
        run: impl FnOnce(&mut Count) -> Outcome,
    ) -> Outcome {
        let record = self.record(check, &inputs());
        if record.reuse(count) {
            return Ok(());
        }
        let mut own = Count::default();
        let outcome = run(&mut own);
        // A check that could only be skipped is tried again. If a file was saved meanwhile, there is no telling which version was checked.
        if outcome.is_ok() && (own.passed > 0 || own.skipped.is_empty()) && record == self.record(check, &inputs()) {
            record.write(&own);
        }
        count.add(own);
        outcome
    }
}

impl Record {
    /// If the check has passed, counts its tests as unchanged and returns true. Otherwise the caller must run it.
    pub(crate) fn reuse(&self, count: &mut Count) -> bool {
        if self.again {
            // The check may fail this time.
            let _ = fs::remove_file(&self.file);
        }
        let text = fs::read_to_string(&self.file).unwrap_or_default();
        let mut lines = text.lines();
        let Some(unchanged) = lines.next().and_then(|line| line.parse().ok()) else { return false };
        count.add(Count { unchanged, skipped: lines.map(str::to_owned).collect(), ..Count::default() });
        true
    }

    /// Records the number of tests that passed, and the reason for each skipped one. Does nothing if a test failed.
    pub(crate) fn write(&self, count: &Count) {
        if count.failed == 0 {
            let text = [&[count.passed.to_string()], &count.skipped[..]].concat().join("\n");
            // If this fails, the check merely runs again next time.
            let _ = self.file.parent().map(fs::create_dir_all);
            let _ = fs::write(&self.file, text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::Failure;
    use std::cell::Cell;

    fn empty(name: &str) -> Passes {
        let folder = paths::target().join("tmp/passes").join(name);
        let _ = fs::remove_dir_all(&folder);
        Passes { folder, surroundings: String::new(), again: false }
    }

    /// The count after asking for a check of three tests, of which one is skipped and, if it `fails`, one fails.
    fn ask(passes: &Passes, input: u32, fails: bool) -> Count {
        let mut count = Count::default();
        let run = |count: &mut Count| {
            count.add(Count { skipped: vec!["needs A".to_owned()], ..Count::of(2 - u32::from(fails), fails.into()) });
            if fails { Err(Failure::Step(String::new())) } else { Ok(()) }
        };
        let _ = passes.unless_unchanged("check", || input, &mut count, run);
        count
    }

    #[test]
    fn a_check_that_has_passed_is_counted_as_unchanged_until_its_inputs_change() {
        let passes = empty("unchanged");
        assert_eq!(ask(&passes, 1, false).passed, 2);
        let unchanged = Count { unchanged: 2, skipped: vec!["needs A".to_owned()], ..Count::default() };
        assert_eq!(ask(&passes, 1, false), unchanged);
        assert_eq!(ask(&passes, 2, false).passed, 2);
        assert_eq!(ask(&passes, 1, false), unchanged, "the edit was undone");
    }

    #[test]
    fn a_failure_is_never_remembered_and_cancels_an_earlier_pass() {
        let passes = empty("failure");
        assert_eq!([ask(&passes, 1, true).failed, ask(&passes, 1, false).passed], [1, 2]);
        assert_eq!(ask(&Passes { again: true, ..passes.clone() }, 1, true).failed, 1);
        assert_eq!(ask(&passes, 1, true).failed, 1);
    }

    #[test]
    fn a_pass_does_not_count_if_a_file_was_saved_during_the_check() {
        let (passes, input) = (empty("saved"), Cell::new(1));
        let run = |count: &mut Count| {
            count.passed += 1;
            input.set(2);
            Ok(())
        };
        passes.unless_unchanged("check", || input.get(), &mut Count::default(), run).expect("it passes");
        assert_eq!([ask(&passes, 1, false).passed, ask(&passes, 2, false).passed], [2, 2]);
    }
}
