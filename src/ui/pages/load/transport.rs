//! The buttons beside the timeline of a run under load: undo, play and speed.

use leptos::prelude::*;
use netsplit_load::lesson::SPEEDS;

use crate::ui::kit::icon::Icon;

/// The signals and callbacks behind the playback buttons: undo, play or pause, and speed.
pub(crate) struct Transport {
    pub(crate) can_undo: Signal<bool>,
    pub(crate) undo: Callback<()>,
    pub(crate) is_playing: RwSignal<bool>,
    pub(crate) toggle: Callback<()>,
    pub(crate) speed: RwSignal<u8>,
}

impl Transport {
    /// Renders the undo, play or pause, and speed buttons.
    pub(crate) fn buttons(self) -> AnyView {
        let Self { can_undo, undo, is_playing, toggle, speed } = self;
        let faster =
            move |_| speed.update(|speed| *speed = SPEEDS.into_iter().find(|it| it > speed).unwrap_or(SPEEDS[0]));
        view! {
            <div class="replay-buttons">
                <button type="button" aria-label="Undo" title="Undo the last change" aria-disabled=move || (!can_undo.get()).to_string() on:click=move |_| undo.run(())>
                    <Icon name="undo" />
                </button>
                <button type="button" class="replay-play" aria-label=move || if is_playing.get() { "Pause" } else { "Play" } on:click=move |_| toggle.run(())>
                    <Icon name=Signal::derive(move || if is_playing.get() { "pause" } else { "play" }) />
                </button>
                <button type="button" title="Speed" on:click=faster><span class="unseen">"Speed "</span>{move || format!("{}×", speed.get())}</button>
            </div>
        }
        .into_any()
    }
}
