//! How the first screen begins and ends, and the hint on its stage. What happened, and what to do next, is in `story`.

use leptos::prelude::*;
use netsplit_view::pace::Speed;
use netsplit_view::stage::LinkState;

use crate::ui::embed::{by_touch, use_scene};
use crate::ui::lab::{Lab, Tool, use_lab};

/// A hint on the stage that shows the one thing to do: a stroke is drawn over the links twice, then disappears.
#[component]
pub(crate) fn KnifeHint() -> impl IntoView {
    let lab = use_lab();
    let is_due = Memo::new(move |_| {
        lab.is_plain.get()
            && lab.clock.get().events > 0
            && lab.frame.read().links.iter().all(|link| link.state == LinkState::Up)
            // Who has intervened does not need it.
            && lab.read(|playback| playback.session().active_branch().commands().is_empty()) == Some(true)
    });
    // In a frame, a finger that goes down would scroll the page around it.
    let stroke = if use_scene().is_some() && by_touch() { "M6 58L94 52" } else { "M66 8L44 82" };
    view! {
        <Show when=move || is_due.get()>
            <svg class="hint" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
                <path d=stroke pathLength="100" vector-effect="non-scaling-stroke"></path>
            </svg>
        </Show>
    }
}

/// Prepares an empty laboratory for the first screen.
pub(crate) fn begin(lab: Lab) {
    show(lab, true);
}

/// Another run takes the place of the first screen's.
pub(crate) fn leave(lab: Lab) {
    if lab.is_plain.get_untracked() {
        show(lab, false);
    }
}

fn show(lab: Lab, is_first: bool) {
    lab.is_plain.set(is_first);
    // On the first screen any drag cuts, also one that begins on a node.
    lab.tool.set(if is_first { Tool::Knife } else { Tool::Move });
    lab.set_speed(if is_first { Speed::Answers } else { Speed::Story { skip_quiet: true } });
}
