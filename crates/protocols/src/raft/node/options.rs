//! The settings that are newer than the released `RaftConfig`, which can't gain fields.

use serde::{Deserialize, Serialize};

use super::RaftConfig;
use super::bugs::{Bug, Bugs};

/// Further settings of a Raft cluster, all off by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
#[non_exhaustive]
pub struct RaftOptions {
    /// Whether a node that knows no leader holds a request until it does, as etcd does, instead of rejecting it.
    pub waits_for_leader: bool,
    #[serde(skip_serializing_if = "Bugs::is_empty")]
    pub(super) bugs: Bugs,
}

impl RaftOptions {
    pub(super) const NONE: Self = Self { waits_for_leader: false, bugs: Bugs::NONE };

    /// Whether the rule that prevents this bug is deliberately switched off.
    #[doc(hidden)]
    #[must_use]
    pub fn has_bug(&self, bug: Bug) -> bool {
        self.bugs.contains(bug)
    }

    #[doc(hidden)]
    pub fn set_bug(&mut self, bug: Bug, is_on: bool) {
        self.bugs = self.bugs.switched(bug, is_on);
    }
}

impl RaftConfig {
    pub(super) fn has_bug(&self, bug: Bug) -> bool {
        self.options().has_bug(bug)
    }

    #[must_use]
    pub fn options(&self) -> RaftOptions {
        self.break_it.options
    }

    /// The options are stored in `break_it`, the only field whose type can grow, so assigning that field replaces them.
    pub fn options_mut(&mut self) -> &mut RaftOptions {
        &mut self.break_it.options
    }
}
