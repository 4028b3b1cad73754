//! The shapes around a node: its ring, its pips, and the entries on its rim.

use super::shapes::paints;
use super::{Badge, Paint, Setting, Shape};
use crate::facts::Hue;
use crate::layout::{Layout, Point, Rect};
use crate::stage::motion::{Face, Form, Pips, Ring, WaitingEntry, ease_out, mix, smooth};

/// The diameter of a pip on a large stage and on a small one, the gap between two, and the margin around all.
const PIP_SIZES: (f32, f32) = (14.0, 10.0);
const PIP_GAP: f32 = 3.0;
const PIP_MARGIN: f32 = 6.0;
/// A longer row of large pips would be much wider than its node.
const MOST_LARGE_PIPS: u8 = 6;
/// The room for the line after the last pip that is needed.
const QUORUM_LINE: f32 = 7.0;

pub(super) fn ring(ring: &Ring, layout: &Layout) -> Vec<Shape> {
    let Some(place) = layout.node(ring.node) else { return Vec::new() };
    let (centre, width) = (place.centre, if place.radius < 34.0 { 2.0 } else { 3.0 });
    let radius = place.ring_radius() + 0.5;
    let arc = |shares, width, paint, opacity| Shape::Arc { centre, radius, shares, width, paint, opacity };
    let (pale, track) = (Paint::Fill(Hue::Neutral), mix(0.45, 0.16, ring.sharpness.max(ring.overdue)));
    let has_time = ring.left > 0.002;
    // Long arcs are slow to paint without a GPU, so the track doesn't go on under the time that is left.
    let track_start = if has_time && ring.sharpness > 0.0 { ring.left } else { 0.0 };
    let mut shapes = vec![arc((track_start, 1.0), width, pale, track)];
    shapes
        .extend((track_start > 0.0).then(|| arc((0.0, ring.left), width, pale, mix(track, 1.0, 0.8 * ring.sharpness))));
    shapes
        .extend((has_time && ring.overdue > 0.0).then(|| arc((0.0, ring.left), width + 1.0, Paint::Ink, ring.overdue)));
    // The ring is painted over the stage, but belongs behind the node's pill and its name.
    shapes.extend(layout.role(ring.node).map(|pill| Shape::Gap(pill.rect)));
    let name = Rect::around(centre.plus(Point::new(0.0, radius)), 24.0, 12.0);
    shapes.extend(ring.spares_name.then_some(Shape::Gap(name)));
    shapes
}

/// The pips of a node, if there is room for them. That room is then `taken`.
pub(super) fn pips(pips: &Pips, setting: &Setting<'_>, taken: &mut Vec<Rect>) -> Vec<Shape> {
    let width = |pip: f32| f32::from(pips.members) * (pip + PIP_GAP) - PIP_GAP + QUORUM_LINE + 2.0 * PIP_MARGIN;
    let sizes = [PIP_SIZES.0, PIP_SIZES.1]
        .into_iter()
        .skip(usize::from(setting.is_compact() || pips.members > MOST_LARGE_PIPS));
    let height = |pip: f32| pip + if setting.is_compact() { 6.0 } else { 10.0 };
    let mut places =
        sizes.filter_map(|pip| Some((pip, setting.layout.pips_rect(pips.node, (width(pip), height(pip)), taken)?)));
    let Some((size, rect)) = places.next() else { return Vec::new() };
    taken.push(rect);
    let (opacity, y, [fill, _, edge]) = (pips.opacity, rect.centre().y, paints(pips.hue));
    let frame = Badge::dot(rect.centre(), rect.height, Paint::Card);
    let mut shapes = vec![Shape::Badge(Badge { width: rect.width, edge: Some((Paint::Rule, 1.0)), opacity, ..frame })];
    let left_of = |at: u8| rect.x + PIP_MARGIN + f32::from(at) * (size + PIP_GAP);
    for at in 0..pips.members {
        let x = left_of(at) + size / 2.0 + if at < pips.needed { 0.0 } else { QUORUM_LINE };
        let empty = Badge {
            edge: Some((Paint::Fill(Hue::Neutral), 1.2)),
            opacity,
            ..Badge::dot(Point::new(x, y), size - 1.0, Paint::Card)
        };
        let scale = if at + 1 == pips.counted + pips.late && at > 0 { mix(1.55, 1.0, pips.arrival) } else { 1.0 };
        shapes.push(Shape::Badge(match at {
            _ if at < pips.counted => Badge { fill, edge: Some((edge, 1.0)), scale, ..empty },
            _ if at < pips.counted + pips.late => {
                Badge { fill, edge: Some((edge, 1.0)), scale, opacity: 0.45 * opacity, ..empty }
            }
            _ => empty,
        }));
    }
    let x = left_of(pips.needed.min(pips.members)) + (QUORUM_LINE - PIP_GAP) / 2.0;
    let points = [-1.0, 1.0].map(|way| Point::new(x, y + way * (size / 2.0 + 1.0))).to_vec();
    shapes.push(Shape::Line { points, width: 2.0, paint: Paint::Ink, opacity });
    shapes
}

