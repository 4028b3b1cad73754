//! The command line: runs scenarios, compiles them and lessons, checks histories, and prints the results. Owns arguments, files
//! and exit codes; the runs are the library's.

mod args;
mod check;
mod compile;
mod encoding;
mod exit_codes;
mod folder;
mod grade;
mod hashes;
mod interrupt;
mod lesson;
mod library;
mod list;
mod load;
mod output;
mod place;
mod progress;
mod question;
mod run;
mod saved;
mod site;
mod summary;
mod swarm;
mod systems;

use clap::Parser;
use std::io;
use std::process::ExitCode;

use args::{Arguments, LessonTask, ScenarioTask, Task};
use exit_codes::{BAD_INPUT, FALSE, INTERRUPTED, UNDECIDED};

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

fn main() -> ExitCode {
    interrupt::install();
    let arguments = Arguments::parse();
    let code = |is_good: bool| if is_good { 0 } else { FALSE };
    let result = match &arguments.task {
        Task::Run(run) => run::run(run),
        Task::Place(place) => place::run(place).map(code),
        Task::List { json } => list::run(*json).map(code),
        Task::Systems { json, out } => match out {
            Some(folder) => systems::build(folder),
            None => systems::run(*json),
        }
        .map(code),
        Task::Check(check) => check::check(check),
        Task::Scenario { task: ScenarioTask::Check { files } } => compile::check(files).map(code),
        Task::Scenario { task: ScenarioTask::Build { files, gallery, out } } => {
            compile::build(files, gallery.as_deref(), out).map(code)
        }
        Task::Scenario { task: ScenarioTask::Schema } => compile::schema().map(code),
        Task::Lesson { task: LessonTask::New { file } } => lesson::new(file.as_deref()).map(code),
        Task::Lesson { task: LessonTask::Check { files, each } } => lesson::check(files, *each).map(code),
        Task::Lesson { task: LessonTask::Build { files, out } } => lesson::build(files, out).map(code),
        Task::Lesson { task: LessonTask::Cards { files } } => question::cards(files).map(code),
        Task::Lesson { task: LessonTask::Seeds { file, count, tries } } => {
            lesson::seeds(file, *count, *tries).map(code)
        }
        Task::Serve(serve) => site::serve(serve).map(code),
        Task::Page(page) => site::write(page).map(code),
        Task::Grade(grade) => grade::run(grade).map(code),
        Task::Hashes(hashes) => hashes::run(hashes).map(code),
        Task::Swarm(swarm) => swarm::run(swarm).map(code),
    };
    exit_codes::of(result)
}
