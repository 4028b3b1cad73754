//! How the mechanisms on show change the observer's nodes and cards: the roles of replaced leaders, and the colours of versions.

use netsplit_sim::base::NodeSet;

use crate::facts::{DisplayRole, Hue};
use crate::stage::client_cards::ClientCardContent;
use crate::stage::mechanisms::rivalry::powerless_leaders;
use crate::stage::mechanisms::siblings::{read_siblings, version_hues};
use crate::stage::mechanisms::{Mechanisms, Now};
use crate::stage::{DiscContent, DiscItem, NodeFrame};

/// The frame's nodes, with the roles and colours that follow from its mechanisms.
pub(in crate::stage) fn nodes(now: &Now<'_>) -> Vec<NodeFrame> {
    let shown = &now.frame.mechanisms;
    let nodes = if now.frame.has_counter { nodes_of_counter(now, shown) } else { now.frame.nodes.clone() };
    let merged = |node: NodeFrame| match shown.merge.as_ref().filter(|card| card.merged_at.contains(node.id)) {
        Some(card) => NodeFrame { disc: card.coloured(node.disc.clone()), ..node },
        None => node,
    };
    nodes.into_iter().map(merged).collect()
}

/// The frame's cards, with the siblings that a client has just read.
pub(in crate::stage) fn cards(now: &Now<'_>) -> Vec<ClientCardContent> {
    let read = now.frame.mechanisms.sibling_read.as_ref().and_then(|read| read_siblings(now, read));
    let card = |card: &ClientCardContent| match &read {
        Some((client, siblings)) if *client == card.client => {
            ClientCardContent { siblings: siblings.clone(), ..card.clone() }
        }
        _ => card.clone(),
    };
    now.frame.cards.iter().map(card).collect()
}

fn nodes_of_counter(now: &Now<'_>, shown: &Mechanisms) -> Vec<NodeFrame> {
    let replaced: NodeSet = powerless_leaders(now, shown.rivalry).into_iter().map(|(node, _)| node).collect();
    let node = |(node, versions): (&NodeFrame, Vec<Hue>)| {
        let node = NodeFrame { disc: disc_of_counter(now, node, &versions), ..node.clone() };
        match shown.step_down.as_ref().filter(|step| step.node == node.id) {
            // It is drawn as a follower a moment before it has taken the new term.
            Some(step) if node.term < Some(step.term) => {
                let role_label = format!("follower, term {}", step.term);
                NodeFrame {
                    role: DisplayRole::Follower,
                    term: Some(step.term),
                    role_label,
                    quorum_progress: None,
                    ..node
                }
            }
            _ if replaced.contains(node.id) && node.role == DisplayRole::Leader => NodeFrame {
                role: DisplayRole::StaleLeader,
                role_label: format!("{}, replaced", node.role_label),
                ..node
            },
            _ => node,
        }
    };
    now.frame.nodes.iter().zip(version_hues(now, shown)).map(node).collect()
}

/// Gives a leaderless replica the colours of its `versions`, and other nodes that of their side.
fn disc_of_counter(now: &Now<'_>, node: &NodeFrame, versions: &[Hue]) -> DiscContent {
    let shown = &now.frame.mechanisms;
    let item = |(at, item): (usize, &DiscItem)| DiscItem {
        hue: versions.get(at).copied().unwrap_or(item.hue),
        ..item.clone()
    };
    let disc = DiscContent { items: node.disc.items.iter().enumerate().map(item).collect(), ..node.disc.clone() };
    // A node that has changed sides may still hold the other side's sum.
    let own = versions.first().copied().filter(|hue| *hue != Hue::Neutral);
    let hue = match (&shown.step_down, versions) {
        (Some(step), _) => own.filter(|_| node.number == now.frame.node(step.leader).and_then(|leader| leader.number)),
        (None, [hue]) if node.role == DisplayRole::Replica => Some(*hue),
        (None, _) if now.frame.sides.is_empty() => return disc,
        (None, _) => {
            let side = shown.side_hues.iter().find(|(nodes, _)| nodes.contains(node.id));
            // A follower takes its side's colour with the value, not before.
            let mut leaders = now.frame.nodes.iter().filter(|it| it.role == DisplayRole::Leader);
            // A backup's number includes the adds that still wait on its rim.
            let shown = |node: &NodeFrame| node.disc.items.first().map(|item| item.text.clone());
            let lags = leaders.any(|it| side.is_some_and(|side| side.0.contains(it.id)) && shown(it) != shown(node));
            side.and_then(|(_, hue)| own.or((!lags).then_some(*hue)))
        }
    };
    let disc = if disc.items.len() == 1 { disc.in_hue(hue.unwrap_or_default()) } else { disc };
    // The card of the two logs shows the same adds.
    let is_on_card = shown.step_down.as_ref().is_some_and(|step| step.node == node.id && step.logs.is_some());
    DiscContent { pending: disc.pending.clone().filter(|_| !is_on_card), ..disc }
}
