//! The project's tasks: set-up, build, serve, test. Run as `cargo xtask TASK`.
//!
//! This crate has no dependencies: it is compiled before anything else can start, so on a fresh machine, everything would wait
//! for them.

// These macros panic on a closed pipe. `report` has functions that don't.
#![warn(clippy::print_stdout, clippy::print_stderr)]

mod app;
mod args;
mod cargo;
mod digest;
mod dist;
mod environment;
mod exporter;
mod inputs;
mod locked;
mod nearest;
mod pack;
mod page_cache;
mod passes;
mod paths;
mod process;
mod report;
mod split;
mod stage;
mod styles;
mod tasks;
mod tools;
mod version;

use std::process::ExitCode;

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    match tasks::dispatch(&words) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            report::failure(&failure);
            ExitCode::from(failure.exit_code())
        }
    }
}
