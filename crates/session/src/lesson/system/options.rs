//! The settings of the families that have gained options since their configuration was released.
//!
//! A node gets only its configuration, so the options travel to it in a private part of `break_it`. Everywhere else they are kept
//! beside it, where resetting `break_it` can't touch them. Raft's options include its later rules, the `Bug`s.

use std::ops::{Deref, DerefMut};

use netsplit_protocols::backup::node::{BackupConfig, BackupOptions};
use netsplit_protocols::raft::node::{Breaks, Bug, RaftConfig, RaftOptions};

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

impl RaftSettings {
    /// Switches every rule back on, including those that are kept in the options.
    pub fn restore_rules(&mut self) {
        self.break_it = Breaks::NONE;
        for bug in Bug::ALL {
            self.options.set_bug(bug, false);
        }
    }
}

settings! {
    /// All settings of a primary/backup cluster.
    BackupSettings(BackupConfig, BackupOptions)
}

#[cfg(test)]
mod tests {
    use netsplit_protocols::backup::node::Terminology;
    use netsplit_protocols::raft::node::Break;

    use super::*;
    use crate::lesson::{Configures, System, packed};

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

    fn with_bug(bug: Bug) -> System {
        let mut system = System::from(RaftConfig::default());
        assert!(system.switch_off(bug.name()));
        system
    }

    #[test]
    fn a_bug_counts_as_a_rule_that_is_off_until_it_is_restored() {
        for bug in Bug::ALL {
            let mut system = with_bug(bug);
            assert_eq!((system.switched_off(), system.class(3)), (vec![bug.name()], None));
            system.as_raft_mut().expect("it is Raft").restore_rules();
            assert_eq!(system, RaftConfig::default().into());
        }
    }

    #[test]
    fn bugs_are_stored_by_name_in_json_and_by_position_in_links() {
        for (position, bug) in (0..).zip(Bug::ALL) {
            let system = with_bug(bug);
            let json = serde_json::to_value(&system).expect("it is plain data");
            assert_eq!(json["raft_with_options"][2]["bugs"], serde_json::json!([bug.name()]));
            assert_eq!(serde_json::from_value::<System>(json).expect("it can be read"), system);
            let bytes = packed::pack(&system);
            assert!(bytes.ends_with(&[1, position]), "{bytes:?}");
            assert_eq!(packed::unpack::<System>(&bytes).expect("it can be read"), system);
        }
    }
}
