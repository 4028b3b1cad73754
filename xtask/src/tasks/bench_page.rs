//! Measures the built page in headless Chromium: how long the user waits, and how much the page demands of the machine.

use super::build::Page;
use super::{browser_test, cli, compiled};
use crate::args::Args;
use crate::pack;
use crate::paths;
use crate::process;
use crate::report::{Outcome, cannot};
use crate::tools;
use std::fs::File;
use std::path::PathBuf;
use std::process::Command;

/// The task `bench-page`. Its table goes to stdout, and all figures go to a file in the build folder. With `--start`, it only
/// measures how soon the page is usable on slow connections, with `--load` runs under load, with `--search` the search for failures,
/// with `--cost` the table of costs, and with `--histories` the check of a long history. With `--against`, it compares the main thread's load and the scenarios with those of the page that was packed at a revision.
pub(super) fn run(args: &Args) -> Outcome {
    let earlier = args.last("--against").map(unpack_page).transpose()?;
    Page::Release.build()?;
    tools::ensure(&browser_test::CHROMIUM)?;
    if args.has("--start") {
        return process::run(&mut browser_test::script("bench/start.mjs")?, "the bench of the page's start");
    }
    if args.has("--cost") {
        return process::run(&mut browser_test::script("bench/cost.mjs")?, "the bench of the page of costs");
    }
    if args.has("--histories") {
        let mut bench = browser_test::script("bench/histories.mjs")?;
        bench.env("NETSPLIT_CLI", cli::build_optimised(cli::INSTALLED, None)?);
        return process::run(&mut bench, "the bench of the Histories page");
    }
    if args.has("--search") {
        return process::run(&mut browser_test::script("bench/search.mjs")?, "the bench of the search");
    }
    let scenarios = paths::target().join("bench-scenarios");
    compiled::compile_scenarios(&["benches/page"], &scenarios)?;
    let mut command = browser_test::script(match earlier {
        Some(_) => "bench/against.mjs",
        None if args.has("--load") => "bench/load.mjs",
        None => "bench/main.mjs",
    })?;
    command.envs(earlier.map(|folder| ("NETSPLIT_EARLIER_DIST", folder)));
    process::run(command.env("NETSPLIT_BENCH_SCENARIOS", scenarios), "the page's bench")
}

/// Unpacks `assets/page.tgz` as it was at a revision, and returns the page's folder.
fn unpack_page(revision: &str) -> Outcome<PathBuf> {
    let (folder, archive) = (paths::target().join("earlier-page"), paths::target().join("earlier-page.tgz"));
    let mut git = Command::new("git");
    git.args(["show", "--end-of-options", &format!("{revision}:assets/page.tgz")]).current_dir(paths::root());
    git.stdout(File::create(&archive).map_err(cannot("write", &archive))?);
    process::run(&mut git, &format!("reading the page of {revision}"))?;
    pack::unpack(&archive, &folder)?;
    Ok(folder)
}
