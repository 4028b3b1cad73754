//! The facts of a run that isn't a single cluster: it has no nodes and no clients to ask about.

use netsplit_check::{Consistency, Facts, Verdict};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::protocol::{Key, Observation, Value};
use netsplit_sim::sim::{NodeStatus, Outcome, Tally};

pub(super) struct NoCluster;

impl Facts for NoCluster {
    fn nodes(&self) -> Vec<NodeId> {
        Vec::new()
    }

    fn status(&self, _: NodeId) -> Option<NodeStatus> {
        None
    }

    fn observation(&self, _: NodeId) -> Option<Observation> {
        None
    }

    fn values(&self, _: NodeId, _: &Key) -> Option<Vec<Value>> {
        None
    }

    fn hints(&self, _: NodeId) -> Option<u64> {
        None
    }

    fn tally(&self, _: Option<ClientId>) -> Tally {
        Tally::default()
    }

    fn last_outcome(&self, _: ClientId) -> Option<&Outcome> {
        None
    }

    fn verdict(&self, _: Consistency) -> Verdict {
        Verdict::Satisfied(())
    }

    fn stale_reads(&self) -> u64 {
        0
    }

    fn bytes_sent(&self) -> u64 {
        0
    }

    fn last_read(&self, _: ClientId) -> Option<&[Value]> {
        None
    }

    fn last_took(&self, _: ClientId) -> Option<SimDuration> {
        None
    }

    fn passes(&self, _: Endpoint, _: Endpoint) -> bool {
        false
    }

    fn holds(&self, _: NodeId, _: &Key, _: &Value) -> bool {
        false
    }

    fn operation(&self, _: ClientId, _: u32) -> Option<Option<Outcome>> {
        None
    }
}
