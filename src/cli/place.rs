//! `netsplit place`: measures the PACELC class of a scenario's system, and prints it.

use std::io::Write;
use std::pin::pin;
use std::task::{Context, Poll, Waker};

use netsplit_session::lesson::{Scenario, Stores, System};
use netsplit_session::session::pacelc::{
    Anomaly, PacelcError, PacelcMeasurement, experiment_count, measure_pacelc_with_progress,
};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};
use serde::Serialize;

use crate::args::PlaceArguments;
use crate::progress::ProgressReporter;
use crate::{Failure, interrupt, load, output, systems};

/// The output of `netsplit place`: a system's measured PACELC class, with the latencies and counts behind it.
#[derive(Serialize)]
struct PacelcReport<'s> {
    scenario: &'s str,
    /// The name of the store, if the scenario has several.
    #[serde(skip_serializing_if = "Option::is_none")]
    store: Option<String>,
    class: Class,
    write_ms: f64,
    read_ms: f64,
    reads: u32,
    stale_reads: u32,
    /// How many requests were made during partitions.
    asked_when_cut: u32,
    /// How many of the requests made during partitions were rejected or timed out.
    refused_when_cut: u32,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    rules_switched_off: Vec<&'static str>,
    /// Whether the history was linearizable while there was no partition.
    linearizable: bool,
    /// The anomaly that shows it was not.
    #[serde(skip_serializing_if = "Option::is_none")]
    anomaly: Option<&'static str>,
    /// How many keys were changed on both sides of a partition.
    conflicts_when_cut: u32,
    /// How many acknowledged writes were lost because of a partition.
    lost_when_cut: u32,
    /// The class before a semi-synchronous primary falls back to asynchronous replication, if that differs.
    #[serde(skip_serializing_if = "Option::is_none")]
    at_first: Option<ClassBeforeFallback>,
}

/// The class of a semi-synchronous primary while it still waits for its backups, if its class changes once it times
/// out.
#[derive(Serialize)]
struct ClassBeforeFallback {
    class: Class,
    for_ms: f64,
}

/// `netsplit place`: measures and prints the PACELC class of a scenario's system or of a known database.
pub(super) fn run(arguments: &PlaceArguments) -> Result<bool, Failure> {
    let system = arguments.system.as_deref();
    let scenario = match (&arguments.scenario, system) {
        (Some(scenario), _) => systems::with_system(load::scenario(scenario)?, system)?,
        (None, Some(word)) => match systems::find_by_name(word)? {
            known if known.nodes == 1 => return print_no_class(&known.id, arguments.json),
            known => known.scenario(),
        },
        (None, None) => unreachable!("one of them is required"),
    };
    let mut names = scenario.stores.iter().flat_map(Stores::names).map(str::to_owned);
    let stores = scenario.per_store();
    let all: Vec<PacelcReport<'_>> =
        stores.iter().map(|store| build_report(&scenario.id, store, names.next())).collect::<Result<_, _>>()?;
    let mut out = output::stdout();
    if arguments.json {
        let written = match &all[..] {
            [only] => serde_json::to_writer(&mut out, only),
            several => serde_json::to_writer(&mut out, several),
        };
        written.map_err(std::io::Error::from)?;
        writeln!(out)?;
    } else {
        all.iter().try_for_each(|placed| write(&mut out, placed))?;
    }
    out.flush()?;
    Ok(true)
}

/// Measures the PACELC class of a scenario's system. `store` names the system if the scenario compares several.
fn build_report<'s>(id: &'s str, scenario: &Scenario, store: Option<String>) -> Result<PacelcReport<'s>, Failure> {
    let it = measure(scenario)?;
    Ok(PacelcReport {
        scenario: id,
        store,
        class: it.class,
        write_ms: ms(it.write),
        read_ms: ms(it.read),
        reads: it.reads,
        stale_reads: it.stale_reads,
        asked_when_cut: it.asked_when_cut,
        refused_when_cut: it.refused_when_cut,
        rules_switched_off: scenario.system.switched_off(),
        linearizable: it.anomaly.is_none(),
        anomaly: it.anomaly.map(Anomaly::sentence),
        conflicts_when_cut: it.conflicts_when_cut,
        lost_when_cut: it.lost_when_cut,
        at_first: class_before_fallback(scenario)?.filter(|first| first.class != it.class),
    })
}

