//! The frame of the main page: the header, the headline, the stage with its legend and timeline, and the side panel.

pub(crate) mod load;
pub(crate) mod loaded_run;
pub(crate) mod opened_files;
pub(crate) mod replace;

use crate::ui::kit::header::ResetRun;
use crate::ui::playground::show_me;
use leptos::prelude::*;
use netsplit_guide::story::HOME_SCENARIO;

use super::dialogs::Dialogs;
use super::legend::Legend;
use super::network_buttons::NetworkButtons;
use super::page_panels::{PagePanel, guard_links};
use super::run_state::{Dialog, RunState, use_run_state};
use super::space_time::{Part, diagram_or};
use crate::ui::kit::deferred::use_deferred_mount;
use crate::ui::kit::header::{Header, PresentRun, ShareRun};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::not_found::{LESSONS, SCENARIOS, message};
use crate::ui::kit::panic_screen::remove_boot_message;
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::playback::listen_for_undo_keys;
use crate::ui::playground::side_by_side::Stages;
use crate::ui::playground::side_panel::details::provide_details;
use crate::ui::playground::story::{NarrationPanel, ScenarioPanel};
use crate::ui::playground::timeline::PlaybackBar;
pub(crate) use load::{FetchedLesson, LoadState, SharedRun, start_loading};
pub(crate) use opened_files::SavedRuns;

/// The main page, which shows a run, a lesson or an interview.
#[component]
pub(crate) fn PageLayout(query: Query) -> impl IntoView {
    let run_state = RunState::new();
    provide_context(run_state);
    provide_context(ShareRun(Callback::new(move |()| share(run_state))));
    if query.is_home() {
        run_state.set_home(true);
        provide_context(ResetRun("Reset", Callback::new(move |()| show_me::open(run_state, HOME_SCENARIO))));
    }
    if query.is_free_play() {
        // Sharing replaces the address, which may hold a draft.
        let fragment = query.fragment.clone();
        provide_context(PresentRun(Callback::new(move |()| {
            let fragment = fragment.clone();
            run_state.queue_change(move |code| (code.present)(run_state, fragment));
        })));
    }
    let loaded = start_loading(run_state, &query);
    let saved = SavedRuns(loaded);
    provide_context(saved);
    saved.listen_for_drops(run_state);
    let details = provide_details(run_state);
    let mount = use_deferred_mount();
    mount.on_mounted(move || listen_for_undo_keys(run_state));
    // Opening a file sets the same state again, and the panel must keep the focus then.
    let shown = Memo::new(move |_| loaded.get());
    // The still frame of `index.html` covers this one until there is something to show.
    Effect::new(move |_| {
        if !matches!(*shown.read(), LoadState::Waiting) {
            remove_boot_message();
        }
    });
    let is_raised = move || {
        details.is_open.get() && run_state.hides_after().is_none() && matches!(*shown.read(), LoadState::Scenario)
    };
    view! {
        <div class="frame" class:raised=is_raised on:click=guard_links(run_state)>
            <Header />
            <main id="lab">
                <Notice />
                {move || problem(&shown.read())}
                <NarrationPanel />
                <Stages />
                <div class="under-stage">{diagram_or(Part::Legend, || view! { <Legend /> }.into_any())} <NetworkButtons /></div>
                <PlaybackBar />
                <div class="side-panel">
                    {move || match shown.get() {
                        LoadState::Scenario => diagram_or(Part::Panel, || view! { <ScenarioPanel /> }.into_any()),
                        LoadState::Lesson(lesson, step, linked) => PagePanel::Lesson(lesson, step, linked).view(),
                        LoadState::Challenge => PagePanel::Challenge.view(),
                        LoadState::Interview => PagePanel::Interview.view(),
                        _ => ().into_any(),
                    }}
                </div>
            </main>
            <Show when=move || mount.is_mounted()>
                <Dialogs />
            </Show>
            {move || run_state.later.is_awaited().then(|| view! { <p class="loading" role="status">"Loading…"</p> })}
            <div role="status" class="unseen" id="spoken">{move || run_state.announcement.get()}</div>
        </div>
    }
}

/// Opens the dialog that shares the run. Returns false if there is none yet.
pub(crate) fn share(run_state: RunState) -> bool {
    let has_run = run_state.scenario().is_some() || run_state.other_run().is_some();
    if has_run {
        // The link is to this moment.
        run_state.pause();
        run_state.dialog.set(Some(Dialog::Share));
    }
    has_run
}

/// The view that takes the stage's place if loading has failed.
pub(crate) fn problem(loaded: &LoadState) -> Option<AnyView> {
    Some(match loaded {
        LoadState::Failed(reason) => message("unlisted", "This run can’t be shown", reason, None),
        LoadState::Unreadable(reason) => message("unreadable", "This link can’t be opened", reason, Some(SCENARIOS)),
        LoadState::NoLesson(reason) => message("no-lesson", "Lesson not found", reason, Some(LESSONS)),
        LoadState::NotFound(reason) => message("not-found", "Not found", reason, Some(SCENARIOS)),
        _ => return None,
    })
}

/// The page's current warning or error, if any. It floats above the stage, so that nothing moves. With `only_halts`, it
/// only says why the run has stopped.
#[component]
pub(crate) fn Notice(#[prop(optional)] only_halts: bool) -> impl IntoView {
    let run_state = use_run_state();
    view! {
        <div role="alert" id="notice">
            {move || {
                let shown = if only_halts || run_state.notice.read().is_none() { run_state.halt_notice } else { run_state.notice };
                shown.get().map(|text| view! {
                    <p>{text.trim_end_matches('.').to_owned()} "."</p>
                    <button type="button" aria-label="Dismiss" on:click=move |_| shown.set(None)><Icon name="cross" /></button>
                })
            }}
        </div>
    }
}
