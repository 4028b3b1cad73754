//! What a server knows of the time: an interval around true time, or a hybrid clock. Also its questions to other clocks, by which it
//! synchronises with the time master or finds out that its own clock is far off.

use std::fmt;

use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, SimDuration, Wall};
use netsplit_sim::data::{Hlc, HybridClock};
use netsplit_sim::protocol::Effects;
use serde::{Deserialize, Serialize};

use super::breaks::Break;
use super::message::Body;
use super::note::ClockedNote;
use super::{CLOCK_TIMER, Clocked};

/// The place of a write or a read in the order of all: a time, and a count among those of the same microsecond.
pub type Stamp = Hlc;

/// Before every stamp that a clock gives.
pub const DAWN: Stamp = Stamp { l: Wall(i64::MIN), c: 0 };

/// Clocks are read in whole microseconds, so a length between two readings may be off by this many.
const ROUNDING: i64 = 2;

/// The first stamp of a microsecond.
pub(super) fn stamp_at(time: Wall) -> Stamp {
    Stamp { l: time, c: 0 }
}

/// The least stamp above another.
pub(super) fn above(stamp: Stamp) -> Stamp {
    stamp.c.checked_add(1).map_or_else(|| stamp_at(shifted(stamp.l, 1)), |c| Stamp { c, ..stamp })
}

pub(super) fn shifted(time: Wall, by_us: i64) -> Wall {
    Wall(time.0.saturating_add(by_us))
}

pub(super) fn signed(length: SimDuration) -> i64 {
    i64::try_from(length.0).unwrap_or(i64::MAX)
}

/// A stamp in words: "1.250000 s", and "1.250000 s +2" for a later one of the same microsecond.
#[derive(Clone, Copy, Debug)]
pub struct Told(pub Stamp);

impl fmt::Display for Told {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Stamp { l: Wall(time), c } = self.0;
        if self.0 == DAWN {
            return f.write_str("the beginning");
        }
        let (sign, us) = (if time < 0 { "−" } else { "" }, time.unsigned_abs());
        write!(f, "{sign}{}.{:06} s", us / 1_000_000, us % 1_000_000)?;
        if c > 0 { write!(f, " +{c}") } else { Ok(()) }
    }
}

/// Two times, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interval {
    pub earliest: Wall,
    pub latest: Wall,
}

impl Interval {
    #[must_use]
    pub fn width(self) -> SimDuration {
        SimDuration(self.latest.0.abs_diff(self.earliest.0))
    }
}

/// The state of a server's clock. None of it survives a crash.
#[derive(Clone, Debug)]
pub(super) struct Time {
    hybrid: HybridClock,
    /// The last answer of the time master.
    synced: Option<Synced>,
    /// Answers to questions up to this reading are of no use: they are older than the last one, or of an earlier process.
    answered: Monotonic,
    /// The servers whose clocks were found far from this one since the last question.
    far: NodeSet,
}

/// The master read its interval at some time between question and answer (Cristian, "Probabilistic clock synchronization", 1989).
#[derive(Clone, Copy, Debug)]
struct Synced {
    told: Interval,
    asked_at: Monotonic,
    heard_at: Monotonic,
}

impl Time {
    pub(super) fn new(bound: SimDuration) -> Self {
        Self { hybrid: HybridClock::new(Some(bound)), synced: None, answered: Monotonic(0), far: NodeSet::EMPTY }
    }
}

impl Clocked {
    /// What it knows of the time at a reading of its clocks. With intervals, true time lies in here; none before the time master has
    /// answered. With hybrid clocks, it reaches from its own clock to the latest that another one may show.
    #[must_use]
    pub fn interval(&self, now: LocalTime) -> Option<Interval> {
        let bound = signed(self.config.bound);
        if self.config.is_hybrid() {
            let earliest = now.wall.max(self.time.hybrid.last().l);
            return Some(Interval { earliest, latest: shifted(earliest, bound) });
        }
        if self.master().is_none_or(|master| master == self.id) {
            return Some(Interval { earliest: shifted(now.wall, -bound), latest: shifted(now.wall, bound) });
        }
        let Synced { told, asked_at, heard_at } = self.time.synced?;
        let drift = if self.config.breaks(Break::IgnoreDrift) { 0 } else { i128::from(self.config.drift_bound_ppm) };
        let passed = |since, rate: i128| (i128::from(now.monotonic.since(since).0) * 1_000_000 / rate.max(1)) as i64;
        Some(Interval {
            earliest: shifted(told.earliest, passed(heard_at, 1_000_000 + drift) - ROUNDING),
            latest: shifted(told.latest, passed(asked_at, 1_000_000 - drift) + 1 + ROUNDING),
        })
    }

