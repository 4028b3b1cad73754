//! The playhead of whatever the main column plays, and the timeline that has its buttons.

use std::time::Duration;

use leptos::prelude::*;

use super::state::State;
use crate::ui::kit::prefs::prefers_reduced_motion;
use crate::ui::kit::time_slice::now;
use crate::ui::pages::load::transport::Transport;

const TIMER: Duration = Duration::from_millis(50);

/// The playback state of a design's run: its position, whether it is playing, and its speed.
#[derive(Clone, Copy)]
pub(super) struct Player {
    /// From 0 to 1.
    pub(super) progress: RwSignal<f64>,
    pub(super) is_playing: RwSignal<bool>,
    speed: RwSignal<u8>,
}

impl Player {
    pub(super) fn new() -> Self {
        Self { progress: RwSignal::new(0.0), is_playing: RwSignal::new(false), speed: RwSignal::new(1) }
    }

    /// With reduced motion, nothing plays by itself, so the run is shown at its end.
    pub(super) fn restart(self) {
        let is_still = prefers_reduced_motion();
        self.progress.set(if is_still { 1.0 } else { 0.0 });
        self.is_playing.set(!is_still);
    }

    /// Pauses, and moves to a position between 0 and 1.
    pub(super) fn seek(self, progress: f64) {
        self.is_playing.set(false);
        self.progress.set(progress);
    }

    /// Plays or pauses, and rewinds if the run is at its end.
    fn toggle(self) {
        self.is_playing.update(|it| *it = !*it);
        if self.progress.get_untracked() >= 1.0 {
            self.progress.set(0.0);
        }
    }

    /// Moves the playhead for as long as the calling view is shown. `seconds` is `None` while there is nothing to play.
    fn advance_while_shown(self, seconds: impl Fn() -> Option<f64> + 'static) {
        let last = StoredValue::new(now());
        let advance = move || {
            let elapsed = (now() - last.get_value()).min(250.0) / 1e3;
            last.set_value(now());
            if let Some(seconds) = untrack(&seconds).filter(|_| self.is_playing.get_untracked() && !document().hidden())
            {
                let progress =
                    self.progress.get_untracked() + elapsed * f64::from(self.speed.get_untracked()) / seconds;
                if progress < 1.0 { self.progress.set(progress) } else { self.seek(1.0) }
            }
        };
        if let Ok(timer) = set_interval_with_handle(advance, TIMER) {
            on_cleanup(move || timer.clear());
        }
    }
}

/// The buttons, and a `plot` that is also the slider. `margins` are the pixels at its ends that aren't part of the axis.
pub(super) fn timeline(
    state: State,
    seconds: impl Fn() -> Option<f64> + 'static,
    element: NodeRef<leptos::html::Div>,
    plot: AnyView,
    margins: Signal<[f64; 2]>,
) -> AnyView {
    let player @ Player { progress, .. } = state.player;
    player.advance_while_shown(seconds);
    let transport = Transport {
        can_undo: Signal::derive(move || state.can_undo()),
        undo: Callback::new(move |()| state.undo()),
        is_playing: player.is_playing,
        toggle: Callback::new(move |()| player.toggle()),
        speed: player.speed,
    };
    view! {
        <div class="load-timeline">
            {transport.buttons()}
            <div class="replay-plot" node_ref=element>
                {plot}
                <input
                    type="range"
                    aria-label="Position in the run, in per cent"
                    prop:value=move || ((progress.get() * 100.0) as u32).to_string()
                    style:left=move || format!("{}px", margins.get()[0])
                    style:width=move || format!("calc(100% - {}px)", margins.get().iter().sum::<f64>())
                    on:input=move |event| player.seek(f64::from(event_target_value(&event).parse::<u32>().unwrap_or(0)) / 100.0)
                />
            </div>
        </div>
    }
    .into_any()
}
