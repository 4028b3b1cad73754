//! How a user claims a record: look at it, pay, and write. A user who loses a race moves on to another record, if any
//! will do.

use netsplit_sim::protocol::Update;

use super::arrivals::Visit;
use super::store::{Entry, Purpose};
use super::{Ending, Event};
use crate::application::{ClaimMethod, Pick, RecordEventKind};
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;

impl Simulation {
    /// Accepts a user's request to claim a record: rejects it if the cache says that it can't succeed, and otherwise
    /// queues or starts it.
    pub(super) fn admit(&mut self, visit: u32) {
        if self.is_known_to_be_taken(visit) {
            self.answer_locally(visit, Ending::Rejected);
        } else if self.settings.work_queue {
            self.enqueue(visit);
        } else {
            self.start_claim(visit);
        }
    }

    /// Chooses a record for a user's request and tries to claim it. The request waits instead if a migration's cutover
    /// has paused writes.
    pub(super) fn start_claim(&mut self, visit: u32) {
        let (pick, wanted) = (self.app.settings.pick, self.app.visit(visit).record);
        if self.waits_for_cutover(visit) {
            return;
        }
        if matches!(pick, Pick::Popular | Pick::Own) {
            return self.try_record(visit, wanted, self.app.settings.claim != ClaimMethod::Unchecked);
        }
        let site = self.app.visit(visit).site;
        match self.hand_out(visit) {
            Some(record) => self.try_record(visit, record, pick == Pick::Lowest),
            None => match self.app.stock.next_probe().or_else(|| self.forgotten_at(site)) {
                Some(record) => self.try_record(visit, record, true),
                None => self.run_out(visit),
            },
        }
    }

    /// Starts a user's attempt to claim one record. If `looks_first`, it reads the record to see whether it is free;
    /// otherwise it assumes so.
    fn try_record(&mut self, visit: u32, record: u32, looks_first: bool) {
        let site = self.app.visit(visit).site;
        let shard = self.choose_database(visit).unwrap_or_else(|| self.app.stock.home(site, record));
        let it = self.app.visit(visit);
        (it.record, it.shard, it.seen) = (record, shard, Entry::Absent);
        if looks_first { self.ask_for(visit, Purpose::Look { visit }, Update::Read) } else { self.take(visit) }
    }

    /// Sends a read or write of the record that a user's request is working on, from that user's site. `purpose`
    /// selects the handler of the result.
    pub(super) fn ask_for(&mut self, visit: u32, purpose: Purpose, update: Update) {
        let Visit { site, shard, record, .. } = *self.app.visit(visit);
        self.ask(purpose, site, self.location(shard, record), update);
    }

    /// Handles the read that precedes a claim: goes ahead if the record is free, and otherwise tries another or rejects
    /// the user. `None` means that the read failed.
    pub(super) fn on_looked(&mut self, visit: u32, answer: Option<Answer>) {
        let Some(answer) = answer else { return self.fail(visit) };
        let entry = Entry::of(answer.value.as_ref());
        if !self.is_free(entry) {
            // Most reads of a taken record are mere checks, but a duplicate that is turned down is part of its story.
            if self.app.visit(visit).is_repeat {
                self.note(visit, RecordEventKind::Rejected);
            }
            return self.move_on(visit, &answer, true);
        }
        self.note(visit, RecordEventKind::SawFree);
        self.app.visit(visit).seen = entry;
        self.take(visit);
    }

    /// Takes the next step in claiming a record that seems free: reserves it, lets the user pay, or writes the claim,
    /// depending on the claim method and on whether they have paid.
    fn take(&mut self, visit: u32) {
        let Visit { user, seen, has_paid, .. } = *self.app.visit(visit);
        match self.app.settings.claim {
            ClaimMethod::Hold => self.hold(visit),
            _ if !has_paid => self.pay(visit),
            ClaimMethod::Conditional => {
                self.ask_for(visit, Purpose::Claim { visit }, Entry::Claimed { user }.replacing(seen))
            }
            _ => self.ask_for(visit, Purpose::Claim { visit }, Entry::Claimed { user }.write()),
        }
    }

    /// Starts the user's payment, which is simulated as a delay of their work time.
    pub(super) fn pay(&mut self, visit: u32) {
        let it = self.app.visit(visit);
        it.work_began_at = Some(self.now);
        let work_time = it.work_time;
        self.after(work_time, Event::Worked { visit });
    }

    /// Continues when a user's payment time is over: they abandon the request, confirm their reservation or write their
    /// claim.
    pub(super) fn on_paid(&mut self, visit: u32) {
        let is_held = self.app.settings.claim == ClaimMethod::Hold;
        self.app.visit(visit).has_paid = true;
        if self.app.visit(visit).abandons {
            self.note(visit, RecordEventKind::Abandoned);
            self.end_visit(visit, Ending::Rejected);
        } else if self.is_worker_doomed() {
            self.crash_worker(visit);
        } else {
            self.note_repeated_payment(visit);
            if is_held { self.confirm(visit) } else { self.take(visit) }
        }
    }

