//! The messages that a scene posts to its host page. Sizes, steps and playback state go to any host. A learner's
//! answers and the run's events go only to the origin named in the URL.

use leptos::prelude::*;
use netsplit_view::inspection::event_log::{EventLog, LogCategory, LogFilter};
use wasm_bindgen::JsValue;

use super::Scene;
use super::parameters::ResizeProtocol;
use super::remote::RemotePress;
use super::slide_deck::ScenePosition;
use crate::ui::kit::js_values::{js_array, js_object};
use crate::ui::kit::time_labels;
use crate::ui::pages::lessons::LearnerActivity;
use crate::ui::playground::new_window::host_window;

/// The machine-readable code in an error message to the host page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ErrorCode {
    /// A parameter in the frame's URL is invalid.
    InvalidUrl,
    /// The message is too long.
    TooLarge,
    RateLimited,
    /// The command needs `api=1` in the URL.
    ApiDisabled,
    /// The command needs `origin=` in the URL.
    OriginRequired,
    CommandFailed,
}

impl ErrorCode {
    /// The code as it appears in error messages to the host page.
    fn as_str(self) -> &'static str {
        match self {
            Self::InvalidUrl => "address",
            Self::TooLarge => "size",
            Self::RateLimited => "rate",
            Self::ApiDisabled => "api",
            Self::OriginRequired => "origin",
            Self::CommandFailed => "order",
        }
    }
}

/// Posts a message to the host. A private one goes only to the origin named in the URL, and is dropped if there is
/// none.
fn send(scene: Scene, kind: &str, is_private: bool, fields: &[(&str, JsValue)]) {
    let Some(parent) = scene.controller_window() else { return };
    let (origin, id) = scene.options.with_value(|options| (options.origin.clone(), options.id.clone()));
    // A page without an origin of its own, such as a file, cannot be named.
    let target = match origin {
        Some(origin) if origin != "null" => origin,
        _ if is_private => return,
        _ => "*".to_owned(),
    };
    let id = id.map_or(JsValue::UNDEFINED, JsValue::from);
    let mut all = vec![("netsplit", 1.into()), ("id", id), ("type", kind.into())];
    all.extend(fields.iter().cloned());
    let _ = parent.post_message(&js_object(&all), &target);
}

/// Reports invalid URL parameters in the console, to the host page and, except on slides, in the frame.
pub(super) fn report_url_problems(scene: Scene, problems: &[String]) {
    for problem in problems {
        leptos::logging::warn!("Netsplit: {problem}.");
        send_error(scene, ErrorCode::InvalidUrl, problem, None);
    }
    if !problems.is_empty() && !scene.is_slide() {
        scene.run_state.notice.set(Some(problems.join(". ")));
    }
}

/// Posts an error with the message `words` to the host page. `number` is the id of the request that failed, if any.
pub(super) fn send_error(scene: Scene, trouble: ErrorCode, words: &str, number: Option<f64>) {
    let number = number.map_or(JsValue::UNDEFINED, JsValue::from);
    send(scene, "error", false, &[("code", trouble.as_str().into()), ("message", words.into()), ("req", number)]);
}

/// Posts a command's return value to the host page. `number` is the id of the request that it answers.
pub(super) fn send_result(scene: Scene, number: f64, value: JsValue) {
    send(scene, "result", false, &[("req", number.into()), ("ok", JsValue::TRUE), ("value", value)]);
}

/// Forwards a presentation remote's key to the surrounding slide deck, both in Netsplit's message format and in
/// reveal.js's.
pub(super) fn forward_key(scene: Scene, press: RemotePress, key: &str) {
    if !scene.options.with_value(|options| options.forwards_keys) {
        return;
    }
    if scene.is_deck_driven.get_untracked() {
        let code = if press == RemotePress::Forward { 34 } else { 33 };
        return send_key(scene, key, code, false, false);
    }
    send(scene, "key", false, &[("key", key.into())]);
    turn_slide(press);
}

