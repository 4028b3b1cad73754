//! Leadership transfer (thesis, 3.10): the leader rejects new requests, replicates its whole log to the successor, gives up its
//! lease and sends TimeoutNow. If the successor has not taken over within an election timeout, the leader resumes.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::message::RaftMessage;
use super::note::{OrderRefusal, RaftNote};
use super::{Raft, RaftRole, TRANSFER_TIMER};

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeadershipTransfer {
    /// The successor.
    pub to: NodeId,
    /// Whether TimeoutNow was sent.
    pub is_asked: bool,
}

impl Raft {
    /// Starts transferring leadership to `to`, on an operator's command, or returns why that is refused.
    pub(super) fn begin_transfer(&mut self, to: NodeId, out: &mut Effects<Self>) -> Result<(), OrderRefusal> {
        let (is_voter, hint) = (self.configuration().voters.contains(to), self.known_leader());
        let timeout = self.config.election_timeout.max;
        let RaftRole::Leader(leadership) = &mut self.role else { return Err(OrderRefusal::NotLeader { hint }) };
        if leadership.is_transferring() {
            return Err(OrderRefusal::Transferring);
        }
        if to == self.id {
            return Err(OrderRefusal::ChangesNothing);
        }
        if !is_voter {
            return Err(OrderRefusal::NoVoter);
        }
        leadership.transfer = Some(LeadershipTransfer { to, is_asked: false });
        out.note(RaftNote::TransferBegun { to });
        out.set_timer_exactly(TRANSFER_TIMER, timeout);
        self.send_append(to, out);
        self.maybe_send_timeout_now(to, out);
        Ok(())
    }

    /// Sends TimeoutNow once the successor's log matches the leader's.
    pub(super) fn maybe_send_timeout_now(&mut self, follower: NodeId, out: &mut Effects<Self>) {
        let (last, term) = (self.log.last_index(), self.term);
        let keeps_lease = self.config.breaks(Break::TransferKeepsLease);
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        let Some(transfer) = leadership.transfer.filter(|transfer| transfer.to == follower && !transfer.is_asked)
        else {
            return;
        };
        if leadership.progress_mut(follower).is_none_or(|progress| progress.matched < last) {
            return;
        }
        leadership.transfer = Some(LeadershipTransfer { is_asked: true, ..transfer });
        if !keeps_lease {
            leadership.give_up_lease();
        }
        out.send(follower, RaftMessage::TimeoutNow { term });
    }

    /// Aborts a leadership transfer that has not finished in time, so that this leader accepts requests again.
    pub(super) fn on_transfer_timeout(&mut self, out: &mut Effects<Self>) {
        let RaftRole::Leader(leadership) = &mut self.role else { return };
        if let Some(LeadershipTransfer { to, .. }) = leadership.transfer.take() {
            out.note(RaftNote::TransferFailed { to });
        }
    }

    /// Starts an election at once at the leader's request; voters ignore their stickiness to that leader.
    pub(super) fn on_timeout_now(&mut self, from: NodeId, out: &mut Effects<Self>) {
        if self.known_leader() == Some(from) && self.is_voter() && matches!(self.role, RaftRole::Follower { .. }) {
            self.campaign(super::vote::Ballot::Transfer, out);
        }
    }
}
