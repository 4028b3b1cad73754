//! The parts of the main page that belong to lessons, challenges, interviews and the search for failures. `pages` renders them. Their
//! code has been loaded at their addresses, and the playground fetches it for the search.

use std::pin::Pin;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Lesson;
use netsplit_session::session::homework::{HomeworkFile, TaskOutcome};
use web_sys::{Element, MouseEvent};

use super::later::loading_view;
use super::page_layout::SharedRun;
use super::run_state::RunState;
use crate::ui::kit::modules::{FAILED, LoadError};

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

/// Context: loads all of `pages`.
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

/// A click handler that follows a link to another page only once that page's code has arrived. If it doesn't, the
/// playground goes on and says so, where the other page could only have shown an error.
pub(crate) fn guard_links(run_state: RunState) -> impl Fn(MouseEvent) {
    let FetchPanels(fetch) = expect_context();
    move |event| {
        let opens_elsewhere = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
        let link = event_target::<Element>(&event).closest("a[href^='?page=']:not([target])").ok().flatten();
        let Some(address) = link.and_then(|link| link.get_attribute("href")) else { return };
        if opens_elsewhere || event.default_prevented() {
            return;
        }
        event.prevent_default();
        spawn_local(async move {
            match run_state.later.show_loading_during(fetch()).await {
                Ok(_) => drop(window().location().set_href(&address)),
                Err(LoadError) => run_state.notice.set(Some(FAILED.to_owned())),
            }
        });
    }
}
