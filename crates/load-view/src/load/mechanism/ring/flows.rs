//! Each shard's keys before and after, joined by a strand for each key that moves, or by bands if there are many.

use super::{Journey, Ring};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Point, Px, circle, curve, rectangle, spread};
use crate::load::units::{counted, whole};

/// The most rows on each side. Further old shards share the last but one, and new ones the last.
const ROWS_MAX: usize = 6;
/// The most moves whose keys are shown travelling.
const TRAVELLERS_MAX: u32 = 20;
/// The width of a shard's bar.
const BAR: f64 = 10.0;

/// The rows of both sides, and where each flow leaves and enters them.
pub(super) struct Rows {
    /// The first shard of each row, and then the number of shards.
    starts: Vec<usize>,
    /// The top and the number of keys of each row, before and after.
    sides: [Vec<(f64, u32)>; 2],
    /// The height of one key.
    unit: f64,
}

/// The keys that go from one row to another.
struct Flow {
    rows: [usize; 2],
    /// Whether they keep their shard. In a row of several shards, keys can move without leaving it.
    stays: bool,
    count: u32,
    /// The y coordinate of its upper edge at both ends.
    tops: [f64; 2],
}

impl Rows {
    fn of(it: &Ring, area: Area) -> Self {
        let ([before, after], flows) = (it.ownership.shards, &it.ownership.flows);
        let mut starts: Vec<usize> = (0..before.min(ROWS_MAX - 1)).collect();
        starts.extend((before..after).take(ROWS_MAX - starts.len()));
        starts.push(after);
        let keys = |side: usize, shard: usize| match side {
            0 => flows.get(shard).map_or(0, |to| to.iter().sum()),
            _ => flows.iter().map(|to| to[shard]).sum::<u32>(),
        };
        let gap = (area.height * 0.06).min(20.0);
        let unit = (area.height - gap * (starts.len() - 2) as f64) / f64::from(it.ownership.keys);
        let side = |side: usize| {
            let rows = starts.windows(2).filter(|row| side == 1 || row[0] < before);
            let place = |top: &mut f64, row: &[usize]| {
                let count: u32 = (row[0]..row[1]).map(|shard| keys(side, shard)).sum();
                Some((std::mem::replace(top, *top + unit * f64::from(count) + gap), count))
            };
            rows.scan(area.y, place).collect()
        };
        Self { sides: [side(0), side(1)], starts, unit }
    }

    fn row_of(&self, shard: usize) -> usize {
        self.starts.partition_point(|start| *start <= shard) - 1
    }

    fn name(&self, row: usize) -> String {
        match (self.starts[row] + 1, self.starts[row + 1]) {
            (first, last) if first == last => format!("Shard {first}"),
            (first, last) => format!("{first} to {last}"),
        }
    }

    /// Every flow, in an order in which none crosses another of the same row.
    fn flows(&self, it: &Ring) -> Vec<Flow> {
        let mut counts = [[[0; 2]; ROWS_MAX]; ROWS_MAX];
        for (from, all) in it.ownership.flows.iter().enumerate() {
            for (to, count) in all.iter().enumerate() {
                counts[self.row_of(from)][self.row_of(to)][usize::from(from != to)] += count;
            }
        }
        let mut next = self.sides.clone().map(|rows| rows.into_iter().map(|(top, _)| top).collect::<Vec<_>>());
        let mut flows = Vec::new();
        for (from, to, kind) in (0..2 * ROWS_MAX * ROWS_MAX).map(|at| (at / 2 / ROWS_MAX, at / 2 % ROWS_MAX, at % 2)) {
            let count = counts[from][to][kind];
            if count > 0 {
                flows.push(Flow { rows: [from, to], stays: kind == 0, count, tops: [next[0][from], next[1][to]] });
                next[0][from] += self.unit * f64::from(count);
                next[1][to] += self.unit * f64::from(count);
            }
        }
        flows
    }
}

