//! Playback pace: maps screen time to simulated time. A pure function of the chronicle and the speed, which never changes a
//! run. All in integers, so that every machine shows the same. Planning further never changes what is planned already, and
//! the number of steps in which a plan is made does not matter.
//!
//! In a story ([`Speed::Story`]) the median foreground message takes 0.9 s on screen. None takes less than 0.6 s, and
//! none moves faster than [`FASTEST`] over the stage of [`DESK`]: where one would, time slows down while it is in flight.
//! Only a message that is over within 120 ms is drawn as a streak and not as a dot. Heartbeats do not slow a story down:
//! one that is too fast to be followed lights up its link. At a fixed speed messages move as fast as that makes them,
//! until they are streaks.

mod answers;
mod burst;
mod curve;
mod plan;
mod ways;

use std::fmt;

use netsplit_sim::base::{SimDuration, SimTime};

use super::chronicle::Chronicle;
use curve::Curve;
use plan::Planner;
pub use ways::DESK;

/// The highest speed of a foreground message in a story over the stage of [`DESK`], in pixels per second.
pub const FASTEST: u32 = 400;

/// Microseconds of screen time since the plan's beginning.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ScreenTime(pub u64);

/// A playback rate: nanoseconds of simulated time per second on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rate(u64);

/// The playback speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Speed {
    /// Slower or faster with what happens, so that a viewer can follow what matters.
    Story {
        /// Whether idle time is skipped quickly.
        skip_quiet: bool,
    },
    /// Slow while a person's request is being answered, and quick in between.
    Answers,
    /// A constant rate.
    Fixed(Rate),
}

/// A part of a run that is told within a limited time on screen. What is left of it by then is skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    /// Where it ends.
    pub until: SimTime,
    pub within: ScreenTime,
    /// Whether it takes all of that time, at one rate: no message can be followed, and nothing is skipped.
    pub is_even: bool,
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
    /// From this rate on, a message between neighbours arrives within a frame, and no viewer can follow it.
    pub const BLURRED: Self = Self(Self::REAL.0 / 4);
    /// The slowest rate that a user can choose.
    pub const SLOWEST: Self = Self(Self::REAL.0 / 1_000);

    /// The rate at which `length` of simulated time passes in one second on screen. At least a nanosecond.
    #[must_use]
    pub fn per_second(length: SimDuration) -> Self {
        Self::of_nanos(length.0.saturating_mul(1_000))
    }

    fn of_nanos(nanos: u64) -> Self {
        Self(nanos.max(1))
    }

    /// How much simulated time passes in one second on screen.
    #[must_use]
    pub fn in_a_second(self) -> SimDuration {
        SimDuration((self.0 + 500) / 1_000)
    }
}

impl fmt::Display for Rate {
    /// The text on the stage, with two digits: "1 s here = 0.7 ms".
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
    curve: Curve,
    planner: Planner,
    answers: answers::Planner,
    /// How far the run is known. At a fixed rate, all of that is planned.
    known_through: SimTime,
    /// The parts that are not planned to their end yet, in order, and where on the screen the first of them begins.
    parts: Vec<Part>,
    began: ScreenTime,
}

impl Pace {
    /// An empty plan. A seek, a branch or a change of speed begins a new one.
    #[must_use]
    pub fn new(speed: Speed, from: SimTime) -> Self {
        let skips = matches!(speed, Speed::Story { skip_quiet: true });
        Self {
            speed,
            curve: Curve::new(from),
            planner: Planner::new(from, skips),
            answers: answers::Planner::new(from),
            known_through: from,
            parts: Vec::new(),
            began: ScreenTime(0),
        }
    }

    /// Tells these parts, which follow each other, each within its time.
    #[must_use]
    pub fn within(mut self, parts: Vec<Part>) -> Self {
        // A fixed rate is what its reader has asked for.
        self.parts = if matches!(self.speed, Speed::Fixed(_)) { Vec::new() } else { parts };
        self
    }

    /// Plans as far as the known part of the run allows. An idle period can be planned once its end is known, or 10 s of it;
    /// a burst of messages, once it is over.
    pub fn plan(&mut self, chronicle: &Chronicle, known_through: SimTime) {
        self.known_through = self.known_through.max(known_through);
        while let Some(part) = self.parts.first().copied() {
            if part.is_even {
                // The part before may have been planned beyond its end.
                self.curve.end_at(self.began);
                if known_through < part.until {
                    return;
                }
                self.curve.go_evenly(part.until, part.within.0);
                self.plan_anew(part.until);
                self.parts.remove(0);
                continue;
            }
            let limit = ScreenTime(self.began.0 + part.within.0);
            self.plan_until(chronicle, known_through, limit);
            let (screen, sim) = self.curve.end();
            if sim >= part.until && self.curve.screen_at(part.until) <= limit {
                self.began = self.curve.screen_at(part.until);
            } else if screen < limit {
                return;
            } else {
                self.curve.end_at(limit);
                if known_through < part.until {
                    return;
                }
                self.skip_to(part.until);
            }
            self.parts.remove(0);
        }
        self.plan_until(chronicle, known_through, ScreenTime(u64::MAX));
    }

