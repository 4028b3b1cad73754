//! How one shard is doing, judged by its last second.

use netsplit_load::{NodeSample, Settings, ShardCounts, ShardSample, Window};
use netsplit_sim::protocol::Role;
use netsplit_view::stage::mechanisms::Tone;

use super::drawing::Phrase;
use super::moment::{node_capacity, seconds};
use super::units::{duration, percent, whole};

/// From this many waiting requests per thread, a node counts as backed up. At 80% load, chance makes a queue that long
/// about one moment in a thousand.
pub(super) const LONG_QUEUE: f64 = 30.0;
/// A shard counts as failing once this fraction of its finished requests are rejected or time out.
const FAILING: f64 = 0.05;

/// How well a shard has served its requests over the last second, ordered from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Health {
    Healthy,
    /// A node has at least `LONG_QUEUE` requests waiting per thread, but the shard isn't failing.
    Slow,
    /// At least 5% of its finished requests were rejected or timed out.
    Failing,
}

/// Why a shard isn't healthy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    Overload,
    Stall,
    Crash,
    Partition,
    Other,
}

/// A shard's latest sample, and its health and statistics over a recent window, normally the last second.
#[derive(Clone, Debug)]
pub(super) struct ShardState {
    pub(super) sample: ShardSample,
    pub(super) health: Health,
    /// Whether a node has at least `LONG_QUEUE` requests waiting per thread.
    pub(super) is_backed_up: bool,
    /// The requests sent to it, per second.
    pub(super) requests: f64,
    /// The share of its finished requests that were rejected or timed out.
    pub(super) failed: f64,
    /// Whether some requests have finished, and all of them were rejected.
    pub(super) rejects_all: bool,
    /// The mean latency of the requests that succeeded, in seconds; `None` if none did.
    pub(super) latency: Option<f64>,
    /// The utilization of each node, from 0 to 1.
    pub(super) busy: Vec<f64>,
    /// An estimate of how long a new request waits in the longest queue, in seconds.
    pub(super) wait: f64,
}

impl ShardState {
    /// The state at the end of a window, in whose last sample the shard must exist.
    pub(super) fn of(window: Window<'_>, shard: usize, settings: &Settings) -> Self {
        let all: Vec<&ShardSample> = window.0.iter().filter_map(|sample| sample.shards.get(shard)).collect();
        let sample = (*all.last().expect("the shard exists")).clone();
        let sum = |of: fn(&ShardCounts) -> u32| all.iter().map(|it| f64::from(of(&it.counts))).sum::<f64>();
        let (succeeded, rejected, timed_out) = (sum(|it| it.succeeded), sum(|it| it.rejected), sum(|it| it.timed_out));
        let failed = (rejected + timed_out) / (succeeded + rejected + timed_out).max(1.0);
        let longest = f64::from(sample.nodes.iter().map(|node| node.queued).max().unwrap_or(0));
        let is_backed_up = longest >= LONG_QUEUE * f64::from(settings.threads);
        let busy = |node: usize| all.iter().map(|it| f64::from(it.nodes[node].busy_permille) / 1e3).sum::<f64>();
        let longest_wait = if settings.drop_expired { seconds(settings.timeout.0) } else { f64::INFINITY };
        let health = match failed {
            FAILING.. => Health::Failing,
            _ if is_backed_up => Health::Slow,
            _ => Health::Healthy,
        };
        Self {
            health,
            is_backed_up,
            failed,
            requests: sum(|it| it.requests) / window.seconds(),
            rejects_all: rejected > 0.0 && succeeded + timed_out == 0.0,
            latency: (succeeded > 0.0).then(|| seconds(all.iter().map(|it| it.counts.latency).sum()) / succeeded),
            busy: (0..sample.nodes.len()).map(|node| busy(node) / all.len() as f64).collect(),
            wait: (longest / node_capacity(settings)).min(longest_wait),
            sample,
        }
    }

    /// The node that the router talks to.
    pub(super) fn front(&self) -> &NodeSample {
        &self.sample.nodes[self.sample.contact.slot()]
    }

    /// The utilization of the busiest node, from 0 to 1.
    pub(super) fn busiest(&self) -> f64 {
        self.busy.iter().copied().fold(0.0, f64::max)
    }

    /// How many requests are waiting at all its nodes, including the expired ones.
    pub(super) fn queued(&self) -> u32 {
        self.sample.nodes.iter().map(|node| node.queued).sum()
    }

    /// How many of the requests waiting at its nodes are past their deadline.
    pub(super) fn expired(&self) -> u32 {
        self.sample.nodes.iter().map(|node| node.expired).sum()
    }

    /// Whether any link is cut, between two of its nodes or between a node and the router.
    pub(super) fn has_cut_links(&self) -> bool {
        self.sample.nodes.iter().any(|node| node.cut_links != 0)
    }

    /// Whether a stall has stopped one of its nodes.
    pub(super) fn is_stalled(&self) -> bool {
        self.sample.nodes.iter().any(|node| node.is_stalled)
    }

    /// Whether the router and one node are on one side of a partition, and all other nodes on the other.
    pub(super) fn is_torn(&self) -> bool {
        let peers = self.sample.nodes.len() as u32 - 1;
        peers > 0 && self.front().cut_links & 1 == 0 && self.front().cut_links.count_ones() == peers
    }

    /// The most likely reason for the shard's trouble: the first that applies of a partition, a stall, overload and a
    /// crash. It gives an answer even for a healthy shard.
    pub(super) fn cause(&self) -> Cause {
        let nodes = &self.sample.nodes;
        let all = [
            (self.has_cut_links(), Cause::Partition),
            (self.is_stalled(), Cause::Stall),
            (self.is_backed_up || self.busiest() >= 0.9, Cause::Overload),
            (nodes.iter().any(|node| node.role.is_none()), Cause::Crash),
        ];
        all.into_iter().find_map(|(applies, cause)| applies.then_some(cause)).unwrap_or(Cause::Other)
    }

    /// A one-line status, such as "Stalled: 40 queued". If `is_hot` says that skewed keys give the shard well over an
    /// even share, overload is labelled "Hot".
    pub(super) fn status(&self, is_hot: bool) -> Phrase {
        let tone = if self.health == Health::Failing { Tone::Bad } else { Tone::Wait };
        let overloaded = if is_hot { "Hot:" } else { "Overloaded:" };
        let (label, detail) = match (self.health, self.cause()) {
            (_, Cause::Partition)
                if self.is_torn() && self.front().role != Some(Role::Replica) && self.failed > 0.0 =>
            {
                ("Partitioned:", "the router can’t reach a quorum".to_owned())
            }
            (_, Cause::Partition) if self.failed == 0.0 => ("Partitioned:", "no request failed".to_owned()),
            (_, Cause::Partition) => ("Partitioned:", format!("{} of requests fail", percent(self.failed))),
            (_, Cause::Stall) => ("Stalled:", format!("{} queued", whole(self.queued().into()))),
            (Health::Slow, _) => {
                (overloaded, format!("{} queued, ≈{} wait", whole(self.queued().into()), duration(self.wait)))
            }
            (Health::Failing, Cause::Overload) => (overloaded, format!("{} of requests fail", percent(self.failed))),
            (Health::Failing, _) => ("Failing:", format!("{} of requests", percent(self.failed))),
            (Health::Healthy, _) => {
                let replies = self.latency.map(|latency| format!(", replies took {}", duration(latency)));
                return format!("{} busy{}", percent(self.busiest()), replies.unwrap_or_default()).into();
            }
        };
        Phrase::new("", label, &format!(" {detail}"), tone)
    }
}
