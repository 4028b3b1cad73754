//! What the player needs of a lesson under load. `under_load` implements it in a later module, so that other lessons don't wait for
//! the load engine.

use std::pin::Pin;
use std::sync::{Arc, OnceLock};

use leptos::prelude::*;
use netsplit_guide::walkthrough::ReplayedRun;
use netsplit_session::lesson::{Lesson, LessonStep};
use netsplit_session::session::Session;

use super::state::LessonPlayer;
use crate::ui::kit::modules::LoadError;
use crate::ui::playground::run_state::RunState;

/// The ways into that module.
pub(crate) struct LoadLessonCode {
    /// Decodes a compiled lesson under load. `None` if the bytes are anything else.
    pub(super) decode: fn(&[u8]) -> Option<Lesson>,
    /// Makes the stage of such a lesson for one of its steps.
    pub(super) new_stage: fn(&LessonStep) -> Result<&'static dyn LoadStage, String>,
    /// Simulates the run in the fragment of a link, for a walkthrough.
    pub(super) replay: fn(String) -> Replaying,
}

type Replaying = Pin<Box<dyn Future<Output = Result<ReplayedRun, String>>>>;

static LINKED: OnceLock<&LoadLessonCode> = OnceLock::new();

/// For a module that includes the code, which then needn't be fetched.
pub(crate) fn link_under_load(code: &'static LoadLessonCode) {
    LINKED.get_or_init(|| code);
}

/// Waits for the code.
pub(super) async fn load_code() -> Result<&'static LoadLessonCode, LoadError> {
    match LINKED.get() {
        Some(code) => Ok(code),
        None => crate::ui::pages::load_under_load().await.map(|(_, code)| code),
    }
}

/// Simulates the run under load in the fragment of a link, for a walkthrough.
pub(crate) async fn replay_under_load(fragment: String) -> Result<ReplayedRun, String> {
    (load_code().await?.replay)(fragment).await
}

/// Context: the stage of a lesson under load, which shows its runs in place of the playground's.
pub(crate) trait LoadStage: Send + Sync {
    /// The lesson's whole page, opened at a step.
    fn page(&self, lesson: Arc<Lesson>, step: usize) -> AnyView;
    /// The stage, the timeline and the narration in an embedded view.
    fn scene_view(&self) -> AnyView;
    /// The picture's table, and the controls that a step offers, with the run's key figures.
    fn settings(&self, step: &LessonStep) -> AnyView;
    /// The details of the shard that the user has selected.
    fn details(&self) -> AnyView;

    /// Lets a run state stand for this run.
    fn attach(&self, run_state: RunState);
    /// Notes whether the next run is being simulated up to its opening.
    fn set_opening(&self, is_opening: bool);
    /// Whether the stage doesn't yet show the moment that it should. Tracked.
    fn is_busy(&self) -> bool;
    /// Puts a step's run on the stage, paused at its opening.
    fn show(&self, session: Session, step: &LessonStep);
    /// The run on the stage.
    fn session(&self) -> Session;
    /// Lets the user change the run, and play it beyond its step.
    fn set_free(&self);
    /// Applies the settings that solve a step's goal, as a learner would.
    fn apply_solution(&self, step: &LessonStep);
    /// Skips to the end of the step's run, which may have to be simulated first.
    fn skip(&self, lesson: LessonPlayer);
    /// Completes the current step if its run has ended or its goal is reached, and otherwise keeps its phase up to date.
    fn check_progress(&self, lesson: LessonPlayer);
}
