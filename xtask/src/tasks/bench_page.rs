//! Measures the built page in headless Chromium: how long the user waits, and how much the page demands of the machine.

use super::build::Page;
use super::{browser_test, compiled};
use crate::args::Args;
use crate::paths;
use crate::process;
use crate::report::Outcome;
use crate::tools;

/// The task `bench-page`. Its table goes to stdout, and all figures go to a file in the build folder. With `--start`, it only
/// measures how soon the page is usable on slow connections.
pub(super) fn run(args: &Args) -> Outcome {
    Page::Release.build(&tools::ensure(&[Page::Release.needs(), &browser_test::CHROMIUM].concat(), None)?)?;
    if args.has("--start") {
        return process::run(&mut browser_test::script("bench/start.mjs")?, "the bench of the page's start");
    }
    let scenarios = paths::target().join("bench-scenarios");
    compiled::compile_scenarios("benches/page", &scenarios)?;
    let mut command = browser_test::node("bench/main.mjs")?;
    process::run(command.env("NETSPLIT_BENCH_SCENARIOS", scenarios), "the page's bench")
}
