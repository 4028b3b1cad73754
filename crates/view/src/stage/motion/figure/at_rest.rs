//! Where a token rests while the run is paused. In motion it passes over a role pill in a moment, but in a still picture it would
//! hide the pill's words or a disc's value, so it stands a little further along its link.

use crate::layout::{Layout, Rect, Route};
use crate::stage::motion::{Face, Form};

/// The distance between the places that are tried, in pixels.
const STEP: f32 = 4.0;
/// The room that a node's pips take above its role pill.
const PIPS_HEIGHT: f32 = 26.0;
/// The share of a disc's radius that its value and name take.
const TEXT_RADIUS: f32 = 0.7;

/// About the room that a token takes at a distance along its route. Hit tests need the same places, and can't measure text.
pub(super) fn bounds(face: &Face, route: &Route, distance: f32) -> Rect {
    let width = match face.text.chars().count() {
        0 => 20.0,
        letters => (7.6 * letters as f32 + 16.0).max(36.0),
    };
    let height = if face.form == Form::Solid { 28.0 } else { 24.0 };
    Rect::around(route.point_at(distance), width, height)
}

/// Whether a token there would hide a role, or the text on a disc.
pub(super) fn hides_text(token: Rect, layout: &Layout) -> bool {
    let mut discs = layout.nodes.iter().filter(|node| !node.is_card);
    layout.roles.iter().any(|pill| pill.rect.overlaps(token))
        || discs.any(|disc| token.clamp(disc.centre).distance(disc.centre) < TEXT_RADIUS * disc.radius)
}

/// The first distance between `from` and `until` at which a token hides no text and none of the `others`. If it can, it also
/// stays clear of the pips.
pub(super) fn free_distance(
    (face, route): (&Face, &Route),
    (from, until): (f32, f32),
    others: &[Rect],
    layout: &Layout,
) -> Option<f32> {
    let steps = ((until - from).abs() / STEP) as u16;
    let free = (0..=steps).map(|step| from + (STEP * f32::from(step)).copysign(until - from)).filter(|distance| {
        let token = bounds(face, route, *distance);
        !hides_text(token, layout) && !others.iter().any(|other| other.overlaps(token))
    });
    let is_clear_of_pips = |distance: &f32| {
        let mut pips = layout.roles.iter().map(|pill| Rect { y: pill.rect.y - PIPS_HEIGHT, ..pill.rect });
        !pips.any(|pips| pips.overlaps(bounds(face, route, *distance)))
    };
    free.clone().find(is_clear_of_pips).or_else(|| free.clone().next())
}
