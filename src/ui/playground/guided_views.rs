//! The parts of the main page that only lessons and interviews show. Their code is in `pages`, which provides it as a context.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Lesson;
use netsplit_session::session::homework::{HomeworkFile, TaskOutcome};

use crate::ui::playground::page_layout::SharedRun;

/// A side panel or dialog whose code is in the second WebAssembly module.
pub(crate) enum GuidedView {
    /// The panel of an ordinary lesson: the lesson, the step to begin with, and the run of a link, if there is one.
    Lesson(Arc<Lesson>, usize, SharedRun),
    /// The panel of an interview question in format 1 or 2.
    Interview,
    /// The dialog for handing in homework: its file, and each task's title and outcome.
    HandIn(Box<HomeworkFile>, Vec<(String, TaskOutcome)>),
}

/// Context: renders a [`GuidedView`]. It is there whenever the address asks for a lesson or an interview.
#[derive(Clone, Copy)]
pub(crate) struct RenderGuided(pub(crate) fn(GuidedView) -> AnyView);

impl GuidedView {
    /// Renders this view with the function that `pages` provides as a context.
    pub(crate) fn view(self) -> AnyView {
        (expect_context::<RenderGuided>().0)(self)
    }
}
