//! The primary's lease: while those who grant epochs have promised, by their clocks, to grant none to anybody else, it may confirm
//! writes. The lease starts when the heartbeat was sent that they acknowledged (C. Gray and D. Cheriton, "Leases", 1989).

use netsplit_sim::base::{Monotonic, NodeId, SimDuration};

use super::breaks::Break;
use super::{Backup, Part};
use crate::raft::node::quorum::Quorum;

/// The state of a primary's lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lease {
    /// Nobody can take its place without failover, and without fencing it does not ask.
    NotNeeded,
    /// Valid until then, on the primary's clock.
    Until(Monotonic),
    /// It has run out.
    Expired,
    /// There was none in this epoch, or it was given up; or this is no primary.
    None,
}

impl Backup {
    /// The state of this server's lease at a reading of its own clock.
    #[must_use]
    pub fn lease(&self, now: Monotonic) -> Lease {
        let Part::Primary(leadership) = &self.part else { return Lease::None };
        if !self.config.has_failover() || !self.config.fencing {
            return Lease::NotNeeded;
        }
        let acknowledged = |node: NodeId| match leadership.backups.iter().find(|backup| backup.node == node) {
            Some(backup) => backup.acknowledged,
            None => (node == self.id).then_some(now),
        };
        let since = Quorum::of(self.config.granters(self.members)).reached(acknowledged).flatten();
        match since.filter(|_| !leadership.has_handed_over).map(|since| since + self.config.lease_length) {
            Some(until) if now < until => Lease::Until(until),
            Some(_) => Lease::Expired,
            None => Lease::None,
        }
    }

    /// Whose lease this server has acknowledged, if that binds it at a reading of its own clock, and for how much longer.
    #[must_use]
    pub fn promised(&self, now: Monotonic) -> Option<(NodeId, SimDuration)> {
        let left = self.bound_until.since(now);
        self.bound_to.filter(|of| *of != self.id && !left.is_zero()).map(|of| (of, left))
    }

    /// Whether it may confirm writes, and answer reads that must see the latest.
    pub(super) fn may_confirm(&self) -> bool {
        let has_lease = matches!(self.lease(self.now), Lease::NotNeeded | Lease::Until(_));
        has_lease || self.config.breaks(Break::GoOnWithoutLease)
    }

    /// Whose lease this server has acknowledged, and how much longer it therefore grants nobody else an epoch. A primary is bound
    /// by its own lease.
    pub(super) fn bound(&self) -> Option<(NodeId, SimDuration)> {
        if self.config.breaks(Break::GrantDuringLease) {
            return None;
        }
        let (of, until) = match &self.part {
            Part::Primary(_) => match self.lease(self.now) {
                Lease::Until(until) => (self.id, until),
                // It does not take itself for dead.
                Lease::NotNeeded if self.config.has_failover() => (self.id, self.now + self.config.promise()),
                Lease::NotNeeded | Lease::Expired | Lease::None => return None,
            },
            Part::Backup(_) | Part::Candidate(_) => (self.bound_to?, self.bound_until),
        };
        let left = until.since(self.now);
        (!left.is_zero()).then_some((of, left))
    }
}
