//! What went wrong for a run's clients. The summary leads with it, because all invariants can hold while writes are lost.

use std::collections::BTreeMap;
use std::fmt;

use netsplit_check::{History, error_keyword};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::LockOp;
use netsplit_sim::sim::Outcome;
use netsplit_view::panels::readings::{CostReport, RunIncidents};
use serde::Serialize;

use super::text::format_seconds;

/// The most incidents of one kind that the text names. The JSON has all.
const SHOWN_MAX: usize = 5;

/// The problems of a run. They don't affect the exit code: many scenarios exist to show them.
#[derive(Debug, Serialize)]
pub(super) struct Problems {
    lost_writes: Vec<Incident>,
    acknowledged_writes: usize,
    dirty_reads: Vec<Incident>,
    stale_reads: usize,
    /// How many operations failed for each reason, named as in histories.
    failures: BTreeMap<&'static str, usize>,
    unknown_outcomes: usize,
    stopped_nodes: Vec<Incident>,
}

/// One thing that went wrong in a run, such as a lost write: its simulated time and a description.
#[derive(Debug, Serialize)]
struct Incident {
    time_us: u64,
    text: String,
}

impl Problems {
    /// Collects a run's lost writes, stale and dirty reads, failed requests, unknown outcomes and nodes that stopped
    /// themselves.
    pub(super) fn new(
        scenario: &Scenario,
        cluster: &dyn AnyWorld,
        end: SimTime,
        history: &History,
        costs: &CostReport,
    ) -> Self {
        let found = RunIncidents::find(scenario, cluster, end);
        let incident = |at: SimTime, text: String| Incident { time_us: at.0, text };
        let lost = found
            .lost_writes
            .iter()
            .map(|it| incident(it.at, format!("{}. {}", it.description, it.kind.explanation())));
        let stopped = found.self_stops.iter().map(|(node, at)| {
            incident(*at, format!("{node} stopped itself, because its clock was too far from the others'"))
        });
        let mut problems = Self {
            lost_writes: lost.collect(),
            acknowledged_writes: 0,
            stale_reads: costs.overall.staleness.lag.count + found.stale_counter_reads.len(),
            failures: BTreeMap::new(),
            unknown_outcomes: 0,
            stopped_nodes: stopped.collect(),
            dirty_reads: found.dirty_reads.into_iter().map(|read| incident(read.at, read.description)).collect(),
        };
        for op in history.operations() {
            let update = &op.operation.update;
            match &op.end {
                Some((_, Outcome::Ok { swapped, .. })) => {
                    let is_write = update.lock().map_or(!update.is_read(), |lock| matches!(lock, LockOp::Save(_)));
                    problems.acknowledged_writes += usize::from(is_write && *swapped);
                }
                Some((_, Outcome::Failed(why))) => *problems.failures.entry(error_keyword(*why)).or_default() += 1,
                Some((_, Outcome::Unknown)) => problems.unknown_outcomes += 1,
                None => {}
            }
        }
        problems
    }
}

/// A count with its noun: "1 stale read", "2 stale reads".
fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// The lines for the first of some incidents.
fn details(incidents: &[Incident]) -> Vec<String> {
    let shown = incidents.iter().take(SHOWN_MAX).map(|it| format!("  {}  {}", format_seconds(it.time_us), it.text));
    let more = incidents.len().saturating_sub(SHOWN_MAX);
    shown.chain((more > 0).then(|| format!("  ... and {more} more"))).collect()
}

impl fmt::Display for Problems {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut lines = Vec::new();
        if !self.lost_writes.is_empty() {
            lines.push(format!(
                "{} of {} lost",
                self.lost_writes.len(),
                counted(self.acknowledged_writes, "acknowledged write")
            ));
            lines.extend(details(&self.lost_writes));
        }
        if !self.dirty_reads.is_empty() {
            lines.push(counted(self.dirty_reads.len(), "dirty read"));
            lines.extend(details(&self.dirty_reads));
        }
        if self.stale_reads > 0 {
            lines.push(counted(self.stale_reads, "stale read"));
        }
        if !self.failures.is_empty() {
            let reasons: Vec<String> =
                self.failures.iter().map(|(reason, count)| format!("{count} {reason}")).collect();
            lines.push(format!(
                "{}: {}",
                counted(self.failures.values().sum(), "failed operation"),
                reasons.join(", ")
            ));
        }
        if self.unknown_outcomes > 0 {
            lines.push(format!("{} with an unknown outcome", counted(self.unknown_outcomes, "operation")));
        }
        if !self.stopped_nodes.is_empty() {
            lines.push(counted(self.stopped_nodes.len(), "node shutdown"));
            lines.extend(details(&self.stopped_nodes));
        }
        if lines.is_empty() {
            return writeln!(f, "\nproblems    no lost writes, dirty or stale reads, or failed operations");
        }
        writeln!(f, "\nproblems")?;
        lines.iter().try_for_each(|line| writeln!(f, "  {line}"))
    }
}
