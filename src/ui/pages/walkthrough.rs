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
mod under_load;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;

use self::editor::Editor;
use self::opening::Opened;
use crate::ui::kit::header::{Header, ShareRun};
use crate::ui::kit::not_found::{SCENARIOS, message};
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::dialogs::share::dialog;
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
    let (opened, is_done) = (StoredValue::new_local(None::<Result<Opened, String>>), RwSignal::new(false));
    spawn_local(async move {
        opened.set_value(Some(opening::open_for_editing(&query.fragment).await));
        is_done.set(true);
    });
    move || {
        is_done.track();
        let opened = opened.try_update_value(Option::take).flatten();
        let content = match opened.map(|opened| untrack(|| editor_frame(opened?))) {
            Some(Ok(frame)) => return frame,
            Some(Err(reason)) => message("unreadable", "This link can’t be opened", &reason, Some(SCENARIOS)),
            None => view! { <p class="loading" role="status">"Replaying the run…"</p> }.into_any(),
        };
        view! { <div class="frame"><Header /> <main id="lab">{content}</main></div> }.into_any()
    }
}

fn editor_frame(opened: Opened) -> Result<AnyView, String> {
    let run_state = RunState::new();
    provide_context(run_state);
    provide_details(run_state);
    listen_for_undo_keys(run_state);
    let editor = Editor::new(run_state, opened)?;
    provide_context(ShareRun(Callback::new(move |()| {
        editor.is_sharing.set(true);
        true
    })));
    let (stage, timeline) = match editor.under_load {
        Some(player) => (under_load::stage(editor, player).into_any(), under_load::timeline(editor, player).into_any()),
        None => (view! { <Stages /> }.into_any(), view! { <PlaybackBar /> }.into_any()),
    };
    let share = move || {
        editor.pause();
        editor.save();
        dialog(Arc::new(editor), Callback::new(move |()| editor.is_sharing.set(false)))
    };
    Ok(view! {
        <div class="frame editing" class:picking=editor.is_picking class:under-load=editor.under_load.is_some()>
            <Header />
            <main id="lab">
                <Notice />
                {caption::fields(editor)}
                {stage}
                {pins::row(editor)}
                {timeline}
                <div class="side-panel">{outline::panel(editor)}</div>
            </main>
            {move || editor.is_sharing.get().then(|| untrack(share))}
            {presentation::overlay(editor)}
            <div role="status" class="unseen" id="spoken">{move || run_state.announcement.get()}</div>
        </div>
    }
    .into_any())
}
