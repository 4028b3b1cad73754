//! The root component: chooses the part of the page that the address asks for.

use leptos::prelude::*;

use super::canvas_colours::provide_palette;
use super::deferred::provide_whole;
use super::desk::Desk;
use super::embed::ScenePage;
use super::prefs::{provide_theme, take_up};
use super::runs::RunsPage;
use super::url_parameters::{Query, Wanted};
use crate::ui::databases::DatabasesPage;
use crate::ui::gallery::GalleryPage;
use crate::ui::lessons::{CataloguePage, TeachersPage};

#[component]
pub(crate) fn App() -> impl IntoView {
    let query = Query::read();
    // Pasting a link into the address bar of an open page may change only the fragment. The browser does not reload then, and the
    // old run would stay.
    let _ = window_event_listener(leptos::ev::hashchange, |_| drop(window().location().reload()));
    take_up();
    provide_theme(query.theme.as_deref(), query.is_scene);
    provide_palette();
    // An address with parameters or a run needs more than the first screen.
    provide_whole(query != Query::default());
    match query.wanted() {
        Wanted::Runs => view! { <div class="runs"><RunsPage query /></div> }.into_any(),
        Wanted::Catalogue => view! { <CataloguePage /> }.into_any(),
        Wanted::Pack => view! { <TeachersPage query is_pack=true /> }.into_any(),
        Wanted::Teacher => view! { <TeachersPage query is_pack=false /> }.into_any(),
        Wanted::Gallery => view! { <GalleryPage /> }.into_any(),
        Wanted::Databases => view! { <DatabasesPage /> }.into_any(),
        Wanted::Desk if query.is_scene => view! { <ScenePage query /> }.into_any(),
        Wanted::Desk => view! { <Desk query /> }.into_any(),
    }
}
