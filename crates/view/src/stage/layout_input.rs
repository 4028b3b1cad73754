//! Extracts the input of the stage layout from one moment of a run, and computes the layout from it.

mod side_changes;

pub use side_changes::SideChanges;

use netsplit_sim::base::{ClientId, NodeId, NodeSet};
use netsplit_sim::sim::Contact;

use crate::layout::input::{LayoutInput, default_home};
use crate::layout::projection::project_site;
use crate::layout::{CardSize, ClientAnchor, LinkShape};
use crate::stage::marks::role_pills;
use crate::stage::{LinkState, StageFrame};

/// The first client usually stands at the left and the second at the right. These names put them where a map would, as
/// `docs/scenario-reference.md` tells authors.
const MIRRORED_NAMES: [&str; 2] = ["East", "West"];

impl LayoutInput {
    /// Extracts what the layout depends on from the cluster diagram's state at one moment.
    #[must_use]
    pub fn from_frame(frame: &StageFrame) -> Self {
        Self::with_clients(frame, &[], &[])
    }

    /// The same, given how each client chooses its node, and which clients have a form on their card.
    #[must_use]
    pub fn with_clients(frame: &StageFrame, contacts: &[Contact], with_form: &[ClientId]) -> Self {
        let faulty_links = frame.links.iter().filter_map(|link| {
            let shape = match link.state {
                LinkState::Cut => LinkShape::Cut,
                LinkState::Slow => LinkShape::Sagging,
                LinkState::Up | LinkState::OneWay | LinkState::Flapping | LinkState::Lossy | LinkState::Holding => {
                    return None;
                }
            };
            Some((link.from.node()?, link.to.node()?, shape))
        });
        let clients = frame.clients.iter().enumerate().map(|(at, client)| ClientAnchor {
            client: client.id,
            home_node: home_node(frame, at, contacts.get(at)),
            contact: client.contact,
            is_cut_off: !client.reachable_nodes.contains(client.contact),
            has_form: with_form.contains(&client.id),
        });
        let roles = role_pills(frame, false, true, netsplit_sim::base::SimTime::ZERO).into_iter().map(|pill| {
            let (name, (_, icon, _)) = (&pill.name, pill.mark.look());
            // One more letter than a leader's, since the same node may be called a primary.
            let named = 7.4 * name.len() as f32 + if icon.is_empty() { 22.0 } else { 44.0 };
            // Likewise, its term may be called an epoch.
            let detail = if pill.detail.is_empty() { 0 } else { pill.detail.len() + 1 };
            (pill.node, [named + 7.4 * detail as f32, named, if icon.is_empty() { named } else { 22.0 }])
        });
        let sites = frame.map.iter().flat_map(|it| &it.sites).map(|(who, site)| (*who, project_site(site)));
        Self {
            nodes: frame.nodes.iter().map(|node| node.id).collect(),
            clients: clients.collect(),
            roles: roles.collect(),
            groups: partition_groups(frame),
            faulty_links: faulty_links.collect(),
            sites: sites.collect(),
            has_text: !frame.texts.is_empty(),
            has_counter: frame.has_counter,
            is_mirrored: frame.clients.iter().zip(MIRRORED_NAMES).any(|(client, name)| client.name == name),
            has_slim_cards: false,
            has_short_forms: false,
            node_cards: frame
                .diagram
                .iter()
                .flat_map(|it| &it.cards)
                .map(|card| (card.node, CardSize::of(&card.body)))
                .collect(),
        }
    }

    /// The same input with or without slim cards, which suit a stage that has the clients' requests below it.
    #[must_use]
    pub fn with_slim_cards(self, has_slim_cards: bool) -> Self {
        Self { has_slim_cards, ..self }
    }

    /// The same input with forms of one row, or of two.
    #[must_use]
    pub fn with_short_forms(self, has_short_forms: bool) -> Self {
        Self { has_short_forms, ..self }
    }