pub(super) fn waiting_entry(entry: &WaitingEntry, setting: &Setting<'_>) -> Option<Badge> {
    let (layout, place) = (setting.layout, setting.layout.node(entry.node)?);
    let inwards = layout.sheet().centre().minus(place.centre).unit();
    let inner_port = place.centre.plus(inwards.times(place.port_radius()));
    let port = entry.from.and_then(|from| layout.port(entry.node, from)).unwrap_or(inner_port);
    let Some(sunk) = entry.sunk else {
        let dashed = Badge {
            edge: Some((Paint::Text(entry.hue), 1.5)),
            is_dashed: true,
            ink: Paint::Text(entry.hue),
            ..Badge::dot(port, 0.0, Paint::Paper(entry.hue))
        };
        let is_small = setting.is_compact() || entry.text.chars().count() > 4;
        let badge = dashed.with_text(&entry.text, if is_small { (12.0, 20.0) } else { (14.0, 24.0) }, setting);
        let at = |centre: Point| Badge {
            centre: clear_of_node(layout, entry, &Badge { centre, ..badge.clone() }),
            ..badge.clone()
        };
        let covers_card = |it: &Badge| {
            layout.clients.iter().any(|client| client.card.overlaps(Rect::around(it.centre, it.width, it.height)))
        };
        return Some(Some(at(port)).filter(|it| !covers_card(it)).unwrap_or_else(|| at(inner_port)));
    };
    let face = Face { form: Form::Solid, text: entry.text.clone(), hue: Some(entry.hue) };
    let badge = Badge::of_face(&face, port.towards(place.centre, 0.75 * ease_out(sunk)), setting);
    Some(Badge { scale: 1.0 - 0.4 * sunk, opacity: 1.0 - smooth(sunk), ..badge })
}

/// The nearest place to its own at which an entry's badge covers neither its node's value nor its role.
fn clear_of_node(layout: &Layout, entry: &WaitingEntry, badge: &Badge) -> Point {
    let Some(place) = layout.node(entry.node) else { return badge.centre };
    let way = badge.centre.minus(place.centre).unit();
    let (sideways, overhang) = (way.x.abs(), (badge.width - 1.35 * badge.height).max(0.0) / 2.0);
    let at = |way: Point, sideways: f32| place.centre.plus(way.times(place.port_radius() + sideways * overhang));
    let pill = layout.role(entry.node).map(|pill| pill.rect);
    let covers_pill =
        pill.is_some_and(|pill| pill.overlaps(Rect::around(at(way, sideways), badge.width, badge.height)));
    if covers_pill { at(Point::new(0.97_f32.copysign(way.x), -0.24), 1.0) } else { at(way, sideways) }
}
