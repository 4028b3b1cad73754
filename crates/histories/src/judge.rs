//! Runs a checker and collects what it finds besides the verdict: a valid order, statistics or a bad pattern.

use std::collections::BTreeMap;

use netsplit_check::{
    BadPattern, CausalLevel, Consistency, CounterRead, LossDoubt, Observed, Setup, Undecided, Verdict, audit_writes,
    causality, counter_bounds, linearizable, sequential, set_full, staleness,
};

use super::first_violation::{self, FirstViolation};
use super::model::CheckedModel;
use super::shorten::{name_counts, name_members};

/// The result of a checker.
pub(super) struct CheckerResult {
    /// If satisfied, carries a valid order of the operations, for the checkers that produce one.
    pub(super) verdict: Verdict<Option<Vec<usize>>>,
    /// Counts and durations, by name.
    pub(super) stats: Vec<(&'static str, u64)>,
    /// The bad pattern of a history that is not causally consistent.
    pub(super) pattern: Option<BadPattern>,
    /// A description of the violation, to use instead of the model's default text.
    pub(super) violation_text: Option<&'static str>,
    /// Why the history can't show whether a write was lost.
    pub(super) doubt: Option<LossDoubt>,
    /// Whether the search for a linearization ran out of steps before the violation.
    pub(super) may_have_earlier_violation: bool,
    /// What else the checker has to say.
    pub(super) notes: Vec<String>,
}

impl CheckerResult {
    /// A result with only a verdict, and no valid order, statistics or bad pattern.
    fn from_verdict(verdict: Verdict) -> Self {
        Self::with_stats(verdict, Vec::new())
    }

    /// A result with a verdict and named statistics (`figures`), but no valid order.
    fn with_stats(verdict: Verdict, figures: Vec<(&'static str, u64)>) -> Self {
        Self {
            verdict: verdict.map(|()| None),
            stats: figures,
            pattern: None,
            violation_text: None,
            doubt: None,
            may_have_earlier_violation: false,
            notes: Vec::new(),
        }
    }

    /// The result for a model about real time, and a history without times.
    pub(super) fn without_times() -> Self {
        Self::from_verdict(Verdict::Undecided(Undecided::NoTimes))
    }

    /// The verdict in one word.
    pub(super) const fn verdict_name(&self) -> &'static str {
        match self.verdict {
            Verdict::Satisfied(_) => "satisfied",
            Verdict::Violated(_) => "violated",
            Verdict::Undecided(_) => "undecided",
        }
    }

    /// Whether both results are satisfied, both violated or both undecided.
    pub(super) fn agrees_with(&self, other: &Self) -> bool {
        std::mem::discriminant(&self.verdict) == std::mem::discriminant(&other.verdict)
    }

