//! The configuration of primary/backup replication, and what follows from it.

use netsplit_sim::base::{NodeId, NodeSet, SimDuration, TimeSpan};
use serde::{Deserialize, Serialize};

use super::breaks::{Break, Breaks};
use crate::raft::node::quorum::majority;

/// Every server of a cluster has the same settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct BackupConfig {
    /// How often the primary resends missing entries to its backups. With failover, also its heartbeat.
    pub copy_interval: SimDuration,
    /// Rules that are switched off.
    pub break_it: Breaks,
    /// How many backups must have a write on disk before it is confirmed.
    pub wait_for_replica_count: u8,
    /// After how long the primary gives up waiting for backups; never if not set.
    pub semi_sync_timeout: Option<SimDuration>,
    pub reads: Reads,
    /// How long a copy that lacks what a session token asks for waits before it redirects the client.
    pub session_wait: SimDuration,
    pub failover: Failover,
    /// How long a backup hears no primary before it stands. Drawn at random on each reset.
    pub failover_timeout: TimeSpan,
    /// The number of the server that alone grants epochs; a majority does if not set.
    pub witness: Option<u8>,
    /// How long a lease lasts on the primary's clock, from the sending of the heartbeat that was acknowledged.
    pub lease_length: SimDuration,
    /// The clock drift, in parts per million, up to which a lease is safe.
    pub drift_bound_ppm: u32,
    /// Whether a primary needs a lease to confirm writes. Without, an old one goes on until it hears of the new one.
    pub fencing: bool,
    /// How many backups must have answered lately for the primary to take writes.
    pub least_in_touch: u8,
    /// How long ago that may be.
    pub in_touch_within: SimDuration,
    /// Whether readers at the primary see a write before it is confirmed.
    pub shows_unconfirmed: bool,
    /// How many servers, the last ones, grant epochs and hold no data.
    pub arbiters: u8,
    /// How far a backup may be behind until no write waits for it any more. A write then waits for all others. If not set, it waits for a
    /// fixed number.
    pub in_sync_within: Option<SimDuration>,
    /// Whether a backup that lacks confirmed writes may take over.
    pub promotes_any_log: bool,
    /// Whether data survive a restart.
    pub keeps_data: bool,
}

/// Who answers reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// Any server, from its own state.
    #[default]
    AnyCopy,
    /// Only the primary.
    Primary,
    /// Any server that has what the client has seen and written (Terry et al., PDIS 1994).
    SessionToken,
}

/// When a backup takes the primary's place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Failover {
    /// Never: the first server is the primary for good.
    #[default]
    Off,
    /// When an operator orders it.
    Manual,
    /// When it has heard no primary for the failover timeout, or when an operator orders it.
    Automatic,
}

