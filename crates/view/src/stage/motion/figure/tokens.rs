//! Puts each token on its route, and draws it with its trail.

use netsplit_sim::base::NodeSet;
use netsplit_sim::sim::DropReason;

use super::shapes::paints;
use super::{Badge, Paint, Setting, Shape, at_rest};
use crate::facts::Hue;
use crate::layout::{Cargo, Layout, Point, Rect, Route};
use crate::stage::map::format_whole_ms;
use crate::stage::motion::tokens::{ABSORB, FALL, TRAIL_FADE};
use crate::stage::motion::{Face, Form, Motion, Phase, Token, ease_out, smooth};

/// How far a token that is dropped falls, in pixels.
const FALL_HEIGHT: f32 = 46.0;
/// How far a version that is discarded bounces back.
const REBOUND: f32 = 20.0;
/// How far to the side two tokens swerve that pass each other on one link.
const SWERVE: f32 = 16.0;
/// A new token grows to its size over this many pixels, or over this share of a short route.
const GROWTH: (f32, f32) = (44.0, 0.3);
/// The length of the trail behind a tick, and behind a hollow token.
const SHORT_TRAILS: (f32, f32) = (34.0, 62.0);
/// Between these speeds, in pixels per second, a token that doesn't set the pace fades out.
const BLURRING_SPEEDS: (f32, f32) = (900.0, 1_500.0);
/// With more tokens than this, a paused picture has no room to spread them out.
const MAX_SPREAD: usize = 40;

/// A token on its route.
pub(super) struct Placed<'a> {
    pub(super) token: &'a Token,
    route: Route,
    /// How much of the route leads round its sender.
    roll: f32,
    travelled: f32,
    /// The centre of its receiver, if that is a node.
    target: Option<Point>,
    /// Less than 1 while it is too fast to follow.
    sharpness: f32,
    /// Whether it would fall onto another side, and seem to have crossed. It then sinks into the tear where it is.
    is_above_other_side: bool,
}

/// The tokens that have a route on this layout.
pub(super) fn place<'a>(motion: &'a Motion, layout: &Layout) -> Vec<Placed<'a>> {
    let place = |token: &'a Token| {
        // On a map, heartbeats would fill the long links.
        if token.face.form == Form::Pulse && layout.map.is_some() {
            return None;
        }
        let cargo = if token.face.form == Form::Solid { Cargo::Write } else { Cargo::Read };
        let mut route = layout.route(token.from, token.to, cargo)?;
        let passes = |other: &&Token| (other.to, other.from, other.kind) == (token.from, token.to, token.kind);
        let swerve = motion.tokens.iter().filter(passes).map(presence).fold(0.0, f32::max);
        if token.face.form == Form::Solid && swerve > 0.0 {
            route = route.bowed(swerve * SWERVE);
        }
        let start = route.point_at(0.0);
        let roll = token.from.node().zip(token.came_from).and_then(|(node, from)| layout.roll(node, from, start));
        let (rolled, route) =
            roll.map_or_else(|| (0.0, route.clone()), |roll| (roll.length(), roll.then(route.clone())));
        let travelled = distance_travelled(token, (&route, rolled), layout);
        let speed = token.speed * route.length();
        let blur = smooth((speed - BLURRING_SPEEDS.0) / (BLURRING_SPEEDS.1 - BLURRING_SPEEDS.0));
        let sharpness = if token.sets_pace { 1.0 } else { 1.0 - blur };
        let target = token.to.node().and_then(|node| layout.node(node)).map(|node| node.centre);
        let below = || layout.side_at(route.point_at(travelled).plus(Point::new(0.0, FALL_HEIGHT)));
        let is_above_other_side = matches!(token.phase, Phase::Dropped { .. })
            && below().zip(token.from.node()).is_some_and(|(side, from)| !side.contains(from));
        (sharpness > 0.0).then_some(Placed {
            token,
            route,
            roll: rolled,
            travelled,
            target,
            sharpness,
            is_above_other_side,
        })
    };
    let mut placed: Vec<_> = motion.tokens.iter().filter_map(place).collect();
    if motion.is_paused && placed.len() <= MAX_SPREAD {
        move_off_texts(&mut placed, layout);
    }
    placed
}

