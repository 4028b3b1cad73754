//! How the page and the log show leaderless replication: replicas on the stage, texts, the inspector, and text boxes.

mod chronicle;
mod inspector;
mod one_copy;
mod stage;
mod text;
pub(crate) mod words;

use netsplit_protocols::leaderless::node::Leaderless;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::World;

use crate::Pictured;
use crate::apps::{Page, TextBox};
use crate::inspector::{Scene, Sheet};
use crate::map::Awaited;
use crate::partition_preview::{Replication, Rules};
use crate::readings::Seen;
use crate::stage::{NodeFrame, SeenBy};

impl Pictured for Leaderless {
    fn nodes(world: &World<Self>, seen_by: SeenBy) -> Vec<NodeFrame> {
        stage::nodes(world, seen_by)
    }

    fn sheet(scene: &Scene<'_, Self>, node: NodeId) -> Option<Sheet> {
        inspector::sheet(scene, node)
    }

    fn rules(world: &World<Self>) -> Rules {
        Rules::Replicas(Replication::of(world))
    }

    fn awaited(world: &World<Self>, contact: NodeId) -> Option<Awaited> {
        stage::awaited(world, contact)
    }

    fn lacks(world: &World<Self>, seen: &Seen<'_>, key: &Key) -> Vec<&'static str> {
        one_copy::lacks(world.protocol(), seen, key)
    }

    fn page(world: &World<Self>) -> Option<Page> {
        text::page(world)
    }

    fn text_box(world: &World<Self>, key: &Key, node: NodeId, _: SeenBy) -> Option<TextBox> {
        text::text_box(world, key, node)
    }
}
