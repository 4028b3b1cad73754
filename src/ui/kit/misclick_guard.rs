//! Ignores clicks briefly after a run ends by itself. Otherwise a user who was about to press "Skip" would hit the same
//! button as it turns into "Next", and miss the result.

use std::time::Duration;

use leptos::prelude::*;

/// How long clicks are ignored after a run ends by itself: roughly a user's reaction time.
const GUARD_DURATION: Duration = Duration::from_millis(400);

/// Ignores clicks briefly after a run ends by itself, so that a click meant for "Skip" doesn't hit "Next".
#[derive(Clone, Copy)]
pub(crate) struct MisclickGuard {
    is_active: RwSignal<bool>,
    /// Whether the user ended the run on purpose.
    is_skipped: StoredValue<bool>,
}

impl MisclickGuard {
    /// Creates a guard that activates whenever `runs` turns false, unless the user skipped to the end.
    pub(crate) fn new(runs: impl Fn() -> bool + 'static) -> Self {
        let rest = Self { is_active: RwSignal::new(false), is_skipped: StoredValue::new(false) };
        Effect::new(move |before: Option<bool>| {
            let runs = runs();
            if before == Some(true) && !runs && !rest.is_skipped.get_value() {
                rest.is_active.set(true);
                set_timeout(move || _ = rest.is_active.try_set(false), GUARD_DURATION);
            }
            rest.is_skipped.set_value(false);
            runs
        });
        rest
    }

    /// Whether clicks should be ignored right now.
    pub(crate) fn is_blocking(self) -> bool {
        self.is_active.get()
    }

    /// Records that the user is ending the run on purpose, so no guard is needed.
    pub(crate) fn mark_skipped(self) {
        self.is_skipped.set_value(true);
    }
}
