//! The protocol of a scenario, with its settings.

use netsplit_check::Invariant;
use netsplit_protocols::backup::node::BackupConfig;
use netsplit_protocols::clocked::node::ClockedConfig;
use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_protocols::raft::node::RaftConfig;
use netsplit_protocols::redlock::node::RedlockConfig;
use netsplit_session as engine;
use netsplit_sim::protocol::settings::{Consequence, Settings};
use netsplit_sim::protocol::{Class, Key, LockPolicy, Role};

use crate::frozen::{Frozen, back};

frozen! {
    engine::lesson::System, serde;
    /// The protocol that runs, with its settings.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum System {
        /// `raft`.
        Raft(it: RaftConfig),
        /// `leaderless`.
        Leaderless(it: LeaderlessConfig),
        /// `backup`.
        Backup(it: BackupConfig),
        /// `redlock`.
        Redlock(it: RedlockConfig),
        /// `clocked`.
        Clocked(it: ClockedConfig),
    }
}

impl System {
    /// The names of all protocols in files.
    pub const NAMES: &'static [&'static str] = &["raft", "leaderless", "backup", "redlock", "clocked"];

    /// The protocol with this name, with default settings.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        System::down(&engine::lesson::System::named(name)?)
    }

    /// The names of its rules that can be switched off.
    #[must_use]
    pub fn rules(&self) -> Vec<&'static str> {
        self.up().rules()
    }

    /// Its name as used within a sentence.
    #[must_use]
    pub fn title(&self) -> &'static str {
        self.up().title()
    }

    /// The worst that can happen if one of its rules is switched off.
    #[must_use]
    pub fn cost(&self, rule: &str) -> Consequence {
        self.up().cost(rule)
    }

    /// Switches a rule off. Returns false if there is no rule with this name.
    pub fn switch_off(&mut self, rule: &str) -> bool {
        let mut system = self.up();
        let is_known = system.switch_off(rule);
        *self = back(system);
        is_known
    }

    /// Its name in files.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.up().name()
    }

    /// The names of the rules that are switched off. Every display of such a run must mention them.
    #[must_use]
    pub fn switched_off(&self) -> Vec<&'static str> {
        self.up().switched_off()
    }

    /// The roles that its nodes can have.
    #[must_use]
    pub fn roles(&self) -> &'static [Role] {
        self.up().roles()
    }

    /// Whether clients may have sessions, in which a repeated request is recognised.
    #[must_use]
    pub fn has_sessions(&self) -> bool {
        self.up().has_sessions()
    }

    /// Whether a single read may ask for more or less consistency than the settings do.
    #[must_use]
    pub fn has_levels(&self) -> bool {
        self.up().has_levels()
    }

    /// Whether nodes can join and leave during a run.
    #[must_use]
    pub fn changes_members(&self) -> bool {
        self.up().changes_members()
    }

    /// Whether a key holds a text that users edit directly at the replicas. Clients can then read values that
    /// no client wrote.
    #[must_use]
    pub fn has_text_at(&self, key: &Key) -> bool {
        self.up().has_text_at(key)
    }

    /// The parameters of its lock service, if it has one.
    #[must_use]
    pub fn locks(&self) -> Option<LockPolicy> {
        self.up().locks()
    }

    /// Whether a majority elects its leaders, and commits what it stores.
    #[must_use]
    pub fn has_elections(&self) -> bool {
        self.up().has_elections()
    }

    /// The PACELC class of a cluster with this many nodes. `None` for a single node, which has no replicas that
    /// could diverge, and if a rule is switched off.
    #[must_use]
    pub fn class(&self, nodes: u8) -> Option<Class> {
        self.up().class(nodes)
    }

    /// The settings that make no sense or would make a run stall: the key, and the problem.
    #[must_use]
    pub fn problems(&self, nodes: u8) -> Vec<(&'static str, &'static str)> {
        self.up().problems(nodes)
    }

    /// Whether it has leaders and terms, so that claims can be about them.
    #[must_use]
    pub fn has_leaders(&self) -> bool {
        self.up().has_leaders()
    }

    /// Whether one primary takes all writes and the other nodes are its backups, with epochs in place of terms.
    #[must_use]
    pub fn has_primary(&self) -> bool {
        self.up().capabilities().has_primary()
    }

    /// Whether an invariant applies to this system.
    #[must_use]
    pub fn has_invariant(&self, invariant: Invariant) -> bool {
        self.up().has_invariant(invariant)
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

/// Implemented by each protocol's configuration type, to extract it from the `System` enum.
pub trait Configures: Settings {
    /// The configuration inside `system`, if that runs this protocol.
    fn of(system: &System) -> Option<&Self>;

    /// The configuration inside `system`, mutably, if that runs this protocol.
    fn of_mut(system: &mut System) -> Option<&mut Self>;
}

macro_rules! configures {
    ($($Family:ident($Config:ty)),+) => {$(
        impl Configures for $Config {
            fn of(system: &System) -> Option<&Self> {
                if let System::$Family(config) = system { Some(config) } else { None }
            }

            fn of_mut(system: &mut System) -> Option<&mut Self> {
                if let System::$Family(config) = system { Some(config) } else { None }
            }
        }
    )+};
}

configures!(
    Raft(RaftConfig),
    Leaderless(LeaderlessConfig),
    Backup(BackupConfig),
    Redlock(RedlockConfig),
    Clocked(ClockedConfig)
);
