//! The runs that these tests look at: the scenarios that come with the program.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::Cluster;
use netsplit_view::chronicle::Chronicle;

pub(crate) use netsplit_test_assets::{scenario, scenarios};

/// A scenario's run to its end, with its own seed.
pub(crate) fn whole(scenario: &Scenario) -> Cluster {
    let mut cluster = Cluster::new(scenario, scenario.seed);
    cluster.advance(scenario.until);
    cluster
}

/// Everything that a run's trace tells.
pub(crate) fn chronicle(cluster: &Cluster) -> Chronicle {
    let mut chronicle = Chronicle::new();
    chronicle.read_on(cluster);
    chronicle
}
