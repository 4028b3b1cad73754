//! Who is on the stage at one moment, and their layout on the page.

use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, RecordId};

use crate::chronicle::Chronicle;
use crate::layout::{CROWD, Caller, Cast, Hang, Layout, Point, Sites, StageSize, closest};
use crate::map;
use crate::stage::{LinkState, Look, Shown, StageFrame};

/// The nodes, clients and groups on the stage, as far as the layout depends on them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Who {
    nodes: Vec<NodeId>,
    clients: Vec<(ClientId, NodeId, Option<NodeId>)>,
    groups: Vec<NodeSet>,
    wires: Vec<(NodeId, NodeId, Hang)>,
    /// The nodes that show the same, where there are many.
    alike: Vec<NodeSet>,
    /// Where they are on the map; empty without one.
    sites: Vec<(Endpoint, Point)>,
    stacks: bool,
    has_text: bool,
}

impl Who {
    #[must_use]
    pub fn of(frame: &StageFrame) -> Self {
        let wires = frame.links.iter().filter_map(|link| {
            let hang = match link.state {
                LinkState::Cut => Hang::Cut,
                LinkState::Slow => Hang::Sags,
                LinkState::Up | LinkState::OneWay | LinkState::Flapping | LinkState::Lossy => return None,
            };
            Some((link.from.node()?, link.to.node()?, hang))
        });
        Self {
            nodes: frame.nodes.iter().map(|node| node.id).collect(),
            clients: frame
                .clients
                .iter()
                .enumerate()
                .map(|(at, client)| (client.id, client.contact, home(frame, at)))
                .collect(),
            groups: groups(frame),
            wires: wires.collect(),
            alike: if frame.nodes.len() < CROWD { Vec::new() } else { alike(frame) },
            sites: frame.map.iter().flat_map(|it| &it.sites).map(|(who, site)| (*who, map::place(site))).collect(),
            stacks: false,
            has_text: !frame.texts.is_empty(),
        }
    }

    /// The same in a frame of another page that is used by touch. Swipes up and down belong to that page: pieces lie one above the other,
    /// so that a swipe across parts them.
    #[must_use]
    pub fn stacked(self) -> Self {
        Self { stacks: true, ..self }
    }

    /// The same after all wires were mended.
    #[must_use]
    pub fn mended(self) -> Self {
        Self { groups: Vec::new(), wires: Vec::new(), ..self }
    }

    /// Who was on the stage at a record. It has the clients' cards at their places, but does not know the clients' contacts.
    #[must_use]
    pub fn at(chronicle: &Chronicle, record: RecordId) -> Self {
        let (nodes, bound) = chronicle.cast();
        let nodes: Vec<NodeId> = NodeSet::first(nodes).iter().collect();
        let sides = chronicle.sides_at(record);
        let groups: Vec<NodeSet> =
            if sides.len() > 1 { sides.iter().map(|side| side.nodes).collect() } else { Vec::new() };
        let client = |(at, bound): (usize, &Option<NodeId>)| (ClientId(at as u8), NodeId(1), *bound);
        let pairs =
            nodes.iter().flat_map(|one| nodes.iter().filter(move |other| one < other).map(move |other| (*one, *other)));
        let is_torn =
            |(one, other): &(NodeId, NodeId)| groups.iter().any(|it| it.contains(*one) != it.contains(*other));
        Self {
            clients: bound.iter().enumerate().map(client).collect(),
            wires: pairs.filter(is_torn).map(|(one, other)| (one, other, Hang::Cut)).collect(),
            sites: chronicle.sites_at(record).iter().map(|(who, site)| (*who, map::place(site))).collect(),
            alike: Vec::new(),
            stacks: false,
            has_text: false,
            nodes,
            groups,
        }
    }

    /// Whether everybody stands as in the other arrangement: the network is parted in the same way, and nobody has moved.
    #[must_use]
    pub fn stands_like(&self, other: &Self) -> bool {
        (&self.groups, &self.sites) == (&other.groups, &other.sites)
    }

