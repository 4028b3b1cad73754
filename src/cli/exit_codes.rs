//! The exit codes, and how the result of a command becomes one.

use std::io;
use std::process::ExitCode;

use crate::{Failure, output};

/// Exit code: a claim, an invariant or a check failed.
pub(super) const CHECK_FAILED: u8 = 1;
/// Exit code: the input is bad, or the output cannot be written.
pub(super) const BAD_INPUT: u8 = 2;
/// Exit code: a checker could not decide.
pub(super) const UNDECIDED: u8 = 3;
/// Exit code that shells report for a program ended by Ctrl-C.
pub(super) const INTERRUPTED: u8 = 130;

/// Prints the error, if any, and returns the exit code.
pub(super) fn from_result(result: Result<u8, Failure>) -> ExitCode {
    match result {
        Ok(code) => ExitCode::from(code),
        // The reader closed the pipe, as `head` does. That is not an error.
        Err(Failure::Output(error)) if error.kind() == io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(Failure::Interrupted) => ExitCode::from(INTERRUPTED),
        Err(Failure::Input(message)) => {
            output::print_error(&message);
            ExitCode::from(BAD_INPUT)
        }
        Err(Failure::Output(error)) => {
            output::print_error(&format!("error: cannot write: {error}"));
            ExitCode::from(BAD_INPUT)
        }
    }
}
