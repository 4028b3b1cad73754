//! Walkthroughs on the page: their editor, and the lesson that a link to one opens. What a walkthrough is, and what editing
//! does to it, is in `guide`.

mod caption;
mod editor;
mod linked;
mod opening;
mod outline;
mod pins;
mod presentation;
mod share;
mod step_details;

use leptos::prelude::*;
use leptos::task::spawn_local;

use self::editor::Editor;
use self::opening::Opened;
use crate::ui::kit::header::{Header, ShareRun};
use crate::ui::kit::not_found::{SCENARIOS, message};
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::page_layout::Notice;
use crate::ui::playground::playback::listen_for_undo_keys;
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::side_by_side::Stages;
use crate::ui::playground::side_panel::details::provide_details;
use crate::ui::playground::timeline::PlaybackBar;
pub(crate) use linked::LinkedWalkthrough;

/// The editor, for the walkthrough in the address. If that only has a run, the steps are proposed.
#[component]
pub(crate) fn EditorPage(query: Query) -> impl IntoView {
    let (opened, is_done) = (StoredValue::new_local(None), RwSignal::new(false));
    spawn_local(async move {
        opened.set_value(Some(opening::open_for_editing(&query.fragment).await));
        is_done.set(true);
    });
    move || {
        is_done.track();
        let content = match opened.try_update_value(Option::take).flatten() {
            Some(Ok(opened)) => return untrack(|| editor_frame(opened)),
            Some(Err(reason)) => message("unreadable", "This link can’t be opened", &reason, Some(SCENARIOS)),
            None => view! { <p class="loading" role="status">"Replaying the run…"</p> }.into_any(),
        };
        view! { <div class="frame"><Header /> <main id="lab">{content}</main></div> }.into_any()
    }
}

fn editor_frame(opened: Opened) -> AnyView {
    let run_state = RunState::new();
    provide_context(run_state);
    provide_details(run_state);
    listen_for_undo_keys(run_state);
    let editor = Editor::new(run_state, opened);
    provide_context(ShareRun(Callback::new(move |()| {
        editor.is_sharing.set(true);
        true
    })));
    view! {
        <div class="frame editing" class:picking=editor.is_picking>
            <Header />
            <main id="lab">
                <Notice />
                {caption::fields(editor)}
                <Stages />
                {pins::row(editor)}
                <PlaybackBar />
                <div class="side-panel">{outline::panel(editor)}</div>
            </main>
            {move || editor.is_sharing.get().then(|| untrack(|| share::dialog(editor)))}
            {presentation::overlay(editor)}
            <div role="status" class="unseen" id="spoken">{move || run_state.announcement.get()}</div>
        </div>
    }
    .into_any()
}
