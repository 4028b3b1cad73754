//! The timer next to the answer. It starts on request and pauses while a run plays. Nothing happens when it reaches
//! zero.

use gloo_timers::callback::Interval;
use leptos::prelude::*;

use super::use_interview;
use crate::ui::kit::time_slice::now;
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// The countdown lengths on offer, in minutes; 0 turns the timer off.
const MINUTES: [u32; 4] = [0, 2, 5, 15];

/// An optional countdown for the candidate's answer, with buttons to choose its length. It pauses while a run plays.
#[component]
pub(super) fn CountdownTimer() -> impl IntoView {
    let run_state = use_interview().run_state;
    let (minutes, left_ms) = (RwSignal::new(0), RwSignal::new(0.0));
    let ticks = StoredValue::new_local(None::<Interval>);
    on_cleanup(move || drop(ticks.try_update_value(Option::take)));
    let set = move |to: u32| {
        minutes.set(to);
        left_ms.set(f64::from(to) * 60_000.0);
        let mut last = now();
        let tick = move || {
            let passed = now() - std::mem::replace(&mut last, now());
            if run_state.status.try_get_untracked().is_some_and(|clock| !clock.is_playing) {
                left_ms.try_update(|left| *left -= passed);
            }
        };
        ticks.set_value((to > 0).then(|| Interval::new(250, tick)));
    };
    let ways = MINUTES.map(|to| {
        let word = if to == 0 { "no clock".to_owned() } else { format!("{to} min") };
        let is_on = Signal::derive(move || minutes.get() == to);
        view! { <ToggleButton is_on on:click=move |_| set(to)>{word}</ToggleButton> }
    });
    let left = Memo::new(move |_| match (left_ms.get() / 1_000.0).ceil() as u64 {
        0 => "Time is up".to_owned(),
        seconds => format!("{}:{:02}", seconds / 60, seconds % 60),
    });
    view! {
        <Show when=move || { minutes.get() > 0 }><p class="clock" role="timer">{left}</p></Show>
        <div class="segmented" role="group" aria-label="Clock">{ways}</div>
    }
}
