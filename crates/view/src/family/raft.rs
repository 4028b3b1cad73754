//! How the page and the log show Raft: servers on the stage, texts, the inspector, and text boxes.

mod board;
mod chronicle;
mod inspector;
mod short;
mod stage;
mod text;
pub mod words;

use netsplit_protocols::raft::node::{Configuration, Raft};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::protocol::storage::Storage;
use netsplit_sim::sim::World;

use crate::Pictured;
use crate::apps::{Page, TextBox};
use crate::inspector::{Scene, Sheet};
use crate::locks::{Kept, storage_sheet};
use crate::log_board::LogBoard;
use crate::map::Awaited;
use crate::partition_preview::Rules;
use crate::readings::Seen;
use crate::stage::{NodeFrame, SeenBy};

impl Pictured for Raft {
    fn nodes(world: &World<Self>, seen_by: SeenBy) -> Vec<NodeFrame> {
        stage::nodes(world, seen_by)
    }

    fn sheet(scene: &Scene<'_, Self>, node: NodeId) -> Option<Sheet> {
        let storage = scene.world.node(node)?.process().and_then(Raft::storage);
        storage.map(|storage| storage_sheet(node, storage)).or_else(|| inspector::sheet(scene, node))
    }

    fn rules(_: &World<Self>) -> Rules {
        Rules::Majority
    }

    fn awaited(world: &World<Self>, _: NodeId) -> Option<Awaited> {
        stage::awaited(world)
    }

    fn membership(world: &World<Self>) -> Option<Configuration> {
        stage::membership(world)
    }

    fn short(world: &World<Self>, voters: NodeSet) -> u64 {
        short::entries(world, voters)
    }

    fn lacks(world: &World<Self>, _: &Seen<'_>, _: &Key) -> Vec<&'static str> {
        let answers_at_once = world.protocol().follower_reads.may_be_old();
        answers_at_once.then_some("followers answer reads from their own copies").into_iter().collect()
    }

    fn lock(world: &World<Self>, lock: &Key) -> Option<Kept> {
        stage::lock(world, lock)
    }

    fn storage(&self) -> Option<&Storage> {
        self.storage()
    }

    fn log_board(world: &World<Self>, seen_by: SeenBy) -> Option<LogBoard> {
        Some(board::board(world, seen_by))
    }

    fn page(world: &World<Self>) -> Option<Page> {
        text::page(world)
    }

    fn text_box(world: &World<Self>, _: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox> {
        text::text_box(world, node, seen_by)
    }
}
