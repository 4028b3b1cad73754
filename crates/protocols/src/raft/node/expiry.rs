//! The expiry of lock leases. Only the leader times them, on its own clock, and it appends each expiry to the log. A
//! new leader cannot know how long a lease has already run, so it restarts every countdown, as etcd and ZooKeeper do.

use netsplit_sim::base::{ClientId, Monotonic};
use netsplit_sim::protocol::Effects;

use super::breaks::Break;
use super::locks::LeaseRenewal;
use super::log::Command;
use super::note::RaftNote;
use super::{EXPIRY_TIMER, Raft, RaftRole};

/// The leader's countdown to the expiry of one client's lock lease.
#[derive(Clone, Copy, Debug)]
pub(super) struct LeaseCountdown {
    lease: LeaseRenewal,
    expires_at: Monotonic,
    /// Whether its expiry is in the log.
    is_proposed: bool,
}

impl Raft {
    /// Starts countdowns for new or renewed leases, and proposes the expiry of those that have run out. Called after
    /// every input, but proposes only after a timer: a message may just have been granted a pre-vote, which was based
    /// on the log as it was.
    pub(super) fn update_lease_countdowns(&mut self, is_timer: bool, out: &mut Effects<Self>) {
        let (Some(locks), RaftRole::Leader(leadership)) = (self.config.locks, &mut self.role) else { return };
        let (now, leases) = (self.now, self.store.locks().leases());
        let next = |all: &[LeaseCountdown]| all.iter().filter(|it| !it.is_proposed).map(|it| it.expires_at).min();
        let before = next(&leadership.countdowns);
        let countdown = |lease: &LeaseRenewal| {
            let counted = leadership.countdowns.iter().find(|it| it.lease == *lease).copied();
            counted.unwrap_or(LeaseCountdown { lease: *lease, expires_at: now + locks.lease, is_proposed: false })
        };
        leadership.countdowns = leases.iter().map(countdown).collect();
        let mut expired = Vec::new();
        // During a leadership transfer, the successor must be able to catch up.
        let may_append = is_timer && leadership.transfer.is_none();
        for it in leadership.countdowns.iter_mut().filter(|it| may_append && !it.is_proposed && it.expires_at <= now) {
            it.is_proposed = true;
            expired.push(it.lease);
        }
        if let Some(ends) = next(&leadership.countdowns).filter(|ends| Some(*ends) != before && *ends > now) {
            out.set_timer_exactly(EXPIRY_TIMER, ends.since(now));
        }
        for lease in &expired {
            self.append(Command::Expire(*lease), None, out);
        }
        if !expired.is_empty() {
            self.replicate(out);
        }
    }

    /// Applies a committed lease expiry.
    pub(super) fn apply_expiry(&mut self, mut lease: LeaseRenewal, out: &mut Effects<Self>) {
        if self.config.breaks(Break::ExpiryIgnoresRenewal) {
            lease = self.store.locks().leases().iter().copied().find(|it| it.client == lease.client).unwrap_or(lease);
        }
        if self.store.locks_mut().expire(lease) && matches!(self.role, RaftRole::Leader(_)) {
            out.note(RaftNote::LeaseEnded { client: lease.client });
        }
    }

    /// When a client's lease expires on this node's clock, if it is the leader and is timing that lease.
    #[must_use]
    pub fn lease_ends(&self, client: ClientId) -> Option<Monotonic> {
        let RaftRole::Leader(leadership) = &self.role else { return None };
        leadership.countdowns.iter().find(|it| it.lease.client == client).map(|it| it.expires_at)
    }
}
