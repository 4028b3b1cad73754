//! The parts of the main page that belong to lessons and interviews. `pages` renders them, and has been loaded at their addresses.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Lesson;
use netsplit_session::session::homework::{HomeworkFile, TaskOutcome};

use super::page_layout::SharedRun;

/// A side panel or a dialog of a lesson or an interview.
pub(crate) enum PagePanel {
    /// The panel of an ordinary lesson: the lesson, the step to begin with, and the run of a link, if there is one.
    Lesson(Arc<Lesson>, usize, SharedRun),
    /// The panel of an interview question in format 1 or 2.
    Interview,
    /// The dialog for handing in homework: its file, and each task's title and outcome.
    HandIn(Box<HomeworkFile>, Vec<(String, TaskOutcome)>),
}

/// Context: the function that renders them.
#[derive(Clone, Copy)]
pub(crate) struct RenderPanel(pub(crate) fn(PagePanel) -> AnyView);

impl PagePanel {
    pub(crate) fn view(self) -> AnyView {
        expect_context::<RenderPanel>().0(self)
    }
}