    fn plan_until(&mut self, chronicle: &Chronicle, known_through: SimTime, screen: ScreenTime) {
        match self.speed {
            Speed::Story { .. } => self.planner.plan(&mut self.curve, chronicle, known_through, screen),
            Speed::Answers => self.answers.plan(&mut self.curve, chronicle, known_through, screen),
            Speed::Fixed(_) => {}
        }
    }

    /// Skips to a time, and plans anew from there.
    fn skip_to(&mut self, time: SimTime) {
        let (length, before) = (time.since(self.curve.end().1), self.curve.end_rate());
        // Where little is left, the ramps alone would pass it: it is never slower than what came before.
        let peak = plan::peak(length.0, plan::on_screen(length.0), before, 0).max(before).max(1);
        self.curve.go(time, peak, 0, Some(Skip { length, heartbeats: 0 }));
        self.plan_anew(time);
    }

    /// Begins the next part at the end of the plan.
    fn plan_anew(&mut self, time: SimTime) {
        self.began = self.curve.end().0;
        self.planner = Planner::new(time, matches!(self.speed, Speed::Story { skip_quiet: true }));
        self.answers = answers::Planner::new(time);
    }

    #[must_use]
    pub fn speed(&self) -> Speed {
        self.speed
    }

    /// Where the plan begins.
    #[must_use]
    pub fn from(&self) -> SimTime {
        self.curve.from()
    }

    /// The end of the plan. Nothing beyond it may be shown yet.
    #[must_use]
    pub fn planned_through(&self) -> (ScreenTime, SimTime) {
        match self.speed {
            Speed::Story { .. } | Speed::Answers => self.curve.end(),
            Speed::Fixed(_) => (self.screen_at(self.known_through), self.known_through),
        }
    }

    /// The simulated time that is shown at a screen time. Beyond the plan, its end.
    #[must_use]
    pub fn sim_at(&self, screen: ScreenTime) -> SimTime {
        match self.speed {
            Speed::Story { .. } | Speed::Answers => self.curve.sim_at(screen),
            Speed::Fixed(rate) => {
                let passed = u128::from(screen.0) * u128::from(rate.0) / curve::SCALE;
                (self.from() + SimDuration(u64::try_from(passed).unwrap_or(u64::MAX))).min(self.known_through)
            }
        }
    }

    /// The first screen time at which a simulated time is shown. Beyond the plan, its end.
    #[must_use]
    pub fn screen_at(&self, time: SimTime) -> ScreenTime {
        match self.speed {
            Speed::Story { .. } | Speed::Answers => self.curve.screen_at(time),
            Speed::Fixed(rate) => {
                let passed = u128::from(time.min(self.known_through).since(self.from()).0) * curve::SCALE;
                ScreenTime(u64::try_from(passed.div_ceil(u128::from(rate.0))).unwrap_or(u64::MAX))
            }
        }
    }

    /// The playback rate at a screen time. `None` while playback holds at a key moment.
    #[must_use]
    pub fn rate_at(&self, screen: ScreenTime) -> Option<Rate> {
        match self.speed {
            Speed::Story { .. } | Speed::Answers => self.curve.rate_at(screen),
            Speed::Fixed(rate) => Some(rate),
        }
    }

    /// The idle time that is being skipped at a screen time.
    #[must_use]
    pub fn skip_at(&self, screen: ScreenTime) -> Option<Skip> {
        self.curve.skip_at(screen)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_are_told_in_two_digits() {
        let told = |us| Rate::per_second(SimDuration(us)).to_string();
        assert_eq!(told(700), "1 s here = 700 us");
        assert_eq!(told(22_222), "1 s here = 22 ms");
        assert_eq!(told(1_000_000), "1 s here = 1 s");
        assert_eq!(Rate::REAL, Rate::per_second(SimDuration::from_secs(1)));
    }

    #[test]
    fn a_fixed_rate_is_a_straight_line_as_far_as_the_run_is_known() {
        let mut pace = Pace::new(Speed::Fixed(Rate::SLOWEST), SimTime(500));
        pace.plan(&Chronicle::new(), SimTime(10_500));
        assert_eq!(pace.planned_through(), (ScreenTime(10_000_000), SimTime(10_500)));
        assert_eq!(pace.sim_at(ScreenTime(1_000_000)), SimTime(1_500));
        assert_eq!(pace.sim_at(ScreenTime(u64::MAX)), SimTime(10_500));
        assert_eq!(pace.screen_at(SimTime(1_500)), ScreenTime(1_000_000));
    }
}
