//! The planner: alternates between idle periods and bursts of messages, and plans each as soon as its end is known.

use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::DropReason;

use super::burst::{Burst, DEFAULT_RATE, Flight};
use super::curve::{Curve, EASE};
use super::ways::Ways;
use super::{ScreenTime, Skip};
use crate::chronicle::{BeatKind, Chronicle, ClockBeat, Crossing, Ending, MessageKind};

/// The most messages in a burst. A steady load must not put off the plan forever.
const BURST_MAX: usize = 64;
/// Longer idle periods are planned in parts. From this length on, `on_screen` gives no more time.
const QUIET_MAX: u64 = 10_000_000;
/// Key moments that are closer to each other on screen share a hold.
const SHARE: u64 = 300_000;
/// How long a wait for the clock takes on screen at most. Nothing moves then but the stamp, which is what there is to see.
const CLOCK_WAIT: u64 = 4_000_000;

/// How far the plan has come.
#[derive(Clone, Debug)]
pub(super) struct Planner {
    skips: bool,
    /// The simulated time up to which everything is planned.
    at: u64,
    /// The rate of the last burst.
    rate: Option<u64>,
    /// The index of the first message that is not planned yet.
    next: Option<usize>,
    /// The index of the first message without an end. Messages sent from then on may still turn out to be foreground.
    unsettled: usize,
    beat: usize,
    held_at: Option<u64>,
    /// Messages of the last burst that are still in flight.
    carried: Vec<Flight>,
    ways: Ways,
}

/// The part of the run that is known and cannot change any more.
#[derive(Clone, Copy)]
struct Known<'a> {
    chronicle: &'a Chronicle,
    before: u64,
    halted_at: Option<u64>,
}

impl Planner {
    pub(super) fn new(from: SimTime, skips: bool) -> Self {
        Self {
            skips,
            at: from.0,
            rate: None,
            next: None,
            unsettled: 0,
            beat: 0,
            held_at: None,
            carried: Vec::new(),
            ways: Ways::default(),
        }
    }

    /// Plans what is known, until the plan is as long as `screen`.
    pub(super) fn plan(
        &mut self,
        curve: &mut Curve,
        chronicle: &Chronicle,
        known_through: SimTime,
        screen: ScreenTime,
    ) {
        let known = self.look(chronicle, known_through);
        if self.next.is_none() {
            self.begin(known);
        }
        while curve.end().0 < screen && self.plan_one(curve, known) {}
    }

