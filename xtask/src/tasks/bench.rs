//! Runs the benchmarks: criterion natively, and the same figures natively and in Chromium.

use super::web_test;
use crate::args::Args;
use crate::cargo::{self, cargo};
use crate::report::{self, Outcome};
use crate::stage::Count;
use crate::tools::{self, Toolbox};

/// The task `bench`. Absolute figures depend on the machine, so everything that is compared is measured in one run.
pub(super) fn run(args: &Args) -> Outcome {
    if args.has("--simpy") {
        return cargo::run(
            cargo(["bench", "-p", "netsplit-load", "--bench", "queue"]).env("PYTHONPATH", tools::python::simpy()?),
        );
    }
    let tools = tools::ensure(&web_test::NEEDS)?;
    if !args.has("--figures") {
        report::heading("criterion, native");
        let filter = args.last("--filter").map_or_else(Vec::new, |words| vec!["--", words]);
        let benches = ["bench", "--package=netsplit", "--bench", "kernel", "--bench", "checkers"];
        cargo::run(&mut cargo(benches.into_iter().chain(filter)))?;
    }
    report::heading("figures, native");
    cargo::run(&mut cargo(["bench", "--package=netsplit", "--bench", "figures"]))?;
    report::heading("figures, Chromium");
    browser(&tools)
}

/// Runs the figures as WebAssembly, optimised like the page that ships.
fn browser(tools: &Toolbox) -> Outcome {
    let mut command = web_test::command(tools, &["--profile", "page", "--test", "figures_web"])?;
    // By default, the test runner gives up after 20 s, and hides the output.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "900").args(["--", "--nocapture"]);
    cargo::test(&mut command, &mut Count::default())
}
