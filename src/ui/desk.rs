//! The desk: a run on its stage, with its title and its one setting above, what happened and what to do next below. The run is the one that
//! the address asks for.

pub(crate) mod load;
pub(crate) mod opened_files;
pub(crate) mod title;

use leptos::prelude::*;
use netsplit_view::first_screen::Deed;

use super::deferred::use_whole;
use super::details::{Details, DetailsPanel, Measured, follow_lesson};
use super::dialogs::Dialogs;
use super::header::Header;
use super::lab::{Lab, use_lab};
use super::tools::Tools;
use super::url_parameters::Query;
use crate::ui::databases::WhichDatabase;
use crate::ui::first_screen::home;
use crate::ui::first_screen::story::next_deed;
use crate::ui::interview::InterviewPanel;
use crate::ui::lessons::{LessonPanel, NoLesson};
use crate::ui::playback::undo_by_keys;
use crate::ui::side_by_side::Stages;
use crate::ui::story::Telling;
use crate::ui::time_cable::Foot;
pub(crate) use load::{Loaded, begin};
pub(crate) use opened_files::SavedRuns;
use title::Title;

#[component]
pub(crate) fn Desk(query: Query) -> impl IntoView {
    let lab = Lab::new();
    provide_context(lab);
    if query.is_first_screen() {
        home::begin(lab);
    }
    let loaded = begin(lab, &query);
    let saved = SavedRuns(loaded);
    provide_context(saved);
    saved.take_dropped(lab);
    let details = Details::new(query.is_first_screen());
    provide_context(details);
    provide_context(Measured::new(lab));
    follow_lesson(lab, details);
    let whole = use_whole();
    whole.then(move || undo_by_keys(lab));
    let is_open = Memo::new(move |_| whole.is_here() && details.is_open.get());
    // Only its details show invariants.
    Effect::new(move |_| {
        if is_open.get() {
            lab.watch_invariants();
        }
    });
    // The first story is over, and its reader's own database is next.
    let asks_which =
        Memo::new(move |_| lab.is_plain.get() && !lab.clock.get().is_playing && next_deed(lab) == Some(Deed::Learn));
    let is_lesson = query.lesson.is_some();
    let is_taught = is_lesson || query.is_interview();
    let asks = Memo::new(move |_| {
        let asked = lab.guided.readings.read().as_ref().is_some_and(|asked| !asked.is_empty());
        is_lesson && asked && whole.is_here() && !details.is_open.get()
    });
    // A run that tells a story needs nobody's apps; one without is about them.
    let is_told = Memo::new(move |_| lab.running().is_some_and(|scenario| scenario.story.is_told()));
    view! {
        <div class="desk" class:first=move || lab.is_plain.get() class:taught=is_taught class:told=is_told class:open=is_open>
            <Header />
            <main class="lab" id="lab">
                <Notice />
                {move || match loaded.get() {
                    Loaded::Waiting => view! { <p class="title" role="status">"Loading …"</p> }.into_any(),
                    Loaded::Failed(reason) => view! { <Failed reason /> }.into_any(),
                    Loaded::Unreadable(reason) => view! { <Unreadable reason /> }.into_any(),
                    Loaded::NoLesson(reason) => view! { <NoLesson reason /> }.into_any(),
                    Loaded::Home | Loaded::Scenario => view! { <Title /> }.into_any(),
                    Loaded::Lesson(lesson, step, linked) => view! { <LessonPanel lesson step linked /> }.into_any(),
                    Loaded::Interview(questions, first) => view! { <InterviewPanel questions first /> }.into_any(),
                }}
                <Stages />
                <Show when=move || asks.get()>
                    {expect_context::<Measured>().shown()}
                </Show>
                <div class="under">
                    // A lesson says itself what matters.
                    {(!is_taught).then(|| view! { <Telling /> })}
                    <Show when=move || whole.is_here() && !lab.is_plain.get()><Tools /></Show>
                </div>
                <Show when=move || is_open.get()><DetailsPanel /></Show>
                <footer class="foot">
                    <Show when=move || asks_which.get() fallback=|| view! { <Foot /> }><WhichDatabase /></Show>
                </footer>
            </main>
            <Show when=move || whole.is_here()>
                <Dialogs />
            </Show>
            <div role="status" class="unseen" id="spoken">{move || lab.spoken.get()}</div>
        </div>
    }
}

/// The notice, announced as an alert.
#[component]
pub(crate) fn Notice() -> impl IntoView {
    let lab = use_lab();
    view! {
        <div role="alert" id="notice">
            {move || {
                lab.notice.get().map(|text| view! {
                    <p class="trouble">
                        {text} ". "
                        <button type="button" class="link" on:click=move |_| lab.notice.set(None)>"Dismiss"</button>
                    </p>
                })
            }}
        </div>
    }
}

/// Shown when the run could not be loaded: the reason, and how to go on.
#[component]
pub(crate) fn Failed(reason: String) -> impl IntoView {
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
pub(crate) fn Unreadable(reason: String) -> impl IntoView {
    view! {
        <section class="trouble" id="unreadable" role="alert">
            <h1>"This link cannot be opened"</h1>
            <p>{reason} "."</p>
            <p><a href="./">"Start with the first run"</a></p>
        </section>
    }
}
