//! Bugs that Raft's implementers often write, as further rules that can be switched off. The released `Break` can't grow,
//! so a set of these is kept in `RaftOptions`. Files, the page and the command line list them after the other rules.

use netsplit_sim::protocol::settings::{Consequence, Field, Setting, SettingType};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::RaftConfig;

/// A rule that can be switched off, named after what then goes wrong. Links store it by position, so add new ones at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Bug {
    CommitUncheckedEntries,
    TruncateOnEveryAppend,
    RefusedVoteResetsTimer,
    GrantedVoteKeepsTimer,
}

impl Bug {
    pub const ALL: [Self; 4] = [
        Self::CommitUncheckedEntries,
        Self::TruncateOnEveryAppend,
        Self::RefusedVoteResetsTimer,
        Self::GrantedVoteKeepsTimer,
    ];

    /// The name in scenario files and in all output.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::CommitUncheckedEntries => "commit_unchecked_entries",
            Self::TruncateOnEveryAppend => "truncate_on_every_append",
            Self::RefusedVoteResetsTimer => "refused_vote_resets_timer",
            Self::GrantedVoteKeepsTimer => "granted_vote_keeps_timer",
        }
    }

    /// What goes wrong, and where the paper rules it out.
    const fn effect(self) -> &'static str {
        match self {
            Self::CommitUncheckedEntries => {
                "A follower caps the leader's commit index at the end of its own log, not at the last entry that the \
                 message matched (figure 2)."
            }
            Self::TruncateOnEveryAppend => {
                "A follower deletes whatever follows the entries of an AppendEntries, even if nothing conflicts (figure 2)."
            }
            Self::RefusedVoteResetsTimer => "A server resets its election timer when it refuses a vote (figure 2).",
            Self::GrantedVoteKeepsTimer => {
                "A server doesn't reset its election timer when it grants a vote (figure 2)."
            }
        }
    }

    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|bug| bug.name() == name)
    }

    /// Whether it can only delay elections. Raft's safety doesn't depend on when timers fire.
    #[must_use]
    pub fn only_affects_liveness(self) -> bool {
        matches!(self, Self::RefusedVoteResetsTimer | Self::GrantedVoteKeepsTimer)
    }

    pub(super) fn cost(self) -> Consequence {
        if self.only_affects_liveness() { Consequence::Calm } else { Consequence::Writes }
    }

    fn bit(self) -> u8 {
        1 << self as u8
    }
}

/// Each bug as a setting that is on while its rule is off.
pub(super) const RULES: [Setting<RaftConfig>; Bug::ALL.len()] = [rule::<0>(), rule::<1>(), rule::<2>(), rule::<3>()];

/// The bug's position is a constant, because a field's accessors can't capture a value.
const fn rule<const AT: usize>() -> Setting<RaftConfig> {
    let (key, sentence) = (Bug::ALL[AT].name(), Bug::ALL[AT].effect());
    let value = SettingType::Switch(Field {
        get: |it: &RaftConfig| it.has_bug(Bug::ALL[AT]),
        set: |it, is_on| it.options_mut().set_bug(Bug::ALL[AT], is_on),
    });
    Setting { key, name: key, phrase: key, sentence, value }
}

/// A set of bugs, which is stored as a list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Bugs(u8);

impl Bugs {
    pub(super) const NONE: Self = Self(0);

    pub(super) fn contains(self, bug: Bug) -> bool {
        self.0 & bug.bit() != 0
    }

    pub(super) fn is_empty(&self) -> bool {
        *self == Self::NONE
    }

    pub(super) fn switched(self, bug: Bug, is_on: bool) -> Self {
        Self(if is_on { self.0 | bug.bit() } else { self.0 & !bug.bit() })
    }
}

impl Serialize for Bugs {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Links need the length first, which a filter doesn't know.
        serializer.collect_seq(Vec::from_iter(Bug::ALL.into_iter().filter(|bug| self.contains(*bug))))
    }
}

impl<'de> Deserialize<'de> for Bugs {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Vec::deserialize(deserializer)?.into_iter().fold(Self::NONE, |all, bug| all.switched(bug, true)))
    }
}
