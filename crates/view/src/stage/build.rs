//! Builds the frame, once. Each step returns a new value, and reads only those of earlier steps:
//!
//! facts and network → held values → mechanisms → roles and colours → words

use netsplit_session::session::AnyWorld;
use netsplit_sim::base::NodeId;

use crate::facts::{AvailabilityRule, ReplicaKeyState, SeenBy};
use crate::family::run_view::view_of;
use crate::playback::Playback;
use crate::stage::client_cards::{ClientCardContent, cards_at_cursor};
use crate::stage::clients::{client_frames, with_cut_wires_explained, with_last_contacts};
use crate::stage::links::link_frames;
use crate::stage::locks::{LockFrame, contender_hue};
use crate::stage::map::MapFrame;
use crate::stage::mechanisms::{Count, Mechanisms, Now, appearance};
use crate::stage::nodes::SeenNode;
use crate::stage::overlap::overlap_with_last_write;
use crate::stage::partition::{find_sides, last_link};
use crate::stage::partition_preview::{Forecast, has_forecast};
use crate::stage::values_on_discs::{LatestWrite, OwnValue, held_discs, own_values, shown_texts};
use crate::stage::words::{Wording, with_words};
use crate::stage::{DiscContent, NodeFrame, StageFrame, WriteColours};

impl StageFrame {
    /// The cluster diagram at the cluster's current moment, as `seen_by` sees it, without what only its history can show.
    pub fn from_cluster(cluster: &dyn AnyWorld, seen_by: SeenBy) -> Self {
        let nodes = seen_nodes(cluster, seen_by);
        let frame = of_facts(cluster, &nodes, seen_by);
        with_words(frame, &Wording { nodes: &nodes, forecast: None, own_values: &[], rewords: false })
    }

    /// The cluster diagram at the playback position, including what only the run's history can show: conflicting
    /// values, client responses and quorum overlap.
    pub fn at_cursor(playback: &Playback, seen_by: SeenBy) -> Self {
        let (cluster, scenario) = (playback.session().cluster(), playback.session().scenario());
        let nodes = seen_nodes(cluster, seen_by);
        let facts = Self { has_counter: scenario.counter.is_some(), ..of_facts(cluster, &nodes, seen_by) };
        // Nothing can be inferred for a family that reports its values in place of facts.
        if playback.trace_index().value_changes().is_some() {
            let own_values = own_values(&facts, playback, seen_by);
            let frame = with_own_values(facts, &own_values, playback, seen_by);
            return with_words(
                frame,
                &Wording { nodes: &nodes, forecast: None, own_values: &own_values, rewords: false },
            );
        }
        let forecast = forecast(&facts, playback);
        let values = with_values(facts, playback, seen_by);
        let mechanisms = Mechanisms::at_cursor(&values, playback, seen_by);
        let counts = Count::at_cursor(&Now::new(&values, playback, seen_by), &mechanisms);
        let coloured = with_roles_and_colours(Self { mechanisms, counts, ..values }, playback, seen_by);
        with_words(coloured, &Wording { nodes: &nodes, forecast, own_values: &[], rewords: true })
    }
}

fn seen_nodes(cluster: &dyn AnyWorld, seen_by: SeenBy) -> Vec<SeenNode> {
    cluster.nodes().into_iter().map(|id| SeenNode::of(cluster, id, seen_by)).collect()
}

/// The nodes as their family states them, with the network and the clients.
fn of_facts(cluster: &dyn AnyWorld, nodes: &[SeenNode], seen_by: SeenBy) -> StageFrame {
    let (view, is_observer) = (view_of(cluster), seen_by == SeenBy::Observer);
    let members = if is_observer { view.membership() } else { None };
    let (map, diagram) = (MapFrame::from_cluster(cluster), view.diagram(is_observer).map(|it| it.seen_by(seen_by)));
    let links = link_frames(cluster, seen_by, map.as_ref()).into_iter();
    StageFrame {
        nodes: nodes.iter().map(|node| node.frame(cluster, members)).collect(),
        links: links.filter(|link| diagram.as_ref().is_none_or(|it| it.draws(link))).collect(),
        clients: client_frames(cluster, seen_by),
        // A family's own cards aren't torn apart by a partition, or placed on a map.
        sides: if is_observer && diagram.is_none() { find_sides(cluster) } else { Vec::new() },
        map: map.filter(|_| diagram.is_none()),
        diagram,
        held_links: if is_observer { cluster.held_links().to_vec() } else { Vec::new() },
        terms: view.terms(),
        ..StageFrame::default()
    }
}

