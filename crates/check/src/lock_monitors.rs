//! Monitors for the lock invariants (fencing tokens and leases), for any family that provides locks. They inspect
//! responses, the storage server's disk and the leases that clients believe they hold.

use std::collections::BTreeMap;

use netsplit_sim::base::{ClientId, Endpoint, OpId};
use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{Key, LockOp, LockPolicy, Protocol, Reply, StorageMode, Update};
use netsplit_sim::sim::{Command, Kind, Outcome, Payload, TraceRecord, World};

use super::invariant::{Invariant, ViolationLog};

/// Checks the lock invariants during a run: tokens grow, stale tokens are rejected, and leases don't overlap.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct LockMonitors {
    /// The pending acquisitions, each with the highest token that had been granted when it began.
    acquiring: BTreeMap<OpId, u64>,
    /// Every token that a client has received.
    granted: std::collections::BTreeSet<u64>,
    /// The file and token of every save. Kept for good, because the storage server may reply after the client has given
    /// up.
    saves: BTreeMap<OpId, (Key, u64)>,
    /// For each file, the highest token in a save that the storage server has acknowledged.
    acknowledged: BTreeMap<Key, u64>,
    /// For each file, the token last seen on the storage server's disk.
    on_disk: BTreeMap<Key, u64>,
    /// Whether a clock fault has violated the assumptions that leases rely on.
    has_clock_fault: bool,
}

impl LockMonitors {
    /// Checks the lock invariants after an event, given the trace `records` that it added. Violations go to `report`.
    #[doc(hidden)]
    pub fn check<P: Protocol>(&mut self, world: &World<P>, records: &[TraceRecord<P>], report: &mut ViolationLog) {
        let Some(terms) = P::locks(world.protocol()) else { return };
        for record in records {
            self.check_record::<P>(record, terms, report);
        }
        let storage = terms.storage_node(world.config().nodes).filter(|_| terms.storage == StorageMode::Checks);
        let files = storage.and_then(|node| P::files(world.node(node)?.disk().durable()));
        for (file, saved) in files.into_iter().flat_map(|files| files.iter()) {
            let before = self.on_disk.insert(file.clone(), saved.token).unwrap_or(0);
            report.require(saved.token >= before, Invariant::FenceNeverFalls, || {
                format!("the token of {file} on the storage's disk falls from {before} to {}", saved.token)
            });
        }
        if !self.has_clock_fault {
            check_single_lease(world, report);
        }
    }

    /// Tracks lock operations and clock faults in one trace record, and reports fencing token violations. `terms` is
    /// the lock service's configuration.
    fn check_record<P: Protocol>(&mut self, record: &TraceRecord<P>, terms: LockPolicy, report: &mut ViolationLog) {
        match &record.kind {
            Kind::Command(command) => self.has_clock_fault |= breaks_clock_assumptions(command, terms),
            Kind::Invoked { op, operation, .. } => match operation.update {
                Update::Lock(LockOp::Acquire) if !terms.are_independent => {
                    self.acquiring.insert(*op, self.granted.last().copied().unwrap_or(0));
                }
                Update::Lock(LockOp::Save(token)) if terms.storage == StorageMode::Checks => {
                    self.saves.insert(*op, (operation.key.clone(), token));
                }
                _ => {}
            },
            Kind::Ended { op, outcome } => {
                let (Some(before), Outcome::Ok { values, .. }) = (self.acquiring.remove(op), outcome) else { return };
                let Some(token) = token_in(values) else { return };
                let is_new = self.granted.insert(token);
                report.require(is_new && token > before, Invariant::TokensGrow, || match is_new {
                    true => format!("token {token} is handed out after token {before}"),
                    false => format!("token {token} is handed out twice"),
                });
            }
            Kind::Sent {
                from: Endpoint::Node(_),
                payload: Payload::Reply { request, reply: Reply::Done { .. } },
                ..
            } => {
                let Some((file, token)) = self.saves.get(&request.op) else { return };
                let highest = self.acknowledged.entry(file.clone()).or_default();
                report.require(token >= highest, Invariant::OldTokensRefused, || {
                    format!("the storage takes token {token} after token {highest}")
                });
                *highest = (*highest).max(*token);
            }
            _ => {}
        }
    }
}

/// Whether a command violates the clock assumptions that leases rely on.
fn breaks_clock_assumptions(command: &Command, terms: LockPolicy) -> bool {
    match command {
        Command::Sleep { stops_clock, .. } => *stops_clock,
        Command::SetDrift { drift, .. } => drift.0.unsigned_abs() > terms.drift_bound_ppm,
        Command::StepWall { .. } => terms.are_independent,
        _ => false,
    }
}

/// Checks that no two clients have a lease on the same lock that is unexpired by their own clocks. Two may still
/// believe they hold the lock if one of them hasn't checked its clock.
fn check_single_lease<P: Protocol>(world: &World<P>, report: &mut ViolationLog) {
    let now = world.now().time;
    let running = || {
        world
            .clients()
            .filter_map(|(id, client)| Some((id, client.tenure.filter(|it| it.until > client.clock.read(now))?)))
    };
    let name = |client: ClientId| &world.config().clients[client.slot()].name;
    for (one, lease) in running() {
        if let Some((other, _)) = running().find(|(other, its)| *other > one && its.lock == lease.lock) {
            report.require(false, Invariant::OneLockLease, || {
                format!("{} and {} both have a lease that still runs", name(one), name(other))
            });
        }
    }
}
