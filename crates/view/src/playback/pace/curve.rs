//! The mapping between screen time and simulated time, as a sequence of pieces in which the rate changes linearly.
//! Independent of messages.

use netsplit_sim::base::SimTime;

use super::{Rate, ScreenTime, Skip};

/// Unit conversion: simulated microseconds = screen microseconds × rate (in nanoseconds per second) / `SCALE`.
pub(super) const SCALE: u128 = 1_000_000_000;
/// How long a change of playback rate takes on screen, in microseconds.
pub(super) const RAMP_US: u64 = 200_000;

/// A mapping from screen time to simulated time, built by appending pieces.
#[derive(Clone, Debug)]
pub(super) struct Curve {
    from: SimTime,
    pieces: Vec<CurvePiece>,
}

/// An interval of screen time in which the rate changes linearly. Its last microsecond shows `sim_end`.
#[derive(Clone, Copy, Debug)]
struct CurvePiece {
    screen_start: u64,
    screen_end: u64,
    sim_start: u64,
    sim_end: u64,
    rate_start: u64,
    rate_end: u64,
    /// The idle period that this piece fast-forwards through, if any.
    skip: Option<Skip>,
}

impl Curve {
    /// An empty curve that begins at the simulated time `from`.
    pub(super) fn new(from: SimTime) -> Self {
        Self { from, pieces: Vec::new() }
    }

    /// The simulated time at which the curve begins.
    pub(super) fn start(&self) -> SimTime {
        self.from
    }

    /// The screen time and simulated time at which the curve ends.
    pub(super) fn end(&self) -> (ScreenTime, SimTime) {
        self.pieces
            .last()
            .map_or((ScreenTime(0), self.from), |last| (ScreenTime(last.screen_end), SimTime(last.sim_end)))
    }

    /// The rate at the end of the plan, in nanoseconds per second.
    pub(super) fn end_rate(&self) -> u64 {
        self.pieces.last().map_or(0, |last| last.rate_end)
    }

    /// The number of pieces in the curve, each an interval in which the playback rate changes linearly.
    pub(super) fn len(&self) -> usize {
        self.pieces.len()
    }

    /// Keeps only the first `len` pieces of the curve.
    pub(super) fn truncate(&mut self, len: usize) {
        self.pieces.truncate(len);
    }

    /// Cuts the curve off at a screen time, if it extends beyond that.
    pub(super) fn end_at(&mut self, screen: ScreenTime) {
        let (sim, rate) = (self.sim_at(screen), self.rate_at(screen).map_or(0, |rate| rate.0));
        let kept = self.pieces.partition_point(|piece| piece.screen_start < screen.0);
        self.truncate(kept);
        if let Some(last) = self.pieces.last_mut().filter(|last| last.screen_end > screen.0) {
            (last.screen_end, last.sim_end, last.rate_end) = (screen.0, sim.0, rate);
        }
    }

    /// Freezes simulated time for `length` microseconds of screen time.
    pub(super) fn pause(&mut self, length: u64) {
        let (_, sim) = self.end();
        self.push(length, sim.0, (0, 0), None);
    }

    /// Extends the curve to a simulated time at the playback rate `rate`, ramping from the previous rate and to
    /// `rate_after`. `skip` marks the stretch as fast-forwarded idle time.
    pub(super) fn extend_to(&mut self, to: SimTime, rate: u64, rate_after: u64, skip: Option<Skip>) {
        let (_, from) = self.end();
        let length = u128::from(to.since(from).0) * SCALE;
        if length == 0 {
            return;
        }
        let before = self.end_rate();
        let ramp_before = if before == rate { 0 } else { u128::from(before) + u128::from(rate) };
        let ramp_after = if rate_after == rate { 0 } else { u128::from(rate) + u128::from(rate_after) };
        // Together the ramps, each at the mean of its two rates, must not cover more than the whole length.
        let per_us = (ramp_before + ramp_after).max(1);
        let ease = u128::from(RAMP_US).min(length * 2 / per_us);
        let (first, last) = (ramp_before * ease / 2, ramp_after * ease / 2);
        let ease = u64::try_from(ease).unwrap_or(RAMP_US);
        if ramp_before > 0 {
            self.push(ease, from.0 + (first / SCALE) as u64, (before, rate), skip);
        }
        let flat = length.saturating_sub(first + last);
        let until = SimTime(to.0 - ((last / SCALE) as u64).min(to.since(from).0));
        let flat_for = flat.div_ceil(u128::from(rate.max(1)));
        self.push(u64::try_from(flat_for).unwrap_or(u64::MAX / 4), until.0, (rate, rate), skip);
        if ramp_after > 0 {
            self.push(ease, to.0, (rate, rate_after), skip);
        }
    }

    /// Extends the curve to a simulated time at a constant rate, taking `length` microseconds of screen time, and stops
    /// there.
    pub(super) fn extend_linearly(&mut self, to: SimTime, length: u64) {
        let rate = (u128::from(to.since(self.end().1).0) * SCALE / u128::from(length.max(1))) as u64;
        self.push(length, to.0, (rate, rate), None);
        self.pause(1);
    }

