//! What the user brings: files that are chosen or dropped, and text that is pasted or typed.

use js_sys::{Function, Reflect, Uint8Array};
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_histories::Options;
use netsplit_histories::study::BYTES_MAX;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Event, File, FileList};

use super::{Page, address, exercise};
use crate::ui::kit::url_parameters::exercise_fragment;
use crate::ui::kit::{dropped_files, fetch};

/// The bytes stay outside the program's memory, since only the worker reads them.
#[derive(Clone, Default)]
pub(super) struct Source {
    pub(super) files: Vec<(String, Uint8Array)>,
    /// The text, if it is a typed exercise.
    pub(super) exercise: Option<String>,
}

impl Source {
    fn of(name: &str, bytes: &[u8]) -> Self {
        Self { files: vec![(name.to_owned(), Uint8Array::from(bytes))], exercise: None }
    }

    pub(super) fn exercise(text: String) -> Self {
        Self { files: Self::of(exercise::NAME, text.as_bytes()).files, exercise: Some(text) }
    }
}

/// The size limit, as it is stated.
pub(super) fn limit() -> String {
    format!("{} MB", BYTES_MAX / 1_000_000)
}

/// Shows an error and returns true if a history of so many bytes is too large.
fn refuses(page: Page, name: &str, bytes: f64) -> bool {
    let is_too_large = bytes > BYTES_MAX as f64;
    if is_too_large {
        let (size, limit) = ((bytes / 1e6).ceil(), limit());
        page.checks.refuse(
            format!("this page takes up to {limit}, and {name} has {size} MB. `netsplit check` takes up to 1 GB")
                .into(),
        );
    }
    is_too_large
}

pub(super) fn open_exercise(page: Page, text: String) {
    address::enter(page, Some(&exercise_fragment(&text)));
    page.draft.set(text.clone());
    page.checks.open(Source::exercise(text), exercise::options());
}

/// Opens a text that may be in any format.
pub(super) fn open_text(page: Page, text: &str) {
    if !refuses(page, "the text", text.len() as f64) {
        address::enter(page, None);
        page.checks.open(Source::of("Pasted text", text.as_bytes()), Options::default());
    }
}

/// Opens one file, or several as the logs of one test.
pub(super) fn open_files(page: Page, list: &FileList) {
    let files: Vec<File> = (0..list.length()).filter_map(|at| list.get(at)).collect();
    let name = Vec::from_iter(files.iter().map(File::name)).join(" + ");
    if files.is_empty() || refuses(page, &name, files.iter().map(|file| file.size()).sum()) {
        return;
    }
    address::enter(page, None);
    let is_wanted = page.checks.start_reading(&name);
    spawn_local(async move {
        let mut source = Source::default();
        for file in files {
            let Ok(buffer) = JsFuture::from(file.array_buffer()).await else {
                return page
                    .checks
                    .refuse(format!("this browser couldn’t read {}. Is it a folder?", file.name()).into());
            };
            source.files.push((file.name(), Uint8Array::new(&buffer)));
        }
        if is_wanted() {
            page.checks.open(source, Options::default());
        }
    });
}

pub(super) fn open_redis(page: Page) {
    const NAME: &str = "redis.jsonl";
    let is_wanted = page.checks.start_reading(NAME);
    spawn_local(async move {
        match fetch::bytes(&format!("recordings/{NAME}")).await {
            _ if !is_wanted() => {}
            Ok(bytes) => page.checks.open(Source::of(NAME, &bytes), Options::default()),
            Err(error) => page.checks.refuse(format!("the recording couldn’t be loaded: {error}").into()),
        }
    });
}

/// Opens whatever is dropped on the page, or pasted outside a text field.
pub(super) fn listen(page: Page) {
    dropped_files::listen_for_all(move |files| open_files(page, &files));
    let _ = window_event_listener_untyped("paste", move |event| {
        let field = document().active_element().filter(|it| it.matches("input, textarea").unwrap_or_default());
        match pasted_text(&event).filter(|text| field.is_none() && !text.trim().is_empty()) {
            Some(text) if exercise::is_one(&text) => open_exercise(page, text),
            Some(text) => open_text(page, &text),
            None => {}
        }
    });
}

pub(super) fn pasted_text(event: &Event) -> Option<String> {
    let data = Reflect::get(event, &"clipboardData".into()).ok()?;
    let read: Function = Reflect::get(&data, &"getData".into()).ok()?.dyn_into().ok()?;
    read.call1(&data, &"text/plain".into()).ok()?.as_string()
}
