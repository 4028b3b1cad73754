//! One call that waits for many requests, and the latencies of all calls on the same axis.

mod call;
mod calls;
mod histogram;
mod scale;

use std::sync::Arc;

use netsplit_load::details::{TRACE_INTERVAL, TracedCall, TracedRequest};
use netsplit_load::{Measure, Sample, Setting, Window};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::stage::mechanisms::Tone;

use super::parts::{NARROW, verb};
use super::{Mechanism, Replay, Table, TimeAxis};
use crate::load::latency_window::first_sample_after;
use crate::load::moment::{seconds, time_of};
use crate::load::narration::say;
use crate::load::units::{counted, duration, whole};
use crate::load::{Area, Drawing, Moment, Narration, TimelineKind};
use scale::Scale;

/// How long the replay of a call takes to cross the axis, in simulated seconds.
const REPLAY: f64 = 1.4;

/// A traced call and the latest latencies, at one moment.
#[derive(Debug)]
pub(super) struct FanOut {
    call: Option<Call>,
    /// Whether each call is just one request, so that the stage shows many calls instead of one.
    has_plain_calls: bool,
    /// This run's latencies, after those of the same calls without hedging if it hedges.
    latencies: Vec<Latencies>,
    scale: Scale,
    /// A request that takes this long is a straggler. `None` if there are none.
    slow_after: Option<SimDuration>,
}

/// A traced call that is being replayed.
#[derive(Debug)]
struct Call {
    began_at: SimTime,
    latency: SimDuration,
    has_succeeded: bool,
    /// The requests for each of its keys, ordered by shard.
    reads: Vec<Vec<TracedRequest>>,
    /// How much of the axis the replay has covered, from 0 to 1.
    replayed: f64,
}

/// The calls of one run that ended within the window.
#[derive(Debug)]
struct Latencies {
    title: &'static str,
    /// In microseconds.
    all: Vec<u32>,
    /// The median and p99, in milliseconds.
    percentiles: [Option<f64>; 2],
    /// The hedges, as a share of the other requests. `None` while the window is empty.
    extra: Option<f64>,
}

/// A latency, in milliseconds as long as that is short enough.
fn millis(length: SimDuration) -> String {
    if length.0 < 10_000_000 { whole(length.0 as f64 / 1e3) + " ms" } else { duration(seconds(length.0)) }
}

impl Latencies {
    fn of(title: &'static str, window: Window<'_>) -> Self {
        let (hedges, requests) = (window.count(|it| it.hedges), window.measure(Measure::Requests).unwrap_or(0.0));
        Self {
            title,
            all: window.latencies().collect(),
            percentiles: [Measure::P50, Measure::P99].map(|measure| window.measure(measure)),
            // A hedge at the start of the window can belong to a request before it.
            extra: window.0.first().map(|_| (hedges / (requests * window.seconds() - hedges).max(1.0)).min(1.0)),
        }
    }
}

impl Call {
    fn of(traced: &TracedCall, replayed: f64) -> Self {
        let mut requests = traced.requests.clone();
        netsplit_sim::base::sort_by_key(&mut requests, |it| (it.shard, it.operation, it.start));
        let reads = requests.chunk_by(|one, other| one.operation == other.operation).map(<[_]>::to_vec).collect();
        Self {
            began_at: traced.began_at,
            latency: traced.latency,
            has_succeeded: traced.has_succeeded,
            reads,
            replayed,
        }
    }

    /// The requests that aren't hedges.
    fn originals(&self) -> impl Iterator<Item = &TracedRequest> {
        self.reads.iter().flatten().filter(|it| !it.is_hedge)
    }

    /// When the call would have ended without its hedges, if that is later. The slower requests ran to their end, so this
    /// is measured, unless one of them failed.
    fn without_hedges(&self) -> Option<SimDuration> {
        let is_known = self.has_succeeded && self.originals().all(|it| it.has_succeeded);
        self.originals().map(|it| it.end).max().filter(|end| is_known && end.0 >= self.latency.0 + 1_000)
    }
}