/// Asks the reveal.js deck around this frame, if there is one, for its next or previous slide.
pub(super) fn turn_slide(press: RemotePress) {
    let method = if press == RemotePress::Forward { "next" } else { "prev" };
    if let Some(parent) = host_window() {
        let _ = parent.post_message(&format!("{{\"method\":\"{method}\",\"args\":[]}}").into(), "*");
    }
}

/// Posts a key that was pressed in this frame to the slide deck's script, as if it had been pressed in the deck.
pub(super) fn send_key(scene: Scene, key: &str, code: u32, has_shift: bool, has_alt: bool) {
    let fields =
        [("key", key.into()), ("keyCode", code.into()), ("shiftKey", has_shift.into()), ("altKey", has_alt.into())];
    send(scene, "key", false, &fields);
}

/// Sends the slide deck's script the embedded view's position in its steps, and whether it can still go forward and
/// back.
pub(super) fn send_position(scene: Scene, has_next: bool, has_prev: bool, place: ScenePosition) {
    let fields = [
        ("next", has_next.into()),
        ("prev", has_prev.into()),
        ("step", place.step.into()),
        ("shown", place.progress.into()),
        ("plays", place.is_playing.into()),
    ];
    send(scene, "left", false, &fields);
}

/// Starts reporting the embedded view's playback state, lesson steps, events and size to the host page.
pub(super) fn start_reporting(scene: Scene) {
    report_events(scene);
    report_size(scene);
    let run_state = scene.run_state;
    let is_there = Memo::new(move |_| match scene.loaded.get() {
        super::LoadState::Waiting => false,
        super::LoadState::Lesson(..) => scene.player.get().is_some(),
        _ => true,
    });
    Effect::new(move |_| {
        if is_there.get() {
            untrack(|| send_ready(scene));
        }
    });
    let plays = Memo::new(move |_| run_state.status.get().is_playing);
    Effect::new(move |before: Option<bool>| {
        let plays = plays.get();
        if before.is_some_and(|before| before != plays) {
            untrack(|| send_state(scene));
        }
        plays
    });
    Effect::new(move |_| {
        let Some(player) = scene.player.get() else { return };
        let step = Memo::new(move |_| player.step_info());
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
            let Some(activity) = player.last_activity.get() else { return };
            untrack(|| send_activity(scene, &activity));
        });
    });
}