    /// The layout, with dragged nodes where the user has put them.
    #[must_use]
    pub fn arranged(&self, size: StageSize, places: &[(NodeId, f32, f32)]) -> Layout {
        self.carrying(size, places, None)
    }

    /// The same while somebody is carried over the map.
    #[must_use]
    pub fn carrying(&self, size: StageSize, places: &[(NodeId, f32, f32)], held: Option<(Endpoint, Point)>) -> Layout {
        let count = self.nodes.len().max(1);
        let near = |at: usize| closest(at, self.clients.len(), count).and_then(|place| self.nodes.get(place)).copied();
        let caller = |(at, (client, contact, bound)): (usize, &(ClientId, NodeId, Option<NodeId>))| Caller {
            client: *client,
            near: bound.or_else(|| near(at)).unwrap_or(*contact),
            contact: *contact,
        };
        let callers: Vec<Caller> = self.clients.iter().enumerate().map(caller).collect();
        let map = (!self.sites.is_empty()).then_some(Sites { all: &self.sites, frame: map::REGIONS, held });
        let (nodes, groups, wires, stacks) = (&self.nodes, &self.groups, &self.wires, self.stacks);
        // Who was dragged away stands alone.
        let dragged: NodeSet = places.iter().map(|(node, ..)| *node).collect();
        let alike: Vec<NodeSet> = self.alike.iter().map(|set| set.difference(dragged)).collect();
        Layout::new(
            size,
            &Cast {
                nodes,
                clients: &callers,
                places,
                groups,
                wires,
                map,
                alike: &alike,
                stacks,
                has_text: self.has_text,
            },
        )
    }
}

/// The nodes that run and show the same, for each value that several show.
fn alike(frame: &StageFrame) -> Vec<NodeSet> {
    let mut sets: Vec<(&Shown, NodeSet)> = Vec::new();
    for node in frame.nodes.iter().filter(|node| node.look != Look::Down && !node.is_paused && !node.is_dim) {
        match sets.iter_mut().find(|(shown, _)| **shown == node.shown) {
            Some((_, set)) => _ = set.insert(node.id),
            None => sets.push((&node.shown, NodeSet::EMPTY.with(node.id))),
        }
    }
    sets.into_iter().map(|(_, set)| set).filter(|set| set.len() > 1).collect()
}

/// The groups into which the network is parted. One that holds together only by a single node, which reaches two on either side, is
/// parted too, and that node is in none of them: a bridge is no mend. What passes one way parts nobody: its wire shows the way.
pub(crate) fn groups(frame: &StageFrame) -> Vec<NodeSet> {
    let all: NodeSet = frame.nodes.iter().map(|node| node.id).collect();
    let is_up =
        |one: NodeId, other: NodeId| frame.link(one.into(), other.into()).is_some_and(|link| link.there && link.back);
    let side = |node: NodeId| frame.sides.iter().position(|side| side.nodes.contains(node));
    let touch = |one: NodeId, other: NodeId| {
        side(one) == side(other) || frame.link(one.into(), other.into()).is_some_and(|link| link.there || link.back)
    };
    let mut sides = connected(all, &touch);
    netsplit_sim::base::sort_by_key(&mut sides, |part| part.iter().map(side).min());
    let mut groups = Vec::with_capacity(sides.len());
    for side in sides {
        // Fewer than that have all their wires in sight, and each can be cut.
        let is_crowded = frame.nodes.len() >= CROWD;
        let parts = |bridge: NodeId| {
            let parts = connected(side.without(bridge), &is_up);
            (parts.len() > 1 && parts.iter().all(|part| part.len() > 1)).then_some(parts)
        };
        match side.iter().filter(|_| is_crowded).find_map(parts) {
            Some(parts) => groups.extend(parts),
            None => groups.push(side),
        }
    }
    if groups.len() > 1 { groups } else { Vec::new() }
}

