//! Bursts: messages that overlap in time and are played at one rate, which is lowered where one of them would move too fast.

use std::ops::Range;

use netsplit_sim::base::SimTime;

use super::MAX_PIXELS_PER_SECOND;
use super::curve::{Curve, SCALE};

/// The screen time that the median non-routine message takes to cross its link, in microseconds.
const MEDIAN_FLIGHT_US: u64 = 900_000;
/// The least screen time that a non-routine message takes to cross its link, in microseconds.
pub(super) const MIN_FLIGHT_US: u64 = 600_000;
/// A message that takes fewer microseconds than this on screen is drawn as a streak along its link instead of a moving
/// dot.
pub(super) const STREAK_THRESHOLD_US: u64 = 120_000;
/// How long playback pauses at a notable event, in microseconds of screen time.
pub(super) const PAUSE_US: u64 = 600_000;
/// The playback rate before any message has been seen: 20 ms of simulated time per second, in nanoseconds.
pub(super) const DEFAULT_RATE: u64 = 20_000_000;
/// The most passes for fitting the playback rate to a burst of overlapping messages. More do not improve the result.
const MAX_LAYOUT_ROUNDS: usize = 64;

/// The flight of one non-routine (foreground) message, in microseconds of simulated time.
#[derive(Clone, Copy, Debug)]
pub(super) struct Flight {
    pub(super) sent: u64,
    pub(super) end: u64,
    /// Whether the message reached its receiver instead of being dropped.
    pub(super) has_arrived: bool,
    /// Its index in the trace index's message table.
    pub(super) message_index: usize,
    /// The distance that it travels on the reference stage, in pixels.
    pub(super) distance: u64,
}

/// Messages that overlap in time and are paced together in playback, and the pauses for notable events among them.
#[derive(Clone, Debug, Default)]
pub(super) struct Burst {
    pub(super) from: u64,
    pub(super) until: u64,
    pub(super) flights: Vec<Flight>,
    /// The simulated times at which playback pauses for a key event, in order.
    pub(super) pauses: Vec<u64>,
    /// The times at which a message or a pause begins or ends, in order.
    edges: Vec<u64>,
    /// The rate from each edge to the next.
    rates: Vec<u64>,
}

impl Burst {
    /// A burst that begins with messages already in flight.
    pub(super) fn new(from: u64, flights: Vec<Flight>) -> Self {
        let until = flights.iter().map(|flight| flight.end).max().unwrap_or(from);
        Self { from, until, flights, ..Self::default() }
    }

    /// The playback rate at which the median message takes 0.9 s on screen. Dropped messages count only if none
    /// arrives. `None` if no message takes any time.
    pub(super) fn base_rate(&self) -> Option<u64> {
        let lengths = |only_arrived: bool| {
            let chosen = self.flights.iter().filter(move |flight| flight.has_arrived || !only_arrived);
            let mut lengths: Vec<u64> = chosen.map(Flight::duration).filter(|length| *length > 0).collect();
            netsplit_sim::base::sort(&mut lengths);
            lengths
        };
        let mut lengths_us = lengths(true);
        if lengths_us.is_empty() {
            lengths_us = lengths(false);
        }
        let median = *lengths_us.get(lengths_us.len().checked_sub(1)? / 2)?;
        Some((median.saturating_mul(1_000_000_000) / MEDIAN_FLIGHT_US).max(1))
    }

    /// Sets the playback rate of each part of the burst: `rate`, or less where a message would move too fast.
    pub(super) fn set_pace(&mut self, rate: u64) {
        let mut edges: Vec<u64> = self.pauses.clone();
        edges.extend(self.flights.iter().flat_map(|flight| [flight.sent, flight.end]));
        edges.extend([self.from, self.until]);
        edges.retain(|edge| (self.from..=self.until).contains(edge));
        netsplit_sim::base::sort(&mut edges);
        edges.dedup();
        self.rates = vec![rate; edges.len().saturating_sub(1)];
        self.edges = edges;
        // Slowing down for one message may make another last long enough to be followed.
        while self.slow_down(|burst, flight| burst.screen_duration(flight)) {}
    }

