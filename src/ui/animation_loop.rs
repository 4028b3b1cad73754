//! The page's one animation loop (`requestAnimationFrame`). It runs only while something moves, and does not know what that is.

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use super::time_slice;

/// When the loop wants its next frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Next {
    /// On the next animation frame.
    Frame,
    /// On the first animation frame after this many milliseconds: until then, nothing moves that an eye could follow.
    After(u32),
    /// Not until the loop is started again.
    Never,
}

#[derive(Clone, Copy)]
pub(crate) struct Pulse {
    /// Whether the loop is running: a frame or a timeout is pending.
    runs: StoredValue<bool>,
    /// Time of the previous frame in milliseconds; `None` before the first.
    last: StoredValue<Option<f64>>,
}

impl Pulse {
    pub(crate) fn new() -> Pulse {
        Pulse { runs: StoredValue::new(false), last: StoredValue::new(None) }
    }

    /// Starts the loop unless it is running. `tick` gets the microseconds since the previous frame, and returns when it wants the
    /// next one.
    pub(crate) fn start(self, tick: impl Fn(u64) -> Next + Clone + 'static) {
        if self.runs.get_value() {
            return;
        }
        self.runs.set_value(true);
        self.last.set_value(None);
        self.ask(tick);
    }

    fn ask(self, tick: impl Fn(u64) -> Next + Clone + 'static) {
        request_animation_frame(move || {
            let now = time_slice::now();
            // The first frame only sets the clock: time before it does not count.
            let passed = self.last.try_get_value().flatten().map_or(0.0, |last| (now - last).max(0.0));
            self.last.try_update_value(|last| *last = Some(now));
            match tick((passed * 1_000.0) as u64) {
                Next::Frame => self.ask(tick),
                Next::After(milliseconds) => {
                    Timeout::new(milliseconds, move || self.ask(tick)).forget();
                }
                Next::Never => {
                    self.runs.try_update_value(|runs| *runs = false);
                }
            }
        });
    }
}
