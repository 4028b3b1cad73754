//! Ties a family's types to the engine and to each crate that has a part in it.

/// Defines `FAMILY` from a family's name, its node and its configuration. The name is used in files and links, and is also the id
/// of its main scenario. A family that implements `Answers` itself adds `answers` as a last argument, and one that also
/// implements `FileConfigurable` adds `answers, tables`.
#[macro_export]
macro_rules! family {
    ($name:literal, $Node:ty, $Config:ty) => {
        $crate::family!($name, $Node, $Config, answers);

        #[cfg(feature = "files")]
        impl $crate::Answers for $Node {}
    };
    ($name:literal, $Node:ty, $Config:ty, answers) => {
        $crate::family!($name, $Node, $Config, answers, tables);

        #[cfg(feature = "files")]
        impl ::netsplit_format::system::FileConfigurable for $Config {}
    };
    ($name:literal, $Node:ty, $Config:ty, answers, tables) => {
        /// This family, for the registry.
        pub static FAMILY: ::netsplit_session::lesson::Family = ::netsplit_session::lesson::Family::of::<$Node>(
            $name,
            &[
                &::netsplit_view::family::ViewPart::of::<$Node>(),
                &::netsplit_guide::settings::SettingsPart::of::<$Config>(),
                // The page runs no swarms and reads no source files.
                #[cfg(feature = "files")]
                &::netsplit_swarm::SwarmPart::of::<$Config>(),
                #[cfg(feature = "files")]
                &::netsplit_format::format_part!($name, $Config),
                #[cfg(feature = "files")]
                &$crate::AnswerPart::of::<$Node>(),
            ],
        );

        impl ::netsplit_session::lesson::Configures for $Config {
            fn of(system: &::netsplit_session::lesson::System) -> Option<Self> {
                match system {
                    ::netsplit_session::lesson::System::Other(config) if config.name == $name => Some(config.typed()),
                    _ => None,
                }
            }
        }

        impl From<$Config> for ::netsplit_session::lesson::System {
            fn from(config: $Config) -> Self {
                Self::Other(::netsplit_session::lesson::FamilyConfig::new($name, &config))
            }
        }

        impl ::netsplit_guide::settings::ProtocolSettings for $Config {}
    };
}
