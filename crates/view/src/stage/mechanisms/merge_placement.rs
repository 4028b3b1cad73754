//! Finds room for a merge card: in a free corner near the node that it points at, or else in a smaller form.

use super::{Measure, MergeCard, MergeColumn, MergeRule};
use crate::layout::{Layout, NodeLayout, Point, Rect};

/// The heights of a card that compares two versions, and of one with a table. `merge-card.css` has the same sizes.
const HEIGHTS: (f32, f32) = (124.0, 146.0);
/// The padding on both sides of a card.
const PADDING: f32 = 28.0;
/// A place among the nodes covers links, so it counts as this much farther from its node.
const COVERS_LINKS: f32 = 150.0;
/// The same for a place from which the card would point across another node.
const POINTS_ACROSS: f32 = 400.0;
/// The room that a token takes beside a node.
const TOKEN_ROOM: f32 = 34.0;

/// The height of a card without a title, and the room on its left for a phone's playback buttons.
const LOW_CARD: (f32, f32) = (72.0, 84.0);

/// How much of a merge card is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CardForm {
    Full,
    /// The full working without its title.
    Low,
    /// The same under the stage, in the place of a phone's timeline.
    Below,
    /// The lines of [`MergeCard::brief`].
    Brief,
    /// The same without the title.
    Untitled,
}

/// How a merge card is drawn in its place.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MergePlace {
    pub form: CardForm,
    /// The centre of its node, and the point of that node's rim at which it points.
    pub node: Point,
    pub tip: Point,
    /// The width of the chips that stand for the versions.
    pub chip_width: f32,
}

impl MergeCard {
    /// Its place, in the fullest form that has one.
    pub(super) fn place(&self, layout: &Layout, measure: Measure<'_>) -> Option<(Rect, MergePlace)> {
        let node = layout.node(self.node)?;
        let brief = |lines: &[String]| {
            let width = lines.iter().map(|line| measure(line, 12.0, true)).fold(0.0, f32::max);
            let height = 19.0 * lines.iter().filter(|line| !line.is_empty()).count() as f32;
            // A brief card keeps its distance, or it would seem to belong to what it touches.
            layout.middle_rect((width + 28.0, height + 20.0), &[]).map(|rect| rect.grown(-4.0, -4.0))
        };
        let full = nearest_room(layout, node.centre, self.size(measure));
        let covers_links = full.is_some_and(|rect| among_nodes(layout).contains(rect.centre()));
        let low = covers_links.then(|| self.low_room(layout, node, measure)).flatten();
        let (rect, form) = low
            .map(|rect| (rect, CardForm::Low))
            .or(full.map(|rect| (rect, CardForm::Full)))
            .or_else(|| Some((brief(&self.brief())?, CardForm::Brief)))
            .or_else(|| Some((brief(&self.brief()[1..])?, CardForm::Untitled)))?;
        let tip = node.centre.plus(rect.clamp(node.centre).minus(node.centre).unit().times(node.radius + 3.0));
        Some((rect, MergePlace { form, node: node.centre, tip, chip_width: self.chip_width(measure) }))
    }

    /// A place for two versions without a title, just above or below their node and clear of all links.
    fn low_room(&self, layout: &Layout, node: &NodeLayout, measure: Measure<'_>) -> Option<Rect> {
        matches!(self.rule, MergeRule::Lww { .. } | MergeRule::Siblings).then_some(())?;
        let (size, lines) = ((self.working_size(measure).0, LOW_CARD.0), layout.line_rects());
        let mut places =
            layout.sheet().corners().into_iter().filter_map(|corner| layout.free_rect(corner, size, &lines));
        places.find(|rect| rect.clamp(node.centre).distance(node.centre) <= node.radius + 2.0 * TOKEN_ROOM)
    }