/// Moves the tokens between nodes that would hide a text away from the nearer end of their link, but never across a tear.
fn move_off_texts(placed: &mut [Placed<'_>], layout: &Layout) {
    let bounds = |it: &Placed<'_>| at_rest::bounds(&it.token.face, &it.route, it.travelled);
    let flying = placed.iter_mut().filter(|it| it.token.phase == Phase::Flying && it.token.face.form != Form::Pulse);
    let (mut hiding, staying): (Vec<_>, Vec<_>) = flying.partition(|it| {
        it.token.from.node().and(it.token.to.node()).is_some() && at_rest::hides_text(bounds(it), layout)
    });
    let mut taken: Vec<Rect> = staying.iter().map(|it| bounds(it)).collect();
    // The one nearest to an end goes first, so that the tokens on a link keep their order.
    netsplit_sim::base::sort_by(&mut hiding, |one, other| {
        let [first, second] = [one, other].map(|it| (it.token.progress - 0.5).abs());
        second.total_cmp(&first).then(other.token.message.cmp(&one.token.message))
    });
    for it in hiding {
        let (length, tear) = (it.route.length(), layout.distance_to_tear(&it.route));
        let until = match tear {
            Some(tear) if it.travelled <= tear => tear - 4.0,
            Some(tear) => tear + 4.0,
            None if it.token.progress < 0.5 => length,
            None => it.roll,
        };
        let free = at_rest::free_distance((&it.token.face, &it.route), (it.travelled, until), &taken, layout);
        it.travelled = free.unwrap_or(it.travelled);
        taken.push(bounds(it));
    }
}

/// How much a token is in the way of one that comes towards it, from 0 to 1. It changes gradually, so that the other doesn't jump.
fn presence(token: &Token) -> f32 {
    match token.phase {
        Phase::Flying => smooth(4.0 * token.progress),
        Phase::Arrived { age, .. } | Phase::Discarded { age } | Phase::Dropped { age, .. } => {
            smooth(4.0 * token.progress) * (1.0 - smooth(age / TRAIL_FADE))
        }
    }
}

/// How far a token has got along its route. On a cut link, the first half of its flight takes it to the tear.
fn distance_travelled(token: &Token, (route, roll): (&Route, f32), layout: &Layout) -> f32 {
    let link = token.from.node().zip(token.to.node()).and_then(|(from, to)| layout.link(from, to));
    let is_cut = link.is_some_and(|link| link.loose_ends().is_some());
    let is_doomed = match token.phase {
        Phase::Flying => true,
        // It was on its way when the link was cut, so it falls where it is.
        Phase::Dropped { reason: DropReason::Cut, .. } => (token.progress - 0.5).abs() < f32::EPSILON,
        Phase::Dropped { .. } | Phase::Arrived { .. } | Phase::Discarded { .. } => false,
    };
    if !(is_cut && is_doomed) {
        return token.progress * route.length();
    }
    // Between two nodes that almost touch, the route may begin beyond the tear.
    let is_elsewhere = |side: NodeSet| token.from.node().is_some_and(|from| !side.contains(from));
    if !layout.pieces.is_empty() && layout.side_at(route.point_at(0.0)).is_none_or(is_elsewhere) {
        return 0.0;
    }
    let end = layout.distance_to_tear(route).map_or(roll.midpoint(route.length()), |far| (far - 4.0).max(0.0));
    (2.0 * token.progress).min(1.0) * end
}

impl Placed<'_> {
    pub(super) fn position(&self) -> Point {
        let on_route = self.route.point_at(self.travelled);
        match (self.token.phase, self.target) {
            (Phase::Dropped { age, .. }, _) if self.token.face.form != Form::Pulse && !self.is_above_other_side => {
                on_route.plus(Point::new(0.0, FALL_HEIGHT * (age / FALL) * (age / FALL)))
            }
            (Phase::Discarded { age }, _) => self.route.point_at(self.travelled - REBOUND * ease_out(age / 0.25)),
            (Phase::Arrived { age, .. }, Some(target)) => on_route.towards(target, 0.45 * ease_out(age / ABSORB)),
            _ => on_route,
        }
    }

    /// The line that it leaves on its link. Data colours the whole link, and anything else a short stretch.
    pub(super) fn trail(&self, setting: &Setting<'_>) -> Option<Shape> {
        let Token { face, phase, from, to, .. } = self.token;
        from.node().and(to.node()).filter(|_| self.travelled > self.roll)?;
        let (length, width, fade) = match face.form {
            Form::Pulse => return None,
            Form::Hollow if face.text.is_empty() => return None,
            Form::Solid if setting.is_compact() || face.text.is_empty() => (f32::INFINITY, 2.5, TRAIL_FADE),
            Form::Solid => (f32::INFINITY, 4.0, TRAIL_FADE),
            Form::Tick => (SHORT_TRAILS.0, 2.5, 0.1),
            Form::Hollow | Form::Success | Form::Rejection => (SHORT_TRAILS.1, 2.5, 0.1),
        };
        let age = match *phase {
            Phase::Flying => 0.0,
            Phase::Arrived { age, .. } | Phase::Discarded { age } | Phase::Dropped { age, .. } => age,
        };
        let strength = if face.hue.is_some() { 0.85 } else { 0.35 };
        let opacity = strength * self.token.opacity * self.sharpness * (1.0 - smooth(age / fade));
        let points = self.route.part((self.travelled - length).max(self.roll), self.travelled).points().to_vec();
        (opacity > 0.0).then(|| Shape::Line { points, width, paint: paints(face.hue)[0], opacity })
    }

    /// The token itself, with a highlight if the pointer is on it, and an arrowhead if it stands still.
    pub(super) fn shapes(&self, motion: &Motion, setting: &Setting<'_>) -> Vec<Shape> {
        let Some(badge) = self
            .badge(motion.is_paused || motion.is_still, setting)
            .filter(|badge| badge.opacity > 0.0 && badge.scale > 0.0)
        else {
            return Vec::new();
        };
        let highlight = (setting.hovered == Some(self.token.message))
            .then(|| Shape::Badge(Badge { opacity: 0.15, ..Badge::dot(badge.centre, badge.width + 20.0, Paint::Ink) }));
        let arrowhead = (motion.is_still && self.token.phase == Phase::Flying).then(|| self.arrowhead(&badge));
        let marks = [self.strike(&badge), self.time_to_go(&badge, setting)];
        highlight.into_iter().chain(arrowhead).chain([Shape::Badge(badge)]).chain(marks.into_iter().flatten()).collect()
    }

    /// The line through a version that is discarded.
    fn strike(&self, badge: &Badge) -> Option<Shape> {
        let Phase::Discarded { age } = self.token.phase else { return None };
        let half = Point::new(badge.width / 2.0 + 3.0, -10.0);
        let (from, to) = (badge.centre.minus(half), badge.centre.plus(half));
        let points = vec![from, from.towards(to, ease_out(age / 0.2))];
        Some(Shape::Line { points, width: 2.6, paint: Paint::Broken, opacity: badge.opacity })
    }

    /// The note under a write that a read has overtaken.
    fn time_to_go(&self, badge: &Badge, setting: &Setting<'_>) -> Option<Shape> {
        let text = format!("{} to go", format_whole_ms(self.token.to_go?));
        let below = badge.centre.plus(Point::new(0.0, badge.height / 2.0 + 13.0));
        let note = Badge { ink: Paint::Unknown, ..Badge::dot(below, 0.0, Paint::Card) }.with_text(
            &text,
            (12.0, 16.0),
            setting,
        );
        let bounds = Rect::around(below, note.width, note.height);
        setting.layout.has_room_at(bounds).then_some(Shape::Badge(note))
    }

    fn badge(&self, is_paused: bool, setting: &Setting<'_>) -> Option<Badge> {
        let Token { face, phase, came_from, .. } = self.token;
        let badge = Badge::of_face(face, self.position(), setting);
        let opacity = self.token.opacity * self.sharpness * if face.form == Form::Pulse { 0.6 } else { 1.0 };
        Some(match *phase {
            Phase::Flying => {
                // A picture that stands still shows every token in full.
                let is_whole = came_from.is_some() || is_paused;
                let grown = smooth(self.travelled / GROWTH.0.min(GROWTH.1 * self.route.length()));
                Badge { opacity, scale: if is_whole { 1.0 } else { grown }, ..badge }
            }
            Phase::Discarded { age } => Badge { opacity: opacity * (1.0 - smooth((age / FALL - 0.6) / 0.4)), ..badge },
            Phase::Arrived { lives_on: true, .. } => return None,
            // A reply would cover the result that it has just brought to a client's card.
            Phase::Arrived { .. } if face.form == Form::Pulse || self.target.is_none() => return None,
            Phase::Arrived { age, .. } => {
                Badge { opacity: opacity * (1.0 - age / ABSORB), scale: 1.0 - 2.5 * age, ..badge }
            }
            Phase::Dropped { age, .. } if face.form == Form::Pulse => {
                Badge { opacity: opacity * (1.0 - age / ABSORB), ..badge }
            }
            Phase::Dropped { age, .. } => {
                let fallen = age / FALL;
                let grey = Face { hue: Some(Hue::Stale), ..face.clone() };
                let badge = if fallen > 0.3 { Badge::of_face(&grey, badge.centre, setting) } else { badge };
                // On its side, a tick in a circle looks like a clock.
                let angle: f32 = if face.form == Form::Tick { 0.0 } else { 70.0 };
                let turn = angle.copysign(self.heading().x) * smooth(fallen);
                let scale = if self.is_above_other_side { 1.0 - smooth(fallen) } else { 1.0 };
                Badge { turn, scale, opacity: opacity * (1.0 - smooth((fallen - 0.45) / 0.55)), ..badge }
            }
        })
    }

    /// The direction in which it moves.
    fn heading(&self) -> Point {
        self.route.point_at(self.travelled + 1.0).minus(self.route.point_at(self.travelled - 1.0)).unit()
    }

    fn arrowhead(&self, badge: &Badge) -> Shape {
        let way = self.heading();
        let reach = way.x.abs() * (badge.width - badge.height) / 2.0 + badge.height / 2.0;
        let (base, side) = (badge.centre.plus(way.times(reach + 4.0)), way.perpendicular().times(5.0));
        let points = vec![base.plus(side), base.plus(way.times(6.0)), base.minus(side)];
        Shape::Line { points, width: 2.5, paint: paints(self.token.face.hue)[2], opacity: 1.0 }
    }
}
