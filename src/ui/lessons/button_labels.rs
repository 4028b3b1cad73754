//! The texts of the panel's buttons.

use netsplit_session::lesson::LessonStep;

use super::state::StepPhase;

/// The label of the button that leads to a step.
pub(super) fn label_leading_to(step: &LessonStep) -> &'static str {
    step.kind.word().properties().leads_to
}

/// The note beside the disabled Next button that says why a lesson step cannot be left yet.
pub(super) fn blocked_reason(step: &LessonStep, phase: &StepPhase) -> &'static str {
    match phase {
        StepPhase::Computing => "One moment: preparing the run.",
        StepPhase::Failed(_) => "This step cannot be shown.",
        StepPhase::Ready | StepPhase::Running | StepPhase::Done => step.kind.word().properties().first,
    }
}
