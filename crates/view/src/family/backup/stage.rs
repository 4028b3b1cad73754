//! The primary and its backups on the stage: their roles and the progress of replication.

use netsplit_protocols::backup::node::{Backup, Candidacy, Lease, Part};
use netsplit_protocols::raft::node::quorum::majority;
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::stage::clients::unanswered;
use crate::stage::clocks::face;
use crate::stage::nodes::{Counted, blank, cut_links, down, oddities, short_value};
use crate::stage::{Look, NodeFrame, SeenBy, Tally};

pub(super) fn nodes(world: &World<Backup>, seen_by: SeenBy) -> Vec<NodeFrame> {
    world.nodes().map(|(id, slot)| node(world, id, slot, seen_by)).collect()
}

fn node(world: &World<Backup>, id: NodeId, slot: &NodeSlot<Backup>, seen_by: SeenBy) -> NodeFrame {
    if !seen_by.is_at(id.into()) {
        let says = belief(world, id, seen_by).unwrap_or_default();
        let name = if says.is_empty() { format!("{id}, nothing known") } else { format!("{id}, {says}") };
        return NodeFrame { is_dim: true, ..blank(id, Look::Unknown, says, name) };
    }
    let Some(it) = slot.process() else { return down(world, id, seen_by) };
    let look = look(world, it, seen_by);
    let is_paused = slot.status() == NodeStatus::Paused;
    let says = says(world, (it, slot), look, seen_by);
    let says = if is_paused { format!("frozen {says}") } else { says };
    let (clock, waits) = (face(world, id, seen_by), waits(it));
    let mut name = format!("{id}, {says}");
    if let Some(tally) = waits {
        name += &format!(", {}", tally.words());
    }
    name += &cut_links(world, id, seen_by);
    let oddities = oddities(slot, clock);
    let value = it.store().next().map_or_else(String::new, |(_, value)| short_value(value));
    NodeFrame { is_paused, value, waits, clock, oddities, ..blank(id, look, says, name) }
}

fn look(world: &World<Backup>, it: &Backup, seen_by: SeenBy) -> Look {
    let is_left = || newest_primary(world).is_some_and(|newest| newest.epoch() > it.epoch());
    match it.part() {
        Part::Primary(_) if seen_by == SeenBy::Observer && is_left() => Look::StaleLeader,
        Part::Primary(_) => Look::Leader,
        Part::Candidate(_) => Look::Candidate,
        Part::Backup(_) if it.is_arbiter() => Look::Arbiter,
        Part::Backup(_) => Look::Follower,
    }
}

/// The primary of the latest epoch, if it runs.
pub(super) fn newest_primary(world: &World<Backup>) -> Option<&Backup> {
    let primaries = world.nodes().filter_map(|(_, slot)| slot.process()).filter(|it| it.leadership().is_some());
    primaries.max_by_key(|it| it.epoch())
}

/// "primary, epoch 2, no lease", or "backup, 2 behind". Only the observer sees both logs, and so the difference.
fn says(world: &World<Backup>, (it, slot): (&Backup, &NodeSlot<Backup>), look: Look, seen_by: SeenBy) -> String {
    let epoch = if it.epoch() > 0 { format!(", epoch {}", it.epoch()) } else { String::new() };
    let erased = if it.is_erased() { ", disk erased" } else { "" };
    match it.part() {
        _ if !it.is_member() => "not a member".to_owned(),
        Part::Primary(leadership) => {
            let is_bare = matches!(it.lease(slot.clock(world.now().time).monotonic), Lease::Expired | Lease::None);
            let role = if look == Look::StaleLeader { "old primary" } else { "primary" };
            let more = match leadership.successor() {
                Some(to) => format!(", hands over to {to}"),
                None if is_bare => ", no lease".to_owned(),
                None if leadership.is_alone() => ", alone".to_owned(),
                None => String::new(),
            };
            format!("{role}{erased}{epoch}{more}")
        }
        Part::Candidate(candidacy) => format!("asks for epoch {}", candidacy.epoch),
        Part::Backup(_) if it.is_arbiter() => format!("only votes{erased}{epoch}"),
        Part::Backup(_) => match behind(world, it).filter(|_| seen_by == SeenBy::Observer) {
            Some(behind) => format!("backup{erased}, {behind} behind"),
            None => format!("backup{erased}{epoch}"),
        },
    }
}

/// How many entries on the disk of the present primary a backup lacks.
fn behind(world: &World<Backup>, it: &Backup) -> Option<usize> {
    let primary = newest_primary(world).and_then(Backup::primary).or(it.primary())?;
    let log = &world.node(primary)?.disk().durable().log;
    // Entries of another epoch at the end are not the primary's.
    let has =
        |at: &usize| it.log().get(*at).is_some_and(|own| log.get(*at).is_some_and(|other| own.epoch == other.epoch));
    let shared = (0..it.log().len().min(log.len())).rev().find(has).map_or(0, |at| at + 1);
    Some(log.len() - shared).filter(|behind| *behind > 0)
}

/// What one server knows about another: a backup knows the primary, and the primary what each backup has acknowledged.
fn belief(world: &World<Backup>, other: NodeId, seen_by: SeenBy) -> Option<String> {
    let eyes = match seen_by {
        SeenBy::Node(eyes) => eyes,
        SeenBy::Client(client) => return unanswered(world, other, client),
        SeenBy::Observer => return None,
    };
    let it = world.node(eyes)?.process()?;
    match it.part() {
        Part::Primary(leadership) => {
            let backup = leadership.backups().iter().find(|backup| backup.node == other)?;
            Some(if backup.holds { format!("has {} writes", backup.known) } else { "only votes".to_owned() })
        }
        Part::Candidate(candidacy) => candidacy.by.contains(other).then(|| "grants it to me".to_owned()),
        Part::Backup(following) => (following.primary == Some(other)).then(|| "primary".to_owned()),
    }
}

/// What a server is counting: grants of an epoch, or the disks that have its first unconfirmed write; if all are confirmed, those that
/// have its latest one, until all do.
fn waits(it: &Backup) -> Option<Tally> {
    let granters = it.granters().len();
    let leadership = match it.part() {
        Part::Backup(_) => return None,
        Part::Candidate(Candidacy { by, .. }) => {
            let (have, need) = (by.len() as u8, majority(granters) as u8);
            return Some(Tally { of: Counted::Votes, have, members: granters as u8, need });
        }
        Part::Primary(leadership) => leadership,
    };
    let last = it.log().len() as u64;
    let index = last.min(it.confirmed() + 1);
    let holders = || leadership.backups().iter().filter(|backup| backup.holds);
    let have = holders().filter(|backup| backup.known >= index).count() as u8;
    let of = holders().count() as u8;
    let own = u8::from(it.durable() >= index);
    let in_sync = it.awaited().filter(|_| it.config().has_in_sync_set()).map(|awaited| awaited.len() as u8);
    let need = if leadership.is_alone() { 1 } else { 1 + in_sync.unwrap_or(it.config().wait_for_replica_count) };
    (last > 0 && have < of).then_some(Tally { of: Counted::Copies, have: have + own, members: of + 1, need })
}
