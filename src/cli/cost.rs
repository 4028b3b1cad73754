//! `netsplit cost`: measures a cluster under each PACELC class, and prints what each costs a year.

use std::io::Write;
use std::path::PathBuf;

use clap::Args;
use netsplit_cost::measure::{Cluster, ClusterError, Survey, design_name};
use netsplit_cost::{Assumption, ByKind, Cost, Estimate, InputError, Inputs, Kind, Measured, Memo};
use netsplit_guide::story::HOME_SCENARIO;
use netsplit_session::lesson::Priced;
use netsplit_sim::protocol::Class;
use serde_json::{Value, json};

use crate::progress::ProgressReporter;
use crate::{Failure, interrupt, load, output, parallel, saved, under_load};

#[derive(Debug, Args)]
#[command(after_help = "Figures can be typed as 50M, 1,200, 0.1% or 20min. Quote a dollar sign, or leave it out.\n\n\
                        Exit codes: 0 good, 2 bad input.")]
pub(super) struct CostArguments {
    /// The cluster: a scenario, a saved run or a link. The default is five nodes on five continents
    #[arg(default_value = HOME_SCENARIO)]
    scenario: PathBuf,
    /// The example whose figures to start from
    #[arg(long, value_name = "NAME", default_value = "checkout", value_parser = ["cart", "checkout", "ad-budget", "feed"])]
    business: String,
    /// The margin a year, in dollars
    #[arg(long, value_name = "DOLLARS", allow_hyphen_values = true)]
    margin: Option<String>,
    /// Requests a second
    #[arg(long, value_name = "N", allow_hyphen_values = true)]
    requests: Option<String>,
    /// The share of requests that are writes
    #[arg(long, value_name = "SHARE", allow_hyphen_values = true)]
    writes: Option<String>,
    /// The time between two writes to one record
    #[arg(long, value_name = "TIME", allow_hyphen_values = true)]
    write_interval: Option<String>,
    /// Partitions a year
    #[arg(long, value_name = "N", allow_hyphen_values = true)]
    partitions: Option<String>,
    /// How long each partition lasts
    #[arg(long, value_name = "TIME", allow_hyphen_values = true)]
    partition_length: Option<String>,
    /// The share of users who give up on an error
    #[arg(long, value_name = "SHARE", allow_hyphen_values = true)]
    give_up: Option<String>,
    /// The price of a lost write
    #[arg(long, value_name = "DOLLARS", allow_hyphen_values = true)]
    lost_write: Option<String>,
    /// The price of a stale read
    #[arg(long, value_name = "DOLLARS", allow_hyphen_values = true)]
    stale_read: Option<String>,
    /// The share of sales that each 100 ms of latency loses
    #[arg(long, value_name = "SHARE", allow_hyphen_values = true)]
    slowness: Option<String>,
    /// Rule out every class that has this harm; can be repeated
    #[arg(long, value_name = "HARM", value_parser = ["lost-write", "stale-read"])]
    never: Vec<String>,
    /// Print the measurements, assumptions and costs as one JSON object
    #[arg(long, conflicts_with = "memo")]
    json: bool,
    /// Print the decision memo as Markdown
    #[arg(long)]
    memo: bool,
}

impl CostArguments {
    fn typed(&self, assumption: Assumption) -> Option<&String> {
        match assumption {
            Assumption::Margin => self.margin.as_ref(),
            Assumption::Requests => self.requests.as_ref(),
            Assumption::WriteShare => self.writes.as_ref(),
            Assumption::WriteInterval => self.write_interval.as_ref(),
            Assumption::Partitions => self.partitions.as_ref(),
            Assumption::PartitionLength => self.partition_length.as_ref(),
            Assumption::GivingUp => self.give_up.as_ref(),
            Assumption::LostWrite => self.lost_write.as_ref(),
            Assumption::StaleRead => self.stale_read.as_ref(),
            Assumption::Slowness => self.slowness.as_ref(),
        }
    }

    fn inputs(&self) -> Result<Inputs, Failure> {
        let figures = Assumption::all().filter_map(|it| Some((it.word(), self.typed(it)?)));
        let others = [("business", &self.business)].into_iter().chain(self.never.iter().map(|it| ("never", it)));
        let pairs: Vec<_> = figures.chain(others).map(|(name, value)| (name.to_owned(), value.clone())).collect();
        let (inputs, errors) = Inputs::read(&pairs);
        let describe = |error: &InputError| match error {
            InputError::Figure(assumption, problem) => format!("error: --{}: {problem}", assumption.word()),
            other => format!("error: {other}"),
        };
        let messages: Vec<String> = errors.iter().map(describe).collect();
        if messages.is_empty() { Ok(inputs) } else { Err(Failure::Input(messages.join("\n"))) }
    }

