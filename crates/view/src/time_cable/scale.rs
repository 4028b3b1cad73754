//! The scale of the cable: quiet time is squeezed, and so is what lies before a cut, so that the cut itself has room. Each change of who
//! reaches whom begins a chapter of its own. Owns the mapping from times to places and back.

use netsplit_sim::base::{SimDuration, SimTime};

use super::{Grouping, Sight};

/// A time of this many microseconds counts as one; from there on the scale is logarithmic, beginning anew with each moment.
const SHORT: f64 = 100.0;

/// The room for a chapter before it is squeezed: an exchange of a request and its answer, with the quiet after it, takes about nine.
const FIRST_ROOM: f64 = 50.0;
const ROOM: f64 = 75.0;

/// What the whole cable has room for at first, and the share of it that the run may fill.
const WHOLE: f64 = 150.0;
const FILLED: f64 = 0.78;

/// The factor by which a scale is squeezed at a time, so that nothing crawls while the run goes on.
const GROWTH: f64 = 1.25;

/// A moment at which something happens.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Moment {
    at: SimTime,
    is_key: bool,
    place: f64,
    /// How much the chapter is squeezed.
    factor: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Scale {
    moments: Vec<Moment>,
    whole: f64,
}

impl Default for Scale {
    fn default() -> Self {
        Self { moments: vec![Moment { at: SimTime::ZERO, is_key: true, place: 0.0, factor: 1.0 }], whole: WHOLE }
    }
}

fn length(from: SimTime, until: SimTime) -> f64 {
    libm::log1p(until.since(from).0 as f64 / SHORT)
}

/// The least room of a growing scale that takes a length.
fn grown(length: f64, room: f64) -> f64 {
    let mut grown = room;
    while grown < length {
        grown *= GROWTH;
    }
    grown
}

impl Scale {
    #[must_use]
    pub fn of(sight: &Sight<'_>, groupings: &[Grouping]) -> Self {
        let times = times(sight, groupings);
        let (mut moments, mut place, mut from) = (Vec::with_capacity(times.len()), 0.0, 0);
        for at in 0..groupings.len() {
            let next = groupings.get(at + 1).map(|next| next.from);
            let until = next.map_or(times.len(), |next| times.partition_point(|(time, _)| *time < next));
            let chapter = &times[from..until.max(from)];
            let end = next.unwrap_or(sight.through);
            let ends = chapter.iter().skip(1).map(|(time, _)| *time).chain([end]);
            let lengths: Vec<f64> = chapter.iter().zip(ends).map(|((time, _), end)| length(*time, end)).collect();
            let room = match at {
                0 if next.is_none() && !sight.is_cut_to_come => f64::MAX,
                0 => FIRST_ROOM,
                _ => ROOM,
            };
            let factor = room / grown(lengths.iter().sum(), room);
            for ((time, is_key), length) in chapter.iter().zip(lengths) {
                moments.push(Moment { at: *time, is_key: *is_key, place, factor });
                place += length * factor;
            }
            from = until.max(from);
        }
        Self { moments, whole: grown(place / FILLED, WHOLE) }
    }

    /// Whether this scale has all earlier places of another where that has them.
    #[must_use]
    pub fn continues(&self, other: &Self) -> bool {
        let last =
            other.moments.last().and_then(|last| self.moments.get(other.moments.len() - 1).filter(|it| *it == last));
        self.whole == other.whole && last.is_some()
    }

    /// The place of a time, as a share of the cable.
    #[must_use]
    pub fn share(&self, time: SimTime) -> f64 {
        let at = self.moments.partition_point(|moment| moment.at <= time).max(1) - 1;
        let moment = self.moments[at];
        ((moment.place + moment.factor * length(moment.at, time)) / self.whole).min(1.0)
    }

    /// The time at a share of the cable.
    #[must_use]
    pub fn time_at(&self, share: f64) -> SimTime {
        let place = share.max(0.0) * self.whole;
        let at = self.moments.partition_point(|moment| moment.place <= place).max(1) - 1;
        let moment = self.moments[at];
        let passed = libm::expm1(((place - moment.place) / moment.factor).min(30.0)) * SHORT;
        let end = self.moments.get(at + 1).map_or(SimTime(u64::MAX), |next| next.at);
        (moment.at + SimDuration(libm::round(passed) as u64)).min(end)
    }

