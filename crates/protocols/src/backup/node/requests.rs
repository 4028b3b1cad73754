//! Client requests: writes at the primary, and reads where the settings or the reader say.

use netsplit_sim::base::{Monotonic, PersistToken, RequestId};
use netsplit_sim::protocol::{Effects, Level, Next, Refusal, Reply, Request, Update};

use super::breaks::Break;
use super::config_and_defaults::Reads;
use super::entry::Content;
use super::leadership::{Answer, Copied, Leadership};
use super::note::BackupNote;
use super::{Backup, Entry, Part};

impl Backup {
    pub(super) fn asked(&mut self, request: &Request, out: &mut Effects<Self>) {
        if self.is_erased() {
            return refuse(request.id, Refusal::Unavailable, out);
        }
        if self.is_arbiter() {
            return self.redirect(request.id, out);
        }
        match (&request.operation.update, self.config.reads) {
            (Update::ReadAt(Level::Fast), _) | (Update::Read, Reads::AnyCopy) => self.serve(request, out),
            (Update::ReadAt(Level::Strong), _) | (Update::Read, Reads::Primary) => self.read_latest(request, out),
            (Update::Read, Reads::SessionToken) => self.read_seen(request, out),
            _ => self.write(request, out),
        }
    }

    /// Answers a read with what this server shows.
    pub(super) fn serve(&mut self, request: &Request, out: &mut Effects<Self>) {
        let reply = Reply::read(self.value(&request.operation.key).cloned());
        let after = if self.shows_confirmed() { None } else { self.latest_pending() };
        out.reply(request.id, self.with_token(reply, request, self.position()), after);
    }

    /// A read that must see everything that was confirmed. A new primary does not know what was, until its first entry is.
    fn read_latest(&mut self, request: &Request, out: &mut Effects<Self>) {
        let confirmed = self.confirmed;
        match &self.part {
            Part::Backup(_) | Part::Candidate(_) => self.redirect(request.id, out),
            Part::Primary(_) if !self.may_confirm() => refuse_without_lease(request.id, out),
            Part::Primary(leadership) if confirmed < leadership.opening => {
                self.keep(leadership.opening, Answer::Read(Box::new(request.clone())), out);
            }
            Part::Primary(_) => self.serve(request, out),
        }
    }

    fn write(&mut self, request: &Request, out: &mut Effects<Self>) {
        match &self.part {
            Part::Backup(_) | Part::Candidate(_) => self.redirect(request.id, out),
            Part::Primary(leadership) if leadership.successor.is_some() => {
                refuse(request.id, Refusal::NotLeader { hint: leadership.successor }, out);
            }
            Part::Primary(_) if !self.may_confirm() => refuse_without_lease(request.id, out),
            Part::Primary(leadership) if !self.is_in_touch(leadership) => {
                out.note(BackupNote::OutOfTouch { request: request.id });
                refuse(request.id, Refusal::Unavailable, out);
            }
            Part::Primary(_) => self.take(request, out),
        }
    }

    /// Whether enough backups have answered lately, or are in sync.
    fn is_in_touch(&self, leadership: &Leadership) -> bool {
        if self.config.has_in_sync_set() && self.in_sync.nodes.len() <= usize::from(self.config.wait_for_replica_count)
        {
            return false;
        }
        let since = Monotonic(self.now.0.saturating_sub(self.config.in_touch_within.0));
        let is_heard = |backup: &&Copied| backup.holds && backup.heard_at.is_some_and(|at| at >= since);
        let answered = leadership.backups().iter().filter(is_heard);
        answered.count() >= usize::from(self.config.least_in_touch)
    }

    /// Handles a write at the primary. One that changes nothing, such as a failed compare-and-set, appends no entry.
    fn take(&mut self, request: &Request, out: &mut Effects<Self>) {
        let operation = &request.operation;
        let (next, reply) = operation.update.applied(self.values.get(&operation.key));
        if next != Next::Same {
            let (index, epoch) = (self.last_index() + 1, self.epoch);
            out.note(BackupNote::Took { index, epoch, request: request.id });
            let content = Content::Operation(operation.clone());
            self.append(vec![Entry { epoch, content, request: Some(request.id) }], out);
        }
        let end = self.end();
        let reply = self.with_token(reply, request, end);
        if self.config.confirms_at_once() {
            out.reply(request.id, reply, self.latest_pending());
        } else {
            self.keep(end.index, Answer::Write(request.id, reply), out);
        }
        if next != Next::Same && self.config.breaks(Break::CopyBeforePersisting) {
            self.send(end.index - 1, self.members, out);
        }
    }

    /// The latest pending disk write, if any. A reply must wait for it, since it may depend on data that are not durable yet.
    fn latest_pending(&self) -> Option<PersistToken> {
        self.writes.latest().filter(|_| !self.config.breaks(Break::AnswerBeforePersisting))
    }

    /// Sends a client to the primary. A primary that lacks what the client has seen is one no more, and has nobody to name.
    pub(super) fn redirect(&self, request: RequestId, out: &mut Effects<Self>) {
        let hint = self.primary();
        let why = if hint == Some(self.id) { Refusal::Unavailable } else { Refusal::NotLeader { hint } };
        refuse(request, why, out);
    }
}

fn refuse(request: RequestId, why: Refusal, out: &mut Effects<Backup>) {
    out.reply(request, Reply::Refused(why), None);
}

fn refuse_without_lease(request: RequestId, out: &mut Effects<Backup>) {
    out.note(BackupNote::NoLease { request });
    refuse(request, Refusal::Unavailable, out);
}
