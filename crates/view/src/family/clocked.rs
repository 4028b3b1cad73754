//! How the page and the log show leader groups with clocks.

mod board;
mod chronicle;
mod inspector;
mod stage;
mod words;

use netsplit_protocols::clocked::node::{Clocked, Reads};
use netsplit_protocols::raft::node::Configuration;
use netsplit_protocols::raft::node::quorum::majority;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::World;

use crate::Pictured;
use crate::clock_board::ClockBoard;
use crate::inspector::{Scene, Sheet};
use crate::map::{Awaited, Whom};
use crate::partition_preview::Rules;
use crate::readings::Seen;
use crate::stage::{NodeFrame, SeenBy};

impl Pictured for Clocked {
    fn nodes(world: &World<Self>, seen_by: SeenBy) -> Vec<NodeFrame> {
        stage::nodes(world, seen_by)
    }

    fn sheet(scene: &Scene<'_, Self>, node: NodeId) -> Option<Sheet> {
        inspector::sheet(scene, node)
    }

    fn rules(_: &World<Self>) -> Rules {
        Rules::Majority
    }

    /// The copies of a write to the first group.
    fn awaited(world: &World<Self>, _: NodeId) -> Option<Awaited> {
        let (at, members) = (stage::newest_leader(world, 0)?.1, NodeSet::first(world.config().nodes));
        Some(Awaited { at, from: members, count: majority(members.len()) - 1, whom: Whom::Majority })
    }

    fn membership(world: &World<Self>) -> Option<Configuration> {
        Some(Configuration::of(NodeSet::first(world.config().nodes)))
    }

    fn lacks(world: &World<Self>, _: &Seen<'_>, _: &Key) -> Vec<&'static str> {
        let is_past = world.protocol().reads == Reads::Past;
        is_past.then_some("reads are about a moment in the past").into_iter().collect()
    }

    fn clock_board(world: &World<Self>, seen_by: SeenBy) -> Option<ClockBoard> {
        Some(board::board(world, seen_by))
    }
}