    /// The same, or a moment within a small share of it.
    #[must_use]
    pub fn meant(&self, share: f64, near: f64) -> SimTime {
        let place = share.max(0.0) * self.whole;
        let after = self.moments.partition_point(|moment| moment.place <= place);
        let distance = |moment: &&Moment| (moment.place - place).abs();
        let both = self.moments[after.max(1) - 1..].iter().take(2);
        let nearest = both.min_by(|one, other| distance(one).total_cmp(&distance(other)));
        let is_near = |moment: &&Moment| distance(moment) <= near * self.whole;
        nearest.filter(is_near).map_or_else(|| self.time_at(share), |moment| moment.at)
    }

    /// The moment after a time, or before it; with `is_key`, the next at which something is decided.
    #[must_use]
    pub fn next(&self, time: SimTime, is_forward: bool, is_key: bool) -> Option<SimTime> {
        let mut wanted = self.moments.iter().filter(|moment| moment.is_key || !is_key).map(|moment| moment.at);
        if is_forward { wanted.find(|at| *at > time) } else { wanted.rfind(|at| *at < time) }
    }
}

/// The moments in order, and whether something is decided at each.
fn times(sight: &Sight<'_>, groupings: &[Grouping]) -> Vec<(SimTime, bool)> {
    let asked = sight.chronicle.operations().iter().take_while(|bar| bar.record.0 < sight.known);
    let beats = sight.chronicle.beats().iter().take_while(|beat| sight.knows(&beat.when));
    let keys = beats.filter(|beat| beat.what.is_key()).map(|beat| (beat.when.at, true));
    let turns = groupings.iter().map(|grouping| (grouping.from, true));
    let mut all: Vec<(SimTime, bool)> = asked.map(|bar| (bar.invoked_at, false)).chain(keys).chain(turns).collect();
    netsplit_sim::base::sort_by_key(&mut all, |(time, is_key)| (*time, !*is_key));
    all.dedup_by_key(|(time, _)| *time);
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scale(times: &[u64]) -> Scale {
        let (mut place, mut moments) = (0.0, Vec::new());
        for (at, time) in times.iter().enumerate() {
            moments.push(Moment { at: SimTime(*time), is_key: at % 2 == 0, place, factor: 0.5 });
            place += times.get(at + 1).map_or(0.0, |next| 0.5 * length(SimTime(*time), SimTime(*next)));
        }
        Scale { moments, whole: grown(place / FILLED, WHOLE) }
    }

    #[test]
    fn times_and_places_are_each_others_inverse() {
        let scale = scale(&[0, 400, 25_000, 20_000_000, 20_000_300]);
        for time in [0, 1, 399, 400, 24_000, 5_000_000, 20_000_000, 20_000_299, 60_000_000] {
            let there = scale.time_at(scale.share(SimTime(time)));
            assert!(there.0.abs_diff(time) <= 1 + time / 100_000, "{time} came back as {there}");
        }
    }

    #[test]
    fn twenty_quiet_seconds_take_hardly_more_room_than_one() {
        let scale = scale(&[0, 1_000_000, 21_000_000]);
        let [first, second, third] = [0, 1_000_000, 21_000_000].map(|time| scale.share(SimTime(time)));
        assert!(third - second < 1.5 * (second - first), "{first}, {second}, {third}");
    }

    #[test]
    fn a_pointer_finds_the_moment_beside_it() {
        let scale = scale(&[0, 400, 25_000]);
        let there = scale.share(SimTime(400));
        assert_eq!(scale.meant(there + 0.001, 0.002), SimTime(400));
        assert_eq!(scale.meant(there - 0.001, 0.002), SimTime(400));
        assert_ne!(scale.meant(there + 0.004, 0.002), SimTime(400));
        assert_eq!(scale.next(SimTime(400), true, false), Some(SimTime(25_000)));
        assert_eq!(scale.next(SimTime(25_000), false, true), Some(SimTime(0)));
    }
}
