//! Room on the sheet for what is drawn beside the cluster: tallies, labels, stamps, merge cards, texts and the heal
//! handle. Sizes are width and height, and `taken` lists what the caller has already placed.

use netsplit_sim::base::{NodeId, NodeSet};

use super::free_space::nearest_free;
use super::geometry::{Point, Rect};
use super::{CubicBezier, Layout, LinkLayout, NodeLayout};

/// The room for the count of cut links on a tear.
const COUNT_SIZE: (f32, f32) = (116.0, 30.0);

impl Layout {
    /// The bounds of everything that overlays must not cover.
    pub(super) fn occupied_rects(&self) -> Vec<Rect> {
        self.occupied_with(|node| node.outline)
    }

    /// The same, where `bounds` says how much room a node takes.
    pub(crate) fn occupied_with(&self, bounds: fn(&NodeLayout) -> Rect) -> Vec<Rect> {
        let mut rects = self.card_rects();
        rects.extend(self.nodes.iter().map(bounds));
        rects.extend(self.roles.iter().map(|pill| pill.rect));
        let counted = self.tears.iter().filter(|_| self.is_crowded());
        rects.extend(counted.map(|tear| Rect::around(tear.middle, COUNT_SIZE.0, COUNT_SIZE.1)));
        rects.extend(self.text_areas.iter().map(|(_, area)| *area));
        rects.extend(self.heal_handle.map(|(at, radius)| Rect::around(at, 2.0 * radius, 2.0 * radius)));
        rects
    }

    /// Rectangles that cover the teeth of the tears.
    pub(super) fn tear_rects(&self) -> impl Iterator<Item = Rect> {
        self.tear_lines().concat().into_iter().map(|at| Rect::around(at, self.gap, self.gap + 16.0))
    }

    /// The part of the sheet in which overlays may lie.
    fn inner_sheet(&self) -> Rect {
        let margin = match () {
            () if self.is_upright => -8.0,
            () if self.is_small() || self.is_tall => -6.0,
            () => -12.0,
        };
        self.sheet().grown(margin, margin)
    }

    /// The free rectangle whose centre is nearest to `wish`. It covers no node, card, pill, text or handle.
    #[must_use]
    pub fn free_rect(&self, wish: Point, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let mut blocked = self.occupied_rects();
        blocked.extend_from_slice(taken);
        nearest_free(wish, size, self.inner_sheet(), &blocked).map(|centre| Rect::around(centre, size.0, size.1))
    }

    /// The place of a hint: the free rectangle nearest to `wish`, unless that is more than `reach` pixels away. It
    /// covers no stub or pin, since the user may be asked to press one.
    #[must_use]
    pub fn hint_rect(&self, wish: Point, reach: f32, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        // Three rectangles cover a disc, and leave the corners of its bounds free.
        let mut blocked = self.occupied_with(|node| Rect::around(node.centre, 1.74 * node.radius, 1.74 * node.radius));
        for NodeLayout { centre, radius, .. } in self.nodes.iter().copied() {
            blocked.extend([Rect::around(centre, 2.0 * radius, radius), Rect::around(centre, radius, 2.0 * radius)]);
        }
        if self.is_small() {
            // Among small discs a hint would hide whole links, and the values that overhang.
            blocked
                .push(self.nodes.iter().map(NodeLayout::disc_rect).fold(Rect::default(), Rect::union).grown(8.0, 2.0));
        }
        let stubs = self.links.iter().filter(|link| !link.is_hidden).filter_map(LinkLayout::loose_ends).flatten();
        let pins = self.clients.iter().filter_map(|client| client.map_pin);
        blocked.extend(stubs.chain(pins).map(|at| Rect::around(at, 26.0, 26.0)));
        blocked.extend(taken.iter().map(|rect| rect.grown(3.0, 3.0)));
        let centre = nearest_free(wish, size, self.sheet().grown(-8.0, -8.0), &blocked)?;
        (centre.distance(wish) <= reach).then(|| Rect::around(centre, size.0, size.1))
    }

    /// The free rectangle nearest to `wish` that lies on the paper of a side, clear of the tears. On whole paper, a side
    /// has what is nearest to its nodes.
    fn free_rect_on(&self, side: NodeSet, wish: Point, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let mut blocked: Vec<Rect> = self.tear_rects().collect();
        blocked.extend_from_slice(taken);
        self.free_rect(wish, size, &blocked).filter(|rect| {
            let nearest = || Some(NodeSet::EMPTY.with(self.nearest_node(rect.centre())?.node));
            self.side_at(rect.centre()).or_else(nearest).is_some_and(|it| !it.intersection(side).is_empty())
        })
    }

