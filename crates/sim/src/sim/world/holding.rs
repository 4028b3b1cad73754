//! Clients and their locks: what they believe after each answer, and what their programs do next. A client learns that it has lost a
//! lock from its own clock, from a renewal, or from a storage that refuses it, and in no other way.

use super::{Event, Kind, OpenOperation, World};
use crate::base::{ClientId, RecordId, SimTime};
use crate::protocol::locks::{random_value, token_in};
use crate::protocol::{Key, LockAct, Operation, Protocol, Refusal, Update};
use crate::sim::Outcome;
use crate::sim::holder::{Chore, Tenure};

impl<P: Protocol> World<P> {
    /// Starts or stops a client's program, if it has one. What it believes stays.
    pub(super) fn run_holder(&mut self, client: ClientId, is_running: bool) {
        let state = &mut self.clients[client.slot()];
        let Some(holder) = &state.config.holder else { return };
        let starts = is_running && !state.locking.is_running && state.locking.tenure.is_none();
        if starts {
            state.locking.next_try = Some(holder.start);
        }
        state.locking.is_running = is_running;
        self.plan_chore(client);
    }

    /// Puts the client's token into what it asks. Who releases a lock stops counting on it at once.
    pub(super) fn show_token(&mut self, client: ClientId, operation: &mut Operation) {
        let Update::Lock(act) = &mut operation.update else { return };
        let state = &mut self.clients[client.slot()];
        *act = act.showing(state.locking.token);
        if state.locking.tenure.as_ref().is_some_and(|it| *act == LockAct::Release(it.token)) {
            let rests = state.config.holder.as_ref().and_then(|holder| holder.rests);
            state.locking.let_go(rests.map(|rests| state.clock.read(self.now.time) + rests));
        }
    }

    fn next_chore(&self, client: ClientId) -> Option<(SimTime, Chore)> {
        let saves = |open: &&OpenOperation| open.client == client && open.operation.update.is_save();
        let is_saving = self.open_operations().any(|open| saves(&open));
        self.clients[client.slot()].locking.next(is_saving)
    }

    pub(super) fn plan_chore(&mut self, client: ClientId) {
        let next = self.next_chore(client);
        let state = &mut self.clients[client.slot()];
        state.locking.arming += 1;
        if let Some((due, _)) = next.filter(|_| state.missed.is_none()) {
            let event = Event::Chore { client, arming: state.locking.arming };
            self.queue.push(state.clock.when(due).max(self.now.time), event);
        }
    }

    /// After a sleep, chores are done in the order in which they fell due: so a piece of work is saved although the lease is long over.
    pub(super) fn on_chore_due(&mut self, client: ClientId) {
        let Some((_, chore)) = self.next_chore(client) else { return };
        let state = &mut self.clients[client.slot()];
        let (now, config) = (state.clock.read(self.now.time), state.config.clone());
        let is_over = state.locking.tenure.as_ref().is_some_and(|it| it.until <= now);
        match (chore, &config.holder) {
            (Chore::Try, Some(holder)) => {
                state.locking.next_try = None;
                self.ask(client, &holder.lock, LockAct::Acquire, None);
            }
            (Chore::Renew, Some(holder)) => {
                state.locking.next_renewal = holder.renews_every.map(|every| now + every);
                self.ask(client, &holder.lock, LockAct::KeepAlive(0), None);
            }
            (Chore::FinishPiece, Some(holder)) if !(holder.looks_first && is_over) => {
                state.locking.piece_ends = None;
                match &holder.file {
                    Some(file) => self.ask(client, file, LockAct::Save(0), None),
                    None => self.work_on(client, None),
                }
            }
            _ => {
                self.lose_lock(client);
                self.record(None, &Kind::LeaseOver { client });
            }
        }
        self.plan_chore(client);
    }

    fn ask(&mut self, client: ClientId, key: &Key, act: LockAct, cause: Option<RecordId>) {
        self.invoke(client, Operation { key: key.clone(), update: Update::Lock(act) }, None, false, cause);
    }

    fn lose_lock(&mut self, client: ClientId) {
        let state = &mut self.clients[client.slot()];
        let again = state.config.holder.as_ref().map(|holder| state.clock.read(self.now.time) + holder.tries_every);
        state.locking.let_go(again);
    }

    /// A piece of work is done: the next begins, or the lock is released.
    fn work_on(&mut self, client: ClientId, cause: Option<RecordId>) {
        let state = &mut self.clients[client.slot()];
        let config = state.config.clone();
        let Some(holder) = &config.holder else { return };
        state.locking.pieces += 1;
        if holder.pieces.is_some_and(|pieces| state.locking.pieces >= pieces) {
            self.ask(client, &holder.lock, LockAct::Release(0), cause);
        } else {
            state.locking.piece_ends = Some(state.clock.read(self.now.time) + holder.works);
        }
    }

    /// What a client makes of the end of an operation about locks.
    pub(super) fn on_lock_answer(&mut self, open: &OpenOperation, outcome: &Outcome, ended: RecordId) {
        let (client, Update::Lock(act)) = (open.client, &open.operation.update) else { return };
        let state = &mut self.clients[client.slot()];
        // The service began to count after the client had asked, so this end is never the later one.
        let trusted = P::locks(&self.protocol).map(|terms| terms.trusted()).unwrap_or_default();
        let own = state.config.holder.as_ref().and_then(|holder| holder.gives_up_after);
        let until = open.asked_at + own.map_or(trusted, |own| own.min(trusted));
        let is_present = state.locking.tenure.as_ref().is_some_and(|it| act.token() == Some(it.token));
        match (act, outcome) {
            (LockAct::Acquire, _) => self.on_acquired(open, outcome, until, ended),
            _ if !is_present => {}
            (LockAct::KeepAlive(_), Outcome::Ok { swapped: true, .. }) => {
                state.locking.tenure.iter_mut().for_each(|it| it.until = it.until.max(until));
            }
            (LockAct::KeepAlive(_), Outcome::Ok { .. }) | (_, Outcome::Failed(Refusal::OldToken { .. })) => {
                self.lose_lock(client);
            }
            (LockAct::Save(_), _) => self.work_on(client, Some(ended)),
            (LockAct::KeepAlive(_) | LockAct::Release(_) | LockAct::Withdraw(_), _) => {}
        }
        self.plan_chore(client);
    }

    fn on_acquired(&mut self, open: &OpenOperation, outcome: &Outcome, until: SimTime, ended: RecordId) {
        let (client, lock) = (open.client, open.operation.key.clone());
        let state = &mut self.clients[client.slot()];
        let now = state.clock.read(self.now.time);
        let token = if let Outcome::Ok { values, swapped: true } = outcome { token_in(values) } else { None };
        if let Some(token) = token.filter(|_| until > now) {
            let (locking, holder) = (&mut state.locking, state.config.holder.as_ref());
            (locking.tenure, locking.token, locking.pieces) = (Some(Tenure { lock, token, until }), token, 0);
            locking.next_try = None;
            locking.next_renewal = holder.and_then(|holder| holder.renews_every).map(|every| now + every);
            locking.piece_ends = holder.map(|holder| now + holder.works);
            return;
        }
        if state.locking.tenure.is_none() {
            self.lose_lock(client);
        }
        // An answer that came too late, or from too few servers, is given back: nobody else need wait for its end.
        if let Some(token) = token.or(open.poll.map(|_| random_value(open.id))) {
            self.ask(client, &lock, LockAct::Withdraw(token), Some(ended));
        }
    }
}
