//! The root component: routes to the page that the URL asks for.

use leptos::prelude::*;

use super::canvas_colours::provide_palette;
use super::deferred::provide_deferred_mount;
use super::embed::ScenePage;
use super::not_found::NotFoundPage;
use super::page_layout::PageLayout;
use super::panic_screen::remove_boot_message;
use super::prefs::{apply_stored, provide_theme};
use super::runs::RunsPage;
use super::url_parameters::{Query, Route};
use crate::ui::databases::DatabasesPage;
use crate::ui::gallery::GalleryPage;
use crate::ui::lessons::{CataloguePage, TeachersPage};

/// The root component: sets up theme and preferences, and shows the page that the URL asks for.
#[component]
pub(crate) fn App() -> impl IntoView {
    let query = Query::read();
    // Pasting a link into the address bar of an open page may change only the fragment. The browser does not reload then, and the
    // old run would stay.
    let _ = window_event_listener(leptos::ev::hashchange, |_| drop(window().location().reload()));
    apply_stored();
    provide_theme(query.theme.as_deref(), query.is_scene);
    provide_palette();
    // A URL with parameters or a run needs more than the first screen, so mount everything at once.
    provide_deferred_mount(query != Query::default());
    // The main page removes it once its run has loaded.
    if query.route() != Route::Main || query.is_scene {
        remove_boot_message();
    }
    match query.route() {
        Route::NotFound => view! { <NotFoundPage /> }.into_any(),
        Route::Runs => view! { <div class="runs"><RunsPage query /></div> }.into_any(),
        Route::Catalogue => view! { <CataloguePage /> }.into_any(),
        Route::TeacherPack => view! { <TeachersPage query is_pack=true /> }.into_any(),
        Route::Teacher => view! { <TeachersPage query is_pack=false /> }.into_any(),
        Route::Gallery => view! { <GalleryPage /> }.into_any(),
        Route::Databases => view! { <DatabasesPage /> }.into_any(),
        Route::Main if query.is_scene => view! { <ScenePage query /> }.into_any(),
        Route::Main => view! { <PageLayout query /> }.into_any(),
    }
}
