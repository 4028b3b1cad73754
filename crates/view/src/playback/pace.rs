//! Playback pace: maps screen time to simulated time. It is a pure function of the trace index and the speed, and never
//! affects the run. It uses integer arithmetic, so every machine shows the same thing. Extending a plan never changes
//! the part already planned, and the result does not depend on how many steps it was built in.
//!
//! In story mode ([`Speed::Story`]) the median foreground message takes 0.9 s on screen. None takes less than 0.6 s or
//! moves faster than [`MAX_PIXELS_PER_SECOND`] on [`REFERENCE_STAGE`]; otherwise time slows down while it is in flight.
//! The exception is a message that is over within 120 ms, which only leaves a band along its link. Heartbeats do not slow
//! playback. At a fixed speed, messages move as fast as the rate implies, and become bands when that is too fast.

mod burst;
mod curve;
mod distances;
mod holds;
mod plan;
mod requests;

use std::fmt;

use netsplit_sim::base::{OpId, SimDuration, SimTime};

use crate::trace::index::{MessageSpan, TraceIndex};
use curve::Curve;
pub use distances::REFERENCE_STAGE;
pub(crate) use holds::Hold;
use holds::{Holds, Position};
use plan::StoryPlanner;

/// The top speed of a non-routine message at the adaptive playback speed (story mode), in pixels per second on
/// `REFERENCE_STAGE`.
pub const MAX_PIXELS_PER_SECOND: u32 = 400;

/// Real viewing time, as opposed to simulated time: microseconds since the current playback plan began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ScreenTime(pub u64);

/// A playback rate: nanoseconds of simulated time per second on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rate(u64);

/// The playback speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Speed {
    /// Story mode: the rate adapts to the events, so that a viewer can follow the important ones.
    Story {
        /// Whether idle time is skipped quickly.
        skip_quiet: bool,
    },
    /// Slow while tokens are in flight, and fast in between. Routine requests play faster than the first of their kind.
    Requests,
    /// A constant rate.
    Fixed(Rate),
}

/// A segment of a run that is played within a screen-time budget. Whatever remains when the budget runs out is skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedSegment {
    /// The simulated time at which the segment ends.
    pub until: SimTime,
    /// The screen time available for the segment.
    pub budget: ScreenTime,
    /// Whether it fills its whole budget at a constant rate, without slowing for messages or skipping anything.
    pub is_constant_rate: bool,
}

/// Idle time that is skipped quickly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Skip {
    /// Its length in simulated time.
    pub length: SimDuration,
    /// How many heartbeats were sent in it.
    pub heartbeats: u32,
}

impl Rate {
    /// Real time.
    pub const REAL: Self = Self(1_000_000_000);
    /// At or above this rate, a message between neighbours arrives within one frame and cannot be followed.
    pub const BLURRED: Self = Self(Self::REAL.0 / 4);
    /// The slowest rate that a user can choose.
    pub const SLOWEST: Self = Self(Self::REAL.0 / 1_000);

    /// The rate at which `length` of simulated time passes in one second on screen. At least a nanosecond.
    #[must_use]
    pub fn per_second(length: SimDuration) -> Self {
        Self::from_nanos(length.0.saturating_mul(1_000))
    }

    /// The rate at which `nanos` nanoseconds of simulated time pass per second on screen. At least one.
    fn from_nanos(nanos: u64) -> Self {
        Self(nanos.max(1))
    }

    /// How much simulated time passes in one second on screen.
    #[must_use]
    pub fn sim_time_per_second(self) -> SimDuration {
        SimDuration((self.0 + 500) / 1_000)
    }
}

impl fmt::Display for Rate {
    /// The label on the stage, with two significant digits: "1 s here = 0.7 ms".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut unit = 1;
        while self.0 / unit >= 100 {
            unit *= 10;
        }
        let shown = (self.0 + unit / 2) / unit * unit;
        match shown {
            0..1_000 => write!(f, "1 s here = {shown} ns"),
            _ => write!(f, "1 s here = {}", SimDuration(shown / 1_000)),
        }
    }
}

/// A plan of which simulated time is shown at which screen time, from one moment on.
#[derive(Clone, Debug)]
pub struct Pace {
    speed: Speed,
    /// The mapping planned so far. Unused at a fixed rate.
    curve: Curve,
    /// They interrupt the curve, or the fixed rate, and take nothing from a segment's budget.
    holds: Holds,
    story_planner: StoryPlanner,
    request_planner: requests::RequestPlanner,
    /// How far the run has been simulated. At a fixed rate, all of that counts as planned.
    known_through: SimTime,
    /// The timed segments that are not fully planned yet, in order.
    segments: Vec<TimedSegment>,
    /// The screen time at which the first of `segments` begins.
    segment_start: ScreenTime,
}

