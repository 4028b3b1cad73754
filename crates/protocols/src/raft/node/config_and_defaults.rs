//! Raft's settings.

use netsplit_sim::base::{SimDuration, TimeSpan};
use netsplit_sim::protocol::{Key, StorageMode, Update};
use serde::{Deserialize, Serialize};

use super::breaks::{Break, Breaks};

/// The settings of a Raft cluster, shared by all its nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RaftConfig {
    /// The election timeout: how long a follower waits without hearing a leader before it starts an election. Drawn at random
    /// on each reset.
    pub election_timeout: TimeSpan,
    /// How often a leader sends heartbeats.
    pub heartbeat_interval: SimDuration,
    /// Whether a new leader appends a no-op entry, which lets it commit entries of earlier terms (thesis, 6.4).
    pub noop_on_election: bool,
    /// How many entries one message may carry.
    pub max_entries_per_append: u32,
    /// Pre-vote: a node asks whether it could win before it increments its term (thesis, 9.6). Only logs are compared.
    #[serde(default)]
    pub pre_vote: bool,
    /// Whether a node that heard from a leader within the minimum election timeout ignores candidates that are members,
    /// as it always does with non-members (thesis, 4.2.3).
    #[serde(default)]
    pub leader_stickiness: bool,
    /// Whether a leader steps down when it has not heard a majority for the minimum election timeout (thesis, 6.2).
    #[serde(default)]
    pub check_quorum: bool,
    /// How a leader serves reads.
    #[serde(default)]
    pub reads: ReadPath,
    #[serde(default)]
    pub follower_reads: FollowerReads,
    /// How long a lease lasts on the leader's clock; the longest safe one if not set.
    #[serde(default)]
    pub lease_length: Option<SimDuration>,
    /// The clock drift, in parts per million, up to which a lease is safe.
    #[serde(default = "drift_bound")]
    pub drift_bound_ppm: u32,
    /// After how many applied entries a node takes a snapshot and compacts its log; never if unset.
    #[serde(default)]
    pub snapshot_after: Option<u32>,
    /// Rules that are switched off, to see what breaks.
    #[serde(default)]
    pub break_it: Breaks,
    /// What the state machine supports besides registers; none by default. Serialized by `System`, so that settings without it
    /// keep their old encoding.
    #[serde(skip)]
    pub apps: Option<AppFeatures>,
    /// Whether a leader sends and commits only what is on its own disk, as hashicorp/raft does. The paper lets it write while it
    /// sends (thesis, 10.2.1), so that the others can commit without its disk.
    #[serde(default)]
    pub own_disk_first: bool,
    /// The lock service, if the cluster runs one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub locks: Option<LockService>,
}

/// The settings of a lock service: its lease length, and the storage that its locks guard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LockService {
    /// How long after its last renewal a lease ends, on the leader's clock.
    pub lease: SimDuration,
    pub storage: StorageMode,
}

impl Default for LockService {
    fn default() -> Self {
        Self { lease: SimDuration::from_secs(10), storage: StorageMode::None }
    }
}

/// State machine features beyond registers that the demo apps need: sets, and optionally a collaboratively edited text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AppFeatures {
    /// The key of the collaborative text, if there is one.
    pub text: Option<Key>,
}

/// How a leader serves reads (thesis, 6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadPath {
    /// Through the log, like a write.
    #[default]
    Log,
    /// From its state machine, once a heartbeat round has confirmed that it was still the leader when the read arrived
    /// (read-index).
    ReadIndex,
    /// From its state machine at once, while a majority has promised by its clocks to elect no other node (lease).
    Lease,
}

/// What a follower does with a client's read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FollowerReads {
    /// Redirects the client to the leader.
    #[default]
    Refuse,
    /// Asks the leader for its read index, waits until it has applied that much, and serves the read (thesis, 6.4).
    ReadIndex,
    /// Serves the read at once from what it has applied: sequentially consistent for a sticky client, but not
    /// linearizable.
    Local,
    /// Like `Local`, but only while it keeps up with a leader. With check-quorum, a node that is partitioned from the
    /// majority, alone or with its leader, stops serving reads after at most two minimum election timeouts. Messages
    /// that were delayed in flight, or queued while it was paused, count as fresh.
    WithLeader,
}

