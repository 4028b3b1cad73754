//! The configuration of primary/backup replication, and the properties derived from it.

use netsplit_sim::base::{NodeId, NodeSet, SimDuration, TimeSpan};
use serde::{Deserialize, Serialize};

use super::breaks::{Break, Breaks};
use crate::raft::node::quorum::majority;

/// The settings of a primary/backup cluster, shared by all its nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct BackupConfig {
    /// How often the primary resends missing entries to its backups. With failover, also its heartbeat.
    pub copy_interval: SimDuration,
    /// Rules that are switched off.
    pub break_it: Breaks,
    /// How many backups must have a write on disk before it is acknowledged.
    pub wait_for_replica_count: u8,
    /// How long the primary waits for backups before it falls back to asynchronous replication. If unset, it waits
    /// indefinitely.
    pub semi_sync_timeout: Option<SimDuration>,
    pub reads: ReadRouting,
    /// How long a replica that is behind a session token waits to catch up before it redirects the client.
    pub session_wait: SimDuration,
    pub failover: Failover,
    /// How long a backup waits without hearing from a primary before it campaigns. Drawn at random on each reset.
    pub failover_timeout: TimeSpan,
    /// The number of the node that alone grants epochs. If unset, a majority grants them.
    pub witness: Option<u8>,
    /// How long a lease lasts on the primary's clock, from the sending of the heartbeat that was acknowledged.
    pub lease_length: SimDuration,
    /// The clock drift, in parts per million, up to which a lease is safe.
    pub drift_bound_ppm: u32,
    /// Whether a primary needs a lease to acknowledge writes. Without fencing, a deposed primary carries on until it
    /// hears of the new one.
    pub fencing: bool,
    /// The minimum number of backups that must have responded within `in_touch_within` for the primary to accept
    /// writes.
    pub least_in_touch: u8,
    /// How recently a backup must have responded to count towards `least_in_touch`.
    pub in_touch_within: SimDuration,
    /// Whether reads at the primary see writes that are not committed yet.
    pub shows_unconfirmed: bool,
    /// How many of the highest-numbered nodes are arbiters, which vote but hold no data.
    pub arbiters: u8,
    /// The maximum lag before a backup is dropped from the in-sync set. A write waits for the whole set. If unset,
    /// there is no in-sync set and a write waits for a fixed number of backups.
    pub in_sync_within: Option<SimDuration>,
    /// Whether a backup that lacks acknowledged writes may be promoted (unclean election).
    pub promotes_any_log: bool,
    /// Whether a node's data survives a restart.
    pub keeps_data: bool,
}

/// Which nodes serve reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadRouting {
    /// Any replica, from its local state.
    #[default]
    AnyCopy,
    /// Only the primary.
    Primary,
    /// Any replica that has everything the client has read or written (Terry et al., PDIS 1994).
    SessionToken,
}

/// When a backup takes the primary's place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Failover {
    /// Never: the first node is the permanent primary.
    #[default]
    Off,
    /// When an operator orders it.
    Manual,
    /// When it has not heard from a primary for the failover timeout, or when an operator orders it.
    Automatic,
}

impl Default for BackupConfig {
    /// Asynchronous replication and no failover.
    fn default() -> Self {
        let ms = SimDuration::from_millis;
        Self {
            copy_interval: ms(100),
            break_it: Breaks::NONE,
            wait_for_replica_count: 0,
            semi_sync_timeout: None,
            reads: ReadRouting::AnyCopy,
            session_wait: ms(50),
            failover: Failover::Off,
            failover_timeout: TimeSpan { min: ms(1_200), max: ms(2_000) },
            witness: None,
            lease_length: ms(1_000),
            drift_bound_ppm: 10_000,
            fencing: true,
            least_in_touch: 0,
            in_touch_within: SimDuration::from_secs(10),
            shows_unconfirmed: false,
            arbiters: 0,
            in_sync_within: None,
            promotes_any_log: false,
            keeps_data: true,
        }
    }
}

impl BackupConfig {
    /// Whether this safety rule is deliberately switched off, to show what goes wrong without it.
    #[must_use]
    pub fn breaks(&self, rule: Break) -> bool {
        self.break_it.contains(rule)
    }

    /// Whether a backup can take the primary's place. Only then are there leases.
    #[must_use]
    pub fn has_failover(&self) -> bool {
        self.failover != Failover::Off
    }

    /// Whether a write commits as soon as it is durable on the primary, with no backups and no lease to wait for.
    #[must_use]
    pub(super) fn commits_locally(&self) -> bool {
        self.wait_for_replica_count == 0 && !self.has_failover()
    }

    /// The nodes that vote on epochs and leases: the witness if there is one, otherwise all members. A majority of them
    /// decides.
    #[must_use]
    pub fn granters(&self, members: NodeSet) -> NodeSet {
        self.witness.map_or(members, |witness| NodeSet::EMPTY.with(NodeId(witness)))
    }

