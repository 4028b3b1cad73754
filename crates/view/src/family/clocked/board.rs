//! The board of clocks, read from the servers: each one's interval, and the stamps that it has chosen last.

use netsplit_protocols::clocked::node::{Clocked, Group, Interval, Stamp};
use netsplit_sim::base::{NodeId, SimDuration, Wall};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{NodeSlot, World};

use crate::clock_board::{Bar, ClockBoard, Pin, PinKind, Row};
use crate::describe::length;
use crate::stage::SeenBy;

pub(super) fn board(world: &World<Clocked>, seen_by: SeenBy) -> ClockBoard {
    let (now, is_hybrid) = (world.now().time, world.protocol().is_hybrid());
    let seen = || world.nodes().filter(|(id, _)| seen_by.is_at((*id).into()));
    // A server does not know true time, so through its eyes the axis has the middle of its own interval in the middle.
    let own = || seen().find_map(|(_, slot)| slot.process()?.interval(slot.clock(now)));
    let knows_truth = seen_by == SeenBy::Observer;
    let middle = if knows_truth { now.0 as i64 } else { own().map_or(0, |it| it.earliest.0.midpoint(it.latest.0)) };
    let mut rows: Vec<Row> = seen().map(|(id, slot)| row(world, id, slot, middle)).collect();
    let slowest = rows.iter().filter_map(|row| row.bar).map(|bar| bar.to).min();
    for row in rows.iter_mut().filter(|_| knows_truth) {
        let Some(bar) = &mut row.bar else { continue };
        // Hybrid clocks claim nothing of true time, only that no clock is beyond another one's window.
        bar.is_wrong = if is_hybrid { slowest.is_some_and(|end| bar.from > end) } else { bar.from > 0 || bar.to < 0 };
    }
    // Room for the drift between two answers of the time master, so that the axis stays as it is while a bar grows.
    let config = world.protocol();
    let between = config.sync_interval.filter(|_| config.has_master()).map_or(0, |interval| interval.0);
    let least = SimDuration(config.bound.0 + 2 * between * u64::from(config.drift_bound_ppm) / 1_000_000);
    ClockBoard::new(rows, least, (is_hybrid, knows_truth))
}

fn row(world: &World<Clocked>, node: NodeId, slot: &NodeSlot<Clocked>, middle: i64) -> Row {
    let without = |says: &str| Row { node, leads: Vec::new(), bar: None, pins: Vec::new(), says: says.to_owned() };
    let Some(it) = slot.process() else { return without("down") };
    let now = match it.interval(slot.clock(world.now().time)) {
        _ if it.has_stopped() => return without("stopped itself"),
        None => return without("asks the time"),
        Some(now) => now,
    };
    let place = |time: Wall| time.0.saturating_sub(middle);
    let pin = |stamp: Stamp, key: &Key, kind| Pin { at: place(stamp.l), key: key.clone(), kind };
    let open = it.groups().iter().filter_map(|group| group.writes().first()).min_by_key(|write| write.stamp);
    let confirmed = it.last_confirmed().filter(|_| open.is_none());
    let pins = [
        confirmed.map(|(write, _)| pin(write.stamp, &write.key, PinKind::Confirmed)),
        open.map(|write| pin(write.stamp, &write.key, PinKind::Open)),
        it.last_read().map(|read| pin(read.stamp, &read.key, PinKind::Read)),
    ];
    let old_lease = it.groups().iter().filter_map(Group::inherited).max().filter(|until| until.l > now.earliest);
    let says = match (open, old_lease, confirmed) {
        (Some(write), ..) if write.is_copied() => format!("waits {}", length(left(write.stamp, now))),
        (Some(_), ..) => "copies".to_owned(),
        (None, Some(until), _) => format!("leads in {}", length(left(until, now))),
        (None, None, Some((_, took))) if it.master().is_none() => format!("last ok: {}", length(*took)),
        _ if it.config().is_hybrid() => format!("+{}", length(now.width())),
        _ => format!("±{}", length(SimDuration(now.width().0 / 2))),
    };
    let keys = world.config().data.iter().map(|(key, _)| key).filter(|_| it.groups().len() > 1);
    let leads = keys.filter(|key| it.group(key).leads()).take(2).cloned().collect();
    let bar = Bar { from: place(now.earliest), to: place(now.latest), is_wrong: false };
    Row { node, leads, bar: Some(bar), pins: pins.into_iter().flatten().collect(), says }
}

/// How far the start of the interval still is from a stamp.
fn left(stamp: Stamp, now: Interval) -> SimDuration {
    SimDuration(stamp.l.0.saturating_sub(now.earliest.0).max(0).unsigned_abs())
}
