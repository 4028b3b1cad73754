//! A small tile for each of many shards.

use std::collections::BTreeMap;

use netsplit_sim::protocol::Role;

use super::cluster;
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Point, bent_line, circle, cross, line, rectangle};
use crate::load::shard::{Health, ShardState};

/// The space between neighbouring tiles, in pixels.
const GAP: f64 = 6.0;
/// The height of the legend under the tiles, in pixels.
const LEGEND: f64 = 38.0;
/// The least height of a tile, in pixels.
const SHORTEST: f64 = 64.0;

/// The CSS classes of a tile's paths, from back to front. All tiles share one path of each, which keeps 50 of them
/// cheap to draw.
const LAYERS: [&str; 10] =
    ["sheet", "torn", "wire idle", "mark-calm", "mark-leader", "disc down", "lane", "mark-line", "mark-slow", "cross"];

/// How many columns the grid of `count` tiles has at this width: as many as fit, up to 10, or up to 5 for at most 25
/// tiles in the wide layout.
fn columns(count: usize, width: f64, is_narrow: bool) -> usize {
    let fitting = ((width + GAP) / (44.0 + GAP)) as usize;
    fitting.clamp(1, if count <= 25 && !is_narrow { 5 } else { 10 })
}

/// The least height of a grid of `count` tiles and its legend, in pixels.
pub(super) fn height(count: usize, stage_width: f64, is_narrow: bool) -> f64 {
    let width = stage_width - if is_narrow { 22.5 } else { 310.5 };
    count.div_ceil(columns(count, width, is_narrow)) as f64 * (SHORTEST + GAP) + LEGEND
}

/// Draws a tile for each shard in `room`, with a legend and a line from the router at `exit`. The tiles are clickable,
/// and the `selected` one is outlined.
pub(super) fn draw(drawing: &mut Drawing, moment: &Moment, exit: Point, room: Area, selected: usize, is_narrow: bool) {
    let count = moment.shards.len();
    let columns = columns(count, room.width, is_narrow);
    let rows = count.div_ceil(columns) as f64;
    let pitch = ((room.width + GAP) / columns as f64, ((room.height - LEGEND + GAP) / rows).min(100.0));
    let height = pitch.1 * rows - GAP;
    let top = room.y + (room.height - LEGEND - height) / 2.0;
    let (x, bottom) = (if is_narrow { exit.0 } else { room.x - 14.0 }, top + height);
    let trunk = match is_narrow {
        true => bent_line(&[exit, (x, bottom), (x + 8.0, bottom)]),
        false => {
            line(&[exit, (x, exit.1)])
                + &bent_line(&[(x + 8.0, top + 2.0), (x, top + 2.0), (x, bottom - 2.0), (x + 8.0, bottom - 2.0)])
        }
    };
    drawing.path("wire", trunk);
    let tile = |at: usize| {
        Area::new(
            room.x + pitch.0 * (at % columns) as f64,
            top + pitch.1 * (at / columns) as f64,
            pitch.0 - GAP,
            pitch.1 - GAP,
        )
    };
    let mut layers: BTreeMap<&str, String> = BTreeMap::new();
    let mut add = |class: &'static str, data: String| layers.entry(class).or_default().push_str(&data);
    for (at, shard) in moment.shards.iter().enumerate() {
        draw_tile(&mut add, shard, tile(at));
        drawing.shards.push((tile(at), moment.shard_name(at)));
    }
    let y = bottom + 22.0;
    add("mark-leader", circle((room.x + 6.0, y), 6.0));
    add("mark-calm", circle((room.x + 86.0, y), 5.0));
    add("lane", rectangle(Area::new(room.x + 170.0, y - 2.0, 30.0, 4.0), 2.0));
    add("mark-line", rectangle(Area::new(room.x + 170.0, y - 2.0, 15.0, 4.0), 2.0));
    for class in LAYERS {
        drawing.path(class, layers.remove(class).unwrap_or_default());
    }
    draw_numbers(drawing, moment, tile, selected, 17.0);
    for (offset, name) in [(18.0, "Leader"), (97.0, "Follower"), (207.0, "Utilisation")] {
        drawing.text("mute", (room.x + offset, y + 4.0), name);
    }
    if room.width >= 520.0 {
        drawing.text(
            "mute end panel-hint",
            (room.right(), y + 4.0),
            format!("Select a {} to see it in the panel", moment.topic.group()),
        );
    }
}

/// The columns of a low stage, and the least height of a tile there.
const LOW_COLUMNS: usize = 10;
const LOWEST: f64 = 26.0;

