//! The primary's lease: it may acknowledge writes as long as the voters have promised, by their own clocks, to grant no
//! other node an epoch. The lease starts at the send time of the heartbeat they acknowledged (C. Gray and D. Cheriton,
//! "Leases", 1989).

use netsplit_sim::base::{Monotonic, NodeId, SimDuration};

use super::breaks::Break;
use super::{Backup, BackupRole};
use crate::raft::node::quorum::Quorum;

/// The state of a primary's lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lease {
    /// No lease is needed, because failover or fencing is off.
    NotNeeded,
    /// Valid until then, on the primary's clock.
    Until(Monotonic),
    /// It has run out.
    Expired,
    /// It has had no lease in this epoch, has given it up, or is not the primary.
    None,
}

impl Backup {
    /// The state of this node's lease at a reading of its own clock.
    #[must_use]
    pub fn lease(&self, now: Monotonic) -> Lease {
        let BackupRole::Primary(leadership) = &self.role else { return Lease::None };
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

    /// The other node whose lease this node is still honouring at `now` on its own clock, and for how much longer.
    #[must_use]
    pub fn promised(&self, now: Monotonic) -> Option<(NodeId, SimDuration)> {
        let left = self.promised_until.since(now);
        self.promised_to.filter(|holder| *holder != self.id && !left.is_zero()).map(|holder| (holder, left))
    }

    /// Whether it may acknowledge writes and serve strong reads: it holds a lease or needs none.
    pub(super) fn may_acknowledge(&self) -> bool {
        let has_lease = matches!(self.lease(self.now), Lease::NotNeeded | Lease::Until(_));
        has_lease || self.config.breaks(Break::GoOnWithoutLease)
    }

    /// The leaseholder that currently stops this node from granting an epoch to any other, and for how much longer. A
    /// primary is held by its own lease.
    pub(super) fn active_promise(&self) -> Option<(NodeId, SimDuration)> {
        if self.config.breaks(Break::GrantDuringLease) {
            return None;
        }
        let (holder, until) = match &self.role {
            BackupRole::Primary(_) => match self.lease(self.now) {
                Lease::Until(until) => (self.id, until),
                // Without fencing, a running primary never considers itself failed.
                Lease::NotNeeded if self.config.has_failover() => (self.id, self.now + self.config.promise_duration()),
                Lease::NotNeeded | Lease::Expired | Lease::None => return None,
            },
            BackupRole::Backup(_) | BackupRole::Candidate(_) => (self.promised_to?, self.promised_until),
        };
        let left = until.since(self.now);
        (!left.is_zero()).then_some((holder, left))
    }
}