/// Reports a learner's prediction, answer or completion of the lesson.
fn send_activity(scene: Scene, activity: &LearnerActivity) {
    match activity {
        LearnerActivity::Predicted { question, choice } => {
            send(scene, "predict", true, &[("question", question.as_str().into()), ("choice", (*choice).into())]);
        }
        LearnerActivity::Answered { question, is_right, attempt } => {
            let fields = [
                ("question", question.as_str().into()),
                ("correct", (*is_right).into()),
                ("attempt", (*attempt).into()),
            ];
            send(scene, "answer", true, &fields);
        }
        LearnerActivity::Finished { lesson, score, max_score: most, elapsed_ms: ms } => {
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

/// Tells the host page that the embedded view is ready, with its version, lesson and number of steps.
pub(super) fn send_ready(scene: Scene) {
    let player = scene.player.get_untracked();
    let lesson = player.map_or(JsValue::UNDEFINED, |player| player.lesson_id().into());
    let steps = player.map_or(1, |player| untrack(|| player.step_info()).count);
    let events = ["decisions", "clients", "faults"].map(JsValue::from);
    let fields = [
        ("version", env!("CARGO_PKG_VERSION").into()),
        ("protocol", js_array([JsValue::from(1)])),
        ("lesson", lesson),
        ("steps", steps.into()),
        ("events", js_array(events)),
        ("embed", JsValue::TRUE),
    ];
    send(scene, "ready", false, &fields);
}

/// Posts the playback status, time, speed, seed and lesson step to the host page.
pub(super) fn send_state(scene: Scene) {
    send(scene, "state", false, &state_fields(scene));
}

/// The fields of a `state` message: playback status, time, speed, seed and step.
pub(super) fn state_fields(scene: Scene) -> [(&'static str, JsValue); 5] {
    let run_state = scene.run_state;
    let clock = run_state.status.get_untracked();
    let (seed, is_over) = run_state
        .with_playback(|playback| {
            let session = playback.session();
            (session.seed(), session.now().time >= session.scenario().until)
        })
        .or_else(|| Some(run_state.other_run()?.seed_and_is_over()))
        .unwrap_or_default();
    let status = match () {
        () if scene.is_visible.get_untracked() == Some(false) => "hidden",
        () if clock.is_playing => "playing",
        () if is_over => "ended",
        () => "paused",
    };
    let step =
        scene.player.get_untracked().map_or(JsValue::UNDEFINED, |player| untrack(|| player.step_info()).number.into());
    [
        ("status", status.into()),
        ("t", (clock.time.0 as f64 / 1_000.0).into()),
        ("speed", time_labels::speed(run_state.speed.get_untracked()).into()),
        ("seed", seed.into()),
        ("step", step),
    ]
}

/// Posts the kinds of run events that the host page subscribed to as they happen, worded as in the event log.
fn report_events(scene: Scene) {
    let (run_state, wanted) = (scene.run_state, scene.subscribed_events);
    let log = StoredValue::new_local((EventLog::default(), 0_u64));
    Effect::new(move |_| {
        let (clock, wanted) = (run_state.status.get(), wanted.get());
        if wanted.is_empty() {
            return;
        }
        let lines = run_state.with_playback(|playback| {
            log.try_update_value(|(log, told)| {
                let cluster = playback.session().cluster();
                log.update(cluster, playback.trace_index(), LogFilter::default(), clock.revision);
                let from = if *told == 0 { cluster.record_count() } else { *told };
                *told = cluster.record_count().max(1);
                log.lines().filter(|line| line.record.0 >= from).cloned().collect::<Vec<_>>()
            })
        });
        for line in lines.flatten().unwrap_or_default() {
            let kind = match line.category {
                LogCategory::Messages => continue,
                LogCategory::Decisions => "decisions",
                LogCategory::Clients => "clients",
                LogCategory::Faults => "faults",
            };
            if wanted.iter().any(|wanted| wanted == kind) {
                let fields =
                    [("t", (line.at.0 as f64 / 1_000.0).into()), ("kind", kind.into()), ("text", line.text.into())];
                send(scene, "event", true, &fields);
            }
        }
    });
}

/// Reports the height that suits the frame's width, in the host's resize protocol.
fn report_size(scene: Scene) {
    let resize = scene.options.with_value(|options| options.resize);
    if resize == ResizeProtocol::None {
        return;
    }
    let told = StoredValue::new(0_u32);
    // Read the URL now, as the host wrote it, because a lesson changes it later.
    let src = window().location().href().unwrap_or_default();
    let tell = move || {
        let width = window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default();
        // Wide frames are 16:9, like a slide. Narrow ones need room for the text below the stage.
        let height = if width >= 480.0 { (width * 9.0 / 16.0).max(270.0) } else { 480.0 } as u32;
        if width < 1.0 || told.get_value() == height {
            return;
        }
        told.set_value(height);
        let Some(parent) = host_window() else { return };
        // Some hosts expect a JSON string, others an object.
        let post = |message: &JsValue| {
            if let Ok(text) = js_sys::JSON::stringify(message) {
                let _ = parent.post_message(&text, "*");
            }
            let _ = parent.post_message(message, "*");
        };
        match resize {
            ResizeProtocol::None => {}
            ResizeProtocol::Netsplit => {
                send(scene, "resize", false, &[("width", width.into()), ("height", height.into())])
            }
            ResizeProtocol::Embedly => post(&js_object(&[
                ("context", "iframe.resize".into()),
                ("src", src.as_str().into()),
                ("height", height.into()),
                ("margin", 0.into()),
            ])),
            ResizeProtocol::Lti => {
                post(&js_object(&[("subject", "lti.frameResize".into()), ("height", height.into())]))
            }
            ResizeProtocol::Height => drop(parent.post_message(&js_object(&[("height", height.into())]), "*")),
        }
    };
    tell();
    let handle = window_event_listener(leptos::ev::resize, move |_| tell());
    on_cleanup(move || handle.remove());
}
