//! The configuration of leader groups with clocks, and what follows from it.

use netsplit_sim::base::{SimDuration, TimeSpan};
use netsplit_sim::protocol::Key;
use serde::{Deserialize, Serialize};

use super::breaks::{Break, Breaks};
use crate::raft::node::{self as raft, RaftConfig};

/// How many groups a cluster has at most.
pub const MOST_GROUPS: u8 = 3;

/// Every server of a cluster has the same settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ClockedConfig {
    /// Over how many groups the keys are spread. Every server is a member of each.
    pub groups: u8,
    pub clocks: Clocks,
    /// What is assumed of wall clocks. With intervals: how far one is from true time at most. With hybrid clocks: how far two are
    /// from each other at most.
    pub bound: SimDuration,
    /// With intervals: how often a server asks the time master, which is the last server. If not set, each trusts its wall clock.
    pub sync_interval: Option<SimDuration>,
    /// The drift, in parts per million, that is allowed for between two synchronisations.
    pub drift_bound_ppm: u32,
    /// With hybrid clocks: how often a server compares its clock with the others', to stop if it is far off; never if not set.
    pub compare_interval: Option<SimDuration>,
    pub reads: Reads,
    /// How far back a read of the past looks.
    pub read_age: SimDuration,
    /// How far ahead a leader reserves stamps for itself.
    pub lease_length: SimDuration,
    pub election_timeout: TimeSpan,
    pub heartbeat_interval: SimDuration,
    /// Rules that are switched off.
    pub break_it: Breaks,
}

/// How a server deals with the error of its clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Clocks {
    /// Time is an interval, and writes wait it out.
    #[default]
    Intervals,
    /// Time is a hybrid logical clock, and reads start again if they are in doubt.
    Hybrid,
}

/// Which moment a read is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reads {
    /// The present, which only the leader knows.
    #[default]
    Now,
    /// `read_age` ago, which any copy knows that has reached it.
    Past,
}

impl Default for ClockedConfig {
    /// Two groups, so that two writes can meet two clocks. The bound and the drift are those of the Spanner paper.
    fn default() -> Self {
        let ms = SimDuration::from_millis;
        Self {
            groups: 2,
            clocks: Clocks::Intervals,
            bound: ms(7),
            sync_interval: None,
            drift_bound_ppm: 200,
            compare_interval: None,
            reads: Reads::Now,
            read_age: ms(500),
            lease_length: ms(2_000),
            election_timeout: TimeSpan { min: ms(400), max: ms(800) },
            heartbeat_interval: ms(100),
            break_it: Breaks::NONE,
        }
    }
}

impl ClockedConfig {
    /// Whether a rule is switched off.
    #[must_use]
    pub fn breaks(&self, rule: Break) -> bool {
        self.break_it.contains(rule)
    }

    #[must_use]
    pub fn is_hybrid(&self) -> bool {
        self.clocks == Clocks::Hybrid
    }

    /// Whether a write is confirmed only once its stamp has certainly passed.
    #[must_use]
    pub fn has_commit_wait(&self) -> bool {
        !self.is_hybrid() && !self.breaks(Break::NoCommitWait)
    }

    /// Whether servers take their time from the time master.
    #[must_use]
    pub fn has_master(&self) -> bool {
        !self.is_hybrid() && self.sync_interval.is_some()
    }

    /// The place of a key's group, from 0: the sum of its bytes, modulo the number of groups. So `x`, `y` and `z` follow each other.
    #[must_use]
    pub fn group_of(&self, key: &Key) -> usize {
        key.as_bytes().iter().map(|byte| usize::from(*byte)).sum::<usize>() % self.group_count()
    }

    pub(super) fn group_count(&self) -> usize {
        usize::from(self.groups.clamp(1, MOST_GROUPS))
    }

    /// The settings of each group's Raft. Its own lease is not used, so a server may vote right after its start.
    pub(super) fn raft(&self) -> RaftConfig {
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
