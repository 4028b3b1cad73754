//! How a set of durations is spread: the median, the 99th percentile, the longest, and a histogram. Knows nothing of what took so
//! long.

use std::ops::Range;

use netsplit_sim::base::SimDuration;

/// How some durations are spread.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Spread {
    pub count: usize,
    pub median: Option<SimDuration>,
    /// The 99th percentile; only from a hundred durations on.
    pub p99: Option<SimDuration>,
    pub max: Option<SimDuration>,
    /// The number of durations in each bar of a histogram, up to the bar's [`Spread::bound`] and above that of the bar before.
    pub bars: [usize; BARS],
}

/// With fewer durations there is no 99th percentile; the longest stands for it.
const PERCENTILE_MIN: usize = 100;

/// The upper bounds of the bars, in milliseconds. They are the same for all spreads, so that two can be compared by eye.
const BOUNDS: [u64; BARS - 1] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000];

const BARS: usize = 13;

impl Spread {
    /// The spread of these durations, which it puts into another order.
    #[must_use]
    pub fn of(all: &mut [SimDuration]) -> Self {
        let mut bars = [0; BARS];
        for length in all.iter() {
            bars[BOUNDS.partition_point(|&bound| SimDuration::from_millis(bound) < *length)] += 1;
        }
        let count = all.len();
        Self {
            count,
            median: rank(all, 50),
            p99: rank(all, 99).filter(|_| count >= PERCENTILE_MIN),
            max: all.iter().max().copied(),
            bars,
        }
    }

    /// The upper bound of a bar, which is included. `None` for the last bar.
    #[must_use]
    pub fn bound(bar: usize) -> Option<SimDuration> {
        BOUNDS.get(bar).map(|&bound| SimDuration::from_millis(bound))
    }

    /// The bars from the first that is not empty in some of these spreads to the last.
    #[must_use]
    pub fn range<'a>(all: impl Iterator<Item = &'a Self> + Clone) -> Range<usize> {
        let is_used = |&bar: &usize| all.clone().any(|spread| spread.bars[bar] > 0);
        let first = (0..BARS).find(is_used).unwrap_or(0);
        first..(first..BARS).rfind(is_used).map_or(first, |last| last + 1)
    }
}

/// The percentile by nearest rank: the least value that `percent` per cent of the values do not exceed.
fn rank(all: &mut [SimDuration], percent: usize) -> Option<SimDuration> {
    let at = (all.len() * percent).div_ceil(100).saturating_sub(1);
    (!all.is_empty()).then(|| *all.select_nth_unstable(at).1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(lengths: &[u64]) -> Vec<SimDuration> {
        lengths.iter().map(|&ms| SimDuration::from_millis(ms)).collect()
    }

    #[test]
    fn ranks_are_values_that_occurred() {
        let mut all = of(&[5, 1, 9, 3]);
        assert_eq!(rank(&mut all, 50), Some(SimDuration::from_millis(3)));
        assert_eq!(rank(&mut all, 99), Some(SimDuration::from_millis(9)));
        assert_eq!(rank(&mut [], 50), None);
        let mut hundred = of(&(1..=100).collect::<Vec<_>>());
        assert_eq!(rank(&mut hundred, 99), Some(SimDuration::from_millis(99)));
    }

    #[test]
    fn there_is_a_p99_from_a_hundred_on() {
        assert_eq!(Spread::of(&mut of(&[7; 99])).p99, None);
        assert_eq!(Spread::of(&mut of(&[7; 100])).p99, Some(SimDuration::from_millis(7)));
    }

    #[test]
    fn a_bar_counts_what_is_above_the_one_before() {
        let spread = Spread::of(&mut of(&[2, 3, 5, 6, 20]));
        let shown = Spread::range([spread].iter());
        let bars: Vec<_> =
            shown.map(|bar| (Spread::bound(bar).map_or(0, |to| to.0 / 1_000), spread.bars[bar])).collect();
        assert_eq!(bars, [(2, 1), (5, 2), (10, 1), (20, 1)]);
        let long = Spread::of(&mut of(&[9_000]));
        assert_eq!(Spread::range([long].iter()), 12..13);
        assert_eq!(Spread::range([spread, long].iter()), 1..13, "two share a scale");
        assert_eq!(Spread::range([Spread::default()].iter()), 0..0);
    }
}
