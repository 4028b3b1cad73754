//! The configuration of a world, without that of its protocol. Plain data, to which scenario files are compiled.

use serde::{Deserialize, Serialize};

use super::command::LinkPatch;
use super::holder::LockHolder;
use super::workload::Workload;
use super::{Command, LinkSpec};
use crate::base::{Distribution, Endpoint, NodeId, SimDuration, SimTime, range};
use crate::protocol::{Key, Value};

/// Everything that a world needs besides the protocol's settings and the seed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct WorldConfig {
    /// How many nodes start: `n1` to `n{nodes}`.
    pub nodes: u8,
    pub network: NetworkConfig,
    /// The initial settings of every node's disk.
    pub disk: DiskSettings,
    /// The data on every disk before the first start.
    pub data: Vec<(Key, Value)>,
    /// The clients, in the order of their ids.
    pub clients: Vec<ClientConfig>,
    /// Commands that are scheduled in advance. They run before all other events of the same time, in this order.
    pub schedule: Vec<(SimTime, Command)>,
    pub limits: Limits,
    /// The regions that nodes and clients are in. For display only: their delays are in `network`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub regions: Vec<(Endpoint, String)>,
}

/// The initial settings of all links: defaults between nodes and to clients, and exceptions for single links.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct NetworkConfig {
    pub between_nodes: LinkSettings,
    /// Between a client and a node.
    pub to_clients: LinkSettings,
    /// Exceptions for single links, applied in order.
    pub rules: Vec<LinkRule>,
}

impl NetworkConfig {
    /// The settings of a directed link at the start: the usual ones, with all exceptions for it.
    #[must_use]
    pub fn link(&self, from: Endpoint, to: Endpoint) -> LinkSettings {
        let is_between_nodes = from.node().is_some() && to.node().is_some();
        let mut settings = if is_between_nodes { self.between_nodes.clone() } else { self.to_clients.clone() };
        for rule in self.rules.iter().filter(|rule| rule.wire.directed().any(|link| link == (from, to))) {
            settings.apply(&rule.patch);
        }
        settings
    }
}

/// Overrides some of the network's default settings, such as delay or loss, for one link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LinkRule {
    pub wire: LinkSpec,
    pub patch: LinkPatch,
}

/// How a directed link behaves while it is up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct LinkSettings {
    /// The one-way latency of a message.
    pub delay: Distribution,
    /// The probability that a message is lost, in parts per million.
    pub loss_ppm: u32,
    /// The probability that a message arrives twice, in parts per million.
    pub duplicate_ppm: u32,
    /// Whether a message may overtake an earlier one.
    pub reorder: bool,
}

impl Default for LinkSettings {
    /// A quiet data centre: 0.4 to 0.6 ms one way, in order, nothing lost.
    fn default() -> Self {
        let delay = Distribution::Uniform { min: SimDuration(400), max: SimDuration(600) };
        Self { delay, loss_ppm: 0, duplicate_ppm: 0, reorder: false }
    }
}

impl LinkSettings {
    /// Applies the changes of a patch.
    pub fn apply(&mut self, patch: &LinkPatch) {
        let LinkPatch { delay, loss_ppm, duplicate_ppm, reorder } = patch;
        self.delay = delay.unwrap_or(self.delay);
        self.loss_ppm = loss_ppm.unwrap_or(self.loss_ppm);
        self.duplicate_ppm = duplicate_ppm.unwrap_or(self.duplicate_ppm);
        self.reorder = reorder.unwrap_or(self.reorder);
    }
}

/// How a node's simulated disk behaves: how long a write takes to become durable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct DiskSettings {
    /// How long it takes to make a write durable.
    pub sync: Distribution,
}

impl Default for DiskSettings {
    /// A solid-state disk with a write cache that survives power loss.
    fn default() -> Self {
        Self { sync: Distribution::Constant(SimDuration(200)) }
    }
}

/// How a simulated client behaves: which node it contacts, its timeout and retries, and what it does by itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ClientConfig {
    /// The name that is shown to users.
    pub name: String,
    pub contact: Contact,
    /// The timeout of one attempt.
    pub timeout: SimDuration,
    /// When failed attempts are retried.
    pub retry: Retry,
    /// Whether it keeps a session, which identifies its operations, so that a retry can be distinguished from a new
    /// one.
    pub session: bool,
    /// The operations that it invokes by itself; `None` leaves them to commands.
    pub workload: Option<Workload>,
    /// The program that it runs to acquire a lock and work under it, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holder: Option<LockHolder>,
}