    /// Determines up to which time nothing can change any more.
    fn look<'a>(&mut self, chronicle: &'a Chronicle, known_through: SimTime) -> Known<'a> {
        if let Some(halted) = chronicle.halted_at() {
            return Known { chronicle, before: u64::MAX, halted_at: Some(halted.0) };
        }
        let crossings = chronicle.crossings();
        while crossings.get(self.unsettled).is_some_and(|crossing| crossing.end.is_some()) {
            self.unsettled += 1;
        }
        let oldest = crossings.get(self.unsettled).map_or(known_through, |crossing| crossing.sent_at);
        Known { chronicle, before: oldest.min(known_through).0, halted_at: None }
    }

    /// Messages that are in flight where the plan begins are shown from there on.
    fn begin(&mut self, known: Known<'_>) {
        let crossings = known.chronicle.crossings();
        let first = crossings.partition_point(|crossing| crossing.sent_at.0 < self.at);
        if first > self.unsettled && known.halted_at.is_none() || known.before < self.at {
            return;
        }
        let flying = crossings[..first].iter().enumerate().filter(|(_, crossing)| crossing.is_foreground());
        self.carried = flying.filter_map(|it| known.flight(it)).filter(|flight| flight.end > self.at).collect();
        self.beat = known.chronicle.first_beat_at(SimTime(self.at));
        self.next = Some(first);
    }

    /// Plans an idle period and the burst after it. Returns whether that was possible.
    fn plan_one(&mut self, curve: &mut Curve, known: Known<'_>) -> bool {
        let Some(next) = self.next else { return false };
        let message = known.message_from(next);
        let moment = known.key_from(self.beat);
        let begins = match (message, moment) {
            _ if !self.carried.is_empty() => Some(self.at),
            (Some((_, flight)), Some((_, moment))) => Some(flight.sent.min(moment)),
            (message, moment) => message.map(|(_, flight)| flight.sent).or(moment.map(|(_, moment)| moment)),
        };
        let limit = self.at.saturating_add(QUIET_MAX);
        match begins {
            Some(begins) if begins < limit => self.plan_burst(curve, known, begins, next),
            Some(_) | None => {
                let is_over = known.halted_at.is_some_and(|halted| halted < limit);
                if is_over || known.before < limit {
                    return false;
                }
                let rate = self.rate.unwrap_or(DEFAULT_RATE);
                self.pass_quiet(curve, known, limit, rate);
                true
            }
        }
    }

    fn plan_burst(&mut self, curve: &mut Curve, known: Known<'_>, begins: u64, next: usize) -> bool {
        let mut burst = Burst::of(begins, self.carried.clone());
        let mut at = next;
        let mut taken = 0;
        let is_cut = loop {
            let reach = burst.until.saturating_add(self.patience(&burst));
            match known.message_from(at) {
                Some((place, flight)) if flight.sent <= reach => {
                    if taken == BURST_MAX && flight.sent > burst.from {
                        burst.until = flight.sent;
                        break true;
                    }
                    burst.until = burst.until.max(flight.end);
                    burst.flights.push(flight);
                    (at, taken) = (place + 1, taken + 1);
                }
                Some(_) => break false,
                None if known.before > reach => break false,
                None => return false,
            }
        };
        let rate = burst.rate().or(self.rate).unwrap_or(DEFAULT_RATE);
        self.hold(&mut burst, rate, known);
        for flight in &mut burst.flights {
            flight.way = self.way(known, flight);
        }
        burst.set_pace(rate);
        self.pass_quiet(curve, known, begins, burst.first_rate());
        burst.show(curve);
        self.carried = burst.flights.into_iter().filter(|flight| is_cut && flight.end > burst.until).collect();
        (self.at, self.rate, self.next) = (burst.until, Some(rate), Some(at));
        true
    }

    /// How long after the last message the next one still belongs to the burst: half the longest flight, since a disk write
    /// takes less. Around a key moment without messages: a time that is hardly seen on screen.
    fn patience(&self, burst: &Burst) -> u64 {
        let longest = burst.flights.iter().map(Flight::length).max();
        longest.map_or(self.rate.unwrap_or(DEFAULT_RATE) / 1_000 * SHARE / 1_000_000, |longest| longest / 2)
    }

    /// The length of a message's way over the stage. A message that its link drops gets half-way.
    fn way(&mut self, known: Known<'_>, flight: &Flight) -> u64 {
        let crossing = &known.chronicle.crossings()[flight.place];
        let whole = self.ways.length(known.chronicle, crossing);
        match crossing.end.map(|end| end.how) {
            Some(Ending::Dropped(DropReason::Cut | DropReason::Lost)) => whole / 2,
            _ => whole,
        }
    }

    /// Adds the holds at the key moments of the burst.
    fn hold(&mut self, burst: &mut Burst, rate: u64, known: Known<'_>) {
        let near = (u128::from(rate) * u128::from(SHARE) / super::curve::SCALE) as u64;
        while let Some((place, moment)) = known.key_from(self.beat) {
            if moment > burst.until {
                break;
            }
            self.beat = place + 1;
            if self.held_at.is_none_or(|held| moment > held.saturating_add(near)) {
                self.held_at = Some(moment);
                burst.holds.push(moment);
            }
        }
    }

    /// Passes an idle period: quickly if idle time is skipped.
    fn pass_quiet(&mut self, curve: &mut Curve, known: Known<'_>, until: u64, rate_after: u64) {
        let length = until - self.at;
        let steady = self.rate.unwrap_or(if rate_after > 0 { rate_after } else { DEFAULT_RATE });
        let plain = u128::from(length) * super::curve::SCALE / u128::from(steady);
        let quick = if known.waits_for_clock(self.at, until) { CLOCK_WAIT } else { on_screen(length) };
        if self.skips && plain > u128::from(quick) {
            let heartbeats = known.heartbeats(self.at, until);
            let skip = Skip { length: SimDuration(length), heartbeats };
            let peak = peak(length, quick, curve.end_rate(), rate_after).max(steady);
            curve.go(SimTime(until), peak, rate_after, Some(skip));
        } else {
            curve.go(SimTime(until), steady, rate_after.min(steady), None);
        }
        self.at = until;
    }
}

