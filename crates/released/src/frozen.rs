//! How a released type is converted to the engine's and back, and the macros that declare one.

use std::sync::Arc;

use netsplit_protocols::{backup, clocked, leaderless, raft, redlock};
use netsplit_session::{lesson, session};
use netsplit_sim::{base, protocol, sim};

/// What is wrong with a file or a compiled value that no released type can hold.
pub(crate) const TOO_NEW: &str =
    "this uses a feature that the library doesn't have: use the command line or the page for it";

/// A released type, and its counterpart in the engine.
pub trait Frozen: Sized {
    type Engine: PartialEq;

    /// The engine's value. Fields that came after the release have their defaults.
    fn up(&self) -> Self::Engine;

    /// The released fields of the engine's value, without the later ones. `None` if it holds a later variant.
    fn released_fields(engine: &Self::Engine) -> Option<Self>;

    /// The released value. `None` if that would lose anything.
    fn down(engine: &Self::Engine) -> Option<Self> {
        Self::released_fields(engine).filter(|released| released.up() == *engine)
    }
}

/// Converts a result that the engine has derived from released values alone.
///
/// # Panics
/// When the engine has added something that wasn't asked for. The tests of this crate look for that.
pub fn back<T: Frozen>(engine: T::Engine) -> T {
    T::down(&engine).expect("released input gives released output")
}

pub(crate) fn up_all<T: Frozen>(all: &[T]) -> Vec<T::Engine> {
    all.iter().map(T::up).collect()
}

