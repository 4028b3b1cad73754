//! What requests cost clients: latency by kind of request, read staleness, and the numbers of rejected and timed-out
//! requests, both overall and for each region or client. This module defines each figure, and the command line shows
//! the same ones.

mod history;
mod measure;
mod samples;
mod tracker;

pub use measure::{CostMetric, compare_with_tolerance};
pub use samples::CostSamples;
pub(super) use tracker::CostTracker;

use netsplit_session::lesson::region;
use netsplit_sim::base::{ClientId, SimDuration};
use netsplit_sim::sim::WorldConfig;

use super::duration_stats::DurationStats;
use crate::text::describe::Names;

/// The latency, staleness and failures of a run's requests, overall and broken down.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CostReport {
    pub overall: RequestCosts,
    /// The costs by region, in client order, if the clients are in several regions, and otherwise by client. Empty if
    /// there is only one client, or too many to list.
    pub breakdown: Vec<RequestCosts>,
    /// Whether the breakdown is by region rather than by client.
    pub by_region: bool,
}

/// The latency, staleness and failures of a set of requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestCosts {
    /// The name of the region or client that made the requests.
    pub label: String,
    /// The latency of writes and all other updates.
    ///
    /// It runs from the invocation until the client gets a response or gives up. A pending request counts with its
    /// current age, so that waiting isn't hidden. Rejected requests don't count, because quick rejections would make
    /// writes look fast.
    pub write_latency: DurationStats,
    /// The latency of reads, measured like that of writes.
    pub read_latency: DurationStats,
    pub staleness: ReadStaleness,
    /// How many requests have ended.
    pub completed: usize,
    /// How many requests were rejected, and so definitely had no effect.
    pub rejected: usize,
    /// How many requests have an unknown outcome because the client gave up.
    pub unknown: usize,
    /// How many requests are pending.
    pub pending: usize,
}

/// How stale the successful register reads were.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ReadStaleness {
    /// The number of reads, stale or not.
    pub reads: usize,
    /// How far behind the stale reads were: see [`super::MissedWrites::since_newest`].
    pub lag: DurationStats,
    /// The longest that a returned value had been out of date: see [`super::MissedWrites::since_oldest`].
    pub max_out_of_date: Option<SimDuration>,
}

/// The maximum number of clients for which the breakdown is by client.
const MAX_LISTED_CLIENTS: usize = 4;

impl CostReport {
    /// Builds the report from each client's samples, given in client order.
    #[must_use]
    pub fn from_samples(config: &WorldConfig, samples: &[CostSamples]) -> Self {
        let sum = |whose: String, clients: &[usize]| {
            let own = clients.iter().filter_map(|&client| samples.get(client));
            own.fold(CostSamples::default(), |sum, own| sum.merged(own)).summarize(whose)
        };
        let everybody: Vec<usize> = (0..config.clients.len()).collect();
        let all = sum(String::new(), &everybody);
        let regions = clients_by_region(config);
        if regions.len() > 1 {
            let parts = regions.into_iter().map(|(name, clients)| sum(name, &clients)).collect();
            return Self { overall: all, breakdown: parts, by_region: true };
        }
        if !(2..=MAX_LISTED_CLIENTS).contains(&everybody.len()) {
            return Self { overall: all, breakdown: Vec::new(), by_region: false };
        }
        let names = Names::new(config);
        let parts = everybody.iter().map(|&at| sum(names.client(ClientId(at as u8)), &[at])).collect();
        Self { overall: all, breakdown: parts, by_region: false }
    }
}

/// The clients of each region, by name. Empty if some client is in none.
fn clients_by_region(config: &WorldConfig) -> Vec<(String, Vec<usize>)> {
    let mut all: Vec<(String, Vec<usize>)> = Vec::new();
    for at in 0..config.clients.len() {
        let own = config.regions.iter().find(|(end, _)| *end == ClientId(at as u8).into());
        let Some((_, id)) = own else { return Vec::new() };
        let name = region(id).map_or(id.as_str(), |region| region.name);
        match all.iter_mut().find(|(known, _)| known == name) {
            Some((_, clients)) => clients.push(at),
            None => all.push((name.to_owned(), vec![at])),
        }
    }
    all
}
