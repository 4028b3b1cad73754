//! The verdicts on all files, and the exit code that follows from them.

use std::fmt;

use netsplit_histories::{FileReport, FileVerdict, InputDialect};
use serde::Serialize;

use crate::{BAD_INPUT, CHECK_FAILED, UNDECIDED};

/// The output of `netsplit check`: the options used, the verdict on each file, and the worst of them.
#[derive(Debug, Serialize)]
pub(super) struct CheckReport {
    /// The model's name on the command line.
    model: &'static str,
    dialect: &'static str,
    /// The most steps that each search may take.
    budget: u64,
    /// The worst verdict of all files.
    verdict: FileVerdict,
    pub(super) exit_code: u8,
    files: Vec<FileReport>,
    /// Whether all files were taken as logs of one test.
    merged: bool,
}

impl CheckReport {
    pub(super) fn new(model: &'static str, dialect: InputDialect, budget: u64, merged: bool) -> Self {
        let dialect = dialect.name();
        Self { model, dialect, budget, verdict: FileVerdict::Satisfied, exit_code: 0, files: Vec::new(), merged }
    }

    /// Adds a file's report, and updates the overall verdict and exit code to the worst so far.
    pub(super) fn add(&mut self, file: FileReport) {
        self.verdict = self.verdict.max(file.verdict);
        self.exit_code = match self.verdict {
            FileVerdict::Satisfied => 0,
            FileVerdict::Undecided => UNDECIDED,
            FileVerdict::Violated => CHECK_FAILED,
            FileVerdict::BadInput => BAD_INPUT,
        };
        self.files.push(file);
    }
}

impl fmt::Display for CheckReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.files.iter().try_for_each(|file| file.fmt(f))?;
        match (self.merged, self.files.len()) {
            (true, _) if self.verdict == FileVerdict::BadInput => {
                writeln!(f, "--merge needs all files, so nothing was judged")
            }
            (true, _) | (false, 0 | 1) => Ok(()),
            (false, count) => {
                writeln!(f, "each of the {count} files was judged by itself; --merge takes them as logs of one test")
            }
        }
    }
}
