//! The figures that can be measured over part of a run.

use std::sync::Arc;

use netsplit_session::lesson::Metrics;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::words;

use crate::{Counts, SAMPLE_INTERVAL, Sample};

words! {
    /// A figure that a claim can be about.
    Measure {
        Calls = "calls_per_second", "New calls per second.";
        Requests = "requests_per_second", "Requests to the shards per second, including retries and hedges.";
        Goodput = "goodput", "Calls that succeed, per second.";
        Failed = "failed_percent", "The percentage of finished calls that were rejected or timed out.";
        Mean = "mean_ms", "The mean latency of the calls that succeeded or timed out.";
        P50 = "p50_ms", "Their median latency.";
        P99 = "p99_ms", "Their 99th percentile.";
        P999 = "p999_ms", "Their 99.9th percentile.";
        Queue = "longest_queue", "The most requests that waited at one node.";
        Retries = "retries", "Retries sent.";
        Hedges = "hedges", "Hedged requests sent.";
        Shed = "shed", "Requests that a full queue rejected.";
        Dropped = "dropped", "Expired requests that a node skipped.";
        StaleReads = "stale_reads", "Reads that missed a write which was acknowledged before they began.";
        Elections = "elections", "Leaders elected after the start.";
        CacheHits = "cache_hit_percent", "The percentage of reads that the cache answered.";
        Backlog = "backlog", "The most unfinished jobs in the work queue.";
        BacklogAge = "backlog_age_ms", "The greatest age of an unfinished job.";
        Redeliveries = "redeliveries", "Jobs delivered again.";
        KeysMoved = "keys_moved", "Keys moved to another shard.";
        Commits = "commits", "Transfers completed.";
        Aborts = "aborts", "Transfers aborted or refunded.";
        Locks = "locks", "The most accounts that were locked at once.";
        BlockedReads = "blocked_reads", "Reads that timed out behind a lock.";
        InTransit = "dollars_in_transit", "The most money that sagas had taken without delivering it yet.";
        LostWrites = "lost_writes", "Acknowledged writes that the audit can't find.";
        DuplicateWrites = "duplicate_writes", "Extra copies of writes that the audit finds.";
        AtomicityViolations = "atomicity_violations", "Transfers that both committed and aborted, plus wrong balances.";
        Repairs = "repair_backlog", "The most repairs that waited at one node. A key counts each time that it is sent.";
        ExpiredJobs = "expired_jobs", "Jobs discarded because of their age. The audit doesn't count them as lost writes.";
        Reports = "reports", "Reports that have read both accounts.";
        WrongTotals = "wrong_totals", "Reports whose total was wrong, because they saw only half of a transfer.";
    }
}

impl Measure {
    /// Whether it comes from the [`Audit`](crate::Audit) after the run, not from samples.
    #[must_use]
    pub fn needs_audit(self) -> bool {
        matches!(self, Self::LostWrites | Self::DuplicateWrites | Self::AtomicityViolations)
    }
}

/// A run's consecutive samples over some period, from which metrics are computed.
#[derive(Clone, Copy, Debug)]
pub struct Window<'a>(pub &'a [Arc<Sample>]);

impl Metrics for Window<'_> {
    fn metric(&self, name: &str, over: SimDuration) -> Option<f64> {
        let (_, measure, _) = Measure::ALL.into_iter().find(|(word, ..)| *word == name && !self.0.is_empty())?;
        let count = (over.0 / SAMPLE_INTERVAL.0).min(self.0.len() as u64) as usize;
        Window(&self.0[self.0.len() - count..]).measure(measure)
    }
}

impl<'a> Window<'a> {
    /// The part of a run's samples that lies between two times.
    #[must_use]
    pub fn between(samples: &'a [Arc<Sample>], from: SimTime, until: SimTime) -> Self {
        let index = |time: SimTime| (time.0 / SAMPLE_INTERVAL.0).min(samples.len() as u64) as usize;
        Self(&samples[index(from.min(until))..index(until)])
    }

    /// The window's length in simulated seconds. An empty window counts as one sample long, so that rates are defined.
    #[must_use]
    pub fn seconds(self) -> f64 {
        (self.0.len().max(1) as u64 * SAMPLE_INTERVAL.0) as f64 / 1e6
    }

