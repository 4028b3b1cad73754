//! The linearizability verdict on the history up to the cursor. The history is checked once, incrementally, as far as
//! the cursor has ever been. It was linearizable until the first violation, so the verdict for every earlier moment is
//! known too.

use std::sync::Arc;

use netsplit_check::{
    Completion, Datum, LiveLinearizability, LiveRegisters, Model, Observed, OpRequest, Setup, Undecided, Verdict,
    completion_of, linearizable, request_of,
};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{Moment, OpId, RecordId, SimTime};
use netsplit_sim::sim::{Action, Outcome};

use super::describe_with_outcome;
use super::guarantees::{join_clauses, missing_guarantees_for};
use super::observed_reads::ObservedReads;
use crate::playback::Playback;
use crate::trace::checkpoints::thin_out;
use crate::trace::index::{KeyEventKind, OperationSpan, TraceIndex};
use crate::trace::prefix::RunPrefix;

/// Whether the client history is linearizable, and whether the system guarantees that it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinearizabilityReport {
    pub verdict: LinearizabilityResult,
    /// The number of operations that were checked.
    pub checked: usize,
    /// After a violation, the reasons why the current settings don't guarantee linearizability, each as a clause.
    pub missing_guarantees: Vec<&'static str>,
}

impl LinearizabilityReport {
    /// Whether the current settings guarantee linearizability. Only meaningful after a violation.
    #[must_use]
    pub fn is_guaranteed(&self) -> bool {
        self.missing_guarantees.is_empty()
    }

    /// Why the violation is allowed under the current settings. `None` if it breaks a guarantee.
    #[must_use]
    pub fn why_not_guaranteed(&self) -> Option<String> {
        (!self.is_guaranteed()).then(|| format!("These settings allow it: {}.", join_clauses(&self.missing_guarantees)))
    }
}

/// The result of checking a history for linearizability.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinearizabilityResult {
    /// There are no operations yet.
    NoOperations,
    /// Some sequential order of the operations, consistent with real time, explains every response.
    Linearizable,
    /// No valid order explains this operation's response.
    NotLinearizable(OffendingOperation),
    /// The checker cannot decide, for this reason.
    Undecided(String),
}

/// The operation whose response violates a consistency model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffendingOperation {
    pub op: OpId,
    /// The request and its response: "Bob reads x: 5".
    pub description: String,
    /// When the response arrived.
    pub at: SimTime,
}

/// Checks a run's client history for linearizability and stale reads as playback advances, keeping its state between
/// calls.
#[derive(Clone, Debug, Default)]
pub(super) struct IncrementalChecker {
    /// The run that has been checked.
    run: Option<RunIdentity>,
    /// The checker state at the furthest point checked.
    current: Option<CheckerState>,
    /// Earlier states, to resume from when the run branches.
    checkpoints: Vec<CheckerState>,
    /// What each read observed, as far as the history has been checked.
    pub(super) reads: ObservedReads,
}

/// What identifies a run: the same scenario, seed and commands give the same records.
#[derive(Clone, Debug)]
struct RunIdentity {
    scenario: Arc<Scenario>,
    seed: u32,
    commands: Vec<(Moment, Action)>,
}

/// The checkers' state at one position in the history. Clones share their data.
#[derive(Clone, Debug)]
struct CheckerState {
    /// How many invocations have been processed.
    operations_read: usize,
    /// How many of the trace index's key events have been processed.
    key_events_read: usize,
    /// How many invocations and completions have been processed in total.
    history_events: usize,
    /// The time of the last event that was read.
    at: SimTime,
    linearizability: LiveLinearizability,
    registers: LiveRegisters,
    /// The last record that was read.
    last_record: Option<RecordId>,
    /// The operation that the last record completed, if any.
    last_completed: Option<OpId>,
    first_violation: Option<FirstViolation>,
    /// The trace record from which the checker can no longer decide, and why.
    undecided: Option<(RecordId, Undecided)>,
}

