//! How the first screen begins and ends, and the hint on its stage. What happened, and what to do next, is in `story`.

use leptos::prelude::*;
use netsplit_view::pace::Speed;

use crate::ui::run_state::RunState;

/// Marks an empty `RunState` as the home page's, which is narrated by the introduction.
pub(crate) fn enter(run_state: RunState) {
    run_state.is_home.set(true);
    run_state.set_speed(Speed::Requests);
}

/// Ends the introduction, because another run is replacing the home page's.
pub(crate) fn leave(run_state: RunState) {
    if run_state.is_home.get_untracked() {
        run_state.is_home.set(false);
        run_state.set_speed(Speed::Story { skip_quiet: true });
    }
}
