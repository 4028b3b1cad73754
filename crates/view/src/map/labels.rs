//! Place names on the map, positioned next to the node there or next to the dot. A label never covers a node, a client,
//! another label or the end of a cut link.

use netsplit_session::lesson::Region;
use netsplit_sim::sim::Site;

use super::projection::{project_site, region_positions};
use crate::layout::{Layout, NodeLayout, Point, Rect};

/// The height of a place name's label on the map, in pixels.
const LINE_HEIGHT: f32 = 16.0;

/// The distance between a label and the place that it names, in pixels.
const LABEL_GAP: f32 = 7.0;

/// A place on the map, with its name.
#[derive(Clone, Debug, PartialEq)]
pub struct PlaceLabel {
    pub name: String,
    /// The position of the place on the stage.
    pub at: Point,
    /// The centre of the name's label, if there is room for it.
    pub label_centre: Option<Point>,
    /// Whether a node or client is located there.
    pub is_used: bool,
}

/// Labels for all regions and for any other place that has a node or client. Places in use are positioned first.
/// `width` measures a name.
#[must_use]
pub fn place_labels(layout: &Layout, used: &[&Site], width: &dyn Fn(&str) -> f32) -> Vec<PlaceLabel> {
    let Some(map) = &layout.map else { return Vec::new() };
    let mut all: Vec<(String, Point, bool)> = Vec::new();
    for site in used {
        if !all.iter().any(|(name, ..)| *name == site.name) {
            all.push((site.name.clone(), map.to_stage(project_site(site)), true));
        }
    }
    let others = region_positions().filter(|(region, _)| !used.iter().any(|site| Region::at(site) == Some(*region)));
    all.extend(others.map(|(region, at)| (region.name.to_owned(), map.to_stage(at), false)));
    let dots: Vec<Rect> = all.iter().map(|(_, at, _)| Rect::around(*at, 4.0, 4.0)).collect();
    let mut taken: Vec<Rect> = Vec::new();
    let mut named = Vec::with_capacity(all.len());
    for (name, at, is_used) in all {
        let (width, height) = (width(&name), LINE_HEIGHT);
        let is_free =
            |rect: &Rect| layout.is_free(*rect) && !taken.iter().chain(&dots).any(|other| other.overlaps(*rect));
        let rect = candidate_rects(layout, at, is_used, width, height).into_iter().find(is_free);
        taken.extend(rect);
        named.push(PlaceLabel { name, at, label_centre: rect.map(Rect::centre), is_used });
    }
    named
}

/// The candidate positions for a place's label: around its dot `at` or, if a node covers the dot, around the node and a
/// little further above or below it. `is_used` says whether a node or client is located there.
fn candidate_rects(layout: &Layout, at: Point, is_used: bool, width: f32, height: f32) -> Vec<Rect> {
    let stands = |node: &&NodeLayout| is_used && node.centre.distance(at) <= node.radius;
    let on_it = layout.nodes.iter().find(stands).map(|node| node.outline);
    let it = on_it.unwrap_or(Rect::around(at, 0.0, 0.0));
    let (up, aside) = (height / 2.0 + if on_it.is_some() { 1.0 } else { LABEL_GAP }, width / 2.0 + LABEL_GAP);
    let middle = it.centre();
    let beside = [Point::new(it.right() + aside, at.y), Point::new(it.x - aside, at.y)];
    let above = [Point::new(middle.x, it.y - up), Point::new(middle.x, it.bottom() + up)];
    let farther = [1.0, 2.0].into_iter().flat_map(|lines| {
        let [up, down] = above;
        [Point::new(up.x, up.y - lines * height), Point::new(down.x, down.y + lines * height)]
    });
    let centres: Vec<Point> = match on_it {
        Some(_) => above.into_iter().chain(beside).chain(farther).collect(),
        None => beside.into_iter().chain(above).collect(),
    };
    centres.into_iter().map(|centre| Rect::around(centre, width, height)).collect()
}