/// Where the history first became non-linearizable.
#[derive(Clone, Copy, Debug)]
struct FirstViolation {
    record: RecordId,
    at: SimTime,
    op: OpId,
}

/// The number of invocations and completions between two saved copies of the checker's state.
const CHECKPOINT_INTERVAL: usize = 128;

/// What such a copy takes for each key, in bytes: the last chunks of the key's lists.
const CHECKPOINT_BYTES_PER_KEY: u64 = 16_384;

impl IncrementalChecker {
    /// Checks the history up to the playback position, discarding any state from another branch.
    pub(super) fn advance(&mut self, playback: &Playback) {
        let session = playback.session();
        let commands = session.active_branch().commands();
        self.rewind_to_common_prefix(&session.scenario_shared(), session.seed(), commands);
        let (trace_index, seen) = (playback.trace_index(), playback.records_at_cursor());
        let state = self.current.get_or_insert_with(|| CheckerState::new(session.scenario()));
        while state.step(session.scenario(), trace_index, seen) {
            if let Some(op_span) = state.last_completed.and_then(|op| trace_index.operation(op)) {
                self.reads.record(trace_index, &state.registers, op_span);
            }
            if state.history_events.is_multiple_of(CHECKPOINT_INTERVAL) {
                self.checkpoints.push(state.clone());
                let most = session.cluster().checkpoints_max(CHECKPOINT_BYTES_PER_KEY);
                thin_out(&mut self.checkpoints, most, |checkpoint| checkpoint.history_events as u64);
            }
        }
    }

    /// Discards the state from the first command that differs between the checked run and this one.
    fn rewind_to_common_prefix(&mut self, scenario: &Arc<Scenario>, seed: u32, commands: &[(Moment, Action)]) {
        let run = self.run.take().filter(|run| Arc::ptr_eq(&run.scenario, scenario) && run.seed == seed);
        let Some(mut run) = run else {
            (self.current, self.checkpoints) = (None, Vec::new());
            self.reads.truncate_after(None);
            self.run = Some(RunIdentity { scenario: scenario.clone(), seed, commands: commands.to_vec() });
            return;
        };
        let common = run.commands.iter().zip(commands).take_while(|(one, other)| one == other).count();
        let first =
            [run.commands.get(common), commands.get(common)].into_iter().flatten().map(|(moment, _)| moment.time).min();
        if let Some(first) = first {
            if self.current.as_ref().is_some_and(|state| state.at >= first) {
                self.checkpoints.truncate(self.checkpoints.partition_point(|checkpoint| checkpoint.at < first));
                self.current = self.checkpoints.last().cloned();
                self.reads.truncate_after(self.current.as_ref().and_then(|state| state.last_record));
            }
            run.commands = commands.to_vec();
        }
        self.run = Some(run);
    }

    /// The register checker's state at the end of the run prefix `seen`, with what each read observed.
    pub(super) fn registers_at(&self, seen: &RunPrefix<'_>) -> LiveRegisters {
        let is_before = |state: &&CheckerState| state.last_record.is_none_or(|last| seen.contains(last));
        let near = self.current.iter().chain(self.checkpoints.iter().rev()).find(is_before);
        let mut state = near.cloned().unwrap_or_else(|| CheckerState::new(seen.scenario));
        while state.step(seen.scenario, seen.trace_index, seen.record_count) {}
        state.registers
    }

