//! Formatting, linters and documentation.

use super::recordings;
use crate::args::Args;
use crate::cargo::{self, cargo};
use crate::inputs::{COMMAND_LINE, ENGINE, Inputs, MANIFESTS};
use crate::paths;
use crate::report::Outcome;
use crate::tools::{self, Need, WASM_TARGET};

const DENY: [&str; 3] = ["--", "-D", "warnings"];

/// What [`check`] reads.
pub(super) const LINTED: [Inputs; 2] = [
    Inputs {
        within: &[
            "assets",
            "benches",
            "crates",
            "examples",
            "src",
            "style",
            "tests",
            "xtask",
            "biome.jsonc",
            "clippy.toml",
        ],
        except: &["assets/page.tgz", "assets/challenges", "assets/interviews", "assets/lessons", "crates/recorder"],
    },
    MANIFESTS,
];

/// What [`docs`] reads.
pub(super) const DOCUMENTED: [Inputs; 4] = [
    Inputs::of(&["crates/test-assets", "crates/test-support", "xtask/src/tasks/lint.rs"]),
    ENGINE,
    COMMAND_LINE,
    MANIFESTS,
];

/// The task `fmt`: formats all of the code.
pub(super) fn format(_: &Args) -> Outcome {
    cargo::run(&mut cargo(["fmt", "--all"]))?;
    cargo::run(&mut cargo(["fmt", recordings::MANIFEST]))
}

/// Fails when `fmt` would change something.
pub(super) fn format_check() -> Outcome {
    cargo::run(&mut cargo(["fmt", "--all", "--check"]))?;
    cargo::run(&mut cargo(["fmt", recordings::MANIFEST, "--check"]))
}

/// The task `lint`.
pub(super) fn run(_: &Args) -> Outcome {
    tools::ensure(&[Need::Node])?;
    check()
}

/// Lints the Rust and the JavaScript. Both always run, so that all warnings appear at once. The page's code is linted natively:
/// none of it is for WebAssembly alone, and a second set of dependencies would take minutes.
pub(super) fn check() -> Outcome {
    let words = ["clippy", "--workspace", "--all-targets", "--features", "ui"];
    let rust = cargo::run(&mut cargo(words.into_iter().chain(DENY)));
    rust.and(tools::npm_run(&paths::root().join("tests/browser"), "lint"))
}

/// Runs clippy on the tests that exist only for WebAssembly.
pub(super) fn web_tests() -> Outcome {
    let words = ["clippy", "--target", WASM_TARGET, "--no-default-features", "--test", "web", "--test", "figures_web"];
    cargo::run(&mut cargo(words.into_iter().chain(DENY)))
}

/// Builds the documentation, where a broken link is an error.
pub(super) fn docs() -> Outcome {
    let mut command = cargo(["doc", "--workspace", "--exclude", "xtask", "--no-deps"]);
    cargo::run(command.env("RUSTDOCFLAGS", "-D warnings"))
}
