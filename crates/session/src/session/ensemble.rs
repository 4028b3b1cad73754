//! Several runs side by side on one clock: comparison runs with the same seed and one difference, or two protocols
//! under the same faults.

use netsplit_sim::base::{RecordId, SimTime};
use netsplit_sim::protocol::Protocol;
use netsplit_sim::sim::World;

use super::steering::Session;

/// Several simulation runs that advance and seek together, for a side-by-side comparison.
#[derive(Clone, Debug)]
pub struct Ensemble {
    sessions: Vec<Session>,
}

/// The first trace record in which two runs differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Difference {
    /// Its index in both traces.
    pub record: RecordId,
    /// When it happened in the first run; `None` if that run's trace has ended.
    pub first: Option<SimTime>,
    /// The same for the second run.
    pub second: Option<SimTime>,
}

impl Ensemble {
    #[must_use]
    pub fn new(sessions: Vec<Session>) -> Self {
        Self { sessions }
    }

    #[must_use]
    pub fn sessions(&self) -> &[Session] {
        &self.sessions
    }

    pub fn session_mut(&mut self, at: usize) -> Option<&mut Session> {
        self.sessions.get_mut(at)
    }

    /// Advances every run to a time, events at that time included.
    pub fn advance(&mut self, until: SimTime) {
        for session in &mut self.sessions {
            session.advance(until);
        }
    }

    /// Seeks to a time in every run, back or forward.
    pub fn seek(&mut self, time: SimTime) {
        for session in &mut self.sessions {
            session.seek(time);
        }
    }
}

impl Difference {
    /// The difference between runs of two protocols, which have nothing in common.
    pub(super) const AT_START: Self =
        Self { record: RecordId(0), first: Some(SimTime::ZERO), second: Some(SimTime::ZERO) };
}

/// The first trace record in which two runs of the same protocol differ; `None` if their traces are equal.
pub(super) fn first_difference<P: Protocol>(first: &World<P>, second: &World<P>) -> Option<Difference> {
    let (mut ones, mut others) = (first.trace().iter(), second.trace().iter());
    let mut number = 0;
    loop {
        match (ones.next(), others.next()) {
            (None, None) => return None,
            (one, other) if one == other => number += 1,
            (one, other) => {
                let first = one.map(|record| record.moment.time);
                let second = other.map(|record| record.moment.time);
                return Some(Difference { record: RecordId(number), first, second });
            }
        }
    }
}
