//! Checks the client history against models other than linearizability: registers, causality, staleness, sets, counters
//! and convergence, whichever apply to the operations. Each gives a verdict, a sentence and, for a violation, the
//! operation that shows it. Registers are checked incrementally. The other checks reread the history each time, so they
//! only get its most recent part, and the page says so.

use netsplit_check::{
    CausalLevel, LiveRegisters, Observed, Setup, Undecided, Verdict, causality, convergence, counter_bounds,
    sequential, set_full,
};
use netsplit_sim::protocol::Update;

use super::describe_with_outcome;
use super::linearizability::{LinearizabilityReport, LinearizabilityResult, OffendingOperation, checker_setup};
use super::register_grades::RegisterGrader;
use super::window::HistoryWindow;
use crate::text::describe::round_to_ms;
use crate::trace::index::OperationSpan;
use crate::trace::prefix::RunPrefix;

/// The maximum number of search steps for one check.
const STEP_BUDGET: u64 = 200_000;
/// The longest history that is checked for sequential consistency. That search covers all keys at once, so a longer one
/// wouldn't fit in a frame.
const MAX_SEQUENTIAL_OPS: usize = 30;
/// The sentence for a history whose latest operations depend on too many earlier ones.
const TOO_MANY_DEPENDENCIES: &str = "The latest operations depend on too many earlier ones to check them all.";

/// The verdicts on a history under several consistency models.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grades {
    /// One verdict for each model that applies to the operations.
    pub all: Vec<Grade>,
    /// How many recent operations the non-incremental checks covered.
    pub recent_checked: usize,
    /// How many earlier operations were included because the recent ones depend on them.
    pub earlier_checked: usize,
    pub total_operations: usize,
}

/// The verdict on a history under one consistency model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    /// The name of the model.
    pub name: &'static str,
    /// Whether the model orders operations by real time, as linearizability does.
    pub is_real_time: bool,
    /// Whether the history satisfies the model. `None` if that is undecided.
    pub is_satisfied: Option<bool>,
    /// The verdict as a sentence.
    pub sentence: String,
    /// The operation that violates the model.
    pub offender: Option<OffendingOperation>,
}

/// The last history that was checked against the weaker consistency models, with its verdicts, so that it is not
/// checked again.
#[derive(Clone, Debug, Default)]
pub(super) struct GradeCache {
    last: Option<(Observed, Vec<Grade>)>,
}

impl GradeCache {
    /// The verdicts on the history so far under each consistency model that applies. `report` comes from the
    /// incremental checker, so linearizability isn't checked again here.
    pub(super) fn grades(
        &mut self,
        run: &RunPrefix<'_>,
        report: &LinearizabilityReport,
        registers: &LiveRegisters,
    ) -> Grades {
        let window = HistoryWindow::latest(run);
        let (earlier, operations) = (window.earlier_count, run.operations().len());
        let checked = window.operations.len() - earlier;
        let known = self.last.take().filter(|(known, _)| *known == window.history).map(|(_, all)| all);
        let rest = known.unwrap_or_else(|| grade_window(run, &window));
        let mut all = rest.clone();
        self.last = Some((window.history, rest));
        if is_register(run) {
            let followed = RegisterGrader { run, registers };
            all.splice(0..0, [grade_atomic(report), followed.grade_regular(), followed.grade_freshness()]);
        }
        Grades { all, recent_checked: checked, earlier_checked: earlier, total_operations: operations }
    }
}

/// The grade for atomic-register semantics, taken from the linearizability verdict.
fn grade_atomic(report: &LinearizabilityReport) -> Grade {
    let name = "Atomic register";
    let (is_good, sentence, offender) = match &report.verdict {
        LinearizabilityResult::NoOperations | LinearizabilityResult::Linearizable => {
            (Some(true), "Every response is linearizable.", None)
        }
        LinearizabilityResult::NotLinearizable(offender) => {
            (Some(false), "This response isn't linearizable.", Some(offender.clone()))
        }
        LinearizabilityResult::Undecided(why) => {
            return Grade { name, is_real_time: true, is_satisfied: None, sentence: format!("{why}."), offender: None };
        }
    };
    Grade { name, is_real_time: true, is_satisfied: is_good, sentence: sentence.to_owned(), offender }
}

/// Whether any operation so far has an update that matches the predicate `is`.
fn has_update(run: &RunPrefix<'_>, is: fn(&Update) -> bool) -> bool {
    run.operations().iter().any(|op_span| is(&op_span.operation.update))
}

/// Whether clients replace whole values. A shared counter is no register, even if a client writes back a total.
fn is_register(run: &RunPrefix<'_>) -> bool {
    run.scenario.counter.is_none()
        && has_update(run, |update| matches!(update, Update::Write(_) | Update::CompareAndSet { .. } | Update::Delete))
}

/// Runs the non-incremental consistency checks (sequential, causal, set, counter, convergence) on the recent history.
fn grade_window(run: &RunPrefix<'_>, window: &HistoryWindow<'_>) -> Vec<Grade> {
    let setup = Setup { budget: STEP_BUDGET, ..checker_setup(run.scenario) };
    let grader = WindowGrader { run, window, setup };
    let mut out = Vec::new();
    if is_register(run) {
        out.extend((run.operations().len() <= MAX_SEQUENTIAL_OPS).then(|| grader.grade_sequential()));
        out.push(grader.grade_causal());
    }
    if has_update(run, |update| matches!(update, Update::Include(_) | Update::Exclude(_))) {
        out.push(grader.grade_set());
    }
    if has_update(run, |update| matches!(update, Update::Add(_))) {
        out.push(grader.grade_counter());
    }
    if !out.is_empty() {
        out.push(grader.grade_convergence());
    }
    out
}

