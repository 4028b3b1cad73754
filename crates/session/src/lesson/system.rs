//! The protocol of a scenario, with its settings.

mod capabilities;
mod options;
mod written;

use netsplit_check::{Invariant, InvariantInfo};
use netsplit_protocols::clocked::node::ClockedConfig;
use netsplit_protocols::families;
use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_protocols::redlock::node::RedlockConfig;
use netsplit_sim::base::NodeSet;
use netsplit_sim::protocol::settings::{Consequence, Field, Setting, SettingType, Settings};
use netsplit_sim::protocol::{Class, Key, LockPolicy, Role};
use serde::{Deserialize, Serialize};

use self::written::Written;
use super::{Election, Family, FamilyConfig};

pub use capabilities::{Capabilities, LocalReads, Quorums};
pub use options::{BackupSettings, RaftSettings};

/// The protocol that runs, with its settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Written", into = "Written")]
pub enum System {
    Raft(RaftSettings),
    Leaderless(LeaderlessConfig),
    Backup(BackupSettings),
    Redlock(RedlockConfig),
    Clocked(ClockedConfig),
    /// A family from the registry.
    Other(FamilyConfig),
}

macro_rules! system {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        impl System {
            /// The names in files of the library's protocols.
            pub const RELEASED_NAMES: &'static [&'static str] = &[$($name),+];

            /// The protocol with this name, with default settings.
            #[must_use]
            pub fn named(name: &str) -> Option<Self> {
                match name {
                    $($name => Some(netsplit_protocols::$module::node::$Config::default().into()),)+
                    _ => Family::named(name).map(|_| Self::Other(FamilyConfig { name: name.to_owned(), settings: Vec::new() })),
                }
            }

            /// The names of its rules that can be switched off.
            #[must_use]
            pub fn rules(&self) -> Vec<&'static str> {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::RULES.iter().map(|rule| rule.key).collect(),)+
                    Self::Other(it) => it.table().rules(),
                }
            }

            /// Its name as used within a sentence.
            #[must_use]
            pub fn title(&self) -> &'static str {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::NAME,)+
                    Self::Other(it) => it.table().constants().title,
                }
            }

            /// The worst that can happen if one of its rules is switched off.
            #[must_use]
            pub fn cost(&self, rule: &str) -> Consequence {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::cost(rule),)+
                    Self::Other(it) => it.table().cost(rule),
                }
            }

            /// Switches a rule off. Returns false if there is no rule with this name.
            pub fn switch_off(&mut self, rule: &str) -> bool {
                match self {
                    $(Self::$Family(settings) => {
                        let mut config = netsplit_protocols::$module::node::$Config::from(settings.clone());
                        let is_known = switch_off(&mut config, rule);
                        *settings = config.into();
                        is_known
                    })+
                    Self::Other(it) => it.table().switch_off(it, rule),
                }
            }

            /// Its name in files.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self {
                    $(Self::$Family(_) => $name,)+
                    Self::Other(it) => it.family().map_or("unknown", |family| family.name),
                }
            }

            /// The names of the rules that are switched off. Every display of such a run must mention them.
            #[must_use]
            pub fn switched_off(&self) -> Vec<&'static str> {
                match self {
                    $(Self::$Family(config) => switched_off(&netsplit_protocols::$module::node::$Config::from(config.clone())),)+
                    Self::Other(it) => it.table().switched_off(it),
                }
            }

            /// The roles that its nodes can have.
            #[must_use]
            pub fn roles(&self) -> &'static [Role] {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::ROLES,)+
                    Self::Other(it) => it.table().constants().roles,
                }
            }

            /// Whether clients may have sessions, in which a repeated request is recognised.
            #[must_use]
            pub fn has_sessions(&self) -> bool {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::HAS_SESSIONS,)+
                    Self::Other(it) => it.table().constants().has_sessions,
                }
            }

            /// Whether a single read may ask for more or less consistency than the settings do.
            #[must_use]
            pub fn has_levels(&self) -> bool {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::HAS_LEVELS,)+
                    Self::Other(it) => it.table().constants().has_levels,
                }
            }

            /// Whether nodes can join and leave during a run.
            #[must_use]
            pub fn changes_members(&self) -> bool {
                match self {
                    $(Self::$Family(_) => netsplit_protocols::$module::node::$Config::CHANGES_MEMBERS,)+
                    Self::Other(it) => it.table().constants().changes_members,
                }
            }

            /// Whether a key holds a text that users edit directly at the replicas. Clients can then read values that
            /// no client wrote.
            #[must_use]
            pub fn has_text_at(&self, key: &Key) -> bool {
                match self {
                    $(Self::$Family(config) => config.has_text_at(key),)+
                    Self::Other(it) => it.table().has_text_at(it, key),
                }
            }

            /// The parameters of its lock service, if it has one.
            #[must_use]
            pub fn locks(&self) -> Option<LockPolicy> {
                match self {
                    $(Self::$Family(config) => <netsplit_protocols::$module::node::$Config as Settings>::locks(config),)+
                    Self::Other(it) => it.table().locks(it),
                }
            }

            /// Whether a majority elects its leaders, and commits what it stores.
            #[must_use]
            pub fn has_elections(&self) -> bool {
                match self {
                    $(Self::$Family(config) => config.has_elections(),)+
                    Self::Other(it) => it.table().has_elections(it),
                }
            }

            /// The PACELC class of a cluster with this many nodes. `None` for a single node, which has no replicas that
            /// could diverge, and if a rule is switched off.
            #[must_use]
            pub fn class(&self, nodes: u8) -> Option<Class> {
                match self {
                    _ if nodes < 2 => None,
                    $(Self::$Family(config) => netsplit_protocols::$module::node::$Config::from(config.clone()).class(nodes),)+
                    Self::Other(it) => it.table().class(it, nodes),
                }
            }

            /// What it can do, for code that works with any family.
            #[must_use]
            pub fn capabilities(&self) -> &dyn Capabilities {
                match self {
                    $(Self::$Family(settings) => settings,)+
                    Self::Other(it) => it,
                }
            }

            /// The settings that make no sense or would make a run stall: the key, and the problem.
            #[must_use]
            pub fn problems(&self, nodes: u8) -> Vec<(&'static str, &'static str)> {
                match self {
                    $(Self::$Family(config) => netsplit_protocols::$module::node::$Config::from(config.clone()).problems(nodes),)+
                    Self::Other(it) => it.table().problems(it, nodes),
                }
            }
        }

        $(impl Configures for netsplit_protocols::$module::node::$Config {
            fn of(system: &System) -> Option<Self> {
                if let System::$Family(settings) = system { Some(settings.clone().into()) } else { None }
            }
        }

        impl From<netsplit_protocols::$module::node::$Config> for System {
            fn from(config: netsplit_protocols::$module::node::$Config) -> Self {
                Self::$Family(config.into())
            }
        })+
    };
}

