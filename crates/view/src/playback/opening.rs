//! A session that is being opened for playback. Everything that was ever run of it is followed with every invariant checked,
//! at once or in slices that leave the page time to draw. Owns the progress of that.

use netsplit_session::session::Session;

use super::{Ahead, Playback};
use crate::pace::Speed;

/// A session that is being opened.
#[derive(Debug)]
pub struct Opening {
    session: Session,
    ahead: Ahead,
}

impl Opening {
    /// Nothing is followed yet.
    #[must_use]
    pub fn new(session: Session) -> Self {
        let ahead = Ahead::before(&session);
        Self { session, ahead }
    }

    /// Follows the run by at most `events` events. Returns whether everything is followed.
    pub fn advance_some(&mut self, events: u64) -> bool {
        self.ahead.follow(self.session.furthest().now(), events.max(1))
    }

    /// Follows what is left, and starts playback at the session's cursor.
    #[must_use]
    pub fn finish(mut self, speed: Speed) -> Playback {
        while !self.advance_some(u64::MAX) {}
        Playback::over(self.session, self.ahead, speed)
    }
}
