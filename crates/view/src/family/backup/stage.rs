//! The primary and its backups on the stage: their roles and the progress of replication.

use netsplit_check::Facts;
use netsplit_protocols::backup::node::{
    Backup, BackupRole, Break, Candidacy, Entry, EntryContent, FAILOVER_TIMER, Failover, Lease, SYNC_TIMER,
};
use netsplit_sim::base::{Monotonic, NodeId, SimTime};
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::facts::{
    Countdown, DisplayRole, NodeFacts, Obstacle, QuorumProgress, QuorumResponse, RivalryKind, RunningNode,
};
use crate::family::backup::partition_log::{is_kafka, records_among};
use crate::text::describe::count;

/// The role that a node is drawn with. Only the omniscient observer sees that a primary has been superseded.
fn appearance(world: &World<Backup>, it: &Backup, is_observed: bool) -> DisplayRole {
    let is_superseded = || newest_primary(world).is_some_and(|newest| newest.epoch() > it.epoch());
    match it.role() {
        BackupRole::Primary(_) if is_observed && is_superseded() => DisplayRole::StaleLeader,
        BackupRole::Primary(_) => DisplayRole::Leader,
        BackupRole::Candidate(_) => DisplayRole::Candidate,
        BackupRole::Backup(_) if it.is_arbiter() => DisplayRole::Arbiter,
        BackupRole::Backup(_) => DisplayRole::Follower,
    }
}

/// What a superseded primary is, given its lease and the backups that remain in its epoch.
pub(super) fn superseded_primary(world: &World<Backup>, node: NodeId) -> Option<RivalryKind> {
    let slot = world.node(node)?;
    let (it, config) = (slot.process()?, world.protocol());
    let now = slot.clock(world.now().time).monotonic;
    let has_lease = matches!(it.lease(now), Lease::NotNeeded | Lease::Until(_));
    let others = world.nodes().filter(|(id, _)| *id != node).filter_map(|(_, slot)| slot.process());
    let loyal = others.filter(|other| other.primary() == Some(node) && !other.is_arbiter()).count();
    let awaited = if config.semi_sync_timeout.is_some() { 0 } else { config.wait_for_replica_count };
    // A backup that has gone still counts as in touch until it has been silent for long enough.
    let in_touch = it.leadership().map_or(0, |leadership| it.backups_in_touch(leadership, now)).max(loyal);
    let has_backups =
        loyal >= usize::from(awaited) && in_touch >= usize::from(config.least_in_touch) && !config.has_in_sync_set();
    Some(match (has_lease || config.breaks(Break::GoOnWithoutLease), has_backups) {
        // Backups that accept an older epoch give it a lease and acknowledgements again.
        _ if config.breaks(Break::AcceptOlderEpochs) => RivalryKind::TwoPrimaries,
        // So do those that have forgotten a later one with their disks.
        _ if keeps_majority(world, node) && awaited <= world.config().nodes / 2 => RivalryKind::TwoPrimaries,
        (false, _) => RivalryKind::Fenced,
        (true, false) => RivalryKind::Zombie,
        (true, true) => RivalryKind::TwoPrimaries,
    })
}

/// Whether a node is a primary, and reaches a majority of running replicas that know of no later epoch.
pub(crate) fn keeps_majority(world: &World<Backup>, node: NodeId) -> bool {
    let primary = world.node(node).and_then(NodeSlot::process).filter(|it| it.leadership().is_some());
    let (Some(primary), None, 0) = (primary, &world.protocol().witness, world.protocol().arbiters) else {
        return false;
    };
    let passes = |from: NodeId, to: NodeId| from == to || world.passes(from.into(), to.into());
    let is_loyal = |(id, slot): &(NodeId, &NodeSlot<Backup>)| {
        let accepts = slot.process().is_some_and(|it| it.is_member() && it.epoch() <= primary.epoch());
        accepts && slot.status() == NodeStatus::Up && passes(node, *id) && passes(*id, node)
    };
    2 * world.nodes().filter(is_loyal).count() > usize::from(world.config().nodes)
}

/// The primary with the highest epoch, among the nodes that are not down.
pub(crate) fn newest_primary(world: &World<Backup>) -> Option<&Backup> {
    let primaries = world.nodes().filter_map(|(_, slot)| slot.process()).filter(|it| it.leadership().is_some());
    primaries.max_by_key(|it| it.epoch())
}

