//! A load scenario: everything that determines a run. Links store these types by position, so
//! new fields and variants go at the end.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::{System, packed};
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::Role;
use netsplit_sim::sim::{self, Extra};
use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use crate::sweep::Sweep;
use crate::{Claim, Setting, Settings, Topic};

/// The version of compiled load scenarios.
pub const LOAD_FORMAT: u32 = 1;

/// The name of the file that holds a page's load scenarios, beside its other scenarios. No id has an underscore.
pub const COMPILED_LIST: &str = "under_load";

/// How many entries a Raft node applies between snapshots, unless the scenario says.
const SNAPSHOT_AFTER: u32 = 1_000;

/// Everything that determines a run under load (the cluster, its workload and the scheduled changes), plus the
/// assertions and the parameter sweep that go with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LoadScenario {
    /// The version of the compiled format, which must be `LOAD_FORMAT`.
    pub format: u32,
    pub id: String,
    pub title: String,
    pub summary: String,
    pub seed: u32,
    /// When the run ends.
    pub until: SimTime,
    /// The protocol that every shard runs.
    pub system: System,
    /// The settings at the start of the run.
    pub settings: Settings,
    /// The faults and other changes during the run, sorted by time.
    pub schedule: Vec<(SimTime, Action)>,
    /// The safety rules that are deliberately switched off.
    pub breaks: Vec<Break>,
    /// Assertions about the run's metrics.
    pub claims: Vec<Claim>,
    /// The parameter sweep that comes with the scenario, if any.
    pub sweep: Option<Sweep>,
    /// Which picture and chart show it. Without one, [`Topic::of`] goes by the settings.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub topic: Option<Topic>,
    /// The settings that get a control on the page. If there are none, the topic's do.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub controls: Vec<Setting>,
}

/// The node that a fault hits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Target {
    /// The shard's index. Shards are counted from 0 here, and from 1 wherever people read them.
    pub shard: u8,
    /// `None` means the leader at that moment, or n1 if there is none.
    pub node: Option<NodeId>,
}

/// A fault, a repair or another change that can be scheduled during a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Action {
    /// Changes a setting to this value, given in the setting's integer encoding.
    Set(Setting, u64),
    /// This many calls arrive at the same instant.
    Burst(u32),
    /// A node's threads stop for a while. Its protocol keeps running, so it stays the leader.
    Stall(Target, SimDuration),
    /// Leaves the router with this node on one side, and the shard's other nodes on the other.
    Partition(Target),
    /// Cuts a node off from the router and from the other nodes.
    Isolate(Target),
    /// Sets the delay of the links from the shard's other nodes to this one.
    Lag(Target, SimDuration),
    /// Makes the links between the router and a shard slow and unreliable. Messages take an extra `delay` on average,
    /// which reorders them, and `loss_ppm` in a million are lost.
    Degrade { shard: u8, delay: SimDuration, loss_ppm: u32 },
    /// Restores all links of a shard.
    Heal(u8),
    /// Crashes a node, which loses its queue and stays down until `Restart`.
    Crash(Target),
    /// Restarts the nodes of a shard that are down.
    Restart(u8),
    /// Starts another shard, and reshards the keys while the load continues.
    AddShard,
    /// Empties the cache, or the part of it that `flush_share` says.
    FlushCache,
    /// Every worker of the work queue abandons its job and restarts at once. Those jobs are redelivered after the
    /// visibility timeout.
    CrashWorkers,
    /// Crashes the coordinator of two-phase commits or sagas, which loses whatever it hasn't logged.
    CrashCoordinator,
    /// Restarts a crashed coordinator, which finishes the transfers in its log.
    RestartCoordinator,
}

impl From<Action> for sim::Action {
    fn from(action: Action) -> Self {
        Extra::UnderLoad(packed::pack(&action)).into()
    }
}

impl Action {
    /// The one inside a session's action, if there is a valid one.
    #[must_use]
    pub fn unpack(action: &sim::Action) -> Option<Self> {
        let sim::Action::Extra(Extra::UnderLoad(bytes)) = action else { return None };
        packed::unpack(bytes).ok()
    }

    /// The setting that it changes.
    #[must_use]
    pub fn setting(self) -> Option<Setting> {
        if let Self::Set(setting, _) = self { Some(setting) } else { None }
    }

    /// Whether a user who gives it at `time` changes a setting for the whole run. Some settings can't change during one, and
    /// a fault has usually happened by the time that the user changes its settings.
    #[must_use]
    pub fn holds_from_the_start(self, time: SimTime) -> bool {
        let is_fixed = |it: Setting| it.is_fixed() || matches!(it, Setting::CrashPoint | Setting::FlushShare);
        self.setting().is_some_and(|setting| time == SimTime::ZERO || is_fixed(setting))
    }

