//! Deferred building of the page. The first screen starts with its stage only. Everything else is built once the stage moves, or
//! once the run is loaded if it stays paused.

use leptos::prelude::*;

/// Context: whether the whole page is built.
#[derive(Clone, Copy)]
pub(crate) struct Whole(RwSignal<bool>);

impl Whole {
    /// Whether the rest is built. Tracked, so that the caller reruns when it is.
    pub(crate) fn is_here(self) -> bool {
        self.0.get()
    }

    /// Runs a callback as soon as the whole page is built.
    pub(crate) fn then(self, work: impl Fn() + 'static) {
        Effect::new(move |_| {
            if self.is_here() {
                work();
            }
        });
    }

    /// Builds the rest after the browser has painted the current frame.
    pub(crate) fn come(self) {
        if !self.0.get_untracked() {
            request_animation_frame(move || set_timeout(move || self.0.set(true), std::time::Duration::ZERO));
        }
    }
}

pub(crate) fn use_whole() -> Whole {
    expect_context()
}

/// Provides the context. With `is_here`, the whole page is built from the start.
pub(crate) fn provide_whole(is_here: bool) {
    provide_context(Whole(RwSignal::new(is_here)));
}