families!(system);

/// A protocol's configuration, as its nodes and its table of settings need it: with the options inside.
pub trait Configures: Settings + Into<System> {
    /// A copy of the configuration of `system`, if that runs this protocol. `into` makes a system of it again.
    fn of(system: &System) -> Option<Self>;
}

/// Disables the safety rule with this name in a protocol's configuration. Returns false if there is no such rule.
pub(super) fn switch_off<C: Settings>(config: &mut C, rule: &str) -> bool {
    let Some(Setting { value: SettingType::Switch(field), .. }) = C::RULES.iter().find(|it| it.key == rule) else {
        return false;
    };
    (field.set)(config, true);
    true
}

/// The names of the safety rules that are disabled in a protocol's configuration.
pub(super) fn switched_off<C: Settings>(config: &C) -> Vec<&'static str> {
    let is_off = |rule: &&Setting<C>| matches!(rule.value, SettingType::Switch(Field { get, .. }) if get(config));
    C::RULES.iter().filter(is_off).map(|rule| rule.key).collect()
}

impl System {
    /// The names of all protocols in files.
    #[must_use]
    pub fn names() -> Vec<&'static str> {
        Self::RELEASED_NAMES.iter().copied().chain(Family::installed().iter().map(|family| family.name)).collect()
    }

    /// Its family, if that is an installed one from the registry.
    #[must_use]
    pub fn family(&self) -> Option<&'static Family> {
        if let Self::Other(config) = self { config.family() } else { None }
    }

    /// Whether it is plain consensus: an elected leader commits each write once a majority has stored it.
    #[must_use]
    pub fn is_consensus(&self) -> bool {
        matches!(self, Self::Raft(_))
            || self.capabilities().replicated_log().is_some_and(|log| log.election != Election::Appointment)
    }

    /// The nodes to which clients can send writes, in a cluster of this size.
    #[must_use]
    pub fn contact_nodes(&self, nodes: u8) -> NodeSet {
        match (self, self.family()) {
            (Self::Other(config), Some(family)) => (family.contact_nodes)(config, NodeSet::first(nodes)),
            _ => NodeSet::first(nodes),
        }
    }

    /// The label that a family from the registry gives one of its rules.
    #[must_use]
    pub fn rule_label(&self, rule: &str) -> Option<&'static str> {
        self.family()?.settings.rule_label(rule)
    }

    /// The invariants that are checked in its runs.
    #[must_use]
    pub fn invariants(&self) -> Vec<InvariantInfo> {
        let released = Invariant::ALL.into_iter().filter(|it| self.has_invariant(*it)).map(Into::into);
        released.chain(self.family().into_iter().flat_map(|family| family.invariants).copied()).collect()
    }

    /// The names and meanings of the numbers that claims about its runs can measure.
    #[must_use]
    pub fn measures(&self) -> &'static [(&'static str, &'static str)] {
        self.family().map_or(&[], |family| family.measures)
    }

    /// The predictions about those measures that a walkthrough can ask.
    #[must_use]
    pub fn questions(&self) -> &'static [super::MeasureQuestion] {
        self.family().map_or(&[], |family| family.questions)
    }

    /// Whether it has leaders and terms, so that claims can be about them.
    #[must_use]
    pub fn has_leaders(&self) -> bool {
        self.roles().contains(&Role::Leader)
    }

    /// Whether an invariant applies to this system.
    #[must_use]
    pub fn has_invariant(&self, invariant: Invariant) -> bool {
        invariant.system() == self.name() || invariant.system() == "locks" && self.locks().is_some()
    }

    /// Raft's settings, if Raft runs.
    #[must_use]
    pub fn as_raft(&self) -> Option<&RaftSettings> {
        if let Self::Raft(settings) = self { Some(settings) } else { None }
    }

    /// Raft's settings, if Raft runs, mutable.
    #[must_use]
    pub fn as_raft_mut(&mut self) -> Option<&mut RaftSettings> {
        if let Self::Raft(settings) = self { Some(settings) } else { None }
    }
}
