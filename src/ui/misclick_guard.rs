//! A short rest after a run that ends by itself. Who wants to skip the wait just then would press a button that has become "Next",
//! and see no result.

use std::time::Duration;

use leptos::prelude::*;

/// About the time between seeing a word and pressing.
const REST: Duration = Duration::from_millis(400);

#[derive(Clone, Copy)]
pub(crate) struct Rest {
    rests: RwSignal<bool>,
    is_skipped: StoredValue<bool>,
}

impl Rest {
    /// Rests whenever `runs` ends, unless that was asked for.
    pub(crate) fn after(runs: impl Fn() -> bool + 'static) -> Self {
        let rest = Self { rests: RwSignal::new(false), is_skipped: StoredValue::new(false) };
        Effect::new(move |before: Option<bool>| {
            let runs = runs();
            if before == Some(true) && !runs && !rest.is_skipped.get_value() {
                rest.rests.set(true);
                set_timeout(move || _ = rest.rests.try_set(false), REST);
            }
            rest.is_skipped.set_value(false);
            runs
        });
        rest
    }

    /// Whether a press is to do nothing.
    pub(crate) fn is_on(self) -> bool {
        self.rests.get()
    }

    /// The reader ends the run.
    pub(crate) fn skip(self) {
        self.is_skipped.set_value(true);
    }
}
