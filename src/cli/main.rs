//! The command line: runs scenarios, compiles scenarios and lessons, checks histories and prints the results. It
//! handles arguments, files and exit codes, and leaves the simulation to the library.

mod args;
mod challenge;
mod check;
mod compile;
mod cost;
mod exit_codes;
mod find;
mod folder;
mod grade;
mod hashes;
mod inputs;
mod interrupt;
mod lesson;
mod library;
mod links;
mod list;
mod load;
mod output;
mod parallel;
mod patterns;
mod place;
mod progress;
mod question;
mod record;
mod run;
mod saved;
mod site;
mod summary;
mod swarm;
mod systems;
mod under_load;
mod warnings;

use clap::Parser;
use std::io::{self, IsTerminal};
use std::process::ExitCode;

use args::{Arguments, ChallengeCommand, CliCommand, LessonCommand, ScenarioCommand};
use exit_codes::{BAD_INPUT, CHECK_FAILED, INTERRUPTED, UNDECIDED};
use patterns::expand;

/// Why a command failed.
#[derive(Debug)]
enum Failure {
    /// The input is wrong. The text says what and where.
    Input(String),
    /// The output cannot be written.
    Output(io::Error),
    /// The user has pressed Ctrl-C.
    Interrupted,
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

/// Parses the arguments, runs the subcommand, and turns its result into the exit code.
fn main() -> ExitCode {
    netsplit_families::install();
    interrupt::install();
    let arguments = Arguments::parse();
    // A server has no end to wait for, the recorder shows its own progress, and a spinner would overwrite a history
    // that is being typed in.
    let waits = match &arguments.task {
        CliCommand::Serve(_) | CliCommand::Record(_) => true,
        CliCommand::Check(check) => check.files.iter().any(|file| file.as_os_str() == "-") && io::stdin().is_terminal(),
        _ => false,
    };
    progress::start();
    if waits {
        progress::end_spinner();
    }
    let code = |is_good: bool| if is_good { 0 } else { CHECK_FAILED };
    let result = match &arguments.task {
        CliCommand::Run(run) => run::run(run),
        CliCommand::Place(place) => place::run(place).map(code),
        CliCommand::Cost(cost) => cost::run(cost).map(code),
        CliCommand::Find(find) => find::run(find),
        CliCommand::Challenge { task: ChallengeCommand::Check { files } } => challenge::check(&expand(files)).map(code),
        CliCommand::Challenge { task: ChallengeCommand::Build { files, out, no_proof } } => {
            challenge::build(&expand(files), out, !no_proof).map(code)
        }
        CliCommand::List { all, json } => list::run(*all, *json).map(code),
        CliCommand::Systems { json, out, recordings } => match out {
            Some(folder) => systems::build(folder, recordings.as_deref()),
            None => systems::run(*json),
        }
        .map(code),
        CliCommand::Record(record) => record::run(record),
        CliCommand::Check(check) => check::check(check),
        CliCommand::Scenario { task: ScenarioCommand::Check { files } } => compile::check(&expand(files)).map(code),
        CliCommand::Scenario { task: ScenarioCommand::Build { files, gallery, out } } => {
            compile::build(&expand(files), gallery.as_deref(), out).map(code)
        }
        CliCommand::Scenario { task: ScenarioCommand::Schema } => compile::schema().map(code),
        CliCommand::Lesson { task: LessonCommand::New { file } } => lesson::new(file.as_deref()).map(code),
        CliCommand::Lesson { task: LessonCommand::Check { files, each } } => {
            lesson::check(&expand(files), *each).map(code)
        }
        CliCommand::Lesson { task: LessonCommand::Build { files, out, no_proof } } => {
            lesson::build(&expand(files), out, !no_proof).map(code)
        }
        CliCommand::Lesson { task: LessonCommand::Cards { files } } => question::cards(&expand(files)).map(code),
        CliCommand::Lesson { task: LessonCommand::Seeds { file, count, tries } } => {
            lesson::seeds(file, *count, *tries).map(code)
        }
        CliCommand::Serve(serve) => site::serve(serve).map(code),
        CliCommand::Page(page) => site::write(page).map(code),
        CliCommand::Grade(grade) => grade::run(grade).map(code),
        CliCommand::Hashes(hashes) => hashes::run(hashes).map(code),
        CliCommand::Sweep(sweep) => under_load::sweep::run(sweep).map(code),
        CliCommand::Swarm(swarm) => swarm::run(swarm).map(code),
    };
    progress::end_spinner();
    output::folder::print_summary();
    exit_codes::from_result(result)
}
