//! How the steps of a lesson are named before the learner gets there: in the list of steps, and on the Next button.
//! A step's title often states its outcome, so it must not appear before the prediction about it.

use netsplit_session::lesson::{Lesson, StepKeyword};

/// The longest title that fits on the Next button, in characters.
const MAX_TITLE_ON_BUTTON: usize = 17;

/// The name of step `step` in the list of steps, for a learner who is at step `here`. A step ahead that plays or
/// examines a predicted run is named after its task, unless it `is_done`.
#[must_use]
pub fn name_in_list(lesson: &Lesson, step: usize, here: usize, is_done: bool) -> &str {
    let is_predicted = step > here && lesson.steps[here..step].iter().any(|it| it.kind.word() == StepKeyword::Predict);
    match lesson.steps[step].kind.word() {
        StepKeyword::Run if is_predicted && !is_done => "Watch what happens",
        StepKeyword::Observe if is_predicted && !is_done => "Look closer",
        _ => &lesson.steps[step].title,
    }
}

/// The name of step `step` in homework whose first open question is at step `open`. The steps after that are named
/// after their tasks.
#[must_use]
pub fn name_in_homework(lesson: &Lesson, step: usize, open: Option<usize>) -> &str {
    match lesson.steps[step].kind.word() {
        _ if open.is_none_or(|open| step <= open) => &lesson.steps[step].title,
        StepKeyword::Predict => "A prediction",
        StepKeyword::Run => "Watch what happens",
        StepKeyword::Observe => "Look closer",
        StepKeyword::Explain => "A written answer",
        StepKeyword::Goal => "A goal",
        StepKeyword::Vary | StepKeyword::Twin => "Compare runs",
        StepKeyword::Explore => "Explore",
    }
}

/// The label of a Next button that names what it leads to, if that fits on one line.
#[must_use]
pub fn named_button(title: &str) -> Option<String> {
    (title.chars().count() <= MAX_TITLE_ON_BUTTON).then(|| format!("Next: {title}"))
}

/// The label of the Next button that leads to step `step`: its title if that fits, otherwise its task. A run starts
/// playing at once, so its button says what it sets off.
#[must_use]
pub fn next_label(lesson: &Lesson, step: usize) -> String {
    let (step, word) = (&lesson.steps[step], lesson.steps[step].kind.word());
    let own = if word == StepKeyword::Run { step.button.clone() } else { named_button(&step.title) };
    own.unwrap_or_else(|| word.properties().leads_to.to_owned())
}
