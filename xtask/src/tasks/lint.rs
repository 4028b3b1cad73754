//! Formatting, linters, documentation and licences.

use super::{fuzz, recordings};
use crate::args::Args;
use crate::cargo::{self, cargo};
use crate::inputs::Inputs;
use crate::report::Outcome;
use crate::tools::{self, Need, WASM_TARGET};
use crate::{exporter, paths, process};

const DENY: [&str; 3] = ["--", "-D", "warnings"];

/// What [`check`] and [`docs`] may read.
pub(super) const LINTED: Inputs = Inputs::all_but(&["ARCHITECTURE.md", "CONTRIBUTING.md", "README.md", "docs"]);

/// What [`licences`] may read: the manifests, their lock files and the list of allowed licences.
pub(super) const LICENSED: [Inputs; 2] = [
    Inputs::all_but(&["*.md", "*.mjs", "*.rs", "assets", "docs", "style"]),
    Inputs::of(&["xtask/src/tasks/lint.rs", "xtask/src/tools/mod.rs"]),
];

/// The workspaces besides the main one.
const OTHER_MANIFESTS: [&str; 2] = [recordings::MANIFEST, fuzz::MANIFEST];

/// The task `fmt`: formats all of the code.
pub(super) fn format(_: &Args) -> Outcome {
    cargo::run(&mut cargo(["fmt", "--all"]))?;
    OTHER_MANIFESTS.into_iter().try_for_each(|manifest| cargo::run(&mut cargo(["fmt", manifest])))
}

/// Fails when `fmt` would change something.
pub(super) fn format_check() -> Outcome {
    cargo::run(&mut cargo(["fmt", "--all", "--check"]))?;
    OTHER_MANIFESTS.into_iter().try_for_each(|manifest| cargo::run(&mut cargo(["fmt", manifest, "--check"])))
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
    rust.and(tools::npm_run(&paths::root().join("tests/browser"), &["lint"])).and(exporter::check_types())
}

/// Runs clippy on the tests that exist only for WebAssembly.
pub(super) fn web_tests() -> Outcome {
    let words = [
        "clippy",
        "--package=netsplit",
        "--target",
        WASM_TARGET,
        "--no-default-features",
        "--test",
        "web",
        "--test",
        "figures_web",
    ];
    cargo::run(&mut cargo(words.into_iter().chain(DENY)))
}

/// Builds the documentation, where a broken link is an error.
pub(super) fn docs() -> Outcome {
    let mut command = cargo(["doc", "--workspace", "--exclude", "xtask", "--no-deps"]);
    cargo::run(command.env("RUSTDOCFLAGS", "-D warnings"))
}

/// Checks the licence of every dependency of the page, the command line and the recorder against `deny.toml`.
pub(super) fn licences() -> Outcome {
    let tools = tools::ensure(&[Need::CargoDeny])?;
    ["--manifest-path=Cargo.toml", recordings::MANIFEST].into_iter().try_for_each(|manifest| {
        let mut deny = tools.command("cargo-deny");
        deny.args([manifest, "--locked", "--all-features", "--exclude-dev", "check", "licenses", "--config"]);
        process::run(deny.arg(paths::root().join("deny.toml")), "cargo-deny")
    })
}
