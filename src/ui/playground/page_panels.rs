//! The parts of the main page that belong to lessons, challenges, interviews and the search for failures. `pages` renders them. It has
//! been loaded at their addresses, and the playground fetches it for the search.

use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Lesson;
use netsplit_session::session::homework::{HomeworkFile, TaskOutcome};

use super::later::{LoadError, loading_view};
use super::page_layout::SharedRun;

/// A side panel, a tab or a dialog.
pub(crate) enum PagePanel {
    /// The panel of an ordinary lesson: the lesson, the step to begin with, and the run of a link, if there is one.
    Lesson(Arc<Lesson>, usize, SharedRun),
    Challenge,
    /// The playground's tab that searches for failures.
    Failures,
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

/// Context: loads `pages`.
#[derive(Clone, Copy)]
pub(crate) struct FetchPanels(pub(crate) fn() -> Fetching);

type Fetching = Pin<Box<dyn Future<Output = Result<RenderPanel, LoadError>>>>;

/// The tab that searches for failures, as soon as its code is there.
pub(crate) fn failures_tab() -> AnyView {
    let (fetched, FetchPanels(fetch)) = (RwSignal::new(None), expect_context());
    spawn_local(async move { _ = fetched.try_set(Some(fetch().await.ok())) });
    let content = move || match fetched.get() {
        Some(Some(RenderPanel(render))) => untrack(|| render(PagePanel::Failures)),
        result => loading_view(result.is_some()),
    };
    content.into_any()
}
