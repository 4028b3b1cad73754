//! The measurements at the cursor, as numbers and text: the checkers' verdicts, availability, unknown outcomes, lost
//! writes and violated invariants, and request costs. This module defines what each number means, but not how it looks.
//!
//! Readings only cover the trace records before the cursor. The trace index extends further, but none of that is shown.

mod availability;
mod costs;
mod duration_stats;
mod guarantees;
mod headline;
mod incidents;
mod linearizability;
mod observed_reads;
mod other_consistency_levels;
mod register_grades;
mod replicas;
mod traffic;
mod violations;
mod window;

pub use availability::{AvailabilityReport, OutcomeCounts, PendingOperation, UnresolvedOperations};
pub use costs::{CostMetric, CostReport, CostSamples, ReadStaleness, RequestCosts, compare_with_tolerance};
pub use duration_stats::DurationStats;
pub(crate) use guarantees::RETRIES_COUNT_TWICE;
pub use headline::{Headline, HeadlineSeverity};
pub use incidents::{DirtyRead, RunIncidents};
pub use linearizability::{LinearizabilityReport, LinearizabilityResult, OffendingOperation, ViolatingHistory};
pub use observed_reads::MissedWrites;
pub use other_consistency_levels::{Grade, Grades};
pub use traffic::{Leaders, TrafficRate};
pub use violations::{ViolatedInvariant, Violations};

use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::{OpId, SimDuration, SimTime};
use netsplit_sim::sim::Outcome;

use crate::facts::ReplicaConvergence;
use crate::panels::scoreboard::writes_at_risk;
use crate::playback::Playback;
use crate::stage::client_cards::is_still_served;
use crate::text::describe::{describe_operation, describe_outcome, short_outcome};
use crate::trace::counter_reads::stale_counter_reads;
use crate::trace::index::OperationSpan;
use crate::trace::lost::{self, ReadCoverage};
use crate::trace::prefix::RunPrefix;
use linearizability::IncrementalChecker;

/// How long an operation can go without a response before it counts as unanswered. Also the length of the sliding
/// window for rates.
pub const MEASUREMENT_WINDOW: SimDuration = SimDuration::from_secs(1);

/// All measurements and verdicts for a run at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Readings {
    pub now: SimTime,
    /// The worst that has happened so far, in a sentence.
    pub headline: Headline,
    /// The linearizability verdict on the client history.
    pub consistency: LinearizabilityReport,
    /// The reads that missed an acknowledged write.
    pub stale_reads: Vec<OpId>,
    /// How many writes the newest primary lacks, or some node has given up on, while another still serves them. They don't
    /// count as lost yet.
    pub writes_at_risk: usize,
    /// Whether any read could have revealed a problem.
    pub read_coverage: ReadCoverage,
    /// How many operations got a response in time.
    pub availability: AvailabilityReport,
    /// Operations that are pending, or whose outcome is unknown.
    pub unresolved: UnresolvedOperations,
    /// The lost writes and violated invariants.
    pub violations: Violations,
    /// How far the replicas agree, in a leaderless cluster.
    pub convergence: Option<ReplicaConvergence>,
    /// The current leaders, and how often they changed.
    pub leaders: Leaders,
    /// The number of log entries that fewer than a majority have on disk.
    pub under_replicated: u64,
    /// What was sent over the links in the last second.
    pub traffic: TrafficRate,
}

impl Readings {
    /// Whether any client has invoked an operation.
    #[must_use]
    pub fn has_operations(&self) -> bool {
        self.consistency.verdict != LinearizabilityResult::NoOperations
    }

    /// Whether an acknowledged write was lost or undone.
    #[must_use]
    pub fn has_lost_writes(&self) -> bool {
        !self.violations.lost_writes.is_empty()
            || self.convergence.as_ref().is_some_and(|replicas| !replicas.lost_writes.is_empty())
    }
}

/// Computes a run's measurements and consistency verdicts (`Readings`). It caches checker state, so that seeking back
/// and forth doesn't repeat the search.
#[derive(Clone, Debug, Default)]
pub struct ReadingsTracker {
    checker: IncrementalChecker,
    grade_cache: other_consistency_levels::GradeCache,
    cost_tracker: costs::CostTracker,
}

