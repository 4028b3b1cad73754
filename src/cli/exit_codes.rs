//! The exit codes, and how the result of a command becomes one.

use std::io;
use std::process::ExitCode;

use crate::{Failure, output};

/// Exit code: a claim, an invariant or a check failed.
pub(super) const FALSE: u8 = 1;
/// Exit code: the input is bad, or the output cannot be written.
pub(super) const BAD_INPUT: u8 = 2;
/// Exit code: a checker could not decide.
pub(super) const UNDECIDED: u8 = 3;
/// Exit code that shells report for a program ended by Ctrl-C.
pub(super) const INTERRUPTED: u8 = 130;

/// Says what went wrong, if anything did, and returns the code to end with.
pub(super) fn of(result: Result<u8, Failure>) -> ExitCode {
    match result {
        Ok(code) => ExitCode::from(code),
        // The reader of a pipe has closed it, as `head` does: that is no error.
        Err(Failure::Output(error)) if error.kind() == io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(Failure::Interrupted) => ExitCode::from(INTERRUPTED),
        Err(Failure::Input(message)) => {
            output::complain(&message);
            ExitCode::from(BAD_INPUT)
        }
        Err(Failure::Output(error)) => {
            output::complain(&format!("error: cannot write: {error}"));
            ExitCode::from(BAD_INPUT)
        }
    }
}
