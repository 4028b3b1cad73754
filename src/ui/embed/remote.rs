//! A speaker's remote: a press goes on by one step of the scene, and once there is none left, it is handed to the page around it. The same
//! presses come from the keys in the frame (`slide_keys`) and, by message, from those outside of it.

use leptos::prelude::*;
use netsplit_session::session::ScenarioRef;
use wasm_bindgen::JsCast;

use super::{Scene, events_to_host};
use crate::ui::first_screen::story::{advance as advance_story, goes_on};
use crate::ui::playback::undo;
use crate::ui::prefs;

/// Where a press leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Press {
    On,
    Back,
}

impl Press {
    /// The keys of remotes and of decks: some send PageDown and PageUp, others the right and the left arrow. Others steer the stage.
    pub(super) fn of(key: &str) -> Option<Self> {
        match key {
            "PageDown" | "ArrowRight" | " " => Some(Self::On),
            "PageUp" | "ArrowLeft" => Some(Self::Back),
            _ => None,
        }
    }
}

/// On a slide, an address with one step is a scene of that step alone; `3-5` are three steps.
pub(super) fn set_bounds(scene: Scene, steps: Option<&str>) {
    let Some(steps) = steps.filter(|_| scene.is_slide() && !scene.is_wall()).map(str::to_owned) else { return };
    Effect::new(move |_| {
        if let Some(bounds) = scene.course.get().and_then(|course| course.bounds(&steps)) {
            scene.bounds.set(bounds);
        }
    });
}

/// What was clicked last lets go: a press goes on.
pub(super) fn let_go() {
    // A menu closes when the focus goes elsewhere.
    if matches!(document().query_selector(".menu"), Ok(Some(_))) {
        let scene = document().query_selector("main.scene").ok().flatten();
        let _ = scene.and_then(|it| it.dyn_into::<web_sys::HtmlElement>().ok()).map(|it| it.focus());
    }
    // Whoever was clicked last must not wear a ring in front of an audience.
    let focused = document().active_element().and_then(|it| it.dyn_into::<web_sys::HtmlElement>().ok());
    let _ = focused.map(|it| it.blur());
}

/// Takes a press. Returns whether the scene had a use for it.
pub(super) fn take(scene: Scene, press: Press) -> bool {
    let_go();
    // The frame of a slide that was left may still have the focus.
    scene.is_slide()
        && !scene.is_left.get_value()
        && match press {
            Press::On => advance(scene),
            Press::Back => retreat(scene),
        }
}

/// Takes a press, or hands it on.
pub(super) fn take_or_hand_on(scene: Scene, press: Press, key: &str) -> bool {
    let is_taken = take(scene, press);
    if !is_taken {
        events_to_host::hand_on(scene, press, key);
    }
    is_taken
}

/// Whether a press has anything left to do. Tracked.
pub(super) fn is_left(scene: Scene, press: Press) -> bool {
    let (lab, (first, last)) = (scene.lab, scene.bounds.get());
    let is_story = lab.is_plain.get();
    match (scene.course.get(), press) {
        (Some(course), Press::On) => course.onward(last).is_some(),
        (Some(course), Press::Back) => course.seen().number > first + 1,
        (None, Press::On) if is_story => goes_on(lab),
        (None, Press::Back) if is_story => {
            lab.clock.track();
            lab.read(|playback| playback.session().applied() > 0) == Some(true)
        }
        // A run has one step: it plays.
        (None, Press::On) => !lab.clock.get().is_playing && !has_begun(scene),
        (None, Press::Back) => false,
    }
}

/// Whether a run has left its beginning.
pub(super) fn has_begun(scene: Scene) -> bool {
    scene.lab.read(|it| it.session().now()) != scene.begins_at()
}

pub(super) fn advance(scene: Scene) -> bool {
    let lab = scene.lab;
    if let Some(course) = scene.course.get_untracked() {
        return course.advance(scene.bounds.get_untracked().1);
    }
    if lab.is_plain.get_untracked() {
        return advance_story(lab);
    }
    let waits = untrack(|| is_left(scene, Press::On));
    if waits {
        lab.play();
    }
    waits
}

pub(super) fn retreat(scene: Scene) -> bool {
    if let Some(course) = scene.course.get_untracked() {
        return course.retreat(scene.bounds.get_untracked().0);
    }
    // The story goes back by what was done last.
    let is_left = untrack(|| is_left(scene, Press::Back));
    if is_left {
        undo(scene.lab);
    }
    is_left
}

/// Shows the scene as it was at its beginning, whatever was done since.
pub(super) fn start_over(scene: Scene) {
    let lab = scene.lab;
    if let Some(course) = scene.course.get_untracked() {
        return course.go_to(scene.bounds.get_untracked().0);
    }
    let Some(first) = scene.first.get_value() else { return };
    lab.pause();
    let scenario = ScenarioRef::Inline(Box::new(first.scenario().clone()));
    lab.change_run(first, scenario);
    lab.change(|playback| playback.stop_at(scene.end()));
}

/// The scene came into sight, or its slide was entered: whatever should play goes on.
pub(super) fn appear(scene: Scene) {
    let may_move = !prefs::wants_still();
    let is_hidden = scene.is_seen.get_untracked() == Some(false) || scene.is_covered.get_value();
    if !scene.rests.get_value() || is_hidden || !may_move {
        return;
    }
    if matches!(scene.loaded.get_untracked(), super::Loaded::Waiting) {
        return;
    }
    scene.rests.set_value(false);
    play(scene);
}

/// It went out of sight, or its slide was left.
pub(super) fn vanish(scene: Scene) {
    if scene.lab.clock.get_untracked().is_playing {
        scene.rests.set_value(true);
        scene.lab.pause();
    }
}

pub(super) fn play(scene: Scene) {
    match scene.course.get_untracked() {
        // Its run is still computed: it plays as soon as it is there.
        Some(course) if !untrack(|| course.is_ready()) => scene.rests.set_value(true),
        Some(course) => course.start(),
        None => scene.lab.play(),
    }
}
