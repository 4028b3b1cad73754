//! The sheet of paper behind the nodes, and the pieces that a partition tears it into: their rectangles, their jagged
//! edges, and the nodes in the gap.

use std::fmt::Write;

use netsplit_sim::base::{NodeId, NodeSet};

use super::geometry::{Point, Rect};
use super::node_positions::NodeLayout;
use super::{ClientAnchor, StageContents, StageSize};

/// The offset of each tooth from the straight line, for the jagged edges that depict a partition as torn paper. Facing
/// edges use the same offsets, so they fit together.
const TOOTH_OFFSETS: [f32; 11] = [0.7, -0.6, 0.95, -0.15, 1.0, -0.95, 0.35, -0.7, 0.85, -0.45, 0.6];

/// The dimensions from which the cluster diagram's background, drawn as a sheet of paper, is laid out.
#[derive(Clone, Copy, Debug)]
pub(super) struct SheetMetrics {
    pub(super) size: StageSize,
    pub(super) font_size: f32,
    pub(super) is_tall: bool,
}

/// The part of the background sheet that holds one side of a partition, or the whole sheet if there is no partition.
#[derive(Clone, Debug, PartialEq)]
pub struct SheetPiece {
    /// The nodes on it.
    pub nodes: NodeSet,
    /// Its rectangle before the tear opens.
    closed_rect: Rect,
    /// Half the width of the gap at its upper, right, lower and left edge; 0 where it is not torn.
    gaps: [f32; 4],
    /// How wide the tear is open, from 0 to 1.
    pub(super) openness: f32,
    /// The length of one tooth of a jagged edge. Also the radius of the outer corners.
    tooth_length: f32,
}

/// The cluster diagram's background, drawn as a sheet of paper that is torn into one piece per side of a partition.
pub(super) struct TornSheet {
    pub(super) pieces: Vec<SheetPiece>,
    /// The centre and radius of the handle that heals the partition.
    pub(super) heal_handle: Option<(Point, f32)>,
    /// The nodes that can reach several sides, placed in the gap between the pieces.
    pub(super) bridge_nodes: Vec<NodeLayout>,
}

impl SheetMetrics {
    /// The columns for client cards at the left and right of a wide diagram, for `people` clients. A column gets its
    /// full width as soon as there is a client for it, so the background doesn't resize when clients change sides.
    pub(super) fn client_columns(&self, people: usize) -> [Rect; 2] {
        let StageSize { width, height } = self.size;
        let margin = (0.01 * width).min(8.0);
        let wide = if self.is_tall { 0.0 } else { (13.5 * self.font_size).min(0.23 * width) };
        let column =
            |x: f32, is_there: bool| Rect::new(x, 2.0, if is_there { wide } else { 0.0 }, (height - 4.0).max(0.0));
        [column(margin, people > 0), column(width - margin - wide, people > 1)]
    }

    /// The rectangle of the whole background behind the nodes, between the card columns for `people` clients.
    pub(super) fn bounds(&self, people: usize) -> Rect {
        let [left, right] = self.client_columns(people);
        let StageSize { width, height } = self.size;
        let gap = (1.8 * self.font_size).min(0.025 * width);
        let from = if left.width > 0.0 { left.right() + gap } else { 1.0 };
        let to = if right.width > 0.0 { right.x - gap } else { width - 1.0 };
        Rect::new(from, 1.0, to - from, height - 2.0)
    }