pub(super) fn draw(it: &Ring, moment: &Moment, drawing: &mut Drawing, area: Area) {
    let is_low = area.height < 180.0;
    let (margin, heading) = if is_low { (104.0, 0.0) } else { (92.0, 34.0) };
    let inside = Area::new(area.x + margin, area.y + heading, area.width - 2.0 * margin, area.height - heading);
    let rows = draw_ribbons(it, moment, drawing, inside);
    for side in 0..if it.moves.is_some() { 2 } else { 1 } {
        let (x, anchor) = if side == 0 { (inside.x - 8.0, 1) } else { (inside.right() + 8.0, 0) };
        let title = [if it.moves.is_some() { "Before" } else { "Now" }, "After"][side];
        if !is_low {
            drawing.text(
                ["mute", "mute end"][anchor],
                ([inside.x + BAR, inside.right() - BAR][side], area.y + 14.0),
                title,
            );
        }
        let wanted: Vec<f64> =
            rows.sides[side].iter().map(|(top, keys)| top + rows.unit * f64::from(*keys) / 2.0).collect();
        let places = match is_low {
            true => spread(&wanted, 15.0, inside.y + 4.0, inside.bottom() - 4.0),
            false => spread(&wanted, (inside.height / 6.0).min(33.0), inside.y + 10.0, inside.bottom() - 10.0),
        };
        for (row, y) in places.into_iter().enumerate() {
            let (class, keys) = (it.hue(rows.starts[row]).names[anchor], f64::from(rows.sides[side][row].1));
            if is_low {
                drawing.text(["", "end"][anchor], (x, y + 4.0), format!("{}: {}", rows.name(row), whole(keys)));
            } else {
                drawing.text(class, (x, y - 3.0), rows.name(row));
                drawing.text(["mute", "mute end"][anchor], (x, y + 13.0), counted(keys, "key"));
            }
        }
    }
}

/// Draws the shards' bars at both edges of an area, and the flows between them.
pub(super) fn draw_ribbons(it: &Ring, moment: &Moment, drawing: &mut Drawing, area: Area) -> Rows {
    let rows = Rows::of(it, area);
    let [left, right] = [area.x + BAR, area.right() - BAR];
    let has_strands = it.ownership.drawn.len() == it.ownership.keys as usize && rows.unit >= 2.5;
    let mut flows = if it.moves.is_some() { rows.flows(it) } else { Vec::new() };
    netsplit_sim::base::sort_by_key(&mut flows, |flow| !flow.stays);
    let mut travellers = String::new();
    for flow in flows {
        let hue = it.hue(rows.starts[flow.rows[1]]);
        if flow.stays || !has_strands {
            let class = if flow.stays { hue.pale } else { hue.band };
            drawing.path(class, band([(left, flow.tops[0]), (right, flow.tops[1])], rows.unit * f64::from(flow.count)));
            continue;
        }
        let keys = it.ownership.drawn.iter().filter(|key| key.owners[0] != key.owners[1]);
        let (mut waiting, mut begun) = (String::new(), String::new());
        for (at, key) in keys.filter(|key| key.owners.map(|shard| rows.row_of(shard)) == flow.rows).enumerate() {
            let [from, to] =
                [(left, 0), (right, 1)].map(|(x, end)| (x, flow.tops[end] + rows.unit * (at as f64 + 0.5)));
            let journey = it.journey(moment, key);
            *if journey == Journey::Waits { &mut waiting } else { &mut begun } += &curve(from, to);
            if let (Journey::Travels(share), ..=TRAVELLERS_MAX) = (journey, it.ownership.moved()) {
                travellers += &circle(along(from, to, share), 4.5);
            }
        }
        drawing.path(hue.faint, waiting);
        drawing.path(hue.stroke, begun);
    }
    for (side, x) in [area.x, right].into_iter().enumerate().take(if it.moves.is_some() { 2 } else { 1 }) {
        for (row, (top, keys)) in rows.sides[side].iter().enumerate() {
            let bar = Area::new(x, *top, BAR, (rows.unit * f64::from(*keys)).max(1.0));
            drawing.path(it.hue(rows.starts[row]).fill, rectangle(bar, 3.0));
        }
    }
    drawing.path(super::HUES[3].moved, travellers);
    rows
}

/// SVG path data for a band of a thickness under the [`curve`] between two points.
fn band([from, to]: [Point; 2], thickness: f64) -> String {
    let back = curve((to.0, to.1 + thickness), (from.0, from.1 + thickness));
    format!("{}v{}{}z", curve(from, to), Px(thickness), back.replacen('M', "L", 1))
}

/// The point on that curve at a share of its parameter.
fn along(from: Point, to: Point, share: f64) -> Point {
    let rest = 1.0 - share;
    let x = rest * rest * rest * from.0 + 3.0 * rest * share * from.0.midpoint(to.0) + share * share * share * to.0;
    (x, from.1 + (to.1 - from.1) * share * share * (3.0 - 2.0 * share))
}
