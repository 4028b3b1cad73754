//! Statistics of a set of durations: the median, the 99th percentile, the maximum and a histogram.

use std::ops::Range;

use netsplit_sim::base::SimDuration;

/// The median, 99th percentile, maximum and histogram of a set of durations.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DurationStats {
    pub count: usize,
    pub median: Option<SimDuration>,
    /// The 99th percentile. `None` with fewer than 100 samples.
    pub p99: Option<SimDuration>,
    pub max: Option<SimDuration>,
    /// The histogram. Each bucket counts the durations above the previous bucket's bound, up to its own
    /// [`DurationStats::bucket_bound`].
    pub buckets: [usize; BUCKET_COUNT],
}

/// With fewer samples there is no 99th percentile, and the maximum is shown instead.
const MIN_SAMPLES_FOR_P99: usize = 100;

/// The upper bounds of the histogram buckets, in milliseconds. They are fixed so that histograms can be compared by
/// eye.
const BUCKET_BOUNDS_MS: [u64; BUCKET_COUNT - 1] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000];

/// The number of buckets in a duration histogram, including the unbounded last one.
const BUCKET_COUNT: usize = 13;

impl DurationStats {
    /// Computes the statistics. Reorders the slice.
    #[must_use]
    pub fn from_samples(all: &mut [SimDuration]) -> Self {
        let mut buckets = [0; BUCKET_COUNT];
        for length in all.iter() {
            buckets[BUCKET_BOUNDS_MS.partition_point(|&bound| SimDuration::from_millis(bound) < *length)] += 1;
        }
        let count = all.len();
        Self {
            count,
            median: percentile(all, 50),
            p99: percentile(all, 99).filter(|_| count >= MIN_SAMPLES_FOR_P99),
            max: all.iter().max().copied(),
            buckets,
        }
    }

    /// A bucket's inclusive upper bound. `None` for the last bucket.
    #[must_use]
    pub fn bucket_bound(bucket: usize) -> Option<SimDuration> {
        BUCKET_BOUNDS_MS.get(bucket).map(|&bound| SimDuration::from_millis(bound))
    }

    /// The smallest range of buckets that covers every sample in these histograms.
    #[must_use]
    pub fn used_buckets<'a>(all: impl Iterator<Item = &'a Self> + Clone) -> Range<usize> {
        let is_used = |&bucket: &usize| all.clone().any(|stats| stats.buckets[bucket] > 0);
        let first = (0..BUCKET_COUNT).find(is_used).unwrap_or(0);
        first..(first..BUCKET_COUNT).rfind(is_used).map_or(first, |last| last + 1)
    }
}

/// The percentile by nearest rank: the least value that `percent` per cent of the values do not exceed.
fn percentile(all: &mut [SimDuration], percent: usize) -> Option<SimDuration> {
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
    fn percentiles_are_actual_samples() {
        let mut all = of(&[5, 1, 9, 3]);
        assert_eq!(percentile(&mut all, 50), Some(SimDuration::from_millis(3)));
        assert_eq!(percentile(&mut all, 99), Some(SimDuration::from_millis(9)));
        assert_eq!(percentile(&mut [], 50), None);
        let mut hundred = of(&(1..=100).collect::<Vec<_>>());
        assert_eq!(percentile(&mut hundred, 99), Some(SimDuration::from_millis(99)));
    }

    #[test]
    fn p99_needs_a_hundred_samples() {
        assert_eq!(DurationStats::from_samples(&mut of(&[7; 99])).p99, None);
        assert_eq!(DurationStats::from_samples(&mut of(&[7; 100])).p99, Some(SimDuration::from_millis(7)));
    }

    #[test]
    fn bucket_counts_values_above_the_previous_bound() {
        let stats = DurationStats::from_samples(&mut of(&[2, 3, 5, 6, 20]));
        let shown = DurationStats::used_buckets([stats].iter());
        let buckets: Vec<_> = shown
            .map(|bucket| (DurationStats::bucket_bound(bucket).map_or(0, |to| to.0 / 1_000), stats.buckets[bucket]))
            .collect();
        assert_eq!(buckets, [(2, 1), (5, 2), (10, 1), (20, 1)]);
        let long = DurationStats::from_samples(&mut of(&[9_000]));
        assert_eq!(DurationStats::used_buckets([long].iter()), 12..13);
        assert_eq!(DurationStats::used_buckets([stats, long].iter()), 1..13, "two share a scale");
        assert_eq!(DurationStats::used_buckets([DurationStats::default()].iter()), 0..0);
    }
}
