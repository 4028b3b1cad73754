//! Attempts that timed out or were rejected: whether the client retries, at which node, and after what backoff. How an
//! operation ends is in `operations`.

use super::{Event, Kind, World};
use crate::base::{Endpoint, NodeId, NodeSet, OpId, RecordId, RequestId, SimDuration};
use crate::protocol::{Protocol, Refusal};
use crate::sim::client::{AttemptEnd, Outcome};

impl<P: Protocol> World<P> {
    /// Handles a node's rejection of a client's attempt: retries, at the hinted leader if there is one, or ends the
    /// operation. `delivered` is the rejection's trace record.
    pub(super) fn on_rejected(&mut self, request: RequestId, refusal: Refusal, delivered: RecordId) {
        let nodes = self.contact_count();
        let healthy = self.healthy_nodes(request.client);
        let Some(open) = self.open.get_mut(&request.op) else { return };
        open.last_refusal = Some(refusal);
        if !(open.is_waiting && open.attempt == request.attempt) {
            // The rejection is late, but proves that this attempt was not applied.
            open.unknown_attempts.retain(|&attempt| attempt != request.attempt);
            return;
        }
        open.is_waiting = false;
        let hint = match refusal {
            Refusal::NotLeader { hint } => hint,
            Refusal::Unsupported | Refusal::WrongType | Refusal::Unavailable | Refusal::Down => None,
            Refusal::OldToken { .. } => None,
        };
        if open.pinned.is_none() {
            let is_read = open.operation.update.is_read();
            self.clients[open.client.slot()].fail_over(open.contact, hint, nodes, is_read);
        }
        let may_retry = !matches!(refusal, Refusal::Unsupported | Refusal::WrongType | Refusal::OldToken { .. });
        let follows_hint = open.pinned.is_none() && hint.is_some_and(|it| healthy.is_none_or(|all| all.contains(it)));
        let end = AttemptEnd::Refused(refusal);
        let cause = self.record(Some(delivered), &Kind::AttemptEnded { request, end });
        self.retry_or_end(request.op, may_retry, follows_hint, cause);
    }

    /// Handles a response that leaves an attempt's outcome unknown, such as a connection reset: retries or ends the
    /// operation. `delivered` is the response's trace record.
    pub(super) fn on_unknown_outcome(&mut self, request: RequestId, end: AttemptEnd, delivered: RecordId) {
        if self.open.get(&request.op).is_some_and(|open| open.is_waiting && open.attempt == request.attempt) {
            let cause = self.record(Some(delivered), &Kind::AttemptEnded { request, end });
            self.mark_attempt_unknown(request, cause);
        }
    }

    /// Handles the timeout of an operation's current attempt: records who was waiting for whom, then retries or ends
    /// it.
    pub(super) fn on_timeout(&mut self, op: OpId) {
        let Some(open) = self.open.get(&op) else { return };
        let (request, contact, client) = (open.request(), open.contact, open.client);
        let (began, drops) = (open.record, open.drops.to_vec());
        let cause = self.record(Some(began), &Kind::AttemptEnded { request, end: AttemptEnd::TimedOut });
        let members: NodeSet = [contact].into_iter().collect();
        self.record(Some(cause), &Kind::WaitingFor { party: client.into(), members, drops });
        self.record_pending_waits(request, cause);
        self.mark_attempt_unknown(request, cause);
    }

    /// For each node that is waiting on behalf of this attempt, records which other nodes have not responded.
    fn record_pending_waits(&mut self, request: RequestId, cause: RecordId) {
        for slot in 0..self.nodes.len() {
            let Some((members, drops)) = self.nodes[slot].waits.for_request(request) else { continue };
            let party = Endpoint::Node(NodeId::from_slot(slot));
            self.record(Some(cause), &Kind::WaitingFor { party, members, drops });
        }
    }

    /// Notes that an attempt may or may not have been applied, fails over to another node, and retries or ends the
    /// operation.
    fn mark_attempt_unknown(&mut self, request: RequestId, cause: RecordId) {
        let nodes = self.contact_count();
        // A client that knows that it reaches only a minority has nowhere better to go.
        let may_fail_over = self.healthy_nodes(request.client).is_none_or(|it| 2 * it.len() > usize::from(nodes));
        let Some(open) = self.open.get_mut(&request.op) else { return };
        open.is_waiting = false;
        open.unknown_attempts.push(request.attempt);
        let client = &mut self.clients[open.client.slot()];
        if open.pinned.is_none() && may_fail_over {
            client.fail_over(open.contact, None, nodes, open.operation.update.is_read());
        }
        let may_retry = client.config.retry.after_unknown;
        self.retry_or_end(request.op, may_retry, false, cause);
    }

    /// Schedules an operation's next attempt, with no backoff if `at_once`. If no retry is allowed or left, ends it as
    /// failed or unknown.
    fn retry_or_end(&mut self, op: OpId, may_retry: bool, at_once: bool, cause: RecordId) {
        let Some(open) = self.open.get(&op) else { return };
        let client = &mut self.clients[open.client.slot()];
        if !may_retry || open.attempt >= client.config.retry.attempts {
            let outcome = match open.last_refusal.filter(|_| open.unknown_attempts.is_empty()) {
                Some(refusal) => Outcome::Failed(refusal),
                None => Outcome::Unknown,
            };
            return self.end_operation(op, outcome, cause);
        }
        let next = open.attempt + 1;
        let wait = if at_once { SimDuration::ZERO } else { client.draw_backoff(next) };
        self.queue.push(self.now.time + wait, Event::Retry { op, attempt: next });
    }

    /// Makes an operation's next attempt, now that its backoff is over.
    pub(super) fn on_retry_due(&mut self, op: OpId) {
        if let Some(open) = self.open.get(&op) {
            let cause = open.record;
            self.attempt(op, cause);
        }
    }
}
