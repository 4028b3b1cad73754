//! The protocol of a scenario, with its settings.

use netsplit_protocols::backup::node::{BackupConfig, BackupOptions};
use netsplit_protocols::clocked::node::ClockedConfig;
use netsplit_protocols::families;
use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_protocols::raft::node::{AppFeatures, RaftConfig, RaftOptions};
use netsplit_protocols::redlock::node::RedlockConfig;
use netsplit_sim::protocol::settings::{Consequence, Field, Setting, SettingType, Settings};
use netsplit_sim::protocol::{Class, Key, LockPolicy, Role};
use serde::{Deserialize, Serialize};

macro_rules! system {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// The protocol that runs, with its settings.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(from = "Written", into = "Written")]
        pub enum System {
            $(#[doc = concat!("`", $name, "`.")] $Family(netsplit_protocols::$module::node::$Config),)+
        }

        impl System {
            /// The names of all protocols in files.
            pub const NAMES: &'static [&'static str] = &[$($name),+];

            /// The protocol with this name, with default settings.
            #[must_use]
            pub fn named(name: &str) -> Option<Self> {
                match name {
                    $($name => Some(Self::$Family(netsplit_protocols::$module::node::$Config::default())),)+
                    _ => None,
                }
            }

            /// The names of its rules that can be switched off.
            #[must_use]
            pub fn rules(&self) -> Vec<&'static str> {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::RULES.iter().map(|rule| rule.key).collect(),)+
                }
            }

            /// Its name as used within a sentence.
            #[must_use]
            pub fn title(&self) -> &'static str {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::NAME,)+
                }
            }

            /// The worst that can happen if one of its rules is switched off.
            #[must_use]
            pub fn cost(&self, rule: &str) -> Consequence {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::cost(rule),)+
                }
            }

            /// Switches a rule off. Returns false if there is no rule with this name.
            pub fn switch_off(&mut self, rule: &str) -> bool {
                match self {
                    $(Self::$Family(config) => switch_off(config, rule),)+
                }
            }

            /// Its name in files.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$Family(_) => $name,)+
                }
            }

            /// The names of the rules that are switched off. Every display of such a run must mention them.
            #[must_use]
            pub fn switched_off(&self) -> Vec<&'static str> {
                match self {
                    $(Self::$Family(config) => switched_off(config),)+
                }
            }

            /// The roles that its nodes can have.
            #[must_use]
            pub fn roles(&self) -> &'static [Role] {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::ROLES,)+
                }
            }

            /// Whether clients may have sessions, in which a repeated request is recognised.
            #[must_use]
            pub fn has_sessions(&self) -> bool {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::HAS_SESSIONS,)+
                }
            }

            /// Whether a single read may ask for more or less consistency than the settings do.
            #[must_use]
            pub fn has_levels(&self) -> bool {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::HAS_LEVELS,)+
                }
            }

            /// Whether nodes can join and leave during a run.
            #[must_use]
            pub fn changes_members(&self) -> bool {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::CHANGES_MEMBERS,)+
                }
            }

            /// Whether a key holds a text that users edit directly at the replicas. Clients can then read values that
            /// no client wrote.
            #[must_use]
            pub fn has_text_at(&self, key: &Key) -> bool {
                match self {
                    $(Self::$Family(config) => config.has_text_at(key),)+
                }
            }

            /// The parameters of its lock service, if it has one.
            #[must_use]
            pub fn locks(&self) -> Option<LockPolicy> {
                match self {
                    $(Self::$Family(config) => Settings::locks(config),)+
                }
            }

            /// Whether a majority elects its leaders, and commits what it stores.
            #[must_use]
            pub fn has_elections(&self) -> bool {
                match self {
                    $(Self::$Family(config) => config.has_elections(),)+
                }
            }

            /// The PACELC class of a cluster with this many nodes. `None` for a single node, which has no replicas that
            /// could diverge, and if a rule is switched off.
            #[must_use]
            pub fn class(&self, nodes: u8) -> Option<Class> {
                match self {
                    _ if nodes < 2 => None,
                    $(Self::$Family(config) => config.class(nodes),)+
                }
            }

            /// The settings that make no sense or would make a run stall: the key, and the problem.
            #[must_use]
            pub fn problems(&self, nodes: u8) -> Vec<(&'static str, &'static str)> {
                match self {
                    $(Self::$Family(config) => config.problems(nodes),)+
                }
            }
        }

        $(impl Configures for netsplit_protocols::$module::node::$Config {
            fn of(system: &System) -> Option<&Self> {
                if let System::$Family(config) = system { Some(config) } else { None }
            }

            fn of_mut(system: &mut System) -> Option<&mut Self> {
                if let System::$Family(config) = system { Some(config) } else { None }
            }
        })+
    };
}

families!(system);