/// The label under a node: "primary, epoch 2, no lease", or "backup, 2 behind". Only the observer sees both logs, and
/// thus the lag.
fn status_label(
    world: &World<Backup>,
    (it, slot): (&Backup, &NodeSlot<Backup>),
    look: DisplayRole,
    is_observed: bool,
) -> String {
    let epoch = if it.epoch() > 0 { format!(", epoch {}", it.epoch()) } else { String::new() };
    let erased = if it.is_erased() { ", disk erased" } else { "" };
    match it.role() {
        _ if !it.is_member() => "not a member".to_owned(),
        BackupRole::Primary(leadership) => {
            let lacks_lease = matches!(it.lease(slot.clock(world.now().time).monotonic), Lease::Expired | Lease::None);
            let role = if look == DisplayRole::StaleLeader { "old primary" } else { "primary" };
            let more = match leadership.successor() {
                Some(to) => format!(", hands over to {to}"),
                None if lacks_lease => ", no lease".to_owned(),
                None if leadership.is_async_fallback() => ", alone".to_owned(),
                None => String::new(),
            };
            format!("{role}{erased}{epoch}{more}")
        }
        BackupRole::Candidate(candidacy) => format!("asks for epoch {}", candidacy.epoch),
        BackupRole::Backup(_) if it.is_arbiter() => format!("only votes{erased}{epoch}"),
        BackupRole::Backup(_) => match replication_lag(world, it).filter(|_| is_observed) {
            Some(behind) => format!("backup{erased}, {behind} behind"),
            None => format!("backup{erased}{epoch}"),
        },
    }
}

/// How many entries, or Kafka records, on the current primary's disk a backup is missing. `None` if it is up to date.
fn replication_lag(world: &World<Backup>, it: &Backup) -> Option<usize> {
    let newest = newest_primary(world).filter(|newest| newest.epoch() >= it.epoch());
    let primary = newest.and_then(Backup::primary).or(it.primary())?;
    let log = &world.node(primary)?.disk().durable().log;
    // Trailing entries from a different epoch diverge from the primary's log.
    let has =
        |at: &usize| it.log().get(*at).is_some_and(|own| log.get(*at).is_some_and(|other| own.epoch == other.epoch));
    let shared = (0..it.log().len().min(log.len())).rev().find(has).map_or(0, |at| at + 1);
    let counts = |entry: &&Entry| entry.content != EntryContent::Opening || !is_kafka(it.config());
    Some(log.iter_from(shared).filter(counts).count()).filter(|behind| *behind > 0)
}

/// The first `entries` entries of a node's log as an amount: "3 entries", or for Kafka "2 records".
pub(super) fn log_length(it: &Backup, entries: u64) -> String {
    match is_kafka(it.config()) {
        true => count(records_among(it, entries), "record", "records"),
        false => count(entries, "entry", "entries"),
    }
}

/// A label for what the viewer knows about another node: a backup knows the primary, and the primary knows what each
/// backup has acknowledged.
pub(super) fn viewer_knowledge(world: &World<Backup>, viewer: NodeId, other: NodeId) -> Option<String> {
    let it = world.node(viewer)?.process()?;
    match it.role() {
        BackupRole::Primary(leadership) => {
            let backup = leadership.backups().iter().find(|backup| backup.node == other)?;
            Some(if backup.holds { format!("has {}", log_length(it, backup.known)) } else { "only votes".to_owned() })
        }
        BackupRole::Candidate(candidacy) => candidacy.by.contains(other).then(|| "grants it to me".to_owned()),
        BackupRole::Backup(following) => (following.primary == Some(other)).then(|| "primary".to_owned()),
    }
}

