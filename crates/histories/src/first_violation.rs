//! Establishes what a violation of linearizability says about the history before it. When a search runs out of steps,
//! the checker reports a later violation instead, and a failed operation is only wrong because of some other response.

use netsplit_check::{Observed, Undecided, Verdict, Violation};

use super::order::reordered;

/// The earliest violation that could be found.
pub(super) struct FirstViolation {
    pub(super) violation: Violation,
    /// Whether the search ran out of steps on the events before it.
    pub(super) may_be_late: bool,
}

/// Checks the history before a violation, and names the response that depended on a failed operation.
pub(super) fn establish(
    observed: &Observed,
    mut violation: Violation,
    check: impl Fn(&Observed) -> Verdict,
) -> FirstViolation {
    let may_be_late = loop {
        match check(&observed.prefix(violation.event)) {
            Verdict::Violated(earlier) => violation = earlier,
            other => break matches!(other, Verdict::Undecided(Undecided::Budget(_))),
        }
    };
    if observed.ops()[violation.operation].has_failed()
        && let Verdict::Violated(response) = check(&with_early_failures(&observed.prefix(violation.event + 1)))
    {
        // Without a consistent past, the response may be wrong whatever failed.
        if may_be_late {
            violation.operation = response.operation;
        } else {
            violation.against.push(response.operation);
        }
    }
    FirstViolation { violation, may_be_late }
}

/// The history as it would be if each failure had been logged right after its invocation.
fn with_early_failures(observed: &Observed) -> Observed {
    let mut order: Vec<(usize, (usize, bool))> = observed.events().enumerate().collect();
    order.sort_by_key(
        |&(event, (op, _))| if observed.ops()[op].has_failed() { observed.ops()[op].invoked } else { event },
    );
    reordered(observed, order.into_iter().map(|(event, _)| event), |_, end| end.clone())
}
