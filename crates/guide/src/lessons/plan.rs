//! A plan for teaching a lesson to a class in 45 minutes.

use netsplit_session::lesson::{Lesson, LessonStep, StepActivity, StepKeyword};

/// The length of a class, in minutes.
pub const CLASS_MINUTES: u32 = 45;

/// The minutes of a class that are reserved before a lesson's first step, and again after its last.
pub const INTRO_OUTRO_MINUTES: u32 = 3;

/// What the teacher does in a step, and how many minutes it usually takes.
fn advice_and_minutes(step: &LessonStep) -> (&'static str, u32) {
    match step.kind.word() {
        StepKeyword::Predict => ("Hands up for each answer. Then a minute with the neighbour, and hands up again.", 3),
        StepKeyword::Run => ("Say what to look for, and play it. Then ask what they saw.", 2),
        StepKeyword::Observe => ("Ask what happened, then show the deciding moment.", 2),
        StepKeyword::Explain => ("Everybody writes a sentence. Hear two, then read the model answer.", 4),
        StepKeyword::Goal => ("They try it on their own devices. Then do what one of them says.", 4),
        StepKeyword::Vary => {
            let runs = if let StepActivity::Compared { runs, .. } = step.kind.activity() { runs.len() } else { 0 };
            ("Before each run, ask what will be different.", 1 + runs as u32)
        }
        StepKeyword::Twin => ("Play both. Where they diverge, ask why.", 3),
        StepKeyword::Explore => {
            ("In pairs: predict something that was not shown, and try it. Hear what surprised them.", 4)
        }
    }
}

/// Advice for a teacher on how to run a lesson step in class.
#[must_use]
pub fn advice(step: &LessonStep) -> &'static str {
    advice_and_minutes(step).0
}

/// The minutes allotted to each step. In a long lesson the longest steps are shortened. In a short one each step gets
/// up to twice its usual time, and the last step gets the remainder.
#[must_use]
pub fn step_minutes(lesson: &Lesson) -> Vec<u32> {
    let usual: Vec<u32> = lesson.steps.iter().map(|step| advice_and_minutes(step).1).collect();
    let (mut all, room) = (usual.clone(), CLASS_MINUTES - 2 * INTRO_OUTRO_MINUTES);
    for _ in room..usual.iter().sum() {
        let longest = all.iter_mut().max().filter(|longest| **longest > 1);
        longest.into_iter().for_each(|longest| *longest -= 1);
    }
    for _ in all.iter().sum()..room {
        let has_least =
            (0..all.len()).filter(|&at| all[at] < 2 * usual[at]).min_by_key(|&at| 100 * all[at] / usual[at]);
        let at = has_least.unwrap_or(all.len().saturating_sub(1));
        all.get_mut(at).into_iter().for_each(|minutes| *minutes += 1);
    }
    all
}
