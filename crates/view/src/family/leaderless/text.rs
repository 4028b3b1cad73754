//! Text boxes at replicas: each shows what its replica holds.

use std::sync::Arc;

use netsplit_protocols::leaderless::node::Leaderless;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::data::Text;
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::World;

use crate::apps::{Page, TextBox, closed};
use crate::stage::text_key;

/// The text of the run: the first key whose conflict rule makes it one.
pub(super) fn page(world: &World<Leaderless>) -> Option<Page> {
    let key = text_key(world)?;
    // Any process will do, since all have the same ring.
    let replica = world.nodes().find_map(|(_, slot)| slot.process())?;
    let replicas: NodeSet = replica.home(&key).iter().copied().collect();
    Some(Page { key, replicas: replicas.iter().collect() })
}

/// The box at a replica.
pub(super) fn text_box(world: &World<Leaderless>, key: &Key, node: NodeId) -> Option<TextBox> {
    let slot = world.node(node)?;
    let forgets = slot.process().is_some_and(|replica| !replica.can_change(key));
    let catches_up = forgets.then(|| format!("{node} is catching up: nothing can be typed yet"));
    let closed = closed(node, slot.status()).or(catches_up);
    Some(TextBox { text: held(world, node, key), closed, ..TextBox::default() })
}

fn held(world: &World<Leaderless>, node: NodeId, key: &Key) -> Option<Arc<Text>> {
    let (_, slot) = world.nodes().find(|(id, _)| *id == node)?;
    slot.process()?.versions(key)?.text().cloned()
}