    /// The linearizability verdict on the run prefix `seen`.
    pub(super) fn report_at(&self, seen: &RunPrefix<'_>) -> LinearizabilityReport {
        let checked = seen.operations().len();
        let state = self.current.as_ref();
        let wrong = state.and_then(|state| state.first_violation).filter(|wrong| seen.contains(wrong.record));
        let lost = state.and_then(|state| state.undecided).filter(|(record, _)| seen.contains(*record));
        let word = match (wrong, lost) {
            (Some(FirstViolation { op, at, .. }), _) => {
                let text = seen
                    .trace_index
                    .operation(op)
                    .map(|op_span| describe_with_outcome(seen, op_span))
                    .unwrap_or_default();
                LinearizabilityResult::NotLinearizable(OffendingOperation { op, description: text, at })
            }
            (None, Some((_, why))) => LinearizabilityResult::Undecided(why.to_string()),
            (None, None) if checked == 0 => LinearizabilityResult::NoOperations,
            (None, None) => LinearizabilityResult::Linearizable,
        };
        let key = match &word {
            LinearizabilityResult::NotLinearizable(offender) => {
                seen.trace_index.operation(offender.op).map(|op_span| &op_span.operation.key)
            }
            _ => None,
        };
        let lacks = key.map(|key| missing_guarantees_for(seen, key)).unwrap_or_default();
        LinearizabilityReport { verdict: word, checked, missing_guarantees: lacks }
    }
}

impl CheckerState {
    /// Checkers for the scenario that haven't read any of the history yet.
    fn new(scenario: &Scenario) -> Self {
        let (live, registers) =
            (LiveLinearizability::new(checker_setup(scenario)), LiveRegisters::new(checker_setup(scenario)));
        Self {
            operations_read: 0,
            key_events_read: 0,
            history_events: 0,
            at: SimTime::ZERO,
            linearizability: live,
            registers,
            last_record: None,
            last_completed: None,
            first_violation: None,
            undecided: None,
        }
    }

    /// Feeds the checkers the next invocation or completion within the first `seen` trace records. Returns whether
    /// there was one.
    fn step(&mut self, scenario: &Scenario, trace_index: &TraceIndex, seen: u64) -> bool {
        let begun = trace_index.operations().get(self.operations_read).filter(|op_span| op_span.record.0 < seen);
        // After going back, the same run may be known less far than it was read. Then it has nothing new.
        let key_events = trace_index.key_events().get(self.key_events_read..).unwrap_or_default();
        let passed =
            key_events.iter().take_while(|event| !matches!(event.kind, KeyEventKind::OperationEnded { .. })).count();
        let ended = key_events.get(passed).filter(|event| event.when.record.0 < seen);
        match (begun, ended) {
            (Some(op_span), event) if event.is_none_or(|event| op_span.record < event.when.record) => {
                self.record_invocation(op_span)
            }
            (_, Some(event)) => {
                self.key_events_read += passed + 1;
                if let KeyEventKind::OperationEnded { op, outcome, .. } = &event.kind
                    && let Some(op_span) = trace_index.operation(*op)
                {
                    self.record_completion(
                        op_span,
                        checker_outcome(scenario, op_span, Some(outcome)),
                        (event.when.record, event.when.at),
                    );
                }
            }
            (None | Some(_), None) => return false,
        }
        self.history_events += 1;
        true
    }

    /// Feeds an operation's invocation to the linearizability and register checkers.
    fn record_invocation(&mut self, op_span: &OperationSpan) {
        self.operations_read += 1;
        self.at = op_span.invoked_at;
        (self.last_record, self.last_completed) = (Some(op_span.record), None);
        let (session, key, ask) = checker_request(op_span);
        self.registers.invoke(session, key.clone(), ask.clone());
        self.linearizability.invoke(session, key, ask);
    }

    /// Feeds an operation's completion to both checkers, and notes the first violation or undecided verdict.
    fn record_completion(&mut self, op_span: &OperationSpan, end: Completion, (record, at): (RecordId, SimTime)) {
        (self.at, self.last_record, self.last_completed) = (at, Some(record), Some(op_span.op));
        // Operations are numbered from 1 as they are invoked.
        self.registers.complete(op_span.op.0 as usize - 1, end.clone());
        self.linearizability.complete(op_span.op.0 as usize - 1, end);
        match self.linearizability.verdict() {
            Verdict::Violated(violation) if self.first_violation.is_none() => {
                self.first_violation = Some(FirstViolation { record, at, op: OpId(violation.operation as u32 + 1) });
            }
            Verdict::Undecided(why) if self.undecided.is_none() => self.undecided = Some((record, why)),
            Verdict::Satisfied(()) | Verdict::Violated(_) | Verdict::Undecided(_) => {}
        }
    }
}