/// Implemented by each protocol's configuration type, to extract it from the `System` enum.
pub trait Configures: Settings {
    /// The configuration inside `system`, if that runs this protocol.
    fn of(system: &System) -> Option<&Self>;

    /// The configuration inside `system`, mutably, if that runs this protocol.
    fn of_mut(system: &mut System) -> Option<&mut Self>;
}

/// Disables the safety rule with this name in a protocol's configuration. Returns false if there is no such rule.
fn switch_off<C: Settings>(config: &mut C, rule: &str) -> bool {
    let Some(Setting { value: SettingType::Switch(field), .. }) = C::RULES.iter().find(|it| it.key == rule) else {
        return false;
    };
    (field.set)(config, true);
    true
}

/// The names of the safety rules that are disabled in a protocol's configuration.
fn switched_off<C: Settings>(config: &C) -> Vec<&'static str> {
    let is_off = |rule: &&Setting<C>| matches!(rule.value, SettingType::Switch(Field { get, .. }) if get(config));
    C::RULES.iter().filter(is_off).map(|rule| rule.key).collect()
}

/// The serialized form of a system, in links and compiled scenarios. Settings that predate extensible structs have
/// variants of their own, which must stay readable and writable forever. Variants are encoded by index, so they are
/// written out instead of following the list of families. Add new ones at the end.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Written {
    Raft(RaftConfig),
    Leaderless(LeaderlessConfig),
    RaftWithApps(RaftConfig, AppFeatures),
    LeaderlessCausal(LeaderlessConfig),
    Backup(BackupConfig),
    Redlock(RedlockConfig),
    Clocked(ClockedConfig),
    RaftWithOptions(RaftConfig, Option<AppFeatures>, RaftOptions),
    BackupWithOptions(BackupConfig, BackupOptions),
}

impl From<Written> for System {
    fn from(written: Written) -> Self {
        match written {
            Written::Raft(raft) => Self::Raft(raft),
            Written::Leaderless(leaderless) => Self::Leaderless(leaderless),
            Written::RaftWithApps(raft, apps) => Self::Raft(RaftConfig { apps: Some(apps), ..raft }),
            Written::LeaderlessCausal(leaderless) => Self::Leaderless(LeaderlessConfig { causal: true, ..leaderless }),
            Written::Backup(backup) => Self::Backup(backup),
            Written::Redlock(redlock) => Self::Redlock(redlock),
            Written::Clocked(clocked) => Self::Clocked(clocked),
            Written::RaftWithOptions(mut raft, apps, options) => {
                *raft.options_mut() = options;
                Self::Raft(RaftConfig { apps, ..raft })
            }
            Written::BackupWithOptions(mut backup, options) => {
                *backup.options_mut() = options;
                Self::Backup(backup)
            }
        }
    }
}

impl From<System> for Written {
    fn from(system: System) -> Self {
        match system {
            System::Raft(mut raft) if raft.options() != RaftOptions::default() => {
                let (apps, options) = (raft.apps.take(), raft.options());
                Self::RaftWithOptions(raft, apps, options)
            }
            System::Raft(mut raft) => match raft.apps.take() {
                None => Self::Raft(raft),
                Some(apps) => Self::RaftWithApps(raft, apps),
            },
            System::Leaderless(leaderless) if leaderless.causal => Self::LeaderlessCausal(leaderless),
            System::Leaderless(leaderless) => Self::Leaderless(leaderless),
            System::Backup(backup) if backup.options() != BackupOptions::default() => {
                let options = backup.options();
                Self::BackupWithOptions(backup, options)
            }
            System::Backup(backup) => Self::Backup(backup),
            System::Redlock(redlock) => Self::Redlock(redlock),
            System::Clocked(clocked) => Self::Clocked(clocked),
        }
    }
}

impl System {
    /// Whether it has leaders and terms, so that claims can be about them.
    #[must_use]
    pub fn has_leaders(&self) -> bool {
        self.roles().contains(&Role::Leader)
    }

    /// Whether one primary takes all writes and the other nodes are its backups, with epochs in place of terms.
    #[must_use]
    pub fn has_primary(&self) -> bool {
        matches!(self, Self::Backup(_))
    }

    /// Whether an invariant applies to this system.
    #[must_use]
    pub fn has_invariant(&self, invariant: netsplit_check::Invariant) -> bool {
        invariant.system() == self.name() || invariant.system() == "locks" && self.locks().is_some()
    }

    /// Raft's settings, if Raft runs.
    #[must_use]
    pub fn as_raft(&self) -> Option<&RaftConfig> {
        RaftConfig::of(self)
    }

    /// Raft's settings, if Raft runs, mutable.
    #[must_use]
    pub fn as_raft_mut(&mut self) -> Option<&mut RaftConfig> {
        RaftConfig::of_mut(self)
    }
}