    /// Handles the result of a user's write to claim a record: success, a conflict, or a failure if `answer` is `None`.
    pub(super) fn on_claim_answered(&mut self, visit: u32, answer: Option<Answer>) {
        match answer {
            Some(answer) if self.is_own_claim(visit, &answer) => self.succeed(visit, &answer),
            Some(answer) => self.on_conflict(visit, &answer),
            None => self.fail(visit),
        }
    }

    /// Whether a user's write to claim a record succeeded, or a retry has recognized by its request ID that an earlier
    /// attempt did.
    pub(super) fn is_own_claim(&self, visit: u32, answer: &Answer) -> bool {
        let Visit { user, is_repeat, .. } = self.app.visits[visit as usize];
        let is_recognized =
            self.app.settings.request_ids && Entry::of(answer.value.as_ref()) == Entry::Claimed { user };
        answer.swapped || is_recognized && !is_repeat
    }

    /// Handles a conditional write that found an unexpected entry: tries again if the record is still free, and
    /// otherwise tries another or rejects the user.
    pub(super) fn on_conflict(&mut self, visit: u32, answer: &Answer) {
        let entry = Entry::of(answer.value.as_ref());
        if self.is_free(entry) {
            self.app.visit(visit).seen = entry;
            return self.take(visit);
        }
        self.note(visit, RecordEventKind::Rejected);
        self.move_on(visit, answer, false);
    }

    /// Marks a user's current record as taken, and tries another, reading it first if `looks_first`. If there is no
    /// other, it caches `answer` and rejects the user.
    fn move_on(&mut self, visit: u32, answer: &Answer, looks_first: bool) {
        let Visit { site, record, .. } = *self.app.visit(visit);
        self.app.stock.set_taken(site, record, true);
        if let Some(next) = self.hand_out(visit) {
            return self.try_record(visit, next, looks_first);
        }
        self.remember_as_taken(visit, answer);
        self.reject(visit);
    }

    /// Whether a request, other than a duplicate, is past a payment that took time.
    fn has_spent_time_paying(&mut self, visit: u32) -> bool {
        let Visit { has_paid, work_time, is_repeat, .. } = *self.app.visit(visit);
        has_paid && !work_time.is_zero() && !is_repeat
    }

    /// Ends a user's request with a definite no, which also counts as a late rejection if they have spent time paying.
    pub(super) fn reject(&mut self, visit: u32) {
        self.app.rejected_late += u32::from(self.has_spent_time_paying(visit));
        self.end_visit(visit, Ending::Rejected);
    }

    /// Records that a user's claim was acknowledged, and ends their request as served. It also triggers what follows a
    /// claim: a pending leader crash, the copy to a new database, and the user's read-back.
    pub(super) fn succeed(&mut self, visit: u32, answer: &Answer) {
        let Visit { user, site, record, shard, seen, is_repeat, .. } = *self.app.visit(visit);
        // What a retry recognizes may be the write of its duplicate, which has the same ID and was counted then.
        if !answer.swapped && self.app.stock.claimants[record as usize].contains(&user) {
            return self.end_visit(visit, Ending::Served);
        }
        let is_late = matches!(seen, Entry::Held { user: holder, until } if holder == user && until <= self.now);
        self.note(visit, RecordEventKind::Claimed { shard, node: answer.node, is_late });
        let stock = &mut self.app.stock;
        stock.set_taken(site, record, true);
        stock.claimants[record as usize].push(user);
        stock.first_claimed_at[record as usize].get_or_insert(self.now);
        stock.charges[user as usize] += 1;
        self.kill_leader_if_doomed(shard, answer.node);
        self.pass_on_to_new_database(visit);
        if !self.app.settings.reload_after.is_zero() && !is_repeat {
            self.after(self.app.settings.reload_after, Event::Reload { visit });
        }
        self.end_visit(visit, Ending::Served);
    }

    /// Ends a user's request after the store failed to answer it: with an error, or as served if the site's overdraft
    /// allows. With `Pick::Next`, the record is offered to others again.
    pub(super) fn fail(&mut self, visit: u32) {
        let Visit { site, record, has_paid, .. } = *self.app.visit(visit);
        if has_paid {
            self.note(visit, RecordEventKind::Failed);
        }
        if self.app.settings.pick == Pick::Next {
            self.app.stock.set_taken(site, record, false);
        }
        let ending = if self.draw_on_overdraft(site) { Ending::Served } else { Ending::Error };
        self.app.failed_late += u32::from(ending == Ending::Error && self.has_spent_time_paying(visit));
        self.end_visit(visit, ending);
    }

    /// Answers a user whose site has no record left to hand out. They are rejected, unless the site is cut off from the
    /// others and its overdraft allows serving them anyway.
    fn run_out(&mut self, visit: u32) {
        let site = self.app.visit(visit).site;
        let is_served = self.is_cut_off_from_stock(site) && self.draw_on_overdraft(site);
        self.answer_locally(visit, if is_served { Ending::Served } else { Ending::Rejected });
    }

    /// Uses up one unit of a site's allowance for serving users without a record. Returns false if none is left.
    fn draw_on_overdraft(&mut self, site: u8) -> bool {
        let overdrawn = &mut self.app.stock.overdrawn[usize::from(site)];
        let is_allowed = *overdrawn < self.app.settings.overdraft;
        *overdrawn += u32::from(is_allowed);
        is_allowed
    }
}
