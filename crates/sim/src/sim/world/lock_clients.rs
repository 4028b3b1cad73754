//! Clients that hold locks: what they believe after each response, and what their programs do next. A client learns
//! that it has lost a lock only from its own clock, from a failed renewal, or from a storage server that rejects its
//! token.

use super::{Event, Kind, OpenOperation, World};
use crate::base::{ClientId, RecordId, SimTime};
use crate::protocol::locks::{random_value, token_in};
use crate::protocol::{Key, LockOp, Operation, Protocol, Refusal, Update};
use crate::sim::Outcome;
use crate::sim::holder::{HeldLease, LockTimer};

impl<P: Protocol> World<P> {
    /// Starts or stops a client's automatic cycle of acquiring a lock, working and releasing it, if it has one. Its
    /// lease is unaffected.
    pub(super) fn set_holder_running(&mut self, client: ClientId, is_running: bool) {
        let state = &mut self.clients[client.slot()];
        let Some(holder) = &state.config.holder else { return };
        let starts = is_running && !state.lock_state.is_running && state.lock_state.lease.is_none();
        if starts {
            state.lock_state.next_acquire = Some(holder.start);
        }
        state.lock_state.is_running = is_running;
        self.schedule_lock_timer(client);
    }

    /// Fills the client's fencing token into a lock operation. A client that releases a lock stops relying on it at
    /// once.
    pub(super) fn attach_token(&mut self, client: ClientId, operation: &mut Operation) {
        let Update::Lock(act) = &mut operation.update else { return };
        let state = &mut self.clients[client.slot()];
        *act = act.with_token(state.lock_state.token);
        if state.lock_state.lease.as_ref().is_some_and(|it| *act == LockOp::Release(it.token)) {
            let rests = state.config.holder.as_ref().and_then(|holder| holder.rests);
            state.lock_state.drop_lease(rests.map(|rests| state.clock.read(self.now.time) + rests));
        }
    }

    /// A lock client's next timed action (acquire, renew, finish work or expire), and when it is due by its own clock.
    fn next_lock_timer(&self, client: ClientId) -> Option<(SimTime, LockTimer)> {
        let saves = |open: &&OpenOperation| open.client == client && open.operation.update.is_save();
        let is_saving = self.open_operations().any(|open| saves(&open));
        self.clients[client.slot()].lock_state.next_timer(is_saving)
    }

    /// Schedules the event for a lock client's next timed action, replacing any earlier one. A sleeping client gets
    /// none.
    pub(super) fn schedule_lock_timer(&mut self, client: ClientId) {
        let next = self.next_lock_timer(client);
        let state = &mut self.clients[client.slot()];
        state.lock_state.generation += 1;
        if let Some((due, _)) = next.filter(|_| state.deferred.is_none()) {
            let event = Event::LockTimer { client, generation: state.lock_state.generation };
            self.queue.push(state.clock.true_time_of(due).max(self.now.time), event);
        }
    }

    /// Runs a lock client's earliest timed action: acquiring, renewing, finishing work or noticing expiry. After a
    /// sleep, these run in the order in which they fell due, so a unit of work is saved even though the lease expired
    /// long ago.
    pub(super) fn on_lock_timer(&mut self, client: ClientId) {
        let Some((_, timer)) = self.next_lock_timer(client) else { return };
        let state = &mut self.clients[client.slot()];
        let (now, config) = (state.clock.read(self.now.time), state.config.clone());
        let is_expired = state.lock_state.lease.as_ref().is_some_and(|it| it.until <= now);
        match (timer, &config.holder) {
            (LockTimer::Acquire, Some(holder)) => {
                state.lock_state.next_acquire = None;
                self.invoke_lock_op(client, &holder.lock, LockOp::Acquire, None);
            }
            (LockTimer::Renew, Some(holder)) => {
                state.lock_state.next_renewal = holder.renews_every.map(|every| now + every);
                self.invoke_lock_op(client, &holder.lock, LockOp::KeepAlive(0), None);
            }
            (LockTimer::FinishWork, Some(holder)) if !(holder.looks_first && is_expired) => {
                state.lock_state.work_ends = None;
                match &holder.file {
                    Some(file) => self.invoke_lock_op(client, file, LockOp::Save(0), None),
                    None => self.finish_work_unit(client, None),
                }
            }
            _ => {
                self.lose_lock(client);
                self.record(None, &Kind::LeaseOver { client });
            }
        }
        self.schedule_lock_timer(client);
    }

