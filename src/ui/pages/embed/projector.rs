//! The projector view for a lecture hall: a lesson that fills its window, with a QR code for the current step. It is
//! controlled by a remote or from the teacher's window (`ui::lessons::teacher`).

use leptos::prelude::*;
use netsplit_guide::lessons::qr_code::qr_code;

use super::Scene;
use crate::ui::playground::dialogs::page_url;

/// Shows a QR code that links to the current lesson step, and makes the F key toggle full screen.
#[component]
pub(super) fn ProjectorOverlay(scene: Scene) -> impl IntoView {
    let keys = window_event_listener(leptos::ev::keydown, |event| {
        if event.key().eq_ignore_ascii_case("f") && !event.ctrl_key() && !event.meta_key() {
            match document().fullscreen_element() {
                Some(_) => document().exit_fullscreen(),
                None => drop(document().document_element().map(|root| root.request_fullscreen())),
            }
        }
    });
    on_cleanup(move || keys.remove());
    move || {
        let step = scene.run_state.guided.lesson_query.get();
        // The runs of a step share its code.
        let address = format!("{}{}", page_url(), step.split("&option").next()?);
        let (side, path) = qr_code(&address).filter(|_| address.starts_with("http"))?;
        Some(view! {
            <svg class="qr" role="img" aria-label=format!("QR code of {address}") viewBox=format!("0 0 {side} {side}")>
                <path d=path></path>
            </svg>
        })
    }
}
