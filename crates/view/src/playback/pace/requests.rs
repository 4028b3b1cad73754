//! The pace for [`Speed::Requests`](super::Speed::Requests): slow while a request that will succeed is in progress,
//! with a pause when its response arrives. Everything in between passes quickly, but for a pause at each turning point:
//! a partition, a new leader, a write that is stuck, a heal. After a cut into automatic traffic, everything is played
//! faster until the first request shows what the cut has done.

use std::ops::Range;

use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Command;

use super::ScreenTime;
use super::curve::{Curve, SCALE};
use super::plan::{peak_rate, skip_duration};
use crate::trace::index::{Attempt, KeyEventKind, LeadershipRole, OperationSpan, TraceIndex};

/// The screen time that a request takes to travel from its client to the node, in microseconds.
const REQUEST_FLIGHT_US: u64 = 500_000;
/// The most screen time from a request to its response.
const MAX_ROUND_TRIP_US: u64 = 2_400_000;
/// How long playback pauses when a client gets a response, in microseconds of screen time.
const PAUSE_US: u64 = 600_000;
/// Responses share one pause if they are closer in simulated time than the request's latency divided by this.
const SHARED_PAUSE_DIVISOR: u64 = 2;
/// The most screen time for one planned step of the gap between requests.
const MAX_GAP_US: u64 = 700_000;
/// The most simulated time that is planned in one step while no successful request is in progress.
const IDLE_STEP_US: u64 = 1_000_000;
/// The most screen time for a gap while the user waits for the effect of a cut.
const HURRIED_GAP_US: u64 = 250_000;
/// The most simulated time that is hurried after a cut, in case no side answers.
const MAX_HURRY: SimDuration = SimDuration::from_secs(2);

/// Incrementally plans a playback speed that is slow while a client's request is being served, and fast in between.
#[derive(Clone, Debug)]
pub(super) struct RequestPlanner {
    /// The simulated time up to which everything is planned.
    planned_through: u64,
    last_pause_at: Option<u64>,
}

/// The simulated interval from a request to its response, and the rate at which it is played.
#[derive(Clone, Copy, Debug)]
struct RoundTrip {
    from: u64,
    to: u64,
    rate: u64,
    request_latency: u64,
}

impl RequestPlanner {
    /// A planner that starts planning at the simulated time `from`.
    pub(super) fn new(from: SimTime) -> Self {
        Self { planned_through: from.0, last_pause_at: None }
    }

    /// Extends `curve`, the mapping from screen time to simulated time, until it reaches `screen` or a request whose
    /// result isn't known yet.
    pub(super) fn plan(
        &mut self,
        curve: &mut Curve,
        trace_index: &TraceIndex,
        known_through: SimTime,
        screen: ScreenTime,
    ) {
        let settled = settled_until(trace_index, known_through);
        let trips = round_trips(trace_index, self.planned_through, settled);
        let holds = turning_points(trace_index, SimTime(self.planned_through));
        let hurried = waits_after_cuts(trace_index, SimTime(self.planned_through));
        while curve.end().0 < screen {
            let hurried_since = hurried.iter().find(|wait| wait.contains(&self.planned_through)).map(|wait| wait.start);
            if !self.plan_one(curve, (&trips, &holds), hurried_since, settled) {
                break;
            }
        }
    }

    /// Plans playback up to the next request, response or hold. Returns whether that lies before `settled`, the time up to
    /// which all results are known. `cut_at` is the time of a cut whose effect the user is waiting for.
    fn plan_one(
        &mut self,
        curve: &mut Curve,
        (trips, holds): (&[RoundTrip], &[(u64, u64)]),
        cut_at: Option<u64>,
        settled: u64,
    ) -> bool {
        let edges = trips.iter().flat_map(|trip| [trip.from, trip.to]).chain(holds.iter().map(|(at, _)| *at));
        let edges = edges.filter(|edge| *edge > self.planned_through);
        let rate = rate_at(trips, self.planned_through, cut_at);
        let next = match edges.min() {
            Some(next) => next,
            None if rate.is_none() => self.planned_through + IDLE_STEP_US,
            None => return false,
        };
        let next = if rate.is_none() { next.min(self.planned_through + IDLE_STEP_US) } else { next };
        if next >= settled {
            return false;
        }
        let after = rate_at(trips, next, cut_at);
        match rate {
            Some(rate) => curve.extend_to(SimTime(next), rate, after.unwrap_or(rate).min(rate), None),
            None => {
                let length = next - self.planned_through;
                let quick = skip_duration(length).min(if cut_at.is_some() { HURRIED_GAP_US } else { MAX_GAP_US });
                // A short gap ends before the rate has ramped up, so enforce a minimum rate to keep time moving.
                let least = (u128::from(length) * SCALE / u128::from(quick)) as u64;
                let steady = peak_rate(length, quick, curve.end_rate(), after.unwrap_or(0)).max(least).max(1);
                curve.extend_to(SimTime(next), steady, after.unwrap_or(steady), None);
            }
        }
        let answer = trips.iter().find(|trip| trip.to == next && cut_at.is_none_or(|cut_at| trip.from >= cut_at));
        if let Some((_, length)) = holds.iter().find(|(at, _)| *at == next) {
            curve.pause(*length);
        } else if let Some(trip) = answer
            && self.last_pause_at.is_none_or(|held| next > held + trip.request_latency / SHARED_PAUSE_DIVISOR)
        {
            curve.pause(PAUSE_US);
            self.last_pause_at = Some(next);
        }
        self.planned_through = next;
        true
    }
}

