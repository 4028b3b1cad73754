//! Command-line arguments. The doc comments here are the `--help` text.

mod check;
mod search;
mod swarm;
mod teaching;

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum};
use netsplit_check::Dialect;
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{SimDuration, SimTime};

use crate::cost::CostArguments;
use crate::record::RecordArguments;
use crate::under_load::parse_change;
use crate::under_load::sweep::SweepArguments;

pub(super) use check::CheckArguments;
pub(super) use search::{ChallengeCommand, FindArguments};
pub(super) use swarm::{Shard, SwarmArguments, shard};
pub(super) use teaching::{GradeArguments, PageArguments, ServeArguments};

/// Pull the cable and see what your database does: a deterministic simulator of replication protocols.
///
/// The same scenario with the same seed gives the same run everywhere, here and in a browser; the trace hash proves it.
#[derive(Debug, Parser)]
#[command(name = "netsplit", version, max_term_width = 100)]
#[command(
    after_help = "Exit codes: 0 good, 1 a claim, an invariant or a check failed, 2 bad input, 3 undecided, 130 Ctrl-C."
)]
pub(super) struct Arguments {
    #[command(subcommand)]
    pub(super) task: CliCommand,
}

#[derive(Debug, Subcommand)]
pub(super) enum CliCommand {
    /// Run a scenario and print a summary
    ///
    /// The summary shows who led and when, how the operations ended and how long they took, the commands, the claims,
    /// the invariants, and the trace hash. A run that the page has saved is repeated up to where it was saved, with everything
    /// that was done in it.
    ///
    /// The claims of a scenario are about its own seed and its whole length. With another --seed or --until they are
    /// shown, and do not decide the exit code; invariants always do, and so does a run that reaches one of its limits.
    Run(RunArguments),
    /// Vary one setting of a load scenario over many seeds, and print latency and goodput with their spread
    ///
    /// It uses all cores. To spread it over several machines, give each a --shard and --merge their files. See docs/load.md.
    Sweep(SweepArguments),
    /// Measure where a scenario's system stands in PACELC: PC/EC, PC/EL, PA/EC or PA/EL
    ///
    /// Runs the cluster with a test client beside every node: first on a healthy network, to measure latency and stale
    /// reads, then with each node in turn on the minority side of a partition, to see which requests still succeed.
    Place(PlaceArguments),
    /// Price failed requests, wrong data and slowness for each PACELC class, in dollars a year
    ///
    /// Measures the cluster's nodes and network under the four classes, on all cores, and scales the results to a business. The
    /// business's figures are examples until you replace them. See docs/cost.md.
    Cost(CostArguments),
    /// Search for the shortest sequence of faults that loses a write or makes a read stale
    ///
    /// Tries partitions, crashes, pauses, slow clocks, writes and reads on a healthy cluster, on all cores. The result is about
    /// a model, not the real product, and finding nothing proves nothing about longer sequences. See docs/challenges.md.
    Find(FindArguments),
    /// Check and compile challenges
    Challenge {
        #[command(subcommand)]
        task: ChallengeCommand,
    },
    /// List the built-in scenarios and lessons
    ///
    /// Wherever a command takes a scenario or a lesson, it takes one of these names or a file.
    List {
        /// Also list the scenarios that only serve a lesson or a test
        #[arg(long)]
        all: bool,
        /// Print every one of them, as one JSON object
        #[arg(long)]
        json: bool,
    },
    /// List the databases that a scenario can run on, each in its usual configuration, with its PACELC class
    ///
    /// `run` and `place` take one of them by --system, by any of its names: postgresql, postgres or pg.
    Systems {
        /// Print them as one JSON list, with each one's measured class and what clients see during a partition
        #[arg(long)]
        json: bool,
        /// Write them in compiled form for the page into this folder
        #[arg(long, value_name = "DIR", conflicts_with = "json")]
        out: Option<PathBuf>,
        /// With --out, also compile the recordings in this folder into the strips that the list of databases opens with
        #[arg(long, value_name = "DIR", requires = "out")]
        recordings: Option<PathBuf>,
    },
    /// Partition a real database, and print what happened beside what the simulation says
    ///
    /// Starts three nodes in private network namespaces, runs two clients, isolates the leader and heals the partition.
    /// It needs Linux, the program netsplit-record and the database's server, but not root. The exit code is 1 if the
    /// recording disagrees with the simulation. See docs/recording.md.
    Record(RecordArguments),
    /// Check histories of client operations against a consistency model
    ///
    /// A history records each operation's invocation and outcome, with the fields of Jepsen's operations:
    /// {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}, and later the same with "ok", "fail" or
    /// "info". It is JSON, as `run --history` writes it, Jepsen's history.edn or history.txt, or a log of Porcupine. Keys
    /// are independent objects. docs/checking.md says what each model means and how to read a verdict.
    Check(CheckArguments),
    /// Check and compile scenario files
    Scenario {
        #[command(subcommand)]
        task: ScenarioCommand,
    },
    /// Check, prove and compile lessons
    Lesson {
        #[command(subcommand)]
        task: LessonCommand,
    },
    /// Serve the page with all lessons, and with your own as you save them
    ///
    /// Errors in a lesson are reported here and on the page, which keeps its last good version. See docs/teaching.md.
    Serve(ServeArguments),
    /// Write the page with all lessons and your own: as one HTML file that opens from a disk, or as a folder for a host
    Page(PageArguments),
    /// Replay homework, and print a table of what each learner reached
    ///
    /// Files that were changed, made for another name, handed in twice or copied are flagged. docs/teaching.md says what a
    /// replay proves, and what is self-reported.
    Grade(GradeArguments),
    /// Print the trace hash of scenarios with many seeds
    ///
    /// One line each: scenario, seed, hash. Each run has the scenario's own length. Compare the lines with those of
    /// another build or of the page: they must be the same.
    Hashes(HashesArguments),
    /// Run randomised tests of a protocol: many seeds, each with a cluster, clients and faults of its own
    ///
    /// Each seed draws a cluster, its settings, its clients, and a subset of the kinds of fault. Then every fault is
    /// healed, and a new write must be acknowledged in time. A seed fails when an invariant is broken, when clients saw
    /// an impossible result, or when that write is not acknowledged. A failure is printed with the one command that
    /// reproduces it, and with a smaller scenario that fails in the same way.
    ///
    /// A seed's result depends only on its class and number, never on threads, shards or order.
    Swarm(SwarmArguments),
}

