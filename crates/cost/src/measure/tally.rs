//! Counts the failed requests, lost writes and stale reads of a finished run.

use std::collections::BTreeMap;
use std::ops::{Add, Range};

use netsplit_check::RecordedOp;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{Moment, NodeId, SimTime};
use netsplit_sim::protocol::{Element, Key, Update, Value};
use netsplit_sim::sim::Outcome;
use serde::{Deserialize, Serialize};

use crate::{ByKind, Kind};

/// What became of one kind of request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counts {
    /// The requests that began in the counted period.
    pub requests: u32,
    /// Those that were rejected or timed out. That includes the ones that a partition hit just before or after that period.
    pub failed: u32,
    /// Writes that were acknowledged and then lost, or reads that missed the latest acknowledged write.
    pub wrong: u32,
    /// How many succeeded, and the sum of their latencies.
    pub succeeded: u32,
    pub latency_us: u64,
}

/// The result of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub counts: ByKind<Counts>,
    /// The moment at which its link opens, and the trace hash there.
    pub(super) opening: (Moment, u64),
}

impl Add for Counts {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            requests: self.requests + other.requests,
            failed: self.failed + other.failed,
            wrong: self.wrong + other.wrong,
            succeeded: self.succeeded + other.succeeded,
            latency_us: self.latency_us + other.latency_us,
        }
    }
}

impl Counts {
    pub(super) fn failed_share(self) -> f64 {
        f64::from(self.failed) / f64::from(self.requests.max(1))
    }

    pub(super) fn wrong_share(self) -> f64 {
        f64::from(self.wrong) / f64::from(self.requests.max(1))
    }

    /// The mean latency of the requests that succeeded.
    #[must_use]
    pub fn latency_ms(self) -> f64 {
        self.latency_us as f64 / 1e3 / f64::from(self.succeeded.max(1))
    }
}

/// An acknowledged append.
struct Write<'h> {
    acknowledged_at: SimTime,
    element: &'h Element,
    is_lost: bool,
}

fn contains(values: &[Value], element: &Element) -> bool {
    values.iter().any(|value| matches!(value, Value::List(list) if list.contains(element)))
}

/// An operation's write, if it is one and was acknowledged. The replicas have converged, so any of them shows whether it is lost.
fn acknowledged_write<'h>(world: &dyn AnyWorld, op: &'h RecordedOp) -> Option<Write<'h>> {
    let (Update::Append(element), Some((at, Outcome::Ok { .. }))) = (&op.operation.update, &op.end) else {
        return None;
    };
    let stored = world.values(NodeId(1), &op.operation.key).unwrap_or_default();
    Some(Write { acknowledged_at: *at, element, is_lost: !contains(&stored, element) })
}

/// Counts the requests that began within `counted`.
pub(super) fn count(world: &dyn AnyWorld, counted: Range<SimTime>, has_leader: bool) -> ByKind<Counts> {
    let history = world.history();
    let mut writes: BTreeMap<&Key, Vec<Write<'_>>> = BTreeMap::new();
    for op in history.operations() {
        // Once a failover has discarded a write, every read misses it. That is the lost write's harm, and counts once.
        let write = acknowledged_write(world, op).filter(|write| !(has_leader && write.is_lost));
        writes.entry(&op.operation.key).or_default().extend(write);
    }
    let is_stale = |op: &RecordedOp, values: &[Value]| {
        let earlier = writes[&op.operation.key].iter().filter(|write| write.acknowledged_at < op.invoked_at);
        earlier.max_by_key(|write| write.acknowledged_at).is_some_and(|latest| !contains(values, latest.element))
    };
    let mut all = ByKind::<Counts>::default();
    for op in history.operations() {
        let kind = if op.operation.update.is_read() { Kind::Read } else { Kind::Write };
        let counts = &mut all[kind];
        counts.failed += u32::from(!op.is_ok());
        let is_lost = || acknowledged_write(world, op).is_some_and(|write| write.is_lost);
        if !counted.contains(&op.invoked_at) {
            // A failover also discards the last writes before the partition, which hadn't been replicated yet.
            counts.wrong += u32::from(has_leader && is_lost());
            continue;
        }
        counts.requests += 1;
        let Some((ended_at, Outcome::Ok { values, .. })) = &op.end else { continue };
        counts.succeeded += 1;
        counts.latency_us += ended_at.since(op.invoked_at).0;
        counts.wrong += u32::from(match kind {
            Kind::Write => is_lost(),
            Kind::Read => is_stale(op, values),
        });
    }
    all
}
