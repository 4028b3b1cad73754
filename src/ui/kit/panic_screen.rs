//! What the page shows after a panic. The elements for it are in `index.html`, outside of what Leptos renders, since after a
//! panic nothing is rendered any more.

use std::panic::{self, PanicHookInfo};

use leptos::prelude::document;
use netsplit_session::session::{RunRecord, link};

#[expect(clippy::disallowed_types, reason = "the page has one thread, and a panic can be told nothing in another way")]
mod last_run {
    use netsplit_session::session::RunRecord;
    use std::cell::RefCell;

    thread_local! {
        /// The run as of the last intervention, so that a panic can offer it.
        pub(crate) static RUN: RefCell<Option<RunRecord>> = const { RefCell::new(None) };
    }
}
use last_run::RUN;

/// Saves the run so that the panic screen can offer a link to it.
pub(crate) fn save_run(record: Option<&RunRecord>) {
    RUN.with(|run| {
        if let Ok(mut run) = run.try_borrow_mut() {
            *run = record.cloned();
        }
    });
}

/// Shows a panic on the page and in the console.
pub(crate) fn install_panic_hook() {
    panic::set_hook(Box::new(|info| {
        show_panic(info);
        console_error_panic_hook::hook(info);
    }));
}

/// Removes the still frame that `index.html` shows while the page loads.
pub(crate) fn remove_boot_message() {
    if let Some(boot) = document().get_element_by_id("boot") {
        boot.remove();
    }
}

/// Shows a panic's message and location, and a link to the run so far.
fn show_panic(info: &PanicHookInfo<'_>) {
    let place = info.location().map(|at| format!(" ({}:{})", at.file(), at.line())).unwrap_or_default();
    let message = info.payload_as_str().unwrap_or("no message");
    offer_run(&document());
    show_error(&format!("This is a bug in Netsplit, not a mistake of yours: {message}{place}"));
}

/// Reveals the error screen in `index.html` with this text.
pub(crate) fn show_error(message: &str) {
    let by_id = |id: &str| document().get_element_by_id(id);
    let (Some(trouble), Some(text)) = (by_id("trouble"), by_id("trouble-text")) else { return };
    text.set_text_content(Some(message));
    remove_boot_message();
    // Hidden by an attribute and not by an inline style, which the content security policy forbids.
    let _ = trouble.remove_attribute("hidden");
}

/// Shows a link to the run so far, which opens the run at the same position.
fn offer_run(document: &web_sys::Document) {
    let run = RUN.with(|run| run.try_borrow().ok().and_then(|run| run.clone()));
    // The whole run, however long: if it is too long for an address, it can still be opened from a file, or pasted.
    let fragment = run.map(|run| link::encode_whole(&run));
    let (Some(fragment), Some(part), Some(field)) =
        (fragment, document.get_element_by_id("trouble-run"), document.get_element_by_id("trouble-link"))
    else {
        return;
    };
    let base = document.base_uri().ok().flatten().unwrap_or_default();
    let base = base.split(['#', '?']).next().unwrap_or_default();
    let _ = field.set_attribute("value", &format!("{base}#{fragment}"));
    let _ = part.remove_attribute("hidden");
}