    /// Its place under the stage, if that shows more of it than `place` on the stage does.
    #[must_use]
    pub fn place_below(&self, place: MergePlace, layout: &Layout, measure: Measure<'_>) -> Option<(Rect, MergePlace)> {
        let rect = Rect::new(LOW_CARD.1, layout.size.height + 2.0, layout.size.width - LOW_CARD.1, LOW_CARD.0);
        let fits = !matches!(place.form, CardForm::Full | CardForm::Low)
            && self.working_size(measure).0 <= rect.width + PADDING / 2.0;
        let tip = place.node.plus(Point::new(0.0, place.node.distance(place.tip)));
        fits.then_some((rect, MergePlace { form: CardForm::Below, tip, ..place }))
    }

    fn chip_width(&self, measure: Measure<'_>) -> f32 {
        let size = if matches!(self.rule, MergeRule::Set { .. }) { 12.0 } else { 15.0 };
        [0, 1].map(|side| measure(&self.chip(side), size, true) + 18.0).into_iter().fold(38.0, f32::max).ceil()
    }

    /// The size in which its full form has room for all its texts.
    fn size(&self, measure: Measure<'_>) -> (f32, f32) {
        let (width, height) = self.working_size(measure);
        (width.max(measure(&self.title(), 13.0, true).ceil() + PADDING), height)
    }

    /// The same without regard to the title.
    fn working_size(&self, measure: Measure<'_>) -> (f32, f32) {
        let column = |it: &MergeColumn| {
            measure(&self.heading(it), 12.0, false).max(measure(&it.cells[2].to_string(), 15.0, true) + 12.0)
        };
        let cell = self.columns().iter().map(column).fold(26.0, f32::max);
        let count = self.columns().len() as f32;
        let row = |side: usize| {
            let [who, when] = self.origin(side);
            let text = measure(&who, 12.0, false).max(measure(&when, 13.0, matches!(self.rule, MergeRule::Lww { .. })));
            text + measure(self.fate(side), 12.0, true) + 32.0
        };
        let (body, height) = match self.rule {
            MergeRule::Counter { .. } => (count * (cell + 16.0) + 16.0 + self.chip_width(measure) + 8.0, HEIGHTS.1),
            MergeRule::Set { .. } => (count * (cell + 6.0), HEIGHTS.1),
            MergeRule::Lww { .. } | MergeRule::Siblings => (row(0).max(row(1)), HEIGHTS.0),
        };
        ((self.chip_width(measure) + body).ceil() + PADDING, height)
    }
}

/// The bounds of the nodes' centres.
fn among_nodes(layout: &Layout) -> Rect {
    layout.nodes.iter().map(|it| Rect::around(it.centre, 1.0, 1.0)).reduce(Rect::union).unwrap_or_default()
}

/// The free place of this size that is nearest to a node, preferably in a corner.
fn nearest_room(layout: &Layout, node: Point, size: (f32, f32)) -> Option<Rect> {
    let among_nodes = among_nodes(layout);
    let cost = |rect: &Rect| {
        let penalty = if among_nodes.contains(rect.centre()) { COVERS_LINKS } else { 0.0 };
        let edge = rect.clamp(node);
        let crosses = |other: &NodeLayout| {
            let mut along = (0..=20_u8).map(|step| edge.towards(node, f32::from(step) / 20.0));
            other.centre != node && along.any(|at| at.distance(other.centre) < other.radius)
        };
        edge.distance(node) + penalty + if layout.nodes.iter().any(crosses) { POINTS_ACROSS } else { 0.0 }
    };
    // It leaves room for the token that is about to arrive, unless there is no other place.
    let port = layout.nodes.iter().find(|it| it.centre == node).map(|it| it.disc_rect().grown(TOKEN_ROOM, TOKEN_ROOM));
    let corners =
        layout.sheet().corners().into_iter().filter_map(|corner| layout.free_rect(corner, size, port.as_slice()));
    let places = corners.chain(layout.middle_rect(size, port.as_slice()));
    places.min_by(|one, other| cost(one).total_cmp(&cost(other))).or_else(|| layout.middle_rect(size, &[]))
}