impl ReadingsTracker {
    /// The run's measurements and consistency verdicts at the playback position.
    pub fn at_cursor(&mut self, playback: &Playback) -> Readings {
        self.checker.advance(playback);
        let run = RunPrefix::at_cursor(playback);
        let report = self.checker.report_at(&run);
        let mut promises = violations::collect_violations(&run, playback, &report);
        let mut replicas = replicas::measure_convergence(&run);
        let mut still_served = 0;
        for lost in replicas.iter_mut().map(|it| &mut it.lost_writes).chain([&mut promises.lost_writes]) {
            still_served += lost.len();
            lost.retain(|it| !run.trace_index.operation(it.op).is_some_and(|write| is_still_served(playback, write)));
            still_served -= lost.len();
        }
        let writes_at_risk = still_served + writes_at_risk(playback);
        let untold = availability::unresolved_operations(&run);
        let leaders = traffic::current_leaders(&run);
        let by_rule = replicas.iter().flat_map(|replicas| &replicas.lost_writes);
        let readers = lost::find_read_coverage(&run, promises.lost_writes.iter().chain(by_rule));
        let register_reads = self.checker.reads.before(run.record_count).iter();
        let mut stale_reads: Vec<OpId> = register_reads.filter_map(|read| read.missed.map(|_| read.op)).collect();
        stale_reads.extend(stale_counter_reads(
            run.trace_index,
            run.scenario,
            &manual_key(run.scenario),
            run.record_count,
        ));
        let parts = headline::HeadlineInput {
            consistency: &report,
            violations: &promises,
            convergence: replicas.as_ref(),
            unresolved: &untold,
            leaders: &leaders,
            stale_reads: &stale_reads,
            has_writes_at_risk: writes_at_risk > 0,
        };
        Readings {
            now: run.now,
            headline: headline::choose_headline(&run, &parts),
            stale_reads,
            writes_at_risk,
            read_coverage: readers,
            availability: availability::measure_availability(&run),
            unresolved: untold,
            convergence: replicas,
            leaders,
            under_replicated: traffic::count_under_replicated(&run),
            traffic: traffic::measure_traffic(&run),
            consistency: report,
            violations: promises,
        }
    }

    /// The latency, staleness and failure rates of the client requests before the playback position.
    pub fn costs(&mut self, playback: &Playback) -> CostReport {
        self.checker.advance(playback);
        self.cost_tracker.report(&RunPrefix::at_cursor(playback), &self.checker.reads)
    }

    /// Checks the history before the playback position against consistency models other than linearizability. An
    /// unchanged history isn't checked again.
    pub fn grades(&mut self, playback: &Playback) -> Grades {
        self.checker.advance(playback);
        let run = RunPrefix::at_cursor(playback);
        self.grade_cache.grades(&run, &self.checker.report_at(&run), &self.checker.registers_at(&run))
    }

    /// The last `latest` operations of a linearization of the history before the cursor, in order. `None` if there is
    /// no linearization.
    #[must_use]
    pub fn linearization(&self, playback: &Playback, latest: usize) -> Option<Vec<(OpId, String)>> {
        let run = RunPrefix::at_cursor(playback);
        let order = linearizability::find_linearization(&run)?;
        let skipped = order.len().saturating_sub(latest);
        Some(
            order
                .into_iter()
                .skip(skipped)
                .filter_map(|op| Some((op, describe_with_outcome(&run, run.trace_index.operation(op)?))))
                .collect(),
        )
    }
}

/// An operation with its client and its outcome: "Bob reads x: 5".
fn describe_with_outcome(run: &RunPrefix<'_>, op_span: &OperationSpan) -> String {
    let whose = format!("{} {}", run.names().client(op_span.client), describe_operation(&op_span.operation));
    match op_span.ended.as_ref().filter(|(point, _)| run.contains(point.record)) {
        // The request already says that it is a read.
        Some((_, end @ Outcome::Ok { .. })) if op_span.operation.update.is_read() => {
            format!("{whose}: {}", short_outcome(&op_span.operation, end))
        }
        Some((_, end)) => format!("{whose}: {}", describe_outcome(&op_span.operation, end)),
        None => format!("{whose}: no response yet"),
    }
}

impl<'a> RunPrefix<'a> {
    /// The part of the run up to the current playback position.
    fn at_cursor(playback: &'a Playback) -> Self {
        let session = playback.session();
        let now = session.now();
        let planned = session.scenario().world.schedule.iter().filter(|(at, _)| *at <= now.time).map(|(_, it)| it);
        let given =
            session.active_branch().commands().iter().filter(|(at, _)| *at <= now).filter_map(|(_, it)| it.command());
        Self {
            cluster: session.cluster(),
            trace_index: playback.trace_index(),
            scenario: session.scenario(),
            record_count: playback.records_at_cursor(),
            now: now.time,
            has_clock_skew: planned.chain(given).any(guarantees::skews_clock),
        }
    }
}
