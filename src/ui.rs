//! The user interface: Leptos components on top of the core library.
//!
//! The run lives outside the reactive graph: `run_state` holds it, advances it on each animation frame and publishes
//! what is visible as signals. Components read those signals and send commands. Everything they show about a protocol
//! comes from `view`.

pub(crate) mod animation_loop;
pub(crate) mod app;
pub(crate) mod apps;
pub(crate) mod canvas;
pub(crate) mod canvas_colours;
pub(crate) mod catalogue;
pub(crate) mod clock_board;
pub(crate) mod context_menu;
pub(crate) mod databases;
pub(crate) mod deferred;
pub(crate) mod details;
pub(crate) mod dialogs;
pub(crate) mod dropped_files;
pub(crate) mod element_size;
pub(crate) mod embed;
pub(crate) mod export_picture;
pub(crate) mod fetch;
pub(crate) mod gallery;
pub(crate) mod glossary;
pub(crate) mod header;
pub(crate) mod icon;
pub(crate) mod inspector;
pub(crate) mod interventions;
pub(crate) mod interview;
pub(crate) mod lanes;
pub(crate) mod legend;
pub(crate) mod lessons;
pub(crate) mod load;
pub(crate) mod locks;
pub(crate) mod log;
pub(crate) mod log_board;
pub(crate) mod misclick_guard;
pub(crate) mod network_buttons;
pub(crate) mod new_window;
pub(crate) mod not_found;
pub(crate) mod other_pages;
pub(crate) mod page_layout;
pub(crate) mod panic_screen;
pub(crate) mod partition_log;
pub(crate) mod partition_preview;
pub(crate) mod playback;
pub(crate) mod popover;
pub(crate) mod prefs;
pub(crate) mod readings;
pub(crate) mod recording;
pub(crate) mod run_pool;
pub(crate) mod run_state;
pub(crate) mod runs;
pub(crate) mod saved_cluster;
pub(crate) mod scoreboard;
pub(crate) mod settings;
pub(crate) mod setup;
pub(crate) mod show_me;
pub(crate) mod side_by_side;
pub(crate) mod stage;
pub(crate) mod storage;
pub(crate) mod story;
pub(crate) mod text_size;
pub(crate) mod text_width;
pub(crate) mod time_labels;
pub(crate) mod time_slice;
pub(crate) mod timeline;
pub(crate) mod url_parameters;

use leptos::prelude::*;

/// Mounts the page. From here on, a panic is also shown on the page. In a web worker, it serves a sweep's runs instead.
pub fn mount() {
    if web_sys::window().is_none() {
        return wasm_bindgen_futures::spawn_local(other_pages::work());
    }
    panic_screen::install_panic_hook();
    let query = url_parameters::Query::read();
    if !other_pages::are_needed(&query) {
        return mount_to_body(|| view! { <app::App query /> });
    }
    wasm_bindgen_futures::spawn_local(async move {
        match other_pages::load().await {
            Ok(module) => mount_to_body(move || {
                provide_context(module);
                view! { <app::App query /> }
            }),
            Err(other_pages::LoadError) => panic_screen::show_error(
                "Part of its program could not be loaded. Check the connection, then load the page again.",
            ),
        }
    });
}
