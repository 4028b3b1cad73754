//! The clock and the buttons of everything that plays at a steady speed: runs under load, recordings and interview runs.

use leptos::prelude::*;

use super::animation_loop::{AnimationLoop, NextFrame};
use super::icon::Icon;

/// The most time that one frame counts for, in microseconds. A tab that was hidden or busy mustn't run to its end unseen.
const FRAME_MAX_US: u64 = 250_000;

/// Whether something plays, and how fast. Its owner keeps the position.
#[derive(Clone, Copy)]
pub(crate) struct Playhead {
    pub(crate) is_playing: RwSignal<bool>,
    /// A multiple of real time.
    pub(crate) speed: RwSignal<f64>,
    /// The speeds that its button goes through.
    speeds: &'static [u8],
}

/// The button before Play.
pub(crate) struct BackButton {
    pub(crate) label: &'static str,
    pub(crate) is_enabled: Signal<bool>,
    pub(crate) press: Callback<()>,
}

impl Playhead {
    pub(crate) fn paused(speeds: &'static [u8]) -> Self {
        Self { is_playing: RwSignal::new(false), speed: RwSignal::new(1.0), speeds }
    }

    /// While it plays, calls `advance` with the seconds to move on by, at most once in `interval_ms`. This lasts as long as the
    /// calling view.
    pub(crate) fn drive(self, interval_ms: u32, advance: impl Fn(f64) + 'static) {
        let (animation, advance) = (AnimationLoop::new(), StoredValue::new_local(advance));
        let tick = move |passed_us: u64| {
            let (Some(true), Some(speed)) = (self.is_playing.try_get_untracked(), self.speed.try_get_untracked())
            else {
                return NextFrame::Never;
            };
            let seconds = passed_us.min(FRAME_MAX_US) as f64 / 1e6 * speed;
            advance
                .try_with_value(|advance| advance(seconds))
                .map_or(NextFrame::Never, |()| NextFrame::After(interval_ms))
        };
        Effect::new(move |_| {
            if self.is_playing.get() {
                animation.start(tick);
            }
        });
    }

    /// The buttons: back, play or pause, and speed.
    pub(crate) fn buttons(self, back: BackButton, toggle: Callback<()>) -> AnyView {
        let Self { is_playing, speed, speeds } = self;
        let BackButton { label, is_enabled, press } = back;
        let next_speed =
            move |now: f64| speeds.iter().copied().find(|it| f64::from(*it) > now).unwrap_or(speeds[0]).into();
        view! {
            <div class="replay-buttons">
                <button type="button" aria-label=label title=label aria-disabled=move || (!is_enabled.get()).to_string() on:click=move |_| press.run(())>
                    <Icon name="undo" />
                </button>
                <button type="button" class="replay-play" aria-label=move || if is_playing.get() { "Pause" } else { "Play" } on:click=move |_| toggle.run(())>
                    <Icon name=Signal::derive(move || if is_playing.get() { "pause" } else { "play" }) />
                </button>
                <button type="button" title="Speed" on:click=move |_| speed.update(|it| *it = next_speed(*it))>
                    <span class="unseen">"Speed "</span>{move || format!("{}×", speed.get())}
                </button>
            </div>
        }
        .into_any()
    }
}