    /// The server whose wall clock all others rely on, if they do.
    #[must_use]
    pub fn master(&self) -> Option<NodeId> {
        self.members.iter().last().filter(|_| self.config.has_master())
    }

    /// Whether a stamp is certainly in the past.
    pub(super) fn has_passed(&self, stamp: Stamp) -> bool {
        self.interval(self.now).is_some_and(|now| now.earliest > stamp.l)
    }

    /// The stamp of something that begins now. With intervals it is not before true time.
    pub(super) fn fresh_stamp(&mut self) -> Option<Stamp> {
        if self.config.is_hybrid() {
            return Some(self.time.hybrid.tick(self.now.wall));
        }
        self.interval(self.now).map(|now| stamp_at(now.latest))
    }

    /// What a message tells of its sender's hybrid clock.
    pub(super) fn clock_to_send(&mut self) -> Option<Stamp> {
        self.config.is_hybrid().then(|| self.time.hybrid.tick(self.now.wall))
    }

    /// Follows the hybrid clock of a sender. Returns false, and does not, if that is further ahead than the bound allows.
    pub(super) fn follow_clock(&mut self, sent: Option<Stamp>) -> bool {
        sent.is_none_or(|sent| self.time.hybrid.receive(self.now.wall, sent).is_ok())
    }

    /// The monotonic clock stands still while a server is down. The first question waits a microsecond, so that none of an earlier
    /// process has the same reading.
    pub(super) fn start_clock(&mut self, out: &mut Effects<Self>) {
        self.time.answered = self.now.monotonic;
        out.set_timer_exactly(CLOCK_TIMER, SimDuration(1));
    }

    /// Asks the time master, again and again until it answers; or all others, to compare.
    pub(super) fn ask_clocks(&mut self, out: &mut Effects<Self>) {
        let (whom, again) = match (self.master(), self.config.compare_interval) {
            (Some(master), _) if master != self.id => (NodeSet::EMPTY.with(master), self.config.election_timeout.min),
            (None, Some(interval)) if self.config.is_hybrid() => (self.members.without(self.id), interval),
            _ => return,
        };
        self.time.far = NodeSet::EMPTY;
        for to in whom.iter() {
            self.send(None, to, Body::AskTime { asked_at: self.now.monotonic }, out);
        }
        out.set_timer_exactly(CLOCK_TIMER, again);
    }

    pub(super) fn tell_time(&mut self, to: NodeId, asked_at: Monotonic, out: &mut Effects<Self>) {
        self.send(None, to, Body::Time { asked_at, wall: self.now.wall }, out);
    }

    pub(super) fn on_time(&mut self, from: NodeId, (asked_at, wall): (Monotonic, Wall), out: &mut Effects<Self>) {
        if asked_at <= self.time.answered {
            return;
        }
        let Some(again) = self.config.sync_interval.filter(|_| self.config.has_master()) else {
            return self.compare(from, (asked_at, wall), out);
        };
        let (before, bound) = (self.interval(self.now), signed(self.config.bound));
        let told = Interval { earliest: shifted(wall, -bound), latest: shifted(wall, bound) };
        self.time.answered = asked_at;
        self.time.synced = Some(Synced { told, asked_at, heard_at: self.now.monotonic });
        if let Some(after) = self.interval(self.now) {
            out.note(ClockedNote::Synchronised { before: before.map(Interval::width), after: after.width() });
        }
        out.set_timer_exactly(CLOCK_TIMER, again);
    }

    /// Another clock counts as far only if it is so wherever in the round trip it was read. The server stops once those that are not
    /// far, itself included, can be no majority.
    fn compare(&mut self, other: NodeId, (asked_at, wall): (Monotonic, Wall), out: &mut Effects<Self>) {
        let least_ahead = wall.0.saturating_sub(self.now.wall.0);
        let most_ahead = least_ahead.saturating_add(signed(self.now.monotonic.since(asked_at)));
        let apart = least_ahead.max(most_ahead.saturating_neg());
        if apart > signed(self.config.bound) / 5 * 4 {
            self.time.far.insert(other);
        }
        if 2 * self.time.far.len() >= self.members.len() {
            self.has_stopped = true;
            out.note(ClockedNote::Stops { far: self.time.far });
        }
    }
}
