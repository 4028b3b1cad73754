//! Saving and opening a run as a file: for one that is too long for a link, or that the user wants to keep.

use std::time::Duration;

use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::{JsCast, JsValue};
use netsplit_session::session::{RunRecord, link};
use web_sys::{Blob, BlobPropertyBag, Event, HtmlAnchorElement, HtmlInputElement, Url};

use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::exporter::ExportedFile;
use crate::ui::playground::new_window::host_window;
use crate::ui::playground::page_layout::SavedRuns;
use crate::ui::playground::run_state::use_run_state;

/// The file name under which a saved run is downloaded.
const FILE_NAME: &str = "netsplit-run.txt";

/// How long a download's object URL stays valid. Safari fetches it after the click, and the user may be asked for a
/// file name first.
const OBJECT_URL_LIFETIME: Duration = Duration::from_secs(60);

/// Saves the run as a file, and opens one.
#[component]
pub(super) fn RunFile(record: RunRecord) -> impl IntoView {
    let run_state = use_run_state();
    let saved = expect_context::<SavedRuns>();
    let done = RwSignal::new(String::new());
    let text = RwSignal::new(None::<String>);
    let save = move |_| {
        let run = link::encode_whole(&record);
        // The browser does not tell whether a file was saved: a frame, a setting or the user may prevent it.
        let _ = download(&run, "text/plain", FILE_NAME);
        done.set(format!(
            "Saving {FILE_NAME} to your downloads. If no file appears, downloads are not allowed here. Copy this text into \
             a text file instead: it opens the same run."
        ));
        text.set(Some(run));
    };
    let open = move |event: Event| {
        let Some(input) = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok()) else { return };
        let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
        // Without this, choosing the same file again would trigger no `change` event.
        input.set_value("");
        text.set(None);
        done.set("Opening …".to_owned());
        spawn_local(async move {
            match saved.open_file(run_state, file).await {
                Ok(()) => run_state.dialog.set(None),
                Err(reason) => done.set(format!("{reason}.")),
            }
        });
    };
    view! {
        <div class="run-file">
            <button type="button" class="go quiet" on:click=save>"Save the run as a file"</button>
            <label class="go quiet open-run">
                "Open a saved run"
                // Any kind of file: a download may have lost its extension, or have another.
                <input type="file" class="unseen" on:change=open />
            </label>
            <p role="status">{move || done.get()}</p>
            {move || text.get().map(|text| view! { <CopyField label="Text" text id="run-text" /> })}
        </div>
    }
}

/// Downloads text as a file of MIME type `kind`, and returns a status message.
pub(crate) fn save_text(text: &str, kind: &str, name: &str) -> String {
    download_status(&download(text, kind, name), name)
}

/// Downloads a file, and returns a status message.
pub(crate) fn save_blob(blob: &Blob, name: &str) -> String {
    download_status(&download_blob(blob, name), name)
}

/// Downloads what the exporter has made, and returns a status message.
pub(crate) fn save_exported(files: Result<Vec<ExportedFile>, String>) -> String {
    let files = match files {
        Ok(files) => files,
        Err(reason) => return export_failure(&reason),
    };
    let names: Vec<String> = files.iter().map(ExportedFile::name).collect();
    download_status(&files.iter().try_for_each(|file| download_blob(&file.blob(), &file.name())), &names.join(" and "))
}

/// The status message for an export that has failed.
pub(crate) fn export_failure(reason: &str) -> String {
    format!("Nothing was saved: {}.", reason.trim_end_matches('.'))
}

/// The status message for a download. A frame may forbid downloads, and browsers don't report that.
fn download_status(done: &Result<(), JsValue>, name: &str) -> String {
    match done {
        Ok(()) if host_window().is_none() => format!("Saving {name} to your downloads."),
        Ok(()) => format!("Saving {name} to your downloads. If no file appears, downloads are not allowed here."),
        Err(_) => "This browser can't save files here.".to_owned(),
    }
}

/// Downloads a text as a file.
fn download(text: &str, kind: &str, name: &str) -> Result<(), JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let parts = js_sys::Array::of1(&JsValue::from_str(text));
    download_blob(&Blob::new_with_str_sequence_and_options(&parts, &options)?, name)
}

/// Starts a download by clicking a temporary link.
fn download_blob(blob: &Blob, name: &str) -> Result<(), JsValue> {
    let address = Url::create_object_url_with_blob(blob)?;
    let anchor: HtmlAnchorElement = document().create_element("a")?.unchecked_into();
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    set_timeout(move || drop(Url::revoke_object_url(&address)), OBJECT_URL_LIFETIME);
    Ok(())
}
