//! The timeline's non-linear scale, which maps times to positions and back. Idle time is compressed, and so is the time
//! before a partition, to leave room for the partition itself. Each connectivity period is scaled separately. Steady
//! traffic gets a linear window of a few seconds instead.

use super::connectivity_periods;
use super::planned::PAST_SHARE;
use netsplit_sim::base::{SimDuration, SimTime};

use super::{ConnectivityPeriod, TimelineInput};

/// The time unit of the timeline's scale, in microseconds: an interval `t` is `ln(1 + t / unit)` scale units long.
const TIME_UNIT_US: f64 = 100.0;

/// The timeline length, in scale units, above which the time before the network's first change is compressed. One
/// request, its response and the idle time after it take about nine.
const FIRST_PERIOD_LENGTH: f64 = 50.0;
/// The timeline length, in scale units, above which any later period of unchanged connectivity is compressed.
const PERIOD_LENGTH: f64 = 75.0;

/// The initial length of the whole timeline, in scale units.
const INITIAL_TOTAL_LENGTH: f64 = 100.0;
/// The fraction of the timeline that the run may fill.
const MAX_FILL: f64 = 0.9;

/// The factor by which the time before the first request is compressed.
const START_UP_COMPRESSION: f64 = 0.4;

/// The scale is compressed in steps of this factor, so that labels don't creep while the run continues.
const GROWTH_FACTOR: f64 = 1.25;

/// How many of the messages that follow a write are searched for the first two that carry it.
const MESSAGES_SEARCHED: usize = 48;

/// The length of a window, and that of one narrower than `NARROW_WIDTH` pixels.
const WINDOWS: [SimDuration; 2] = [SimDuration::from_secs(6), SimDuration::from_millis(3_750)];
const NARROW_WIDTH: f64 = 400.0;
/// The fraction of a window that the run may fill. The rest is for the label of the newest request.
const WINDOW_FILL: f64 = 0.88;

/// A time at which something happens, with its position on the timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
struct ScalePoint {
    at: SimTime,
    is_key_event: bool,
    /// The position, in scale units.
    position: f64,
    /// The factor by which the time from this point to the next is compressed.
    compression: f64,
}

/// The non-linear mapping between simulated time and position on the timeline.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeScale {
    points: Vec<ScalePoint>,
    /// The length of the whole timeline, in scale units.
    total_length: f64,
    /// The start and the length of the window, if only that is shown.
    window: Option<(SimTime, SimDuration)>,
}

impl Default for TimeScale {
    fn default() -> Self {
        Self {
            points: vec![ScalePoint { at: SimTime::ZERO, is_key_event: true, position: 0.0, compression: 1.0 }],
            total_length: INITIAL_TOTAL_LENGTH,
            window: None,
        }
    }
}

/// The uncompressed length of a time interval, in scale units.
fn log_length(from: SimTime, until: SimTime) -> f64 {
    libm::log1p(until.since(from).0 as f64 / TIME_UNIT_US)
}

/// Multiplies `room` by the growth factor until `length` fits.
fn grow_to_fit(length: f64, room: f64) -> f64 {
    let mut grown = room;
    while grown < length {
        grown *= GROWTH_FACTOR;
    }
    grown
}

