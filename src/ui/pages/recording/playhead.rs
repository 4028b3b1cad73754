//! The position in a replay, and the buttons that move it.

use std::time::Duration;

use leptos::prelude::*;
use netsplit_recording::Recording;

use crate::ui::kit::icon::Icon;
use crate::ui::kit::prefs::prefers_reduced_motion;

const FRAME: Duration = Duration::from_millis(40);
const TOP_SPEED: u8 = 8;

/// The playback state of a recording's replay: the position in seconds, whether it is playing, and its speed.
#[derive(Clone, Copy)]
pub(super) struct Playhead {
    pub(super) time: RwSignal<f64>,
    /// The time, rounded down to a tenth of a second.
    pub(super) tenths: Memo<f64>,
    pub(super) is_playing: RwSignal<bool>,
    speed: RwSignal<u8>,
    end: f64,
}

impl Playhead {
    /// Pauses at `start`. Without one, it plays from just before the partition or, with reduced motion, shows its end.
    pub(super) fn new(recording: &Recording, start: Option<f64>) -> Self {
        let (start, end) = (start.or_else(|| prefers_reduced_motion().then_some(recording.heal - 1.0)), recording.end);
        let time = RwSignal::new(start.unwrap_or(recording.partition - 3.0).clamp(0.0, end));
        let (is_playing, speed) = (RwSignal::new(start.is_none()), RwSignal::new(1));
        let now = || window().performance().map_or(0.0, |clock| clock.now() / 1e3);
        let last = StoredValue::new(now());
        let advance = move || {
            // A hidden tab gets few timer events, and shouldn't run to the end unseen.
            let elapsed = (now() - last.get_value()).min(0.25);
            last.set_value(now());
            if is_playing.get_untracked() {
                time.update(|time| *time = (*time + elapsed * f64::from(speed.get_untracked())).min(end));
                if time.get_untracked() >= end {
                    is_playing.set(false);
                }
            }
        };
        if let Ok(timer) = set_interval_with_handle(advance, FRAME) {
            on_cleanup(move || timer.clear());
        }
        Self { time, tenths: Memo::new(move |_| (time.get() * 10.0 + 1e-6).floor() / 10.0), is_playing, speed, end }
    }

    /// Renders the rewind, play or pause, and speed buttons.
    pub(super) fn buttons(self) -> impl IntoView {
        let Self { time, is_playing, speed, end, .. } = self;
        let toggle = move |_| {
            if time.get_untracked() >= end - 0.1 {
                time.set(0.0);
            }
            is_playing.update(|it| *it = !*it);
        };
        let faster = move |_| speed.update(|it| *it = if *it == TOP_SPEED { 1 } else { *it * 2 });
        view! {
            <div class="replay-buttons">
                <button type="button" aria-label="Back to the start" title="Back to the start" on:click=move |_| time.set(0.0)>
                    <Icon name="undo" />
                </button>
                <button type="button" class="replay-play" aria-label=move || if is_playing.get() { "Pause" } else { "Play" } on:click=toggle>
                    <Icon name=Signal::derive(move || if is_playing.get() { "pause" } else { "play" }) />
                </button>
                <button type="button" title="Speed" on:click=faster><span class="unseen">"Speed "</span>{move || format!("{}×", speed.get())}</button>
            </div>
        }
    }
}
