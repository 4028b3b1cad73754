//! Builds the native command line.

use crate::cargo::{self, cargo};
use crate::paths;
use crate::report::Outcome;
use std::env::consts::EXE_SUFFIX;
use std::path::PathBuf;

/// Builds the command line, and returns its path. It shares the engine's build with the native tests.
pub(super) fn build() -> Outcome<PathBuf> {
    cargo::run(&mut cargo(["build", "--quiet", "--bin", "netsplit"]))?;
    Ok(paths::target().join("debug").join(format!("netsplit{EXE_SUFFIX}")))
}

/// Builds the command line as it ships, and returns its path. The build takes minutes, but it runs seeds several times as fast.
pub(super) fn build_release() -> Outcome<PathBuf> {
    cargo::run(&mut cargo(["build", "--quiet", "--locked", "--release", "--bin", "netsplit"]))?;
    Ok(paths::target().join("release").join(format!("netsplit{EXE_SUFFIX}")))
}
