//! The position in a replay.

use leptos::prelude::*;
use netsplit_recording::Recording;

use crate::ui::kit::playhead::{BackButton, Playhead};
use crate::ui::kit::prefs::prefers_reduced_motion;

/// The least time between two frames, in milliseconds.
const FRAME_MS: u32 = 25;

/// The position of a recording's replay in seconds, and the playhead that moves it.
#[derive(Clone, Copy)]
pub(super) struct Position {
    pub(super) time: RwSignal<f64>,
    /// The time, rounded down to a tenth of a second.
    pub(super) tenths: Memo<f64>,
    playhead: Playhead,
    end: f64,
}

impl Position {
    /// Pauses at `start`. Without one, it plays from just before the partition or, with reduced motion, shows its end.
    pub(super) fn new(recording: &Recording, start: Option<f64>) -> Self {
        let (start, end) = (start.or_else(|| prefers_reduced_motion().then_some(recording.heal - 1.0)), recording.end);
        let time = RwSignal::new(start.unwrap_or(recording.partition - 3.0).clamp(0.0, end));
        let (tenths, playhead) =
            (Memo::new(move |_| (time.get() * 10.0 + 1e-6).floor() / 10.0), Playhead::paused(&[1, 2, 4, 8]));
        let position = Self { time, tenths, playhead, end };
        playhead.is_playing.set(start.is_none());
        playhead.drive(FRAME_MS, move |seconds| match time.get_untracked() + seconds {
            next if next < end => time.set(next),
            _ => position.seek(end),
        });
        position
    }

    /// Pauses, and moves to a time.
    pub(super) fn seek(self, time: f64) {
        self.playhead.is_playing.set(false);
        self.time.set(time);
    }

    pub(super) fn buttons(self) -> AnyView {
        let Self { time, playhead, end, .. } = self;
        let toggle = move |()| {
            if time.get_untracked() >= end - 0.1 {
                time.set(0.0);
            }
            playhead.is_playing.update(|it| *it = !*it);
        };
        let press = Callback::new(move |()| time.set(0.0));
        playhead.buttons(
            BackButton { label: "Back to the start", is_enabled: Signal::stored(true), press },
            Callback::new(toggle),
        )
    }
}
