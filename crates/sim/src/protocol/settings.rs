//! What a setting is. Each setting of a protocol is described once, in a table next to its configuration. Scenario
//! files with their schema and documentation, the page, and the comparison of two runs read that table.

use std::fmt::Debug;

use super::{Class, Key, LockPolicy, Role};
use crate::base::{SimDuration, TimeSpan};

#[doc(hidden)]
pub use crate::compat::protocol_settings::*;

/// The configuration of a protocol, with the tables that describe it.
pub trait Settings: Clone + Debug + Default + PartialEq + 'static {
    /// The protocol's name within a sentence.
    const NAME: &'static str;
    /// What the protocol is, in a sentence for the documentation.
    const ABOUT: &'static str;
    /// All settings, grouped into sections.
    const SECTIONS: &'static [Section<Self>];
    /// The safety rules that users can disable to see what breaks, each as a switch that is on while the rule is off.
    const RULES: &'static [Setting<Self>];
    /// The roles that its nodes can have.
    const ROLES: &'static [Role];
    /// Whether clients can have sessions, in which a retried request is recognized as a duplicate.
    const HAS_SESSIONS: bool = false;

    /// The settings that only have an effect together with others.
    #[doc(hidden)]
    const NEEDS: &'static [Need<Self>] = &[];

    /// Whether a read can choose its own consistency level instead of the configured one.
    const HAS_LEVELS: bool = false;

    /// Whether nodes can be added and removed during a run.
    const CHANGES_MEMBERS: bool = false;

    /// Values that would make a run stall or make no sense: the key of the setting, and what is wrong with it.
    fn problems(&self, nodes: u8) -> Vec<(&'static str, &'static str)>;

    /// The worst possible consequence of disabling the safety rule with this name.
    fn cost(rule: &str) -> Consequence;

    /// Whether its nodes elect leaders.
    fn has_elections(&self) -> bool {
        Self::ROLES.contains(&Role::Candidate)
    }

    /// The PACELC class of a cluster with this many nodes (at least two). `None` if a rule is switched off, since
    /// nothing is guaranteed then.
    fn class(&self, nodes: u8) -> Option<Class>;

    /// A setting of the type [`SettingType::Table`] as a list of numbers, which is how a registered family stores it.
    #[doc(hidden)]
    fn list(&self, _key: &str) -> Vec<u64> {
        Vec::new()
    }

    /// Sets such a setting. Returns false if it can't have this value.
    #[doc(hidden)]
    fn set_list(&mut self, _key: &str, _: &[u64]) -> bool {
        false
    }

    /// The lock policy, if the protocol provides locks.
    fn locks(&self) -> Option<LockPolicy> {
        None
    }

    /// Whether a key holds a collaborative text: reads of it return values that no client has written.
    fn has_text_at(&self, _: &Key) -> bool {
        false
    }
}

/// What can go wrong for a cluster's users if a safety rule is switched off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Consequence {
    /// Acknowledged writes are lost.
    Writes,
    /// A request is applied twice.
    Twice,
    /// Reads return stale values.
    Reads,
    /// Leaders are kept or deposed when they should not be.
    Calm,
    /// Deleted data comes back.
    Deletions,
    /// Replicas never converge.
    Apart,
    /// Two clients hold the same lock at once.
    Locks,
}

impl Consequence {
    /// What such a cluster may do, as part of a sentence: "lose writes that it acknowledged".
    #[must_use]
    pub fn phrase(self) -> &'static str {
        match self {
            Self::Writes => "lose writes that it acknowledged",
            Self::Twice => "apply one request twice",
            Self::Reads => "return stale reads",
            Self::Calm => "keep or depose the wrong leaders",
            Self::Deletions => "bring back deleted data",
            Self::Apart => "leave its replicas diverged",
            Self::Locks => "let two clients work under one lock",
        }
    }
}

/// What some settings need in order to have any effect.
#[doc(hidden)]
#[derive(Debug)]
pub struct Need<C: 'static> {
    /// The settings' names in files.
    pub keys: &'static [&'static str],
    /// What they need, to follow "it needs".
    pub what: &'static str,
    pub is_met: fn(&C) -> bool,
}

impl<C> Need<C> {
    /// What the setting `key` needs, if it has no effect in any of the configurations in which it is changed.
    pub fn unmet<'c>(needs: &[Self], key: &str, changed_in: impl Iterator<Item = &'c C>) -> Option<&'static str> {
        let unmet = |config: &C| needs.iter().find(|need| need.keys.contains(&key) && !(need.is_met)(config));
        changed_in.map(|config| Some(unmet(config)?.what)).reduce(|first, other| other.and(first))?
    }
}

/// A named group of a protocol's settings, such as "Elections".
#[derive(Debug)]
pub struct Section<C: 'static> {
    pub name: &'static str,
    pub settings: &'static [Setting<C>],
}

