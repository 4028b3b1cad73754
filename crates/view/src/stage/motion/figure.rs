//! Turns what moves into plain shapes for one layout. Whatever paints them needs to know nothing of tokens or quorums.

mod accents;
mod at_rest;
mod nodes;
mod shapes;
mod tokens;

pub use shapes::{Badge, Paint, Shape};

use netsplit_sim::base::RecordId;

use super::{Form, Motion, Phase};
use crate::layout::{Layout, Point, Rect};
use crate::stage::mechanisms::Measure;

/// A stage with a smaller area, in square pixels, has links too short for tokens.
const MIN_STAGE_AREA: f32 = 90_000.0;
/// How close to a token the pointer must be to hit it, in pixels.
const HIT_DISTANCE: f32 = 16.0;
/// The least font size on the stage. A token that is drawn smaller does without its text.
const MIN_FONT_SIZE: f32 = 12.0;
/// The largest diameter of a token that has lost its text.
const DOT_SIZE: f32 = 16.0;

/// The layout, and what else decides where and how large things are.
pub struct Setting<'a> {
    pub layout: &'a Layout,
    pub measure: Measure<'a>,
    /// The room that cards and labels take, which pips avoid.
    pub taken: &'a [Rect],
    /// The message under the pointer.
    pub hovered: Option<RecordId>,
    pub shows_pips: bool,
}

impl Setting<'_> {
    /// Whether tokens are small, as on a phone.
    fn is_compact(&self) -> bool {
        self.layout.is_tall || self.layout.is_small()
    }
}

impl Motion {
    /// The shapes, from back to front.
    #[must_use]
    pub fn shapes(&self, setting: &Setting<'_>) -> Vec<Shape> {
        let mut shapes: Vec<Shape> = self.rings.iter().flat_map(|ring| nodes::ring(ring, setting.layout)).collect();
        let has_room = setting.layout.size.width * setting.layout.size.height >= MIN_STAGE_AREA;
        let mut placed = if has_room { tokens::place(self, setting.layout) } else { Vec::new() };
        // On a slow link messages bunch up, and the write among them is the one to see.
        netsplit_sim::base::sort_by_key(&mut placed, |it| !it.token.kind.is_reply());
        shapes.extend(placed.iter().filter_map(|token| token.trail(setting)));
        // A token that arrives disappears behind the entry that it has become, or has committed.
        let (faded, whole): (Vec<_>, Vec<_>) = placed.iter().partition(|it| it.token.opacity < 1.0);
        shapes.extend(faded.into_iter().chain(whole).flat_map(|token| token.shapes(self, setting)));
        // In front of the pips, a tick would look like one more.
        let mut taken = setting.taken.to_vec();
        shapes.extend(
            self.pips.iter().filter(|_| setting.shows_pips).flat_map(|pips| nodes::pips(pips, setting, &mut taken)),
        );
        shapes.extend(self.waiting.iter().filter_map(|entry| nodes::waiting_entry(entry, setting)).map(Shape::Badge));
        shapes.extend(self.accents.iter().flat_map(|accent| accents::shapes(*accent, setting.layout)));
        drop_covered_texts(&mut shapes);
        shapes
    }

    /// Where each token is that can be seen.
    #[must_use]
    pub fn positions(&self, layout: &Layout) -> Vec<(RecordId, Point)> {
        tokens::place(self, layout).iter().map(|placed| (placed.token.message, placed.position())).collect()
    }

    /// The token nearest to a point, in flight or falling, if one is close enough to be picked.
    #[must_use]
    pub fn message_at(&self, layout: &Layout, at: Point) -> Option<RecordId> {
        let placed = tokens::place(self, layout);
        let can_be_picked = placed.iter().filter(|it| match it.token.phase {
            Phase::Flying => it.token.face.form != Form::Pulse,
            Phase::Arrived { .. } | Phase::Discarded { .. } => false,
            Phase::Dropped { .. } => true,
        });
        let distances = can_be_picked.map(|it| (it.position().distance(at), it.token.message));
        // Of several that were lost at one place, take the latest.
        let near = distances.filter(|(distance, _)| *distance <= HIT_DISTANCE);
        near.min_by(|one, other| one.0.total_cmp(&other.0).then(other.1.cmp(&one.1))).map(|(_, message)| message)
    }
}

/// Turns a token into a dot if its text is too small to read, or a later badge covers part of it. Half a number is another number.
fn drop_covered_texts(shapes: &mut [Shape]) {
    let mut in_front: Vec<Rect> = Vec::new();
    for shape in shapes.iter_mut().rev() {
        let Shape::Badge(badge) = shape else { continue };
        let bounds = Rect::around(badge.centre, badge.width * badge.scale, badge.height * badge.scale);
        let letters = bounds.grown(-5.0, -6.0);
        let is_covered = in_front.iter().any(|other| other.overlaps(letters));
        if !badge.text.is_empty() && (badge.font_size * badge.scale < MIN_FONT_SIZE || is_covered) {
            let diameter = badge.height.min(DOT_SIZE / badge.scale);
            *badge = Badge { text: String::new(), width: diameter, height: diameter, ..badge.clone() };
        }
        in_front.extend((!badge.text.is_empty()).then_some(bounds));
    }
}
