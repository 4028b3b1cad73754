//! The samples collected from one client's requests. Samples of several clients can be merged.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Outcome;

use super::{ReadStaleness, RequestCosts};
use crate::panels::readings::{DurationStats, MissedWrites};

/// The latencies and outcomes of a set of requests. Every latency is kept, because percentiles can't be merged.
#[derive(Clone, Debug, Default)]
pub struct CostSamples {
    write_latencies: Vec<SimDuration>,
    read_latencies: Vec<SimDuration>,
    /// The number of successful register reads, stale or not.
    register_reads: usize,
    stale_reads: Vec<MissedWrites>,
    rejected: usize,
    unknown: usize,
    completed: usize,
    pending: usize,
}

impl CostSamples {
    /// Adds a request with its outcome and latency. For a pending request, the latency is its current age.
    pub fn add_request(&mut self, update: &Update, length: SimDuration, outcome: Option<&Outcome>) {
        match outcome {
            Some(Outcome::Failed(_)) => self.rejected += 1,
            Some(Outcome::Unknown) => self.unknown += 1,
            Some(Outcome::Ok { .. }) => {}
            None => self.pending += 1,
        }
        self.completed += usize::from(outcome.is_some());
        if !matches!(outcome, Some(Outcome::Failed(_))) {
            let lengths = if update.is_read() { &mut self.read_latencies } else { &mut self.write_latencies };
            lengths.push(length);
        }
    }

    /// Adds a successful register read, with the writes that it missed if it was stale.
    pub fn add_register_read(&mut self, missed: Option<MissedWrites>) {
        self.register_reads += 1;
        self.stale_reads.extend(missed);
    }

    /// Both sets of samples combined.
    pub(super) fn merged(mut self, other: &Self) -> Self {
        self.write_latencies.extend(&other.write_latencies);
        self.read_latencies.extend(&other.read_latencies);
        self.stale_reads.extend(&other.stale_reads);
        self.register_reads += other.register_reads;
        self.rejected += other.rejected;
        self.unknown += other.unknown;
        self.completed += other.completed;
        self.pending += other.pending;
        self
    }

    /// Computes the statistics of these samples, labelled with a region or client name.
    pub(super) fn summarize(mut self, whose: String) -> RequestCosts {
        let mut behind: Vec<SimDuration> = self.stale_reads.iter().map(|missed| missed.since_newest).collect();
        RequestCosts {
            label: whose,
            write_latency: DurationStats::from_samples(&mut self.write_latencies),
            read_latency: DurationStats::from_samples(&mut self.read_latencies),
            staleness: ReadStaleness {
                reads: self.register_reads,
                lag: DurationStats::from_samples(&mut behind),
                max_out_of_date: self.stale_reads.iter().map(|missed| missed.since_oldest).max(),
            },
            completed: self.completed,
            rejected: self.rejected,
            unknown: self.unknown,
            pending: self.pending,
        }
    }
}
