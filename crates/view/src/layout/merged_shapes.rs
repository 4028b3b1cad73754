//! Node positions on a crowded stage: nodes that hold the same value are packed into one shape, and the others are
//! placed beside it.

use netsplit_sim::base::{NodeId, NodeSet};

use super::geometry::{Point, Rect};
use super::node_positions::{HALO_SCALE, NodeLayout};

/// The distance between the centres of neighbouring node circles that are merged into one shape, in radii.
const DISC_SPACING: f32 = 1.62;

/// The maximum radius of the circle that draws a node, in ems.
const MAX_RADIUS_EM: f32 = 3.2;

/// The maximum width and height of the area that the merged and single nodes of one side take up, in ems.
const MAX_EXTENT_EM: f32 = 27.0;

/// Places the nodes `members` within `room`, packing each set in `alike` (nodes with the same value) into one shape.
/// `text` is the font size. Also returns the merged sets.
pub(super) fn place_merged(
    members: &[NodeId],
    alike: &[NodeSet],
    room: Rect,
    text: f32,
) -> (Vec<NodeLayout>, Vec<NodeSet>) {
    // Shapes are near each other, so that what flies between them can be followed.
    let room = Rect::around(room.centre(), room.width.min(MAX_EXTENT_EM * text), room.height.min(MAX_EXTENT_EM * text));
    let all: NodeSet = members.iter().copied().collect();
    let mut sets: Vec<NodeSet> = alike.iter().map(|set| set.intersection(all)).filter(|set| set.len() > 1).collect();
    let joined = sets.iter().fold(NodeSet::EMPTY, |joined, set| joined.union(*set));
    sets.extend(all.difference(joined).iter().map(|node| NodeSet::EMPTY.with(node)));
    // Order by lowest node ID, so that shapes keep their places while nodes move between them.
    netsplit_sim::base::sort_by_key(&mut sets, |set| set.iter().next());
    // A name below its disc needs more room than one on it.
    let name = |set: &NodeSet| if set.len() > 1 { 0.0 } else { 1.35 * text };
    let seat = |alone: f32| {
        let shares: Vec<f32> =
            sets.iter().map(|set| if set.len() > 1 { set.len() as f32 + 0.6 } else { alone }).collect();
        let rooms: Vec<Rect> =
            divide(room, &shares).into_iter().map(|room| room.grown(-0.2 * text, -0.2 * text)).collect();
        let rows: Vec<(f32, usize)> = sets
            .iter()
            .zip(&rooms)
            .map(|(set, room)| fit_discs(set.len(), *room, name(set), MAX_RADIUS_EM * text))
            .collect();
        (rows.iter().fold(MAX_RADIUS_EM * text, |least, (radius, _)| least.min(*radius)), rooms, rows)
    };
    // In a narrow area, a single node needs more than its proportional share.
    let seated = [1.6, 2.4, 3.6, 5.0].map(seat);
    let largest = seated.iter().map(|(radius, ..)| *radius).fold(0.0, f32::max);
    let best = seated.into_iter().find(|(radius, ..)| *radius >= 0.95 * largest);
    let (radius, rooms, rows) = best.unwrap_or_default();
    let mut places = Vec::with_capacity(members.len());
    for ((set, room), (_, rows)) in sets.iter().zip(&rooms).zip(&rows) {
        let middle = room.centre().minus(Point::new(0.0, name(set) / 2.0));
        for (node, spot) in set.iter().zip(disc_offsets(set.len(), *rows)) {
            let centre = middle.plus(spot.times(radius));
            places.push(if set.len() > 1 {
                NodeLayout::merged(node, centre, radius, text, spot)
            } else {
                NodeLayout::new(node, centre, radius, (2.0 * HALO_SCALE * radius, name(set)))
            });
        }
    }
    sets.retain(|set| set.len() > 1);
    (places, sets)
}

/// Divides a rectangle in proportion to `shares`, splitting the longer side first.
fn divide(room: Rect, shares: &[f32]) -> Vec<Rect> {
    if shares.len() < 2 {
        return vec![room; shares.len()];
    }
    let before = |at: usize| shares[..at].iter().sum::<f32>() / shares.iter().sum::<f32>();
    let uneven = |at: &usize| (before(*at) - 0.5).abs();
    let at = (1..shares.len()).min_by(|one, other| uneven(one).total_cmp(&uneven(other))).unwrap_or(1);
    let Rect { x, y, width, height } = room;
    let (wide, high) = (width * before(at), height * before(at));
    let (one, other) = if width > height {
        (Rect::new(x, y, wide, height), Rect::new(x + wide, y, width - wide, height))
    } else {
        (Rect::new(x, y, width, high), Rect::new(x, y + high, width, height - high))
    };
    let (left, right) = shares.split_at(at);
    [divide(one, left), divide(other, right)].concat()
}

/// The radius, up to `most`, at which `count` node circles fit into a rectangle, and the number of rows that packs them
/// most compactly. `name` is the height reserved for a name.
fn fit_discs(count: usize, room: Rect, name: f32, most: f32) -> (f32, usize) {
    let radius = |rows: usize| {
        let across = |discs: usize| DISC_SPACING * (discs as f32 - 1.0) + 2.0 * HALO_SCALE;
        let fits = (room.width / across(count.div_ceil(rows))).min((room.height - name) / across(rows));
        fits.clamp(0.0, most)
    };
    let largest = (1..=count).map(radius).fold(0.0, f32::max);
    let is_large = |rows: &usize| radius(*rows) >= 0.9 * largest;
    let rows = (1..=count).filter(is_large).min_by_key(|rows| count.div_ceil(*rows).max(*rows)).unwrap_or(1);
    (radius(rows), rows)
}

/// The offset of each of `count` node circles from the centre of their merged shape, in radii, row by row. Rows of
/// different lengths interlock.
fn disc_offsets(count: usize, rows: usize) -> Vec<Point> {
    let end = |row: usize| (2 * row * count + rows) / (2 * rows);
    let row = |row: usize| {
        let (first, discs) = (end(row), end(row + 1) - end(row));
        let y = row as f32 - (rows as f32 - 1.0) / 2.0;
        (first..first + discs)
            .map(move |at| Point::new((at - first) as f32 - (discs as f32 - 1.0) / 2.0, y).times(DISC_SPACING))
    };
    (0..rows).flat_map(row).collect()
}
