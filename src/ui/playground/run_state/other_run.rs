//! A run that isn't a cluster's, such as one under load. It has a stage and a player of its own, but lessons, slides and host pages
//! drive it through the same [`RunState`], whose `status` it keeps up to date.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_sim::base::SimTime;
use netsplit_view::playback::pace::Speed;

use super::RunState;

/// What a [`RunState`] passes on to such a run.
pub(crate) trait OtherRun: Send + Sync {
    fn play(&self);
    fn pause(&self);
    /// Pauses, and moves to a time.
    fn seek(&self, time: SimTime);
    fn set_speed(&self, speed: Speed);
    fn undo(&self);
    /// Its seed, and whether it has reached its end.
    fn seed_and_is_over(&self) -> (u32, bool);
    /// How many calls have succeeded, have been rejected, have timed out, and are still open.
    fn outcomes(&self) -> [u32; 4];
    /// The query and the fragment of a link to this moment.
    fn link(&self) -> String;
}

impl RunState {
    /// Shows such a run from now on.
    pub(crate) fn show_other_run(self, run: impl OtherRun + 'static) {
        self.other_run.set_value(Some(Arc::new(run)));
    }

    /// The run that is shown, if it isn't a cluster's.
    pub(crate) fn other_run(self) -> Option<Arc<dyn OtherRun>> {
        self.other_run.get_value()
    }
}
