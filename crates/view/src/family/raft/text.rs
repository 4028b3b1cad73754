//! Text boxes at Raft servers: the committed text with the server's own uncommitted changes, and why those are not committed yet.

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::{Letters, Raft};
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_sim::data::TextChange;
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{LinkHealth, NodeStatus, World};

use crate::apps::{Page, TextBox, closed};
use crate::describe::count;
use crate::stage::SeenBy;

/// The text, if the run has one. Every server has a copy.
pub(super) fn page(world: &World<Raft>) -> Option<Page> {
    let key = world.protocol().apps.as_ref()?.text.clone()?;
    Some(Page { key, replicas: world.nodes().map(|(node, _)| node).collect() })
}

/// The box at a server.
pub(super) fn text_box(world: &World<Raft>, node: NodeId, seen_by: SeenBy) -> Option<TextBox> {
    let slot = world.node(node)?;
    let key = world.protocol().apps.as_ref()?.text.as_ref()?;
    let Some(raft) = slot.process() else {
        let kept = letters(key, &slot.disk().durable().unstored.changes);
        let kept = kept.map(|kept| format!("{node} is down. Its disk keeps {kept}"));
        return Some(TextBox { closed: kept.or_else(|| closed(node, slot.status())), ..TextBox::default() });
    };
    let new = || {
        (!raft.can_type()).then(|| {
            format!(
                "{node} does not know yet what is committed, so nothing can be typed \
                                               here"
            )
        })
    };
    let open =
        letters(key, raft.unstored()).map(|typed| format!("{typed}, not stored{}", why(world, raft, node, seen_by)));
    Some(TextBox {
        text: raft.written(),
        closed: closed(node, slot.status()).or_else(new),
        stored: Some(raft.store().text(key)),
        open,
    })
}

/// How many letters these changes type, or else delete; none if they do neither.
fn letters(key: &Key, changes: &[TextChange]) -> Option<String> {
    let counts = changes.iter().map(|change| Letters { key: key.clone(), change: change.clone() }.counts());
    let (typed, struck) = counts.fold((0, 0), |(typed, struck), (more, gone)| (typed + more, struck + gone));
    match (typed, struck) {
        (0, 0) => None,
        (0, struck) => Some(format!("{} deleted", count(struck, "letter", "letters"))),
        (typed, _) => Some(count(typed, "letter", "letters")),
    }
}

/// Why a server's changes are not committed, as far as the viewer can know: only the observer sees how many voters the server
/// reaches.
fn why(world: &World<Raft>, raft: &Raft, node: NodeId, seen_by: SeenBy) -> String {
    let voters = raft.configuration().voters;
    let is_up = |from: NodeId, to: NodeId| {
        let ends: (Endpoint, Endpoint) = (from.into(), to.into());
        world.links().any(|(from, to, link)| (from, to) == ends && link.health() == LinkHealth::Up)
    };
    let runs = |other: NodeId| world.node(other).is_some_and(|slot| slot.status() == NodeStatus::Up);
    let meets = |other: &NodeId| *other == node || runs(*other) && is_up(node, *other) && is_up(*other, node);
    let reached = voters.iter().filter(meets).count();
    if seen_by != SeenBy::Observer || reached >= majority(voters.len()) {
        return " yet".to_owned();
    }
    format!(": {node} reaches {reached} of {}", voters.len())
}
