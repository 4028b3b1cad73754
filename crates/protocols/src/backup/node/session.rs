//! Session tokens: a client carries the highest place in the log that it has seen or written, over all keys, and a copy answers
//! only if it has come as far (D. B. Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", PDIS 1994; MySQL's
//! `WAIT_FOR_EXECUTED_GTID_SET`). A backup shows all that it has, confirmed or not, so that a failover may lose what a reader has seen.
//! Such a loss holds nobody up: the newer epoch comes after it.

use netsplit_sim::base::{Monotonic, SimDuration};
use netsplit_sim::protocol::{Context, Effects, Reply, Request};
use serde::Deserialize;

use super::config_and_defaults::Reads;
use super::note::BackupNote;
use super::{Backup, Part, Position, SESSION_TIMER};

/// A read that waits until this copy has what its client has seen.
#[derive(Clone, Debug)]
pub(super) struct WaitingRead {
    request: Box<Request>,
    seen: Position,
    until: Monotonic,
}

impl Backup {
    /// The place in the log of what readers see here.
    pub(super) fn position(&self) -> Position {
        match &self.part {
            Part::Primary(leadership) if self.shows_confirmed() => self.position_at(leadership.shown_through),
            Part::Primary(_) | Part::Backup(_) | Part::Candidate(_) => self.end(),
        }
    }

    /// Answers a read if this copy has what the client has seen. Otherwise the read waits for that, and is then sent to the primary.
    pub(super) fn read_seen(&mut self, request: &Request, out: &mut Effects<Self>) {
        let seen = token(&request.context);
        if self.position() >= seen {
            return self.serve(request, out);
        }
        out.note(BackupNote::LacksSeen { request: request.id, seen });
        let wait = self.config.session_wait;
        if wait.is_zero() {
            return self.redirect(request.id, out);
        }
        if self.waiting.is_empty() {
            out.set_timer_exactly(SESSION_TIMER, wait);
        }
        self.waiting.push_back(WaitingRead { request: Box::new(request.clone()), seen, until: self.now + wait });
    }

    /// Answers the reads that waited for what is here now.
    pub(super) fn answer_waiting(&mut self, out: &mut Effects<Self>) {
        if self.waiting.is_empty() {
            return;
        }
        let here = self.position();
        for read in std::mem::take(&mut self.waiting) {
            if read.seen <= here {
                self.serve(&read.request, out);
            } else {
                self.waiting.push_back(read);
            }
        }
    }

    /// Sends the clients whose reads have waited long enough to the primary.
    pub(super) fn on_session_timeout(&mut self, out: &mut Effects<Self>) {
        let now = self.now;
        while let Some(read) = self.waiting.pop_front_if(|read| read.until <= now) {
            self.redirect(read.request.id, out);
        }
        if let Some(read) = self.waiting.front() {
            out.set_timer_exactly(SESSION_TIMER, SimDuration(read.until.since(now).0.max(1)));
        }
    }

    /// Adds the token to an answer: what the client had seen before, or this place if it is later.
    pub(super) fn with_token(&self, reply: Reply, request: &Request, here: Position) -> Reply {
        match reply {
            Reply::Done { values, swapped, .. } if self.config.reads == Reads::SessionToken => {
                let seen = token(&request.context).max(here);
                let context = Context(postcard::to_allocvec(&seen).ok().map(Into::into));
                Reply::Done { values, context, swapped }
            }
            other => other,
        }
    }
}

/// The latest place that a client has seen, by all the contexts that it carries. One that cannot be decoded counts for nothing.
fn token(context: &Context) -> Position {
    let all: Vec<Context> = read(context).unwrap_or_default();
    all.iter().filter_map(read::<Position>).max().unwrap_or_default()
}

fn read<T: for<'de> Deserialize<'de>>(context: &Context) -> Option<T> {
    postcard::from_bytes(context.0.as_ref()?).ok()
}
