//! The leader lease (thesis, 6.4.1): while a majority has promised, by its clocks, not to vote for another server, the leader may
//! answer reads alone. The lease starts when the heartbeat that the majority acknowledged was sent, and is shorter than the
//! minimum election timeout by the clock drift that is allowed for.

use netsplit_sim::base::Monotonic;
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::config_and_defaults::ReadPath;
use super::{Raft, RaftRole};

/// The state of a leader's lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lease {
    /// Valid until then, on the leader's clock.
    Until(Monotonic),
    /// It has expired: no majority has answered for too long.
    Expired,
    /// There was none in this term, or it was given up.
    None,
}

impl Raft {
    /// The state of this server's lease at a reading of its own clock.
    #[must_use]
    pub fn lease(&self, now: Monotonic) -> Lease {
        let RaftRole::Leader(leadership) = &self.role else { return Lease::None };
        if self.config.reads != ReadPath::Lease {
            return Lease::None;
        }
        match leadership.lease_since().map(|since| since + self.config.lease()) {
            Some(until) if now < until => Lease::Until(until),
            Some(_) => Lease::Expired,
            None => Lease::None,
        }
    }

    /// Called when a follower has answered a round. This may extend the lease, and confirm pending reads.
    pub(super) fn round_answered(&mut self, out: &mut Effects<Self>) {
        if self.config.reads == ReadPath::Lease {
            self.extend_lease();
        }
        if matches!(&self.role, RaftRole::Leader(leadership) if !leadership.reads.is_empty()) {
            self.answer_reads(out);
        }
    }

    fn extend_lease(&mut self) {
        let (quorum, own, now) = (self.configuration().quorum(), self.id, self.now);
        let from_receipt = self.config.breaks(Break::LeaseFromReceipt).then_some(now);
        let keeps_lease = self.config.breaks(Break::TransferKeepsLease);
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        if !leadership.has_handed_over || keeps_lease {
            let confirmed = leadership.confirmed_round(quorum, own);
            leadership.extend_lease(confirmed, from_receipt);
        }
    }
}
