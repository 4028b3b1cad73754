//! Runs the stages of a task: each is timed, and a failed one does not keep the later ones from running.
#![expect(clippy::disallowed_types, reason = "times of builds and tests are wall time, and outside every simulation")]

use crate::report::{self, Failure, Outcome};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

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
    /// The reason for each test that could not run.
    pub(crate) skipped: Vec<String>,
}

impl Count {
    pub(crate) fn of(passed: u32, failed: u32) -> Count {
        Count { passed, failed, skipped: Vec::new() }
    }

    pub(crate) fn add(&mut self, other: Count) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped.extend(other.skipped);
    }

    /// The closing line: "10 passed, 0 failed, 3 skipped (3: needs NETSPLIT_ORACLES)".
    fn summary(&self) -> String {
        let mut reasons: BTreeMap<&str, u32> = BTreeMap::new();
        for reason in &self.skipped {
            *reasons.entry(reason).or_default() += 1;
        }
        let reasons: Vec<String> = reasons.iter().map(|(reason, tests)| format!("{tests}: {reason}")).collect();
        let why = if reasons.is_empty() { String::new() } else { format!(" ({})", reasons.join("; ")) };
        format!("{} passed, {} failed, {} skipped{why}", self.passed, self.failed, self.skipped.len())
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
        report::note(format!(
            "{name}: {} in {}",
            if failure.is_none() { "passed" } else { "FAILED" },
            report::seconds(time)
        ));
        let passed = failure.is_none();
        self.rows.push(Row { name, time, count, failure });
        passed
    }

    /// Prints the table and the totals, and fails if a stage did.
    pub(crate) fn close(&self) -> Outcome {
        let mut total = Count::default();
        let mut time = Duration::ZERO;
        println!("\n{:<14} {:>12} {:>8} {:>8} {:>8}", "stage", "time", "passed", "failed", "skipped");
        for row in &self.rows {
            total.add(row.count.clone());
            time += row.time;
            println!(
                "{:<14} {:>12} {:>8} {:>8} {:>8}",
                row.name,
                report::seconds(row.time),
                row.count.passed,
                row.count.failed,
                row.count.skipped.len()
            );
        }
        println!("{:<14} {:>12}\n", "total", report::seconds(time));
        println!("{}", total.summary());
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
}