impl Default for BackupConfig {
    /// Asynchronous copies and no failover.
    fn default() -> Self {
        let ms = SimDuration::from_millis;
        Self {
            copy_interval: ms(100),
            break_it: Breaks::NONE,
            wait_for_replica_count: 0,
            semi_sync_timeout: None,
            reads: Reads::AnyCopy,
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
    /// Whether a rule is switched off.
    #[must_use]
    pub fn breaks(&self, rule: Break) -> bool {
        self.break_it.contains(rule)
    }

    /// Whether a backup can take the primary's place. Only then are there leases.
    #[must_use]
    pub fn has_failover(&self) -> bool {
        self.failover != Failover::Off
    }

    /// Whether a write is confirmed as soon as the primary's own disk has it, and nothing else can stand in the way.
    #[must_use]
    pub(super) fn confirms_at_once(&self) -> bool {
        self.wait_for_replica_count == 0 && !self.has_failover()
    }

    /// Those who grant epochs and leases: the witness alone, or a majority of these.
    #[must_use]
    pub fn granters(&self, members: NodeSet) -> NodeSet {
        self.witness.map_or(members, |witness| NodeSet::EMPTY.with(NodeId(witness)))
    }

    /// Those who hold data; the others only grant epochs.
    #[must_use]
    pub fn holders(&self, members: NodeSet) -> NodeSet {
        members.iter().take(members.len().saturating_sub(usize::from(self.arbiters))).collect()
    }

    /// Whether a write waits for all backups that keep up, however many they are.
    #[must_use]
    pub fn has_in_sync_set(&self) -> bool {
        self.in_sync_within.is_some()
    }

    /// How long a server that has acknowledged a heartbeat grants nobody else an epoch, on its own clock: the shortest time
    /// `t` with `l / (1 - d) < t / (1 + d)`, where `l` is the lease and `d` the drift bound. The primary's clock may be slow
    /// and the granter's fast, both by `d`, and still the lease is over first. Without leases, it grants none while it would not ask for
    /// one itself.
    #[must_use]
    pub fn promise(&self) -> SimDuration {
        if !self.fencing {
            return self.failover_timeout.min;
        }
        let drift = u64::from(self.drift_bound_ppm.min(999_999));
        let scaled = u128::from(self.lease_length.0) * u128::from(1_000_000 + drift);
        SimDuration((scaled / u128::from(1_000_000 - drift)) as u64 + 1)
    }

    /// Whether no failover can lose a confirmed write: whoever grants an epoch has it, or compares logs with somebody who has
    /// it, since the copies that a write waits for meet every majority. A witness compares only with its own log, so that it
    /// needs every write itself. A primary that gives up waiting promises nothing. Without failover, a restart could lose it.
    #[must_use]
    pub fn keeps_confirmed(&self, nodes: u8) -> bool {
        if !self.has_failover() {
            return self.keeps_data;
        }
        let meet = self.has_in_sync_set() || self.copies_meet_granters(nodes) && self.semi_sync_timeout.is_none();
        meet && !self.promotes_any_log
    }

    /// Whether a cut can lose a confirmed write: the primary confirms it alone or with too few copies, while its lease still runs, and
    /// another one takes over.
    #[must_use]
    pub fn loses_confirmed_when_cut(&self, nodes: u8) -> bool {
        let goes_on = |timeout| !self.fencing || timeout < self.lease_length;
        let gives_up_soon = self.semi_sync_timeout.is_some_and(goes_on);
        // Whoever is cut off cannot shrink the set for which its writes wait.
        let may_miss = !self.copies_meet_granters(nodes) || self.promotes_any_log;
        self.has_failover() && !self.has_in_sync_set() && (may_miss || gives_up_soon)
    }

    /// Whether the copies that a write waits for meet everybody who may grant an epoch. Arbiters have no log to compare.
    fn copies_meet_granters(&self, nodes: u8) -> bool {
        let copies = usize::from(self.wait_for_replica_count) + 1;
        let (nodes, arbiters) = (usize::from(nodes), usize::from(self.arbiters));
        let compared = if self.witness.is_some() { 1 } else { majority(nodes).saturating_sub(arbiters).max(1) };
        copies + compared > nodes.saturating_sub(arbiters)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_promise_outlasts_the_lease_whatever_the_clocks_do() {
        for drift in [0, 1, 777, 50_000, 333_333] {
            let config = BackupConfig { drift_bound_ppm: drift, ..BackupConfig::default() };
            let (lease, promise) = (u128::from(config.lease_length.0), u128::from(config.promise().0));
            let (slow, fast) = (u128::from(1_000_000 - drift), u128::from(1_000_000 + drift));
            assert!(lease * fast < promise * slow, "safe at {drift} ppm");
            assert!(lease * fast >= (promise - 1) * slow, "the shortest at {drift} ppm");
        }
    }

    #[test]
    fn copies_must_meet_every_majority() {
        let keeps = |nodes, wait_for_replica_count, witness| {
            let failover = Failover::Automatic;
            BackupConfig { failover, wait_for_replica_count, witness, ..BackupConfig::default() }.keeps_confirmed(nodes)
        };
        assert_eq!([0, 1, 2].map(|count| keeps(3, count, None)), [false, true, true]);
        assert_eq!([0, 1, 2].map(|count| keeps(4, count, None)), [false, true, true]);
        assert_eq!([1, 2].map(|count| keeps(5, count, None)), [false, true]);
        assert_eq!([1, 2].map(|count| keeps(3, count, Some(3))), [false, true]);
        assert!(BackupConfig::default().keeps_confirmed(3), "nobody takes the primary's place");
        let with_arbiter = |nodes, wait_for_replica_count| {
            let config = BackupConfig { failover: Failover::Automatic, arbiters: 1, ..BackupConfig::default() };
            BackupConfig { wait_for_replica_count, ..config }.keeps_confirmed(nodes)
        };
        assert_eq!([0, 1].map(|count| with_arbiter(3, count)), [false, true]);
        assert_eq!([1, 2].map(|count| with_arbiter(5, count)), [false, true]);
    }
}
