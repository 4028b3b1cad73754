//! Files that are dropped on the page. A recording has a page of its own, and gets there through the tab's session storage.

use js_sys::Reflect;
use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DragEvent, File, FileList, Storage};

pub(crate) const RECORDING_PAGE: &str = "?page=recording";

const RECORDING_KEY: &str = "netsplit.recording";

/// Calls `open` with a file that is dropped anywhere on the page, for as long as the calling component lives.
pub(crate) fn listen(open: impl Fn(File) + 'static) {
    listen_for_all(move |files| files.get(0).into_iter().for_each(&open));
}

/// Like [`listen`], for a page that takes several files at once.
pub(crate) fn listen_for_all(open: impl Fn(FileList) + 'static) {
    // The browser would leave the page and show the file instead.
    let over = window_event_listener(leptos::ev::dragover, move |event| {
        if has_files(&event) {
            event.prevent_default();
        }
    });
    let dropped = window_event_listener(leptos::ev::drop, move |event| {
        let Some(files) = files(&event).filter(|files| files.length() > 0) else { return };
        event.prevent_default();
        open(files);
    });
    on_cleanup(move || {
        over.remove();
        dropped.remove();
    });
}

/// Reads a file's contents as text.
pub(crate) async fn read(file: &File) -> Result<String, String> {
    let text = JsFuture::from(file.text()).await.map_err(|_| "this browser could not read it")?;
    Ok(text.as_string().unwrap_or_default())
}

/// Lets a page that opens no files of its own take a dropped recording. It draws nothing but an error.
#[component]
pub(crate) fn RecordingDrop() -> impl IntoView {
    let error = RwSignal::new(None);
    listen(move |file| {
        spawn_local(async move {
            error.set(
                open_as_recording(&file).await.err().map(|why| format!("{} cannot be opened: {why}.", file.name())),
            );
        });
    });
    move || error.get().map(|text| view! { <p class="replay-error" role="alert">{text}</p> })
}

/// Goes to the page of recordings with this file.
pub(crate) async fn open_as_recording(file: &File) -> Result<(), String> {
    netsplit_recording::Recording::check_size(file.size() as usize).map_err(|error| error.to_string())?;
    if !keep_recording(&file.name(), &read(file).await?) {
        return Err("this browser’s storage is blocked or full. Choose Databases, then Open a recording".to_owned());
    }
    window().location().set_href(RECORDING_PAGE).map_err(|_| "this browser stays on the page".to_owned())
}

/// Returns whether it was stored.
pub(crate) fn keep_recording(name: &str, text: &str) -> bool {
    session_storage().is_some_and(|it| it.set_item(RECORDING_KEY, &format!("{name}/{text}")).is_ok())
}

/// The name and text of the recording that this tab opened last.
pub(crate) fn kept_recording() -> Option<(String, String)> {
    let kept = session_storage()?.get_item(RECORDING_KEY).ok()??;
    kept.split_once('/').map(|(name, text)| (name.to_owned(), text.to_owned()))
}

fn session_storage() -> Option<Storage> {
    window().session_storage().ok().flatten()
}

/// Whether files are being dragged, rather than text or an image from the page. Their contents are unknown until they
/// are dropped.
fn has_files(event: &DragEvent) -> bool {
    let types = Reflect::get(event, &"dataTransfer".into()).and_then(|data| Reflect::get(&data, &"types".into()));
    types.is_ok_and(|types| js_sys::Array::from(&types).includes(&"Files".into(), 0))
}

/// The files that a drag-and-drop event carries.
fn files(event: &DragEvent) -> Option<FileList> {
    let data = Reflect::get(event, &"dataTransfer".into()).ok()?;
    Reflect::get(&data, &"files".into()).ok()?.dyn_into().ok()
}
