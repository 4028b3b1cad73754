//! The arguments of `netsplit check`. The doc comments here are the `--help` text.

use std::path::PathBuf;

use clap::Args;
use netsplit_check::Setup;
use netsplit_histories::{CheckedModel, EventOrder, HistoryFormat, InputDialect, TimeUnit};
use netsplit_sim::base::SimDuration;

#[derive(Debug, Args)]
#[command(after_help = "Exit codes: 0 satisfied, 1 violated, 2 bad input, 3 undecided; of several files the worst: \
                        bad input, then violated, then undecided.")]
pub(crate) struct CheckArguments {
    /// The histories; `-` is the standard input
    #[arg(required = true, value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,
    /// The consistency model to check against
    #[arg(long, value_enum, value_name = "MODEL")]
    pub(crate) model: CheckedModel,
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
    pub(crate) time_unit: Option<TimeUnit>,
    /// Take every value `[a, b]` as it is, and not as a key and its value as in Jepsen's independent tests
    #[arg(long)]
    pub(crate) keep_pairs: bool,
    /// Which tool's conventions the history follows; porcupine for `etcd-cas-register` and `kv-append`, or else jepsen
    #[arg(long, value_enum, value_name = "DIALECT")]
    pub(crate) dialect: Option<InputDialect>,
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
    /// Save a picture of the verdict, as an .html page or an .svg image; for one history
    #[arg(long, value_name = "FILE")]
    pub(crate) report: Option<PathBuf>,
    /// Print the verdicts as one JSON object
    #[arg(long)]
    pub(crate) json: bool,
}
