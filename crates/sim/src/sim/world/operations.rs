//! Operations: invoked by a client, attempted at nodes, ended with one of three outcomes. An operation has failed only
//! if every attempt was definitely not applied.

use super::{Event, Kind, OpenOperation, Payload, World};
use crate::base::{ClientId, Endpoint, NodeId, OpId, RecordId, RequestId};
use crate::protocol::{Context, Operation, Protocol, Reply, Request, SessionStamp, Update, Value};
use crate::sim::client::{AttemptEnd, Deferred, Outcome, QuorumResponses};
use crate::sim::waits::Drops;
use crate::sim::workload::Pace;

impl<P: Protocol> World<P> {
    /// Makes a client start invoking operations by itself: its workload, and its lock cycle if it has one.
    pub(super) fn start_workload(&mut self, client: ClientId) {
        self.set_holder_running(client, true);
        let now = self.now.time;
        let state = &mut self.clients[client.slot()];
        let Some(generator) = &mut state.generator else { return };
        if state.is_running {
            return;
        }
        state.is_running = true;
        state.workload_generation += 1;
        let is_closed_loop = matches!(generator.workload.pace, Pace::Closed { .. });
        if is_closed_loop && self.open.values().any(|open| open.client == client && open.is_from_workload) {
            // The end of that operation schedules the next one: starting here as well would create a second loop.
            return;
        }
        let first = generator.workload.start.max(now + generator.pause_before(state.invoked));
        let run = state.workload_generation;
        self.queue.push(first, Event::Invoke { client, generation: run });
    }

    /// Stops a client from invoking further operations by itself. Pending operations continue.
    pub(super) fn stop_workload(&mut self, client: ClientId) {
        self.set_holder_running(client, false);
        self.clients[client.slot()].is_running = false;
    }

    /// Invokes the next operation of a client's workload, or lets its next virtual user arrive, now that it is due.
    pub(super) fn on_invoke_due(&mut self, client: ClientId) {
        let now = self.now.time;
        let state = &mut self.clients[client.slot()];
        let n = state.invoked;
        let Some(generator) = &mut state.generator else { return };
        if generator.workload.as_pool().is_some() {
            return self.on_arrival(client);
        }
        if !generator.has_next(n, now, state.last_script_outcome.as_ref()) {
            state.is_running = false;
            return;
        }
        let key = generator.key(n);
        let last_seen = state.last_seen.get(&key).cloned().flatten();
        let operation = match state.counter_amount {
            Some(amount @ 1..) if n.is_multiple_of(2) => Operation { key, update: Update::Add(amount.into()) },
            Some(_) => Operation { key, update: Update::Read },
            None => generator.operation(n, key, last_seen),
        };
        state.invoked += 1;
        if let Pace::Open { .. } = generator.workload.pace {
            self.schedule_next(client);
        }
        self.invoke(client, operation, None, true, None);
    }

    /// Schedules the next operation of a client's workload after its pause, if the workload is running.
    fn schedule_next(&mut self, client: ClientId) {
        let state = &mut self.clients[client.slot()];
        let Some(generator) = state.generator.as_mut().filter(|_| state.is_running) else { return };
        let due = self.now.time + generator.pause_before(state.invoked);
        let run = state.workload_generation;
        self.queue.push(due, Event::Invoke { client, generation: run });
    }

