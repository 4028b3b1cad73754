//! When leases of locks end. Only the leader counts, on its own clock, and puts the end into the log. A new leader cannot know how long
//! a lease has run, so it counts each from the beginning, as etcd's and ZooKeeper's do.

use netsplit_sim::base::{ClientId, Monotonic};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::locks::Renewal;
use super::log::Command;
use super::note::RaftNote;
use super::{EXPIRY_TIMER, Raft, RaftRole};

/// A lease that a leader counts down.
#[derive(Clone, Copy, Debug)]
pub(super) struct Countdown {
    lease: Renewal,
    ends: Monotonic,
    /// Whether its end is in the log.
    is_proposed: bool,
}

impl Raft {
    /// Begins to count the leases that are new or renewed. Called after every input. Only after a timer does it propose the end of those
    /// that are over: a message may have been answered with a pre-vote, which speaks of the log as it was.
    pub(super) fn watch_leases(&mut self, is_timer: bool, out: &mut Effects<Self>) {
        let (Some(locks), RaftRole::Leader(leadership)) = (self.config.locks, &mut self.role) else { return };
        let (now, leases) = (self.now, self.store.locks().leases());
        let next = |all: &[Countdown]| all.iter().filter(|it| !it.is_proposed).map(|it| it.ends).min();
        let before = next(&leadership.countdowns);
        let countdown = |lease: &Renewal| {
            let counted = leadership.countdowns.iter().find(|it| it.lease == *lease).copied();
            counted.unwrap_or(Countdown { lease: *lease, ends: now + locks.lease, is_proposed: false })
        };
        leadership.countdowns = leases.iter().map(countdown).collect();
        let mut over = Vec::new();
        // A successor must be able to catch up.
        let may_append = is_timer && leadership.transfer.is_none();
        for it in leadership.countdowns.iter_mut().filter(|it| may_append && !it.is_proposed && it.ends <= now) {
            it.is_proposed = true;
            over.push(it.lease);
        }
        if let Some(ends) = next(&leadership.countdowns).filter(|ends| Some(*ends) != before && *ends > now) {
            out.set_timer_exactly(EXPIRY_TIMER, ends.since(now));
        }
        for lease in &over {
            self.append(Command::Expire(*lease), None, out);
        }
        if !over.is_empty() {
            self.replicate(out);
        }
    }

    /// Applies the committed end of a lease.
    pub(super) fn apply_expiry(&mut self, mut lease: Renewal, out: &mut Effects<Self>) {
        if self.config.breaks(Break::ExpiryIgnoresRenewal) {
            lease = self.store.locks().leases().iter().copied().find(|it| it.client == lease.client).unwrap_or(lease);
        }
        if self.store.locks_mut().expire(lease) && matches!(self.role, RaftRole::Leader(_)) {
            out.note(RaftNote::LeaseEnded { client: lease.client });
        }
    }

    /// When a client's lease ends on this server's clock, if it leads and counts it.
    #[must_use]
    pub fn lease_ends(&self, client: ClientId) -> Option<Monotonic> {
        let RaftRole::Leader(leadership) = &self.role else { return None };
        leadership.countdowns.iter().find(|it| it.lease.client == client).map(|it| it.ends)
    }
}
