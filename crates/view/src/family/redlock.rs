//! How the page and the log show Redlock's servers.

use netsplit_protocols::raft::node::Configuration;
use netsplit_protocols::redlock::node::{NoMessage, Redlock, RedlockConfig, RedlockNote, SWEEP_TIMER};
use netsplit_sim::base::{NodeId, NodeSet, SimDuration, TimerId, WaitId};
use netsplit_sim::protocol::Key;
use netsplit_sim::protocol::storage::Storage;
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::Pictured;
use crate::chronicle::said::{Chronicled, News, Said, WaitFor};
use crate::describe::{Describe, Names, Vocabulary, tenths};
use crate::inspector::{Group, Scene, Sheet, machine};
use crate::locks::{Kept, storage_frame, storage_sheet};
use crate::map::Awaited;
use crate::partition_preview::Rules;
use crate::stage::clocks::face;
use crate::stage::nodes::{blank, cut_links, down, oddities};
use crate::stage::{Look, NodeFrame, SeenBy};

impl Pictured for Redlock {
    fn nodes(world: &World<Self>, seen_by: SeenBy) -> Vec<NodeFrame> {
        world.nodes().map(|(id, slot)| node(world, id, slot, seen_by)).collect()
    }

    fn sheet(scene: &Scene<'_, Self>, node: NodeId) -> Option<Sheet> {
        let slot = scene.world.node(node)?;
        let storage = slot.process().and_then(Redlock::storage);
        let mut sheet =
            storage.map_or_else(|| Sheet::new(format!("{node}, lock server")), |it| storage_sheet(node, it));
        let mut group = Group::new("Locks");
        group.text("process", machine::status(slot.status()));
        for (lock, it) in slot.process().into_iter().flat_map(Redlock::granted) {
            let name = Names::new(scene.world.config()).client(it.holder);
            group.text(
                lock.to_string(),
                format!("{name}, value {}, {} left", it.token, tenths(left(scene.world, slot, lock))),
            );
        }
        sheet.add(group);
        sheet.add(machine::timers(scene, slot, &[SWEEP_TIMER]));
        sheet.add(machine::clocks(slot, scene.now));
        sheet.add(machine::latest(scene, node));
        Some(sheet)
    }

    fn rules(_: &World<Self>) -> Rules {
        Rules::Majority
    }

    fn awaited(_: &World<Self>, _: NodeId) -> Option<Awaited> {
        None
    }

    fn membership(world: &World<Self>) -> Option<Configuration> {
        Some(Configuration::of(world.first_members()))
    }

    /// The lock is whose a majority says, until too few do.
    fn lock(world: &World<Self>, lock: &Key) -> Option<Kept> {
        let of = |slot: &NodeSlot<Self>| {
            let (_, it) = slot.process()?.granted().find(|(key, _)| *key == lock)?;
            Some((it.holder, it.token, left(world, slot, lock)))
        };
        let mut all: Vec<_> = world.nodes().filter_map(|(_, slot)| of(slot)).collect();
        netsplit_sim::base::sort_by(&mut all, |one, other| other.cmp(one));
        let need = NodeSet::len(world.first_members()) / 2 + 1;
        let &(holder, token, left) =
            all.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1)).find_map(|same| same.get(need - 1))?;
        Some(Kept { holder, token, left: Some(left) })
    }

    fn storage(&self) -> Option<&Storage> {
        self.storage()
    }
}

/// How long a server still keeps a lock, by its wall clock.
fn left(world: &World<Redlock>, slot: &NodeSlot<Redlock>, lock: &Key) -> SimDuration {
    let until = slot.process().and_then(|it| it.granted().find(|(key, _)| *key == lock)).map(|(_, it)| it.until.0);
    SimDuration(until.map_or(0, |until| (until - slot.clock(world.now().time).wall.0).max(0).cast_unsigned()))
}

fn node(world: &World<Redlock>, id: NodeId, slot: &NodeSlot<Redlock>, seen_by: SeenBy) -> NodeFrame {
    if !seen_by.is_at(id.into()) {
        return NodeFrame { is_dim: true, ..blank(id, Look::Unknown, String::new(), format!("{id}, nothing known")) };
    }
    let Some(it) = slot.process() else { return down(world, id, seen_by) };
    let is_paused = slot.status() == NodeStatus::Paused;
    if it.storage().is_some() {
        return storage_frame(id, is_paused);
    }
    let is_silent = slot.clock(world.now().time).monotonic < it.silent_until();
    let says = if is_silent { "has restarted, grants nothing yet" } else { "lock server" };
    let (name, clock) = (format!("{id}, {says}{}", cut_links(world, id, seen_by)), face(world, id, seen_by));
    NodeFrame { is_paused, clock, oddities: oddities(slot, clock), ..blank(id, Look::Replica, says.to_owned(), name) }
}

impl Vocabulary for Redlock {
    fn timer(_: TimerId) -> &'static str {
        "expiry timer"
    }

    fn is_routine(_: TimerId) -> bool {
        true
    }

    fn wait(_: WaitId) -> String {
        "answers".to_owned()
    }
}

impl Describe for NoMessage {
    fn describe(&self, _: &Names<'_>) -> String {
        match *self {}
    }
}

impl Describe for RedlockNote {
    fn describe(&self, names: &Names<'_>) -> String {
        match self {
            Self::Forgot { holder } => format!("forgets {}'s lock: it is over by its own clock", names.client(*holder)),
            Self::KeepsSilent => "has restarted, and grants nothing until a lease has passed".to_owned(),
            Self::Storage(note) => note.describe(names),
        }
    }
}

impl Chronicled for Redlock {
    fn said(message: &NoMessage) -> Said {
        match *message {}
    }

    fn news(note: &RedlockNote) -> News {
        match note {
            RedlockNote::Forgot { holder } => News::LockForgotten { client: *holder },
            RedlockNote::KeepsSilent => News::Other,
            RedlockNote::Storage(note) => News::Storage(*note),
        }
    }

    /// It is the client that needs a majority, and no server.
    fn has_majorities(_: &RedlockConfig) -> bool {
        false
    }

    fn wait(wait: WaitId) -> WaitFor {
        WaitFor::Replicas(wait.kind, wait.number)
    }
}