    /// Starts a client operation and makes its first attempt, or defers it while the client is asleep. `pinned` is the
    /// node that all attempts must go to, if any.
    pub(super) fn invoke(
        &mut self,
        client: ClientId,
        mut operation: Operation,
        pinned: Option<NodeId>,
        is_from_workload: bool,
        cause: Option<RecordId>,
    ) {
        if let Some(deferred) = &mut self.clients[client.slot()].deferred {
            return deferred.push(Deferred::Invoke { operation, contact: pinned, cause });
        }
        self.attach_token(client, &mut operation);
        let is_about_lock = operation.update.lock().is_some();
        let pinned = pinned.or_else(|| self.storage().filter(|_| operation.update.is_save()));
        let asks_all =
            is_about_lock && pinned.is_none() && P::locks(&self.protocol).is_some_and(|it| it.are_independent);
        let id = OpId(self.next_op);
        self.next_op += 1;
        self.counters.invoked += 1;
        let invoked = Kind::Invoked { op: id, client, operation };
        let record = self.record(cause, &invoked);
        let Kind::Invoked { operation, .. } = invoked else { unreachable!("it was made just now") };
        let session = self.next_stamp(client);
        self.clients[client.slot()].tally.invoked += 1;
        let open = OpenOperation {
            id,
            client,
            operation,
            invoked_at: self.now.time,
            attempt: 0,
            contact: NodeId(1),
            pinned,
            session,
            contexts_sent: None,
            is_waiting: false,
            unknown_attempts: Vec::new(),
            last_refusal: None,
            record,
            is_from_workload,
            step: None,
            drops: Drops::default(),
            invoked_at_local: self.clients[client.slot()].clock.read(self.now.time),
            quorum: asks_all.then(QuorumResponses::default),
        };
        self.open.insert(id, Box::new(open));
        self.attempt(id, record);
        if is_about_lock {
            self.schedule_lock_timer(client);
        }
    }

    /// Numbers a new operation of a client that keeps a session, and states up to which operation the client has all
    /// replies.
    fn next_stamp(&mut self, client: ClientId) -> Option<SessionStamp> {
        if !self.clients[client.slot()].config.session {
            return None;
        }
        let mut of_client = self.open.values().filter(|open| open.client == client);
        let oldest_open = of_client.find_map(|open| open.session).map(|stamp| stamp.sequence);
        Some(self.clients[client.slot()].next_stamp(client, oldest_open))
    }

    /// Sends the next attempt of a pending client operation to a node, or to all nodes for Redlock, and starts its
    /// timeout.
    pub(super) fn attempt(&mut self, op: OpId, cause: RecordId) {
        let nodes = self.contact_count();
        let healthy = self.open.get(&op).and_then(|open| self.healthy_nodes(open.client));
        let Some(open) = self.open.get_mut(&op) else { return };
        let (client, is_read) = (&mut self.clients[open.client.slot()], open.operation.update.is_read());
        open.contact = open.pinned.unwrap_or_else(|| {
            let wanted = client.choose_contact(nodes, is_read);
            healthy.map_or(wanted, |healthy| client.healthy_contact(wanted, healthy, nodes, is_read))
        });
        open.attempt += 1;
        open.is_waiting = true;
        open.drops.clear();
        open.quorum = open.quorum.map(|_| QuorumResponses::default());
        let asks_all = open.quorum.is_some();
        let (id, to, from) = (open.request(), open.contact, open.client);
        let context = if P::keeps_pasts(&self.protocol) {
            let (carried, context) = client.causal_deps.for_request();
            open.contexts_sent.get_or_insert(carried);
            context
        } else {
            client.contexts.get(&open.operation.key).cloned().unwrap_or_default()
        };
        let request = Request { id, operation: open.operation.clone(), session: open.session, context };
        let timeout_at = self.now.time + client.config.timeout;
        let attempted = self.record(Some(cause), &Kind::Attempted { request: id, to });
        self.queue.push(timeout_at, Event::Timeout { op, attempt: id.attempt });
        let payload = Payload::Request(Box::new(request));
        if asks_all {
            self.send_to_all(from.into(), &payload, attempted);
        } else {
            self.send(from.into(), to.into(), payload, attempted);
        }
    }

    /// Handles a response at a client; one for an operation that has ended has no effect. `delivered` is the trace
    /// record of its delivery.
    pub(super) fn client_receives(&mut self, from: Endpoint, payload: Payload<P::Message>, delivered: RecordId) {
        let Some(payload) = self.tally_response(from, payload) else { return };
        match payload {
            Payload::Reply { request, reply: Reply::Done { values, context, swapped } } => {
                self.on_done(request, values, context, swapped, delivered);
            }
            Payload::Reply { request, reply: Reply::Refused(refusal) } => {
                self.on_rejected(request, refusal, delivered);
            }
            Payload::Reply { request, reply: Reply::GaveUp } => {
                self.on_unknown_outcome(request, AttemptEnd::GaveUp, delivered)
            }
            Payload::Reset { request } => self.on_unknown_outcome(request, AttemptEnd::Reset, delivered),
            Payload::Node(_) | Payload::Request(_) => unreachable!("only nodes get what nodes get"),
        }
    }

