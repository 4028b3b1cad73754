//! Replays a run record, at once or in slices that leave the page time to draw. Owns the progress of the replay; knows neither
//! links nor clocks.

use super::record::RunRecord;
use super::steering::{Session, SessionError, SessionOptions};
use crate::lesson::Scenario;

/// A saved run that is being re-simulated from its seed and commands, a slice at a time.
#[derive(Clone, Debug)]
pub struct Replay {
    session: Session,
    record: RunRecord,
    /// How many of the record's commands have been processed.
    next_command: usize,
    /// The indexes of those that could not be carried out, and were skipped.
    skipped: Vec<usize>,
    is_done: bool,
}

impl Replay {
    /// A replay before its first event. The caller passes the scenario, since a record may only name it.
    ///
    /// # Errors
    /// When the scenario cannot run.
    pub fn new(scenario: &Scenario, record: RunRecord) -> Result<Self, SessionError> {
        Self::with_options(scenario, record, SessionOptions::default())
    }

    /// Like [`Replay::new`], with other options for its session.
    ///
    /// # Errors
    /// When the scenario cannot run.
    pub fn with_options(scenario: &Scenario, record: RunRecord, options: SessionOptions) -> Result<Self, SessionError> {
        let session = Session::with_options(scenario, record.seed, options)?;
        Ok(Self { session, record, next_command: 0, skipped: Vec::new(), is_done: false })
    }

    /// Advances by at most `events` events, apart from a final step back, which costs as much as a seek. Returns whether the
    /// record's moment is reached.
    ///
    /// # Errors
    /// When a command of the record cannot be carried out at its moment. The replay then stays there.
    pub fn advance_some(&mut self, events: u64) -> Result<bool, SessionError> {
        let last = self.session.now().events.saturating_add(events.max(1));
        while let Some((moment, command)) = self.record.commands.get(self.next_command) {
            let left = last.saturating_sub(self.session.now().events);
            if !self.session.advance_towards(*moment, left) {
                return Ok(false);
            }
            self.session.apply(command).map_err(|error| match error {
                SessionError::Command(error) => {
                    SessionError::Replay { number: self.next_command + 1, at: *moment, error }
                }
                other => other,
            })?;
            self.next_command += 1;
        }
        if !self.is_done {
            let left = last.saturating_sub(self.session.now().events);
            self.is_done = self.seek_to_saved_moment(left);
        }
        Ok(self.is_done)
    }

    /// Like [`Replay::advance_some`], for a run that may diverge from the recorded one because a protocol rule has
    /// since been corrected. Commands that can no longer be carried out are skipped.
    pub fn advance_lenient(&mut self, events: u64) -> bool {
        loop {
            match self.advance_some(events) {
                Ok(is_done) => return is_done,
                Err(_) => self.skip_command(),
            }
        }
    }

    /// Like [`Replay::advance_some`], for a run with other settings. Its links may hold other messages, and its nodes
    /// have other timers, so it skips an action on one that doesn't exist.
    ///
    /// # Errors
    /// When any other command cannot be carried out.
    pub fn advance_changed(&mut self, events: u64) -> Result<bool, SessionError> {
        loop {
            match self.advance_some(events) {
                Err(SessionError::Action(error)) if error.depends_on_the_moment() => self.skip_command(),
                result => return result,
            }
        }
    }

    fn skip_command(&mut self) {
        self.skipped.push(self.next_command);
        self.next_command += 1;
    }

    /// How many recorded commands were skipped because they could no longer be carried out.
    #[must_use]
    pub fn skipped_count(&self) -> usize {
        self.skipped.len()
    }

    /// Moves to the record's moment: forward, or back if later commands were replayed too. Returns whether it got there.
    fn seek_to_saved_moment(&mut self, events: u64) -> bool {
        let applied = self.record.applied as usize;
        if applied == self.record.commands.len() && self.session.now() <= self.record.at {
            return self.session.advance_towards(self.record.at, events);
        }
        let left_out = self.skipped.iter().filter(|&&command| command < applied).count();
        self.session.return_to(self.record.at, applied - left_out);
        true
    }

    /// The progress from 0 to 1000, by simulated time up to the record's latest moment.
    #[must_use]
    pub fn progress_permille(&self) -> u16 {
        let whole = self.record.latest_time_us();
        let here = self.session.now().time.0.min(whole);
        if whole == 0 || self.is_done { 1_000 } else { (u128::from(here) * 1_000 / u128::from(whole)) as u16 }
    }

    /// Completes the replay and returns the session. The caller may compare its hash with that of the record: a record of another
    /// version can lead to another hash, and runs all the same.
    ///
    /// # Errors
    /// As for [`Replay::advance_some`].
    pub fn finish(mut self) -> Result<Session, SessionError> {
        while !self.advance_some(u64::MAX)? {}
        Ok(self.session)
    }
}
