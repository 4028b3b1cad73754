//! The inspector's sheet of a server: its epoch and lease, its copies, its data.

use netsplit_protocols::backup::node::{
    Backup, COPY_TIMER, HAND_OVER_TIMER, Lease, Part, SESSION_TIMER, STAND_TIMER, SYNC_TIMER,
};
use netsplit_sim::base::{Monotonic, NodeId, SimDuration};

use crate::describe::count;
use crate::inspector::{Group, Scene, Sheet, machine};

pub(super) fn sheet(scene: &Scene<'_, Backup>, node: NodeId) -> Option<Sheet> {
    let slot = scene.world.node(node)?;
    let part = slot.process().map_or("down", |it| match it.part() {
        Part::Primary(_) => "primary",
        Part::Candidate(_) => "asks for an epoch",
        Part::Backup(_) if it.is_arbiter() => "only votes",
        Part::Backup(_) => "backup",
    });
    let mut sheet = Sheet::new(format!("{node}, {part}"));
    if let Some(it) = slot.process().filter(|it| it.config().has_failover()) {
        sheet.add(failover(it, slot.clock(scene.now).monotonic));
    }
    let mut group = Group::new("Copies");
    group.text("process", machine::status(slot.status()));
    group.text("on disk", count(slot.disk().durable().log.len() as u64, "entry", "entries"));
    if let Some(it) = slot.process() {
        group.text("confirmed, as far as it knows", count(it.confirmed(), "entry", "entries"));
        for backup in it.leadership().map(|leadership| leadership.backups()).unwrap_or_default() {
            let words = if backup.holds {
                format!("has {}, as far as {node} knows", backup.known)
            } else {
                "only votes".to_owned()
            };
            group.text(backup.node.to_string(), words);
        }
        if it.config().has_in_sync_set() {
            group.text("in sync, as far as it knows", it.in_sync().to_string());
        }
        if let Some(leadership) = it.leadership().filter(|leadership| leadership.waiting() > 0) {
            group.text("clients that wait for that", leadership.waiting().to_string());
        }
        if it.leadership().is_some_and(|leadership| leadership.is_alone()) {
            group.text("backups", "no longer: it confirms alone until they have caught up");
        }
    }
    sheet.add(group);
    let mut group = Group::new("Data");
    for (key, value) in slot.process().into_iter().flat_map(Backup::store).take(20) {
        group.text(key.to_string(), value.to_string());
    }
    sheet.add(group);
    let timers = [STAND_TIMER, COPY_TIMER, SYNC_TIMER, HAND_OVER_TIMER, SESSION_TIMER];
    sheet.add(machine::timers(scene, slot, &timers));
    sheet.add(machine::clocks(slot, scene.now));
    sheet.add(machine::disk(slot));
    sheet.add(machine::latest(scene, node));
    Some(sheet)
}

fn failover(it: &Backup, now: Monotonic) -> Group {
    let mut group = Group::new("Failover");
    group.text("epoch", it.epoch().to_string());
    match it.lease(now) {
        Lease::Until(until) => group.text("lease", format!("{} left", whole(until.since(now)))),
        Lease::Expired => group.text("lease", "has run out, so it confirms nothing"),
        Lease::None if it.leadership().is_some() => group.text("lease", "none yet, so it confirms nothing"),
        Lease::None | Lease::NotNeeded => {}
    }
    match it.part() {
        Part::Backup(following) => {
            group.text("follows", following.primary.map_or("nobody".to_owned(), |primary| primary.to_string()));
        }
        Part::Candidate(candidacy) => {
            group.text("asks for", format!("epoch {}, granted by {}", candidacy.epoch, candidacy.by));
        }
        Part::Primary(leadership) => {
            if let Some(to) = leadership.successor() {
                group.text("hands over to", to.to_string());
            }
        }
    }
    if let Some((of, left)) = it.promised(now) {
        group.text(
            "has promised",
            format!("to take {of} for the primary, and to grant no epoch, for another {}", whole(left)),
        );
    }
    group
}

/// Whole milliseconds.
fn whole(length: SimDuration) -> SimDuration {
    SimDuration(length.0.div_ceil(1_000) * 1_000)
}
