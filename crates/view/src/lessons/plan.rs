//! A plan for teaching a lesson to a class in 45 minutes.

use netsplit_session::lesson::{Happening, Lesson, Step, StepWord};

/// The length of a class, in minutes.
pub const CLASS: u32 = 45;

/// The minutes before the first step, and those after the last.
pub const AROUND: u32 = 3;

/// What a teacher does in a step, and its usual minutes.
fn in_class(step: &Step) -> (&'static str, u32) {
    match step.kind.word() {
        StepWord::Predict => ("Hands up for each answer. Then a minute with the neighbour, and hands up again.", 3),
        StepWord::Run => ("Say what to look for, and play it. Then ask what they saw.", 2),
        StepWord::Observe => ("Ask what happened, then show the deciding moment.", 2),
        StepWord::Explain => ("Everybody writes a sentence. Hear two, then read the model answer.", 4),
        StepWord::Goal => ("They try it on their own devices. Then do what one of them says.", 4),
        StepWord::Vary => {
            let runs = if let Happening::Compared { runs, .. } = step.kind.happening() { runs.len() } else { 0 };
            ("Before each run, ask what will be different.", 1 + runs as u32)
        }
        StepWord::Twin => ("Play both. Where they diverge, ask why.", 3),
        StepWord::Explore => {
            ("In pairs: predict something that was not shown, and try it. Hear what surprised them.", 4)
        }
    }
}

/// What a teacher does in a step.
#[must_use]
pub fn advice(step: &Step) -> &'static str {
    in_class(step).0
}

/// The minutes of each step. In a long lesson the longest steps give way. In a short one all get up to twice their time, and the last
/// one the rest.
#[must_use]
pub fn minutes(lesson: &Lesson) -> Vec<u32> {
    let usual: Vec<u32> = lesson.steps.iter().map(|step| in_class(step).1).collect();
    let (mut all, room) = (usual.clone(), CLASS - 2 * AROUND);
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
