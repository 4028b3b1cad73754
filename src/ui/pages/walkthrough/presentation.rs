//! Presents the walkthrough from the editor: its slide in a frame that fills the screen, as a deck would show it.

use leptos::html::{Dialog, Iframe};
use leptos::prelude::*;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::MessageEvent;

use super::editor::Editor;
use crate::ui::kit::icon::Icon;
use crate::ui::playground::dialogs::page_url;

/// Opens the slide, and asks for the whole screen. Where that is refused, the slide fills the window.
pub(super) fn start(editor: Editor) {
    editor.pause();
    editor.save();
    editor.is_presenting.set(true);
    document().document_element().inspect(|page| drop(page.request_fullscreen()));
}

pub(super) fn overlay(editor: Editor) -> impl IntoView {
    move || editor.is_presenting.get().then(|| untrack(|| slide(editor)))
}

fn slide(editor: Editor) -> impl IntoView {
    let (dialog, frame) = (NodeRef::<Dialog>::new(), NodeRef::<Iframe>::new());
    let close = move || dialog.get_untracked().into_iter().for_each(|dialog| dialog.close());
    Effect::new(move |_| dialog.get().map(|dialog| dialog.show_modal()).is_some());
    // Escape leaves full screen without reaching the page.
    let fullscreen = window_event_listener_untyped("fullscreenchange", move |_| {
        if document().fullscreen_element().is_none() {
            close();
        }
    });
    let messages = window_event_listener_untyped("message", move |event| {
        let (event, slide) =
            (event.unchecked_into::<MessageEvent>(), frame.get_untracked().and_then(|it| it.content_window()));
        if event.source().map(JsValue::from) == slide.map(JsValue::from) && leaves_the_slide(&event.data()) {
            close();
        }
    });
    on_cleanup(move || {
        fullscreen.remove();
        messages.remove();
    });
    let closed = move |_| {
        editor.is_presenting.set(false);
        if document().fullscreen_element().is_some() {
            document().exit_fullscreen();
        }
    };
    let take_keys = move |_| drop(frame.get_untracked().and_then(|it| it.content_window()).map(|it| it.focus()));
    let theme = document()
        .document_element()
        .and_then(|it| it.get_attribute("data-theme"))
        .unwrap_or_else(|| "auto".to_owned());
    let address = format!("{}?embed=1&mode=present&theme={theme}#{}", page_url(), editor.fragment());
    view! {
        <dialog class="presentation" aria-label="Presentation" node_ref=dialog on:close=closed>
            <iframe title="The slide. Press the right arrow key or click to go on." src=address node_ref=frame on:load=take_keys></iframe>
            <button type="button" class="go quiet" on:click=move |_| close()><Icon name="cross" /> "Back to the editor"</button>
        </dialog>
    }
}

/// Whether a slide's message passes on Escape. One press too many after the last step mustn't show an audience the editor.
fn leaves_the_slide(message: &JsValue) -> bool {
    let field = |name: &str| js_sys::Reflect::get(message, &name.into()).ok().and_then(|value| value.as_string());
    field("type").as_deref() == Some("key") && field("key").as_deref() == Some("Escape")
}
