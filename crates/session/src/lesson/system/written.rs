//! How a system is stored in links and compiled files.

use netsplit_protocols::backup::node::{BackupConfig, BackupOptions};
use netsplit_protocols::clocked::node::ClockedConfig;
use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_protocols::raft::node::{AppFeatures, RaftConfig, RaftOptions};
use netsplit_protocols::redlock::node::RedlockConfig;
use serde::{Deserialize, Serialize};

use super::{BackupSettings, FamilyConfig, RaftSettings, System};

/// The serialized form of a system, in links and compiled scenarios. Settings that predate extensible structs have
/// variants of their own, which must stay readable and writable forever. Variants are encoded by index, so they are
/// written out instead of following the list of families. Add new ones at the end.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Written {
    Raft(RaftConfig),
    Leaderless(LeaderlessConfig),
    RaftWithApps(RaftConfig, AppFeatures),
    LeaderlessCausal(LeaderlessConfig),
    Backup(BackupConfig),
    Redlock(RedlockConfig),
    Clocked(ClockedConfig),
    RaftWithOptions(RaftConfig, Option<AppFeatures>, RaftOptions),
    BackupWithOptions(BackupConfig, BackupOptions),
    Other(FamilyConfig),
}

impl From<Written> for System {
    fn from(written: Written) -> Self {
        match written {
            Written::Raft(config) => config.into(),
            Written::Leaderless(config) => config.into(),
            Written::RaftWithApps(config, apps) => RaftConfig { apps: Some(apps), ..config }.into(),
            Written::LeaderlessCausal(config) => LeaderlessConfig { causal: true, ..config }.into(),
            Written::Other(config) => Self::Other(config),
            Written::Backup(config) => config.into(),
            Written::Redlock(config) => config.into(),
            Written::Clocked(config) => config.into(),
            Written::RaftWithOptions(config, apps, options) => {
                Self::Raft(RaftSettings { config: RaftConfig { apps, ..config }, options })
            }
            Written::BackupWithOptions(config, options) => Self::Backup(BackupSettings { config, options }),
        }
    }
}

impl From<System> for Written {
    fn from(system: System) -> Self {
        match system {
            System::Raft(RaftSettings { mut config, options }) => match config.apps.take() {
                apps if options != RaftOptions::default() => Self::RaftWithOptions(config, apps, options),
                None => Self::Raft(config),
                Some(apps) => Self::RaftWithApps(config, apps),
            },
            System::Leaderless(config) if config.causal => Self::LeaderlessCausal(config),
            System::Leaderless(config) => Self::Leaderless(config),
            System::Backup(BackupSettings { config, options }) if options != BackupOptions::default() => {
                Self::BackupWithOptions(config, options)
            }
            System::Backup(settings) => Self::Backup(settings.config),
            System::Other(config) => Self::Other(config),
            System::Redlock(config) => Self::Redlock(config),
            System::Clocked(config) => Self::Clocked(config),
        }
    }
}
