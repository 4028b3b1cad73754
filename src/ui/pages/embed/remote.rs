//! Presentation remotes. A press advances the scene by one step, and is forwarded to the host page once there are none
//! left. Presses come from keys in the frame (`slide_keys`) or, as messages, from keys outside it.

use leptos::prelude::*;
use netsplit_session::session::ScenarioRef;
use wasm_bindgen::JsCast;

use super::parameters::AnswerReveal;
use super::{Scene, events_to_host};
use crate::ui::kit::prefs;
use crate::ui::playground::playback::undo;
use crate::ui::playground::run_state::moves::Input;
use crate::ui::playground::story::actions::{advance as advance_story, has_more, next_action};

/// The direction of a press on a presentation remote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RemotePress {
    Forward,
    Back,
}

impl RemotePress {
    /// Maps the keys that remotes and decks send: PageDown and PageUp, the right and left arrows, and Space. Other keys
    /// are left to the stage.
    pub(super) fn from_key(key: &str) -> Option<Self> {
        match key {
            "PageDown" | "ArrowRight" | " " => Some(Self::Forward),
            "PageUp" | "ArrowLeft" => Some(Self::Back),
            _ => None,
        }
    }
}

/// Limits a slide to the lesson steps that its URL names: a single step, or a range such as `3-5`.
pub(super) fn set_step_range(scene: Scene, steps: Option<&str>) {
    let Some(steps) = steps.filter(|_| scene.is_slide() && !scene.is_projector()).map(str::to_owned) else { return };
    Effect::new(move |_| {
        let Some(player) = scene.player.get() else { return };
        if let Some((first, last)) = player.step_range(&steps) {
            let reveals = scene.options.with_value(|options| options.answers == AnswerReveal::After);
            scene.step_range.set((first, if reveals { player.step_with_answer(last) } else { last }));
        }
    });
}

/// Takes the focus from whatever was clicked last, which also closes an open menu.
pub(super) fn release_focus() {
    // A menu closes when the focus goes elsewhere.
    if matches!(document().query_selector(".menu"), Ok(Some(_))) {
        let scene = document().query_selector("main.scene").ok().flatten();
        let _ = scene.and_then(|it| it.dyn_into::<web_sys::HtmlElement>().ok()).map(|it| it.focus());
    }
    // Don't leave a focus ring in front of an audience.
    let focused = document().active_element().and_then(|it| it.dyn_into::<web_sys::HtmlElement>().ok());
    let _ = focused.map(|it| it.blur());
}

/// Moves an embedded slide forward or back on a presentation remote's press. Returns whether the press was used.
pub(super) fn handle_press(scene: Scene, press: RemotePress) -> bool {
    release_focus();
    // The frame of a slide that was left may still have the focus.
    scene.is_slide()
        && !scene.is_slide_inactive.get_value()
        && match press {
            RemotePress::Forward => advance(scene),
            RemotePress::Back => retreat(scene),
        }
}

/// Handles a presentation remote's press, or forwards its `key` to the host page if the embedded view can't use it.
/// Returns whether the view used it.
pub(super) fn handle_or_forward(scene: Scene, press: RemotePress, key: &str) -> bool {
    let is_taken = handle_press(scene, press);
    if !is_taken {
        events_to_host::forward_key(scene, press, key);
    }
    is_taken
}

/// Whether a presentation remote's press in this direction would do anything in the embedded view. Tracked.
pub(super) fn can_move(scene: Scene, press: RemotePress) -> bool {
    let (run_state, (first, last)) = (scene.run_state, scene.step_range.get());
    let is_story = tells_story(scene);
    match (scene.player.get(), press) {
        (Some(player), RemotePress::Forward) => player.remote_action(last).is_some(),
        (Some(player), RemotePress::Back) => player.step_info().position > first,
        (None, RemotePress::Forward) if is_story => {
            let can_go_on = || next_action(run_state).is_some() || can_play_on(scene);
            has_more(run_state) && !scene.is_story_over.get() && can_go_on()
        }
        (None, RemotePress::Back) if is_story => {
            run_state.status.track();
            run_state.with_playback(|playback| playback.session().applied() > 0) == Some(true)
        }
        // A run has one step: it plays.
        (None, RemotePress::Forward) => can_play_on(scene) && !run_state.status.get().is_playing && !has_begun(scene),
        (None, RemotePress::Back) => false,
    }
}

