//! Request statistics by type: latency, staleness of reads and rejections. These are the same figures as on the page.

use std::fmt;

use netsplit_sim::base::SimDuration;
use netsplit_view::panels::readings::{self, DurationStats};
use serde::Serialize;

/// Latency, staleness and outcome counts for a group of requests.
#[derive(Debug, Serialize)]
pub(super) struct RequestStats {
    /// The region or client that made them; none for all requests.
    whose: Option<String>,
    write: LatencyStats,
    read: LatencyStats,
    stale_reads: StalenessStats,
    ended: usize,
    refused: usize,
    unknown: usize,
    open: usize,
}

/// The latency of one type of request. Rejected requests are excluded, and a pending one counts with its age.
#[derive(Debug, Serialize)]
struct LatencyStats {
    count: usize,
    p50_us: Option<u64>,
    /// Only present with at least 100 requests.
    p99_us: Option<u64>,
    max_us: Option<u64>,
}

/// The staleness of completed register reads. A stale read's lag is how long the newest write it missed had been
/// acknowledged when the read began.
#[derive(Debug, Serialize)]
struct StalenessStats {
    reads: usize,
    stale: usize,
    behind_p50_us: Option<u64>,
    behind_max_us: Option<u64>,
    /// The longest that a returned value had been out of date, measured from the first write that the read missed.
    out_of_date_max_us: Option<u64>,
}

/// The latency, staleness and outcome statistics of all requests, then of those of each region or client.
pub(super) fn costs(costs: &readings::CostReport) -> Vec<RequestStats> {
    [&costs.overall].into_iter().chain(&costs.breakdown).map(cost).collect()
}

fn micros(length: Option<SimDuration>) -> Option<u64> {
    length.map(|SimDuration(us)| us)
}

/// Converts the latency, staleness and outcome figures of one group of requests to their serializable form.
fn cost(cost: &readings::RequestCosts) -> RequestStats {
    let length = |spread: &DurationStats| LatencyStats {
        count: spread.count,
        p50_us: micros(spread.median),
        p99_us: micros(spread.p99),
        max_us: micros(spread.max),
    };
    RequestStats {
        whose: Some(cost.label.clone()).filter(|whose| !whose.is_empty()),
        write: length(&cost.write_latency),
        read: length(&cost.read_latency),
        stale_reads: StalenessStats {
            reads: cost.staleness.reads,
            stale: cost.staleness.lag.count,
            behind_p50_us: micros(cost.staleness.lag.median),
            behind_max_us: micros(cost.staleness.lag.max),
            out_of_date_max_us: micros(cost.staleness.max_out_of_date),
        },
        ended: cost.completed,
        refused: cost.rejected,
        unknown: cost.unknown,
        open: cost.pending,
    }
}

impl fmt::Display for RequestStats {
    /// Prints a line for each type of request that occurred, and one for stale reads.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let length = |us: u64| SimDuration(us);
        for (kind, it) in [("writes", &self.write), ("reads", &self.read)] {
            let Some(median) = it.p50_us else { continue };
            write!(f, "  {kind:<10}p50 {}", length(median))?;
            match (it.p99_us, it.max_us) {
                (Some(p99), _) => writeln!(f, ", p99 {}", length(p99))?,
                (None, max) => writeln!(f, ", maximum {}", length(max.unwrap_or(median)))?,
            }
        }
        let StalenessStats { reads, stale, .. } = self.stale_reads;
        match (self.stale_reads.behind_p50_us, self.stale_reads.behind_max_us) {
            (Some(median), Some(max)) => {
                let (median, max) = (length(median), length(max));
                writeln!(f, "stale reads {stale} of {reads}, p50 {median} behind, maximum {max}")
            }
            _ if reads > 0 => writeln!(f, "stale reads none of {reads}"),
            _ => Ok(()),
        }
    }
}
