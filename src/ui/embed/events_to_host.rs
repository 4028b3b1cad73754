//! What a scene tells the page around it. Sizes, steps and states are no secret; what a learner answers, and what a run holds, is told only
//! to a page that the address names.

use leptos::prelude::*;
use netsplit_view::log::{Class, Filter, Log};
use wasm_bindgen::JsValue;

use super::Scene;
use super::message::{list, object};
use super::parameters::Resize;
use super::remote::Press;
use super::slide_deck::Place;
use crate::ui::lessons::Heard;
use crate::ui::new_window::host;
use crate::ui::time_labels;

/// Why something did not happen, in one word for programs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Trouble {
    /// The frame's address.
    Address,
    Size,
    Rate,
    Api,
    Origin,
    Order,
}

impl Trouble {
    fn word(self) -> &'static str {
        match self {
            Self::Address => "address",
            Self::Size => "size",
            Self::Rate => "rate",
            Self::Api => "api",
            Self::Origin => "origin",
            Self::Order => "order",
        }
    }
}

/// Sends a message. What is `private` goes to the page that the address names, or nowhere.
fn send(scene: Scene, kind: &str, is_private: bool, fields: &[(&str, JsValue)]) {
    let Some(parent) = scene.driver() else { return };
    let (origin, id) = scene.wishes.with_value(|wishes| (wishes.origin.clone(), wishes.id.clone()));
    // A page without an origin of its own, such as a file, cannot be named.
    let target = match origin {
        Some(origin) if origin != "null" => origin,
        _ if is_private => return,
        _ => "*".to_owned(),
    };
    let id = id.map_or(JsValue::UNDEFINED, JsValue::from);
    let mut all = vec![("netsplit", 1.into()), ("id", id), ("type", kind.into())];
    all.extend(fields.iter().cloned());
    let _ = parent.post_message(&object(&all), &target);
}

/// Tells the author what is wrong with the address: in the console, by message, and, but for slides, in the frame.
pub(super) fn tell_problems(scene: Scene, problems: &[String]) {
    for problem in problems {
        leptos::logging::warn!("Netsplit: {problem}.");
        tell_trouble(scene, Trouble::Address, problem, None);
    }
    if !problems.is_empty() && !scene.is_slide() {
        scene.lab.notice.set(Some(problems.join(". ")));
    }
}

pub(super) fn tell_trouble(scene: Scene, trouble: Trouble, words: &str, number: Option<f64>) {
    let number = number.map_or(JsValue::UNDEFINED, JsValue::from);
    send(scene, "error", false, &[("code", trouble.word().into()), ("message", words.into()), ("req", number)]);
}

pub(super) fn tell_result(scene: Scene, number: f64, value: JsValue) {
    send(scene, "result", false, &[("req", number.into()), ("ok", JsValue::TRUE), ("value", value)]);
}

/// Hands a key on to the deck around the scene, in words of its own and in those that reveal.js understands.
pub(super) fn hand_on(scene: Scene, press: Press, key: &str) {
    if !scene.wishes.with_value(|wishes| wishes.hands_on_keys) {
        return;
    }
    if scene.is_counted.get_untracked() {
        let code = if press == Press::On { 34 } else { 33 };
        return tell_key(scene, key, code, false, false);
    }
    send(scene, "key", false, &[("key", key.into())]);
    let method = if press == Press::On { "next" } else { "prev" };
    if let Some(parent) = host() {
        let _ = parent.post_message(&format!("{{\"method\":\"{method}\",\"args\":[]}}").into(), "*");
    }
}

/// Tells a deck's script of a key that was pressed here, as if it had been pressed in the deck.
pub(super) fn tell_key(scene: Scene, key: &str, code: u32, has_shift: bool, has_alt: bool) {
    let fields =
        [("key", key.into()), ("keyCode", code.into()), ("shiftKey", has_shift.into()), ("altKey", has_alt.into())];
    send(scene, "key", false, &fields);
}

/// Tells a deck's script whether a press on and one back have anything left to do here, and where the scene is.
pub(super) fn tell_left(scene: Scene, has_next: bool, has_prev: bool, place: Place) {
    let fields = [
        ("next", has_next.into()),
        ("prev", has_prev.into()),
        ("step", place.step.into()),
        ("shown", place.shown.into()),
        ("plays", place.plays.into()),
    ];
    send(scene, "left", false, &fields);
}

/// Tells from now on what the scene does.
pub(super) fn follow(scene: Scene) {
    follow_events(scene);
    follow_size(scene);
    let lab = scene.lab;
    let is_there = Memo::new(move |_| match scene.loaded.get() {
        super::Loaded::Waiting => false,
        super::Loaded::Lesson(..) => scene.course.get().is_some(),
        _ => true,
    });
    Effect::new(move |_| {
        if is_there.get() {
            untrack(|| tell_ready(scene));
        }
    });
    let plays = Memo::new(move |_| lab.clock.get().is_playing);
    Effect::new(move |before: Option<bool>| {
        let plays = plays.get();
        if before.is_some_and(|before| before != plays) {
            untrack(|| tell_state(scene));
        }
        plays
    });
    Effect::new(move |_| {
        let Some(course) = scene.course.get() else { return };
        let step = Memo::new(move |_| course.seen());
        Effect::new(move |_| {
            let step = step.get();
            let fields = [
                ("index", step.number.into()),
                ("id", step.id.into()),
                ("title", step.title.into()),
                ("count", step.count.into()),
            ];
            send(scene, "step", false, &fields);
        });
        Effect::new(move |_| {
            let Some(heard) = course.heard.get() else { return };
            untrack(|| tell_answer(scene, &heard));
        });
    });
}