impl Default for ClientConfig {
    fn default() -> Self {
        Self {
            name: "Alice".to_owned(),
            contact: Contact::default(),
            timeout: SimDuration::from_secs(1),
            retry: Retry::default(),
            session: false,
            workload: None,
            holder: None,
        }
    }
}

/// Which node a client contacts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Contact {
    /// Stays with a node that responds, follows hints to the leader, and moves on to the next node after a failure.
    #[default]
    Sticky,
    /// Only ever this node, whatever the hints say.
    Pinned(NodeId),
    /// A random node for each attempt.
    Any,
    /// Starts with this node, and stays with one that responds. After a failure, it contacts the nearest node that
    /// hasn't failed since the last success.
    Near(NodeId),
    /// Reads from this node, or from the nearest that responds, and writes wherever the last write was accepted.
    ReadsNear(NodeId),
}

impl Contact {
    /// The only node that the client ever contacts, if it is pinned to one.
    #[must_use]
    pub fn pinned_node(&self) -> Option<NodeId> {
        match self {
            Self::Pinned(node) => Some(*node),
            Self::Sticky | Self::Near(_) | Self::Any | Self::ReadsNear(_) => None,
        }
    }
}

/// When and how often a client retries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Retry {
    /// How many attempts an operation gets in total.
    pub attempts: u16,
    /// Whether the client also retries after an attempt whose outcome is unknown. Without a session, the operation may
    /// then be applied twice.
    pub after_unknown: bool,
    /// The first backoff.
    pub backoff: SimDuration,
    /// How much longer each further backoff is, in per cent: 200 doubles it.
    pub growth_percent: u32,
    /// The maximum backoff.
    pub backoff_max: SimDuration,
    pub jitter: Jitter,
}

impl Default for Retry {
    fn default() -> Self {
        Self {
            attempts: 8,
            after_unknown: false,
            backoff: SimDuration::from_millis(20),
            growth_percent: 200,
            backoff_max: SimDuration::from_secs(1),
            jitter: Jitter::Full,
        }
    }
}

impl Retry {
    /// The backoff before the attempt with this number, with the jitter that a random number gives it.
    #[doc(hidden)]
    #[must_use]
    pub fn jittered_backoff(&self, attempt: u16, draw: u64) -> SimDuration {
        let longest = self.backoff_before(attempt).0;
        let shortest = match self.jitter {
            Jitter::None => longest,
            Jitter::Equal => longest / 2,
            Jitter::Full => 0,
        };
        SimDuration(range(draw, shortest, longest))
    }

    /// The longest backoff before the attempt with this number (2 is the first retry).
    #[must_use]
    pub fn backoff_before(&self, attempt: u16) -> SimDuration {
        let mut wait = self.backoff.0.min(self.backoff_max.0);
        for _ in 2..attempt {
            let grown = u128::from(wait) * u128::from(self.growth_percent) / 100;
            wait = u64::try_from(grown).unwrap_or(u64::MAX).min(self.backoff_max.0);
            if wait == self.backoff_max.0 {
                break;
            }
        }
        SimDuration(wait)
    }
}

/// How a backoff is randomized (M. Brooker, "Exponential Backoff And Jitter", 2015).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Jitter {
    /// Always the whole backoff.
    None,
    /// Between half of the backoff and all of it.
    Equal,
    /// Between zero and the whole backoff.
    #[default]
    Full,
}

/// The limits of a run. When one is exceeded, the run is halted and says which; only a full inbox drops messages
/// instead.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Limits {
    /// Messages in flight at once.
    pub messages_in_flight: u32,
    /// Pending operations, over all clients.
    pub open_operations: u32,
    /// Queued inputs at one node. Further messages are dropped, as by a full socket buffer.
    pub inbox: u32,
    pub trace_bytes: u64,
    pub events: u64,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            messages_in_flight: 100_000,
            open_operations: 10_000,
            inbox: 10_000,
            trace_bytes: 1 << 30,
            events: 200_000_000,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_grow_to_their_cap() {
        let retry = Retry { backoff_max: SimDuration::from_millis(100), ..Retry::default() };
        let waits: Vec<u64> = (2..8).map(|attempt| retry.backoff_before(attempt).0 / 1_000).collect();
        assert_eq!(waits, [20, 40, 80, 100, 100, 100]);
    }
}