    /// Appends a piece that takes `length` microseconds on screen and reaches the simulated time `sim_end`, with the
    /// playback rate going from `rate` to `rate_end`. `skip` marks it as fast-forwarded idle time.
    fn push(&mut self, length: u64, sim_end: u64, (rate, rate_end): (u64, u64), skip: Option<Skip>) {
        let (screen, sim) = self.end();
        let sim_end = sim_end.max(sim.0);
        if length == 0 && sim_end == sim.0 {
            return;
        }
        // Time must not jump, so every piece lasts at least one microsecond on screen.
        let screen_end = screen.0 + length.max(1);
        self.pieces.push(CurvePiece {
            screen_start: screen.0,
            screen_end,
            sim_start: sim.0,
            sim_end,
            rate_start: rate,
            rate_end,
            skip,
        });
    }

    /// The simulated time that is shown at a screen time. Beyond the curve, its end.
    pub(super) fn sim_at(&self, screen: ScreenTime) -> SimTime {
        match self.piece_at(screen) {
            Some(piece) => SimTime(piece.sim_at(screen.0)),
            None => self.end().1,
        }
    }

    /// The first screen time at which a simulated time is shown. Beyond the curve, its end.
    pub(super) fn screen_at(&self, time: SimTime) -> ScreenTime {
        let at = self.pieces.partition_point(|piece| piece.sim_end < time.0);
        let Some(piece) = self.pieces.get(at) else { return self.end().0 };
        let (mut low, mut high) = (piece.screen_start, piece.screen_end);
        while low < high {
            let middle = low.midpoint(high);
            if piece.sim_at(middle) >= time.0 { high = middle } else { low = middle + 1 }
        }
        ScreenTime(low)
    }

    /// The playback rate at a screen time. `None` during a pause or beyond the curve.
    pub(super) fn rate_at(&self, screen: ScreenTime) -> Option<Rate> {
        let piece = self.piece_at(screen)?;
        let (from, to) = (i128::from(piece.rate_start), i128::from(piece.rate_end));
        let passed = i128::from(screen.0.saturating_sub(piece.screen_start));
        let rate = from + (to - from) * passed / i128::from(piece.screen_end - piece.screen_start);
        u64::try_from(rate).ok().filter(|rate| *rate > 0).map(Rate::from_nanos)
    }

    /// The idle period that is being fast-forwarded at a screen time, if any.
    pub(super) fn skip_at(&self, screen: ScreenTime) -> Option<Skip> {
        self.piece_at(screen)?.skip
    }

    /// The piece of the curve that contains a screen time. `None` beyond the curve.
    fn piece_at(&self, screen: ScreenTime) -> Option<&CurvePiece> {
        let at = self.pieces.partition_point(|piece| piece.screen_end <= screen.0);
        self.pieces.get(at)
    }
}

impl CurvePiece {
    /// The simulated time that this piece shows at a screen time, both in microseconds.
    fn sim_at(&self, screen: u64) -> u64 {
        if screen >= self.screen_end {
            return self.sim_end;
        }
        let passed = i128::from(screen.saturating_sub(self.screen_start));
        let (from, to) = (i128::from(self.rate_start), i128::from(self.rate_end));
        let length = i128::from(self.screen_end - self.screen_start);
        let covered = (from * passed + (to - from) * passed * passed / (2 * length)) / SCALE as i128;
        self.sim_start.saturating_add(u64::try_from(covered).unwrap_or(0)).min(self.sim_end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_curve_is_monotonic_continuous_and_reaches_its_targets() {
        let mut curve = Curve::new(SimTime(1_000));
        curve.pause(600_000);
        curve.extend_to(SimTime(41_000), 20_000_000, 0, None);
        curve.pause(600_000);
        curve.extend_to(SimTime(1_041_000), 900_000_000, 20_000_000, None);
        curve.extend_to(SimTime(1_042_000), 20_000_000, 20_000_000, None);
        let (end, sim) = curve.end();
        assert_eq!(sim, SimTime(1_042_000));
        let mut last = curve.sim_at(ScreenTime(0));
        for at in (0..end.0).step_by(1_000) {
            let now = curve.sim_at(ScreenTime(at));
            assert!(now >= last);
            assert!(now.since(last).0 <= 920, "no jump: {now} after {last}");
            assert!(curve.sim_at(curve.screen_at(now)) >= now);
            last = now;
        }
        assert_eq!(curve.sim_at(ScreenTime(599_999)), SimTime(1_000));
        assert_eq!(curve.screen_at(SimTime(1_000)), ScreenTime(0), "a moment is reached when its hold begins");
        let held = curve.screen_at(SimTime(41_000));
        assert_eq!(curve.sim_at(ScreenTime(held.0 + 599_000)), SimTime(41_000));
        assert_eq!(curve.rate_at(ScreenTime(held.0 + 300_000)), None);
    }
}
