//! Tests the core as WebAssembly in headless Chromium.

use super::lint;
use crate::args::Args;
use crate::cargo::{self, cargo};
use crate::inputs::{ENGINE, Inputs, MANIFESTS};
use crate::report::{Failure, Outcome};
use crate::stage::Count;
use crate::tools::{self, Need, Toolbox, WASM_TARGET, browser};
use std::process::Command;

/// The tools for these tests.
pub(super) const NEEDS: [Need; 3] = [Need::WasmTarget, Need::WasmBindgen, Need::Browser];

/// What these tests are built from.
pub(super) const INPUTS: [Inputs; 3] = [
    Inputs::of(&[
        "benches/kernel",
        "clippy.toml",
        "src/cli/build.rs",
        "src/lib.rs",
        "tests/load_scenarios.tsv",
        "tests/support",
        "tests/trace_hashes.tsv",
        "tests/web.rs",
        "webdriver.json",
        "xtask/src/tasks/lint.rs",
        "xtask/src/tasks/web_test.rs",
    ]),
    ENGINE,
    MANIFESTS,
];

/// The task `web-test`.
pub(super) fn run(_: &Args) -> Outcome {
    check(&mut Count::default())
}

/// Lints and runs `tests/web.rs`.
pub(super) fn check(count: &mut Count) -> Outcome {
    let tools = tools::ensure(&NEEDS)?;
    lint::web_tests()?;
    cargo::test(&mut command(&tools, &["--test", "web"])?, count)
}

/// `cargo test` for WebAssembly, with the browser set up. The page is left out: the tests check that the core does the same here
/// as natively.
pub(super) fn command(tools: &Toolbox, words: &[&str]) -> Outcome<Command> {
    let driver = browser::driver().ok_or_else(|| Failure::Missing("chromedriver is gone".to_owned()))?;
    let mut command = cargo(["test", "--package=netsplit", "--target", WASM_TARGET, "--no-default-features"]);
    command.args(words).env("PATH", tools.path()).env("CHROMEDRIVER", driver);
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner");
    Ok(command)
}