/// Grades the recent part of a history against consistency models.
struct WindowGrader<'a> {
    run: &'a RunPrefix<'a>,
    window: &'a HistoryWindow<'a>,
    setup: Setup,
}

impl WindowGrader<'_> {
    /// The operation at this index of the window, described as the cause of a violation.
    fn offender(&self, operation: usize) -> Option<OffendingOperation> {
        self.window.operations.get(operation).map(|op_span| offending_operation(self.run, op_span))
    }

    /// The displayed result for the consistency model `name`, with the sentence `good` if it is satisfied and `bad` if
    /// it is violated.
    fn grade(&self, name: &'static str, verdict: &Verdict, good: &str, bad: &str) -> Grade {
        let (is_good, sentence) = match verdict {
            _ if !self.window.is_complete => (None, TOO_MANY_DEPENDENCIES.to_owned()),
            Verdict::Satisfied(()) => (Some(true), good.to_owned()),
            Verdict::Violated(_) => (Some(false), bad.to_owned()),
            Verdict::Undecided(why) => (None, describe_undecided(*why)),
        };
        let offender = verdict
            .violation()
            .filter(|_| self.window.is_complete)
            .and_then(|violation| self.offender(violation.operation));
        Grade { name, is_real_time: false, is_satisfied: is_good, sentence, offender }
    }

    /// Checks the recent history for sequential consistency.
    fn grade_sequential(&self) -> Grade {
        let verdict = sequential(&self.window.history, &self.setup).without_witness();
        let good = "One order explains every response and respects each client's own order, ignoring real time.";
        let bad = "No order that respects each client's own order explains every response.";
        // The operation where the search got stuck isn't necessarily the wrong one.
        Grade { offender: None, ..self.grade("Sequential", &verdict, good, bad) }
    }

    /// Checks the recent history for causal consistency.
    fn grade_causal(&self) -> Grade {
        let found = causality(&self.window.history, CausalLevel::Causal, &self.setup);
        let bad = found.broken.as_ref().map_or("", |(pattern, _)| pattern.meaning());
        self.grade("Causal", &found.verdict(&self.window.history), "No client saw an effect without its cause.", bad)
    }

    /// Checks that elements added to a set stay in it.
    fn grade_set(&self) -> Grade {
        let found = set_full(&self.window.history, &self.setup);
        let verdict = found.verdict(&self.window.history);
        let (stable, lost, unread) = (found.stable.len(), found.lost.len(), found.never_read.len());
        let late = found.stale().filter_map(|element| element.latency).max();
        let late = late
            .map(|late| format!(" One was missing up to {} after it had been read.", round_to_ms(late)))
            .unwrap_or_default();
        let taken = if found.undecided == Some(Undecided::NotASet) {
            " Elements that a client removed aren't counted."
        } else {
            ""
        };
        let sentence = format!("Elements: {stable} stayed, {lost} lost, {unread} never read.{late}{taken}");
        let mut grade = self.grade("Elements stay", &verdict, &sentence, &sentence);
        if self.window.is_complete {
            grade.sentence = sentence;
        }
        grade
    }

    /// Checks that every counter read is within the possible bounds.
    fn grade_counter(&self) -> Grade {
        let found = counter_bounds(&self.window.history, &self.setup);
        let verdict = found.verdict();
        let wrong = verdict.violation().and_then(|it| found.reads().find(|read| read.op == it.operation));
        let bad = wrong.map_or_else(String::new, |read| {
            format!("It should be at least {} and at most {}.", read.lower, read.upper)
        });
        let good = "Each read is at least what was certainly added, and at most what may have been added.";
        self.grade("Counter bounds", &verdict, good, &bad)
    }

    /// Checks that all reads agree once a settling time has passed since the last write.
    fn grade_convergence(&self) -> Grade {
        let verdict = convergence(&self.window.history, &self.setup);
        let after = self.setup.settle;
        let good = format!("From {after} after the last write, all reads agree.");
        let bad = format!("It started {after} after the last write, and differs from another read.");
        self.grade("Converges", &verdict, &good, &bad)
    }
}

/// Describes an operation as the cause of a violation.
pub(super) fn offending_operation(run: &RunPrefix<'_>, op_span: &OperationSpan) -> OffendingOperation {
    let ended = op_span.ended.as_ref().map(|(point, _)| *point).filter(|point| run.contains(point.record));
    let at = ended.map_or(op_span.invoked_at, |point| point.at);
    OffendingOperation { op: op_span.op, description: describe_with_outcome(run, op_span), at }
}

/// Why a verdict is undecided, as a sentence.
pub(super) fn describe_undecided(why: Undecided) -> String {
    let text = why.to_string();
    let mut letters = text.chars();
    let first: String = letters.next().into_iter().flat_map(char::to_uppercase).collect();
    format!("{first}{}.", letters.as_str())
}