impl TimeScale {
    /// Builds the scale for the run in `input`, compressing each of the `periods` of unchanged connectivity separately.
    #[must_use]
    pub fn new(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> Self {
        let times = point_times(input, periods);
        let first = input.trace_index.operations().first().filter(|op_span| op_span.record.0 < input.record_count);
        let weight =
            |time: SimTime| if first.is_none_or(|it| time < it.invoked_at) { START_UP_COMPRESSION } else { 1.0 };
        let (mut moments, mut place, mut from) = (Vec::with_capacity(times.len()), 0.0, 0);
        for at in 0..periods.len() {
            let next = periods.get(at + 1).map(|next| next.from);
            let until = next.map_or(times.len(), |next| times.partition_point(|(time, _)| *time < next));
            let period_times = &times[from..until.max(from)];
            let end =
                next.unwrap_or_else(|| times.last().map_or(input.end_time, |(last, _)| input.end_time.max(*last)));
            let ends = period_times.iter().skip(1).map(|(time, _)| *time).chain([end]);
            let lengths: Vec<f64> =
                period_times.iter().zip(ends).map(|((time, _), end)| weight(*time) * log_length(*time, end)).collect();
            let room = match at {
                0 if next.is_none() && !input.has_future_partition => f64::MAX,
                0 => FIRST_PERIOD_LENGTH,
                _ => PERIOD_LENGTH,
            };
            let factor = room / grow_to_fit(lengths.iter().sum(), room);
            for ((time, is_key), length) in period_times.iter().zip(lengths) {
                let compression = factor * weight(*time);
                moments.push(ScalePoint { at: *time, is_key_event: *is_key, position: place, compression });
                place += length * factor;
            }
            from = until.max(from);
        }
        let fill = if input.planned.is_empty() { MAX_FILL } else { PAST_SHARE };
        Self { points: moments, total_length: grow_to_fit(place / fill, INITIAL_TOTAL_LENGTH), window: None }
    }

    /// The scale of a timeline that is `width` pixels wide. A window follows the end of the run, and goes back half a
    /// window at a time when the cursor would leave it.
    #[must_use]
    pub fn of_timeline(input: &TimelineInput<'_>, width: f64) -> Self {
        let whole = Self::new(input, &connectivity_periods(input));
        whole.moved_to(input.window_at, input.end_time, WINDOWS[usize::from(width < NARROW_WIDTH)])
    }

    /// The same scale with its window placed for a cursor, in a run that has reached `end`. `None` if it has no window.
    #[must_use]
    pub fn following(&self, cursor: SimTime, end: SimTime) -> Option<Self> {
        self.window.map(|(_, length)| self.clone().moved_to(Some(cursor), end, length))
    }

    fn moved_to(self, cursor: Option<SimTime>, end: SimTime, length: SimDuration) -> Self {
        let window = cursor.map(|cursor| {
            let latest = end.0.saturating_sub((length.0 as f64 * WINDOW_FILL) as u64);
            let pages = (latest + length.0 / 50).saturating_sub(cursor.0).div_ceil(length.0 / 2);
            (SimTime(latest.saturating_sub(pages * length.0 / 2)), length)
        });
        Self { window, ..self }
    }

    /// The time at the left edge, if the scale shows a window of the run.
    #[must_use]
    pub fn window_start(&self) -> Option<SimTime> {
        self.window.map(|(start, _)| start)
    }

    /// Whether this scale only appends to `other`, leaving its positions unchanged.
    #[must_use]
    pub fn extends(&self, other: &Self) -> bool {
        let last =
            other.points.last().and_then(|last| self.points.get(other.points.len() - 1).filter(|it| *it == last));
        self.total_length == other.total_length && last.is_some()
    }

    /// The position of a time, as a fraction of the timeline's width. Outside a window, it is below 0 or above 1.
    #[must_use]
    pub fn fraction_at(&self, time: SimTime) -> f64 {
        if let Some((start, length)) = self.window {
            return (time.0 as f64 - start.0 as f64) / length.0 as f64;
        }
        let at = self.points.partition_point(|moment| moment.at <= time).max(1) - 1;
        let moment = self.points[at];
        ((moment.position + moment.compression * log_length(moment.at, time)) / self.total_length).min(1.0)
    }

    /// The time at a fraction of the timeline's width.
    #[must_use]
    pub fn time_at(&self, share: f64) -> SimTime {
        if let Some((start, length)) = self.window {
            return SimTime(libm::round(start.0 as f64 + share * length.0 as f64).max(0.0) as u64);
        }
        let place = share.max(0.0) * self.total_length;
        let at = self.points.partition_point(|moment| moment.position <= place).max(1) - 1;
        let moment = self.points[at];
        let passed = libm::expm1(((place - moment.position) / moment.compression).min(30.0)) * TIME_UNIT_US;
        let end = self.points.get(at + 1).map_or(SimTime(u64::MAX), |next| next.at);
        (moment.at + SimDuration(libm::round(passed) as u64)).min(end)
    }

    /// The time at the fraction `share` of the timeline's width, snapped to an event within the fraction `near` of it.
    #[must_use]
    pub fn snapped_time_at(&self, share: f64, near: f64) -> SimTime {
        let time = self.time_at(share);
        let after = self.points.partition_point(|moment| moment.at <= time);
        let distance = |moment: &&ScalePoint| (self.fraction_at(moment.at) - share.max(0.0)).abs();
        let both = self.points[after.max(1) - 1..].iter().take(2);
        let nearest = both.min_by(|one, other| distance(one).total_cmp(&distance(other)));
        let is_near = |moment: &&ScalePoint| distance(moment) <= near;
        nearest.filter(is_near).map_or(time, |moment| moment.at)
    }

    /// The time of the next or previous event on the timeline. With `is_key`, client requests are skipped.
    #[must_use]
    pub fn adjacent_point(&self, time: SimTime, is_forward: bool, is_key: bool) -> Option<SimTime> {
        let mut wanted = self.points.iter().filter(|moment| moment.is_key_event || !is_key).map(|moment| moment.at);
        if is_forward { wanted.find(|at| *at > time) } else { wanted.rfind(|at| *at < time) }
    }
}

/// The times that anchor the scale, in order: client requests and deliveries by hand (`false`), and key events and
/// connectivity changes (`true`).
fn point_times(input: &TimelineInput<'_>, periods: &[ConnectivityPeriod]) -> Vec<(SimTime, bool)> {
    let asked = input.trace_index.operations().iter().take_while(|op_span| op_span.record.0 < input.record_count);
    let events = input.trace_index.key_events().iter().take_while(|event| input.is_visible(&event.when));
    let keys = events.filter(|event| event.kind.pauses_playback()).map(|event| (event.when.at, true));
    // A request that was made on purpose gets the room for its label.
    let ends = asked.clone().filter(|op_span| op_span.is_scheduled).filter_map(|op_span| op_span.ended.as_ref());
    let ends = ends.filter(|(end, _)| input.is_visible(end)).map(|(end, _)| (end.at, false));
    // So does the spread of such a write, which is over within a few message delays.
    let messages = input.trace_index.messages();
    let first_hops = asked.clone().filter(|op_span| op_span.is_scheduled).flat_map(|op_span| {
        let sent =
            messages[messages.partition_point(|it| it.message < op_span.record)..].iter().take(MESSAGES_SEARCHED);
        let hops = sent.filter(|it| it.carried_write == Some(op_span.op)).take(2).filter_map(|it| it.end);
        hops.filter(|end| end.record.0 < input.record_count).map(|end| (end.at, false))
    });
    let releases = input.trace_index.releases().iter().take_while(|at| **at <= input.end_time).map(|at| (*at, false));
    let turns = periods.iter().map(|period| (period.from, true));
    let mut all: Vec<(SimTime, bool)> = asked
        .map(|op_span| (op_span.invoked_at, false))
        .chain(ends)
        .chain(first_hops)
        .chain(releases)
        .chain(input.times_beside.iter().map(|at| (*at, false)))
        .chain(keys)
        .chain(turns)
        .collect();
    netsplit_sim::base::sort_by_key(&mut all, |(time, is_key)| (*time, !*is_key));
    all.dedup_by_key(|(time, _)| *time);
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scale(times: &[u64]) -> TimeScale {
        let (mut place, mut moments) = (0.0, Vec::new());
        for (at, time) in times.iter().enumerate() {
            moments.push(ScalePoint {
                at: SimTime(*time),
                is_key_event: at % 2 == 0,
                position: place,
                compression: 0.5,
            });
            place += times.get(at + 1).map_or(0.0, |next| 0.5 * log_length(SimTime(*time), SimTime(*next)));
        }
        TimeScale { points: moments, total_length: grow_to_fit(place / MAX_FILL, INITIAL_TOTAL_LENGTH), window: None }
    }

    #[test]
    fn time_and_position_are_inverses() {
        let scale = scale(&[0, 400, 25_000, 20_000_000, 20_000_300]);
        for time in [0, 1, 399, 400, 24_000, 5_000_000, 20_000_000, 20_000_299, 60_000_000] {
            let there = scale.time_at(scale.fraction_at(SimTime(time)));
            assert!(there.0.abs_diff(time) <= 1 + time / 100_000, "{time} came back as {there}");
        }
    }

    #[test]
    fn twenty_quiet_seconds_take_hardly_more_room_than_one() {
        let scale = scale(&[0, 1_000_000, 21_000_000]);
        let [first, second, third] = [0, 1_000_000, 21_000_000].map(|time| scale.fraction_at(SimTime(time)));
        assert!(third - second < 1.5 * (second - first), "{first}, {second}, {third}");
    }

    #[test]
    fn pointer_snaps_to_a_nearby_point() {
        let scale = scale(&[0, 400, 25_000]);
        let there = scale.fraction_at(SimTime(400));
        assert_eq!(scale.snapped_time_at(there + 0.001, 0.002), SimTime(400));
        assert_eq!(scale.snapped_time_at(there - 0.001, 0.002), SimTime(400));
        assert_ne!(scale.snapped_time_at(there + 0.004, 0.002), SimTime(400));
        assert_eq!(scale.adjacent_point(SimTime(400), true, false), Some(SimTime(25_000)));
        assert_eq!(scale.adjacent_point(SimTime(25_000), false, true), Some(SimTime(0)));
    }
}
