//! The runs used by the view tests: the built-in scenarios.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::{AnyWorld, start_world};
use netsplit_view::trace::index::TraceIndex;

pub(crate) use netsplit_test_assets::{scenario, scenarios};

/// Runs a scenario to its end with its own seed.
pub(crate) fn run_to_end(scenario: &Scenario) -> Box<dyn AnyWorld> {
    let mut cluster = start_world(scenario, scenario.seed);
    cluster.advance(scenario.until);
    cluster
}

/// Builds the trace index of a run.
pub(crate) fn build_index(cluster: &dyn AnyWorld) -> TraceIndex {
    let mut trace_index = TraceIndex::new();
    trace_index.catch_up(cluster);
    trace_index
}