    /// The place of a node's pips: above its role pill, or else beside that, or below its disc. `None` if all those are taken.
    #[must_use]
    pub fn pips_rect(&self, node: NodeId, (width, height): (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let place = self.node(node)?;
        let top = Rect::around(place.centre.minus(Point::new(0.0, place.ring_radius() - 1.0)), place.radius, 2.0);
        let pill = self.role(node).map_or(top, |pill| pill.rect);
        let above =
            Point::new(place.centre.x, pill.y.min(top.y) - if self.is_upright { 1.0 } else { 3.0 } - height / 2.0);
        let below = Point::new(place.centre.x, place.disc_rect().bottom() + 3.0 + height / 2.0);
        let shifts = [0.0, 0.25, -0.25, 0.5, -0.5].map(|share| Point::new(share * width, 0.0));
        let beside =
            |of: Rect| [of.right() + 4.0 + width / 2.0, of.x - 4.0 - width / 2.0].map(|x| Point::new(x, of.centre().y));
        let spots =
            shifts.map(|by| above.plus(by)).into_iter().chain(beside(pill)).chain(shifts.map(|by| below.plus(by)));
        let centres = self.sheet().grown(-3.0 - width / 2.0, -3.0 - height / 2.0);
        let blocked = self.occupied_with(|_| Rect::default());
        let is_free = |rect: &Rect| {
            !blocked.iter().chain(taken).any(|other| other.overlaps(*rect))
                && self.side_at(rect.centre()).is_none_or(|side| side.contains(node))
                && self.nodes.iter().all(|it| rect.clamp(it.centre).distance(it.centre) >= it.radius)
        };
        spots.chain(beside(place.disc_rect())).map(|at| Rect::around(centres.clamp(at), width, height)).find(is_free)
    }

    /// The place of a side's label: the corner of the sheet that belongs to it, or the nearest free place on its paper.
    #[must_use]
    pub fn label_rect(&self, side: NodeSet, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let corners = self.inner_sheet().grown(-6.0 - size.0 / 2.0, -3.0 - size.1 / 2.0).corners();
        let order = if self.is_crowded() || self.is_tall { [0, 1, 3, 2] } else { [3, 2, 0, 1] };
        let near_corner = |(rank, at): (usize, usize)| {
            let rect = self.free_rect_on(side, corners[at], size, taken)?;
            Some((rect.centre().distance(corners[at]) + 12.0 * rank as f32, rect))
        };
        let best = order.into_iter().enumerate().filter_map(near_corner).min_by(|a, b| a.0.total_cmp(&b.0));
        best.map(|(_, rect)| rect).or_else(|| {
            let first = self.node(side.iter().next()?)?;
            self.free_rect_on(side, Point::new(first.centre.x, first.outline.bottom() + size.1), size, taken)
        })
    }

    /// The place of a card that stays on a side: the free place on its paper that is nearest to a corner, the upper ones first.
    #[must_use]
    pub fn docked_rect(&self, side: NodeSet, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let corners = self.inner_sheet().grown(-size.0 / 2.0, -size.1 / 2.0).corners();
        let near_corner = |(at, corner): (usize, Point)| {
            let rect = self.free_rect_on(side, corner, size, taken)?;
            Some((rect.centre().distance(corner) + if at < 2 { 0.0 } else { 60.0 }, rect))
        };
        let best = corners.into_iter().enumerate().filter_map(near_corner).min_by(|a, b| a.0.total_cmp(&b.0));
        best.map(|(_, rect)| rect).or_else(|| self.rect_between_tears(side, size, taken))
    }

    /// A free place on a side that has no corner: at the top or bottom of its paper, or else next to one of its nodes.
    fn rect_between_tears(&self, side: NodeSet, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let centres = || self.nodes.iter().filter(|it| side.contains(it.node)).map(|it| it.centre);
        let edges = centres().flat_map(|at| [0.0, self.size.height].map(|y| Point::new(at.x, y)));
        let wishes = || edges.clone().chain(centres());
        // On a narrow strip of paper it may cover the teeth of a tear, as long as its middle is on the right side.
        let over_teeth =
            |wish: Point| self.free_rect(wish, size, taken).filter(|it| self.side_at(it.centre()) == Some(side));
        wishes().find_map(|wish| self.free_rect_on(side, wish, size, taken)).or_else(|| wishes().find_map(over_teeth))
    }

    /// Small rectangles along the links that are intact and the clients' connections, which a bare text shouldn't cross.
    #[must_use]
    pub fn line_rects(&self) -> Vec<Rect> {
        let intact = self.links.iter().filter(|link| !link.is_hidden && link.loose_ends().is_none());
        let curves = intact.flat_map(|link| link.halves).chain(self.clients.iter().filter_map(|client| client.curve));
        let along = |curve: CubicBezier| {
            let steps = (curve.length() / 16.0).ceil().max(1.0);
            (0..=steps as u16).map(move |step| Rect::around(curve.point_at(f32::from(step) / steps), 2.0, 2.0))
        };
        curves.flat_map(along).collect()
    }

    /// The place of a stamp: on the first tear, or in the middle of whole paper.
    #[must_use]
    pub fn stamp_rect(&self, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let wish = self.tears.first().map_or_else(|| self.ring_centre(), |tear| tear.middle);
        let stubs = self.links.iter().filter(|link| !link.is_hidden).filter_map(LinkLayout::loose_ends).flatten();
        let mut blocked: Vec<Rect> = stubs.map(|end| Rect::around(end, 20.0, 20.0)).collect();
        blocked.extend_from_slice(taken);
        let clear_of_stubs = self.free_rect(wish, size, &blocked).filter(|rect| rect.centre().distance(wish) < 30.0);
        clear_of_stubs.or_else(|| self.free_rect(wish, size, taken))
    }

    /// The place of a card among the nodes, which covers links but no disc, pill or client.
    #[must_use]
    pub fn middle_rect(&self, size: (f32, f32), taken: &[Rect]) -> Option<Rect> {
        let mut blocked = self.occupied_with(NodeLayout::disc_rect);
        blocked.extend_from_slice(taken);
        let centre = nearest_free(self.ring_centre(), size, self.inner_sheet(), &blocked)?;
        Some(Rect::around(centre, size.0, size.1))
    }

    /// The centre of the bounding box of all the nodes' discs.
    fn ring_centre(&self) -> Point {
        self.nodes.iter().map(NodeLayout::disc_rect).fold(Rect::default(), Rect::union).centre()
    }

    /// Moves the middle of each tear to where its count of cut links covers nothing.
    pub(super) fn place_counts(&mut self) {
        let mut tears = std::mem::take(&mut self.tears);
        let mut taken = Vec::new();
        for tear in &mut tears {
            tear.middle = self.free_rect(tear.middle, COUNT_SIZE, &taken).map_or(tear.middle, Rect::centre);
            taken.push(Rect::around(tear.middle, COUNT_SIZE.0, COUNT_SIZE.1));
        }
        self.tears = tears;
    }

    /// Puts the heal handle at the top of the tear, in its middle on an upright stage, or at the top of the sheet if it is whole.
    pub(super) fn place_heal_handle(&mut self) {
        let radius = match self.is_upright {
            _ if self.is_small() || self.size.height < 220.0 => 12.0,
            true => 22.0,
            false => 18.0,
        };
        let middle = self.tears.first().filter(|_| self.is_upright).map(|tear| tear.middle);
        let wish = middle.or_else(|| self.tear_top()).unwrap_or(Point::new(self.size.width / 2.0, radius + 8.0));
        let size = (2.0 * radius, 2.0 * radius);
        let centre = nearest_free(wish, size, self.sheet().grown(-4.0, -4.0), &self.occupied_rects());
        self.heal_handle = Some((centre.unwrap_or(wish), radius));
    }

    /// Finds the largest area for a collaborative text above the nodes of each piece of paper.
    pub(super) fn place_texts(&mut self) {
        let mut sides: Vec<NodeSet> = self.pieces.iter().map(|piece| piece.nodes).collect();
        if sides.is_empty() {
            sides.push(self.nodes.iter().map(|place| place.node).collect());
        }
        let band = self.nodes.iter().map(|place| place.outline.y - self.inner_sheet().y).fold(76.0, f32::min);
        let height = band.max(24.0);
        for side in sides {
            let own = self.nodes.iter().filter(|place| side.contains(place.node)).map(NodeLayout::disc_rect);
            let wish = Point::new(own.fold(Rect::default(), Rect::union).centre().x, 0.0);
            let widths = [560.0, 440.0, 360.0, 300.0, 240.0, 180.0, 140.0, 110.0].into_iter();
            let areas: Vec<Rect> = widths.filter_map(|it| self.free_rect_on(side, wish, (it, height), &[])).collect();
            let area = areas.iter().find(|area| area.y < 0.2 * self.size.height).or(areas.first()).copied();
            self.text_areas.extend(area.map(|area| (side, area)));
        }
    }
}