/// What the sides of a partition can do. Where a majority decides that, the sides' own labels say it already.
fn forecast(frame: &StageFrame, playback: &Playback) -> Option<Forecast> {
    // Working out which keys a side can serve reads every key, so only do it during a partition.
    if frame.sides.is_empty() || !has_forecast(playback) {
        return None;
    }
    let rule = AvailabilityRule::from_cluster(playback.session().cluster());
    Forecast::of(frame, &rule).filter(|_| rule != AvailabilityRule::Majority)
}

/// Adds what the history shows of nodes and clients: values, responses, the lock, and which node each client has asked.
fn with_values(facts: StageFrame, playback: &Playback, seen_by: SeenBy) -> StageFrame {
    let (index, seen) = (playback.trace_index(), playback.records_at_cursor());
    let write_colours =
        WriteColours::compute(index, &playback.session().scenario().world.data, seen, facts.has_counter);
    let lock = LockFrame::at_cursor(playback, seen_by);
    let (members, overlap) = (index.committed_members(seen), overlap_with_last_write(&facts, playback));
    let discs = held_discs(&facts, &write_colours, playback, seen_by);
    let texts = shown_texts(&facts, &discs, &write_colours, playback);
    let node = |(node, disc): (&NodeFrame, DiscContent)| NodeFrame {
        is_removal_pending: node.is_removed && members.contains(node.id),
        key_state: node
            .key_state
            .clone()
            .map(|state| ReplicaKeyState { in_write_quorum: overlap.contains(node.id), ..state }),
        disc: lock.as_ref().filter(|_| !node.is_hidden).map_or(disc, |lock| lock.token_disc(node.id, playback)),
        ..node.clone()
    };
    let nodes = facts.nodes.iter().zip(discs).map(node).collect();
    let cards = cards_at_cursor(playback, &write_colours, seen_by).into_iter();
    let cards = cards
        .map(|card| ClientCardContent { hue: lock.as_ref().map_or(card.hue, |_| contender_hue(card.client)), ..card });
    let (clients, cards) = (with_last_contacts(&facts.clients, playback, seen_by), cards.collect());
    let is_explained = facts.has_counter && seen_by == SeenBy::Observer;
    let (clients, cards) =
        if is_explained { with_cut_wires_explained(clients, cards, facts.nodes.len()) } else { (clients, cards) };
    let last_link = if is_explained { last_link(&facts) } else { None };
    StageFrame { nodes, clients, cards, write_colours, texts, lock, last_link, ..facts }
}

/// Adds the values that a family reports itself. With cards of its own, their nodes stand for the clients.
fn with_own_values(facts: StageFrame, values: &[OwnValue], playback: &Playback, seen_by: SeenBy) -> StageFrame {
    let disc = |node: NodeId| values.iter().find(|it| it.node == node).map(OwnValue::disc).unwrap_or_default();
    let nodes = facts.nodes.iter().map(|node| NodeFrame { disc: disc(node.id), ..node.clone() }).collect();
    if facts.diagram.is_some() {
        return StageFrame { nodes, ..facts };
    }
    let cards = cards_at_cursor(playback, &facts.write_colours, seen_by);
    StageFrame { nodes, cards, clients: with_last_contacts(&facts.clients, playback, seen_by), ..facts }
}

/// Lets the mechanisms on show decide the roles of replaced leaders, and the colours of discs and cards.
fn with_roles_and_colours(frame: StageFrame, playback: &Playback, seen_by: SeenBy) -> StageFrame {
    if seen_by != SeenBy::Observer {
        return frame;
    }
    let now = Now::new(&frame, playback, seen_by);
    let latest = LatestWrite::of(&frame, playback);
    let nodes = appearance::nodes(&now).into_iter().map(|node| match &latest {
        Some(latest) => NodeFrame { disc: latest.coloured_disc(&node, playback), ..node },
        None => node,
    });
    let cards = appearance::cards(&now).into_iter().map(|card| match &latest {
        Some(latest) => ClientCardContent { hue: latest.card_hue(&card), ..card },
        None => card,
    });
    StageFrame { nodes: nodes.collect(), cards: cards.collect(), ..frame }
}