    /// Splits the background behind the nodes into one piece per side of the partition, like torn paper.
    pub(super) fn tear(&self, cast: &StageContents<'_>) -> TornSheet {
        let room = self.bounds(cast.clients.len());
        let all: NodeSet = cast.nodes.iter().copied().collect();
        let mut groups: Vec<NodeSet> = cast.groups.iter().map(|group| group.intersection(all)).collect();
        groups.retain(|group| !group.is_empty());
        if groups.len() < 2 {
            groups = vec![all];
        }
        // Clients keep their places: the first client's group comes first.
        let rank = |group: &NodeSet| {
            let first = |caller: &ClientAnchor| group.contains(caller.home_node);
            (cast.clients.iter().position(first).unwrap_or(usize::MAX), group.iter().next())
        };
        netsplit_sim::base::sort_by_key(&mut groups, rank);
        let between: Vec<NodeId> =
            cast.nodes.iter().copied().filter(|node| !groups.iter().any(|group| group.contains(*node))).collect();
        // The gap has a preferred width, but never takes more than a fraction of the area that it splits.
        let least = (room.width * room.height / groups.len() as f32).sqrt();
        let most = 0.3 * if self.is_tall { room.height } else { room.width };
        let gap = (self.font_size * if self.is_tall { 2.8 } else { 4.0 }).min(0.2 * least);
        let wide = if between.is_empty() { gap } else { (9.0 * self.font_size).min(most) };
        let mut pieces = Vec::with_capacity(groups.len());
        let whole = SheetPiece {
            nodes: NodeSet::EMPTY,
            closed_rect: room,
            gaps: [0.0; 4],
            openness: 1.0,
            tooth_length: 1.75 * self.font_size,
        };
        // On a wide stage, each piece has client cards at its outer side.
        let broad = if self.is_tall { 1.2 } else { 1.9 };
        let line = split_piece(whole, &groups, (!self.is_tall, wide, gap, broad), &mut pieces);
        let Some((from, to)) = line else { return TornSheet { pieces, heal_handle: None, bridge_nodes: Vec::new() } };
        let radius = (1.4 * self.font_size).min(0.12 * from.distance(to)).max(12.0);
        let handle = (from.towards(to, 1.2 * radius / from.distance(to).max(1.0)), radius);
        let count = between.len() as f32;
        let room = from.distance(to) / (count + 1.0);
        let radius = (0.26 * wide).min(room / 3.2);
        let stand = |(at, node): (usize, &NodeId)| {
            let centre = from.towards(to, (at as f32 + 1.0) / (count + 1.0));
            NodeLayout::new(*node, centre, radius, (0.0, 0.0))
        };
        let between = between.iter().enumerate().map(stand).collect();
        TornSheet { pieces, heal_handle: Some(handle), bridge_nodes: between }
    }
}

/// Recursively halves a piece of the background until each group of nodes has its own, and adds those to `pieces`. The
/// first split is vertical if `is_upright` and is `gap` wide. Later ones are `next` wide, and vertical if the half is
/// more than `broad` times as wide as it is high. Returns the line of the first split.
fn split_piece(
    piece: SheetPiece,
    groups: &[NodeSet],
    (is_upright, gap, next, broad): (bool, f32, f32, f32),
    pieces: &mut Vec<SheetPiece>,
) -> Option<(Point, Point)> {
    if let [group] = groups {
        pieces.push(SheetPiece { nodes: *group, ..piece });
        return None;
    }
    let count = |groups: &[NodeSet]| groups.iter().map(|group| group.len()).sum::<usize>() as f32;
    let all = count(groups);
    let uneven = |at: usize| (2.0 * count(&groups[..at]) - all).abs();
    let at = (1..groups.len()).min_by(|one, other| uneven(*one).total_cmp(&uneven(*other))).unwrap_or(1);
    // A single node needs more room than its proportional share.
    let (before, after) = groups.split_at(at);
    let share = 0.5
        + 0.4 * (count(before) / all - 0.5)
        + 0.1 * (before.len() as f32 - after.len() as f32) / groups.len() as f32;
    let Rect { x, y, width, height } = piece.closed_rect;
    let (mut one, mut other) = (piece.clone(), piece);
    let line = if is_upright {
        let middle = x + width * share;
        one.closed_rect = Rect::new(x, y, width * share, height);
        other.closed_rect = Rect::new(middle, y, width * (1.0 - share), height);
        (one.gaps[1], other.gaps[3]) = (gap / 2.0, gap / 2.0);
        (Point::new(middle, y), Point::new(middle, y + height))
    } else {
        let middle = y + height * share;
        one.closed_rect = Rect::new(x, y, width, height * share);
        other.closed_rect = Rect::new(x, middle, width, height * (1.0 - share));
        (one.gaps[2], other.gaps[0]) = (gap / 2.0, gap / 2.0);
        (Point::new(x, middle), Point::new(x + width, middle))
    };
    for (piece, groups) in [(one, before), (other, after)] {
        let is_upright = piece.closed_rect.width > broad * piece.closed_rect.height;
        split_piece(piece, groups, (is_upright, next, next, broad), pieces);
    }
    Some(line)
}

