//! Time slicing: long computations yield to the browser, so that the page stays responsive.

use js_sys::Promise;
use leptos::prelude::window;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{MessageChannel, Performance};

/// How long a computation may block a frame, in milliseconds: at 60 frames a second, the browser keeps the rest for input and
/// painting.
const SLICE_MS: f64 = 10.0;

/// A time slice, measured on the wall clock. It decides only when to yield, never what is computed.
pub(crate) struct TimeSlice {
    deadline_ms: f64,
}

impl TimeSlice {
    /// Starts a slice of `SLICE_MS`, after which a long computation should yield to the browser.
    pub(crate) fn start() -> TimeSlice {
        TimeSlice { deadline_ms: now() + SLICE_MS }
    }

    /// Whether the slice is used up.
    pub(crate) fn is_over(&self) -> bool {
        now() >= self.deadline_ms
    }

    /// Yields to the browser, then starts a new slice. It waits for a posted message instead of an animation frame or a timeout:
    /// a link opened in a background tab must be ready when the user switches to it, and hidden tabs get no frames and delay
    /// timers by up to a minute.
    pub(crate) async fn yield_now(&mut self) {
        if let Ok(channel) = MessageChannel::new() {
            let mut send = |come, _| {
                channel.port1().set_onmessage(Some(&come));
                let _ = channel.port2().post_message(&JsValue::NULL);
            };
            let _ = JsFuture::from(Promise::new(&mut send)).await;
            channel.port1().close();
        }
        *self = TimeSlice::start();
    }
}

/// Milliseconds since the page was opened.
#[expect(clippy::disallowed_types, reason = "the clock is looked up once, and is no part of any run")]
pub(crate) fn now() -> f64 {
    thread_local! {
        static CLOCK: Option<Performance> = window().performance();
    }
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, Performance::now))
}
