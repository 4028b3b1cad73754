//! What becomes of writes that clients were told are done: they are on the disks that the settings say (B2, B3), no primary confirms
//! any once a newer epoch has begun (B5), and the next primaries have them (B7).

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{NodeId, RequestId};
use netsplit_sim::protocol::Reply;
use netsplit_sim::sim::{Kind, Payload, World};

use super::Look;
use super::leases::Leases;
use crate::backup::node::{Backup, Position};

#[derive(Clone, Debug, Default)]
pub(super) struct Answers {
    /// The latest confirmed write: every log that has it has all earlier ones too.
    latest: Position,
    /// The latest epoch whose primary was compared with that.
    compared: u64,
}

impl Answers {
    pub(super) fn see(&mut self, look: &Look<'_>, leases: &Leases, report: &mut Report) {
        self.see_new_primary(look, leases.newest, report);
        for record in look.records {
            if let Kind::Sent {
                from,
                payload: Payload::Reply { request, reply: Reply::Done { swapped: true, .. } },
                ..
            } = &record.kind
                && let Some(node) = from.node()
                && !is_read(look.world, *request)
            {
                self.see_answer(look, (node, *request), leases, report);
            }
        }
    }

    fn see_answer(
        &mut self,
        look: &Look<'_>,
        (node, request): (NodeId, RequestId),
        leases: &Leases,
        report: &mut Report,
    ) {
        let Some(place) = on_disk(look.world, node, request) else {
            let seen = || format!("{request} was confirmed, but is not on the disk of {node}");
            return report.must(false, Invariant::ConfirmedIsStored, seen);
        };
        self.latest = self.latest.max(place);
        let server = look.world.node(node).and_then(|slot| slot.process());
        let Some((server, leadership)) = server.and_then(|server| Some((server, server.leadership()?))) else { return };
        let (epoch, newest) = (server.epoch(), leases.newest);
        if !leases.has_drifted && look.config.has_failover() && look.config.fencing {
            let seen = || format!("{node} confirms {request} in epoch {epoch}, but epoch {newest} has begun");
            report.must(epoch >= newest, Invariant::OlderEpochsEnd, seen);
        }
        // Its backups may follow the new primary by now, and have dropped what they had acknowledged.
        if !look.config.fencing && epoch < newest {
            return;
        }
        // A backup that keeps nothing may have restarted since it acknowledged, and no primary can know that.
        if !look.config.keeps_data {
            return;
        }
        let need = if leadership.is_alone() { 0 } else { usize::from(look.config.wait_for_replica_count) };
        let has = |other: &NodeId| *other != node && holds(look.world, *other, place);
        let have = look.world.nodes().map(|(other, _)| other).filter(has).count();
        let seen = || format!("{request} was confirmed when {have} backups had it, but it needs {need}");
        report.must(have >= need, Invariant::ConfirmedIsCopied, seen);
    }

    /// Compares the log of a new primary with what was confirmed before.
    fn see_new_primary(&mut self, look: &Look<'_>, newest: u64, report: &mut Report) {
        if newest <= self.compared {
            return;
        }
        self.compared = newest;
        let leads = |(_, server): &(NodeId, &Backup)| server.epoch() == newest && server.leadership().is_some();
        let Some((node, server)) = look.servers().find(leads) else { return };
        if look.config.keeps_confirmed(look.world.config().nodes) {
            let Position { epoch, index } = self.latest;
            let has = index == 0 || epoch_at(server.log(), index) == Some(epoch);
            let seen =
                || format!("write {index} of epoch {epoch} was confirmed, but {node}, the new primary, lacks it");
            report.must(has, Invariant::ConfirmedIsKept, seen);
        }
    }
}

fn is_read(world: &World<Backup>, request: RequestId) -> bool {
    let invoked = world.trace().invocation(request.op).map(|record| record.kind);
    matches!(invoked, Some(Kind::Invoked { operation, .. }) if operation.update.is_read())
}

/// Where the disk of a server holds the entry of an attempt. Searches backwards: the attempt was answered just now, so its entry is
/// among the last.
fn on_disk(world: &World<Backup>, node: NodeId, request: RequestId) -> Option<Position> {
    let log = &world.node(node)?.disk().durable().log;
    let (back, entry) = log.iter_back().enumerate().find(|(_, entry)| entry.request == Some(request))?;
    Some(Position { epoch: entry.epoch, index: (log.len() - back) as u64 })
}

fn holds(world: &World<Backup>, node: NodeId, place: Position) -> bool {
    let log = world.node(node).map(|slot| &slot.disk().durable().log);
    log.and_then(|log| epoch_at(log, place.index)) == Some(place.epoch)
}

fn epoch_at(log: &netsplit_sim::base::SharedVec<crate::backup::node::Entry>, index: u64) -> Option<u64> {
    log.get(index.checked_sub(1)? as usize).map(|entry| entry.epoch)
}
