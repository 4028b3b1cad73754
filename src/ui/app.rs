//! The root component: routes to the page that the URL asks for.

use leptos::prelude::*;

use crate::ui::kit::canvas_colours::provide_palette;
use crate::ui::kit::deferred::provide_deferred_mount;
use crate::ui::kit::focus::keep_focus;
use crate::ui::kit::not_found::NotFoundPage;
use crate::ui::kit::panic_screen::remove_boot_message;
use crate::ui::kit::prefs::{apply_stored, provide_theme};
use crate::ui::kit::url_parameters::{Query, Route};
use crate::ui::pages::OtherPage;
use crate::ui::playground::page_layout::PageLayout;

/// The root component: sets up theme and preferences, and shows the page that the URL asks for.
#[component]
pub(crate) fn App(query: Query) -> impl IntoView {
    // Pasting a link into the address bar of an open page may change only the fragment. The browser does not reload then, and the
    // old run would stay.
    let _ = window_event_listener(leptos::ev::hashchange, |_| drop(window().location().reload()));
    apply_stored();
    provide_theme(query.theme.as_deref(), query.is_scene);
    provide_palette();
    keep_focus();
    // A URL with parameters or a run needs more than the first screen, so mount everything at once.
    provide_deferred_mount(query != Query::default());
    // The main page removes it once its run has loaded.
    if query.route() != Route::Main || query.is_scene {
        remove_boot_message();
    }
    match query.route() {
        Route::NotFound => view! { <NotFoundPage /> }.into_any(),
        Route::Runs => OtherPage::Runs(query).view(),
        Route::Catalogue => OtherPage::Catalogue.view(),
        Route::TeacherPack => OtherPage::TeacherPack(query).view(),
        Route::Teacher => OtherPage::Teacher(query).view(),
        Route::Gallery => OtherPage::Gallery.view(),
        Route::Challenges => OtherPage::Challenges.view(),
        Route::Databases => OtherPage::Databases.view(),
        Route::Recording => OtherPage::Recording(query).view(),
        Route::Load => OtherPage::Load(query).view(),
        Route::Sweep => OtherPage::Sweep(query).view(),
        Route::Walkthrough => OtherPage::Walkthrough(query).view(),
        Route::Main if query.lesson.is_some() || query.has_walkthrough() => OtherPage::LessonAddress(query).view(),
        Route::Main if query.challenge.is_some() => OtherPage::ChallengeAddress(query).view(),
        Route::Main if query.is_scene => OtherPage::Embed(query).view(),
        Route::Main if query.is_interview() => OtherPage::InterviewAddress(query).view(),
        Route::Main => view! { <PageLayout query /> }.into_any(),
    }
}