/// The description of one setting: its names, its explanation and its type.
#[derive(Debug)]
pub struct Setting<C: 'static> {
    /// The name in files; empty for a setting that only the page has.
    pub key: &'static str,
    /// The name on the page; empty for a setting that only files have.
    pub name: &'static str,
    /// The text on the page, with `{}` where the value and its unit are entered (twice for a span). For a switch, it
    /// describes what holds while the switch is on.
    pub phrase: &'static str,
    /// A sentence that explains the setting.
    pub sentence: &'static str,
    pub value: SettingType<C>,
}

/// The type of a setting with its limits, and access to its field.
#[derive(Debug)]
pub enum SettingType<C: 'static> {
    /// On or off.
    Switch(Field<C, bool>),
    /// A number; `None` while the setting is not in use.
    Number(NumberLimits, Field<C, Option<u64>>),
    /// A range of durations.
    Span(NumberLimits, Field<C, TimeSpan>),
    /// One of several options, stored as its index.
    Choice(&'static [ChoiceOption], Field<C, usize>),
    /// A table or a list, which files write in a format of its own.
    Table,
}

/// One option of a setting that offers a fixed choice: its keyword, label and explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChoiceOption {
    /// The option's keyword in files.
    pub key: &'static str,
    /// The option's label on the page.
    pub name: &'static str,
    /// A sentence that explains the option.
    pub sentence: &'static str,
}

/// The unit and the limits of a numeric setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NumberLimits {
    pub unit: Unit,
    pub min: u64,
    pub max: u64,
}

/// The unit of a number, and how users enter it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A count of things, with a noun for them, which may be empty.
    Count(&'static str),
    /// Microseconds, entered as milliseconds.
    Milliseconds,
    /// Microseconds, entered as seconds.
    Seconds,
    /// Parts per million, entered as per cent.
    PerCent,
}

impl NumberLimits {
    /// The limits of a setting for a recurring timer: 1 ms to an hour. A shorter one would flood the run with events.
    pub const TIMER: Self = Self { unit: Unit::Milliseconds, min: 1_000, max: SimDuration::from_secs(3_600).0 };
    /// How long something is retained. The limit is ten years, since real systems keep tombstones for days, however
    /// short a run is.
    pub const RETENTION: Self = Self { unit: Unit::Seconds, min: 0, max: SimDuration::from_secs(10 * 365 * 86_400).0 };

    /// The limits of a setting that counts something. `of` is the noun shown with the number, such as "entries".
    #[must_use]
    pub const fn count(min: u64, max: u64, of: &'static str) -> Self {
        Self { unit: Unit::Count(of), min, max }
    }

    /// The limits of a setting that is entered in per cent, from 0 to `max_ppm` parts per million.
    #[must_use]
    pub const fn fraction(max_ppm: u64) -> Self {
        Self { unit: Unit::PerCent, min: 0, max: max_ppm }
    }
}

/// A getter and a setter for one field of a configuration.
#[derive(Debug)]
pub struct Field<C: 'static, T: 'static> {
    pub get: fn(&C) -> T,
    pub set: fn(&mut C, T),
}

impl<C, T> Clone for Field<C, T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<C, T> Copy for Field<C, T> {}

/// Builds the accessors of a field that needs no conversion.
#[doc(hidden)]
#[macro_export]
macro_rules! field {
    ($($name:ident).+) => {
        $crate::protocol::settings::Field { get: |it| it.$($name).+, set: |it, value| it.$($name).+ = value }
    };
}

/// Builds the accessors of an integer field.
#[doc(hidden)]
#[macro_export]
macro_rules! number {
    ($name:ident) => {
        $crate::protocol::settings::Field {
            get: |it| Some(u64::from(it.$name)),
            set: |it, number| it.$name = number.map_or(it.$name, |number| number as _),
        }
    };
}

/// Builds the accessors of a duration field.
#[doc(hidden)]
#[macro_export]
macro_rules! length {
    ($name:ident) => {
        $crate::protocol::settings::Field {
            get: |it| Some(it.$name.0),
            set: |it, length| it.$name = length.map_or(it.$name, $crate::base::SimDuration),
        }
    };
}

/// Builds the accessors of an optional duration field.
#[doc(hidden)]
#[macro_export]
macro_rules! maybe_length {
    ($name:ident) => {
        $crate::protocol::settings::Field {
            get: |it| it.$name.map(|length| length.0),
            set: |it, length| it.$name = length.map($crate::base::SimDuration),
        }
    };
}

/// Builds the accessors of an enum field. The variants are listed in the order of the setting's options.
#[doc(hidden)]
#[macro_export]
macro_rules! chosen {
    ($name:ident: $enum:ident [$($variant:ident),+]) => {
        $crate::protocol::settings::Field {
            get: |it| [$($enum::$variant),+].iter().position(|other| *other == it.$name).unwrap_or_default(),
            set: |it, at| it.$name = [$($enum::$variant),+][at],
        }
    };
}
