//! Monitors for the invariants of locks, F1 to F4, whichever family hands them out. They look at answers, at the storage's disk and at
//! what clients believe.

use std::collections::BTreeMap;

use netsplit_sim::base::{ClientId, Endpoint, OpId};
use netsplit_sim::protocol::locks::token_in;
use netsplit_sim::protocol::{Key, LockAct, LockTerms, Protocol, Reply, StorageMode, Update};
use netsplit_sim::sim::{Command, Kind, Outcome, Payload, TraceRecord, World};

use super::invariant::{Invariant, Report};

#[derive(Clone, Debug, Default)]
#[doc(hidden)]
pub struct LockMonitors {
    /// The acquisitions that are pending, each with the highest token that anybody had been told when it began.
    acquiring: BTreeMap<OpId, u64>,
    told: std::collections::BTreeSet<u64>,
    /// Every save, since the storage may answer one that its client has given up.
    saves: BTreeMap<OpId, (Key, u64)>,
    /// For each file, the highest token that the storage has said ok to, and the token on its disk.
    confirmed: BTreeMap<Key, u64>,
    on_disk: BTreeMap<Key, u64>,
    /// Whether a clock has done what leases do not allow for.
    has_wild_clock: bool,
}

impl LockMonitors {
    /// Checks the cluster after an event, with its new records.
    #[doc(hidden)]
    pub fn see<P: Protocol>(&mut self, world: &World<P>, records: &[TraceRecord<P>], report: &mut Report) {
        let Some(terms) = P::locks(world.protocol()) else { return };
        for record in records {
            self.read::<P>(record, terms, report);
        }
        let storage = terms.storage_of(world.config().nodes).filter(|_| terms.storage == StorageMode::Checks);
        let files = storage.and_then(|node| P::files(world.node(node)?.disk().durable()));
        for (file, saved) in files.into_iter().flat_map(|files| files.iter()) {
            let before = self.on_disk.insert(file.clone(), saved.token).unwrap_or(0);
            report.must(saved.token >= before, Invariant::FenceNeverFalls, || {
                format!("the token of {file} on the storage's disk falls from {before} to {}", saved.token)
            });
        }
        if !self.has_wild_clock {
            one_lease(world, report);
        }
    }

    fn read<P: Protocol>(&mut self, record: &TraceRecord<P>, terms: LockTerms, report: &mut Report) {
        match &record.kind {
            Kind::Command(command) => self.has_wild_clock |= is_wild(command, terms),
            Kind::Invoked { op, operation, .. } => match operation.update {
                Update::Lock(LockAct::Acquire) if !terms.are_independent => {
                    self.acquiring.insert(*op, self.told.last().copied().unwrap_or(0));
                }
                Update::Lock(LockAct::Save(token)) if terms.storage == StorageMode::Checks => {
                    self.saves.insert(*op, (operation.key.clone(), token));
                }
                _ => {}
            },
            Kind::Ended { op, outcome } => {
                let (Some(before), Outcome::Ok { values, .. }) = (self.acquiring.remove(op), outcome) else { return };
                let Some(token) = token_in(values) else { return };
                let is_new = self.told.insert(token);
                report.must(is_new && token > before, Invariant::TokensGrow, || match is_new {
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
                let highest = self.confirmed.entry(file.clone()).or_default();
                report.must(token >= highest, Invariant::OldTokensRefused, || {
                    format!("the storage takes token {token} after token {highest}")
                });
                *highest = (*highest).max(*token);
            }
            _ => {}
        }
    }
}

/// Whether a command takes a clock beyond what leases allow for.
fn is_wild(command: &Command, terms: LockTerms) -> bool {
    match command {
        Command::Sleep { stops_clock, .. } => *stops_clock,
        Command::SetDrift { drift, .. } => drift.0.unsigned_abs() > terms.drift_bound_ppm,
        Command::StepWall { .. } => terms.are_independent,
        _ => false,
    }
}

/// F4. Two may believe, if one of them has not looked at its clock. No two may be right by their clocks.
fn one_lease<P: Protocol>(world: &World<P>, report: &mut Report) {
    let now = world.now().time;
    let running = || {
        world
            .clients()
            .filter_map(|(id, client)| Some((id, client.tenure.filter(|it| it.until > client.clock.read(now))?)))
    };
    let name = |client: ClientId| &world.config().clients[client.slot()].name;
    for (one, tenure) in running() {
        if let Some((other, _)) = running().find(|(other, its)| *other > one && its.lock == tenure.lock) {
            report.must(false, Invariant::OneLockLease, || {
                format!("{} and {} both have a lease that still runs", name(one), name(other))
            });
        }
    }
}