/// A linearization of all operations before the cursor, if there is one.
pub(super) fn find_linearization(seen: &RunPrefix<'_>) -> Option<Vec<OpId>> {
    let bars = seen.operations();
    match linearizable(&checker_history(seen, &bars.iter().collect::<Vec<_>>()), &checker_setup(seen.scenario)) {
        Verdict::Satisfied(order) => Some(order.into_iter().map(|at| bars[at].op).collect()),
        Verdict::Violated(_) | Verdict::Undecided(_) => None,
    }
}

/// A run's history that isn't linearizable, in the form that the checkers take.
pub struct ViolatingHistory {
    pub observed: Observed,
    pub setup: Setup,
    /// The index of the operation whose response can't be explained.
    pub operation: usize,
    /// The name of each operation's client.
    pub clients: Vec<String>,
}

impl ViolatingHistory {
    /// The history before the cursor, unless it is linearizable or undecided.
    #[must_use]
    pub fn at_cursor(playback: &Playback) -> Option<Self> {
        let seen = RunPrefix::at_cursor(playback);
        let bars: Vec<&OperationSpan> = seen.operations().iter().collect();
        let (observed, setup) = (checker_history(&seen, &bars), checker_setup(seen.scenario));
        let operation = linearizable(&observed, &setup).violation()?.operation;
        let clients = bars.iter().map(|bar| seen.names().client(bar.client)).collect();
        Some(Self { observed, setup, operation, clients })
    }
}

/// An operation's session, key and request, in the form that the checkers take.
fn checker_request(op_span: &OperationSpan) -> (u64, Option<Arc<str>>, OpRequest) {
    (u64::from(op_span.client.0), Some(op_span.operation.key.name().clone()), request_of(&op_span.operation.update))
}

/// An operation's outcome, in the form that the checkers take. Reads of a collaborative text count as unknown, because
/// the text is typed at the nodes rather than written by clients.
fn checker_outcome(scenario: &Scenario, op_span: &OperationSpan, outcome: Option<&Outcome>) -> Completion {
    let is_text = || scenario.system.has_text_at(&op_span.operation.key);
    if op_span.operation.update.is_read() && is_text() {
        Completion::Unknown
    } else {
        completion_of(&op_span.operation.update, outcome)
    }
}

/// The history of the operations `bars` within the run prefix `seen`, in the form that the checkers take. The
/// operations are in the order of their invocation.
pub(super) fn checker_history(seen: &RunPrefix<'_>, bars: &[&OperationSpan]) -> Observed {
    let mut events: Vec<(RecordId, usize, Option<SimTime>)> = Vec::with_capacity(2 * bars.len());
    for (at, op_span) in bars.iter().enumerate() {
        events.push((op_span.record, at, None));
        let ended = op_span.ended.as_ref().map(|(point, _)| *point).filter(|point| seen.contains(point.record));
        events.extend(ended.map(|point| (point.record, at, Some(point.at))));
    }
    netsplit_sim::base::sort(&mut events);
    let mut observed = Observed::new();
    for (_, at, ended) in events {
        let op_span = &bars[at];
        observed.set_time(Some(ended.unwrap_or(op_span.invoked_at)));
        if ended.is_some() {
            observed.complete(
                at,
                checker_outcome(seen.scenario, op_span, op_span.ended.as_ref().map(|(_, outcome)| outcome)),
            );
        } else {
            let (session, key, ask) = checker_request(op_span);
            observed.invoke(session, key, ask);
        }
    }
    observed
}

/// How the histories of a scenario's runs are checked: initial data and budget.
pub(super) fn checker_setup(scenario: &Scenario) -> Setup {
    let mut setup = Setup::new(Model::Any);
    setup.data = scenario.world.data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
    setup.budget = LiveLinearizability::BUDGET;
    setup
}