impl Pace {
    /// An empty playback plan that begins at the simulated time `from`. A seek, a branch or a change of speed begins a
    /// new one.
    #[must_use]
    pub fn new(speed: Speed, from: SimTime) -> Self {
        let skips = matches!(speed, Speed::Story { skip_quiet: true });
        Self {
            speed,
            curve: Curve::new(from),
            holds: Holds::default(),
            story_planner: StoryPlanner::new(from, skips),
            request_planner: requests::RequestPlanner::new(from, None),
            known_through: from,
            segments: Vec::new(),
            segment_start: ScreenTime(0),
        }
    }

    /// A plan that gives time to one request alone, from its call at `from`.
    pub(super) fn following(op: OpId, from: SimTime) -> Self {
        let request_planner = requests::RequestPlanner::new(from, Some(op));
        Self { request_planner, ..Self::new(Speed::Requests, from) }
    }

    /// The only request that gets time, if there is one.
    #[must_use]
    pub fn followed(&self) -> Option<OpId> {
        self.request_planner.followed()
    }

    /// Plays each of these consecutive segments within its screen-time budget.
    #[must_use]
    pub fn with_segments(mut self, segments: Vec<TimedSegment>) -> Self {
        // A fixed rate is the user's explicit choice, so budgets do not override it.
        self.segments = if matches!(self.speed, Speed::Fixed(_)) { Vec::new() } else { segments };
        self
    }

    /// Extends the mapping from screen time to simulated time as far as the run is simulated (`known_through`). An idle
    /// period can be planned once its end is known, or 10 s of it; a burst of messages, once it is over.
    pub fn plan(&mut self, trace_index: &TraceIndex, known_through: SimTime) {
        self.known_through = self.known_through.max(known_through);
        while let Some(segment) = self.segments.first().copied() {
            if segment.is_constant_rate {
                // The previous segment may have been planned beyond its end.
                self.curve.end_at(self.segment_start);
                if known_through < segment.until {
                    return;
                }
                self.curve.extend_linearly(segment.until, segment.budget.0);
                self.begin_segment(segment.until);
                self.segments.remove(0);
                continue;
            }
            let limit = ScreenTime(self.segment_start.0 + segment.budget.0);
            self.plan_until(trace_index, known_through, limit);
            let (screen, sim) = self.curve.end();
            if sim >= segment.until && self.curve.screen_at(segment.until) <= limit {
                self.segment_start = self.curve.screen_at(segment.until);
            } else if screen < limit {
                return;
            } else {
                self.curve.end_at(limit);
                if known_through < segment.until {
                    return;
                }
                self.skip_to(segment.until);
            }
            self.segments.remove(0);
        }
        self.plan_until(trace_index, known_through, ScreenTime(u64::MAX));
    }

    /// Extends the plan until it reaches `screen`, or as far as the known part of the run allows.
    fn plan_until(&mut self, trace_index: &TraceIndex, known_through: SimTime, screen: ScreenTime) {
        match self.speed {
            Speed::Story { .. } => self.story_planner.plan(&mut self.curve, trace_index, known_through, screen),
            Speed::Requests => self.request_planner.plan(&mut self.curve, trace_index, known_through, screen),
            Speed::Fixed(_) => {}
        }
    }

    /// Fast-forwards to a time, and restarts planning from there.
    fn skip_to(&mut self, time: SimTime) {
        let (length, before) = (time.since(self.curve.end().1), self.curve.end_rate());
        // If little is left, the ramps alone would overshoot, so never go slower than the preceding rate.
        let peak = plan::peak_rate(length.0, plan::skip_duration(length.0), before, 0).max(before).max(1);
        self.curve.extend_to(time, peak, 0, Some(Skip { length, heartbeats: 0 }));
        self.begin_segment(time);
    }

    /// Restarts the planners for the next segment, at the current end of the plan.
    fn begin_segment(&mut self, time: SimTime) {
        self.segment_start = self.curve.end().0;
        self.story_planner = StoryPlanner::new(time, matches!(self.speed, Speed::Story { skip_quiet: true }));
        self.request_planner = requests::RequestPlanner::new(time, None);
    }

    #[must_use]
    pub fn speed(&self) -> Speed {
        self.speed
    }

    /// The simulated time at which the plan begins.
    #[must_use]
    pub fn start(&self) -> SimTime {
        self.curve.start()
    }

    /// Whether the plan slows down so that the eye can follow a message.
    #[must_use]
    pub fn follows(&self, span: &MessageSpan) -> bool {
        span.sets_pace() && !self.request_planner.skips(span.message)
    }

    /// Replaces the holds after a time.
    pub(super) fn set_holds_after(&mut self, time: SimTime, holds: Vec<Hold>) {
        self.holds.replace_after(time, holds);
    }

    /// The end of the plan. Nothing beyond it may be shown yet.
    #[must_use]
    pub fn planned_through(&self) -> (ScreenTime, SimTime) {
        let (screen, time) = match self.speed {
            Speed::Story { .. } | Speed::Requests => self.curve.end(),
            Speed::Fixed(_) => (self.screen_without_holds(self.known_through), self.known_through),
        };
        (ScreenTime(screen.0.saturating_add(self.holds.before(time + SimDuration(1)))), time)
    }

