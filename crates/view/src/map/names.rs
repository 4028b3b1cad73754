//! The names of places on the map, where they fit: beside who stands there, or beside the dot. A name covers nobody, no other name, and nothing of a cut.

use netsplit_session::lesson::Region;
use netsplit_sim::sim::Site;

use super::projection::{place, placed};
use crate::layout::{Layout, NodePlace, Point, Rect};

/// The height of a line, in pixels.
const LINE: f32 = 16.0;

/// How far a name is from what it belongs to.
const GAP: f32 = 7.0;

/// A place that is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Named {
    pub name: String,
    pub at: Point,
    /// The middle of its name, if there is room for it.
    pub text: Option<Point>,
    /// Whether somebody stands there.
    pub is_used: bool,
}

/// All regions, and whatever other places somebody stands at; those in use have the first choice of room. `width` is that of a name.
#[must_use]
pub fn names(layout: &Layout, used: &[&Site], width: &dyn Fn(&str) -> f32) -> Vec<Named> {
    let Some(map) = &layout.map else { return Vec::new() };
    let mut all: Vec<(String, Point, bool)> = Vec::new();
    for site in used {
        if !all.iter().any(|(name, ..)| *name == site.name) {
            all.push((site.name.clone(), map.on_stage(place(site)), true));
        }
    }
    let others = placed().filter(|(region, _)| !used.iter().any(|site| Region::at(site) == Some(*region)));
    all.extend(others.map(|(region, at)| (region.name.to_owned(), map.on_stage(at), false)));
    let dots: Vec<Rect> = all.iter().map(|(_, at, _)| Rect::around(*at, 4.0, 4.0)).collect();
    let mut taken: Vec<Rect> = Vec::new();
    let mut named = Vec::with_capacity(all.len());
    for (name, at, is_used) in all {
        let (width, height) = (width(&name), LINE);
        let is_free =
            |rect: &Rect| layout.is_free(*rect) && !taken.iter().chain(&dots).any(|other| other.overlaps(*rect));
        let rect = around(layout, at, is_used, width, height).into_iter().find(is_free);
        taken.extend(rect);
        named.push(Named { name, at, text: rect.map(Rect::centre), is_used });
    }
    named
}

/// Where a name may stand: around the dot, or around whoever stands on it, and there also a little farther up or down.
fn around(layout: &Layout, at: Point, is_used: bool, width: f32, height: f32) -> Vec<Rect> {
    let stands = |node: &&NodePlace| is_used && node.centre.distance(at) <= node.radius;
    let on_it = layout.nodes.iter().find(stands).map(|node| node.outline);
    let it = on_it.unwrap_or(Rect::around(at, 0.0, 0.0));
    let (up, aside) = (height / 2.0 + if on_it.is_some() { 1.0 } else { GAP }, width / 2.0 + GAP);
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