impl FanOut {
    pub(super) fn of(moment: &Moment, baseline: Option<&[Arc<Sample>]>) -> Option<Self> {
        let ((window, _), it) = (moment.histogram_window()?, &moment.settings);
        let same_period = |all: &[Arc<Sample>]| {
            // Without hedging, the calls from before another change take longer to end.
            let first = first_sample_after(all, moment.changed_at(|setting| setting != Setting::HedgeAfter));
            Latencies::of("Without hedging", Window(&all[first.max(all.len() - window.0.len())..]))
        };
        let latencies = match baseline.and_then(|all| all.get(..moment.samples.len())) {
            _ if it.hedge_after.is_zero() => vec![Latencies::of("All calls", window)],
            Some(all) => vec![same_period(all), Latencies::of("With hedging", window)],
            None => vec![Latencies::of("With hedging", window)],
        };
        let scale = Scale::of(it, &latencies);
        // Without a longer delay than that, a straggler can't be told from an ordinary request.
        let is_distinct = it.stragglers > 0 && it.straggler_delay.0 >= 5 * it.service_time.0;
        let (slow_after, has_plain_calls) =
            (is_distinct.then_some(it.straggler_delay), it.fan_out == 1 && it.hedge_after.is_zero());
        let picture = Self { call: None, has_plain_calls, latencies, scale, slow_after };
        Some(Self { call: picture.call_to_show(moment), ..picture })
    }

    /// The latest traced call, as far as its replay has got. Where a lesson's picture is at rest, it is the whole of a
    /// typical one, because the learner takes it for all calls.
    fn call_to_show(&self, moment: &Moment) -> Option<Call> {
        let mut samples = moment.samples.iter().enumerate().rev();
        let (traced_at, latest) = samples.find_map(|(at, it)| Some((time_of(at + 1), it.details.calls.last()?)))?;
        Some(match () {
            () if moment.is_at_rest(traced_at) => Call::of(self.typical_call(moment).unwrap_or(latest), 1.0),
            () if moment.playhead >= moment.scenario.until => Call::of(latest, 1.0),
            () => Call::of(latest, (seconds(moment.playhead.since(traced_at).0) / REPLAY).min(1.0)),
        })
    }

    /// Of the calls that were traced under the current settings, the one that is closest to the median. With hedging,
    /// those with a straggler come first, since they show what it does.
    fn typical_call<'a>(&self, moment: &'a Moment) -> Option<&'a TracedCall> {
        let (median, changed_at) = ((self.own().percentiles[0]? * 1e3) as u64, moment.changed_at(|_| true));
        let is_beside_the_point = |call: &TracedCall| {
            !moment.settings.hedge_after.is_zero() && !call.requests.iter().any(|it| self.is_straggler(it))
        };
        let calls = moment.samples.iter().flat_map(|it| &it.details.calls).filter(|it| it.began_at >= changed_at);
        calls.min_by_key(|it| (is_beside_the_point(it), it.latency.0.abs_diff(median)))
    }

    /// The latencies of this run.
    fn own(&self) -> &Latencies {
        &self.latencies[self.latencies.len() - 1]
    }

    fn is_straggler(&self, request: &TracedRequest) -> bool {
        self.slow_after.is_some_and(|least| request.end.0 - request.start.0 >= least.0)
    }

    /// How many of a call's requests straggle, and when the last of the others ends.
    fn stragglers(&self, call: &Call) -> (u32, Option<SimDuration>) {
        let others = call.originals().filter(|it| !self.is_straggler(it)).map(|it| it.end).max();
        (call.originals().filter(|it| self.is_straggler(it)).count() as u32, others)
    }

    /// What became of the traced call.
    fn describe(&self, call: &Call, changed_at: SimTime) -> String {
        let ((count, others), took) = (self.stragglers(call), millis(call.latency));
        let subject = if count == 1 { "One straggler".to_owned() } else { format!("{count} stragglers") };
        match (count, call.without_hedges(), others) {
            _ if call.began_at < changed_at => {
                let end = if call.has_succeeded { "took" } else { "failed after" };
                format!("This call began before the change, and {end} {took}.")
            }
            _ if !call.has_succeeded => format!("This call failed after {took}."),
            (0, Some(end), _) => format!("This call met no straggler. Hedging cuts it from {} to {took}.", millis(end)),
            (_, Some(end), _) => {
                format!("{subject} would have held this call for {}. Hedging cuts that to {took}.", millis(end))
            }
            (0, ..) => format!("This call met no straggler, and took {took}."),
            (_, None, Some(end)) if end < call.latency && call.originals().all(|it| it.has_succeeded) => {
                format!(
                    "{subject} {} this call for {took}. The other requests are done by {}.",
                    verb(count, "holds", "hold"),
                    millis(end)
                )
            }
            _ => format!("This call met {}, and took {took}.", counted(count.into(), "straggler")),
        }
    }
}