    /// The shard that the action applies to, and the node if it names one. `None` if it isn't aimed at a shard.
    #[must_use]
    pub fn target(self) -> Option<Target> {
        match self {
            Self::Stall(it, _) | Self::Partition(it) | Self::Isolate(it) | Self::Lag(it, _) | Self::Crash(it) => {
                Some(it)
            }
            Self::Degrade { shard, .. } | Self::Heal(shard) | Self::Restart(shard) => {
                Some(Target { shard, node: None })
            }
            _ => None,
        }
    }
}

words! {
    /// A safety rule of resharding or two-phase commit that is switched off.
    Break {
        WriteDuringCopy = "write_during_copy", "Requests for a key go to its old shard while it is copied.";
        CopyWithoutDraining = "copy_without_draining", "A key is copied while writes to it are still unanswered.";
        CopyFromAnyReplica = "copy_from_any_replica", "A key is copied with an ordinary read, which may be stale.";
        CopyOverwrites = "copy_overwrites", "A copy is unconditional, so a delayed one replaces newer writes.";
        SwitchBeforeCopy = "switch_before_copy", "Requests go to the new shard before it has acknowledged the copy.";
        PrepareBeforeLogging = "prepare_before_logging", "The coordinator sends prepares without logging the participants.";
        IgnoreLocks = "ignore_locks", "A participant prepares an account that another transaction has locked.";
        CommitOnFirstVote = "commit_on_first_vote", "The coordinator commits as soon as one participant votes yes.";
        CommitBeforeLogging = "commit_before_logging", "The coordinator announces a commit before it is durable.";
        ParticipantTimesOut = "participant_times_out", "A prepared participant aborts by itself after the timeout.";
        PrepareAfterAbort = "prepare_after_abort", "A participant accepts a prepare that arrives after the abort.";
    }
}

impl LoadScenario {
    /// A scenario with seed 1 and no scheduled changes, in which nothing happens but the load.
    #[must_use]
    pub fn new(system: System, settings: Settings, until: SimTime) -> Self {
        Self {
            format: LOAD_FORMAT,
            id: String::new(),
            title: String::new(),
            summary: String::new(),
            seed: 1,
            until,
            system,
            settings,
            schedule: Vec::new(),
            breaks: Vec::new(),
            claims: Vec::new(),
            sweep: None,
            topic: None,
            controls: Vec::new(),
        }
    }

    /// Adds an action after all others up to its time. It replaces a change of the same setting at the same time.
    pub fn add(&mut self, time: SimTime, action: Action) {
        if let Action::Set(setting, _) = action {
            self.schedule.retain(|it| !matches!(*it, (at, Action::Set(other, _)) if (at, other) == (time, setting)));
        }
        let position = self.schedule.partition_point(|(at, _)| *at <= time);
        self.schedule.insert(position, (time, action));
    }

    /// The same scenario with some settings held at other values for the whole run. Faults of shards and nodes that
    /// no longer exist move to the last one.
    #[must_use]
    pub fn with(&self, values: &[(Setting, u64)]) -> Self {
        let mut changed = self.clone();
        for &(setting, value) in values {
            changed.settings.set(setting, value);
            changed.schedule.retain(|(_, action)| !matches!(action, Action::Set(other, _) if *other == setting));
        }
        let (mut last_shard, last_node) = (changed.settings.shards as u8 - 1, NodeId(changed.settings.nodes as u8));
        for (_, action) in &mut changed.schedule {
            match action {
                Action::AddShard => last_shard = last_shard.saturating_add(1),
                Action::Stall(it, _)
                | Action::Partition(it)
                | Action::Isolate(it)
                | Action::Lag(it, _)
                | Action::Crash(it) => {
                    *it = Target { shard: it.shard.min(last_shard), node: it.node.map(|node| node.min(last_node)) };
                }
                Action::Degrade { shard, .. } | Action::Heal(shard) | Action::Restart(shard) => {
                    *shard = last_shard.min(*shard)
                }
                _ => {}
            }
        }
        changed
    }

    /// The actions up to and including a time.
    #[must_use]
    pub fn actions_until(&self, time: SimTime) -> &[(SimTime, Action)] {
        &self.schedule[..self.schedule.partition_point(|(at, _)| *at <= time)]
    }

    /// Whether the shards' protocol has a leader, as Raft and primary/backup do.
    #[must_use]
    pub fn has_leaders(&self) -> bool {
        self.system.roles().contains(&Role::Leader)
    }

    /// The protocol as the shards run it: logs are compacted, there is no lock service, and leaderless replicas store
    /// counters.
    pub(crate) fn shard_system(&self) -> System {
        as_shard(&self.system, Conflicts::Counter)
    }
}

/// Adapts a protocol's configuration for use in a shard. Raft gets snapshots and loses its lock service, and a
/// leaderless store resolves conflicts on every key as `conflicts` says.
pub(crate) fn as_shard(system: &System, conflicts: Conflicts) -> System {
    let mut system = system.clone();
    match &mut system {
        System::Raft(config) => {
            config.snapshot_after = config.snapshot_after.or(Some(SNAPSHOT_AFTER));
            config.locks = None;
        }
        System::Leaderless(config) => (config.conflicts, config.rules) = (conflicts, Vec::new()),
        _ => {}
    }
    system
}
