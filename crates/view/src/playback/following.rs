//! Replays one request slowly, whatever the speed. Under load, that is the only way to see a single request.

use netsplit_sim::base::{OpId, SimTime};

use super::Playback;
use super::pace::Pace;

impl Playback {
    /// Goes back to a request's call, and slows down for its messages alone. Playback stops at its response. A seek, an
    /// intervention or a change of speed ends this sooner.
    pub fn follow(&mut self, op: OpId) {
        let Some(call) = self.trace_index().operation(op).map(|request| request.invoked_at) else { return };
        self.seek(call);
        self.pace = Pace::following(op, call);
    }

    /// When the request that is followed ends, once that is known.
    pub(super) fn end_of_followed(&self) -> Option<SimTime> {
        Some(self.trace_index().operation(self.pace.followed()?)?.ended.as_ref()?.0.at)
    }
}