impl FollowerReads {
    /// Whether a follower serves reads from its local state, so that a read may miss an acknowledged write.
    #[must_use]
    pub fn may_be_stale(self) -> bool {
        matches!(self, Self::Local | Self::WithLeader)
    }
}

/// The default clock drift up to which a leader lease is safe, in parts per million (1%).
const fn drift_bound() -> u32 {
    10_000
}

impl Default for RaftConfig {
    /// The election timeout is what the paper suggests for a data centre (section 9.3): 150 to 300 ms. Everything optional is
    /// off.
    fn default() -> Self {
        Self {
            election_timeout: TimeSpan { min: SimDuration::from_millis(150), max: SimDuration::from_millis(300) },
            heartbeat_interval: SimDuration::from_millis(50),
            noop_on_election: true,
            max_entries_per_append: 64,
            pre_vote: false,
            leader_stickiness: false,
            check_quorum: false,
            reads: ReadPath::Log,
            follower_reads: FollowerReads::Refuse,
            lease_length: None,
            drift_bound_ppm: drift_bound(),
            snapshot_after: None,
            break_it: Breaks::NONE,
            apps: None,
            own_disk_first: false,
            locks: None,
        }
    }
}

impl RaftConfig {
    /// Whether this safety rule is deliberately switched off, to show what goes wrong without it.
    #[must_use]
    pub fn breaks(&self, rule: Break) -> bool {
        self.break_it.contains(rule)
    }

    /// Whether the state machine supports this operation: sets need `apps`, locks need a lock service, and the
    /// collaborative text is changed only by typing.
    #[must_use]
    pub fn supports(&self, key: &Key, update: &Update) -> bool {
        match (&self.apps, update) {
            (_, Update::Read | Update::ReadAt(_)) => true,
            (_, Update::Lock(_)) => self.locks.is_some() && !update.is_save(),
            (None, Update::Include(_) | Update::Exclude(_)) => false,
            (apps, _) => apps.as_ref().is_none_or(|apps| apps.text.as_ref() != Some(key)),
        }
    }

    /// How long a lease lasts on the leader's clock, from the sending of the heartbeat that a majority acknowledged.
    #[must_use]
    pub fn lease_duration(&self) -> SimDuration {
        if self.breaks(Break::LeaseWithoutMargin) {
            return self.election_timeout.min;
        }
        self.lease_length.unwrap_or_else(|| self.longest_safe_lease())
    }

    /// The longest lease `l` with `l / (1 - d) < t / (1 + d)`, where `t` is the minimum election timeout and `d` the
    /// drift bound: the leader's clock may be slow and a voter's fast, both by `d`, and still no voter has given up the
    /// leader before the lease is over.
    #[must_use]
    pub fn longest_safe_lease(&self) -> SimDuration {
        let drift = u64::from(self.drift_bound_ppm.min(999_999));
        let scaled = u128::from(self.election_timeout.min.0) * u128::from(1_000_000 - drift);
        let bound = scaled.div_ceil(u128::from(1_000_000 + drift));
        SimDuration((bound as u64).saturating_sub(1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_safe_lease_is_just_below_the_bound() {
        let lease = |drift_bound_ppm, timeout| {
            let election_timeout = TimeSpan { min: SimDuration(timeout), max: SimDuration(2 * timeout) };
            RaftConfig { drift_bound_ppm, election_timeout, ..RaftConfig::default() }.longest_safe_lease().0
        };
        assert_eq!(lease(0, 1_000_000), 999_999, "equal would not be safe");
        // 1,000,000 * 0.95 / 1.05 = 904,761.9
        assert_eq!(lease(50_000, 1_000_000), 904_761);
        assert_eq!(lease(999_999, 10), 0);
        for drift in [1, 777, 50_000, 333_333] {
            let (length, timeout) = (u128::from(lease(drift, 150_000)), 150_000_u128);
            let (slow, fast) = (u128::from(1_000_000 - drift), u128::from(1_000_000 + drift));
            assert!(length * fast < timeout * slow, "safe at {drift} ppm");
            assert!((length + 1) * fast >= timeout * slow, "the longest at {drift} ppm");
        }
    }
}
