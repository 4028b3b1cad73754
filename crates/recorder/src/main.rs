//! Partitions a real database, and prints the recording. `netsplit record` runs this program.

#[cfg(not(target_os = "linux"))]
compile_error!("the recorder needs Linux, because it runs the servers in network namespaces");

mod clients;
mod clock;
mod cluster;
mod database;
mod databases;
mod experiment;
mod network;
mod observer;
mod programs;
mod progress;
mod sandbox;

use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;
use clap::Parser;

use programs::Programs;
use sandbox::Role;

/// Partitions a real three-node database in private network namespaces, and prints what its clients saw.
///
/// Run it through `netsplit record`, which saves the recording and compares it with the simulation.
#[derive(Debug, Parser)]
#[command(version)]
struct Arguments {
    /// The id of the system
    #[arg(required_unless_present = "list")]
    system: Option<String>,
    /// A folder to search for the servers before PATH
    #[arg(long, value_name = "DIR")]
    servers: Vec<PathBuf>,
    /// List the ids of the systems
    #[arg(long)]
    list: bool,
    /// Only check that the servers are installed and that namespaces are allowed
    #[arg(long)]
    check: bool,
}

fn main() -> ExitCode {
    run(&Arguments::parse()).unwrap_or_else(|error| {
        eprintln!("error: {error:#}");
        ExitCode::from(2)
    })
}

fn run(arguments: &Arguments) -> Result<ExitCode> {
    let Some(id) = &arguments.system else {
        writeln!(io::stdout(), "{}", databases::ids().join("\n"))?;
        return Ok(ExitCode::SUCCESS);
    };
    let database = databases::find(id)?;
    let programs = Programs::find(&[sandbox::TOOLS, database.plan().programs].concat(), &arguments.servers)?;
    match sandbox::role() {
        Role::Outside => {
            sandbox::check_allowed(&programs)?;
            if arguments.check { Ok(ExitCode::SUCCESS) } else { sandbox::run_inside(&programs) }
        }
        Role::Init => sandbox::init(),
        Role::Recorder => {
            io::stdout().write_all(experiment::run(&*database, programs)?.to_text().as_bytes())?;
            Ok(ExitCode::SUCCESS)
        }
    }
}
