//! How the first screen begins and ends, and the hint on its stage. What happened, and what to do next, is in `story`.

use leptos::prelude::*;
use netsplit_view::pace::Speed;
use netsplit_view::stage::LinkState;

use crate::ui::embed::{is_touch_device, use_scene};
use crate::ui::run_state::{RunState, StageTool, use_run_state};

/// A hint on the home page to drag across links to cut them: a stroke is drawn over the links twice, then disappears.
#[component]
pub(crate) fn KnifeHint() -> impl IntoView {
    let run_state = use_run_state();
    let is_due = Memo::new(move |_| {
        run_state.is_simplified.get()
            && run_state.status.get().events > 0
            && run_state.frame.read().links.iter().all(|link| link.state == LinkState::Up)
            // A user who has already intervened doesn't need the hint.
            && run_state.with_playback(|playback| playback.session().active_branch().commands().is_empty()) == Some(true)
    });
    // In a frame, a vertical swipe would scroll the host page.
    let stroke = if use_scene().is_some() && is_touch_device() { "M6 58L94 52" } else { "M66 8L44 82" };
    view! {
        <Show when=move || is_due.get()>
            <svg class="hint" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
                <path d=stroke pathLength="100" vector-effect="non-scaling-stroke"></path>
            </svg>
        </Show>
    }
}

/// Puts an empty `RunState` into first-screen mode: the simplified intro on the home page.
pub(crate) fn enter(run_state: RunState) {
    set_first_screen_mode(run_state, true);
}

/// Leaves first-screen mode (the simplified intro on the home page), because another run is replacing its run.
pub(crate) fn leave(run_state: RunState) {
    if run_state.is_simplified.get_untracked() {
        set_first_screen_mode(run_state, false);
    }
}

/// Switches the home page's simplified intro on or off, along with its link-cutting tool and playback speed.
fn set_first_screen_mode(run_state: RunState, is_first: bool) {
    run_state.is_simplified.set(is_first);
    // On the first screen any drag cuts, also one that begins on a node.
    run_state.tool.set(if is_first { StageTool::Knife } else { StageTool::Move });
    run_state.set_speed(if is_first { Speed::Requests } else { Speed::Story { skip_quiet: true } });
}
