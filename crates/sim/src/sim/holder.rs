//! A client that holds locks: the program that it runs, the lease that it believes it holds, and its own clock, which
//! stops while its machine is suspended.

use serde::{Deserialize, Serialize};

use crate::base::{SimDuration, SimTime};
use crate::protocol::Key;

/// The program of a client that works under a lock: it acquires the lock, renews the lease, works and saves, and
/// releases the lock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct LockHolder {
    pub lock: Key,
    /// The file that it saves to the storage server after each unit of work.
    pub file: Option<Key>,
    /// When it first tries to acquire the lock.
    pub start: SimTime,
    /// How long it waits before it tries again, after failing to acquire the lock or losing it.
    pub tries_every: SimDuration,
    /// How often it renews its lease; `None` if never.
    pub renews_every: Option<SimDuration>,
    /// How long one unit of work takes.
    pub works: SimDuration,
    /// After how many units of work it releases the lock; `None` if never.
    pub pieces: Option<u32>,
    /// How long after a release it tries to acquire the lock again; `None` if never.
    pub rests: Option<SimDuration>,
    /// Whether it checks its own clock for lease expiry right before it saves.
    pub looks_first: bool,
    /// How long it relies on a lease, if that is less than the service allows.
    pub gives_up_after: Option<SimDuration>,
}

impl Default for LockHolder {
    fn default() -> Self {
        Self {
            lock: "lock".into(),
            file: None,
            start: SimTime::ZERO,
            tries_every: SimDuration::from_secs(2),
            renews_every: None,
            works: SimDuration::from_secs(2),
            pieces: None,
            rests: None,
            looks_first: false,
            gives_up_after: None,
        }
    }
}

/// A lease on a lock that a client believes it holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldLease {
    pub lock: Key,
    pub token: u64,
    /// When its lease ends, on its own clock.
    pub until: SimTime,
}

/// A client's clock: true time, less the time that its machine was suspended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientClock {
    suspended_for: SimDuration,
    stopped_since: Option<SimTime>,
}

impl ClientClock {
    /// What it reads at a true time.
    #[must_use]
    pub fn read(self, now: SimTime) -> SimTime {
        SimTime(self.stopped_since.unwrap_or(now).0 - self.suspended_for.0)
    }

    /// Whether the clock stands still because the client's machine is suspended.
    #[must_use]
    pub fn is_stopped(self) -> bool {
        self.stopped_since.is_some()
    }

    /// The true time at which it reaches a reading, while it runs.
    pub(super) fn true_time_of(self, reading: SimTime) -> SimTime {
        reading + self.suspended_for
    }

    /// Stops the clock when the client's machine is suspended.
    pub(super) fn stop(&mut self, now: SimTime) {
        self.stopped_since.get_or_insert(now);
    }

    /// Restarts the clock when the client's machine resumes. The time in between is not counted.
    pub(super) fn start(&mut self, now: SimTime) {
        if let Some(since) = self.stopped_since.take() {
            self.suspended_for = self.suspended_for + now.since(since);
        }
    }
}

/// A client's lock timers: what it does next about its lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LockTimer {
    /// Notice that the lease has expired.
    LeaseExpiry,
    Acquire,
    Renew,
    FinishWork,
}

/// A client's lease and its pending lock timers. All times are on its own clock.
#[derive(Clone, Debug, Default)]
pub(super) struct LockState {
    pub(super) lease: Option<HeldLease>,
    /// The last token that it got.
    pub(super) token: u64,
    /// Whether the client's lock holder program is running.
    pub(super) is_running: bool,
    pub(super) next_acquire: Option<SimTime>,
    pub(super) next_renewal: Option<SimTime>,
    pub(super) work_ends: Option<SimTime>,
    /// How many units of work it has finished under the current lease.
    pub(super) units_done: u32,
    /// Incremented whenever the timers are rescheduled: an event of an earlier generation is stale.
    pub(super) generation: u32,
}

impl LockState {
    /// The timer that is due first. A client that is waiting for a save doesn't check for lease expiry.
    pub(super) fn next_timer(&self, is_saving: bool) -> Option<(SimTime, LockTimer)> {
        let planned = [
            (self.next_acquire, LockTimer::Acquire),
            (self.next_renewal, LockTimer::Renew),
            (self.work_ends, LockTimer::FinishWork),
        ];
        let expiry = (self.lease.as_ref().map(|it| it.until).filter(|_| !is_saving), LockTimer::LeaseExpiry);
        let all = planned.into_iter().filter(|_| self.is_running).chain([expiry]);
        all.filter_map(|(due, timer)| Some((due?, timer))).min()
    }

    /// Drops the lease and its timers, and sets when to try to acquire the lock again.
    pub(super) fn drop_lease(&mut self, next_acquire: Option<SimTime>) {
        (self.lease, self.next_renewal, self.work_ends, self.next_acquire) = (None, None, None, next_acquire);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_skips_the_time_for_which_it_was_stopped() {
        let (mut clock, at) = (ClientClock::default(), SimTime::from_secs);
        clock.stop(at(3));
        assert_eq!(clock.read(at(10)), at(3));
        clock.start(at(15));
        assert_eq!((clock.read(at(16)), clock.true_time_of(at(5))), (at(4), at(17)));
    }
}