/// Tells what a learner has said or done.
fn tell_answer(scene: Scene, heard: &Heard) {
    match heard {
        Heard::Predicted { question, choice } => {
            send(scene, "predict", true, &[("question", question.as_str().into()), ("choice", (*choice).into())]);
        }
        Heard::Answered { question, is_right, attempt } => {
            let fields = [
                ("question", question.as_str().into()),
                ("correct", (*is_right).into()),
                ("attempt", (*attempt).into()),
            ];
            send(scene, "answer", true, &fields);
        }
        Heard::Finished { lesson, score, most, ms } => {
            let fields = [
                ("lesson", lesson.as_str().into()),
                ("score", (*score).into()),
                ("max", (*most).into()),
                ("ms", (*ms).into()),
            ];
            send(scene, "complete", true, &fields);
        }
    }
}

pub(super) fn tell_ready(scene: Scene) {
    let course = scene.course.get_untracked();
    let lesson = course.map_or(JsValue::UNDEFINED, |course| course.lesson_id().into());
    let steps = course.map_or(1, |course| untrack(|| course.seen()).count);
    let events = ["decisions", "clients", "faults"].map(JsValue::from);
    let fields = [
        ("version", env!("CARGO_PKG_VERSION").into()),
        ("protocol", list([JsValue::from(1)])),
        ("lesson", lesson),
        ("steps", steps.into()),
        ("events", list(events)),
        ("embed", JsValue::TRUE),
    ];
    send(scene, "ready", false, &fields);
}

pub(super) fn tell_state(scene: Scene) {
    send(scene, "state", false, &state(scene));
}

/// Where the scene is.
pub(super) fn state(scene: Scene) -> [(&'static str, JsValue); 5] {
    let lab = scene.lab;
    let clock = lab.clock.get_untracked();
    let (seed, is_over) = lab
        .read(|playback| {
            let session = playback.session();
            (session.seed(), session.now().time >= session.scenario().until)
        })
        .unwrap_or_default();
    let status = match () {
        () if scene.is_seen.get_untracked() == Some(false) => "hidden",
        () if clock.is_playing => "playing",
        () if is_over => "ended",
        () => "paused",
    };
    let step =
        scene.course.get_untracked().map_or(JsValue::UNDEFINED, |course| untrack(|| course.seen()).number.into());
    [
        ("status", status.into()),
        ("t", (clock.time.0 as f64 / 1_000.0).into()),
        ("speed", time_labels::speed(lab.speed.get_untracked()).into()),
        ("seed", seed.into()),
        ("step", step),
    ]
}

/// Tells the events of the run as they happen, as the log words them.
fn follow_events(scene: Scene) {
    let (lab, wanted) = (scene.lab, scene.events);
    let log = StoredValue::new_local((Log::default(), 0_u64));
    Effect::new(move |_| {
        let (clock, wanted) = (lab.clock.get(), wanted.get());
        if wanted.is_empty() {
            return;
        }
        let lines = lab.read(|playback| {
            log.try_update_value(|(log, told)| {
                let cluster = playback.session().cluster();
                log.read(cluster, playback.chronicle(), Filter::default(), clock.turn);
                let from = if *told == 0 { cluster.records() } else { *told };
                *told = cluster.records().max(1);
                log.lines().filter(|line| line.record.0 >= from).cloned().collect::<Vec<_>>()
            })
        });
        for line in lines.flatten().unwrap_or_default() {
            let kind = match line.class {
                Class::Messages => continue,
                Class::Decisions => "decisions",
                Class::Clients => "clients",
                Class::Faults => "faults",
            };
            if wanted.iter().any(|wanted| wanted == kind) {
                let fields =
                    [("t", (line.at.0 as f64 / 1_000.0).into()), ("kind", kind.into()), ("text", line.words.into())];
                send(scene, "event", true, &fields);
            }
        }
    });
}

/// Tells the host page the height that suits the frame's width, in the dialect that it understands.
fn follow_size(scene: Scene) {
    let resize = scene.wishes.with_value(|wishes| wishes.resize);
    if resize == Resize::None {
        return;
    }
    let told = StoredValue::new(0_u32);
    // As the host page wrote it: a lesson changes its address later.
    let src = window().location().href().unwrap_or_default();
    let tell = move || {
        let width = window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default();
        // Wide frames are as flat as a slide; in narrow ones the text is below the stage.
        let height = if width >= 480.0 { (width * 9.0 / 16.0).max(270.0) } else { 480.0 } as u32;
        if width < 1.0 || told.get_value() == height {
            return;
        }
        told.set_value(height);
        let Some(parent) = host() else { return };
        // Some hosts read the text of an object, others the object.
        let post = |message: &JsValue| {
            if let Ok(text) = js_sys::JSON::stringify(message) {
                let _ = parent.post_message(&text, "*");
            }
            let _ = parent.post_message(message, "*");
        };
        match resize {
            Resize::None => {}
            Resize::Netsplit => send(scene, "resize", false, &[("width", width.into()), ("height", height.into())]),
            Resize::Embedly => post(&object(&[
                ("context", "iframe.resize".into()),
                ("src", src.as_str().into()),
                ("height", height.into()),
                ("margin", 0.into()),
            ])),
            Resize::Lti => post(&object(&[("subject", "lti.frameResize".into()), ("height", height.into())])),
            Resize::Height => drop(parent.post_message(&object(&[("height", height.into())]), "*")),
        }
    };
    tell();
    let handle = window_event_listener(leptos::ev::resize, move |_| tell());
    on_cleanup(move || handle.remove());
}