/// Whether a remote steps through the playground's story, which it can't if it may not change the run. Tracked.
pub(super) fn tells_story(scene: Scene) -> bool {
    let run_state = scene.run_state;
    run_state.is_home.get() && (run_state.reader.read().is_some() || run_state.guided.allowed_tools.read().is_none())
}

/// Whether there is a run, and playing would show more of it. Tracked.
fn can_play_on(scene: Scene) -> bool {
    scene.run_state.status.track();
    scene.run_state.with_playback(|playback| !playback.is_at_end()) == Some(true)
}

/// Whether the run has moved from the position at which it was loaded.
pub(super) fn has_begun(scene: Scene) -> bool {
    scene.run_state.with_playback(|it| it.session().now()) != scene.initial_moment()
}

/// Advances the embedded lesson, intro or run by one press of a remote. Returns whether there was anything left to do.
pub(super) fn advance(scene: Scene) -> bool {
    let run_state = scene.run_state;
    if let Some(player) = scene.player.get_untracked() {
        return player.advance(scene.step_range.get_untracked().1);
    }
    if !untrack(|| can_move(scene, RemotePress::Forward)) {
        return false;
    }
    if untrack(|| tells_story(scene)) {
        let is_adrift = || run_state.reader.read_untracked().is_none() && untrack(|| next_action(run_state)).is_none();
        let was_adrift = is_adrift();
        advance_story(run_state);
        // After the speaker's own faults, the narration may never offer another step, however far a press skips.
        scene.is_story_over.set(was_adrift && is_adrift());
    } else {
        run_state.play();
    }
    true
}

/// Takes the embedded lesson or intro back by one press of a remote. Returns whether there was anything to go back to.
pub(super) fn retreat(scene: Scene) -> bool {
    if let Some(player) = scene.player.get_untracked() {
        return player.retreat(scene.step_range.get_untracked().0);
    }
    // In the story, going back undoes the last action.
    let is_left = untrack(|| can_move(scene, RemotePress::Back));
    if is_left {
        scene.is_story_over.set(false);
        undo(scene.run_state);
    }
    is_left
}

/// Resets the embedded view to its first lesson step, or to its run as loaded, whatever was done since.
pub(super) fn start_over(scene: Scene) {
    let run_state = scene.run_state;
    if let Some(player) = scene.player.get_untracked() {
        return player.go_to(scene.step_range.get_untracked().0);
    }
    if run_state.moves_take(Input::StartOver) {
        return;
    }
    let Some(first) = scene.initial_session.get_value() else { return };
    run_state.pause();
    scene.is_story_over.set(false);
    let scenario = ScenarioRef::Inline(Box::new(first.scenario().clone()));
    run_state.replace_run(first, scenario);
    run_state.update(|playback| playback.stop_at(scene.end_time()));
}

/// Starts playback if it is pending, provided that the embedded view is visible and loaded and motion is allowed.
pub(super) fn resume_if_visible(scene: Scene) {
    let may_move = !prefs::prefers_reduced_motion();
    let is_hidden = scene.is_visible.get_untracked() == Some(false) || scene.is_blacked_out.get_value();
    if !scene.wants_to_play.get_value() || is_hidden || !may_move {
        return;
    }
    if matches!(scene.loaded.get_untracked(), super::LoadState::Waiting) {
        return;
    }
    scene.wants_to_play.set_value(false);
    play(scene);
}

/// Pauses an embedded view that has been hidden, and remembers to resume it. A presenter's preview goes on, because it
/// follows the audience's scene and nothing would resume it.
pub(super) fn suspend(scene: Scene) {
    if scene.run_state.status.get_untracked().is_playing && scene.preview.read_value().is_none() {
        scene.wants_to_play.set_value(true);
        scene.run_state.pause();
    }
}

/// Plays the embedded run or lesson step, or remembers to do so once the step's run is ready.
pub(super) fn play(scene: Scene) {
    match scene.player.get_untracked() {
        // The step's run is still being computed, so play it once it is ready.
        Some(player) if !untrack(|| player.is_ready()) => scene.wants_to_play.set_value(true),
        Some(player) => player.autoplay(),
        None => scene.run_state.play(),
    }
}
