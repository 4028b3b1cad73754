//! The pace for [`Speed::Requests`](super::Speed::Requests). Each token in flight asks for a rate at which the eye can follow it,
//! and the slowest one wins. The clock holds at turning points, and passes quickly through the gaps.

mod demands;
mod recovery;

use netsplit_sim::base::{OpId, RecordId, SimDuration, SimTime};

use self::demands::{Demand, Demands, MAP_RATE};
use super::ScreenTime;
use super::curve::{Curve, SCALE};
use super::plan::peak_rate;
use crate::trace::index::TraceIndex;

/// The most screen time for a gap, in which nothing asks for time, in microseconds.
const MAX_GAP_US: u64 = 700_000;
/// The rate of a gap that is short enough to be watched, in nanoseconds per second.
const QUIET_RATE: u64 = 55_000_000;
/// The same while a majority recovers.
const HURRIED_RATE: u64 = 400_000_000;
/// The longest gap that is planned in one step.
const MAX_STEP: SimDuration = SimDuration::from_secs(1);

/// Incrementally plans the playground's pace.
#[derive(Clone, Debug)]
pub(super) struct RequestPlanner {
    /// The simulated time up to which everything is planned.
    planned_through: SimTime,
    demands: Demands,
}

impl RequestPlanner {
    /// A planner that starts planning at the simulated time `from`. If a request is `followed`, no other gets time.
    pub(super) fn new(from: SimTime, followed: Option<OpId>) -> Self {
        Self { planned_through: from, demands: Demands::new(from, followed) }
    }

    pub(super) fn followed(&self) -> Option<OpId> {
        self.demands.followed
    }

    /// Extends `curve`, the mapping from screen time to simulated time, until it reaches `screen` or too little is known of what
    /// follows.
    pub(super) fn plan(&mut self, curve: &mut Curve, index: &TraceIndex, known_through: SimTime, screen: ScreenTime) {
        while curve.end().0 < screen && self.plan_one(curve, index, known_through) {}
    }

    /// Whether a message that usually sets the pace gets no time.
    pub(super) fn skips(&self, message: RecordId) -> bool {
        self.demands.skips(message)
    }

    /// Plans up to the next time at which a demand begins or ends. Returns whether all demands up to then are known.
    fn plan_one(&mut self, curve: &mut Curve, index: &TraceIndex, known_through: SimTime) -> bool {
        let now = self.planned_through;
        let complete_before = self.demands.read(index, known_through, now + MAX_STEP + SimDuration(1));
        let edges = self.demands.all().iter().flat_map(Demand::edges).filter(|edge| *edge > now);
        let next = edges.chain(index.halted_at().filter(|at| *at > now)).fold(now + MAX_STEP, SimTime::min);
        if next >= complete_before || index.halted_at().is_some_and(|at| at <= now) {
            return false;
        }
        if let Some(length) = self.hold_at(now) {
            curve.pause(length);
        }
        let after = self.rate_at(next);
        match self.rate_at(now) {
            Some(rate) => curve.extend_to(next, rate, after.unwrap_or(rate).min(rate), None),
            None => {
                let (quiet, most_us) = match () {
                    () if recovery::is_recovering_at(index, now) => (HURRIED_RATE, MAX_GAP_US / 3),
                    () if index.is_on_map() => (MAP_RATE, MAX_GAP_US),
                    () => (QUIET_RATE, MAX_GAP_US),
                };
                let length = next.since(now).0;
                let peak = peak_rate(length, most_us, curve.end_rate(), after.unwrap_or(0));
                let least = (u128::from(length) * SCALE / u128::from(most_us)) as u64;
                let rate = peak.max(least).max(quiet);
                curve.extend_to(next, rate, after.unwrap_or(rate).min(rate), None);
            }
        }
        self.planned_through = next;
        self.demands.forget_before(next);
        true
    }

    /// The slowest rate that is asked for just after a time.
    fn rate_at(&self, time: SimTime) -> Option<u64> {
        let rate = |demand: &Demand| match *demand {
            Demand::Rate { from, until, rate } if (from..until).contains(&time) => Some(rate),
            _ => None,
        };
        self.demands.all().iter().filter_map(rate).min()
    }

    /// The longest hold that is asked for at a time.
    fn hold_at(&self, time: SimTime) -> Option<u64> {
        let length = |demand: &Demand| match *demand {
            Demand::Hold { at, screen_us } if at == time => Some(screen_us),
            _ => None,
        };
        self.demands.all().iter().filter_map(length).max()
    }
}
