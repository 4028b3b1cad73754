//! A client that holds locks: the program that it runs, what it believes, and its own clock, which a closed lid stops.

use serde::{Deserialize, Serialize};

use crate::base::{SimDuration, SimTime};
use crate::protocol::Key;

/// The program of a client that works under a lock: it takes the lock, keeps it alive, works and saves, and releases it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Holder {
    pub lock: Key,
    /// The file that it saves on the storage after each piece of work.
    pub file: Option<Key>,
    /// When it first asks for the lock.
    pub start: SimTime,
    /// How long it waits before it asks again, when it did not get the lock or has lost it.
    pub tries_every: SimDuration,
    /// How often it renews its lease; `None` if never.
    pub renews_every: Option<SimDuration>,
    /// How long a piece of work takes.
    pub works: SimDuration,
    /// After how many pieces it releases the lock; `None` if never.
    pub pieces: Option<u32>,
    /// How long after a release it asks again; `None` if never.
    pub rests: Option<SimDuration>,
    /// Whether it looks at its clock right before it saves.
    pub looks_first: bool,
    /// How long it counts on a lease, if that is less than the service allows.
    pub gives_up_after: Option<SimDuration>,
}

impl Default for Holder {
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

/// A client's belief that it holds a lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tenure {
    pub lock: Key,
    pub token: u64,
    /// When its lease ends, on its own clock.
    pub until: SimTime,
}

/// A client's clock: true time, less the time that its machine was suspended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OwnClock {
    missed: SimDuration,
    stands_since: Option<SimTime>,
}

impl OwnClock {
    /// What it reads at a true time.
    #[must_use]
    pub fn read(self, now: SimTime) -> SimTime {
        SimTime(self.stands_since.unwrap_or(now).0 - self.missed.0)
    }

    #[must_use]
    pub fn stands(self) -> bool {
        self.stands_since.is_some()
    }

    /// The true time at which it reaches a reading, while it runs.
    pub(super) fn when(self, reading: SimTime) -> SimTime {
        reading + self.missed
    }

    pub(super) fn stop(&mut self, now: SimTime) {
        self.stands_since.get_or_insert(now);
    }

    pub(super) fn start(&mut self, now: SimTime) {
        if let Some(since) = self.stands_since.take() {
            self.missed = self.missed + now.since(since);
        }
    }
}

/// What a client does next about its lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Chore {
    /// It sees that its lease is over.
    Look,
    Try,
    Renew,
    FinishPiece,
}

/// What a client knows and plans about locks. All times are on its own clock.
#[derive(Clone, Debug, Default)]
pub(super) struct Locking {
    pub(super) tenure: Option<Tenure>,
    /// The last token that it got.
    pub(super) token: u64,
    pub(super) is_running: bool,
    pub(super) next_try: Option<SimTime>,
    pub(super) next_renewal: Option<SimTime>,
    pub(super) piece_ends: Option<SimTime>,
    pub(super) pieces: u32,
    /// Counts plans: an event of an earlier one is stale.
    pub(super) arming: u32,
}

impl Locking {
    /// The chore that is due first. Who waits for a save does not look at the clock.
    pub(super) fn next(&self, is_saving: bool) -> Option<(SimTime, Chore)> {
        let planned =
            [(self.next_try, Chore::Try), (self.next_renewal, Chore::Renew), (self.piece_ends, Chore::FinishPiece)];
        let look = (self.tenure.as_ref().map(|it| it.until).filter(|_| !is_saving), Chore::Look);
        let all = planned.into_iter().filter(|_| self.is_running).chain([look]);
        all.filter_map(|(due, chore)| Some((due?, chore))).min()
    }

    /// It no longer believes that it holds a lock, and asks again at a time.
    pub(super) fn let_go(&mut self, next_try: Option<SimTime>) {
        (self.tenure, self.next_renewal, self.piece_ends, self.next_try) = (None, None, None, next_try);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_misses_the_time_for_which_it_stood() {
        let (mut clock, at) = (OwnClock::default(), SimTime::from_secs);
        clock.stop(at(3));
        assert_eq!(clock.read(at(10)), at(3));
        clock.start(at(15));
        assert_eq!((clock.read(at(16)), clock.when(at(5))), (at(4), at(17)));
    }
}