impl<'a> Known<'a> {
    /// The first foreground message from an index on, with its index.
    fn message_from(self, place: usize) -> Option<(usize, Flight)> {
        let rest = self.chronicle.crossings().iter().enumerate().skip(place);
        let mut known = rest.take_while(|(_, crossing)| crossing.sent_at.0 < self.before);
        known.find(|(_, crossing)| crossing.is_foreground()).and_then(|it| Some((it.0, self.flight(it)?)))
    }

    fn flight(self, (place, crossing): (usize, &'a Crossing)) -> Option<Flight> {
        let end = crossing.end.map(|end| end.at.0).or(self.halted_at)?;
        let has_arrived = crossing.end.is_some_and(|end| !matches!(end.how, Ending::Dropped(_)));
        Some(Flight { sent: crossing.sent_at.0, end: end.max(crossing.sent_at.0), has_arrived, place, way: 0 })
    }

    /// The first key moment from an index on, with its index.
    fn key_from(self, place: usize) -> Option<(usize, u64)> {
        let rest = self.chronicle.beats().iter().enumerate().skip(place);
        let mut known = rest.take_while(|(_, beat)| beat.when.at.0 < self.before);
        known.find(|(_, beat)| beat.what.is_key()).map(|(at, beat)| (at, beat.when.at.0))
    }

    /// Whether one of the latest beats is a wait for the clock that fills at least half of this idle period.
    fn waits_for_clock(self, from: u64, until: u64) -> bool {
        let before = &self.chronicle.beats()[..self.chronicle.first_beat_at(SimTime(from.saturating_add(1)))];
        before.iter().rev().take(8).any(|beat| match beat.what {
            BeatKind::Clock { what: ClockBeat::Waits { left, .. }, .. } => {
                (beat.when.at + left).0 > from.midpoint(until)
            }
            _ => false,
        })
    }

    fn heartbeats(self, from: u64, until: u64) -> u32 {
        let crossings = self.chronicle.crossings();
        let first = crossings.partition_point(|crossing| crossing.sent_at.0 < from);
        let within = crossings[first..].iter().take_while(|crossing| crossing.sent_at.0 < until);
        within.filter(|crossing| crossing.kind == MessageKind::Heartbeat).count() as u32
    }
}

/// How long skipped idle time takes on screen: 0.3 s, and 0.3 s more for each power of ten above 1 ms, up to 1.5 s.
pub(super) fn on_screen(length: u64) -> u64 {
    let powers = libm::log10(length.max(1) as f64 / 1_000.0);
    (300_000.0 * (1.0 + powers)).clamp(300_000.0, 1_500_000.0) as u64
}

/// The rate between two ramps at which a length takes this much time on screen.
pub(super) fn peak(length: u64, screen: u64, before: u64, after: u64) -> u64 {
    let ease = u128::from(EASE.min(screen / 2));
    let in_ramps = (u128::from(before) + u128::from(after)) * ease / 2;
    let rest = (u128::from(length) * super::curve::SCALE).saturating_sub(in_ramps);
    u64::try_from(rest / (u128::from(screen) - ease).max(1)).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quiet_takes_the_time_that_the_rule_says() {
        let told: Vec<u64> = [1, 1_000, 10_000, 940_000, 10_000_000, 90_000_000].map(on_screen).into();
        assert_eq!(told, [300_000, 300_000, 600_000, 1_191_938, 1_500_000, 1_500_000]);
    }

    #[test]
    fn a_quiet_that_is_run_through_takes_that_long_ramps_and_all() {
        let mut curve = Curve::new(SimTime::ZERO);
        curve.hold(1);
        let quick = on_screen(940_000);
        curve.go(SimTime(940_000), peak(940_000, quick, 0, 22_000_000), 22_000_000, None);
        assert!(curve.end().0.0.abs_diff(quick) < 1_000, "{:?} for {quick}", curve.end());
    }
}
