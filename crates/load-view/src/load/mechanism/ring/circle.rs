//! The ring of hashes, with the virtual nodes on it and the keys inside it.

use std::f64::consts::{PI, TAU};

use netsplit_load::settings::Placement;

use super::ownership::Stretch;
use super::{HUES, Journey, Ring, Spacing};
use crate::load::Moment;
use crate::load::drawing::{Drawing, Point, arrowhead, circle, distance, line};
use crate::load::mechanism::parts::{arc, polar};
use crate::load::units::{counted, whole};

/// The most arcs that are labelled with the shard that loses them.
const LABELS_MAX: usize = 8;
/// The least radius of a disc that has a number in it.
const DISC_MIN: f64 = 7.5;
/// How far outside the ring a new virtual node appears.
const LANDING_HEIGHT: f64 = 26.0;

/// Draws the ring. Only one that `has_room` around it gets labels there.
pub(super) fn draw(it: &Ring, moment: &Moment, drawing: &mut Drawing, centre: Point, radius: f64, has_room: bool) {
    let scale = (radius / 150.0).clamp(0.6, 1.0);
    let depth = radius * 0.3;
    let disc = disc_size(it, radius, scale);
    let spacing = &disc.map_or_else(Spacing::default, |size| {
        // Beyond its disc, a virtual node gets room for a bit of its arc, as far as the ring has some to spare.
        let spare = (0.75 / it.ownership.virtual_node_count() as f64).min((2.0 * size + 7.0) / (TAU * radius));
        Spacing::of(it, spare.max(size / (PI * radius)))
    });
    let wedges = taken_over(it).map(|stretch| {
        let [from, to] = stretch.turns.map(|it| spacing.place(it));
        arc(centre, radius - 8.0 - depth / 2.0, from, to)
    });
    if it.ownership.has_discs() && has_room {
        drawing.path("first wedge", wedges.collect());
    }
    draw_arcs(it, spacing, drawing, centre, radius);
    draw_keys(it, moment, spacing, drawing, centre, radius, scale);
    draw_virtual_nodes(it, spacing, drawing, centre, radius, disc);
    draw_count(it, drawing, centre, radius >= 110.0);
    if has_room && it.ownership.placement == Placement::Ring {
        let (from, to, outside) = (0.035, 0.085, radius + 36.0);
        let head = arrowhead(polar(centre, outside, to - 0.005), polar(centre, outside, to));
        drawing.path("bracket", arc(centre, outside, from, to) + &head);
        drawing.text("mute", (centre.0 + 46.0, centre.1 - radius - 42.0), "Keys go to the next shard clockwise");
        label_arcs(it, spacing, drawing, centre, radius);
    }
}

/// The radius of a virtual node's disc. `None` unless all of them fit on the ring side by side.
fn disc_size(it: &Ring, radius: f64, scale: f64) -> Option<f64> {
    let room = 0.98 * PI * radius / it.ownership.virtual_node_count().max(1) as f64;
    (it.ownership.has_discs() && room >= DISC_MIN).then(|| room.min(11.0 * scale.max(0.8)))
}

/// The arcs that a new shard has taken over, once its virtual nodes have landed.
fn taken_over(it: &Ring) -> impl Iterator<Item = &Stretch> {
    it.ownership.stretches.iter().filter(|stretch| it.landed >= 1.0 && stretch.owners[0] != stretch.owners[1])
}

/// Draws each arc in its owner's colour, and those that have changed owner thicker.
pub(super) fn draw_arcs(it: &Ring, spacing: &Spacing, drawing: &mut Drawing, centre: Point, radius: f64) {
    let stretches = &it.ownership.stretches;
    if stretches.is_empty() {
        return drawing.path("plain-ring", circle(centre, radius));
    }
    let hue = |stretch: &Stretch| it.hue(stretch.owners[usize::from(it.landed >= 1.0)]);
    let path = |same: &[Stretch]| {
        arc(centre, radius, spacing.place(same[0].turns[0]), spacing.place(same[same.len() - 1].turns[1]))
    };
    for (colour, class) in HUES.into_iter().zip(["second arc", "third arc", "calm arc", "first arc"]) {
        let own = stretches.chunk_by(|one, other| hue(one) == hue(other)).filter(|same| hue(&same[0]) == colour);
        let is_taken_over = colour == HUES[3] && it.moves.is_some();
        drawing.path(if is_taken_over { "first arc thick" } else { class }, own.map(path).collect());
    }
}