impl SheetPiece {
    /// The current rectangle of this piece of the background, without its jagged edges.
    #[must_use]
    pub fn rect(&self) -> Rect {
        let [up, right, down, left] = self.gaps.map(|gap| gap * self.openness);
        let Rect { x, y, width, height } = self.closed_rect;
        Rect::new(x + left, y + up, width - left - right, height - up - down)
    }

    /// The area of this piece of the background that is available for nodes. It is inset from the edges, and further at
    /// those that face another piece, to leave room for cut links. `text` is the font size.
    pub(super) fn node_area(&self, text: f32) -> Rect {
        let rect = SheetPiece { openness: 1.0, ..self.clone() }.rect();
        let inset = |gap: f32, length: f32| {
            if gap > 0.0 { (4.0 * text).min(0.16 * length) } else { (0.6 * text).min(0.05 * length) }
        };
        let [up, right, down, left] = self.gaps;
        let (left, right) = (inset(left, rect.width), inset(right, rect.width));
        let (up, down) = (inset(up, rect.height), inset(down, rect.height));
        Rect::new(rect.x + left, rect.y + up, rect.width - left - right, rect.height - up - down)
    }

    /// Whether the partition's gap runs along this piece's lower edge, so that cut links hang below its nodes.
    pub(super) fn is_torn_below(&self) -> bool {
        self.gaps[2] > 0.0
    }

    /// How far the jagged edges along the partition's gap deviate from a straight line, in pixels.
    pub(super) fn tooth_depth(&self) -> f32 {
        self.gaps.into_iter().fold(0.0, f32::max).min(0.9 * self.tooth_length) * 0.65
    }

    /// The outline of this piece of the background as SVG path data: round outer corners, and jagged edges along the
    /// partition's gap.
    #[must_use]
    pub fn path(&self) -> String {
        let rect = self.rect();
        let corners = rect.corners();
        let round = self.tooth_length.min(rect.width / 3.0).min(rect.height / 3.0);
        let mut path = String::new();
        for side in 0..4 {
            let (from, to) = (corners[side], corners[(side + 1) % 4]);
            let is_torn = |side: usize| self.gaps[side % 4] > 0.0;
            let is_round = |side: usize| !is_torn(side) && !is_torn(side + 3);
            let way = to.minus(from).unit();
            let start = if is_round(side) { from.plus(way.times(round)) } else { from };
            let _ = write!(path, "{}{:.1} {:.1}", if side == 0 { 'M' } else { 'L' }, start.x, start.y);
            if is_torn(side) {
                self.append_jagged_edge(&mut path, from, to);
            }
            let end = if is_round(side + 1) { to.minus(way.times(round)) } else { to };
            let _ = write!(path, "L{:.1} {:.1}", end.x, end.y);
            if is_round(side + 1) {
                let next = corners[(side + 2) % 4].minus(to).unit();
                let after = to.plus(next.times(round));
                let _ = write!(path, "Q{:.1} {:.1} {:.1} {:.1}", to.x, to.y, after.x, after.y);
            }
        }
        path.push('Z');
        path
    }

    /// Appends a jagged edge to an SVG path. The teeth depend on the position on the stage, so they match those of the
    /// opposite piece.
    fn append_jagged_edge(&self, path: &mut String, from: Point, to: Point) {
        let is_upright = (from.x - to.x).abs() < 0.01;
        let along = |point: Point| if is_upright { point.y } else { point.x };
        let (first, last) = (along(from).min(along(to)), along(from).max(along(to)));
        let pitch = self.tooth_length.max(4.0);
        let mut teeth: Vec<usize> = (0..400_usize)
            .skip_while(|tooth| *tooth as f32 * pitch < first + pitch / 2.0)
            .take_while(|tooth| *tooth as f32 * pitch < last - pitch / 2.0)
            .collect();
        if along(from) > along(to) {
            teeth.reverse();
        }
        for tooth in teeth {
            let (at, off) = (tooth as f32 * pitch, TOOTH_OFFSETS[tooth % TOOTH_OFFSETS.len()] * self.tooth_depth());
            let (x, y) = if is_upright { (from.x + off, at) } else { (at, from.y + off) };
            let _ = write!(path, "L{x:.1} {y:.1}");
        }
    }
}