    /// The playback rate at which the burst begins; 0 if playback pauses there.
    pub(super) fn first_rate(&self) -> u64 {
        let is_held = self.pauses.first() == Some(&self.from);
        self.rates.first().copied().filter(|_| !is_held).unwrap_or(0)
    }

    /// Appends this burst of messages to the mapping from screen time to simulated time, slowing down where one is too
    /// fast.
    pub(super) fn append_to(&mut self, curve: &mut Curve) {
        let begin = curve.len();
        for _ in 0..MAX_LAYOUT_ROUNDS {
            curve.truncate(begin);
            self.lay_out(curve);
            // Pauses and rate changes may have stretched a streak enough for it to be drawn as a dot.
            let shown =
                |flight: &Flight| curve.screen_at(SimTime(flight.end)).0 - curve.screen_at(SimTime(flight.sent)).0;
            if !self.slow_down(|_, flight| shown(flight)) {
                break;
            }
        }
    }

    /// Appends the burst's pauses and intervals to the curve, at their current rates.
    fn lay_out(&self, curve: &mut Curve) {
        let is_held = |edge: u64| self.pauses.binary_search(&edge).is_ok();
        for (at, &edge) in self.edges.iter().enumerate() {
            if is_held(edge) {
                curve.pause(PAUSE_US);
            }
            let (Some(&rate), Some(&next)) = (self.rates.get(at), self.edges.get(at + 1)) else { continue };
            // Ramp within the faster of the two intervals, so that nothing is played faster than its limit.
            let after = if is_held(next) { 0 } else { self.rates.get(at + 1).map_or(rate, |after| rate.min(*after)) };
            curve.extend_to(SimTime(next), rate, after, None);
        }
    }

    /// Lowers the playback rate where a message moves too fast to follow, yet lasts too long to be drawn as a mere
    /// streak. `on_screen` gives a message's screen time. Returns whether any rate was lowered.
    fn slow_down(&mut self, on_screen: impl Fn(&Self, &Flight) -> u64) -> bool {
        let mut lowered = false;
        for at in 0..self.flights.len() {
            let flight = self.flights[at];
            let most = flight.max_rate();
            let span = self.intervals_of(&flight);
            if self.rates[span.clone()].iter().all(|rate| *rate <= most)
                || on_screen(self, &flight) < STREAK_THRESHOLD_US
            {
                continue;
            }
            self.rates[span].iter_mut().for_each(|rate| *rate = most.min(*rate));
            lowered = true;
        }
        lowered
    }

    /// How long a message moves on screen within the burst.
    fn screen_duration(&self, flight: &Flight) -> u64 {
        let parts = self.intervals_of(flight).map(|at| {
            let length = u128::from(self.edges[at + 1] - self.edges[at]);
            (length * SCALE / u128::from(self.rates[at])) as u64
        });
        parts.sum()
    }

    /// The indices of the burst's constant-rate intervals during which a message is in flight.
    fn intervals_of(&self, flight: &Flight) -> Range<usize> {
        let place = |time: u64| self.edges.partition_point(|edge| *edge < time).min(self.rates.len());
        place(flight.sent)..place(flight.end)
    }
}

impl Flight {
    /// The highest playback rate at which a viewer can still follow the message.
    fn max_rate(&self) -> u64 {
        let least = MIN_FLIGHT_US.max(self.distance * 1_000_000 / u64::from(MAX_PIXELS_PER_SECOND));
        (u128::from(self.duration()) * SCALE / u128::from(least)).max(1) as u64
    }

    /// How long the message is in flight, in simulated microseconds.
    pub(super) fn duration(&self) -> u64 {
        self.end - self.sent
    }
}