/// Draws each key at its hash, further inside where that is crowded. It has its new shard's colour once it has arrived.
fn draw_keys(
    it: &Ring,
    moment: &Moment,
    spacing: &Spacing,
    drawing: &mut Drawing,
    centre: Point,
    radius: f64,
    scale: f64,
) {
    let (mut placed, mut paths): (Vec<Point>, [[String; 2]; 4]) = Default::default();
    let (pitch, levels) = (11.0 * scale, if radius < 110.0 { 3 } else { 6 });
    for key in &it.ownership.drawn {
        let at = |level: i32| polar(centre, radius - 22.0 * scale - pitch * f64::from(level), spacing.place(key.turn));
        let is_free = |point: &Point| placed.iter().all(|other| distance(*point, *other) >= pitch - 0.5);
        let point = (0..levels).map(at).find(is_free).unwrap_or(at(levels));
        placed.push(point);
        let journey = it.journey(moment, key);
        let (hue, moves) = (it.hue(key.owners[usize::from(journey == Journey::Arrived)]), journey != Journey::Stays);
        let slot = HUES.iter().position(|other| *other == hue).unwrap_or(0);
        paths[slot][usize::from(moves)] += &circle(point, if moves { 4.5 } else { 3.5 } * scale);
    }
    for (hue, [staying, moving]) in HUES.into_iter().zip(paths) {
        drawing.path(hue.fill, staying);
        drawing.path(hue.moved, moving);
    }
}

/// Draws the virtual nodes as discs of a `size`, or else as ticks. A new one comes in from outside.
fn draw_virtual_nodes(
    it: &Ring,
    spacing: &Spacing,
    drawing: &mut Drawing,
    centre: Point,
    radius: f64,
    size: Option<f64>,
) {
    let stretches = &it.ownership.stretches;
    let point = |stretch: &Stretch, out: f64| {
        let to_go = if it.is_new(stretch.owners[1]) { LANDING_HEIGHT * (1.0 - it.landed) } else { 0.0 };
        polar(centre, radius + to_go + out, spacing.place(stretch.turns[1]))
    };
    if let Some(size) = size {
        for stretch in stretches {
            let (shard, point) = (stretch.owners[1], point(stretch, 0.0));
            drawing.path("card-fill", circle(point, size + 1.0));
            drawing.path(it.hue(shard).fill, circle(point, size - 0.5));
            drawing.text(it.hue(shard).number, (point.0, point.1 + 4.0), (shard + 1).to_string());
        }
    } else if it.ownership.has_discs() || it.ownership.has_ticks() {
        for hue in HUES {
            let tick = |stretch: &Stretch| line(&[3.0, 11.0].map(|out| point(stretch, out)));
            drawing.path(hue.stroke, stretches.iter().filter(|own| it.hue(own.owners[1]) == hue).map(tick).collect());
        }
    }
}

/// Says in the middle of the ring how many keys change their shard, and how many have so far.
fn draw_count(it: &Ring, drawing: &mut Drawing, (x, y): Point, is_large: bool) {
    let (all, moved) = (&it.ownership, it.ownership.moved());
    let (count, caption) = match (&it.moves, is_large) {
        (None, _) => (counted(all.keys.into(), "key"), format!("on {}", counted(all.shards[0] as f64, "shard"))),
        (_, true) => (format!("{} of {}", whole(moved.into()), whole(all.keys.into())), "keys change owner".to_owned()),
        (_, false) => (counted(moved.into(), "key"), if moved == 1 { "moves" } else { "move" }.to_owned()),
    };
    let class = match count.len() {
        _ if !is_large => "strong centre",
        ..=9 => "huge centre",
        _ => "title centre",
    };
    drawing.text(class, (x, y - 1.0), count);
    drawing.text("centre", (x, y + if is_large { 22.0 } else { 14.0 }), caption);
    if it.keys_left > 0 && is_large {
        drawing.text("mute centre", (x, y + 40.0), format!("{} to go", whole(it.keys_left.into())));
    }
}

/// Says beside each arc that changes owner which shard had it, unless another label is in the way.
fn label_arcs(it: &Ring, spacing: &Spacing, drawing: &mut Drawing, centre: Point, radius: f64) {
    let mut taken: Vec<Point> = Vec::new();
    for stretch in taken_over(it).filter(|_| it.ownership.has_discs()).take(LABELS_MAX) {
        let turn = spacing.place(stretch.turns[0].midpoint(stretch.turns[1])).rem_euclid(1.0);
        let (near, far) = (polar(centre, radius + 30.0, turn), polar(centre, radius + 42.0, turn));
        let point = (far.0, near.1.min(centre.1 + radius + 19.0));
        let is_free = taken.iter().all(|other| (other.0 - point.0).abs() > 52.0 || (other.1 - point.1).abs() > 30.0);
        if is_free && !(0.0..0.13).contains(&turn) && point.0 >= 28.0 {
            taken.push(point);
            drawing.text("mute centre", (point.0, point.1 - 3.0), "from");
            drawing.text("mute centre", (point.0, point.1 + 11.0), format!("shard {}", stretch.owners[0] + 1));
        }
    }
}