    /// The members that hold data. The rest are arbiters.
    #[must_use]
    pub fn data_nodes(&self, members: NodeSet) -> NodeSet {
        members.iter().take(members.len().saturating_sub(usize::from(self.arbiters))).collect()
    }

    /// Whether writes wait for an in-sync replica set rather than a fixed number of backups.
    #[must_use]
    pub fn has_in_sync_set(&self) -> bool {
        self.in_sync_within.is_some()
    }

    /// How long after acknowledging a heartbeat a node grants no other node an epoch, on its own clock.
    ///
    /// This is the shortest `t` with `l / (1 - d) < t / (1 + d)`, where `l` is the lease length and `d` the drift
    /// bound: the lease expires first even if the primary's clock is slow and the voter's is fast, both by `d`. Without
    /// fencing it is the minimum failover timeout, so a node grants no epoch before it could campaign itself.
    #[must_use]
    pub fn promise_duration(&self) -> SimDuration {
        if !self.fencing {
            return self.failover_timeout.min;
        }
        let drift = u64::from(self.drift_bound_ppm.min(999_999));
        let scaled = u128::from(self.lease_length.0) * u128::from(1_000_000 + drift);
        SimDuration((scaled / u128::from(1_000_000 - drift)) as u64 + 1)
    }

    /// Whether acknowledged writes survive every failover.
    ///
    /// That holds if the replicas a write waits for intersect every voting majority, so that some voter has the write
    /// and rejects a candidate that lacks it. A witness compares only with its own log, so it needs every write itself.
    /// A primary that may fall back to asynchronous replication guarantees nothing. Without failover, only a restart
    /// without persistence loses writes.
    #[must_use]
    pub fn preserves_acked_writes(&self, nodes: u8) -> bool {
        if !self.has_failover() {
            return self.keeps_data;
        }
        let overlap =
            self.has_in_sync_set() || self.write_and_vote_quorums_overlap(nodes) && self.semi_sync_timeout.is_none();
        overlap && !self.promotes_any_log
    }

    /// Whether a partition can lose an acknowledged write: the primary acknowledges it with too few replicas while its
    /// lease is still valid, and then another node takes over.
    #[must_use]
    pub fn partition_can_lose_acked_writes(&self, nodes: u8) -> bool {
        let goes_on = |timeout| !self.fencing || timeout < self.lease_length;
        let gives_up_soon = self.semi_sync_timeout.is_some_and(goes_on);
        // An isolated primary cannot shrink its in-sync set.
        let may_miss = !self.write_and_vote_quorums_overlap(nodes) || self.promotes_any_log;
        self.has_failover() && !self.has_in_sync_set() && (may_miss || gives_up_soon)
    }

    /// Whether the replicas that a write waits for intersect every quorum that can grant an epoch. Arbiters have no log
    /// to compare.
    fn write_and_vote_quorums_overlap(&self, nodes: u8) -> bool {
        let replicas = usize::from(self.wait_for_replica_count) + 1;
        let (nodes, arbiters) = (usize::from(nodes), usize::from(self.arbiters));
        let compared = if self.witness.is_some() { 1 } else { majority(nodes).saturating_sub(arbiters).max(1) };
        replicas + compared > nodes.saturating_sub(arbiters)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_promise_outlasts_the_lease_whatever_the_clocks_do() {
        for drift in [0, 1, 777, 50_000, 333_333] {
            let config = BackupConfig { drift_bound_ppm: drift, ..BackupConfig::default() };
            let (lease, promise) = (u128::from(config.lease_length.0), u128::from(config.promise_duration().0));
            let (slow, fast) = (u128::from(1_000_000 - drift), u128::from(1_000_000 + drift));
            assert!(lease * fast < promise * slow, "safe at {drift} ppm");
            assert!(lease * fast >= (promise - 1) * slow, "the shortest at {drift} ppm");
        }
    }

    #[test]
    fn write_quorums_must_intersect_every_majority() {
        let keeps = |nodes, wait_for_replica_count, witness| {
            let failover = Failover::Automatic;
            BackupConfig { failover, wait_for_replica_count, witness, ..BackupConfig::default() }
                .preserves_acked_writes(nodes)
        };
        assert_eq!([0, 1, 2].map(|count| keeps(3, count, None)), [false, true, true]);
        assert_eq!([0, 1, 2].map(|count| keeps(4, count, None)), [false, true, true]);
        assert_eq!([1, 2].map(|count| keeps(5, count, None)), [false, true]);
        assert_eq!([1, 2].map(|count| keeps(3, count, Some(3))), [false, true]);
        assert!(BackupConfig::default().preserves_acked_writes(3), "nobody takes the primary's place");
        let with_arbiter = |nodes, wait_for_replica_count| {
            let config = BackupConfig { failover: Failover::Automatic, arbiters: 1, ..BackupConfig::default() };
            BackupConfig { wait_for_replica_count, ..config }.preserves_acked_writes(nodes)
        };
        assert_eq!([0, 1].map(|count| with_arbiter(3, count)), [false, true]);
        assert_eq!([1, 2].map(|count| with_arbiter(5, count)), [false, true]);
    }
}
