//! What every page is built from: the header, preferences, storage, fetching, timing and small widgets. It knows nothing of runs.

pub(crate) mod animation_loop;
pub(crate) mod canvas;
pub(crate) mod canvas_colours;
pub(crate) mod catalogue;
pub(crate) mod copy_field;
pub(crate) mod deferred;
pub(crate) mod dropped_files;
pub(crate) mod element_size;
pub(crate) mod fetch;
pub(crate) mod focus;
pub(crate) mod glossary;
pub(crate) mod header;
pub(crate) mod icon;
pub(crate) mod misclick_guard;
pub(crate) mod modal;
pub(crate) mod not_found;
pub(crate) mod panic_screen;
pub(crate) mod playhead;
pub(crate) mod popover;
pub(crate) mod prefs;
pub(crate) mod storage;
pub(crate) mod text_size;
pub(crate) mod text_width;
pub(crate) mod time_labels;
pub(crate) mod time_slice;
pub(crate) mod url_parameters;
