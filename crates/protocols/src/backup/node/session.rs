//! Session tokens: a client carries the highest log position it has read or written, across all keys, and a replica
//! serves it only once it has reached that position (D. B. Terry et al., "Session Guarantees for Weakly Consistent
//! Replicated Data", PDIS 1994; MySQL's `WAIT_FOR_EXECUTED_GTID_SET`). A backup exposes its whole log, committed or
//! not, so a failover may lose what a client has read. That does not block the client, because positions in the newer
//! epoch sort after its token.

use netsplit_sim::base::{Monotonic, SimDuration};
use netsplit_sim::protocol::{Context, Effects, Reply, Request};
use serde::Deserialize;

use super::config_and_defaults::ReadRouting;
use super::note::BackupNote;
use super::{Backup, BackupRole, LogPosition, SESSION_TIMER};

/// A read waiting for this replica to catch up with its session token.
#[derive(Clone, Debug)]
pub(super) struct WaitingRead {
    request: Box<Request>,
    token: LogPosition,
    deadline: Monotonic,
}

impl Backup {
    /// The log position of the state that reads at this node see.
    pub(super) fn readable_position(&self) -> LogPosition {
        match &self.role {
            BackupRole::Primary(leadership) if self.reads_committed_only() => {
                self.position_at(leadership.applied_index)
            }
            BackupRole::Primary(_) | BackupRole::Backup(_) | BackupRole::Candidate(_) => self.last_position(),
        }
    }

    /// Serves a read if this replica has reached its session token. Otherwise the read waits for that, and is
    /// redirected to the primary on timeout.
    pub(super) fn on_session_read(&mut self, request: &Request, out: &mut Effects<Self>) {
        let seen = session_token(&request.context);
        if self.readable_position() >= seen {
            return self.serve_read(request, out);
        }
        out.note(BackupNote::LacksSeen { request: request.id, seen });
        let wait = self.config.session_wait;
        if wait.is_zero() {
            return self.redirect(request.id, out);
        }
        if self.waiting_reads.is_empty() {
            out.set_timer_exactly(SESSION_TIMER, wait);
        }
        self.waiting_reads.push_back(WaitingRead {
            request: Box::new(request.clone()),
            token: seen,
            deadline: self.now + wait,
        });
    }

    /// Serves the waiting reads whose session tokens this replica has now reached.
    pub(super) fn serve_waiting_reads(&mut self, out: &mut Effects<Self>) {
        if self.waiting_reads.is_empty() {
            return;
        }
        let here = self.readable_position();
        for read in std::mem::take(&mut self.waiting_reads) {
            if read.token <= here {
                self.serve_read(&read.request, out);
            } else {
                self.waiting_reads.push_back(read);
            }
        }
    }

    /// Redirects reads that have waited too long to the primary.
    pub(super) fn on_session_timeout(&mut self, out: &mut Effects<Self>) {
        let now = self.now;
        while let Some(read) = self.waiting_reads.pop_front_if(|read| read.deadline <= now) {
            self.redirect(read.request.id, out);
        }
        if let Some(read) = self.waiting_reads.front() {
            out.set_timer_exactly(SESSION_TIMER, SimDuration(read.deadline.since(now).0.max(1)));
        }
    }

    /// Attaches a session token to a reply: the later of the client's own token and `here`, the log position just read
    /// or written.
    pub(super) fn with_token(&self, reply: Reply, request: &Request, here: LogPosition) -> Reply {
        match reply {
            Reply::Done { values, swapped, .. } if self.config.reads == ReadRouting::SessionToken => {
                let seen = session_token(&request.context).max(here);
                let context = Context(postcard::to_vec(&seen).ok().map(Into::into));
                Reply::Done { values, context, swapped }
            }
            other => other,
        }
    }
}

/// A client's session token: the highest log position in the opaque contexts that it sends with a request. Contexts
/// that cannot be decoded are ignored.
fn session_token(context: &Context) -> LogPosition {
    let all: Vec<Context> = decode(context).unwrap_or_default();
    all.iter().filter_map(decode::<LogPosition>).max().unwrap_or_default()
}

/// Deserializes the opaque bytes that a client carries between requests; `None` if they are absent or malformed.
fn decode<T: for<'de> Deserialize<'de>>(context: &Context) -> Option<T> {
    postcard::from_bytes(context.0.as_ref()?).ok()
}
