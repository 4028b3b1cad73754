//! The pace of a story about answers: time is slow while a request that will be answered is under way, and holds when the answer
//! has come. Everything between passes quickly: elections, heartbeats, requests that nobody answers.

use netsplit_sim::base::{SimDuration, SimTime};

use super::ScreenTime;
use super::curve::{Curve, SCALE};
use super::plan::{on_screen, peak};
use crate::chronicle::{Attempt, Chronicle, OperationBar};

/// The time on screen of a request's way to its server, in microseconds.
const FLIGHT: u64 = 500_000;
/// The most time on screen from a request to its answer.
const LONGEST: u64 = 2_400_000;
/// How long playback holds at an answer.
const HOLD: u64 = 600_000;
/// Answers that are closer to each other in simulated time than this share of a flight share a hold.
const SHARE: u64 = 2;
/// The most time on screen between two answers' ways, however long it is.
const BETWEEN: u64 = 700_000;
/// While nobody is answered, this much simulated time is planned at once.
const PART: u64 = 1_000_000;

/// How far the plan has come.
#[derive(Clone, Debug)]
pub(super) struct Planner {
    /// The simulated time up to which everything is planned.
    at: u64,
    held_at: Option<u64>,
}

/// The time from a request to its answer, and the rate at which it is shown.
#[derive(Clone, Copy, Debug)]
struct Way {
    from: u64,
    to: u64,
    rate: u64,
    flight: u64,
}

impl Planner {
    pub(super) fn new(from: SimTime) -> Self {
        Self { at: from.0, held_at: None }
    }

    pub(super) fn plan(
        &mut self,
        curve: &mut Curve,
        chronicle: &Chronicle,
        known_through: SimTime,
        screen: ScreenTime,
    ) {
        let settled = settled(chronicle, known_through);
        let ways = ways(chronicle, self.at, settled);
        while curve.end().0 < screen && self.plan_one(curve, &ways, settled) {}
    }

    /// Plans up to the next request or answer. Returns whether that was possible.
    fn plan_one(&mut self, curve: &mut Curve, ways: &[Way], settled: u64) -> bool {
        let edges = ways.iter().flat_map(|way| [way.from, way.to]).filter(|edge| *edge > self.at);
        let rate = rate_at(ways, self.at);
        let next = match edges.min() {
            Some(next) => next,
            None if rate.is_none() => self.at + PART,
            None => return false,
        };
        let next = if rate.is_none() { next.min(self.at + PART) } else { next };
        if next >= settled {
            return false;
        }
        let after = rate_at(ways, next);
        match rate {
            Some(rate) => curve.go(SimTime(next), rate, after.unwrap_or(rate).min(rate), None),
            None => {
                let length = next - self.at;
                let quick = on_screen(length).min(BETWEEN);
                // A short time is over before the rate has changed; it must not stand still.
                let least = (u128::from(length) * SCALE / u128::from(quick)) as u64;
                let steady = peak(length, quick, curve.end_rate(), after.unwrap_or(0)).max(least).max(1);
                curve.go(SimTime(next), steady, after.unwrap_or(steady), None);
            }
        }
        let answer = ways.iter().find(|way| way.to == next);
        if let Some(way) = answer
            && self.held_at.is_none_or(|held| next > held + way.flight / SHARE)
        {
            curve.hold(HOLD);
            self.held_at = Some(next);
        }
        self.at = next;
        true
    }
}

/// The slowest rate of the requests under way at a time.
fn rate_at(ways: &[Way], at: u64) -> Option<u64> {
    ways.iter().filter(|way| (way.from..way.to).contains(&at)).map(|way| way.rate).min()
}

/// The time before which it is known which requests are answered.
fn settled(chronicle: &Chronicle, known_through: SimTime) -> u64 {
    if let Some(halted) = chronicle.halted_at() {
        return halted.0;
    }
    let open = chronicle.operations().iter().filter(|bar| bar.ended.is_none()).filter_map(|bar| bar.attempts.last());
    let waiting = open.filter(|attempt| attempt.ended.is_none()).map(|attempt| attempt.made.at);
    waiting.min().unwrap_or(known_through).min(known_through).0
}

/// The answered requests between two times, each as its last attempt.
fn ways(chronicle: &Chronicle, from: u64, until: u64) -> Vec<Way> {
    let answered = chronicle.operations().iter().filter(|bar| bar.is_acknowledged());
    let way = |bar: &OperationBar| {
        let (attempt, (ended, _)) = (bar.attempts.last()?, bar.ended.as_ref()?);
        let (began, ended) = (attempt.made.at.0, ended.at.0);
        (ended > from && began < until).then(|| shown(began, ended, flight(chronicle, attempt)))
    };
    answered.filter_map(way).collect()
}

fn shown(from: u64, to: u64, flight: SimDuration) -> Way {
    let rate = |length: u64, screen: u64| (u128::from(length) * SCALE / u128::from(screen)) as u64;
    let rate = rate(flight.0, FLIGHT).max(rate(to - from, LONGEST)).max(1);
    Way { from, to, rate, flight: flight.0 }
}

/// How long the request of an attempt was under way to its server.
fn flight(chronicle: &Chronicle, attempt: &Attempt) -> SimDuration {
    let crossings = chronicle.crossings();
    let first = crossings.partition_point(|crossing| crossing.message < attempt.made.record);
    let sent =
        crossings[first..].iter().find(|crossing| crossing.from.client().is_some() && crossing.to == attempt.to.into());
    sent.and_then(|crossing| Some(crossing.end?.at.since(crossing.sent_at))).unwrap_or_default()
}
