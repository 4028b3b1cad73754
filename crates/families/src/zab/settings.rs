//! The settings of Zab, and the rules that can be switched off.

#[cfg(feature = "files")]
use netsplit_format::warnings::Feature;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::settings::{
    ChoiceOption, Consequence, Field, NumberLimits, Section, Setting, SettingType, Settings,
};
use netsplit_sim::protocol::{Class, OnPartition, Otherwise, Role};
use netsplit_sim::{chosen, field, length, number, switches};

switches! {
    of ZabConfig;
    /// The highest id wins whatever its history, and the leader doesn't reject followers that are ahead of it.
    ElectById = "elect_by_id" as "Elect by id alone",
    /// The last zxid decides an election, even against a node with a later `currentEpoch`, and the leader doesn't reject followers that
    /// are ahead of it.
    IgnoreCurrentEpoch = "ignore_current_epoch" as "Ignore currentEpoch in elections",
    /// A follower stores `currentEpoch` before the leader's history. After a crash in between, it wins elections without that history,
    /// as in ZOOKEEPER-4643.
    EpochBeforeHistory = "epoch_before_history" as "Store the epoch before the history",
    /// A follower acknowledges NEWLEADER before the leader's history is on its disk, as in ZOOKEEPER-3911.
    AcknowledgeBeforePersisting = "acknowledge_before_persisting" as "Acknowledge NEWLEADER before persisting",
    /// A server accepts a client that has seen a later zxid than its own, so that client's reads can go back in time.
    ServeClientsAhead = "serve_clients_ahead" as "Serve clients that have seen a later zxid",
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reads {
    Local,
    Sync,
}

/// The defaults are those of ZooKeeper's sample configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ZabConfig {
    pub(super) tick: SimDuration,
    pub(super) sync_limit: u8,
    pub(super) init_limit: u8,
    pub(super) finalize_wait: SimDuration,
    pub(super) highest_id: Option<u8>,
    pub(super) diff_limit: u32,
    pub(super) reads: Reads,
    pub(super) read_only_mode: bool,
    pub(super) requests_wait: bool,
    pub(super) break_it: Breaks,
}

impl Default for ZabConfig {
    fn default() -> Self {
        Self {
            tick: SimDuration::from_secs(2),
            sync_limit: 5,
            init_limit: 10,
            finalize_wait: SimDuration::from_millis(200),
            highest_id: None,
            diff_limit: 500,
            reads: Reads::Local,
            read_only_mode: false,
            requests_wait: false,
            break_it: Breaks::NONE,
        }
    }
}

impl ZabConfig {
    pub(super) fn breaks(&self, rule: Break) -> bool {
        self.break_it.contains(rule)
    }

    pub(super) fn ping_interval(&self) -> SimDuration {
        SimDuration(self.tick.0 / 2)
    }

    /// How long a leader and a follower wait for each other, before or after they are synchronized.
    pub(super) fn timeout(&self, is_synchronized: bool) -> SimDuration {
        SimDuration(self.tick.0 * u64::from(if is_synchronized { self.sync_limit } else { self.init_limit }))
    }
}

