//! Takes the run of a lesson or a story to the playground, where everything is allowed.

use leptos::prelude::*;
use netsplit_session::session::link;

use crate::ui::playground::embedded::is_embedded;
use crate::ui::playground::run_state::RunState;

/// The button in the head that opens the run on the stage in the playground. Only in lessons and at a story's question, but not in
/// embeds or while the run is confined.
pub(crate) fn playground_link(run_state: RunState) -> AnyView {
    let is_hidden = move || {
        run_state.guided.lesson_query.read().is_empty() && !run_state.question_is_due()
            || run_state.guided.is_confined.get()
    };
    let button = || {
        view! {
            <button type="button" class="go quiet" id="roam" hidden=is_hidden on:click=move |_| open_in_playground(run_state)>
                "Open in Playground"
            </button>
        }
    };
    (!is_embedded()).then(button).into_any()
}

/// Follows the run's share link without its lesson, so that the browser's Back returns to the step.
pub(crate) fn open_in_playground(run_state: RunState) {
    let Some(record) = run_state.record() else { return };
    let location = window().location();
    match link::encode(&record) {
        Ok(fragment) => drop(location.set_href(&format!("{}#{fragment}", location.pathname().unwrap_or_default()))),
        Err(error) => run_state.notice.set(Some(error.to_string())),
    }
}