    /// A result whose verdict, if satisfied, carries an order of the operations that explains the history.
    fn with_order(verdict: Verdict<Vec<usize>>) -> Self {
        Self { verdict: verdict.map(Some), ..Self::from_verdict(Verdict::Satisfied(())) }
    }
}

/// Runs the checker of a model. If that searches for a linearization, also finds out whether its violation is the first.
pub(super) fn judge(model: CheckedModel, observed: &Observed, setup: &Setup) -> CheckerResult {
    let result = run_checker(model, observed, setup);
    let Some(found) = result.verdict.violation().filter(|_| model.searches_for_linearization()) else { return result };
    let check = |history: &Observed| run_checker(model, history, setup).verdict.without_witness();
    let FirstViolation { violation, may_be_late } = first_violation::establish(observed, found.clone(), check);
    CheckerResult { verdict: Verdict::Violated(violation), may_have_earlier_violation: may_be_late, ..result }
}

/// Runs the checker of a model.
pub(super) fn run_checker(model: CheckedModel, observed: &Observed, setup: &Setup) -> CheckerResult {
    if observed.ops().is_empty() {
        return CheckerResult::from_verdict(Verdict::Undecided(Undecided::NoOperations));
    }
    let promise = match model {
        CheckedModel::Object(_) => Consistency::Linearizable,
        CheckedModel::Consistency(promise) => promise,
        CheckedModel::Staleness => return check_staleness(observed, setup),
    };
    match promise {
        Consistency::Linearizable => CheckerResult::with_order(linearizable(observed, setup)),
        Consistency::Sequential => CheckerResult::with_order(sequential(observed, setup)),
        Consistency::Causal => check_causal(observed, CausalLevel::Causal, setup),
        Consistency::CausalConvergence => check_causal(observed, CausalLevel::Convergent, setup),
        Consistency::CausalMemory => check_causal(observed, CausalLevel::Memory, setup),
        Consistency::AcknowledgedWrites => check_acknowledged_writes(observed, setup),
        Consistency::SetFull => check_set_full(observed, setup),
        Consistency::CounterBounds => check_counter_bounds(observed, setup),
        // The other checkers find nothing but a verdict.
        other => CheckerResult::from_verdict(other.check(observed, setup)),
    }
}

/// Checks a history for causal consistency at `level`, and keeps the bad pattern that violates it, if any.
fn check_causal(observed: &Observed, level: CausalLevel, setup: &Setup) -> CheckerResult {
    let found = causality(observed, level, setup);
    let pattern = found.broken.as_ref().map(|(pattern, _)| *pattern);
    CheckerResult { pattern, ..CheckerResult::from_verdict(found.verdict(observed)) }
}

/// Checks a history for lost writes, and counts those whose loss would have left no trace.
fn check_acknowledged_writes(observed: &Observed, setup: &Setup) -> CheckerResult {
    let audit = audit_writes(observed, setup, None);
    // A test in which no write succeeded has shown nothing.
    let is_empty = audit.doubt == Some(LossDoubt::NoWrites);
    let verdict = if is_empty { Verdict::Undecided(Undecided::NoOperations) } else { audit.found.verdict() };
    let counts =
        [("acknowledged", audit.acknowledged), ("lost", audit.found.lost.len()), ("overwritten", audit.overwritten)];
    let caveat = "a write that was lost and then overwritten can leave no trace; to show every loss, add unique elements to a set";
    let caveat = (audit.overwritten > 0 && !verdict.is_violated()).then(|| caveat.to_owned());
    CheckerResult {
        doubt: audit.doubt.filter(|_| !verdict.is_violated()),
        notes: caveat.into_iter().chain(losses_by_key(observed, &audit.found.lost)).collect(),
        ..CheckerResult::with_stats(verdict, counts.map(|(name, count)| (name, count as u64)).to_vec())
    }
}

/// A note on how many of the `lost` writes each key has, if the history has several keys.
fn losses_by_key(observed: &Observed, lost: &[usize]) -> Option<String> {
    let ops = observed.ops();
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for at in lost {
        *counts.entry(ops[*at].key.as_deref()?).or_default() += 1;
    }
    let has_several_keys = ops.iter().any(|op| op.key != ops[0].key);
    (has_several_keys && !counts.is_empty()).then(|| format!("lost writes by key: {}", name_counts(&counts)))
}

/// Checks a history for stale reads, and collects how many there were and how far behind.
fn check_staleness(observed: &Observed, setup: &Setup) -> CheckerResult {
    let found = staleness(observed, setup);
    let mut figures = vec![
        ("reads", found.reads as u64),
        ("stale", found.stale.len() as u64),
        ("from_nowhere", found.from_nowhere.len() as u64),
        ("versions_behind_max", found.versions_max() as u64),
    ];
    figures.extend(found.behind_max().map(|length| ("behind_max_us", length.0)));
    let no = found.stale.is_empty().then_some("a read returned what nobody had written");
    CheckerResult { violation_text: no, ..CheckerResult::with_stats(found.verdict(observed), figures) }
}

/// Runs Jepsen's set-full check, and counts the set's stable, stale, lost, unread, duplicated and unexpected elements.
fn check_set_full(observed: &Observed, setup: &Setup) -> CheckerResult {
    let found = set_full(observed, setup);
    let mut figures = vec![
        ("stable", found.stable.len() as u64),
        ("stale", found.stale().count() as u64),
        ("lost", found.lost.len() as u64),
        ("never_read", found.never_read.len() as u64),
        ("duplicated", found.duplicated.len() as u64),
        ("unexpected", found.unexpected.len() as u64),
    ];
    figures.extend(found.latencies().last().map(|length| ("stable_latency_max_us", length.0)));
    let no = match (found.lost.is_empty(), found.unexpected.is_empty()) {
        (false, _) => None,
        (true, false) => Some("an element was read that nobody had added"),
        (true, true) => Some("an element was read twice"),
    };
    let named = [
        ("lost", name_members(found.lost.iter().map(|outcome| &outcome.member))),
        ("read twice", name_members(found.duplicated.keys())),
        ("never added", name_members(found.unexpected.keys())),
    ];
    let notes =
        named.iter().filter(|(_, names)| !names.is_empty()).map(|(what, names)| format!("{what}: {names}")).collect();
    CheckerResult { violation_text: no, notes, ..CheckerResult::with_stats(found.verdict(observed), figures) }
}

/// Checks that each counter read lies within the bounds that the additions allow, and counts those that don't.
fn check_counter_bounds(observed: &Observed, setup: &Setup) -> CheckerResult {
    let found = counter_bounds(observed, setup);
    let wrong = found.reads().filter(|read: &&CounterRead| !read.is_within()).count();
    let figures = vec![("reads", found.reads().count() as u64), ("out_of_bounds", wrong as u64)];
    CheckerResult::with_stats(found.verdict(), figures)
}
