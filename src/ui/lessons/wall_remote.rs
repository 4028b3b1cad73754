//! How the teacher's window steers the wall and its two previews: with the messages of a deck (`ui::embed::slide_deck`). Until the wall
//! is open, the first preview takes its place, so that a teacher can rehearse.

use leptos::html::Iframe;
use leptos::prelude::*;
use wasm_bindgen::JsValue;
use web_sys::{MessageEvent, Window};

use crate::ui::embed::message::{Letter, object};

/// Where the wall is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct OnWall {
    pub(super) step: usize,
    /// How much of the step was shown: a number that grows with each press.
    pub(super) shown: usize,
    pub(super) plays: bool,
    pub(super) has_next: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Remote {
    pub(super) on_wall: RwSignal<OnWall>,
    pub(super) wall: RwSignal<Option<Window>, LocalStorage>,
    /// The preview of the wall, and that of what the next press does.
    pub(super) previews: [NodeRef<Iframe>; 2],
}

fn tell(to: &Window, kind: &str, fields: &[(&str, JsValue)]) {
    let all = [&[("netsplit", 1.into()), ("type", kind.into())], fields].concat();
    // A page that is opened from a file has no origin to name, and these messages hold no secret.
    let _ = to.post_message(&object(&all), "*");
}

impl Remote {
    pub(super) fn new(step: usize) -> Self {
        let remote = Self {
            on_wall: RwSignal::new(OnWall { step, has_next: true, ..OnWall::default() }),
            wall: RwSignal::new_local(None),
            previews: [NodeRef::new(), NodeRef::new()],
        };
        let handle = window_event_listener(leptos::ev::message, move |event| remote.hear(&event));
        on_cleanup(move || handle.remove());
        remote
    }

    fn preview(self, at: usize) -> Option<Window> {
        self.previews[at].get_untracked()?.content_window()
    }

    /// The window that takes the presses.
    fn leader(self) -> Option<Window> {
        self.wall.get_untracked().or_else(|| self.preview(0))
    }

    /// Notices that the wall was closed. No event tells that.
    pub(super) fn look_at_wall(self) {
        if self.wall.read_untracked().as_ref().is_some_and(|wall| wall.closed().unwrap_or(true)) {
            self.wall.set(None);
        }
    }

    /// Returns whether the browser has opened it.
    pub(super) fn open_wall(self, address: &str) -> bool {
        let opened = window().open_with_url_and_target_and_features(address, "netsplit-wall", "width=1280,height=720");
        self.wall.set(opened.ok().flatten());
        self.wall.read_untracked().is_some()
    }

    pub(super) fn press(self, key: &str) {
        self.look_at_wall();
        self.leader().inspect(|leader| tell(leader, "key", &[("key", key.into())]));
    }

    pub(super) fn go_to(self, step: usize) {
        self.look_at_wall();
        self.leader().inspect(|leader| tell(leader, "step", &[("to", (step + 1).into())]));
    }

    fn hear(self, event: &MessageEvent) {
        let mut own = self.wall.get_untracked().into_iter().chain(self.preview(0)).chain(self.preview(1));
        let Some(from) = event.source().and_then(|source| own.find(|it| js_sys::Object::is(it, &source))) else {
            return;
        };
        let Ok(Some(letter)) = Letter::read(&event.data()) else { return };
        match letter.text("type").as_deref() {
            Some("ready") => tell(&from, "deck", &[]),
            Some("left") if Some(from) == self.leader() => {
                let number = |name| letter.number(name).unwrap_or_default() as usize;
                let (plays, has_next) = (letter.says("plays"), letter.says("next"));
                self.on_wall.set(OnWall { step: number("step"), shown: number("shown"), plays, has_next });
            }
            Some("left") => {}
            _ => return,
        }
        self.show();
    }

    /// Brings the previews to where the wall is, and one press further.
    fn show(self) {
        let OnWall { step, shown, plays, .. } = self.on_wall.get_untracked();
        for (at, preview) in (0..2).filter_map(|at| Some((at, self.preview(at)?))) {
            if Some(&preview) != self.leader().as_ref() {
                let ahead = ("ahead", (at == 1).into());
                tell(
                    &preview,
                    "show",
                    &[("step", step.into()), ("shown", shown.into()), ("plays", plays.into()), ahead],
                );
            }
        }
    }
}