    /// The sum of one counter over the window.
    #[must_use]
    pub fn count(self, of: fn(&Counts) -> u32) -> f64 {
        self.0.iter().map(|sample| u64::from(of(&sample.counts))).sum::<u64>() as f64
    }

    /// One counter's average rate over the window, per second.
    #[must_use]
    pub fn rate(self, of: fn(&Counts) -> u32) -> f64 {
        self.count(of) / self.seconds()
    }

    /// The highest value that `of` gives for any sample, or 0 if the window is empty.
    fn peak(self, of: fn(&Sample) -> u32) -> f64 {
        self.0.iter().map(|sample| of(sample)).max().unwrap_or(0).into()
    }

    /// The latency, in microseconds, of each call that succeeded or timed out during the window.
    pub fn latencies(self) -> impl Iterator<Item = u32> + 'a {
        self.0.iter().flat_map(|sample| sample.latencies.iter().copied())
    }

    /// The nearest-rank quantile of the latencies, in milliseconds; a `permille` of 990 gives p99. `None` if there are
    /// no latencies.
    fn quantile(self, permille: u64) -> Option<f64> {
        let mut all: Vec<u32> = self.latencies().collect();
        let rank = (all.len() as u64 * permille).div_ceil(1_000).checked_sub(1)?;
        Some(f64::from(*all.select_nth_unstable(rank as usize).1) / 1e3)
    }

    /// Computes a metric over the window. `None` if there is nothing to measure, such as a latency without calls, or if
    /// the metric comes from the audit after the run.
    #[must_use]
    pub fn measure(self, measure: Measure) -> Option<f64> {
        let ratio = |part: f64, whole: f64| (whole > 0.0).then(|| part / whole);
        let percent = |part: f64, rest: f64| ratio(100.0 * part, part + rest);
        Some(match measure {
            Measure::Calls => self.rate(|it| it.calls),
            Measure::Requests => {
                let shards = self.0.iter().flat_map(|sample| &sample.shards);
                shards.map(|shard| u64::from(shard.counts.requests)).sum::<u64>() as f64 / self.seconds()
            }
            Measure::Goodput => self.rate(|it| it.succeeded),
            Measure::Failed => percent(self.count(|it| it.rejected + it.timed_out), self.count(|it| it.succeeded))?,
            Measure::Mean => {
                ratio(self.latencies().map(f64::from).sum::<f64>() / 1e3, self.latencies().count() as f64)?
            }
            Measure::P50 => self.quantile(500)?,
            Measure::P99 => self.quantile(990)?,
            Measure::P999 => self.quantile(999)?,
            Measure::Queue => self.peak(|it| it.nodes().map(|node| node.queued).max().unwrap_or(0)),
            Measure::Repairs => self.peak(|it| it.nodes().map(|node| node.repair_keys).max().unwrap_or(0)),
            Measure::Retries => self.count(|it| it.retries),
            Measure::Hedges => self.count(|it| it.hedges),
            Measure::Shed => self.count(|it| it.shed),
            Measure::Dropped => self.count(|it| it.dropped),
            Measure::StaleReads => self.count(|it| it.stale_reads),
            Measure::Elections => self.count(|it| it.elections),
            Measure::CacheHits => percent(self.count(|it| it.cache_hits), self.count(|it| it.cache_misses))?,
            Measure::Backlog => self.peak(|it| it.gauges.backlog),
            Measure::BacklogAge => self.peak(|it| (it.gauges.backlog_age.0 / 1_000) as u32),
            Measure::Redeliveries => self.count(|it| it.redeliveries),
            Measure::ExpiredJobs => self.count(|it| it.expired_jobs),
            Measure::KeysMoved => self.count(|it| it.keys_moved),
            Measure::Commits => self.count(|it| it.commits),
            Measure::Aborts => self.count(|it| it.aborts),
            Measure::Locks => self.peak(|it| it.shards.iter().map(|shard| shard.locks).sum()),
            Measure::BlockedReads => self.count(|it| it.blocked_reads),
            Measure::Reports => self.count(|it| it.reports),
            Measure::WrongTotals => self.count(|it| it.wrong_totals),
            Measure::InTransit => self.peak(|it| it.gauges.cents_in_transit) / 100.0,
            Measure::LostWrites | Measure::DuplicateWrites | Measure::AtomicityViolations => return None,
        })
    }
}