/// The simulated times from `from` on at which playback holds, each with the length of its pause on screen.
fn turning_points(trace_index: &TraceIndex, from: SimTime) -> Vec<(u64, u64)> {
    let events = trace_index.key_events();
    let mut holds = Vec::new();
    let mut is_stuck = false;
    for event in events {
        let is_turning_point = match &event.kind {
            KeyEventKind::Command(command) if command.cuts_links() => {
                is_stuck = false;
                true
            }
            KeyEventKind::Command(Command::HealAll | Command::HealMany(_)) => true,
            // Later writes get stuck in the same way.
            KeyEventKind::TooFewAcks { request: Some(_), .. } => !std::mem::replace(&mut is_stuck, true),
            KeyEventKind::Elected { .. } | KeyEventKind::StepsDown { was: LeadershipRole::Leader, .. } => true,
            _ => false,
        };
        if is_turning_point && event.when.at >= from {
            holds.push((event.when.at.0, PAUSE_US));
        }
    }
    holds
}

/// The simulated periods, from `from` on, between a cut and the first answer to a request that was sent after it. Requests
/// that an author or the user has timed keep their pace, so only cuts into automatic traffic count.
fn waits_after_cuts(trace_index: &TraceIndex, from: SimTime) -> Vec<Range<u64>> {
    let operations = trace_index.operations();
    let recent = &trace_index.key_events()[trace_index.first_event_at(SimTime(from.0.saturating_sub(MAX_HURRY.0)))..];
    let cuts = recent.iter().filter(|event| matches!(&event.kind, KeyEventKind::Command(it) if it.cuts_links()));
    let wait = |cut_at: SimTime| {
        operations.iter().rfind(|it| it.invoked_at <= cut_at).filter(|it| !it.is_scheduled)?;
        let is_after = |it: &&OperationSpan| it.attempts.last().is_some_and(|last| last.started.at >= cut_at);
        let answered = operations.iter().filter(is_after).filter(|it| it.is_acknowledged());
        let ends = answered.filter_map(|it| Some(it.ended.as_ref()?.0.at));
        Some(cut_at.0..ends.fold(cut_at + MAX_HURRY, SimTime::min).0)
    };
    cuts.filter_map(|event| wait(event.when.at)).collect()
}

/// The slowest playback rate among the requests under way at the simulated time `at`. While the user waits for the
/// effect of a cut at `cut_at`, requests are played faster, above all those from before it.
fn rate_at(trips: &[RoundTrip], at: u64, cut_at: Option<u64>) -> Option<u64> {
    let rate = |trip: &RoundTrip| match cut_at {
        Some(cut_at) if trip.from < cut_at => trip.rate * 4,
        Some(_) => trip.rate * 3 / 2,
        None => trip.rate,
    };
    trips.iter().filter(|trip| (trip.from..trip.to).contains(&at)).map(rate).min()
}

/// The time before which the result of every attempt is known.
fn settled_until(trace_index: &TraceIndex, known_through: SimTime) -> u64 {
    if let Some(halted) = trace_index.halted_at() {
        return halted.0;
    }
    let open = trace_index
        .operations()
        .iter()
        .filter(|op_span| op_span.ended.is_none())
        .filter_map(|op_span| op_span.attempts.last());
    let waiting = open.filter(|attempt| attempt.ended.is_none()).map(|attempt| attempt.started.at);
    waiting.min().unwrap_or(known_through).min(known_through).0
}

/// The round trips of the acknowledged operations between two times, using each one's last attempt.
fn round_trips(trace_index: &TraceIndex, from: u64, until: u64) -> Vec<RoundTrip> {
    let answered = trace_index.operations().iter().filter(|op_span| op_span.is_acknowledged());
    let trip = |op_span: &OperationSpan| {
        let (attempt, (ended, _)) = (op_span.attempts.last()?, op_span.ended.as_ref()?);
        let (began, ended) = (attempt.started.at.0, ended.at.0);
        (ended > from && began < until).then(|| round_trip(began, ended, request_latency(trace_index, attempt)))
    };
    answered.filter_map(trip).collect()
}

/// The round trip from a request at `from` to its response at `to`, with a playback rate chosen for it. `flight` is how
/// long the request took to reach its node.
fn round_trip(from: u64, to: u64, flight: SimDuration) -> RoundTrip {
    let rate = |length: u64, screen: u64| (u128::from(length) * SCALE / u128::from(screen)) as u64;
    let rate = rate(flight.0, REQUEST_FLIGHT_US).max(rate(to - from, MAX_ROUND_TRIP_US)).max(1);
    RoundTrip { from, to, rate, request_latency: flight.0 }
}

/// How long an attempt's request took to reach its node.
fn request_latency(trace_index: &TraceIndex, attempt: &Attempt) -> SimDuration {
    let spans = trace_index.messages();
    let first = spans.partition_point(|span| span.message < attempt.started.record);
    let sent = spans[first..].iter().find(|span| span.from.client().is_some() && span.to == attempt.to.into());
    sent.and_then(|span| Some(span.end?.at.since(span.sent_at))).unwrap_or_default()
}
