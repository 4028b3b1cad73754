//! The arguments of `netsplit check`. The doc comments here are the `--help` text.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use netsplit_check::{HistoryDialect, Setup};
use netsplit_sim::base::SimDuration;

use crate::check::ModelArg;

#[derive(Debug, Args)]
#[command(after_help = "Exit codes: 0 satisfied, 1 violated, 2 bad input, 3 undecided; of several files the worst: \
                        bad input, then violated, then undecided.")]
pub(crate) struct CheckArguments {
    /// The histories; `-` is the standard input
    #[arg(required = true, value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,
    /// The consistency model to check against
    #[arg(long, value_enum, value_name = "MODEL")]
    pub(crate) model: ModelArg,
    /// The format of the histories, if it's detected wrongly
    #[arg(long, value_enum, value_name = "FORMAT")]
    pub(crate) format: Option<HistoryFormat>,
    /// What orders the events of a file; without it, `check` asks where the lines contradict the times and that matters
    #[arg(long, value_enum, value_name = "ORDER")]
    pub(crate) order: Option<EventOrder>,
    /// Take all files as logs of one test, and put their events in the order of their times
    #[arg(long)]
    pub(crate) merge: bool,
    /// How far the clocks of `--merge` or `--order time` may be off, such as 2ms: events closer than that
    /// count as concurrent
    #[arg(long, value_name = "TIME", value_parser = netsplit_format::duration)]
    pub(crate) clock_error: Option<SimDuration>,
    /// The unit of times that are numbers; nanoseconds, or seconds where some have a fraction
    #[arg(long, value_enum, value_name = "UNIT")]
    pub(crate) time_unit: Option<TimeUnitArg>,
    /// Take every value `[a, b]` as it is, and not as a key and its value as in Jepsen's independent tests
    #[arg(long)]
    pub(crate) keep_pairs: bool,
    /// Which tool's conventions the history follows; porcupine for `etcd-cas-register` and `kv-append`, or else jepsen
    #[arg(long, value_enum, value_name = "DIALECT")]
    pub(crate) dialect: Option<InputDialectArg>,
    /// What every key holds at the start, as JSON or a plain word; `nil` is nothing
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    pub(crate) init: Option<String>,
    /// What one key or register holds at the start, as the scenario's [data] does; may be given again
    #[arg(long, value_name = "KEY=VALUE")]
    pub(crate) data: Vec<String>,
    /// How many steps a search may take for one key before it gives up
    #[arg(long, value_name = "STEPS", default_value_t = Setup::BUDGET)]
    pub(crate) budget: u64,
    /// How long after the last write of a key its reads should agree, for `convergence`
    #[arg(long, value_name = "TIME", value_parser = netsplit_format::duration, default_value = "2s")]
    pub(crate) settle: SimDuration,
    /// Print the verdicts as one JSON object
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum HistoryFormat {
    /// Objects: one a line, over several lines, or in a list
    Json,
    /// Maps in the same ways, as in Jepsen's history.edn
    Edn,
    /// Process, type, operation and value in a line, as in Jepsen's history.txt and its log
    Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum EventOrder {
    /// In file order
    Lines,
    /// By `index`, the number that one recorder gave every event
    Index,
    /// By `time`, for logs concatenated from several clients
    Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum TimeUnitArg {
    Ns,
    Us,
    Ms,
    S,
}

impl TimeUnitArg {
    pub(crate) const fn nanoseconds(self) -> i128 {
        match self {
            Self::Ns => 1,
            Self::Us => 1_000,
            Self::Ms => 1_000_000,
            Self::S => 1_000_000_000,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum InputDialectArg {
    /// `fail` did not happen; a read of `null` may have found anything, unless the line says `absent`
    Jepsen,
    /// A `fail` of a cas found another value; `null` is an absent key
    Porcupine,
    /// As `run --dialect plain` writes it: `swapped` says what a cas did; `null` is an absent key
    Plain,
}

impl From<InputDialectArg> for HistoryDialect {
    fn from(word: InputDialectArg) -> Self {
        match word {
            InputDialectArg::Jepsen => Self::Jepsen,
            InputDialectArg::Porcupine => Self::Porcupine,
            InputDialectArg::Plain => Self::Plain,
        }
    }
}
