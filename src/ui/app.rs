//! The root component: routes to the page that the URL asks for.

use leptos::prelude::*;

use crate::ui::kit::canvas_colours::provide_palette;
use crate::ui::kit::deferred::provide_deferred_mount;
use crate::ui::kit::focus::keep_focus;
use crate::ui::kit::not_found::NotFoundPage;
use crate::ui::kit::panic_screen::remove_boot_message;
use crate::ui::kit::prefs::{apply_stored, provide_theme};
use crate::ui::kit::url_parameters::{Query, Route};
use crate::ui::pages::PageCode;
use crate::ui::playground::page_layout::PageLayout;

/// The root component: sets up theme and preferences, and shows the page that the URL asks for. `page` is its code, unless
/// it is the playground.
#[component]
pub(crate) fn App(query: Query, page: Option<PageCode>) -> impl IntoView {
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
    match page {
        Some(page) => (page.render)(query),
        None if query.route() == Route::NotFound => view! { <NotFoundPage /> }.into_any(),
        None => view! { <PageLayout query /> }.into_any(),
    }
}
