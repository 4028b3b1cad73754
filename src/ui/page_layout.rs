//! The layout of the main page: the run that the URL asks for on its stage, with the title and main setting above, and
//! narration and controls below.

pub(crate) mod load;
pub(crate) mod opened_files;
pub(crate) mod title;

use leptos::prelude::*;
use netsplit_view::first_screen::IntroAction;

use super::deferred::use_deferred_mount;
use super::details::{DetailsPanel, DetailsState, SharedMetrics, follow_lesson};
use super::dialogs::Dialogs;
use super::header::Header;
use super::run_state::{RunState, use_run_state};
use super::tools::Tools;
use super::url_parameters::Query;
use crate::ui::databases::WhichDatabase;
use crate::ui::first_screen::home;
use crate::ui::first_screen::story::next_action;
use crate::ui::interview::InterviewPanel;
use crate::ui::lessons::{LessonPanel, NoLesson};
use crate::ui::playback::listen_for_undo_keys;
use crate::ui::side_by_side::Stages;
use crate::ui::story::NarrationPanel;
use crate::ui::timeline::PlaybackBar;
pub(crate) use load::{LoadState, start_loading};
pub(crate) use opened_files::SavedRuns;
use title::Title;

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
    let asks_which = asks_which_database(run_state);
    let is_lesson = query.lesson.is_some();
    let is_taught = is_lesson || query.is_interview();
    let asks = Memo::new(move |_| {
        let asked = run_state.guided.readings.read().as_ref().is_some_and(|asked| !asked.is_empty());
        is_lesson && asked && mount.is_mounted() && !details.is_open.get()
    });
    // Hide client apps in story mode.
    let is_told = Memo::new(move |_| run_state.tracked_scenario().is_some_and(|scenario| scenario.story.is_scripted()));
    view! {
        <div class="desk" class:first=move || run_state.is_simplified.get() class:taught=is_taught class:told=is_told class:open=is_open>
            <Header />
            <main class="lab" id="lab">
                <Notice />
                {move || match loaded.get() {
                    LoadState::Waiting => view! { <p class="title" role="status">"Loading …"</p> }.into_any(),
                    LoadState::Failed(reason) => view! { <LoadFailed reason /> }.into_any(),
                    LoadState::Unreadable(reason) => view! { <UnreadableLink reason /> }.into_any(),
                    LoadState::NoLesson(reason) => view! { <NoLesson reason /> }.into_any(),
                    LoadState::Home | LoadState::Scenario => view! { <Title /> }.into_any(),
                    LoadState::Lesson(lesson, step, linked) => view! { <LessonPanel lesson step linked /> }.into_any(),
                    LoadState::Interview(questions, first) => view! { <InterviewPanel questions first /> }.into_any(),
                }}
                <Stages />
                <Show when=move || asks.get()>
                    {expect_context::<SharedMetrics>().lesson_panel()}
                </Show>
                <div class="under">
                    // Lessons and interviews have their own narration.
                    {(!is_taught).then(|| view! { <NarrationPanel /> })}
                    <Show when=move || mount.is_mounted() && !run_state.is_simplified.get()><Tools /></Show>
                </div>
                <Show when=move || is_open.get()><DetailsPanel /></Show>
                <footer class="foot">
                    <Show when=move || asks_which.get() fallback=|| view! { <PlaybackBar /> }><WhichDatabase /></Show>
                </footer>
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

/// Whether the first screen's story is over, so that the page asks which database the user works with.
fn asks_which_database(run_state: RunState) -> Memo<bool> {
    Memo::new(move |_| {
        run_state.is_simplified.get()
            && !run_state.status.get().is_playing
            && next_action(run_state) == Some(IntroAction::OpenLesson)
    })
}