#[derive(Debug, Args)]
#[command(
    after_help = "Exit codes: 0 good, 1 a claim or an invariant failed or the run reached a limit, 2 bad input, \
                        3 a checker cannot decide a claim."
)]
pub(super) struct RunArguments {
    /// A scenario: a file, as written or compiled, or a name that `netsplit list` gives; or a run that the page has saved, or a link to one
    pub(super) scenario: PathBuf,
    /// Use this seed instead of the scenario's
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    pub(super) seed: Option<u32>,
    /// Run it on this database, such as postgresql or a .toml file of yours; `netsplit systems` names them. The scenario's claims are left out
    #[arg(long, value_name = "NAME", conflicts_with = "store")]
    pub(super) system: Option<String>,
    /// In a load scenario, hold a setting at this value, such as retries=0; can be repeated. The scenario's claims are left out
    #[arg(long, value_name = "KEY=VALUE", value_parser = parse_change)]
    pub(super) set: Vec<(netsplit_load::Setting, u64)>,
    /// In a scenario with several stores, run only this one
    #[arg(long, value_name = "NAME")]
    pub(super) store: Option<String>,
    /// Run until this time instead of the scenario's end, such as 500ms, 90s or 1h
    #[arg(long, value_name = "T", value_parser = time)]
    pub(super) until: Option<SimTime>,
    /// Print the summary as one JSON object
    #[arg(long)]
    pub(super) json: bool,
    /// Write the trace as JSON lines, one record a line; `-` is the standard output
    #[arg(long, value_name = "FILE")]
    pub(super) trace: Option<PathBuf>,
    /// Write the history of the clients' operations as JSON lines, with the fields of Jepsen's operations; `-` is the standard output
    #[arg(long, value_name = "FILE")]
    pub(super) history: Option<PathBuf>,
    /// How the history records that a compare-and-set found another value
    #[arg(long, value_enum, value_name = "DIALECT", default_value = "jepsen")]
    pub(super) dialect: OutputDialectArg,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum OutputDialectArg {
    /// As a `fail` with the error `mismatch`, as Jepsen's register workloads do
    Jepsen,
    /// As an `ok` with `swapped: false`, as the simulator itself reports it
    Plain,
}

impl From<OutputDialectArg> for Dialect {
    fn from(word: OutputDialectArg) -> Self {
        match word {
            OutputDialectArg::Jepsen => Self::Jepsen,
            OutputDialectArg::Plain => Self::Plain,
        }
    }
}

#[derive(Debug, Subcommand)]
pub(super) enum ScenarioCommand {
    /// Read scenario files and report everything that is wrong with them
    Check {
        /// The files, or names that `netsplit list` gives
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Compile scenario files to JSON, with an index, as the page reads them
    ///
    /// Writes one <id>.json a scenario and an index.json. Scenarios that the folder has already stay in its index, unless one
    /// of these has the same id. Files that would not change are left alone, and nothing is written when anything is wrong.
    Build {
        /// The files, or names that `netsplit list` gives
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// A list of chosen scenarios in groups, to include in the index
        #[arg(long, value_name = "FILE")]
        gallery: Option<PathBuf>,
        /// The folder to write to; it's created if it doesn't exist
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
    },
    /// Print the JSON Schema of scenario files, for editors
    Schema,
}

#[derive(Debug, Subcommand)]
pub(super) enum LessonCommand {
    /// Write a short lesson to begin with
    ///
    /// It is complete, and docs/lessons.md explains it. An existing file is never overwritten.
    New {
        /// The new file; the lesson's id is derived from its name [default: one-crash.md]
        file: Option<PathBuf>,
    },
    /// Read lessons, report everything that is wrong with them, and prove by simulation what they say
    ///
    /// Each lesson is walked as its author would, with the seed that it ships: every prediction's right answer must be
    /// what happens and the others not, every goal must be reached by its solution and not by waiting, every run must
    /// come to its end, twins must differ, and every claim must hold. A goal must be within reach of the tools that its step
    /// allows. docs/lessons.md says how to write one.
    #[command(after_help = "Exit codes: 0 good, 1 a lesson's claim doesn't hold, 2 bad input.")]
    Check {
        /// The files, or names that `netsplit list` gives
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// Print every run of an interview question, with its headline and its counts
        #[arg(long)]
        each: bool,
    },
    /// Check lessons and compile them to JSON, with an index, as the page reads them
    ///
    /// Writes one <id>.json a lesson and an index.json. Lessons that the folder has already stay in its index, unless one of
    /// these has the same id. Files that would not change are left alone, and nothing is written when anything is wrong.
    Build {
        /// The files, or names that `netsplit list` gives
        #[arg(required = true)]
        files: Vec<PathBuf>,
        /// The folder to write to; it's created if it doesn't exist
        #[arg(long, value_name = "DIR")]
        out: PathBuf,
        /// Compile without running the simulations. The project's own build does so, because its tests prove the built-in files
        #[arg(long, hide = true)]
        no_proof: bool,
    },
    /// Find more seeds for which a lesson holds, for homework, and print the line for its front matter
    ///
    /// With such a seed, every check passes, the same nodes lead in the same terms, and clients get the same results.
    /// Times differ, so a lesson that quotes measured times should have no further seeds.
    #[command(after_help = "Exit codes: 0 some were found, 1 none, or the lesson is not true, 2 bad input.")]
    Seeds {
        /// The file, or a name that `netsplit list` gives
        file: PathBuf,
        /// How many to find
        #[arg(long, value_name = "N", default_value_t = 7, value_parser = clap::value_parser!(u8).range(1..=200))]
        count: u8,
        /// How many to try at most
        #[arg(long, value_name = "N", default_value_t = 2_000)]
        tries: u32,
    },
    /// Print the cards of interview questions as a file for Anki
    ///
    /// Import it with File, Import. Importing it again updates the cards.
    Cards {
        /// The files, or names of questions that come with the program
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
}

#[derive(Debug, Args)]
pub(super) struct PlaceArguments {
    /// A scenario file, or a name that `netsplit list` gives
    #[arg(required_unless_present = "system")]
    pub(super) scenario: Option<PathBuf>,
    /// Measure this database, such as postgresql or a .toml file of yours: in the scenario's network, or else in one data centre
    #[arg(long, value_name = "NAME")]
    pub(super) system: Option<String>,
    /// Print one JSON object
    #[arg(long)]
    pub(super) json: bool,
}

#[derive(Debug, Args)]
pub(super) struct HashesArguments {
    /// Scenarios: files or names, as for `run`
    #[arg(required = true)]
    pub(super) scenarios: Vec<PathBuf>,
    /// The seeds, from the first to the last: 1-200
    #[arg(long, value_name = "A-B", value_parser = seeds)]
    pub(super) seeds: SeedRange,
    /// Print one JSON object
    #[arg(long)]
    pub(super) json: bool,
}

/// An inclusive range of seeds.
#[derive(Clone, Copy, Debug)]
pub(super) struct SeedRange {
    pub(super) first: u32,
    pub(super) last: u32,
}

/// The largest seed range accepted. Anything larger is assumed to be a mistake.
const SEEDS_MAX: u32 = 1_000_000;

/// Parses a seed range such as `1-200`.
fn seeds(text: &str) -> Result<SeedRange, String> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let number = |digits: &str| digits.trim().parse::<u32>().map_err(|_| format!("`{digits}` is no seed: write 1-200"));
    let seeds = SeedRange { first: number(first)?, last: number(last)? };
    match seeds.last.checked_sub(seeds.first) {
        None => Err("the last seed is before the first".to_owned()),
        Some(SEEDS_MAX..) => Err(format!("these are more than {SEEDS_MAX} seeds")),
        Some(_) => Ok(seeds),
    }
}

/// Parses the end time of a run, such as `90s`.
fn time(text: &str) -> Result<SimTime, String> {
    let time = netsplit_format::duration(text).map(|SimDuration(us)| SimTime(us))?;
    if time == SimTime::ZERO || time > Scenario::UNTIL_MAX {
        return Err(format!("a run must be longer than 0 and at most {}", SimDuration(Scenario::UNTIL_MAX.0)));
    }
    Ok(time)
}
