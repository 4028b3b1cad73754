//! Check-quorum (thesis, 6.2): a leader that no longer hears from a majority steps down.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Effects;

use super::note::StepDownReason;
use super::{CHECK_QUORUM_TIMER, Raft, RaftRole};

impl Raft {
    /// Starts the check for a new leader, if it is enabled.
    pub(super) fn start_check_quorum(&mut self, out: &mut Effects<Self>) {
        if self.config.check_quorum {
            out.set_timer_exactly(CHECK_QUORUM_TIMER, self.config.election_timeout.min);
        }
    }

    /// Steps down if no majority has responded for the minimum election timeout; otherwise sets the timer for when that
    /// would be.
    pub(super) fn on_check_quorum_due(&mut self, out: &mut Effects<Self>) {
        let (quorum, own, now, timeout) =
            (self.configuration().quorum(), self.id, self.now, self.config.election_timeout.min);
        let RaftRole::Leader(leadership) = &self.role else { return };
        let silent_for = now.since(leadership.heard_quorum_at(quorum, own, now));
        if silent_for >= timeout {
            self.become_follower(None, StepDownReason::LostQuorum { silent_for }, out);
        } else {
            out.set_timer_exactly(CHECK_QUORUM_TIMER, SimDuration(timeout.0 - silent_for.0));
        }
    }
}
