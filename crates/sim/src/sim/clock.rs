//! A node's two clocks. Both follow one oscillator, which may drift. Only the wall clock has an offset and can be
//! stepped.

use crate::base::{Drift, LocalTime, Monotonic, SimDuration, SimTime, Wall};

/// The clocks of one node, as functions of true time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    drift: Drift,
    /// The true time at which the clocks last changed their rate, stopped or started. `monotonic` and `wall` are their
    /// readings at that time.
    since: SimTime,
    monotonic: Monotonic,
    wall: Wall,
    stopped: bool,
}

impl Clock {
    /// The clock readings at a true time, which must not be before the last change.
    #[must_use]
    pub fn read(&self, now: SimTime) -> LocalTime {
        let passed = self.drift.local(now.since(self.since));
        let ran = if self.stopped { SimDuration::ZERO } else { passed };
        LocalTime { monotonic: self.monotonic + ran, wall: Wall(self.wall.0.saturating_add_unsigned(passed.0)) }
    }

    /// How much faster than true time this node's clocks run.
    #[must_use]
    pub fn drift(&self) -> Drift {
        self.drift
    }

    /// The first true time at which the running monotonic clock reaches a reading.
    #[must_use]
    pub fn true_time_of(&self, reading: Monotonic) -> SimTime {
        self.since + self.drift.until_local(reading.since(self.monotonic))
    }

    /// Changes the clocks' rate from `now` on, without a jump in their readings.
    pub(super) fn set_drift(&mut self, now: SimTime, drift: Drift) {
        self.rebase(now);
        self.drift = drift;
    }

    /// Steps the wall clock without rebasing the clocks: the monotonic clock keeps its fraction of a microsecond, so
    /// that no deadline moves.
    pub(super) fn step_wall(&mut self, by_us: i64) {
        self.wall.0 = self.wall.0.saturating_add(by_us);
    }

    /// Stops the monotonic clock, which measures uptime and stands still while the node is down.
    pub(super) fn stop(&mut self, now: SimTime) {
        self.rebase(now);
        self.stopped = true;
    }

    /// Restarts the monotonic clock when the node comes up.
    pub(super) fn start(&mut self, now: SimTime) {
        self.rebase(now);
        self.stopped = false;
    }

    /// Makes the current readings the base from which later ones are computed.
    fn rebase(&mut self, now: SimTime) {
        let LocalTime { monotonic, wall } = self.read(now);
        (self.monotonic, self.wall, self.since) = (monotonic, wall, now);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(ms: u64) -> SimTime {
        SimTime::from_millis(ms)
    }

    #[test]
    fn drift_moves_both_clocks_and_steps_only_the_wall() {
        let mut clock = Clock::default();
        clock.set_drift(at(100), Drift(-100_000));
        clock.step_wall(5_000);
        let read = clock.read(at(300));
        assert_eq!(read.monotonic, Monotonic(280_000));
        assert_eq!(read.wall, Wall(285_000));
    }

    #[test]
    fn a_crash_stops_the_monotonic_clock_and_not_the_wall() {
        let mut clock = Clock::default();
        clock.stop(at(100));
        clock.start(at(400));
        assert_eq!(clock.read(at(500)), LocalTime { monotonic: Monotonic(200_000), wall: Wall(500_000) });
    }

    #[test]
    fn a_deadline_is_the_first_true_time_that_reads_it() {
        let mut clock = Clock::default();
        clock.set_drift(at(50), Drift(150_000));
        let deadline = Monotonic(200_000);
        let when = clock.true_time_of(deadline);
        assert!(clock.read(when).monotonic >= deadline);
        assert!(clock.read(SimTime(when.0 - 1)).monotonic < deadline);
    }
}
