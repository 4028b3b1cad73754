//! The layout of the main page: the run that the URL asks for on its stage, with the title and main setting above, and
//! narration and controls below.

pub(crate) mod load;
pub(crate) mod opened_files;

use leptos::prelude::*;

use super::deferred::use_deferred_mount;
use super::details::{DetailsState, SharedMetrics, follow_lesson};
use super::dialogs::Dialogs;
use super::header::Header;
use super::legend::Legend;
use super::network_buttons::NetworkButtons;
use super::run_state::{RunState, use_run_state};
use super::scoreboard::Scoreboard;
use super::setup::{ModeSwitch, SetupTab};
use super::show_me::ShowMe;
use super::url_parameters::Query;
use crate::ui::first_screen::home;
use crate::ui::interview::InterviewPanel;
use crate::ui::lessons::{LessonPanel, NoLesson};
use crate::ui::playback::listen_for_undo_keys;
use crate::ui::side_by_side::Stages;
use crate::ui::story::NarrationPanel;
use crate::ui::timeline::PlaybackBar;
pub(crate) use load::{LoadState, start_loading};
pub(crate) use opened_files::SavedRuns;

/// The main page, which shows a run, a lesson or an interview.
#[component]
pub(crate) fn PageLayout(query: Query) -> impl IntoView {
    let run_state = RunState::new();
    provide_context(run_state);
    if query.is_first_screen() {
        home::enter(run_state);
    }
    let loaded = start_loading(run_state, &query);
    let saved = SavedRuns(loaded);
    provide_context(saved);
    saved.listen_for_drops(run_state);
    let details = DetailsState::new(query.is_first_screen());
    provide_context(details);
    provide_context(SharedMetrics::new(run_state));
    follow_lesson(run_state, details);
    let mount = use_deferred_mount();
    mount.on_mounted(move || listen_for_undo_keys(run_state));
    let is_open = Memo::new(move |_| mount.is_mounted() && details.is_open.get());
    // Only the details panel shows invariants.
    Effect::new(move |_| {
        if is_open.get() {
            run_state.watch_invariants();
        }
    });
    view! {
        <div class="frame">
            <Header />
            <main id="lab">
                <Notice />
                <NarrationPanel />
                <Stages />
                <div class="under-stage"><Legend /> <NetworkButtons /></div>
                <PlaybackBar />
                <aside class="side-panel">
                    {move || match loaded.get() {
                        LoadState::Waiting => view! { <p role="status">"Loading …"</p> }.into_any(),
                        LoadState::Failed(reason) => view! { <LoadFailed reason /> }.into_any(),
                        LoadState::Unreadable(reason) => view! { <UnreadableLink reason /> }.into_any(),
                        LoadState::NoLesson(reason) => view! { <NoLesson reason /> }.into_any(),
                        LoadState::Home | LoadState::Scenario => view! { <ModeSwitch /> <SetupTab /> <ShowMe /> <Scoreboard /> }.into_any(),
                        LoadState::Lesson(lesson, step, linked) => view! { <LessonPanel lesson step linked /> }.into_any(),
                        LoadState::Interview(questions, first) => view! { <InterviewPanel questions first /> }.into_any(),
                    }}
                </aside>
            </main>
            <Show when=move || mount.is_mounted()>
                <Dialogs />
            </Show>
            <div role="status" class="unseen" id="spoken">{move || run_state.announcement.get()}</div>
        </div>
    }
}

/// The page's current warning or error message, if any, announced as an alert, with a button to dismiss it.
#[component]
pub(crate) fn Notice() -> impl IntoView {
    let run_state = use_run_state();
    view! {
        <div role="alert" id="notice">
            {move || {
                run_state.notice.get().map(|text| view! {
                    <p class="trouble">
                        {text} ". "
                        <button type="button" class="link" on:click=move |_| run_state.notice.set(None)>"Dismiss"</button>
                    </p>
                })
            }}
        </div>
    }
}

/// Shown when the run could not be loaded: the reason, and how to go on.
#[component]
pub(crate) fn LoadFailed(reason: String) -> impl IntoView {
    // Reload explicitly: following an empty `href` would drop the fragment, and the run in it.
    let again = |event: leptos::ev::MouseEvent| {
        event.prevent_default();
        let _ = window().location().reload();
    };
    view! {
        <section class="trouble" id="unlisted">
            <h1>"This run cannot be shown"</h1>
            <p>{reason} "."</p>
            <p><a href="" on:click=again>"Try again"</a> " or " <a href="./">"start with the first run"</a>"."</p>
        </section>
    }
}

/// Shown when the run in the link cannot be read: the reason, and how to go on.
#[component]
pub(crate) fn UnreadableLink(reason: String) -> impl IntoView {
    view! {
        <section class="trouble" id="unreadable" role="alert">
            <h1>"This link cannot be opened"</h1>
            <p>{reason} "."</p>
            <p><a href="./">"Start with the first run"</a></p>
        </section>
    }
}
