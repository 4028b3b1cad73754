//! How the teacher's window controls the projector window and its two previews, using the slide deck protocol
//! (`ui::embed::slide_deck`). Until the projector window is open, the first preview stands in for it, so that the
//! teacher can rehearse.

use leptos::html::Iframe;
use leptos::prelude::*;
use wasm_bindgen::JsValue;
use web_sys::{MessageEvent, Window};

use crate::ui::kit::js_values::js_object;
use crate::ui::pages::embed::message::IncomingMessage;

/// How far the lesson has advanced on the projector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct ProjectorPosition {
    pub(super) step: usize,
    /// How much of the step was shown: a number that grows with each press.
    pub(super) progress: usize,
    pub(super) is_playing: bool,
    pub(super) has_next: bool,
}

/// The teacher's window's connection to the projector window and its previews.
#[derive(Clone, Copy)]
pub(super) struct ProjectorRemote {
    pub(super) position: RwSignal<ProjectorPosition>,
    /// Whether the teacher has paused a run before its end.
    pub(super) is_paused: RwSignal<bool>,
    /// The projector window, while it is open.
    pub(super) projector: RwSignal<Option<Window>, LocalStorage>,
    /// The preview of the projector, and the preview of the next press.
    pub(super) previews: [NodeRef<Iframe>; 2],
}

/// Sends another window a slide deck control message of type `kind`, with these fields.
fn post_message(to: &Window, kind: &str, fields: &[(&str, JsValue)]) {
    let all = [&[("netsplit", 1.into()), ("type", kind.into())], fields].concat();
    // A page that is opened from a file has no origin to name, and these messages hold no secret.
    let _ = to.post_message(&js_object(&all), "*");
}

impl ProjectorRemote {
    /// Creates a remote control at lesson step `step`, and starts listening for messages from the projector and preview
    /// windows.
    pub(super) fn new(step: usize) -> Self {
        let remote = Self {
            position: RwSignal::new(ProjectorPosition { step, has_next: true, ..ProjectorPosition::default() }),
            is_paused: RwSignal::new(false),
            projector: RwSignal::new_local(None),
            previews: [NodeRef::new(), NodeRef::new()],
        };
        let handle = window_event_listener(leptos::ev::message, move |event| remote.handle_message(&event));
        on_cleanup(move || handle.remove());
        remote
    }

    /// The window of a preview iframe: 0 mirrors the projector, and 1 shows what the next key press will bring.
    fn preview(self, at: usize) -> Option<Window> {
        self.previews[at].get_untracked()?.content_window()
    }

    /// The window that receives the teacher's key presses: the projector, or else the first preview.
    fn controlled_window(self) -> Option<Window> {
        self.projector.get_untracked().or_else(|| self.preview(0))
    }

    /// Checks whether the projector window has been closed, for which there is no event.
    pub(super) fn poll_projector_closed(self) {
        if self.projector.read_untracked().as_ref().is_some_and(|wall| wall.closed().unwrap_or(true)) {
            self.projector.set(None);
        }
    }

    /// Opens the projector window. Returns whether the browser allowed it.
    pub(super) fn open_projector(self, address: &str) -> bool {
        let opened = window().open_with_url_and_target_and_features(address, "netsplit-wall", "width=1280,height=720");
        self.projector.set(opened.ok().flatten());
        self.projector.read_untracked().is_some()
    }

    /// Sends a key press to the projector window, or to the first preview if no projector is open.
    pub(super) fn press(self, key: &str) {
        self.is_paused.set(false);
        self.poll_projector_closed();
        self.controlled_window().inspect(|leader| post_message(leader, "key", &[("key", key.into())]));
        // Skipping to the end of a paused run doesn't change the position that the projector reports.
        self.sync_previews();
    }

    /// Whether a run has begun and not ended. Tracked.
    pub(super) fn is_running(self) -> bool {
        self.position.get().is_playing || self.is_paused.get()
    }

    /// Pauses or resumes the run on the projector, and in the preview that mirrors it.
    pub(super) fn toggle_pause(self) {
        let pauses = !self.is_paused.get_untracked();
        self.is_paused.set(pauses);
        for window in self.projector.get_untracked().into_iter().chain(self.preview(0)) {
            post_message(&window, if pauses { "pause" } else { "play" }, &[]);
        }
    }

    /// Makes the projector window, or the first preview if none is open, jump to the lesson step with this id.
    pub(super) fn go_to(self, step: &str) {
        self.poll_projector_closed();
        self.controlled_window().inspect(|leader| post_message(leader, "step", &[("to", step.into())]));
    }

    /// Handles a message from the projector or a preview: answers its handshake or records the projector's position,
    /// then updates the previews.
    fn handle_message(self, event: &MessageEvent) {
        let mut own = self.projector.get_untracked().into_iter().chain(self.preview(0)).chain(self.preview(1));
        let Some(from) = event.source().and_then(|source| own.find(|it| js_sys::Object::is(it, &source))) else {
            return;
        };
        let Ok(Some(message)) = IncomingMessage::read(&event.data()) else { return };
        match message.text("type").as_deref() {
            Some("ready") => post_message(&from, "deck", &[]),
            Some("left") if Some(from) == self.controlled_window() => {
                let number = |name| message.number(name).unwrap_or_default() as usize;
                let (plays, has_next) = (message.is_truthy("plays"), message.is_truthy("next"));
                if plays || number("step") != self.position.get_untracked().step {
                    self.is_paused.set(false);
                }
                self.position.set(ProjectorPosition {
                    step: number("step"),
                    progress: number("shown"),
                    is_playing: plays,
                    has_next,
                });
            }
            Some("left") => {}
            _ => return,
        }
        self.sync_previews();
    }

    /// Moves one preview to the projector's position in the lesson, and the other one key press further.
    fn sync_previews(self) {
        let ProjectorPosition { step, progress: shown, .. } = self.position.get_untracked();
        let plays = untrack(|| self.is_running());
        for (at, preview) in (0..2).filter_map(|at| Some((at, self.preview(at)?))) {
            if Some(&preview) != self.controlled_window().as_ref() {
                let ahead = ("ahead", (at == 1).into());
                post_message(
                    &preview,
                    "show",
                    &[("step", step.into()), ("shown", shown.into()), ("plays", plays.into()), ahead],
                );
            }
        }
    }
}
