//! Traces a few reads request by request, in runs with fan-out or stragglers.

use std::collections::BTreeMap;

use netsplit_sim::base::{SimDuration, SimTime};

use crate::details::{TRACE_INTERVAL, TracedCall, TracedRequest};

/// The traced calls that haven't been put into a sample.
#[derive(Clone, Debug, Default)]
pub(super) struct Tracer {
    /// By the call's id, with whether its client is still waiting.
    calls: BTreeMap<u32, (TracedCall, bool)>,
    /// For each of their unanswered requests, its call and its index there.
    requests: BTreeMap<u32, (u32, usize)>,
    /// No call is traced before this time.
    next_at: SimTime,
}

impl Tracer {
    /// Traces a read if it is the first of its period.
    pub(super) fn on_call(&mut self, now: SimTime, call: u32) {
        if now >= self.next_at {
            self.next_at = SimTime(now.0 - now.0 % TRACE_INTERVAL.0) + TRACE_INTERVAL;
            let traced =
                TracedCall { began_at: now, latency: SimDuration::ZERO, has_succeeded: false, requests: Vec::new() };
            self.calls.insert(call, (traced, true));
        }
    }

    /// Notes that the request `id` is sent for a call, as part of an operation on a shard.
    pub(super) fn on_request(&mut self, now: SimTime, [call, id, operation]: [u32; 3], shard: u8, is_hedge: bool) {
        if let Some((traced, _)) = self.calls.get_mut(&call) {
            let start = now.since(traced.began_at);
            self.requests.insert(id, (call, traced.requests.len()));
            traced.requests.push(TracedRequest { operation, shard, is_hedge, start, end: start, has_succeeded: false });
        }
    }

    pub(super) fn on_request_ended(&mut self, now: SimTime, id: u32, has_succeeded: bool) {
        if let Some((call, at)) = self.requests.remove(&id)
            && let Some((traced, _)) = self.calls.get_mut(&call)
        {
            let request = &mut traced.requests[at];
            (request.end, request.has_succeeded) = (now.since(traced.began_at), has_succeeded);
        }
    }

    pub(super) fn on_call_ended(&mut self, now: SimTime, call: u32, has_succeeded: bool) {
        if let Some((traced, is_waiting)) = self.calls.get_mut(&call) {
            (traced.latency, traced.has_succeeded, *is_waiting) = (now.since(traced.began_at), has_succeeded, false);
        }
    }

    /// Removes and returns the calls that have ended, and have no unanswered request.
    pub(super) fn take_complete(&mut self) -> Vec<TracedCall> {
        let requests = &self.requests;
        let complete =
            self.calls.extract_if(.., |id, (_, is_waiting)| !*is_waiting && requests.values().all(|it| it.0 != *id));
        complete.map(|(_, (traced, _))| traced).collect()
    }
}
