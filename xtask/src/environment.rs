//! Reads the caller's environment variables.
#![expect(
    clippy::disallowed_methods,
    reason = "the tasks are outside of every run, and this is the one file that asks"
)]

use std::env;
use std::ffi::OsString;

/// The value of a variable, unless it is missing or empty.
pub(crate) fn variable(name: &str) -> Option<OsString> {
    env::var_os(name).filter(|value| !value.is_empty())
}

/// The variables whose names start with one of these prefixes, sorted.
pub(crate) fn starting_with(prefixes: &[&str]) -> Vec<(OsString, OsString)> {
    let is_wanted = |name: &OsString| prefixes.iter().any(|prefix| name.to_string_lossy().starts_with(prefix));
    let mut all: Vec<_> = env::vars_os().filter(|(name, _)| is_wanted(name)).collect();
    all.sort();
    all
}
