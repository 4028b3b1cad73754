//! Saving and opening a run as a file: for one that is too long for a link, or that the user wants to keep.

use std::time::Duration;

use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::{JsCast, JsValue};
use netsplit_session::session::{RunRecord, link};
use web_sys::{Blob, BlobPropertyBag, Event, HtmlAnchorElement, HtmlInputElement, Url};

use super::to_copy::ToCopy;
use crate::ui::desk::SavedRuns;
use crate::ui::lab::use_lab;

const NAME: &str = "netsplit-run.txt";

/// How long the object URL stays valid. Safari fetches it after the click, and the user may be asked for a file name first.
const FETCHED: Duration = Duration::from_secs(60);

/// Saves the run as a file, and opens one.
#[component]
pub(super) fn RunFile(record: RunRecord) -> impl IntoView {
    let lab = use_lab();
    let saved = expect_context::<SavedRuns>();
    let done = RwSignal::new(String::new());
    let text = RwSignal::new(None::<String>);
    let save = move |_| {
        let run = link::encode_whole(&record);
        // The browser does not tell whether a file was saved: a frame, a setting or the user may prevent it.
        let _ = download(&run, "text/plain", NAME);
        done.set(format!(
            "Saving {NAME} to your downloads. If no file appears, downloads are not allowed here. Copy this text into \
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
            match saved.open_file(lab, file).await {
                Ok(()) => lab.dialog.set(None),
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
            {move || text.get().map(|text| view! { <ToCopy label="Text" text id="run-text" /> })}
        </div>
    }
}

/// Saves a text as a file, and says so.
pub(crate) fn save(text: &str, kind: &str, name: &str) -> String {
    told(&download(text, kind, name), name)
}

/// Saves what a `data:` address holds, and says so.
pub(super) fn save_data(address: &str, name: &str) -> String {
    told(&click(address, name), name)
}

/// The browser does not tell whether a file was saved.
fn told(done: &Result<(), JsValue>, name: &str) -> String {
    match done {
        Ok(()) => format!("Saving {name} to your downloads. If no file appears, downloads are not allowed here."),
        Err(_) => "This browser makes no files here.".to_owned(),
    }
}

fn click(address: &str, name: &str) -> Result<(), JsValue> {
    let anchor: HtmlAnchorElement = document().create_element("a")?.dyn_into().map_err(|_| JsValue::NULL)?;
    anchor.set_href(address);
    anchor.set_download(name);
    anchor.click();
    Ok(())
}

/// Downloads a text as a file.
fn download(text: &str, kind: &str, name: &str) -> Result<(), JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    let parts = js_sys::Array::of1(&JsValue::from_str(text));
    let blob = Blob::new_with_str_sequence_and_options(&parts, &options)?;
    let address = Url::create_object_url_with_blob(&blob)?;
    click(&address, name)?;
    set_timeout(move || drop(Url::revoke_object_url(&address)), FETCHED);
    Ok(())
}