    /// The simulated time that is shown at a screen time. Beyond the plan, its end.
    #[must_use]
    pub fn sim_at(&self, screen: ScreenTime) -> SimTime {
        match (self.locate(screen), self.speed) {
            (Position::Held(time, _), _) => time,
            (Position::Moving(screen), Speed::Story { .. } | Speed::Requests) => self.curve.sim_at(screen),
            (Position::Moving(screen), Speed::Fixed(rate)) => {
                let passed = u128::from(screen.0) * u128::from(rate.0) / curve::SCALE;
                (self.start() + SimDuration(u64::try_from(passed).unwrap_or(u64::MAX))).min(self.known_through)
            }
        }
    }

    /// The first screen time at which a simulated time is shown. Beyond the plan, its end.
    #[must_use]
    pub fn screen_at(&self, time: SimTime) -> ScreenTime {
        ScreenTime(self.screen_without_holds(time).0.saturating_add(self.holds.before(time)))
    }

    /// The simulated time at which the clock holds for an animation, and for how many microseconds it has, if it does.
    #[must_use]
    pub fn hold_at(&self, screen: ScreenTime) -> Option<(SimTime, u64)> {
        if let Position::Held(time, passed) = self.locate(screen) { Some((time, passed)) } else { None }
    }

    /// The playback rate at a screen time. `None` while the clock stands.
    #[must_use]
    pub fn rate_at(&self, screen: ScreenTime) -> Option<Rate> {
        match (self.locate(screen), self.speed) {
            (Position::Held(..), _) => None,
            (Position::Moving(screen), Speed::Story { .. } | Speed::Requests) => self.curve.rate_at(screen),
            (Position::Moving(_), Speed::Fixed(rate)) => Some(rate),
        }
    }

    /// The idle time that is being skipped at a screen time.
    #[must_use]
    pub fn skip_at(&self, screen: ScreenTime) -> Option<Skip> {
        if let Position::Moving(screen) = self.locate(screen) { self.curve.skip_at(screen) } else { None }
    }

    fn locate(&self, screen: ScreenTime) -> Position {
        let planned = if matches!(self.speed, Speed::Fixed(_)) { self.known_through } else { self.curve.end().1 };
        self.holds.locate(screen, |time| (time <= planned).then(|| self.screen_without_holds(time)))
    }

    fn screen_without_holds(&self, time: SimTime) -> ScreenTime {
        match self.speed {
            Speed::Story { .. } | Speed::Requests => self.curve.screen_at(time),
            Speed::Fixed(rate) => {
                let passed = u128::from(time.min(self.known_through).since(self.start()).0) * curve::SCALE;
                ScreenTime(u64::try_from(passed.div_ceil(u128::from(rate.0))).unwrap_or(u64::MAX))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_are_formatted_with_two_digits() {
        let formatted = |us| Rate::per_second(SimDuration(us)).to_string();
        assert_eq!(formatted(700), "1 s here = 700 us");
        assert_eq!(formatted(22_222), "1 s here = 22 ms");
        assert_eq!(formatted(1_000_000), "1 s here = 1 s");
        assert_eq!(Rate::REAL, Rate::per_second(SimDuration::from_secs(1)));
    }

    #[test]
    fn a_hold_is_a_stretch_of_screen_time_at_one_instant() {
        let mut pace = Pace::new(Speed::Fixed(Rate::REAL), SimTime::ZERO);
        pace.plan(&TraceIndex::new(), SimTime(1_000));
        pace.set_holds_after(SimTime::ZERO, vec![Hold { at: SimTime(100), screen_us: 50 }]);
        assert_eq!([99, 100, 149, 151].map(|at| pace.sim_at(ScreenTime(at)).0), [99, 100, 100, 101]);
        assert_eq!([100, 101].map(|at| pace.screen_at(SimTime(at)).0), [100, 151]);
        assert_eq!([99, 120, 150].map(|at| pace.hold_at(ScreenTime(at))), [None, Some((SimTime(100), 20)), None]);
        assert_eq!(pace.planned_through(), (ScreenTime(1_050), SimTime(1_000)));
    }

    #[test]
    fn a_fixed_rate_is_a_straight_line_as_far_as_the_run_is_known() {
        let mut pace = Pace::new(Speed::Fixed(Rate::SLOWEST), SimTime(500));
        pace.plan(&TraceIndex::new(), SimTime(10_500));
        assert_eq!(pace.planned_through(), (ScreenTime(10_000_000), SimTime(10_500)));
        assert_eq!(pace.sim_at(ScreenTime(1_000_000)), SimTime(1_500));
        assert_eq!(pace.sim_at(ScreenTime(u64::MAX)), SimTime(10_500));
        assert_eq!(pace.screen_at(SimTime(1_500)), ScreenTime(1_000_000));
    }
}