    /// Ends an operation on a successful reply, and keeps the reply's causal `context` for later requests. `swapped` is
    /// false if a condition, as in compare-and-set, failed. `delivered` is the reply's trace record.
    fn on_done(
        &mut self,
        request: RequestId,
        values: Vec<Value>,
        context: Context,
        swapped: bool,
        delivered: RecordId,
    ) {
        let Some(open) = self.open.get(&request.op) else { return };
        let key = open.operation.key.clone();
        let client = &mut self.clients[open.client.slot()];
        client.on_success();
        if context.0.is_some() && P::keeps_pasts(&self.protocol) {
            client.causal_deps.record_reply(open.contexts_sent.unwrap_or(0), context);
        } else if context.0.is_some() {
            client.contexts.insert(key.clone(), context);
        }
        let swaps = client.generator.as_ref().is_some_and(|generator| generator.workload.mix.cas > 0);
        if swaps && let Some(seen) = last_seen(&open.operation.update, &values, swapped) {
            client.last_seen.insert(key, seen);
        }
        let cause = self.record(Some(delivered), &Kind::AttemptEnded { request, end: AttemptEnd::Answered });
        self.end_operation(request.op, Outcome::Ok { values, swapped }, cause);
    }

    /// Ends a pending client operation: counts and records its outcome, and continues the client's workload, script or
    /// lock cycle.
    pub(super) fn end_operation(&mut self, op: OpId, outcome: Outcome, cause: RecordId) {
        let Some(open) = self.open.remove(&op) else { return };
        let client = &mut self.clients[open.client.slot()];
        match &outcome {
            Outcome::Ok { values, .. } => {
                self.counters.ok += 1;
                client.tally.ok += 1;
                if open.operation.update.is_read() {
                    client.last_read = Some(values.clone());
                }
            }
            Outcome::Failed(_) => {
                self.counters.failed += 1;
                client.tally.failed += 1;
            }
            Outcome::Unknown => {
                self.counters.unknown += 1;
                client.tally.unknown += 1;
            }
        }
        let ended = Kind::Ended { op, outcome };
        let record = self.record(Some(cause), &ended);
        if let Kind::Ended { outcome, .. } = &ended {
            self.on_lock_outcome(&open, outcome, record);
            if let Some(step) = open.step {
                self.on_step_ended(open.client, step, outcome, record);
            }
        }
        let client = &mut self.clients[open.client.slot()];
        if let Kind::Ended { outcome, .. } = ended {
            let has_script = client.generator.as_ref().is_some_and(|generator| !generator.workload.errand.is_empty());
            if open.is_from_workload && has_script {
                client.last_script_outcome = Some(outcome.clone());
            }
            client.last_outcome = Some(outcome);
        }
        let is_closed_loop = |pace| matches!(pace, Pace::Closed { .. });
        let generator = client.generator.as_ref();
        if open.is_from_workload && generator.is_some_and(|generator| is_closed_loop(generator.workload.pace)) {
            self.schedule_next(open.client);
        }
    }
}

/// The value that a client knows its key to have after a reply, for its next compare-and-set: what it read or wrote.
/// `None` if it has learned nothing new, `Some(None)` if the key has no value.
fn last_seen(update: &Update, values: &[Value], swapped: bool) -> Option<Option<Value>> {
    match update {
        Update::Read | Update::ReadAt(_) => Some(values.first().cloned()),
        Update::CompareAndSet { .. } if !swapped => Some(values.first().cloned()),
        Update::Write(value) | Update::CompareAndSet { value, .. } => Some(Some(value.clone())),
        Update::Delete => Some(None),
        Update::Append(_) | Update::Add(_) | Update::Include(_) | Update::Exclude(_) | Update::Lock(_) => None,
    }
}