/// Declares a released struct or enum, after the path of the engine's. The engine's struct must implement `Default`, which fills
/// its later fields. A tuple variant names its field. With `serde` or `error`, those traits go through the engine's type.
macro_rules! frozen {
    (@serde $T:ident $(, $reduce:expr)?) => {
        impl serde::Serialize for $T {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                $crate::Frozen::up(self).serialize(serializer)
            }
        }

        impl<'de> serde::Deserialize<'de> for $T {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let engine = serde::Deserialize::deserialize(deserializer)?;
                $(let engine = { let mut engine = engine; $reduce(&mut engine); engine };)?
                $crate::Frozen::down(&engine).ok_or_else(|| serde::de::Error::custom($crate::frozen::TOO_NEW))
            }
        }
    };
    (@error $T:ident) => {
        impl std::fmt::Display for $T {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                std::fmt::Display::fmt(&$crate::Frozen::up(self), f)
            }
        }

        impl std::error::Error for $T {}
    };
    (
        $Engine:path $(, $also:ident)?;
        $(#[$about:meta])* pub struct $T:ident { $($(#[$doc:meta])* pub $field:ident: $Field:ty,)* }
    ) => {
        $(#[$about])* pub struct $T { $($(#[$doc])* pub $field: $Field,)* }

        impl $crate::Frozen for $T {
            type Engine = $Engine;

            #[allow(clippy::needless_update, reason = "the engine's type may have no later fields yet")]
            fn up(&self) -> $Engine {
                Self::Engine { $($field: $crate::Frozen::up(&self.$field),)* ..Default::default() }
            }

            fn released_fields(engine: &$Engine) -> Option<Self> {
                Some(Self { $($field: $crate::Frozen::released_fields(&engine.$field)?,)* })
            }
        }

        $(frozen!(@$also $T);)?
    };
    (
        $Engine:path $(, $also:ident)?;
        $(#[$about:meta])* pub enum $T:ident {$(
            $(#[$doc:meta])* $Variant:ident
            $(($only:ident: $Only:ty))?
            $({ $($(#[$field_doc:meta])* $field:ident: $Field:ty),* $(,)? })?,
        )*}
    ) => {
        $(#[$about])* pub enum $T { $($(#[$doc])* $Variant $(($Only))? $({ $($(#[$field_doc])* $field: $Field),* })?,)* }

        impl $crate::Frozen for $T {
            type Engine = $Engine;

            fn up(&self) -> $Engine {
                type Engine = $Engine;
                match self {$(
                    Self::$Variant $(($only))? $({ $($field),* })? => {
                        Engine::$Variant $(($crate::Frozen::up($only)))? $({ $($field: $crate::Frozen::up($field)),* })?
                    }
                )*}
            }

            #[allow(unreachable_patterns, reason = "the engine's type may have no later variants yet")]
            fn released_fields(engine: &$Engine) -> Option<Self> {
                type Engine = $Engine;
                match engine {
                    $(Engine::$Variant $(($only))? $({ $($field),* })? => Some(
                        Self::$Variant
                        $(($crate::Frozen::released_fields($only)?))?
                        $({ $($field: $crate::Frozen::released_fields($field)?),* })?
                    ),)*
                    _ => None,
                }
            }
        }

        $(frozen!(@$also $T);)?
    };
}

/// Like `frozen!`, for an enum of keywords that the engine declares with `words!`.
macro_rules! frozen_words {
    ($Engine:path; $(#[$about:meta])* pub enum $T:ident { $($(#[$doc:meta])* $Variant:ident,)* }) => {
        frozen! {
            $Engine, serde;
            $(#[$about])*
            #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
            pub enum $T { $($(#[$doc])* $Variant,)* }
        }

        impl $T {
            /// All variants in order, each with its keyword and its description.
            pub const ALL: [(&str, Self, &str); [$(Self::$Variant),*].len()] =
                [$((Self::$Variant.word(), Self::$Variant, Self::$Variant.meaning())),*];

            /// The variant's keyword in files.
            #[must_use]
            pub const fn word(self) -> &'static str {
                self.engine().word()
            }

            /// A sentence that describes the variant.
            #[must_use]
            pub const fn meaning(self) -> &'static str {
                self.engine().meaning()
            }

            /// `up`, for constant functions, which can't call a trait.
            const fn engine(self) -> $Engine {
                match self {
                    $(Self::$Variant => <$Engine>::$Variant,)*
                }
            }
        }
    };
}

/// Types that the library and the engine share, because they don't grow.
macro_rules! shared {
    ($($T:ty),+ $(,)?) => {$(
        impl Frozen for $T {
            type Engine = Self;

            fn up(&self) -> Self {
                Clone::clone(self)
            }

            fn released_fields(engine: &Self) -> Option<Self> {
                Some(Clone::clone(engine))
            }
        }
    )+};
}

shared! {
    bool, u8, u32, u64, usize, String, [String; 2], &'static str,
    base::ClientId, base::Endpoint, base::Moment, base::NodeId, base::SimDuration, base::SimTime,
    protocol::Class, protocol::Key, protocol::Role, protocol::Value,
    sim::CommandError, sim::DropReason, sim::LinkSpec, sim::NetworkConfig, sim::Workload, sim::WorldConfig,
    sim::fault_plan::FaultPlan,
    netsplit_check::Consistency, netsplit_check::Invariant,
    clocked::node::ClockedConfig, leaderless::node::LeaderlessConfig, redlock::node::RedlockConfig,
    lesson::Citation, lesson::ClaimedOutcome, lesson::Comparison, lesson::GlossaryEntry, lesson::Origin,
    lesson::PartitionBehaviour, lesson::ProcessState, lesson::PublishedClass, lesson::Remedy,
    lesson::text::Block, lesson::text::TextSpan,
    session::BranchId, session::homework::GoalGrade,
    (base::SimTime, sim::Command), (base::ClientId, sim::Workload), (protocol::Key, protocol::Value), (protocol::Key, String),
    (String, session::homework::GoalGrade),
}

/// The engine's lists of interventions hold actions.
impl Frozen for sim::Command {
    type Engine = sim::Action;

    fn up(&self) -> sim::Action {
        self.into()
    }

    fn released_fields(engine: &sim::Action) -> Option<Self> {
        engine.command().cloned()
    }
}

/// A released configuration carries its options in `break_it`. The engine keeps them beside it.
macro_rules! with_options {
    ($($Config:ty => $Settings:ty),+) => {$(
        impl Frozen for $Config {
            type Engine = $Settings;

            fn up(&self) -> $Settings {
                self.clone().into()
            }

            fn released_fields(engine: &$Settings) -> Option<Self> {
                Some(engine.clone().into())
            }
        }
    )+};
}

with_options!(raft::node::RaftConfig => lesson::RaftSettings, backup::node::BackupConfig => lesson::BackupSettings);

impl<T: Frozen> Frozen for Vec<T> {
    type Engine = Vec<T::Engine>;

    fn up(&self) -> Self::Engine {
        up_all(self)
    }

    fn released_fields(engine: &Self::Engine) -> Option<Self> {
        engine.iter().map(T::released_fields).collect()
    }
}

impl<T: Frozen> Frozen for Option<T> {
    type Engine = Option<T::Engine>;

    fn up(&self) -> Self::Engine {
        self.as_ref().map(T::up)
    }

    fn released_fields(engine: &Self::Engine) -> Option<Self> {
        engine.as_ref().map_or(Some(None), |it| T::released_fields(it).map(Some))
    }
}

impl<T: Frozen> Frozen for Box<T> {
    type Engine = Box<T::Engine>;

    fn up(&self) -> Self::Engine {
        Box::new(T::up(self))
    }

    fn released_fields(engine: &Self::Engine) -> Option<Self> {
        T::released_fields(engine).map(Box::new)
    }
}

impl<T: Frozen> Frozen for Arc<T> {
    type Engine = Arc<T::Engine>;

    fn up(&self) -> Self::Engine {
        Arc::new(T::up(self))
    }

    fn released_fields(engine: &Self::Engine) -> Option<Self> {
        T::released_fields(engine).map(Arc::new)
    }
}

/// The pairs that are converted. There is no rule for all pairs, because a scenario's timed commands stay commands.
macro_rules! pairs {
    ($(($A:ty, $B:ty)),+) => {$(
        impl Frozen for ($A, $B) {
            type Engine = (<$A as Frozen>::Engine, <$B as Frozen>::Engine);

            fn up(&self) -> Self::Engine {
                (self.0.up(), self.1.up())
            }

            fn released_fields((a, b): &Self::Engine) -> Option<Self> {
                Some((<$A>::released_fields(a)?, <$B>::released_fields(b)?))
            }
        }
    )+};
}

pairs!((base::Moment, sim::Command), (crate::lesson::WaitUntil, crate::session::walk::EntryPoint));

#[cfg(test)]
#[expect(unreachable_pub, reason = "the macros declare public types")]
mod tests {
    use super::Frozen;

    /// An engine that has grown since the release.
    mod engine {
        #[derive(Debug, Default, PartialEq, serde::Serialize, serde::Deserialize)]
        pub struct Settings {
            pub protocols: Vec<Protocol>,
            pub later: bool,
        }

        #[derive(Debug, PartialEq, serde::Serialize, serde::Deserialize)]
        pub enum Protocol {
            Raft(u8),
            Paxos,
        }
    }

    frozen! {
        engine::Settings, serde;
        #[derive(Debug, PartialEq)]
        pub struct Settings {
            pub protocols: Vec<Protocol>,
        }
    }

    frozen! {
        engine::Protocol;
        #[derive(Debug, PartialEq)]
        pub enum Protocol {
            Raft(nodes: u8),
        }
    }

    #[test]
    fn a_later_field_gets_its_default() {
        let released = Settings { protocols: vec![Protocol::Raft(3)] };
        assert_eq!(released.up(), engine::Settings { protocols: vec![engine::Protocol::Raft(3)], later: false });
        assert_eq!(Settings::down(&released.up()), Some(released));
    }

    #[test]
    fn a_later_field_or_variant_is_never_dropped_silently() {
        assert_eq!(Settings::down(&engine::Settings { protocols: vec![], later: true }), None);
        assert_eq!(Settings::down(&engine::Settings { protocols: vec![engine::Protocol::Paxos], later: false }), None);
        let error = serde_json::from_str::<Settings>(r#"{"protocols": ["Paxos"], "later": false}"#);
        assert!(error.expect_err("Paxos came later").to_string().starts_with(super::TOO_NEW));
    }
}
