//! How the page and the log show primary/backup replication.

mod chronicle;
mod inspector;
mod stage;
mod words;

use netsplit_protocols::backup::monitors::succession;
use netsplit_protocols::backup::node::{Backup, BackupConfig, Entry, Position, Reads};
use netsplit_protocols::raft::node::Configuration;
use netsplit_protocols::raft::node::quorum::majority;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{NodeSlot, World};

use crate::Pictured;
use crate::inspector::{Scene, Sheet};
use crate::map::{Awaited, Whom};
use crate::partition_preview::Rules;
use crate::readings::Seen;
use crate::stage::{NodeFrame, SeenBy};

impl Pictured for Backup {
    fn nodes(world: &World<Self>, seen_by: SeenBy) -> Vec<NodeFrame> {
        stage::nodes(world, seen_by)
    }

    fn sheet(scene: &Scene<'_, Self>, node: NodeId) -> Option<Sheet> {
        inspector::sheet(scene, node)
    }

    /// Where writes wait for more copies than a majority has, the side with the majority is not enough.
    fn rules(world: &World<Self>) -> Rules {
        let config = world.protocol();
        let gives_up = config.semi_sync_timeout.is_some();
        let copies = if gives_up { 1 } else { 1 + usize::from(config.wait_for_replica_count) };
        // A primary that is cut off cannot say for whom its writes wait no more.
        let waits = config.has_in_sync_set();
        if majority_grants(config) && copies <= majority(usize::from(world.config().nodes)) {
            // Without a lease, an old primary goes on beside the new one.
            let primaries: NodeSet = match config.fencing {
                true => stage::newest_primary(world).and_then(Backup::primary).into_iter().collect(),
                false => world.nodes().filter(|(_, slot)| leads(slot)).map(|(node, _)| node).collect(),
            };
            let is_alone = copies == 1 && !waits && !primaries.is_empty();
            return if is_alone { Rules::Alone { primaries, has_lease: config.fencing } } else { Rules::Majority };
        }
        let witness = config.witness.filter(|_| config.has_failover()).map(NodeId);
        let node = witness.or_else(|| stage::newest_primary(world)?.primary()).unwrap_or(NodeId(1));
        Rules::Writer { node, copies }
    }

    fn awaited(world: &World<Self>, _: NodeId) -> Option<Awaited> {
        let at = stage::newest_primary(world)?.primary()?;
        let config = world.protocol();
        let from = config.holders(NodeSet::first(world.config().nodes)).without(at);
        let in_sync = world.node(at).and_then(|slot| slot.process()?.awaited());
        let in_sync = in_sync.filter(|_| config.has_in_sync_set()).map(NodeSet::len);
        let count = in_sync.unwrap_or(usize::from(config.wait_for_replica_count));
        Some(Awaited { at, from, count, whom: Whom::Backups })
    }

    /// The servers whose majority grants epochs.
    fn membership(world: &World<Self>) -> Option<Configuration> {
        majority_grants(world.protocol()).then(|| Configuration::of(NodeSet::first(world.config().nodes)))
    }

    fn wanted(world: &World<Self>) -> Option<NodeId> {
        succession::wanted(world)
    }

    /// Entries that are in some log and on the disks of fewer than a majority.
    fn short(world: &World<Self>, _: NodeSet) -> u64 {
        let disks = || world.nodes().map(|(_, slot)| &slot.disk().durable().log);
        let mut all: Vec<Position> = Vec::new();
        for log in disks() {
            let place = |(at, entry): (usize, &Entry)| Position { epoch: entry.epoch, index: at as u64 + 1 };
            all.extend(log.iter().enumerate().map(place));
        }
        netsplit_sim::base::sort_by_key(&mut all, |place| *place);
        let need = majority(world.protocol().holders(NodeSet::first(world.config().nodes)).len());
        all.chunk_by(|one, other| one == other).filter(|holders| holders.len() < need).count() as u64
    }

    fn lacks(world: &World<Self>, _: &Seen<'_>, _: &Key) -> Vec<&'static str> {
        let config = world.protocol();
        let clauses = [
            (config.reads == Reads::AnyCopy, "backups answer reads from their own copies"),
            (
                config.reads == Reads::SessionToken,
                "a backup answers as soon as it has what this client has seen, even if that is old",
            ),
            (
                config.reads == Reads::Primary && config.has_failover() && !config.fencing,
                "a primary that has been replaced may answer with old values",
            ),
            (config.shows_unconfirmed, "a read may show a write that a failover takes back"),
            (!config.keeps_data, "a restart loses all data"),
            (
                config.keeps_data && !config.keeps_confirmed(world.config().nodes),
                "a failover may lose confirmed writes",
            ),
        ];
        clauses.into_iter().filter(|(is_so, _)| *is_so).map(|(_, clause)| clause).collect()
    }
}

fn leads(slot: &NodeSlot<Backup>) -> bool {
    slot.process().is_some_and(|it| it.leadership().is_some())
}

/// Whether a majority of the servers grants epochs.
fn majority_grants(config: &BackupConfig) -> bool {
    config.has_failover() && config.witness.is_none()
}
