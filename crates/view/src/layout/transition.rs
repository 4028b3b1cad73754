//! The transition between two layouts: nodes and cards move, the sheet tears or closes, and links shrink or grow.

use super::geometry::Rect;
use super::{Layout, NodeLayout, PillLayout};

impl Layout {
    /// Whether anything would move on the way from another layout to this one.
    #[must_use]
    pub fn moves_from(&self, from: &Self) -> bool {
        self.nodes != from.nodes
            || self.links != from.links
            || self.pieces != from.pieces
            || self.card_rects() != from.card_rects()
            || (self.gap - from.gap).abs() > 0.1
    }

    /// Interpolates from another layout (`share` 0) to this one (`share` 1). Anything that the other layout lacks
    /// starts in its final position.
    #[must_use]
    pub fn interpolate_from(&self, from: &Self, share: f32) -> Self {
        let along = |from: f32, to: f32| from + (to - from) * share;
        let mut between = self.clone();
        for place in &mut between.nodes {
            if let Some(old) = from.node(place.node) {
                let centre = old.centre.towards(place.centre, share);
                *place = if place.is_card {
                    NodeLayout {
                        centre,
                        outline: Rect::around(centre, place.outline.width, place.outline.height),
                        ..*place
                    }
                } else {
                    NodeLayout::new(place.node, centre, along(old.radius, place.radius))
                };
            }
        }
        for PillLayout { node, rect: pill, .. } in &mut between.roles {
            if let Some((old, new)) = from.node(*node).zip(self.node(*node)) {
                let behind = old.centre.minus(new.centre).times(1.0 - share);
                *pill = Rect::around(pill.centre().plus(behind), pill.width, pill.height);
            }
        }
        between.gap = along(from.gap, self.gap);
        if self.tears.is_empty() && self.map.is_none() {
            (between.pieces, between.tears) = (from.pieces.clone(), from.tears.clone());
            between.heal_handle = self.heal_handle.or(from.heal_handle);
        } else if !from.tears.is_empty() && self.pieces != from.pieces {
            // Closing one tear to open another would look like a heal.
            between.fading = Some((Box::new(Self { fading: None, ..from.clone() }), 1.0 - share));
        }
        if let (Some((handle, _)), Some((old, _))) = (&mut between.heal_handle, from.heal_handle) {
            *handle = old.towards(*handle, share);
        }
        for link in &mut between.links {
            if let Some(old) = from.link(link.from, link.to) {
                (link.start, link.end) = (old.start.towards(link.start, share), old.end.towards(link.end, share));
                for (half, old) in link.halves.iter_mut().zip(&old.halves) {
                    *half = old.lerp(half, share);
                }
            }
        }
        for place in &mut between.clients {
            // A card keeps its size, since that decides what it shows.
            if let Some(old) = from.client(place.client) {
                let Rect { width, height, .. } = place.card;
                place.card = Rect::around(old.card.centre().towards(place.card.centre(), share), width, height);
            }
        }
        between.route_client_links();
        between
    }
}
