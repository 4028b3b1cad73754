//! The drill's clock: two, five or fifteen minutes, or none. It only counts down; nothing ends with it.

use crate::ui::time_slice::now;
use crate::view::settings::ui::classes::Half;
use gloo_timers::callback::Interval;
use leptos::prelude::*;

/// 0 is no clock.
const MINUTES: [u32; 4] = [0, 2, 5, 15];

#[derive(Clone, Copy)]
pub(super) struct Drill {
    minutes: RwSignal<u32>,
    /// When it ends, in milliseconds of the page's clock.
    ends: RwSignal<Option<f64>>,
    now: RwSignal<f64>,
    ticks: StoredValue<Option<Interval>, LocalStorage>,
}

impl Drill {
    pub(super) fn new() -> Self {
        let drill = Self {
            minutes: RwSignal::new(0),
            ends: RwSignal::new(None),
            now: RwSignal::new(now()),
            ticks: StoredValue::new_local(None),
        };
        on_cleanup(move || drop(drill.ticks.try_update_value(Option::take)));
        drill
    }

    /// Begins anew, as for another question.
    pub(super) fn begin_again(self) {
        self.set(self.minutes.get_untracked());
    }

    fn set(self, minutes: u32) {
        self.minutes.set(minutes);
        self.now.set(now());
        self.ends.set((minutes > 0).then(|| now() + f64::from(minutes) * 60_000.0));
        let ticks = (minutes > 0).then(|| {
            Interval::new(1_000, move || {
                self.now.try_set(now());
            })
        });
        self.ticks.set_value(ticks);
    }

    /// The time that is left: "4:07", or that it is over.
    fn left(self) -> Option<String> {
        let left = (self.ends.get()? - self.now.get()) / 1_000.0;
        if left <= 0.0 {
            return Some("Time is up. Finish your sentence.".to_owned());
        }
        let seconds = left.round() as u64;
        Some(format!("{}:{:02} left", seconds / 60, seconds % 60))
    }
}

#[component]
pub(super) fn Clock() -> impl IntoView {
    let drill = expect_context::<Drill>();
    let ways = MINUTES.map(|minutes| {
        let word = if minutes == 0 { "no clock".to_owned() } else { format!("{minutes} min") };
        let is_on = Signal::derive(move || drill.minutes.get() == minutes);
        view! { <Half is_on on:click=move |_| drill.set(minutes)>{word}</Half> }
    });
    view! {
        <div class="way" role="group" aria-label="Clock">
            <div class="either">{ways}</div>
        </div>
        <Left />
    }
}

/// The time that is left, if there is a clock.
#[component]
pub(super) fn Left() -> impl IntoView {
    let drill = expect_context::<Drill>();
    view! { {move || drill.left().map(|left| view! { <p class="clock" role="timer">{left}</p> })} }
}
