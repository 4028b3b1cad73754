//! For any stage size and cluster, everything fits on the stage and nothing overlaps.

use proptest::prelude::*;

use super::*;

/// A layout with these numbers of nodes and clients, partitioned into `groups`.
fn stage(size: (f32, f32), nodes: usize, clients: usize, groups: &[NodeSet]) -> Layout {
    let nodes: Vec<NodeId> = (0..nodes).map(NodeId::from_slot).collect();
    let near = |at: usize| nodes[nearest_node_index(at, clients, nodes.len()).unwrap_or_default()];
    let callers: Vec<ClientAnchor> = (0..clients)
        .map(|at| ClientAnchor { client: ClientId(at as u8), home_node: near(at), contact: near(at) })
        .collect();
    let home = |node: NodeId| groups.iter().position(|group| group.contains(node));
    let pairs = nodes.iter().flat_map(|one| nodes.iter().filter(move |other| one < other).map(|other| (*one, *other)));
    let is_cut =
        |(one, other): &(NodeId, NodeId)| home(*one).zip(home(*other)).is_some_and(|(one, other)| one != other);
    let wires: Vec<_> = pairs.filter(is_cut).map(|(one, other)| (one, other, LinkShape::Cut)).collect();
    let cast =
        StageContents { nodes: &nodes, clients: &callers, groups, link_shapes: &wires, ..StageContents::default() };
    Layout::new(StageSize { width: size.0, height: size.1 }, &cast)
}

/// Splits the nodes evenly into groups.
fn split_evenly(nodes: usize, groups: usize) -> Vec<NodeSet> {
    (0..groups)
        .map(|group| (0..nodes).filter(|at| at * groups / nodes == group).map(NodeId::from_slot).collect())
        .collect()
}

/// What is wrong with a layout.
fn layout_problems(layout: &Layout) -> Vec<String> {
    let room = stage_rect(layout.size);
    let mut things: Vec<(String, Rect)> = layout.nodes.iter().map(|it| (it.node.to_string(), it.outline)).collect();
    things.extend(layout.clients.iter().map(|it| (it.client.to_string(), it.card)));
    // The handle is round: a corner of its square covers nothing.
    things.extend(
        layout.heal_handle.map(|(at, radius)| ("the handle".to_owned(), Rect::around(at, 1.5 * radius, 1.5 * radius))),
    );
    let mut faults = Vec::new();
    for (at, (name, rect)) in things.iter().enumerate() {
        if rect.is_empty() || !rect.is_within(room) {
            faults.push(format!("{name} is not on the stage: {rect:?}"));
        }
        let covered = things[..at].iter().filter(|(_, other)| rect.overlaps(*other));
        faults.extend(covered.map(|(other, _)| format!("{name} covers {other}")));
    }
    for node in &layout.nodes {
        let piece = layout.pieces.iter().find(|piece| piece.nodes.contains(node.node));
        if piece.is_some_and(|piece| !node.outline.is_within(piece.rect())) {
            faults.push(format!("{} is over the edge", node.node));
        }
    }
    for end in layout.links.iter().flat_map(|link| link.halves.iter().map(|cable| cable.end)) {
        if !room.contains(end) {
            faults.push(format!("a cable ends off the stage: {end:?}"));
        }
    }
    faults
}