/// The parts of a set that hold together.
fn connected(mut left: NodeSet, is_up: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<NodeSet> {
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

/// The node to which a client belongs, if it is not the one beside which its card would be: the only one that it ever asks, or one that it
/// still reaches when the network is cut.
fn home(frame: &StageFrame, at: usize) -> Option<NodeId> {
    let client = &frame.clients[at];
    let beside = closest(at, frame.clients.len(), frame.nodes.len()).and_then(|slot| frame.nodes.get(slot))?.id;
    client.bound.or_else(|| client.reaches.iter().next().filter(|_| !client.reaches.contains(beside)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::{NodePlace, Rect};
    use crate::stage::LinkFrame;
    use crate::stage::nodes::blank;
    use netsplit_session::lesson::regions;

    /// Stages in windows from 320 x 256 to 2560 x 1440.
    const STAGES: [(f32, f32); 8] = [
        (320.0, 200.0),
        (358.0, 392.0),
        (480.0, 190.0),
        (640.0, 496.0),
        (856.0, 320.0),
        (1_216.0, 300.0),
        (1_376.0, 396.0),
        (2_496.0, 900.0),
    ];

    /// Nodes and clients, one after the other in some regions.
    fn who(nodes: usize, clients: usize, ids: &[&str]) -> Who {
        let nodes: Vec<NodeId> = (0..nodes).map(NodeId::from_slot).collect();
        let clients: Vec<_> = (0..clients).map(|at| (ClientId(at as u8), nodes[at % nodes.len()], None)).collect();
        let ends = nodes.iter().map(|node| Endpoint::from(*node));
        let ends = ends.chain(clients.iter().map(|(client, ..)| Endpoint::from(*client)));
        let place = |id: &str| {
            let region = regions().find(|region| region.id == id).expect("it is in the table");
            map::project(region.north, region.east)
        };
        let sites = ends.zip(ids.iter().cycle()).map(|(end, id)| (end, place(id))).collect();
        Who { nodes, clients, sites, ..Who::default() }
    }

    /// The width of a name in the widest of the usual fonts.
    fn name_width(name: &str) -> f32 {
        7.8 * name.chars().count() as f32
    }

    #[test]
    fn nobody_on_the_map_covers_anybody_in_any_window() {
        let europe = ["london", "amsterdam", "frankfurt", "dublin"];
        let world = ["virginia", "frankfurt", "tokyo", "sydney", "sao-paulo", "johannesburg"];
        let mut faults = Vec::new();
        for (width, height) in STAGES {
            for (ids, nodes, clients) in [&europe[..], &world, &["virginia"], &["washington", "sydney"]]
                .into_iter()
                .flat_map(|ids| (1..=9).flat_map(move |nodes| (0..=4).map(move |clients| (ids, nodes, clients))))
            {
                let layout = who(nodes, clients, ids).arranged(StageSize { width, height }, &[]);
                let scene = format!("{nodes} nodes, {clients} clients in {} at {width} x {height}", ids[0]);
                let map = layout.map.clone().expect("it is a map");
                if layout.nodes.len() < nodes || !layout.nodes.iter().all(|node| node.outline.is_within(map.sheet)) {
                    faults.push(format!("not on the map: {scene}"));
                }
                let mut all: Vec<Rect> = layout.nodes.iter().map(|node| node.outline).collect();
                all.extend(layout.clients.iter().map(|client| client.card));
                if (0..all.len()).any(|at| all[..at].iter().any(|other| all[at].overlaps(*other))) {
                    faults.push(format!("overlaps: {scene}"));
                }
                let used: Vec<_> = ids.iter().filter_map(|id| regions().find(|it| it.id == *id)).collect();
                let used: Vec<_> = used.iter().map(netsplit_session::lesson::Region::site).collect();
                let named = map::names(&layout, &used.iter().collect::<Vec<_>>(), &name_width);
                let is_covered = |at: &Point| all.iter().any(|rect| rect.contains(*at));
                if named.iter().filter_map(|place| place.text.as_ref()).any(is_covered) {
                    faults.push(format!("a name is covered: {scene}"));
                }
            }
        }
        assert!(faults.is_empty(), "{} of them:\n{}", faults.len(), faults.join("\n"));
    }

    #[test]
    fn who_is_alone_stands_at_the_place_itself() {
        let scene = who(3, 1, &["virginia", "frankfurt", "tokyo"]);
        let layout = scene.arranged(StageSize { width: 1_376.0, height: 396.0 }, &[]);
        let map = layout.map.as_ref().expect("it is a map");
        for (end, place) in scene.sites.iter().take(3) {
            let node = end.node().and_then(|node| layout.node(node)).expect("it is on the stage");
            assert!(node.centre.distance(map.on_stage(*place)) < 1.0, "{end}");
        }
        assert_eq!(layout.clients[0].pin, None, "Alice is where n1 is");
        let held = Some((NodeId(2).into(), Point::new(600.0, 200.0)));
        let carried = scene.carrying(layout.size, &[], held);
        assert_eq!(carried.node(NodeId(2)).map(|node| node.centre), Some(Point::new(600.0, 200.0)));
        assert_eq!(carried.nodes[0], layout.nodes[0], "the others stay");
    }

    #[test]
    fn many_who_agree_stand_in_one_shape_and_others_beside_it() {
        let set = |ids: &[u8]| ids.iter().map(|id| NodeId(*id)).collect::<NodeSet>();
        let all = who(9, 2, &[]);
        let (old, new) = (set(&[2, 3, 5, 6, 8, 9]), set(&[1, 4]));
        for (width, height) in STAGES {
            let scene = Who { alike: vec![old, new], ..all.clone() };
            let layout = scene.arranged(StageSize { width, height }, &[]);
            assert_eq!(layout.shapes, [new, old], "the first has the smallest number, at {width} x {height}");
            let shape = |node: NodeId| layout.shapes.iter().position(|set| set.contains(node));
            for one in &layout.nodes {
                let others = || layout.nodes.iter().filter(|other| other.node != one.node);
                let touches = |other: &NodePlace| one.centre.distance(other.centre) < one.radius + other.radius;
                let (inside, outside): (Vec<_>, Vec<_>) =
                    others().partition(|other| shape(one.node).is_some() && shape(one.node) == shape(other.node));
                assert_eq!(inside.into_iter().any(touches), shape(one.node).is_some(), "{} at {width}", one.node);
                assert!(!outside.into_iter().any(touches), "{} touches another shape at {width}", one.node);
                assert!(one.outline.is_within(layout.pieces[0].rect()), "{} is over the edge at {width}", one.node);
            }
            let dragged = scene.arranged(StageSize { width, height }, &[(NodeId(2), 0.1, 0.1)]);
            assert!(!dragged.shapes[1].contains(NodeId(2)), "who was dragged away stands alone");
        }
    }

    #[test]
    fn a_bridge_is_no_mend() {
        let torn = |nodes: u8, is_up: &dyn Fn(u8, u8) -> bool| {
            let node = |id| blank(NodeId(id), Look::Replica, String::new(), String::new());
            let link = |(from, to): (u8, u8)| LinkFrame {
                from: NodeId(from).into(),
                to: NodeId(to).into(),
                there: is_up(from, to),
                back: is_up(from, to),
                state: if is_up(from, to) { LinkState::Up } else { LinkState::Cut },
                delay: String::new(),
                round_trip: None,
                loss: String::new(),
                name: String::new(),
                is_dim: false,
            };
            let pairs = (1..=nodes).flat_map(|from| (from + 1..=nodes).map(move |to| (from, to)));
            let links = pairs.map(link).collect();
            let frame = StageFrame { nodes: (1..=nodes).map(node).collect(), links, ..StageFrame::default() };
            groups(&frame).iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
        };
        let bridged = |one: u8, other: u8| one == 4 || other == 4 || (one < 4) == (other < 4);
        assert_eq!(torn(7, &bridged), "{n1, n2, n3} {n5, n6, n7}");
        assert_eq!(
            torn(5, &|one, other| one == 3 || other == 3 || (one < 3) == (other < 3)),
            "",
            "its wires are in sight"
        );
        assert_eq!(torn(5, &|one, other| (one, other) != (1, 2)), "", "one wire is no tear");
        assert_eq!(torn(3, &|one, other| (one, other) != (1, 3)), "", "n2 still joins all three");
    }
}
