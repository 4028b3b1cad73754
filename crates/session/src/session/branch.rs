//! Branches: the commands of one course of events, and where it diverged from another.

use std::sync::Arc;

use netsplit_sim::base::Moment;
use netsplit_sim::sim::Command;

use super::checkpoints::{Checkpoints, Position};
use super::cluster::Cluster;

/// Identifies a branch within a session. The first branch is 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(pub u32);

/// One course of events.
#[derive(Clone, Debug)]
pub struct Branch {
    pub(super) id: BranchId,
    pub(super) name: String,
    pub(super) parent: Option<(BranchId, Moment)>,
    pub(super) commands: Vec<(Moment, Command)>,
    pub(super) checkpoints: Checkpoints,
    /// The furthest position to which it was ever run.
    pub(super) furthest: Position,
    /// The world at that position, kept when the run went back from there.
    pub(super) head: Option<Arc<Cluster>>,
    /// The position of the run when it left this branch.
    pub(super) left_at: Position,
}

impl Branch {
    #[must_use]
    pub fn id(&self) -> BranchId {
        self.id
    }

    /// The name to show.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The branch from which it was forked, and the moment of the fork.
    #[must_use]
    pub fn parent(&self) -> Option<(BranchId, Moment)> {
        self.parent
    }

    /// Its commands in order, with their moments.
    #[must_use]
    pub fn commands(&self) -> &[(Moment, Command)] {
        &self.commands
    }

    /// The furthest moment to which it was ever run.
    #[must_use]
    pub fn furthest(&self) -> Moment {
        self.furthest.moment
    }

    /// Forks a branch that shares everything up to a position, and nothing after it.
    pub(super) fn fork(&self, id: BranchId, name: String, at: Position) -> Self {
        Self {
            id,
            name,
            parent: Some((self.id, at.moment)),
            commands: self.commands[..at.applied].to_vec(),
            checkpoints: self.checkpoints.up_to(at),
            furthest: at,
            head: None,
            left_at: at,
        }
    }
}