#[test]
fn everything_is_on_the_stage_and_nothing_covers_anything() {
    let sizes = [
        (320.0, 256.0),
        (320.0, 150.0),
        (358.0, 392.0),
        (390.0, 500.0),
        (480.0, 170.0),
        (640.0, 360.0),
        (736.0, 560.0),
        (760.0, 1_000.0),
        (960.0, 320.0),
        (1_216.0, 300.0),
        (1_376.0, 396.0),
        (1_376.0, 640.0),
        (2_496.0, 900.0),
        (2_560.0, 1_440.0),
    ];
    let mut wrong = Vec::new();
    for size in sizes {
        for (nodes, clients) in (1..=12).flat_map(|nodes| (1..=4).map(move |clients| (nodes, clients))) {
            for groups in 1..=nodes.min(4) {
                let layout = stage(size, nodes, clients, &split_evenly(nodes, groups));
                let faults = layout_problems(&layout);
                if !faults.is_empty() {
                    wrong.push(format!(
                        "{size:?}, {nodes} nodes, {clients} clients, {groups} groups: {}",
                        faults.join("; ")
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} of them:\n{}", wrong.len(), wrong[..wrong.len().min(60)].join("\n"));
}

#[test]
fn gap_of_a_cut_link_hits_that_link() {
    let (nodes, wires) = ([1, 2, 3].map(NodeId), [(NodeId(1), NodeId(3), LinkShape::Cut)]);
    let cast = StageContents { nodes: &nodes, link_shapes: &wires, ..StageContents::default() };
    let layout = Layout::new(StageSize { width: 1_376.0, height: 396.0 }, &cast);
    let gap = layout.link(NodeId(1), NodeId(3)).expect("they are linked").middle();
    assert_eq!(layout.hit_test(gap), Some(StageHit::Link(NodeId(1).into(), NodeId(3).into())));
}

#[test]
fn client_link_avoids_other_nodes() {
    for size in [(750.0, 330.0), (1_216.0, 300.0), (1_376.0, 396.0)] {
        let layout = stage(size, 5, 1, &[]);
        for node in &layout.nodes {
            let wire = layout.client_curve(ClientId(0), node.node).expect("both are on the stage");
            for other in layout.nodes.iter().filter(|other| other.node != node.node) {
                let is_beside = |step: u8| other.centre.distance(wire.point_at(f32::from(step) / 50.0)) > other.radius;
                assert!((0..=50).all(is_beside), "{size:?}: the wire to {} runs behind {}", node.node, other.node);
            }
        }
    }
}

proptest! {
    #[test]
    fn layout_is_valid_for_any_size_and_partition(
        width in 320.0..2_560.0_f32,
        height in 150.0..1_440.0_f32,
        parts in prop::collection::vec(0..3_usize, 1..=12),
        clients in 1..=4_usize,
    ) {
        let group = |part: usize| (0..parts.len()).filter(|at| parts[*at] == part).map(NodeId::from_slot).collect();
        let groups: Vec<NodeSet> = (0..3).map(group).collect();
        let layout = stage((width, height), parts.len(), clients, &groups);
        prop_assert_eq!(layout_problems(&layout), Vec::<String>::new());
    }

    #[test]
    fn arrow_keys_reach_every_node(width in 320.0..2_560.0_f32, height in 150.0..1_440.0_f32, count in 1..=12_usize, groups in 1..=3_usize) {
        let layout = stage((width, height), count, 2, &split_evenly(count, groups.min(count)));
        for start in NodeSet::first(count as u8).iter() {
            let mut reached = NodeSet::EMPTY.with(start);
            let mut open = vec![start];
            while let Some(node) = open.pop() {
                for way in [Direction::Left, Direction::Right, Direction::Up, Direction::Down] {
                    open.extend(layout.next_node(node, way).filter(|next| reached.insert(*next)));
                }
            }
            prop_assert_eq!(reached.len(), count, "from {} only {}", start, reached);
        }
    }
}

#[test]
fn empty_stage_gives_finite_positions() {
    for size in [(0.0, 0.0), (0.0, 300.0), (f32::NAN, f32::INFINITY), (3.0, 2.0)] {
        let layout = stage(size, 9, 4, &split_evenly(9, 2));
        assert!(
            layout.nodes.iter().all(|node| node.centre.x.is_finite() && node.outline.width.is_finite()),
            "{size:?}"
        );
        let (x, y) = layout.drop_position(NodeId(1), Point::new(f32::NAN, 0.0));
        assert!(x.is_finite() && y.is_finite());
    }
}

#[test]
fn the_tear_opens_from_one_sheet_and_its_edges_fit_together() {
    let (whole, torn) = (stage((1_376.0, 396.0), 5, 2, &[]), stage((1_376.0, 396.0), 5, 2, &split_evenly(5, 2)));
    let gap = |layout: &Layout| layout.pieces[1].rect().x - layout.pieces[0].rect().right();
    let opening: Vec<f32> = [0.0, 0.3, 0.7, 1.0].map(|share| gap(&torn.interpolate_from(&whole, share))).to_vec();
    assert!(opening[0].abs() < 0.1 && opening.is_sorted() && opening[3] > 40.0, "{opening:?}");
    let closing: Vec<f32> = [0.0, 0.5, 1.0].map(|share| gap(&whole.interpolate_from(&torn, share))).to_vec();
    assert!(closing[0] > 40.0 && closing[1] > 10.0 && closing[2].abs() < 0.1, "{closing:?}");
    let still = torn.interpolate_from(&whole, 0.0);
    let cable = still.link(NodeId(1), NodeId(5)).and_then(LinkLayout::loose_ends);
    assert_eq!(cable, None, "a wire is whole until the sheet tears");
}

#[test]
fn clients_are_on_the_side_of_their_node() {
    for size in [(1_376.0, 396.0), (358.0, 392.0)] {
        for count in 2..=9 {
            let groups = split_evenly(count, 2);
            let layout = stage(size, count, 2, &groups);
            for client in &layout.clients {
                let home =
                    layout.pieces.iter().find(|piece| piece.nodes.contains(client.contact)).expect("it is on a piece");
                let other = layout.pieces.iter().find(|piece| *piece != home).expect("there are two");
                let far = |piece: &SheetPiece| piece.rect().centre().distance(client.card.centre());
                assert!(far(home) < far(other), "{count} nodes: {} in {size:?}", client.client);
            }
        }
    }
}

#[test]
fn bridge_node_is_in_the_gap_with_a_line_to_each_side() {
    let set = |numbers: &[u8]| numbers.iter().map(|number| NodeId(*number)).collect::<NodeSet>();
    for size in [(1_376.0, 396.0), (358.0, 392.0), (1_216.0, 300.0)] {
        let layout = stage(size, 9, 2, &[set(&[1, 2, 3, 4]), set(&[6, 7, 8, 9])]);
        let bridge = layout.node(NodeId(5)).expect("it is on the stage");
        assert!(layout.pieces.iter().all(|piece| !piece.rect().overlaps(bridge.outline)), "{size:?}");
        assert_eq!(layout.bridge_lines.len(), 2, "{size:?}");
        assert_eq!(layout_problems(&layout), Vec::<String>::new(), "{size:?}");
    }
}

#[test]
fn hit_tests_strokes_and_messages_agree_on_positions() {
    let layout = stage((1_376.0, 396.0), 5, 2, &[]);
    let one = layout.nodes[0];
    assert_eq!(layout.hit_test(one.centre), Some(StageHit::Node(NodeId(1))));
    assert_eq!(layout.hit_test(layout.clients[1].card.centre()), Some(StageHit::Client(ClientId(1))));
    let on_link = layout.link(NodeId(4), NodeId(3)).expect("all pairs are linked").middle();
    assert_eq!(layout.hit_test(on_link), Some(StageHit::Link(NodeId(3).into(), NodeId(4).into())));
    let stroke = [on_link.plus(Point::new(0.0, -4.0)), on_link.plus(Point::new(0.0, 4.0))];
    assert_eq!(layout.links_crossed_by(&stroke), [(NodeId(3).into(), NodeId(4).into())]);
    let there = layout.message_at(NodeId(3).into(), NodeId(4).into(), 0.5).expect("both are there");
    let back = layout.message_at(NodeId(4).into(), NodeId(3).into(), 0.5).expect("both are there");
    assert!((there.point.distance(back.point) - 10.0).abs() < 0.1, "requests and replies keep apart");
    assert_eq!(layout.message_at(ClientId(0).into(), ClientId(1).into(), 0.0), None);
    assert_eq!(layout.message_at(NodeId(1).into(), NodeId(63).into(), 0.0), None);
}

#[test]
fn message_dropped_on_a_cut_link_falls_into_the_gap() {
    let layout = stage(
        (1_376.0, 396.0),
        3,
        2,
        &split_evenly(3, 3)[..1]
            .iter()
            .copied()
            .chain([split_evenly(3, 3)[1].union(split_evenly(3, 3)[2])])
            .collect::<Vec<_>>(),
    );
    let (from, to) = (NodeId(1).into(), NodeId(2).into());
    let end = layout.falling_message(from, to, 0.5, 0.0).expect("both are there");
    let later = layout.falling_message(from, to, 0.5, 0.8).expect("both are there");
    let on_paper = |at: Point| layout.pieces.iter().any(|piece| piece.rect().grown(-20.0, 0.0).contains(at));
    assert!(on_paper(end.point) && !on_paper(later.point), "{end:?} {later:?}");
    assert!(later.point.y > end.point.y && later.opacity < end.opacity);
}
