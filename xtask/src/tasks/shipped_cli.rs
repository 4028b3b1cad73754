//! Tests the command line as it is installed: with many more seeds than the tests have, and with the sources that only it embeds.

use super::cli;
use crate::inputs::{self, COMMAND_LINE, CONTENT, ENGINE, Inputs, MANIFESTS};
use crate::passes::Passes;
use crate::report::{Failure, Outcome};
use crate::stage::Count;
use crate::{paths, process};
use std::env;
use std::path::PathBuf;
use std::process::Command;

const SWARMS: [Inputs; 5] = [Inputs::of(&["xtask/src/tasks/shipped_cli.rs"]), CONTENT, COMMAND_LINE, ENGINE, MANIFESTS];

/// The stage `swarms`: every protocol family with all classes of faults. A family has the name of its folder.
pub(super) fn check(passes: &Passes, count: &mut Count) -> Outcome {
    let across_shards = ["resharding", "two-phase-commit", "saga"].map(str::to_owned);
    let mut outcome = Ok(());
    let families = [paths::folders_in("crates/protocols/src")?, paths::folders_in("crates/families/src")?].concat();
    // `drawn` only has what several families share.
    for family in families.into_iter().filter(|folder| folder != "drawn").chain(across_shards) {
        let run = |count: &mut Count| count.one(swarm(&family));
        outcome =
            outcome.and(passes.unless_unchanged(&format!("swarm-{family}"), || inputs::digest(&SWARMS), count, run));
    }
    let embedded = || inputs::digest(&SWARMS);
    outcome.and(passes.unless_unchanged("embedded", embedded, count, |count| count.one(compare_built_in_sources())))
}

fn swarm(family: &str) -> Outcome {
    let mut command = Command::new(cli::build_optimised(cli::INSTALLED, None)?);
    process::run(command.args(["swarm", "--seeds", "3000", "--system", family]), &format!("the swarm of {family}"))
}

/// The debug build reads the built-in sources from the checkout. Outside of it, the release build must have the same.
fn compare_built_in_sources() -> Outcome {
    let list = |netsplit: PathBuf| {
        process::output(Command::new(netsplit).args(["list", "--json"]).current_dir(env::temp_dir()), "netsplit list")
    };
    match list(cli::build_optimised(cli::INSTALLED, None)?)? == list(cli::build()?)? {
        true => Ok(()),
        false => {
            Err(Failure::Step("`netsplit list --json` differs between the release and the debug build".to_owned()))
        }
    }
}
