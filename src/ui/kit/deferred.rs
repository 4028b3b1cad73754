//! Deferred mounting. The first screen mounts only its stage at first. The rest follows once the stage is moving, or
//! once the run has loaded if it stays paused.

use leptos::prelude::*;

/// Context: whether the deferred parts of the page have been mounted.
#[derive(Clone, Copy)]
pub(crate) struct DeferredMount(RwSignal<bool>);

impl DeferredMount {
    /// Whether the deferred parts are mounted. Tracked.
    pub(crate) fn is_mounted(self) -> bool {
        self.0.get()
    }

    /// Runs a callback as soon as the deferred parts are mounted.
    pub(crate) fn on_mounted(self, work: impl Fn() + 'static) {
        Effect::new(move |_| {
            if self.is_mounted() {
                work();
            }
        });
    }

    /// Mounts the deferred parts after the browser has painted the current frame.
    pub(crate) fn mount_rest(self) {
        if !self.0.get_untracked() {
            request_animation_frame(move || set_timeout(move || self.0.set(true), std::time::Duration::ZERO));
        }
    }
}

/// The context that says whether the page's deferred parts (those not needed for the first paint) are mounted.
pub(crate) fn use_deferred_mount() -> DeferredMount {
    expect_context()
}

/// Provides the context that delays mounting parts of the page until after the first paint. With `is_here`, nothing is
/// deferred.
pub(crate) fn provide_deferred_mount(is_here: bool) {
    provide_context(DeferredMount(RwSignal::new(is_here)));
}
