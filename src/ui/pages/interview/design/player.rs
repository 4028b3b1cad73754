//! The playhead of whatever the main column plays, and the timeline that has its buttons.

use leptos::prelude::*;
use netsplit_load::lesson::SPEEDS;

use super::state::State;
use crate::ui::kit::playhead::{BackButton, Playhead};
use crate::ui::kit::prefs::prefers_reduced_motion;

/// The least time between two frames, in milliseconds.
const FRAME_MS: u32 = 35;

/// The playback state of a design's run: its position, whether it is playing, and its speed.
#[derive(Clone, Copy)]
pub(super) struct Player {
    /// From 0 to 1.
    pub(super) progress: RwSignal<f64>,
    playhead: Playhead,
}

impl Player {
    pub(super) fn new() -> Self {
        Self { progress: RwSignal::new(0.0), playhead: Playhead::paused(&SPEEDS) }
    }

    /// With reduced motion, nothing plays by itself, so the run is shown at its end.
    pub(super) fn restart(self) {
        let is_still = prefers_reduced_motion();
        self.progress.set(if is_still { 1.0 } else { 0.0 });
        self.playhead.is_playing.set(!is_still);
    }

    /// Pauses, and moves to a position between 0 and 1.
    pub(super) fn seek(self, progress: f64) {
        self.playhead.is_playing.set(false);
        self.progress.set(progress);
    }

    /// Plays or pauses, and rewinds if the run is at its end.
    fn toggle(self) {
        self.playhead.is_playing.update(|it| *it = !*it);
        if self.progress.get_untracked() >= 1.0 {
            self.progress.set(0.0);
        }
    }

    /// Moves the playhead for as long as the calling view is shown. `seconds` is `None` while there is nothing to play.
    fn advance_while_shown(self, seconds: impl Fn() -> Option<f64> + 'static) {
        self.playhead.drive(FRAME_MS, move |passed| {
            if let Some(progress) = untrack(&seconds).map(|seconds| self.progress.get_untracked() + passed / seconds) {
                if progress < 1.0 { self.progress.set(progress) } else { self.seek(1.0) }
            }
        });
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
    let (is_enabled, press) = (Signal::derive(move || progress.get() > 0.0), Callback::new(move |()| player.seek(0.0)));
    let buttons = player.playhead.buttons(
        BackButton { label: "Back to the start", is_enabled, press },
        Callback::new(move |()| player.toggle()),
    );
    view! {
        <div class="load-timeline">
            {buttons}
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
