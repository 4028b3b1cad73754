//! The runs used by the view tests: the built-in scenarios.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::Cluster;
use netsplit_view::trace_index::TraceIndex;

pub(crate) use netsplit_test_assets::{scenario, scenarios};

/// Runs a scenario to its end with its own seed.
pub(crate) fn run_to_end(scenario: &Scenario) -> Cluster {
    let mut cluster = Cluster::new(scenario, scenario.seed);
    cluster.advance(scenario.until);
    cluster
}

/// Builds the trace index of a run.
pub(crate) fn build_index(cluster: &Cluster) -> TraceIndex {
    let mut trace_index = TraceIndex::new();
    trace_index.catch_up(cluster);
    trace_index
}
