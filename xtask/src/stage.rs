//! Runs the stages of a task: each is timed, and a failed one does not keep the later ones from running.
#![expect(clippy::disallowed_types, reason = "times of builds and tests are wall time, and outside every simulation")]

use crate::report::{self, Failure, Outcome};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::time::{Duration, Instant};

const UNCHANGED: &str = "unchanged since the last pass";

/// A stopwatch.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Clock(Instant);

impl Clock {
    pub(crate) fn start() -> Clock {
        Clock(Instant::now())
    }

    /// The time since the start, as text.
    pub(crate) fn read(self) -> String {
        report::seconds(self.elapsed())
    }

    fn elapsed(self) -> Duration {
        self.0.elapsed()
    }
}

/// How many tests a stage ran. A stage that is one check counts itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Count {
    pub(crate) passed: u32,
    pub(crate) failed: u32,
    /// Tests that didn't run, because they have passed with the same inputs.
    pub(crate) unchanged: u32,
    /// The reason for each test that could not run.
    pub(crate) skipped: Vec<String>,
}

impl Count {
    pub(crate) fn of(passed: u32, failed: u32) -> Count {
        Count { passed, failed, ..Count::default() }
    }

    /// Counts something that is one check.
    pub(crate) fn one(&mut self, outcome: Outcome) -> Outcome {
        self.add(Count::of(outcome.is_ok().into(), outcome.is_err().into()));
        outcome
    }

    pub(crate) fn add(&mut self, other: Count) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.unchanged += other.unchanged;
        self.skipped.extend(other.skipped);
    }

    /// The closing line: "10 passed, 0 failed, 3 skipped (3: needs NETSPLIT_ORACLES)".
    fn summary(&self) -> String {
        let mut reasons: BTreeMap<&str, u32> = BTreeMap::new();
        for reason in &self.skipped {
            *reasons.entry(reason).or_default() += 1;
        }
        if self.unchanged > 0 {
            reasons.insert(UNCHANGED, self.unchanged);
        }
        let skipped: u32 = reasons.values().sum();
        let reasons: Vec<String> = reasons.iter().map(|(reason, tests)| format!("{tests}: {reason}")).collect();
        let why = if reasons.is_empty() { String::new() } else { format!(" ({})", reasons.join("; ")) };
        format!("{} passed, {} failed, {skipped} skipped{why}", self.passed, self.failed)
    }

    /// What became of a stage without a failure. Only one that has run something has passed.
    fn verdict(&self) -> &'static str {
        match self {
            Count { passed: 0, unchanged: 1.., .. } => UNCHANGED,
            Count { passed: 0, skipped, .. } if !skipped.is_empty() => "skipped",
            _ => "passed",
        }
    }
}

/// The result of a stage.
struct Row {
    name: &'static str,
    time: Duration,
    count: Count,
    failure: Option<Failure>,
}

/// The stages run so far.
#[derive(Default)]
pub(crate) struct Stages {
    rows: Vec<Row>,
}

impl Stages {
    /// Runs a stage, and records its time, its counts and its error. Returns whether it passed.
    pub(crate) fn run(&mut self, name: &'static str, work: impl FnOnce(&mut Count) -> Outcome) -> bool {
        report::heading(name);
        let clock = Clock::start();
        let mut count = Count::default();
        let failure = work(&mut count).err();
        if failure.is_some() && count.failed == 0 {
            count.failed = 1;
        }
        if let Some(failure) = &failure {
            report::note(format!("{name}: {failure}"));
        }
        let time = clock.elapsed();
        let verdict = if failure.is_none() { count.verdict() } else { "FAILED" };
        report::note(format!("{name}: {verdict} ({})", report::seconds(time)));
        let passed = failure.is_none();
        self.rows.push(Row { name, time, count, failure });
        passed
    }

    /// Prints the table and the totals, and fails if a stage did.
    pub(crate) fn close(&self) -> Outcome {
        let mut total = Count::default();
        let mut time = Duration::ZERO;
        let print = |name: &str, time: &str, [passed, failed, unchanged, skipped]: [&dyn Display; 4]| {
            report::result(format!("{name:<14} {time:>12} {passed:>8} {failed:>8} {unchanged:>10} {skipped:>8}"));
        };
        report::result("");
        print("stage", "time", [&"passed", &"failed", &"unchanged", &"skipped"]);
        for Row { name, time: own, count, .. } in &self.rows {
            total.add(count.clone());
            time += *own;
            print(name, &report::seconds(*own), [&count.passed, &count.failed, &count.unchanged, &count.skipped.len()]);
        }
        report::result(format!("{:<14} {:>12}\n", "total", report::seconds(time)));
        report::result(total.summary());
        let failed: Vec<&str> = self.rows.iter().filter(|row| row.failure.is_some()).map(|row| row.name).collect();
        if failed.is_empty() { Ok(()) } else { Err(Failure::Step(format!("failed: {}", failed.join(", ")))) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_closing_line_counts_skipped_tests_by_reason() {
        assert_eq!(Count::of(3, 1).summary(), "3 passed, 1 failed, 0 skipped");
        let skipped = ["needs B", "needs A", "needs B"].map(str::to_owned).to_vec();
        assert_eq!(
            Count { skipped, ..Count::of(3, 0) }.summary(),
            "3 passed, 0 failed, 3 skipped (1: needs A; 2: needs B)"
        );
    }

    #[test]
    fn what_is_unchanged_is_never_reported_as_passed() {
        let unchanged = Count { unchanged: 5, skipped: vec!["needs A".to_owned()], ..Count::default() };
        assert_eq!(unchanged.summary(), "0 passed, 0 failed, 6 skipped (1: needs A; 5: unchanged since the last pass)");
        assert_eq!(unchanged.verdict(), UNCHANGED);
        assert_eq!(Count { unchanged: 0, ..unchanged.clone() }.verdict(), "skipped");
        assert_eq!(Count { passed: 1, ..unchanged }.verdict(), "passed");
    }
}
