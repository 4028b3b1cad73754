//! Builds the native command line.

use crate::cargo::{self, cargo};
use crate::paths;
use crate::report::{self, Outcome};
use std::env::consts::EXE_SUFFIX;
use std::path::PathBuf;

/// Builds the command line, and returns its path. It shares the engine's build with the native tests.
pub(super) fn build() -> Outcome<PathBuf> {
    let is_first = !path().exists();
    if is_first {
        report::note("building the command line, which takes a few minutes the first time");
    }
    cargo::run(cargo(["build", "--bin", "netsplit"]).args((!is_first).then_some("--quiet")))?;
    Ok(path())
}

/// Where [`build`] puts it.
pub(super) fn path() -> PathBuf {
    paths::target().join("debug").join(format!("netsplit{EXE_SUFFIX}"))
}

/// The profile that `cargo install` uses.
pub(super) const INSTALLED: &str = "release";

/// The profile of a release's binaries.
pub(super) const DISTRIBUTED: &str = "dist";

/// Builds the command line with one of those profiles, and returns its path. The build takes minutes, but it runs seeds several
/// times as fast.
pub(super) fn build_optimised(profile: &str, target: Option<&str>) -> Outcome<PathBuf> {
    let mut command = cargo(["build", "--quiet", "--locked", "--profile", profile, "--bin", "netsplit"]);
    cargo::run(command.args(target.map(|target| format!("--target={target}"))))?;
    Ok(paths::target().join(target.unwrap_or_default()).join(profile).join(format!("netsplit{EXE_SUFFIX}")))
}
