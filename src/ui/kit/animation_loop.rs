//! The page's one animation loop (`requestAnimationFrame`). It runs only while something moves, and does not know what that is.

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use super::time_slice;

/// When the loop wants its next frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NextFrame {
    /// On the next animation frame.
    Frame,
    /// On the first animation frame after this many milliseconds, because nothing visibly moves until then.
    After(u32),
    /// Not until the loop is started again.
    Never,
}

/// A handle to the `requestAnimationFrame` loop.
#[derive(Clone, Copy)]
pub(crate) struct AnimationLoop {
    /// Whether the loop is running: a frame or a timeout is pending.
    is_running: StoredValue<bool>,
    /// Time of the previous frame in milliseconds; `None` before the first.
    last_frame_ms: StoredValue<Option<f64>>,
}

impl AnimationLoop {
    pub(crate) fn new() -> AnimationLoop {
        AnimationLoop { is_running: StoredValue::new(false), last_frame_ms: StoredValue::new(None) }
    }

    /// Starts the loop unless it is running. `tick` gets the microseconds since the previous frame, and returns when it wants the
    /// next one.
    pub(crate) fn start(self, tick: impl Fn(u64) -> NextFrame + Clone + 'static) {
        if self.is_running.get_value() {
            return;
        }
        self.is_running.set_value(true);
        self.last_frame_ms.set_value(None);
        self.request_frame(tick);
    }

    /// Calls `tick` on the next animation frame with the microseconds elapsed, then schedules the frame that it asks
    /// for.
    fn request_frame(self, tick: impl Fn(u64) -> NextFrame + Clone + 'static) {
        request_animation_frame(move || {
            let now = time_slice::now();
            // The first frame only sets the clock: time before it does not count.
            let passed = self.last_frame_ms.try_get_value().flatten().map_or(0.0, |last| (now - last).max(0.0));
            self.last_frame_ms.try_update_value(|last| *last = Some(now));
            match tick((passed * 1_000.0) as u64) {
                NextFrame::Frame => self.request_frame(tick),
                NextFrame::After(milliseconds) => {
                    Timeout::new(milliseconds, move || self.request_frame(tick)).forget();
                }
                NextFrame::Never => {
                    self.is_running.try_update_value(|runs| *runs = false);
                }
            }
        });
    }
}