    fn cluster(&self) -> Result<Cluster, Failure> {
        let argument = &self.scenario;
        if under_load::find(argument)?.is_some() {
            return Err(refusal(ClusterError::UnderLoad));
        }
        let run = saved::read(argument)?;
        let scenario = run.as_ref().map_or_else(|| load::scenario(argument), saved::scenario)?;
        Cluster::of(&scenario, run.as_ref()).map_err(refusal)
    }
}

#[expect(clippy::needless_pass_by_value, reason = "it is passed to `map_err`")]
fn refusal(error: ClusterError) -> Failure {
    Failure::Input(format!("error: {error}"))
}

pub(super) fn run(arguments: &CostArguments) -> Result<bool, Failure> {
    let inputs = arguments.inputs()?;
    let survey = measure(&Survey::new(arguments.cluster()?, &Class::ALL))?;
    let estimate = Estimate::new(&survey, inputs, Priced::Everything);
    let memo =
        estimate.memo(&survey).ok_or_else(|| Failure::Input("error: --never rules out every class".to_owned()))?;
    let mut out = output::stdout();
    match () {
        () if arguments.json => writeln!(out, "{}", to_json(&survey, &estimate))?,
        () if arguments.memo => write!(out, "{}", memo.markdown(None))?,
        () => write_tables(&mut out, &survey, &memo)?,
    }
    out.flush()?;
    Ok(true)
}

/// Makes a survey's runs on all cores.
fn measure(planned: &Survey) -> Result<Survey, Failure> {
    let (runs, mut results) = (planned.run_count() as u64, Vec::new());
    let mut progress = ProgressReporter::new(runs, "measuring");
    let work = |_, run: u64| (run as usize, planned.experiment(run as usize).run());
    parallel::run(runs, parallel::threads(None, runs), work, |result| {
        results.push(result);
        progress.set(results.len() as u64);
    });
    interrupt::check()?;
    // In order, so that the same error is reported every time.
    results.sort_by_key(|(run, _)| *run);
    let mut survey = planned.clone();
    for (run, tally) in results {
        survey.record(run, tally.map_err(refusal)?);
    }
    Ok(survey)
}

fn write_tables(out: &mut impl Write, survey: &Survey, memo: &Memo) -> std::io::Result<()> {
    writeln!(out, "{}\n{}", memo.title, memo.lead)?;
    let measured = format!("Measured on {}", survey.cluster.description());
    let tables = [(&*measured, &memo.measurements), ("Assumed", &memo.assumptions), ("Cost a year", &memo.costs)];
    for (heading, section) in tables {
        writeln!(out, "\n{heading}")?;
        let text = section.table.as_ref().map(netsplit_cost::Table::text).unwrap_or_default();
        text.lines().try_for_each(|line| writeln!(out, "  {line}"))?;
    }
    writeln!(out, "\n{}", memo.break_even.paragraphs.join("\n"))
}

fn class_json(class: Class, measured: ByKind<Measured>, cost: &Cost) -> Value {
    json!({
        "class": class,
        "design": design_name(class),
        "measured": measured,
        "lost_writes": cost.wrong_requests[Kind::Write].total(),
        "stale_reads": cost.wrong_requests[Kind::Read].total(),
        "cost": { "failed": cost.failed, "wrong": cost.wrong, "slow": cost.slow, "total": cost.total() },
        "ruled_out": cost.is_ruled_out,
    })
}

fn to_json(survey: &Survey, estimate: &Estimate) -> Value {
    let (Inputs { business, assumed }, comparison) = (estimate.inputs, estimate.comparison());
    let class = |at: usize| class_json(estimate.classes[at], comparison.designs[at], &estimate.costs[at]);
    let figures: serde_json::Map<_, _> =
        Assumption::all().map(|it| (it.word().to_owned(), assumed.get(it).into())).collect();
    let zones = estimate.zones().into_iter().map(|(from, class)| json!({ "from": from, "cheapest": class }));
    let flips = comparison.flips().into_iter().map(|it| {
        json!({ "assumption": it.assumption, "value": it.value, "above": it.is_above, "cheapest": estimate.classes[it.winner] })
    });
    let confidence = comparison.confidence();
    json!({
        "cluster": survey.cluster.description(),
        "runs": survey.run_count(),
        "business": business,
        "assumptions": figures,
        "never": estimate.inputs.ruled_out().map(Assumption::price_of).collect::<Vec<_>>(),
        "classes": (0..estimate.classes.len()).map(class).collect::<Vec<_>>(),
        "cheapest": estimate.winner(),
        "range": confidence.map(|it| it.range),
        "wins": confidence.map(|it| it.wins),
        "too_close_to_call": estimate.verdict().map(|it| !it.is_clear),
        "by_lost_write_price": zones.collect::<Vec<_>>(),
        "flips": flips.collect::<Vec<_>>(),
    })
}
