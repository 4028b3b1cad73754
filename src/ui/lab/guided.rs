//! What a lesson, an interview or a host page controls in the laboratory: which tools a learner may use, and what the page shows,
//! highlights and hides.

use leptos::prelude::*;
use netsplit_session::lesson;
use netsplit_view::lessons::guess::Guess;
use netsplit_view::time_cable::Mark;

/// The controls. Outside of lessons, nothing is restricted.
#[derive(Clone, Copy)]
pub(crate) struct Guided {
    /// The tools that a lesson allows; `None` allows all.
    pub(crate) allowed: RwSignal<Option<Vec<lesson::Tool>>>,
    /// The readings that a lesson shows; `None` shows all.
    pub(crate) readings: RwSignal<Option<Vec<lesson::Reading>>>,
    /// Whether to hide captions, readings and answers, since they would give away the answer to the current question.
    pub(crate) hides_outcomes: RwSignal<bool>,
    /// What the learner says that people will be told.
    pub(crate) guesses: RwSignal<Vec<Guess>>,
    /// What is highlighted on the stage, by a lesson or where two runs diverge.
    pub(crate) marked: RwSignal<Vec<lesson::Mark>>,
    /// The tool that a lesson highlights.
    pub(crate) cue: RwSignal<Option<lesson::Tool>>,
    /// The panels that a lesson opens, in order.
    pub(crate) panels: RwSignal<Vec<lesson::Panel>>,
    /// What the address holds besides the run: the lesson and the step. Empty outside of lessons.
    pub(crate) address: RwSignal<String>,
    /// How many commands of the run are the lesson's own: undo stops there.
    pub(crate) floor: RwSignal<usize>,
    /// The steps of a lesson, which the cable shows, and what goes to one of them.
    pub(crate) steps: RwSignal<Vec<Mark>>,
    pub(crate) go_to: StoredValue<Option<Callback<usize>>>,
}

impl Guided {
    /// Nothing is restricted.
    pub(crate) fn free() -> Self {
        Self {
            allowed: RwSignal::new(None),
            readings: RwSignal::new(None),
            hides_outcomes: RwSignal::new(false),
            guesses: RwSignal::new(Vec::new()),
            marked: RwSignal::new(Vec::new()),
            cue: RwSignal::new(None),
            panels: RwSignal::new(Vec::new()),
            address: RwSignal::new(String::new()),
            floor: RwSignal::new(0),
            steps: RwSignal::new(Vec::new()),
            go_to: StoredValue::new(None),
        }
    }
}