pub(super) fn low_height(count: usize) -> f64 {
    count.div_ceil(LOW_COLUMNS) as f64 * (LOWEST + GAP)
}

/// The tiles of a low stage, each with its number and either its utilisation or a cross.
pub(super) fn draw_low(drawing: &mut Drawing, moment: &Moment, exit: Point, room: Area, selected: usize) {
    let rows = moment.shards.len().div_ceil(LOW_COLUMNS) as f64;
    let pitch = ((room.width + GAP) / LOW_COLUMNS as f64, ((room.height + GAP) / rows).min(SHORTEST));
    let tile = |at: usize| {
        let (column, row) = ((at % LOW_COLUMNS) as f64, (at / LOW_COLUMNS) as f64);
        Area::new(room.x + pitch.0 * column, room.y + pitch.1 * row, pitch.0 - GAP, pitch.1 - GAP)
    };
    let bottom = room.y + pitch.1 * rows - GAP;
    drawing.path("wire", bent_line(&[exit, (exit.0, bottom), (exit.0 + 8.0, bottom)]));
    let mut layers: BTreeMap<&str, String> = BTreeMap::new();
    let mut add = |class: &'static str, data: String| layers.entry(class).or_default().push_str(&data);
    for (at, shard) in moment.shards.iter().enumerate() {
        add("sheet", rectangle(tile(at), 8.0));
        draw_load(&mut add, shard, tile(at), (tile(at).right() - 13.0, tile(at).middle()));
        drawing.shards.push((tile(at), moment.shard_name(at)));
    }
    for class in LAYERS {
        drawing.path(class, layers.remove(class).unwrap_or_default());
    }
    draw_numbers(drawing, moment, tile, selected, 13.0);
}

/// Outlines the selected tile, and numbers all of them, with the baseline `down` from a tile's top.
fn draw_numbers(drawing: &mut Drawing, moment: &Moment, tile: impl Fn(usize) -> Area, selected: usize, down: f64) {
    let class = if moment.shards[selected].health == Health::Failing { "selected failing" } else { "selected" };
    drawing.path(class, rectangle(tile(selected).grown(2.0), 10.0));
    for (at, shard) in moment.shards.iter().enumerate() {
        let class = ["mute", "label warn", "label bad"][shard.health as usize];
        drawing.text(class, (tile(at).x + 7.0, tile(at).y + down), (at + 1).to_string());
    }
}

/// Draws one shard's tile: its nodes, its links, and a utilization bar or, if it is failing, a cross. Each shape goes
/// to `add` as a CSS class and SVG path data.
fn draw_tile(add: &mut impl FnMut(&'static str, String), shard: &ShardState, tile: Area) {
    add("sheet", rectangle(tile, 8.0));
    let (centre, middle) = (tile.x + tile.width / 2.0, tile.middle() + 4.0);
    let reach = (tile.width * 0.25).min(22.0);
    let behind = Area::new(centre + reach - 5.5, middle - 17.0, 11.0, 34.0);
    let discs = cluster::place(shard, ((centre - reach, middle), 5.5), behind, 5.5);
    if shard.is_torn() {
        let [left, right] = cluster::tear(centre + 1.0, tile, 4.0);
        add("torn", line(&left.into_iter().chain(right.into_iter().rev()).collect::<Vec<Point>>()));
    }
    for (one, other, _) in cluster::links(shard).into_iter().filter(|(.., is_cut)| !is_cut) {
        add("wire idle", line(&[discs[one].0, discs[other].0]));
    }
    for (node, (centre, radius)) in shard.sample.nodes.iter().zip(discs) {
        match node.role {
            None => add("disc down", circle(centre, radius)),
            Some(Role::Leader) => add("mark-leader", circle(centre, radius + 0.7)),
            Some(_) => add("mark-calm", circle(centre, radius)),
        }
    }
    draw_load(add, shard, tile, (tile.x + 13.0, tile.bottom() - 11.0));
}

/// Draws a shard's utilisation along the bottom of its tile or, if it is failing, a cross at a point.
fn draw_load(add: &mut impl FnMut(&'static str, String), shard: &ShardState, tile: Area, cross_at: Point) {
    let bar = Area::new(tile.x + 7.0, tile.bottom() - 10.0, tile.width - 14.0, 4.0);
    if shard.health == Health::Failing {
        add("cross", cross(cross_at, 3.5));
    } else {
        add("lane", rectangle(bar, 2.0));
        let busy = Area { width: bar.width * shard.busiest(), ..bar };
        add(if shard.is_backed_up { "mark-slow" } else { "mark-line" }, rectangle(busy, 2.0));
    }
}
