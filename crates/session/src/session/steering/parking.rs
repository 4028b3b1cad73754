//! Frees the memory of branches and runs that aren't being played. Only their commands are kept, and they are simulated
//! again when the user returns to them.

use super::super::checkpoints::BranchPosition;
use super::Session;

/// A session that takes next to no memory, and that can be resumed exactly where it was.
#[derive(Clone, Debug)]
pub struct ParkedSession(Session);

impl ParkedSession {
    /// Simulates the active branch again.
    #[must_use]
    pub fn resume(mut self) -> Session {
        self.0.resume_branch();
        self.0
    }
}

impl Session {
    /// Sets the session aside, for example to undo its replacement later.
    #[doc(hidden)]
    #[must_use]
    pub fn park(mut self) -> ParkedSession {
        self.leave_branch();
        self.branches.iter_mut().for_each(|branch| branch.forget_worlds());
        self.restart_before(BranchPosition::default());
        ParkedSession(self)
    }

    /// Lets only the newest inactive branches keep their worlds: as many as fit into the memory for checkpoints.
    pub(super) fn forget_inactive_worlds(&mut self) {
        let mut left = self.options.memory_limit.for_checkpoints();
        for (at, branch) in self.branches.iter_mut().enumerate().rev() {
            if at != self.active {
                match left.checked_sub(branch.bytes()) {
                    Some(rest) => left = rest,
                    None => branch.forget_worlds(),
                }
            }
        }
    }

    /// Moves to where the active branch was left. If its furthest world was forgotten, it is simulated first, because
    /// the timeline shows it.
    pub(super) fn resume_branch(&mut self) {
        let branch = &self.branches[self.active];
        let (left_at, furthest) = (branch.left_at, branch.furthest);
        if branch.head.is_none() && left_at < furthest {
            self.restore(furthest);
            self.stash_head();
        }
        self.restore(left_at);
    }
}
