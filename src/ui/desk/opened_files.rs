//! Opens saved runs: from a file that was chosen, or dropped on the page. Whatever was open before stays within reach.

use js_sys::Reflect;
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos::wasm_bindgen::JsCast;
use netsplit_session::session::link::{self, LinkError};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DragEvent, File, FileList};

use super::load::{Loaded, open, watch};
use crate::ui::dialogs::page_address;
use crate::ui::first_screen::home;
use crate::ui::lab::Lab;

/// No saved run has more bytes, even if an editor has saved it as UTF-16.
const BYTES_MAX: f64 = 3_000_000.0;

/// Context: opens saved runs in place of what the page shows.
#[derive(Clone, Copy)]
pub(crate) struct SavedRuns(pub(super) RwSignal<Loaded>);

impl SavedRuns {
    /// Opens the run in a file. Whatever the page shows stays if that fails.
    ///
    /// # Errors
    /// When the file contains no run, or one that cannot be replayed: the reason, with the file's name.
    pub(crate) async fn open_file(self, lab: Lab, file: File) -> Result<(), String> {
        let opened = if file.size() > BYTES_MAX {
            Err("it is too large for a Netsplit run".to_owned())
        } else {
            match JsFuture::from(file.text()).await {
                Ok(text) => self.open(lab, &text.as_string().unwrap_or_default()).await,
                Err(_) => Err("this browser could not read it".to_owned()),
            }
        };
        opened.map_err(|reason| format!("{} cannot be opened: {reason}", file.name()))
    }

    async fn open(self, lab: Lab, text: &str) -> Result<(), String> {
        let record = link::decode(text).map_err(|error| match error {
            LinkError::NoRun | LinkError::NotOurs => "it does not contain a Netsplit run".to_owned(),
            LinkError::Damaged => "the run in it is damaged or cut short. Save or copy it again, whole".to_owned(),
            error => error.to_string(),
        })?;
        if matches!(self.0.get_untracked(), Loaded::Lesson(..) | Loaded::Interview(..)) {
            // Lessons have runs of their own. The browser's Back key returns to the step.
            let address = format!("{}#{}", page_address(), link::encode_whole(&record));
            return window().location().set_href(&address).map_err(|_| "this browser stays in the lesson".to_owned());
        }
        let run = open(lab, record).await?;
        let is_alone = run.store.is_none() && lab.other_store().is_none();
        lab.set_twin(None);
        if is_alone {
            lab.put_aside(&run.session);
        }
        lab.is_home.set(false);
        home::leave(lab);
        watch(lab, run).await;
        self.0.set(Loaded::Scenario);
        if is_alone {
            lab.spoken.set("The saved run is open. Undo returns to the run before it.".to_owned());
        }
        Ok(())
    }

    /// Opens a file that is dropped anywhere on the page.
    pub(super) fn take_dropped(self, lab: Lab) {
        // The browser would leave the page and show the file instead.
        let over = window_event_listener(leptos::ev::dragover, move |event| {
            if has_files(&event) {
                event.prevent_default();
            }
        });
        let dropped = window_event_listener(leptos::ev::drop, move |event| {
            let Some(file) = files(&event).and_then(|files| files.get(0)) else { return };
            event.prevent_default();
            spawn_local(async move {
                match self.open_file(lab, file).await {
                    Ok(()) => lab.dialog.set(None),
                    Err(reason) => lab.notice.set(Some(reason)),
                }
            });
        });
        on_cleanup(move || {
            over.remove();
            dropped.remove();
        });
    }
}

/// Whether files are dragged, and not a text or a picture of the page. What they are is only known once they are dropped.
fn has_files(event: &DragEvent) -> bool {
    let types = Reflect::get(event, &"dataTransfer".into()).and_then(|data| Reflect::get(&data, &"types".into()));
    types.is_ok_and(|types| js_sys::Array::from(&types).includes(&"Files".into(), 0))
}

fn files(event: &DragEvent) -> Option<FileList> {
    let data = Reflect::get(event, &"dataTransfer".into()).ok()?;
    Reflect::get(&data, &"files".into()).ok()?.dyn_into().ok()
}
