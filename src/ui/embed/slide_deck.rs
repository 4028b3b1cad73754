//! What a scene and a deck's script (`assets/embed/netsplit-deck.js`) say to each other, so that the scene's steps count as the slide's own.
//! In the speaker's window the same scene is a preview: it goes by presses to where the audience's is, or one press further.

use std::time::Duration;

use leptos::prelude::*;
use netsplit_sim::base::SimTime;
use netsplit_view::first_screen;
use wasm_bindgen::JsValue;

use super::commands_from_host::{Done, refused};
use super::message::Letter;
use super::remote::{self, Press};
use super::{Scene, events_to_host};
use crate::ui::first_screen::story::{advance as advance_story, next_deed};
use crate::ui::prefs;

/// Where a scene is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Place {
    /// A lesson's step, from 0.
    pub(super) step: usize,
    /// How much of it was shown: a number that grows with each press.
    pub(super) shown: usize,
    pub(super) plays: bool,
}

/// Where a preview is to go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Aim {
    place: Place,
    /// Whether it is to show what the next press does.
    is_ahead: bool,
}

/// Tells the deck's script, once there is one, what is left to do here.
pub(super) fn follow(scene: Scene) {
    let now = Memo::new(move |_| if scene.is_counted.get() { left(scene) } else { None });
    Effect::new(move |_| tell(scene, now.get()));
}

/// Whether a press on and one back have anything left to do, and where the scene is. Tracked.
fn left(scene: Scene) -> Option<(bool, bool, Place)> {
    let place = place(scene)?;
    Some((remote::is_left(scene, Press::On), remote::is_left(scene, Press::Back), place))
}

fn tell(scene: Scene, left: Option<(bool, bool, Place)>) {
    if let Some((has_next, has_prev, place)) = left {
        events_to_host::tell_left(scene, has_next, has_prev, place);
    }
}

/// The deck counts this scene's steps, and says whether its screen is black. Nothing moves behind that.
pub(super) fn cover(scene: Scene, letter: &Letter) {
    let is_black = letter.says("black");
    scene.is_covered.set_value(is_black);
    if is_black {
        remote::vanish(scene)
    } else {
        remote::appear(scene)
    }
    scene.is_counted.set(true);
    // A deck that asks again may have lost the last answer.
    tell(scene, untrack(|| left(scene)));
}

/// Where the scene is; `None` while that is being computed. Tracked.
fn place(scene: Scene) -> Option<Place> {
    if matches!(scene.loaded.get(), super::Loaded::Waiting) {
        return None;
    }
    let plays = scene.lab.clock.get().is_playing;
    let (step, shown) = match scene.course.get() {
        Some(course) => course.place()?,
        None if scene.lab.is_plain.get() => (0, scene.lab.read(first_screen::told)?),
        None => (0, usize::from(remote::has_begun(scene))),
    };
    Some(Place { step, shown, plays })
}

/// Shows what the audience sees, or what its next press will do.
pub(super) fn show(scene: Scene, letter: &Letter) -> Done {
    let number = |name| letter.number(name).map(|number| number as usize);
    let (Some(step), Some(shown)) = (number("step"), number("shown")) else {
        return refused("“step” and “shown” must be numbers");
    };
    let is_ahead = letter.says("ahead");
    // What comes next is the same whether the audience still watches or not.
    let place = Place { step, shown, plays: !is_ahead && letter.says("plays") };
    let aim = Aim { place, is_ahead };
    prefs::keep_nothing();
    if scene.aim.get_value() != Some(aim) {
        scene.aim.set_value(Some(aim));
        scene.rests.set_value(false);
        go_towards(scene, aim, Way { is_ahead: false, went_back: false, last: None, left: PATIENCE });
    }
    Ok(JsValue::TRUE)
}

/// How far a preview has come.
#[derive(Clone, Copy)]
struct Way {
    /// Whether it has left the aimed place for the one that the next press leads to.
    is_ahead: bool,
    /// Whether it had to begin again.
    went_back: bool,
    /// Where the last press was made, and how many looks ago.
    last: Option<(Place, u32)>,
    /// How many looks are left before it gives up.
    left: u32,
}

/// How often a preview looks whether a press has led somewhere, for how many looks it waits for that, and how many it takes in all.
const LOOK: Duration = Duration::from_millis(50);
const WAIT: u32 = 60;
const PATIENCE: u32 = 600;

/// Makes the next press towards an aim, and looks again a little later, until it is there or another aim is set.
fn go_towards(scene: Scene, aim: Aim, mut way: Way) {
    let is_aim = scene.aim.try_get_value().flatten() == Some(aim);
    if !is_aim || way.left == 0 {
        return;
    }
    way.left -= 1;
    let goes_on = match (untrack(|| place(scene)), &mut way.last) {
        (None, _) => true,
        (Some(here), Some((place, looks))) if *place == here && *looks < WAIT => {
            *looks += 1;
            true
        }
        (Some(here), _) => {
            way.last = Some((here, 0));
            press(scene, aim, &mut way, here)
        }
    };
    if goes_on {
        set_timeout(move || go_towards(scene, aim, way), LOOK);
    }
}

/// Does the next thing on the way. Returns whether there was one.
fn press(scene: Scene, aim: Aim, way: &mut Way, here: Place) -> bool {
    let is_same_step = here.step == aim.place.step;
    let is_past = !is_same_step || here.shown > aim.place.shown;
    // A question that was answered before is never shown as new again.
    let is_there = is_same_step && (here.shown == aim.place.shown || is_past && way.went_back);
    if is_there && !aim.is_ahead && aim.place.plays {
        // What the audience watches is watched here too. If it had paused, this was told to its end meanwhile, and begins again.
        let is_told = !here.plays && here.shown > 0 && !way.went_back;
        if is_told {
            way.went_back = true;
            go_back(scene, here.step);
        }
        return is_told;
    }
    if here.plays {
        finish(scene);
        return true;
    }
    if way.is_ahead || is_there && !aim.is_ahead {
        return false;
    }
    if is_past && !is_there {
        way.went_back = true;
        go_back(scene, aim.place.step);
        return true;
    }
    way.is_ahead = is_there;
    remote::advance(scene)
}

fn go_back(scene: Scene, step: usize) {
    match scene.course.get_untracked() {
        Some(course) => course.go_to(step),
        None => remote::start_over(scene),
    }
}

/// Tells what is playing to its end.
fn finish(scene: Scene) {
    let lab = scene.lab;
    match () {
        () if scene.course.get_untracked().is_some() => drop(remote::advance(scene)),
        () if lab.is_plain.get_untracked() && untrack(|| next_deed(lab)).is_none() => drop(advance_story(lab)),
        () if lab.is_plain.get_untracked() => lab.pause(),
        () => {
            let until = lab.scenario().map_or(SimTime::ZERO, |scenario| scenario.until);
            lab.change(|playback| {
                playback.pause();
                playback.seek(scene.end().unwrap_or(until));
            });
        }
    }
}
