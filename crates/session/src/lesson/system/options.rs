//! The settings of the families that have gained options since their configuration was released.
//!
//! A node gets only its configuration, so the options travel to it in a private part of `break_it`. Everywhere else they are kept
//! beside it, where resetting the broken rules can't touch them.

use std::ops::{Deref, DerefMut};

use netsplit_protocols::backup::node::{BackupConfig, BackupOptions};
use netsplit_protocols::raft::node::{RaftConfig, RaftOptions};

macro_rules! settings {
    ($(#[$about:meta])* $Settings:ident($Config:ty, $Options:ty)) => {
        $(#[$about])*
        #[derive(Clone, Debug, Default, PartialEq, Eq)]
        pub struct $Settings {
            /// The released settings, whose fields can also be used directly. It carries no options.
            pub config: $Config,
            pub options: $Options,
        }

        impl From<$Config> for $Settings {
            /// Takes the options out of a configuration.
            fn from(mut config: $Config) -> Self {
                let options = std::mem::take(config.options_mut());
                Self { config, options }
            }
        }

        impl From<$Settings> for $Config {
            /// The configuration that carries the options, as nodes and the tables of settings need it.
            fn from($Settings { mut config, options }: $Settings) -> Self {
                *config.options_mut() = options;
                config
            }
        }

        impl Deref for $Settings {
            type Target = $Config;

            fn deref(&self) -> &$Config {
                &self.config
            }
        }

        impl DerefMut for $Settings {
            fn deref_mut(&mut self) -> &mut $Config {
                &mut self.config
            }
        }
    };
}

settings! {
    /// All settings of a Raft cluster.
    RaftSettings(RaftConfig, RaftOptions)
}

settings! {
    /// All settings of a primary/backup cluster.
    BackupSettings(BackupConfig, BackupOptions)
}

#[cfg(test)]
mod tests {
    use netsplit_protocols::backup::node::Terminology;
    use netsplit_protocols::raft::node::{Break, Breaks};

    use super::*;
    use crate::lesson::{Configures, System};

    #[test]
    fn resetting_the_broken_rules_keeps_the_options() {
        let mut config = RaftConfig { break_it: Break::NoSessions.into(), ..RaftConfig::default() };
        config.options_mut().waits_for_leader = true;
        let mut system = System::from(config);
        system.as_raft_mut().expect("it is Raft").break_it = Breaks::NONE;
        assert!(system.switched_off().is_empty());
        assert!(RaftConfig::of(&system).expect("it is Raft").options().waits_for_leader);

        let mut config = BackupConfig::default();
        config.options_mut().terminology = Terminology::Kafka;
        let mut settings = BackupSettings::from(config.clone());
        settings.break_it = Default::default();
        assert_eq!(BackupConfig::from(settings), config);
    }
}
