//! The texts of the panel's buttons.

use netsplit_session::lesson::Step;

use super::state::Phase;

/// The label of the button that leads to a step.
pub(super) fn leads_to(step: &Step) -> &'static str {
    step.kind.word().way().leads_to
}

/// Why a step cannot be left yet.
pub(super) fn why_not(step: &Step, phase: &Phase) -> &'static str {
    match phase {
        Phase::Walking => "One moment: preparing the run.",
        Phase::Failed(_) => "This step cannot be shown.",
        Phase::Ready | Phase::Running | Phase::Done => step.kind.word().way().first,
    }
}
