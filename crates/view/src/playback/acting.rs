//! Interventions during playback: each changes the session, and the look ahead starts again from there.

use netsplit_session::session::{BranchId, Session, SessionError};
use netsplit_sim::sim::Command;

use super::Playback;
use super::ahead::Ahead;

impl Playback {
    /// Applies a command at the cursor. In the past, that opens a branch.
    ///
    /// # Errors
    /// When the command cannot be carried out; nothing has changed then.
    pub fn apply(&mut self, command: &Command) -> Result<(), SessionError> {
        let common = self.seen();
        self.session.apply(command)?;
        self.ahead.part(&self.session, common);
        self.begin_pace();
        // While playback is paused, caption the command at once: no time passes in which a queued caption could get its turn.
        let before = (!self.is_playing).then(|| std::mem::take(&mut self.captioner));
        self.look();
        if let Some(before) = before.filter(|_| self.captioner.shown().is_none()) {
            self.captioner = before;
        }
        Ok(())
    }

    /// Undoes the last command, on a new branch.
    ///
    /// # Errors
    /// When there is none.
    pub fn undo(&mut self) -> Result<(), SessionError> {
        self.session.undo()?;
        self.ahead.part(&self.session, self.session.cluster().records());
        self.begin_here();
        Ok(())
    }

    /// Redoes: returns to what the last undo left.
    ///
    /// # Errors
    /// When there is nothing to return to.
    pub fn redo(&mut self) -> Result<(), SessionError> {
        self.session.redo()?;
        self.start_over();
        Ok(())
    }

    /// Switches to another branch.
    ///
    /// # Errors
    /// When there is no such branch.
    pub fn switch_to(&mut self, branch: BranchId) -> Result<(), SessionError> {
        self.session.switch_to(branch)?;
        self.start_over();
        Ok(())
    }

    pub fn rename_branch(&mut self, name: &str) {
        self.session.rename_branch(name);
    }

    /// Replaces the session, for other settings or another run.
    pub fn replace(&mut self, session: Session) {
        self.session = session;
        self.start_over();
    }

    fn start_over(&mut self) {
        self.ahead = if self.ahead.is_watched() { Ahead::of(&self.session) } else { Ahead::unwatched(&self.session) };
        self.begin_here();
    }
}