    /// Makes a client invoke the lock operation `act` on `key`.
    fn invoke_lock_op(&mut self, client: ClientId, key: &Key, act: LockOp, cause: Option<RecordId>) {
        self.invoke(client, Operation { key: key.clone(), update: Update::Lock(act) }, None, false, cause);
    }

    /// Makes a client give up its lease and, if it acquires locks automatically, try again after its retry interval.
    fn lose_lock(&mut self, client: ClientId) {
        let state = &mut self.clients[client.slot()];
        let again = state.config.holder.as_ref().map(|holder| state.clock.read(self.now.time) + holder.tries_every);
        state.lock_state.drop_lease(again);
    }

    /// Counts a unit of work that a client did under its lock, then begins the next one or releases the lock.
    fn finish_work_unit(&mut self, client: ClientId, cause: Option<RecordId>) {
        let state = &mut self.clients[client.slot()];
        let config = state.config.clone();
        let Some(holder) = &config.holder else { return };
        state.lock_state.units_done += 1;
        if holder.pieces.is_some_and(|pieces| state.lock_state.units_done >= pieces) {
            self.invoke_lock_op(client, &holder.lock, LockOp::Release(0), cause);
        } else {
            state.lock_state.work_ends = Some(state.clock.read(self.now.time) + holder.works);
        }
    }

    /// Updates a client's lease and its next timed action when a lock operation ends. `ended` is the trace record of
    /// that end.
    pub(super) fn on_lock_outcome(&mut self, open: &OpenOperation, outcome: &Outcome, ended: RecordId) {
        let (client, Update::Lock(act)) = (open.client, &open.operation.update) else { return };
        let state = &mut self.clients[client.slot()];
        // The service started the lease after the client sent its request, so the client's expiry is never later than
        // the service's.
        let safe_duration = P::locks(&self.protocol).map(|policy| policy.safe_duration()).unwrap_or_default();
        let own = state.config.holder.as_ref().and_then(|holder| holder.gives_up_after);
        let until = open.invoked_at_local + own.map_or(safe_duration, |own| own.min(safe_duration));
        let is_current_lease = state.lock_state.lease.as_ref().is_some_and(|it| act.token() == Some(it.token));
        match (act, outcome) {
            (LockOp::Acquire, _) => self.on_acquired(open, outcome, until, ended),
            _ if !is_current_lease => {}
            (LockOp::KeepAlive(_), Outcome::Ok { swapped: true, .. }) => {
                state.lock_state.lease.iter_mut().for_each(|it| it.until = it.until.max(until));
            }
            (LockOp::KeepAlive(_), Outcome::Ok { .. }) | (_, Outcome::Failed(Refusal::OldToken { .. })) => {
                self.lose_lock(client);
            }
            (LockOp::Save(_), _) => self.finish_work_unit(client, Some(ended)),
            (LockOp::KeepAlive(_) | LockOp::Release(_) | LockOp::Withdraw(_), _) => {}
        }
        self.schedule_lock_timer(client);
    }

    /// Handles the outcome of a lock acquisition: starts a lease that lasts `until` by the client's clock, or withdraws
    /// a grant that is late or partial. `ended` is the trace record of the outcome.
    fn on_acquired(&mut self, open: &OpenOperation, outcome: &Outcome, until: SimTime, ended: RecordId) {
        let (client, lock) = (open.client, open.operation.key.clone());
        let state = &mut self.clients[client.slot()];
        let now = state.clock.read(self.now.time);
        let token = if let Outcome::Ok { values, swapped: true } = outcome { token_in(values) } else { None };
        if let Some(token) = token.filter(|_| until > now) {
            let (locking, holder) = (&mut state.lock_state, state.config.holder.as_ref());
            (locking.lease, locking.token, locking.units_done) = (Some(HeldLease { lock, token, until }), token, 0);
            locking.next_acquire = None;
            locking.next_renewal = holder.and_then(|holder| holder.renews_every).map(|every| now + every);
            locking.work_ends = holder.map(|holder| now + holder.works);
            return;
        }
        if state.lock_state.lease.is_none() {
            self.lose_lock(client);
        }
        // If the grant came too late, or from too few nodes, release it, so that other clients needn't wait for it to
        // expire.
        if let Some(token) = token.or(open.quorum.map(|_| random_value(open.id))) {
            self.invoke_lock_op(client, &lock, LockOp::Withdraw(token), Some(ended));
        }
    }
}