impl Mechanism for FanOut {
    fn height(&self, moment: &Moment, width: f64) -> f64 {
        if width < NARROW && moment.is_compact { 300.0 } else { 380.0 }
    }

    fn draw(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        match self.has_plain_calls {
            true => calls::draw(self, drawing, stage),
            false => call::draw(self, moment, drawing, stage),
        }
    }

    fn low_height(&self, _: &Moment) -> f64 {
        224.0
    }

    fn draw_low(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        self.draw(moment, drawing, stage);
    }

    fn draw_timeline(&self, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
        histogram::draw(self, moment, drawing, axis);
    }

    fn draw_thumbnail(&self, _: &Moment, drawing: &mut Drawing, card: Area) {
        match self.has_plain_calls {
            true => calls::draw_bars(self, drawing, card.grown(-12.0)),
            false => call::draw_thumbnail(self, drawing, card.grown(-12.0)),
        }
    }

    fn timeline_kind(&self) -> TimelineKind {
        TimelineKind::Histogram
    }

    fn narration(&self, moment: &Moment) -> Narration {
        let recent = moment.last(1);
        let headline = match moment.settings.fan_out {
            _ if recent.count(|it| it.timed_out) > recent.count(|it| it.succeeded) => "Most calls time out.",
            1 => "Each call is a single request.",
            _ => "A call is as slow as its slowest request.",
        };
        if self.has_plain_calls {
            return say(headline, calls::describe(self));
        }
        let waiting = || "Every three seconds, the picture replays one call in slow motion.".to_owned();
        say(headline, self.call.as_ref().map_or_else(waiting, |call| self.describe(call, moment.changed_at(|_| true))))
    }

    fn table(&self, moment: &Moment) -> Option<Table> {
        let [without, with] = &self.latencies[..] else { return None };
        let row = |name, at: usize| {
            let values = [without, with].map(|it| it.percentiles[at]);
            let is_better = values[0].zip(values[1]).is_some_and(|(without, with)| with < without * 0.8);
            let tones = if is_better { [Tone::Wait, Tone::Ok] } else { [Tone::Plain; 2] };
            (name, [0, 1].map(|at| (values[at].map_or("–".to_owned(), |ms| duration(ms / 1e3)), tones[at])))
        };
        let share = |extra: f64| format!("{}%", (extra * 1e3).round() / 10.0);
        let extra = [without, with].map(|it| (it.extra.map_or("–".to_owned(), share), Tone::Plain));
        Some(Table {
            headings: [format!("Hedging, {}", moment.histogram_window()?.1), "Without".to_owned(), "With".to_owned()],
            rows: vec![row("Median", 0), row("p99", 1), ("Extra requests", extra)],
        })
    }

    fn replay(&self, moment: &Moment) -> Option<Replay> {
        // The replay of each period's call is over when that period ends.
        let (time, first) = (moment.playhead.0, SimTime::ZERO + TRACE_INTERVAL);
        let skipped = u64::from(
            self.call.as_ref().is_some_and(|call| call.replayed >= 1.0 && time % TRACE_INTERVAL.0 > 1_500_000),
        );
        let time = SimTime((time / TRACE_INTERVAL.0 + 1 + skipped) * TRACE_INTERVAL.0);
        (!self.has_plain_calls).then_some(Replay { label: "Show another call", time, first, plays: false })
    }
}
