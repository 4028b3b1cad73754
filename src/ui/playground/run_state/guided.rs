//! What a lesson, an interview or a host page controls: which tools the learner may use, and what the page shows,
//! highlights and hides.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson;
use netsplit_sim::base::ClientId;
use netsplit_view::stage::client_cards::CardPrediction;
use netsplit_view::stage::untaught::Untaught;

use super::moves::MovesOnStage;

/// What a lesson, an interview or a host page imposes on the UI: allowed tools, hidden outcomes and highlights. Outside
/// lessons, nothing is restricted.
#[derive(Clone, Copy)]
pub(crate) struct Guidance {
    /// The tools that a lesson allows; `None` allows all.
    pub(crate) allowed_tools: RwSignal<Option<Vec<lesson::Tool>>>,
    /// The metrics that a lesson shows; `None` shows all.
    pub(crate) readings: RwSignal<Option<Vec<lesson::Reading>>>,
    /// Whether to hide captions, metrics and responses, which would give away the answer to the current question.
    pub(crate) hides_outcomes: RwSignal<bool>,
    /// The clients that the current question is about, if it is known. The others keep their earlier responses.
    pub(crate) asked_clients: RwSignal<Option<Vec<ClientId>>>,
    /// Whether the metrics include the verdict of every consistency model.
    pub(crate) shows_models: RwSignal<bool>,
    /// The responses that the learner predicts clients will get.
    pub(crate) predictions: RwSignal<Vec<CardPrediction>>,
    /// What is highlighted on the stage, by a lesson or where two runs diverge.
    pub(crate) highlights: RwSignal<Vec<lesson::StageHighlight>>,
    /// The terms that a lesson's learner hasn't met, which the stage therefore avoids.
    pub(crate) untaught: RwSignal<Untaught>,
    /// Whether those are the marks that show a finished step's result.
    pub(crate) highlights_result: RwSignal<bool>,
    /// The tool that a lesson highlights.
    pub(crate) cued_tool: RwSignal<Option<lesson::Tool>>,
    /// The panels that a lesson opens, in order.
    pub(crate) panels: RwSignal<Vec<lesson::Panel>>,
    /// The title of the lesson's step, which is the headline until something happens.
    pub(crate) step_title: RwSignal<Option<String>>,
    /// The query string that identifies the lesson and step in share links. Empty outside lessons.
    pub(crate) lesson_query: RwSignal<String>,
    /// Whether the run must stay in its lesson, because playing it on elsewhere would answer an open homework question.
    pub(crate) is_confined: RwSignal<bool>,
    /// How many commands of the run are the lesson's own: undo stops there.
    pub(crate) undo_floor: RwSignal<usize>,
    pub(crate) moves: RwSignal<Option<Arc<dyn MovesOnStage>>>,
    /// What a lesson shows in place of the stage, its headline and its timeline.
    pub(crate) cover: RwSignal<Option<ViewFn>>,
}

impl Guidance {
    /// Whether a lesson's step asks for this metric. Tracked.
    pub(crate) fn asks_for(self, reading: lesson::Reading) -> bool {
        self.readings.read().as_ref().is_some_and(|asked| asked.contains(&reading))
    }

    /// The state outside lessons: all tools and metrics are available, and nothing is highlighted.
    pub(crate) fn unrestricted() -> Self {
        Self {
            allowed_tools: RwSignal::new(None),
            readings: RwSignal::new(None),
            hides_outcomes: RwSignal::new(false),
            asked_clients: RwSignal::new(None),
            shows_models: RwSignal::new(false),
            predictions: RwSignal::new(Vec::new()),
            highlights: RwSignal::new(Vec::new()),
            highlights_result: RwSignal::new(false),
            untaught: RwSignal::new(Untaught::default()),
            cued_tool: RwSignal::new(None),
            panels: RwSignal::new(Vec::new()),
            step_title: RwSignal::new(None),
            lesson_query: RwSignal::new(String::new()),
            is_confined: RwSignal::new(false),
            undo_floor: RwSignal::new(0),
            moves: RwSignal::new(None),
            cover: RwSignal::new(None),
        }
    }
}