impl Settings for ZabConfig {
    const NAME: &'static str = "Zab";
    const ABOUT: &'static str = "Zab, as ZooKeeper runs it: fast leader election, discovery, synchronization by DIFF, TRUNC or \
        SNAP, and broadcast. Followers forward writes, and every node serves reads from its own state. The defaults are those of \
        ZooKeeper's sample configuration. Session expiry, watches, ephemeral znodes and reconfiguration aren't modelled.";
    const SECTIONS: &'static [Section<Self>] = &[
        Section {
            name: "Timeouts",
            settings: &[
                Setting {
                    key: "tick",
                    name: "Tick",
                    phrase: "A tick lasts {}.",
                    sentence: "ZooKeeper's `tickTime`. The leader pings twice a tick, and checks once that it still has a quorum.",
                    value: SettingType::Number(NumberLimits::TIMER, length!(tick)),
                },
                Setting {
                    key: "sync_limit",
                    name: "Sync limit",
                    phrase: "A leader and a follower give each other up after {} of silence.",
                    sentence: "ZooKeeper's `syncLimit`.",
                    value: SettingType::Number(NumberLimits::count(1, 100, "ticks"), number!(sync_limit)),
                },
                Setting {
                    key: "init_limit",
                    name: "Init limit",
                    phrase: "Discovery and synchronization may take {}.",
                    sentence: "ZooKeeper's `initLimit`.",
                    value: SettingType::Number(NumberLimits::count(1, 100, "ticks"), number!(init_limit)),
                },
            ],
        },
        Section {
            name: "Elections",
            settings: &[
                Setting {
                    key: "finalize_wait",
                    name: "Wait for a better vote",
                    phrase: "Once a quorum agrees, a node waits {} for a better vote.",
                    sentence: "This lets a slower node with a later history, or with a higher id, still win.",
                    value: SettingType::Number(NumberLimits::TIMER, length!(finalize_wait)),
                },
                Setting {
                    key: "highest_id",
                    name: "Highest id",
                    phrase: "Node {} has the highest id, or the last node if this is empty.",
                    sentence: "Among equal histories the highest id wins, so this node is the first leader. The others' ids \
                        are in the order of their numbers.",
                    value: SettingType::Number(
                        NumberLimits::count(1, 9, ""),
                        Field {
                            get: |it| it.highest_id.map(u64::from),
                            set: |it, id| it.highest_id = id.map(|id| id as u8),
                        },
                    ),
                },
                Setting {
                    key: "diff_limit",
                    name: "Transactions kept for DIFF",
                    phrase: "The leader can resend its last {}.",
                    sentence: "A follower that is further behind gets a snapshot. ZooKeeper caches 500, and can also read a \
                        limited number from its log on disk.",
                    value: SettingType::Number(NumberLimits::count(1, 1_000_000, "transactions"), number!(diff_limit)),
                },
            ],
        },
        Section {
            name: "Clients",
            settings: &[
                Setting {
                    key: "reads",
                    name: "Reads",
                    phrase: "A node serves a read {}.",
                    sentence: "Either way, it answers from its own state, and no quorum is asked.",
                    value: SettingType::Choice(
                        &[
                            ChoiceOption {
                                key: "local",
                                name: "at once",
                                sentence: "The read is stale if the node hasn't applied the latest write.",
                            },
                            ChoiceOption {
                                key: "sync",
                                name: "after a sync",
                                sentence: "The node first catches up with its leader. The read is still stale if that leader \
                                    has been replaced (ZOOKEEPER-1675).",
                            },
                        ],
                        chosen!(reads: Reads [Local, Sync]),
                    ),
                },
                Setting {
                    key: "read_only_mode",
                    name: "Read-only mode",
                    phrase: "A node that has looked for a leader for a tick serves reads again.",
                    sentence: "ZooKeeper's `readonlymode.enabled`. The node serves everything in its log, committed or not.",
                    value: SettingType::Switch(field!(read_only_mode)),
                },
                Setting {
                    key: "requests_wait",
                    name: "Requests wait for a leader",
                    phrase: "A node that isn't serving holds requests instead of rejecting them.",
                    sentence: "This stands for a client that keeps retrying until a node serves it.",
                    value: SettingType::Switch(field!(requests_wait)),
                },
            ],
        },
    ];
    const RULES: &'static [Setting<Self>] = &RULES;
    const ROLES: &'static [Role] = &[Role::Leader, Role::Candidate, Role::Follower];

    fn problems(&self, nodes: u8) -> Vec<(&'static str, &'static str)> {
        (self.highest_id > Some(nodes)).then_some(("highest_id", "must be one of the nodes")).into_iter().collect()
    }

    fn cost(rule: &str) -> Consequence {
        if Break::named(rule) == Some(Break::ServeClientsAhead) { Consequence::Reads } else { Consequence::Writes }
    }

    fn class(&self, _: u8) -> Option<Class> {
        let otherwise = if self.reads == Reads::Sync { Otherwise::Wait } else { Otherwise::BeFast };
        self.break_it.is_empty().then_some(Class::new(OnPartition::Refuse, otherwise))
    }
}

#[cfg(feature = "files")]
impl netsplit_format::warnings::Warnings for ZabConfig {
    type Node = super::node::Zab;

    const FEATURES: &'static [Feature] =
        &[Feature::Data, Feature::Disk, Feature::Clocks, Feature::WallClock, Feature::NodeLinks];

    fn hidden_setting(&self) -> Option<(&'static str, String)> {
        let node = self.highest_id?;
        Some(("highest_id", format!("n{node} has the highest id, so it wins elections among equal histories")))
    }
}
