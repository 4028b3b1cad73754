//! Runs that are forked from the middle of another, and runs whose commands are scheduled before the user sees them.
//! Lessons are built from these.

use netsplit_sim::base::{Moment, SimTime};

use super::Session;
use crate::session::branch::BranchId;
use crate::session::checkpoints::BranchPosition;

impl Session {
    /// How many commands of the active branch have been carried out up to the current playback position.
    #[must_use]
    pub fn applied(&self) -> usize {
        self.cursor.applied
    }

    /// Forks an independent run at the position where `applied` commands had been carried out, at a time between the last of them
    /// and the next. With `planned`, the later commands are carried out again as time goes on, otherwise they are discarded.
    /// Either way, nothing after the cursor counts as seen.
    #[must_use]
    pub fn fork_at(&self, applied: usize, time: SimTime, planned: bool) -> Self {
        let mut fork = self.clone();
        let mut branch = fork.branches.swap_remove(fork.active);
        branch.id = BranchId(0);
        "main".clone_into(&mut branch.name);
        branch.parent = None;
        fork.branches = vec![branch];
        fork.active = 0;
        fork.undone.clear();
        fork.rewind(applied, time);
        if !planned {
            fork.branches[0].commands.truncate(fork.cursor.applied);
        }
        fork
    }

    /// Rewinds to `time`, with at most `applied` commands carried out, as if the run had never got further. Later
    /// commands stay scheduled.
    pub fn rewind(&mut self, applied: usize, time: SimTime) {
        let applied = applied.min(self.cursor.applied);
        let commands = &self.branches[self.active].commands;
        let at_command = commands.get(applied).map(|(moment, _)| *moment).filter(|moment| moment.time <= time);
        let time = time.min(self.now().time);
        // All events at that time have happened, unless a command comes between them.
        let moment = at_command.unwrap_or(Moment { time, events: u64::MAX });
        if applied < self.cursor.applied || moment < self.now() {
            let position = BranchPosition { moment, applied };
            self.restart_before(position);
            self.run_to(position);
            if at_command.is_none() {
                self.run.advance(time);
            }
        }
        self.cursor.moment = self.run.now();
        self.forget_ahead();
    }

    /// Forgets that the run ever got beyond the current position, dropping later checkpoints. Later commands stay
    /// scheduled.
    pub fn forget_ahead(&mut self) {
        let at = self.cursor;
        let branch = &mut self.branches[self.active];
        branch.checkpoints = branch.checkpoints.up_to(at);
        branch.furthest = at;
        branch.left_at = at;
        branch.head = None;
    }
}
