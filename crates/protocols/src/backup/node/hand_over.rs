//! Failover by an operator's order. If the present primary is reachable, it stops taking writes, brings its successor up to date,
//! gives up its lease and asks it to stand. Otherwise the successor stands by itself, as soon as the lease is over.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Effects, Order};

use super::note::BackupNote;
use super::{Backup, BackupMessage, HAND_OVER_TIMER, Part};
use crate::raft::node::OrderRefusal;

impl Backup {
    /// The set of servers is fixed, so that only a change of the primary can be ordered.
    pub(super) fn on_order(&mut self, order: Order, out: &mut Effects<Self>) {
        if let Order::Transfer { to } = order
            && let Err(why) = self.obey(to, out)
        {
            out.note(BackupNote::OrderRefused { order, why });
        }
    }

    fn obey(&mut self, to: NodeId, out: &mut Effects<Self>) -> Result<(), OrderRefusal> {
        if !self.config.has_failover() {
            return Err(OrderRefusal::NoFailover);
        }
        if !self.holders().contains(to) {
            return Err(OrderRefusal::NoVoter);
        }
        match &self.part {
            Part::Primary(_) if to == self.id => Err(OrderRefusal::ChangesNothing),
            Part::Primary(leadership) if leadership.successor.is_some() => Err(OrderRefusal::Transferring),
            Part::Primary(_) => {
                self.begin_hand_over(to, out);
                Ok(())
            }
            Part::Backup(_) | Part::Candidate(_) if to != self.id => {
                Err(OrderRefusal::NotLeader { hint: self.primary() })
            }
            Part::Backup(_) | Part::Candidate(_) => {
                self.wants_to_lead = true;
                if let Some(primary) = self.primary() {
                    out.send(primary, BackupMessage::HandOver { epoch: self.epoch });
                }
                self.on_silence(out);
                Ok(())
            }
        }
    }

    /// The operator wants another server to be the primary.
    pub(super) fn on_hand_over(&mut self, to: NodeId, epoch: u64, out: &mut Effects<Self>) {
        let is_free = matches!(&self.part, Part::Primary(leadership) if leadership.successor.is_none());
        if is_free && epoch == self.epoch {
            self.begin_hand_over(to, out);
        }
    }

    fn begin_hand_over(&mut self, to: NodeId, out: &mut Effects<Self>) {
        let Part::Primary(leadership) = &mut self.part else { return };
        leadership.successor = Some(to);
        out.note(BackupNote::HandsOver { to });
        out.set_timer_exactly(HAND_OVER_TIMER, self.config.failover_timeout.max);
        self.maybe_hand_over(false, out);
    }

    /// Asks the successor to stand once it has everything. The primary first waits until all writes are confirmed, since it can
    /// answer nobody afterwards, unless that takes too long.
    pub(super) fn maybe_hand_over(&mut self, is_late: bool, out: &mut Effects<Self>) {
        let (last, epoch) = (self.last_index(), self.epoch);
        let is_done = is_late || self.confirmed >= last;
        let Part::Primary(leadership) = &mut self.part else { return };
        let Some(to) = leadership.successor.filter(|_| is_done && !leadership.has_handed_over) else { return };
        if leadership.backup(to).is_some_and(|backup| backup.known >= last) {
            leadership.has_handed_over = true;
            out.send(to, BackupMessage::TakeOver { epoch });
        }
    }

    /// The successor has not taken over in time. A primary that has asked it to stand has no lease any more: it needs a new epoch.
    pub(super) fn on_hand_over_timeout(&mut self, out: &mut Effects<Self>) {
        let Part::Primary(leadership) = &self.part else { return };
        let Some(to) = leadership.successor else { return };
        let was_asked = leadership.has_handed_over;
        if !was_asked {
            self.maybe_hand_over(true, out);
        }
        let Part::Primary(leadership) = &mut self.part else { return };
        if leadership.has_handed_over && !was_asked {
            return out.set_timer_exactly(HAND_OVER_TIMER, self.config.failover_timeout.max);
        }
        leadership.successor = None;
        out.note(BackupNote::HandOverFailed { to });
        if was_asked {
            self.step_down(self.epoch, None, out);
            self.stand(None, out);
        }
    }

    /// The primary has given up its lease for this server.
    pub(super) fn on_take_over(&mut self, from: NodeId, epoch: u64, out: &mut Effects<Self>) {
        if epoch == self.epoch && self.primary() == Some(from) && matches!(self.part, Part::Backup(_)) {
            self.stand(Some(epoch), out);
        }
    }
}