/// The quorum that a node is collecting: grants of an epoch, or replicas of its first unacknowledged write. If all
/// writes are acknowledged, it counts replicas of the latest one until every backup has it.
fn pending_quorum(it: &Backup, own: NodeId) -> Option<QuorumProgress> {
    let granters = it.granters().len();
    let leadership = match it.role() {
        BackupRole::Backup(_) => return None,
        BackupRole::Candidate(Candidacy { by, .. }) => {
            // It casts its own vote last, once that makes a majority.
            let votes = by.with(own).intersection(it.granters());
            return Some(QuorumProgress::of_election(QuorumResponse::Votes, votes, granters as u8));
        }
        BackupRole::Primary(leadership) => leadership,
    };
    let last = it.log().len() as u64;
    let index = last.min(it.commit_index() + 1);
    let holders = || leadership.backups().iter().filter(|backup| backup.holds);
    let have = holders().filter(|backup| backup.known >= index).count() as u8;
    let of = holders().count() as u8;
    let own = u8::from(it.durable_index() >= index);
    // Until a new primary's in-sync set is agreed, it commits nothing.
    let in_sync = if it.config().has_in_sync_set() { Some(it.awaited_backups()?.len() as u8) } else { None };
    let need =
        if leadership.is_async_fallback() { 1 } else { 1 + in_sync.unwrap_or(it.config().wait_for_replica_count) };
    (last > 0 && have < of).then_some(QuorumProgress::of_request(QuorumResponse::Stored, have + own, of + 1, need))
}

/// A running node's role, epoch, lease and value, and the quorum that it is collecting.
pub(super) fn node_facts(node: &RunningNode<'_, Backup>) -> NodeFacts {
    let (world, backup, local) = (node.world, node.process, node.clock().monotonic);
    let role = appearance(world, backup, node.is_observed);
    let label = status_label(world, (backup, node.slot), role, node.is_observed);
    NodeFacts {
        term: Some(match backup.role() {
            BackupRole::Candidate(asked) => asked.epoch,
            _ if backup.config().has_failover() => backup.epoch(),
            // The nodes keep no epoch, but the trace index counts their primary's as the first.
            _ => backup.epoch().max(1),
        }),
        lease_end: match backup.lease(local) {
            Lease::Until(until) => Some(world.now().time + until.since(local)),
            Lease::Expired => Some(SimTime::ZERO),
            Lease::NotNeeded | Lease::None => None,
        },
        value: backup.store().next().map(|(_, value)| value.clone()),
        waits_for: pending_quorum(backup, node.id),
        obstacle: obstacle(backup, local),
        countdown: countdown(node),
        is_removed: !backup.is_member(),
        is_erased: backup.is_erased(),
        awaits_operator: backup.config().failover == Failover::Manual,
        ..NodeFacts::new(role, if node.is_paused() { format!("paused {label}") } else { label })
    }
}

/// A primary's lease or else its wait for backups, or the time until a backup tries to take over.
fn countdown(node: &RunningNode<'_, Backup>) -> Option<Countdown> {
    let (config, local) = (node.process.config(), node.clock().monotonic);
    match node.process.lease(local) {
        Lease::Until(until) => Some(Countdown {
            name: "Lease",
            ends_at: node.world.now().time + until.since(local),
            length: config.lease_length,
            // A lease counts from a heartbeat's sending, and is only renewed by the reply to the next.
            renewed_every: config.copy_interval + config.copy_interval,
        }),
        Lease::Expired | Lease::NotNeeded | Lease::None => {
            node.countdown(FAILOVER_TIMER, "Failover timeout", config.copy_interval).or_else(|| sync_countdown(node))
        }
    }
}

/// The time until a primary stops waiting for its backups, once a write has waited for longer than a heartbeat.
fn sync_countdown(node: &RunningNode<'_, Backup>) -> Option<Countdown> {
    let (primary, interval) = (node.process, node.process.config().copy_interval);
    let is_waiting = !primary.leadership()?.is_async_fallback() && primary.commit_index() < primary.log().len() as u64;
    let countdown = node.countdown(SYNC_TIMER, "Semi-sync timeout", interval).filter(|_| is_waiting)?;
    (node.world.now().time + countdown.length >= countdown.ends_at + interval).then_some(countdown)
}

/// Why a primary takes no writes, as far as it knows itself.
fn obstacle(primary: &Backup, now: Monotonic) -> Option<Obstacle> {
    let in_touch = primary.backups_in_touch(primary.leadership()?, now);
    if primary.is_erased() {
        Some(Obstacle::DiskErased)
    } else if primary.lease(now) == Lease::Expired {
        Some(Obstacle::LeaseExpired)
    } else {
        (in_touch < usize::from(primary.config().least_in_touch)).then_some(Obstacle::TooFewBackups)
    }
}
