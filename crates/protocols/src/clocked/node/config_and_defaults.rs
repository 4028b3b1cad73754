//! The configuration of clocked groups, and the properties derived from it.

use netsplit_sim::base::{SimDuration, TimeSpan};
use netsplit_sim::protocol::Key;
use serde::{Deserialize, Serialize};

use super::breaks::{Break, Breaks};
use crate::raft::node::{self as raft, RaftConfig};

/// The most Raft groups that a cluster's keys can be sharded over.
pub const MAX_GROUPS: u8 = 3;

/// The settings of a Spanner- or CockroachDB-style cluster of Raft groups with timestamps, shared by all its nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ClockedConfig {
    /// The number of groups that keys are sharded over. Every node is a member of every group.
    pub groups: u8,
    pub clocks: ClockKind,
    /// The assumed clock error. With intervals: the maximum offset from true time. With hybrid clocks: the maximum skew
    /// between two nodes.
    pub bound: SimDuration,
    /// With intervals: how often a node synchronises with the time master, which is the last node. If unset, each node
    /// trusts its wall clock.
    pub sync_interval: Option<SimDuration>,
    /// The drift, in parts per million, that is allowed for between two synchronisations.
    pub drift_bound_ppm: u32,
    /// With hybrid clocks: how often a node compares its clock with the others', so that it can stop if it is too far
    /// off. Never if unset.
    pub compare_interval: Option<SimDuration>,
    pub reads: ReadTime,
    /// How far in the past a stale read's timestamp is.
    pub read_age: SimDuration,
    /// How far ahead a leader's lease reserves timestamps.
    pub lease_length: SimDuration,
    pub election_timeout: TimeSpan,
    pub heartbeat_interval: SimDuration,
    /// Rules that are switched off.
    pub break_it: Breaks,
}

/// How a node deals with clock error.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClockKind {
    /// Time is an interval, as in TrueTime, and writes wait out its uncertainty.
    #[default]
    Intervals,
    /// Time is a hybrid logical clock, and a read restarts if it finds a value in its uncertainty window.
    Hybrid,
}

/// The timestamp at which reads are served.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadTime {
    /// A strong read at the current time, served by the leader.
    #[default]
    Now,
    /// A stale read as of `read_age` ago, served by any replica whose safe time has reached it.
    Past,
}

impl Default for ClockedConfig {
    /// Two groups, so that two writes can meet two clocks. The bound and the drift are those of the Spanner paper.
    fn default() -> Self {
        let ms = SimDuration::from_millis;
        Self {
            groups: 2,
            clocks: ClockKind::Intervals,
            bound: ms(7),
            sync_interval: None,
            drift_bound_ppm: 200,
            compare_interval: None,
            reads: ReadTime::Now,
            read_age: ms(500),
            lease_length: ms(2_000),
            election_timeout: TimeSpan { min: ms(400), max: ms(800) },
            heartbeat_interval: ms(100),
            break_it: Breaks::NONE,
        }
    }
}

impl ClockedConfig {
    /// Whether this safety rule is deliberately switched off, to show what goes wrong without it.
    #[must_use]
    pub fn breaks(&self, rule: Break) -> bool {
        self.break_it.contains(rule)
    }

    /// Whether nodes use hybrid logical clocks rather than TrueTime-style intervals.
    #[must_use]
    pub fn is_hybrid(&self) -> bool {
        self.clocks == ClockKind::Hybrid
    }

    /// Whether a write is acknowledged only once its timestamp has definitely passed.
    #[must_use]
    pub fn has_commit_wait(&self) -> bool {
        !self.is_hybrid() && !self.breaks(Break::NoCommitWait)
    }

    /// Whether nodes synchronise with a time master.
    #[must_use]
    pub fn has_time_master(&self) -> bool {
        !self.is_hybrid() && self.sync_interval.is_some()
    }

    /// The zero-based index of a key's group: the sum of its bytes modulo the number of groups. `x`, `y` and `z` land
    /// in consecutive groups.
    #[must_use]
    pub fn group_of(&self, key: &Key) -> usize {
        key.as_bytes().iter().map(|byte| usize::from(*byte)).sum::<usize>() % self.group_count()
    }

    pub(super) fn group_count(&self) -> usize {
        usize::from(self.groups.clamp(1, MAX_GROUPS))
    }

    /// The configuration of each group's Raft instance. Raft's own lease is not used, so a node may vote right after it
    /// starts.
    pub(super) fn raft_config(&self) -> RaftConfig {
        RaftConfig {
            election_timeout: self.election_timeout,
            heartbeat_interval: self.heartbeat_interval,
            pre_vote: true,
            leader_stickiness: true,
            check_quorum: true,
            break_it: raft::Break::RestartForgetsLeader.into(),
            ..RaftConfig::default()
        }
    }
}
