//! The way from a run that isn't linearizable to its proof on the Histories page.

use leptos::prelude::*;
use netsplit_histories::write_exercise;
use netsplit_view::panels::readings::ViolatingHistory;

use crate::ui::kit::url_parameters::{HISTORIES_PAGE, exercise_fragment};
use crate::ui::playground::run_state::RunState;

/// The address is only made on request, because that checks the history again.
pub(super) fn see_why(run_state: RunState) -> impl IntoView {
    let open = move |_| {
        let history = run_state.with_playback(ViolatingHistory::at_cursor).flatten();
        let text = history.and_then(|it| write_exercise(&it.observed, &it.setup, it.operation, &it.clients));
        let address = format!("{HISTORIES_PAGE}{}", text.as_deref().map(exercise_fragment).unwrap_or_default());
        let _ = window().open_with_url_and_target_and_features(&address, "_blank", "noopener");
    };
    view! { <button type="button" class="link" on:click=open>"See why in Histories"</button> }
}
