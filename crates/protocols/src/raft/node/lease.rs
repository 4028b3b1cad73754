//! The leader lease (thesis, 6.4.1): while a majority has promised, by its clocks, not to vote for another node, the
//! leader may serve reads locally. The lease starts at the send time of the heartbeat that the majority acknowledged,
//! and is shorter than the minimum election timeout by a margin for clock drift.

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
    /// It has expired: no majority has responded for too long.
    Expired,
    /// There was none in this term, or it was given up.
    None,
}

impl Raft {
    /// The state of this node's lease at a reading of its own clock.
    #[must_use]
    pub fn lease(&self, now: Monotonic) -> Lease {
        let RaftRole::Leader(leadership) = &self.role else { return Lease::None };
        if self.config.reads != ReadPath::Lease {
            return Lease::None;
        }
        match leadership.lease_since().map(|since| since + self.config.lease_duration()) {
            Some(until) if now < until => Lease::Until(until),
            Some(_) => Lease::Expired,
            None => Lease::None,
        }
    }

    /// Called when a follower has acknowledged a heartbeat round. This may extend the lease and unblock pending reads.
    pub(super) fn on_round_acknowledged(&mut self, out: &mut Effects<Self>) {
        if self.config.reads == ReadPath::Lease {
            self.extend_lease();
        }
        if matches!(&self.role, RaftRole::Leader(leadership) if !leadership.reads.is_empty()) {
            self.serve_ready_reads(out);
        }
    }

    /// Extends the leader's read lease from the latest heartbeat round that a quorum has acknowledged, unless it has
    /// handed over.
    fn extend_lease(&mut self) {
        let (quorum, own, now) = (self.configuration().quorum(), self.id, self.now);
        let from_receipt = self.config.breaks(Break::LeaseFromReceipt).then_some(now);
        let keeps_lease = self.config.breaks(Break::TransferKeepsLease);
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        if !leadership.has_handed_over || keeps_lease {
            let acked_round = leadership.acknowledged_round(quorum, own);
            leadership.extend_lease(acked_round, from_receipt);
        }
    }
}
