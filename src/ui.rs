//! The user interface: Leptos components on top of the core library.
//!
//! The run lives outside the reactive graph: `run_state` holds it, advances it on each animation frame and publishes
//! what is visible as signals. Components read those signals and send commands. Everything they show about a protocol
//! comes from `view`, `guide` and `load-view`.
//!
//! `kit` is used by `playground`, and both by `pages`. Where a lower layer needs a higher one, it takes a context.

mod app;
mod kit;
mod pages;
mod playground;

use leptos::prelude::*;

use self::kit::modules::LoadError;
use self::kit::{panic_screen, url_parameters};
use self::playground::later::{self, runs::RunCode};

/// Mounts the page. From here on, a panic is also shown on the page. In a web worker, it answers the page's requests instead.
pub fn mount() {
    if web_sys::window().is_none() {
        return wasm_bindgen_futures::spawn_local(pages::work());
    }
    panic_screen::install_panic_hook();
    let query = url_parameters::Query::read();
    if query == url_parameters::Query::default() {
        return mount_with(query, None, None);
    }
    wasm_bindgen_futures::spawn_local(async move {
        let loaded = match pages::Module::of(&query) {
            Some(module) => module.load().await.map(|page| (page.runs, Some(page))),
            None => later::runs::load().await.map(|runs| (Some(runs), None)),
        };
        match loaded {
            Ok((runs, page)) => mount_with(query, runs, page),
            Err(LoadError) => panic_screen::show_error(
                "Part of its program could not be loaded. Check the connection, then load the page again.",
            ),
        }
    });
}

/// Mounts the page with the later modules that its address needs.
fn mount_with(query: url_parameters::Query, runs: Option<&'static RunCode>, page: Option<pages::PageCode>) {
    mount_to_body(move || {
        later::Later::provide(runs, page.and_then(|page| page.playground));
        pages::provide(page);
        view! { <app::App query page /> }
    });
}
