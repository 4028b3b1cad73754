//! Failover on an operator's order. If the current primary is reachable, this is a planned switchover: it stops
//! accepting writes, brings its successor up to date, gives up its lease and tells the successor to campaign. Otherwise
//! the successor campaigns by itself once the lease has expired.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{AdminCommand, Effects};

use super::note::BackupNote;
use super::{Backup, BackupMessage, BackupRole, SWITCHOVER_TIMER};
use crate::raft::node::OrderRefusal;

impl Backup {
    /// Handles an operator's order. Membership is fixed, so only a change of primary is supported.
    pub(super) fn on_order(&mut self, order: AdminCommand, out: &mut Effects<Self>) {
        if let AdminCommand::Transfer { to } = order
            && let Err(why) = self.try_promote(to, out)
        {
            out.note(BackupNote::OrderRefused { order, why });
        }
    }

    /// Starts making `to` the primary on an operator's order, or returns why this node cannot.
    fn try_promote(&mut self, to: NodeId, out: &mut Effects<Self>) -> Result<(), OrderRefusal> {
        if !self.config.has_failover() {
            return Err(OrderRefusal::NoFailover);
        }
        if !self.data_nodes().contains(to) {
            return Err(OrderRefusal::NoVoter);
        }
        match &self.role {
            BackupRole::Primary(_) if to == self.id => Err(OrderRefusal::ChangesNothing),
            BackupRole::Primary(leadership) if leadership.successor.is_some() => Err(OrderRefusal::Transferring),
            BackupRole::Primary(_) => {
                self.begin_switchover(to, out);
                Ok(())
            }
            BackupRole::Backup(_) | BackupRole::Candidate(_) if to != self.id => {
                Err(OrderRefusal::NotLeader { hint: self.primary() })
            }
            BackupRole::Backup(_) | BackupRole::Candidate(_) => {
                self.wants_to_lead = true;
                if let Some(primary) = self.primary() {
                    out.send(primary, BackupMessage::HandOver { epoch: self.epoch });
                }
                self.on_failover_timeout(out);
                Ok(())
            }
        }
    }

    /// On the primary: an operator wants `to` to become the primary.
    pub(super) fn on_switchover_request(&mut self, to: NodeId, epoch: u64, out: &mut Effects<Self>) {
        let is_free = matches!(&self.role, BackupRole::Primary(leadership) if leadership.successor.is_none());
        if is_free && epoch == self.epoch {
            self.begin_switchover(to, out);
        }
    }

    /// On the primary: stops accepting writes and starts a planned handover to `to`, with a timeout.
    fn begin_switchover(&mut self, to: NodeId, out: &mut Effects<Self>) {
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        leadership.successor = Some(to);
        out.note(BackupNote::HandsOver { to });
        out.set_timer_exactly(SWITCHOVER_TIMER, self.config.failover_timeout.max);
        self.maybe_hand_over(false, out);
    }

    /// Tells the successor in a switchover to campaign once it has the whole log. Unless `is_late` (the switchover has
    /// timed out), the primary first waits for all writes to commit, since it cannot acknowledge them afterwards.
    pub(super) fn maybe_hand_over(&mut self, is_late: bool, out: &mut Effects<Self>) {
        let (last, epoch) = (self.last_index(), self.epoch);
        let is_done = is_late || self.commit_index >= last;
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        let Some(to) = leadership.successor.filter(|_| is_done && !leadership.has_handed_over) else { return };
        if leadership.progress_mut(to).is_some_and(|backup| backup.known >= last) {
            leadership.has_handed_over = true;
            out.send(to, BackupMessage::TakeOver { epoch });
        }
    }

    /// The successor has not taken over in time. A primary that already told it to campaign has given up its lease, and
    /// needs a new epoch.
    pub(super) fn on_switchover_timeout(&mut self, out: &mut Effects<Self>) {
        let BackupRole::Primary(leadership) = &self.role else { return };
        let Some(to) = leadership.successor else { return };
        let was_asked = leadership.has_handed_over;
        if !was_asked {
            self.maybe_hand_over(true, out);
        }
        let BackupRole::Primary(leadership) = &mut self.role else { return };
        if leadership.has_handed_over && !was_asked {
            return out.set_timer_exactly(SWITCHOVER_TIMER, self.config.failover_timeout.max);
        }
        leadership.successor = None;
        out.note(BackupNote::HandOverFailed { to });
        if was_asked {
            self.step_down(self.epoch, None, out);
            self.campaign(None, out);
        }
    }

    /// On the successor: the primary has given up its lease, so campaign at once.
    pub(super) fn on_take_over(&mut self, from: NodeId, epoch: u64, out: &mut Effects<Self>) {
        if epoch == self.epoch && self.primary() == Some(from) && matches!(self.role, BackupRole::Backup(_)) {
            self.campaign(Some(epoch), out);
        }
    }
}
