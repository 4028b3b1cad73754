//! How the home run begins.

use netsplit_view::first_screen::START_TIME;

use crate::ui::prefs;
use crate::ui::run_state::RunState;

/// Marks an empty `RunState` as the playground's, so that its headline shows while the run loads.
pub(crate) fn enter(run_state: RunState) {
    run_state.set_home(true);
}

/// Starts the home run, which was just loaded. It plays if `plays` is set, unless the user prefers reduced motion.
pub(crate) fn start(run_state: RunState, plays: bool) {
    run_state.update(|playback| playback.seek(START_TIME));
    if plays && !prefs::prefers_reduced_motion() {
        run_state.play();
    }
}
