//! The inspector's sheet of a server: what it knows of the time, and its part in each group.

use netsplit_protocols::clocked::node::{CLOCK_TIMER, Clocked, Stamp, Told};
use netsplit_sim::base::{NodeId, TimerId};
use netsplit_sim::protocol::Protocol;

use super::words::in_group;
use crate::describe::length;
use crate::inspector::{Group, Scene, Sheet, machine};

pub(super) fn sheet(scene: &Scene<'_, Clocked>, node: NodeId) -> Option<Sheet> {
    let slot = scene.world.node(node)?;
    let mut sheet = Sheet::new(node.to_string());
    let (it, clock) = (slot.process(), slot.clock(scene.now));
    let mut time = Group::new("Time");
    let has_stopped = it.is_some_and(Clocked::has_stopped);
    time.text("process", if has_stopped { "has stopped itself" } else { machine::status(slot.status()) });
    let it = it.filter(|_| !has_stopped);
    if let Some(now) = it.and_then(|it| it.interval(clock)) {
        let [earliest, latest] = [now.earliest, now.latest].map(|l| Told(Stamp { l, c: 0 }).to_string());
        let is_hybrid = scene.world.protocol().is_hybrid();
        time.text(if is_hybrid { "hybrid clock" } else { "earliest" }, earliest);
        time.text(if is_hybrid { "window ends" } else { "latest" }, latest);
        time.text("uncertainty", length(now.width()));
    }
    sheet.add(time);
    let mut groups = Group::new("Groups");
    for (it, group) in it.into_iter().flat_map(|it| it.groups().iter().map(move |group| (it, group))) {
        let (seen, name) = (group.raft().observe(), |what: &str| format!("{what}{}", in_group(group.id())));
        groups.text(name("role"), format!("{}, term {}", seen.role.word(), seen.epoch));
        groups.text(name("log"), format!("{} of {} committed", seen.commit_index, seen.last_index));
        groups.text(name("has all writes up to"), Told(group.safe_time()).to_string());
        if let Some(until) = it.lease(group, clock) {
            groups.text(name("lease until"), Told(until).to_string());
        }
    }
    sheet.add(groups);
    let timers: Vec<TimerId> = (0..=CLOCK_TIMER.0).map(TimerId).collect();
    sheet.add(machine::timers(scene, slot, &timers));
    sheet.add(machine::clocks(slot, scene.now));
    sheet.add(machine::disk(slot));
    sheet.add(machine::latest(scene, node));
    Some(sheet)
}
