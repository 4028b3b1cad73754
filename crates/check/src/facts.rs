//! What an observer may know of a cluster at one moment, independent of its protocol.

mod world;

use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::protocol::{Key, Observation, Value};
use netsplit_sim::sim::{NodeStatus, Outcome, Tally};

use super::consistency::Consistency;
use super::verdict::Verdict;

pub use world::link_deferred;

/// Protocol-independent queries about a cluster's current state and its clients' history. Checkers and a scenario's
/// claims (its assertions) use them.
pub trait Facts {
    /// The ids of all nodes in the cluster.
    fn nodes(&self) -> Vec<NodeId>;
    /// Whether a node's process is up, paused or down.
    fn status(&self, node: NodeId) -> Option<NodeStatus>;
    /// A process's state as an observer sees it; `None` if it is down.
    fn observation(&self, node: NodeId) -> Option<Observation>;
    /// The values that a process would return for a key; `None` if it is down.
    fn values(&self, node: NodeId, key: &Key) -> Option<Vec<Value>>;
    /// How many hinted writes a process keeps for unreachable replicas; `None` if it is down.
    fn hints(&self, node: NodeId) -> Option<u64>;
    /// How many operations were invoked, succeeded, failed or ended unknown: of one client, or of all if `None`.
    fn tally(&self, client: Option<ClientId>) -> Tally;
    /// The outcome of a client's last operation.
    fn last_outcome(&self, client: ClientId) -> Option<&Outcome>;
    /// The verdict of a checker on the history so far. Runs a search: do not call it after every event.
    fn verdict(&self, consistency: Consistency) -> Verdict;
    /// Whether the history so far satisfies a model; `None` if the checker is undecided. The result is cached until an
    /// operation begins or ends.
    fn satisfies(&self, consistency: Consistency) -> Option<bool> {
        match self.verdict(consistency) {
            Verdict::Satisfied(()) => Some(true),
            Verdict::Violated(_) => Some(false),
            Verdict::Undecided(_) => None,
        }
    }
    /// The number of stale reads: completed reads of a value that had certainly been overwritten. Scans the trace if an
    /// operation has begun or ended since the last call.
    fn stale_reads(&self) -> u64;
    /// How many bytes the nodes have sent each other, in postcard's encoding and not counting duplicated messages.
    /// Scans only the new trace records.
    fn bytes_sent(&self) -> u64;
    /// The result of a client's last successful read.
    fn last_read(&self, client: ClientId) -> Option<&[Value]>;
    /// How long a client's last successful operation took. Walks the trace.
    fn last_took(&self, client: ClientId) -> Option<SimDuration>;
    /// Whether the link from one endpoint to another is up.
    fn passes(&self, from: Endpoint, to: Endpoint) -> bool;
    /// Whether a process holds an update that writes this value, committed or not.
    fn holds(&self, node: NodeId, key: &Key, value: &Value) -> bool;
    /// The clients that believe they hold a lock.
    fn believers(&self) -> Vec<ClientId> {
        Vec::new()
    }
    /// The outcome of a client's n-th operation, from 1: `None` if it was never invoked, `Some(None)` while it is pending.
    /// Walks the trace.
    fn operation(&self, client: ClientId, nth: u32) -> Option<Option<Outcome>>;
}