    /// The same input with all links healed.
    #[must_use]
    pub fn healed(self) -> Self {
        Self { groups: Vec::new(), faulty_links: Vec::new(), ..self }
    }
}

/// The groups into which the network is partitioned. A link that works in one direction still joins its nodes, since
/// the link itself shows the direction.
pub fn partition_groups(frame: &StageFrame) -> Vec<NodeSet> {
    let all: NodeSet = frame.nodes.iter().map(|node| node.id).collect();
    let side = |node: NodeId| frame.sides.iter().position(|side| side.nodes.contains(node));
    let touch = |one: NodeId, other: NodeId| {
        side(one) == side(other)
            || frame.link(one.into(), other.into()).is_some_and(|link| link.passes_forward || link.passes_backward)
    };
    let groups = connected_components(all, &touch);
    if groups.len() > 1 { groups } else { Vec::new() }
}

/// Splits a set of nodes into its connected components.
fn connected_components(mut left: NodeSet, is_up: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<NodeSet> {
    let mut parts = Vec::new();
    while let Some(first) = left.iter().next() {
        let mut part = NodeSet::EMPTY.with(first);
        while let Some(next) = left.difference(part).iter().find(|node| part.iter().any(|other| is_up(*node, other))) {
            part.insert(next);
        }
        left = left.difference(part);
        parts.push(part);
    }
    parts
}

/// The node on whose side the card of the client with index `at` lies: the one that it is pinned to or prefers. If a
/// partition separates it from that one, it is the nearest in the ring that the client can still reach. A pinned
/// client that was sent to a node on another side is with that node.
fn home_node(frame: &StageFrame, at: usize, contact: Option<&Contact>) -> NodeId {
    let (client, count) = (&frame.clients[at], frame.nodes.len());
    if let Some(pinned) = client.pinned_node
        && pinned != client.contact
        && client.reachable_nodes.contains(client.contact)
        && partition_groups(frame).iter().any(|side| side.contains(pinned) != side.contains(client.contact))
    {
        return client.contact;
    }
    let preferred = match contact {
        Some(Contact::Near(node) | Contact::ReadsNear(node)) => *node,
        _ => default_home(at, count),
    };
    let steps = |node: &NodeId| {
        let apart = usize::from(node.0.abs_diff(preferred.0));
        apart.min(count.saturating_sub(apart))
    };
    client.pinned_node.or_else(|| client.reachable_nodes.iter().min_by_key(steps)).unwrap_or(preferred)
}

#[cfg(test)]
mod tests {
    use netsplit_sim::base::Endpoint;

    use super::*;
    use crate::facts::DisplayRole;
    use crate::layout::Rect;
    use crate::layout::projection::project;
    use crate::layout::{Point, StageSize};
    use crate::stage::LinkFrame;
    use crate::stage::nodes::blank_frame;
    use netsplit_session::lesson::regions;

    /// Stages of phones, embeds, comparisons and desks.
    const STAGES: [(f32, f32); 7] = [
        (296.0, 260.0),
        (366.0, 406.0),
        (426.0, 244.0),
        (460.0, 182.0),
        (872.0, 460.0),
        (912.0, 392.0),
        (2_152.0, 1_180.0),
    ];

    /// A layout input whose nodes and clients are assigned to the given regions in turn.
    fn input_in_regions(nodes: usize, clients: usize, ids: &[&str]) -> LayoutInput {
        let nodes: Vec<NodeId> = (0..nodes).map(NodeId::from_slot).collect();
        let client = |at: usize| {
            let node = nodes[at % nodes.len()];
            ClientAnchor {
                client: ClientId(at as u8),
                home_node: node,
                contact: node,
                is_cut_off: false,
                has_form: at < 2,
            }
        };
        let clients: Vec<_> = (0..clients).map(client).collect();
        let ends = nodes.iter().map(|node| Endpoint::from(*node));
        let ends = ends.chain(clients.iter().map(|it| Endpoint::from(it.client)));
        let place = |id: &str| {
            let region = regions().find(|region| region.id == id).expect("it is in the table");
            project(region.north, region.east)
        };
        let sites = ends.zip(ids.iter().cycle()).map(|(end, id)| (end, place(id))).collect();
        LayoutInput { nodes, clients, sites, ..LayoutInput::default() }
    }

    #[test]
    fn nothing_on_the_map_overlaps_at_any_window_size() {
        let europe = ["london", "amsterdam", "frankfurt", "dublin"];
        let world = ["virginia", "frankfurt", "tokyo", "sydney", "sao-paulo", "johannesburg"];
        let mut faults = Vec::new();
        for (width, height) in STAGES {
            for (ids, nodes, clients) in [&europe[..], &world, &["virginia"], &["washington", "sydney"]]
                .into_iter()
                .flat_map(|ids| (1..=9).flat_map(move |nodes| (0..=4).map(move |clients| (ids, nodes, clients))))
            {
                let layout = input_in_regions(nodes, clients, ids).layout(StageSize { width, height }, &[]);
                let scene = format!("{nodes} nodes, {clients} clients in {} at {width} x {height}", ids[0]);
                if layout.nodes.len() < nodes || !layout.nodes.iter().all(|it| it.outline.is_within(layout.sheet())) {
                    faults.push(format!("not on the map: {scene}"));
                }
                let mut all: Vec<Rect> = layout.nodes.iter().map(|node| node.outline).collect();
                all.extend(layout.clients.iter().map(|client| client.card));
                if (0..all.len()).any(|at| all[..at].iter().any(|other| all[at].overlaps(*other))) {
                    faults.push(format!("overlaps: {scene}"));
                }
            }
        }
        assert!(faults.is_empty(), "{} of them:\n{}", faults.len(), faults.join("\n"));
    }

    #[test]
    fn a_lone_node_is_drawn_exactly_at_its_site() {
        let scene = input_in_regions(3, 1, &["virginia", "frankfurt", "tokyo"]);
        let layout = scene.layout(StageSize { width: 872.0, height: 460.0 }, &[]);
        let map = layout.map.as_ref().expect("it is a map");
        for (end, place) in scene.sites.iter().take(3) {
            let node = end.node().and_then(|node| layout.node(node)).expect("it is on the stage");
            assert!(node.centre.distance(map.to_stage(*place)) < 1.0, "{end}");
        }
        assert_eq!(layout.clients[0].map_pin, None, "Alice is where n1 is");
        let held = Some((NodeId(2).into(), Point::new(600.0, 200.0)));
        let carried = scene.layout_while_dragging(layout.size, &[], held);
        assert_eq!(carried.node(NodeId(2)).map(|node| node.centre), Some(Point::new(600.0, 200.0)));
        assert_eq!(carried.nodes[0], layout.nodes[0], "the others stay");
    }

    #[test]
    fn a_card_stands_below_its_region_unless_its_corner_is_near() {
        let scene = input_in_regions(3, 2, &["virginia", "frankfurt", "tokyo"]);
        let layout = scene.layout(StageSize { width: 872.0, height: 460.0 }, &[]);
        assert!(layout.clients[0].card.x < 13.0, "Alice, in Virginia, keeps her corner");
        assert!((layout.clients[1].card.centre().x - layout.nodes[1].centre.x).abs() < 1.0, "Bob is in Frankfurt");
    }

    #[test]
    fn slim_cards_leave_the_width_to_the_nodes() {
        let mut scene = LayoutInput { sites: Vec::new(), ..input_in_regions(5, 2, &["virginia"]) };
        scene.clients.iter_mut().for_each(|client| client.has_form = false);
        for (width, height) in [(426.0, 308.0), (364.0, 256.0)] {
            let layout = scene.clone().with_slim_cards(true).layout(StageSize { width, height }, &[]);
            assert!(layout.nodes[3].centre.x - layout.nodes[0].centre.x > 0.55 * width, "at {width}");
            assert!(!layout.is_small(), "the discs have room for their names at {width}");
        }
    }

    #[test]
    fn clients_that_are_sent_across_a_partition_stand_with_the_nodes_that_they_ask() {
        let scenario = netsplit_test_assets::scenario("playground");
        let session = netsplit_session::session::Session::new(&scenario, scenario.seed).expect("it can run");
        let mut frame = StageFrame::from_cluster(session.cluster(), crate::facts::SeenBy::Observer);
        let (all, last) = (NodeSet::first(3), NodeId(3));
        frame.nodes.truncate(3);
        frame.clients.truncate(2);
        frame.links.retain(|link| [link.from, link.to] == [NodeId(1).into(), NodeId(2).into()]);
        frame.sides = crate::trace::sides::sides(all, all, all, |one, other| (one == last) == (other == last));
        for (client, (pinned, asked)) in frame.clients.iter_mut().zip([(3, 2), (1, 3)]) {
            (client.pinned_node, client.contact) = (Some(NodeId(pinned)), NodeId(asked));
        }
        for (width, height) in [(872.0, 460.0), (528.0, 460.0)] {
            let layout = LayoutInput::from_frame(&frame).layout(StageSize { width, height }, &[]);
            let is_with_contact = |it: &crate::layout::ClientLayout| {
                layout.side_at(it.card.centre()).is_some_and(|side| side.contains(it.contact))
            };
            assert_eq!(layout.clients.iter().map(is_with_contact).collect::<Vec<_>>(), [true; 2], "at {width}");
        }
    }

    #[test]
    fn the_west_is_at_the_left() {
        let scenario = netsplit_test_assets::scenario("two-coasts");
        let session = netsplit_session::session::Session::new(&scenario, scenario.seed).expect("it can run");
        let frame = StageFrame::from_cluster(session.cluster(), crate::facts::SeenBy::Observer);
        for (width, height) in STAGES {
            let layout = LayoutInput::from_frame(&frame).layout(StageSize { width, height }, &[]);
            assert!(layout.clients[1].card.x < layout.clients[0].card.x, "West and East at {width} x {height}");
            assert!(layout.nodes[4].centre.x < layout.nodes[0].centre.x, "their nodes at {width} x {height}");
        }
    }

    #[test]
    fn only_nodes_that_no_path_joins_are_torn_apart() {
        let torn = |nodes: u8, is_up: &dyn Fn(u8, u8) -> bool| {
            let node = |id| blank_frame(NodeId(id), DisplayRole::Replica, String::new(), String::new());
            let link = |(from, to): (u8, u8)| LinkFrame {
                from: NodeId(from).into(),
                to: NodeId(to).into(),
                passes_forward: is_up(from, to),
                passes_backward: is_up(from, to),
                state: if is_up(from, to) { LinkState::Up } else { LinkState::Cut },
                delay: String::new(),
                round_trip: None,
                loss: String::new(),
                accessible_name: String::new(),
                is_hidden: false,
            };
            let pairs = (1..=nodes).flat_map(|from| (from + 1..=nodes).map(move |to| (from, to)));
            let links = pairs.map(link).collect();
            let all = NodeSet::first(nodes);
            let sides =
                crate::trace::sides::sides(all, all, all, |one, other| is_up(one.min(other).0, one.max(other).0));
            let frame = StageFrame { nodes: (1..=nodes).map(node).collect(), links, sides, ..StageFrame::default() };
            partition_groups(&frame).iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(torn(5, &|one, other| (one < 3) == (other < 3)), "{n1, n2} {n3, n4, n5}");
        assert_eq!(torn(7, &|one, other| one == 4 || other == 4 || (one < 4) == (other < 4)), "", "n4 is a bridge");
        assert_eq!(torn(5, &|one, other| (one, other) != (1, 2)), "", "one link is no tear");
        assert_eq!(torn(3, &|one, other| (one, other) != (1, 3)), "", "n2 still joins all three");
    }
}