/// Measures a semi-synchronous primary as if it never fell back to asynchronous replication.
fn class_before_fallback(scenario: &Scenario) -> Result<Option<ClassBeforeFallback>, Failure> {
    let mut patient = scenario.clone();
    let System::Backup(config) = &mut patient.system else { return Ok(None) };
    let Some(timeout) = config.semi_sync_timeout.take() else { return Ok(None) };
    match measure(&patient) {
        // Its backups are so slow that it can't respond to any client without falling back.
        Err(Failure::Input(_)) => Ok(None),
        found => Ok(Some(ClassBeforeFallback { class: found?.class, for_ms: ms(timeout) })),
    }
}

/// Prints that a single-node database has no class. That is a valid result, not a user error.
fn print_no_class(id: &str, is_json: bool) -> Result<bool, Failure> {
    let (mut out, why) = (output::stdout(), PacelcError::OneNode.to_string());
    if is_json {
        writeln!(out, "{}", serde_json::json!({ "scenario": id, "class": null, "no_class": why }))?;
    } else {
        writeln!(out, "{id}: no class\n  {why}")?;
    }
    out.flush()?;
    Ok(true)
}

/// A simulated duration in milliseconds.
pub(super) fn ms(length: SimDuration) -> f64 {
    length.0 as f64 / 1_000.0
}

/// Runs the PACELC measurement synchronously. The future never actually waits, so one poll completes it.
pub(super) fn measure(scenario: &Scenario) -> Result<PacelcMeasurement, Failure> {
    let mut progress = ProgressReporter::new(experiment_count(scenario.world.nodes), "measuring");
    let measuring =
        pin!(measure_pacelc_with_progress(scenario, async || !interrupt::is_requested(), |done| progress.set(done)));
    let found = match measuring.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(found) => found,
        Poll::Pending => unreachable!("it never waits"),
    };
    found.map_err(|error| match error {
        PacelcError::Stopped if interrupt::is_requested() => Failure::Interrupted,
        PacelcError::Stopped => Failure::Input(format!(
            "error: {} can't be measured: one of the experiments reached a limit\n  \
             = use fewer nodes or longer intervals, and leave out `[limits]`",
            scenario.id
        )),
        other => Failure::Input(format!("error: {} has no class: {other}", scenario.id)),
    })
}

/// Prints a PACELC report as text.
fn write(out: &mut impl Write, it: &PacelcReport<'_>) -> std::io::Result<()> {
    let store = it.store.as_ref().map_or(String::new(), |store| format!(", store {store}"));
    writeln!(out, "{}{store}: {}", it.scenario, it.class)?;
    if !it.rules_switched_off.is_empty() {
        writeln!(out, "  RULES SWITCHED OFF: {}", it.rules_switched_off.join(", "))?;
    }
    if let Some(ClassBeforeFallback { class, for_ms }) = it.at_first {
        writeln!(
            out,
            "  at first   {class}: a write waits {for_ms} ms for its replicas, and then continues without them"
        )?;
    }
    let verb = match it.class.when_cut {
        OnPartition::Refuse => "rejects",
        OnPartition::Answer => "serves",
    };
    let (refused, asked) = (it.refused_when_cut, it.asked_when_cut);
    writeln!(
        out,
        "  partition  {verb}: {refused} of {asked} requests were not answered, with each node in turn in a minority"
    )?;
    let (conflicts, lost) = (it.conflicts_when_cut, it.lost_when_cut);
    writeln!(out, "             keys changed on both sides: {conflicts}; acknowledged writes lost: {lost}")?;
    let verb = match it.class.otherwise {
        Otherwise::Wait => "waits",
        Otherwise::BeFast => "is fast",
    };
    let (stale, reads) = (it.stale_reads, it.reads);
    writeln!(out, "  otherwise  {verb}: {stale} of {reads} reads missed an acknowledged write")?;
    match it.anomaly {
        Some(seen) => writeln!(out, "             {seen}")?,
        None => writeln!(out, "             the history is linearizable")?,
    }
    writeln!(
        out,
        "  a write takes {} ms and a read {} ms: medians, with a client beside every node",
        it.write_ms, it.read_ms
    )
}
