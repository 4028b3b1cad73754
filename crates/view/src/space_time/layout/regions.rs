//! The shading behind a diagram: an event's causal past and future, a snapshot's cut, or a deadline.

use netsplit_sim::base::NodeId;

use super::geometry::{Geometry, Point};
use super::labels::Labels;
use super::shapes::{Shape, line, path, through};
use crate::space_time::{ArrowEnd, Relation, Shading, SpaceTime};

/// A sheet of less than this height is low, as on a slide.
const LOW_SHEET: f64 = 300.0;

/// How far a region reaches beyond its outermost event.
const MARGIN: f64 = 44.0;

pub(super) fn draw(diagram: &SpaceTime, it: &Geometry, shapes: &mut Vec<Shape>, labels: &mut Labels<'_>) {
    match &diagram.shading {
        Shading::None => {}
        Shading::Causality(relations) => causality(diagram, relations, it, shapes, labels),
        Shading::Cut(recorded) if recorded.iter().any(Option::is_some) => cut(diagram, recorded, it, shapes, labels),
        Shading::Cut(_) => {}
        Shading::Deadline(..) => {
            let Some((along, name)) = it.deadline(diagram) else { return };
            let (from, to) =
                if it.is_upright { (0.0, it.extent().1) } else { (Geometry::CONTROLS + 26.0, it.extent().1) };
            shapes.push(line("arrow plain faint draft", it.at(along, from), it.at(along, to)));
            // On a low sheet, the first node's line is where the name would stand.
            let across = if to < LOW_SHEET { to - 12.0 } else { from - 10.0 };
            let at = if it.is_upright { it.at(along - 10.0, to / 2.0) } else { it.at(along, across) };
            shapes.push(labels.caption("mute", at, name));
        }
    }
}

/// The region between an edge of the sheet and a boundary that crosses it.
fn region(class: &str, it: &Geometry, edge: f64, boundary: &[Point]) -> Shape {
    let corners = [it.at(edge, it.extent().1), it.at(edge, 0.0)];
    path(format!("region {class}"), through(&[boundary, &corners[..]].concat()) + "Z")
}

/// Where the captions at the foot of the sheet are, and how far from its sides.
fn foot_line(it: &Geometry) -> (f64, f64) {
    if it.is_compact { (it.sheet.height - 13.0, 14.0) } else { (it.sheet.height - 22.0, 20.0) }
}

fn causality(
    diagram: &SpaceTime,
    relations: &[Relation],
    it: &Geometry,
    shapes: &mut Vec<Shape>,
    labels: &mut Labels<'_>,
) {
    let Some(selected) = diagram.selected else { return };
    let (length, breadth) = it.extent();
    let nodes = || (0..diagram.lines.len()).map(NodeId::from_slot);
    for (relation, class, edge, outwards) in
        [(Relation::Past, "first", 0.0, 1.0), (Relation::Future, "second", length, -1.0)]
    {
        // On each line, the boundary passes between the region's outermost event and the next one.
        let limit = |node: NodeId| {
            let own = || (0..relations.len()).filter(move |at| diagram.events[*at].node == node);
            let depth = |at: usize| (it.places[at] - edge) * outwards;
            let inside = own().filter(|at| relations[*at] == relation).map(depth).reduce(f64::max);
            let outside = own().filter(|at| relations[*at] != relation).map(depth).fold(f64::MAX, f64::min);
            edge + outwards * inside.map_or(0.0, |inside| inside + MARGIN.min((outside - inside) / 2.0))
        };
        let mut boundary = Vec::new();
        for node in nodes() {
            let is_own = node == diagram.events[selected].node;
            let (along, across) = (if is_own { it.places[selected] } else { limit(node) }, it.across(node));
            let reach = if is_own { 0.0 } else { 8.0 };
            boundary.extend((node.slot() == 0).then(|| it.at(along, 0.0)));
            boundary.extend([it.at(along, across - reach), it.at(along, across + reach)]);
            boundary.extend((node.slot() + 1 == diagram.lines.len()).then(|| it.at(along, breadth)));
        }
        shapes.push(region(class, it, edge, &boundary));
    }
    let (y, inset) = foot_line(it);
    let counts = [
        (Relation::Past, "first hued start", inset, ["Causal past", "Past"]),
        (Relation::Concurrent, "plain", it.sheet.width * 0.48, ["Concurrent", "Concurrent"]),
        (Relation::Future, "second hued end", it.sheet.width - inset, ["Causal future", "Future"]),
    ];
    for (relation, class, x, names) in counts {
        let count = relations.iter().filter(|other| **other == relation).count();
        let unit = match count {
            _ if it.is_compact => "",
            1 => " event",
            _ => " events",
        };
        let name = names[usize::from(it.is_compact)];
        shapes.push(labels.caption(&format!("{class} lead"), Point { x, y }, &format!("{name}: {count}{unit}")));
    }
}

fn cut(
    diagram: &SpaceTime,
    recorded: &[Option<usize>],
    it: &Geometry,
    shapes: &mut Vec<Shape>,
    labels: &mut Labels<'_>,
) {
    let breadth = it.extent().1;
    // All that a node has done so far is before the cut if it hasn't recorded its state yet.
    let mut corners: Vec<(f64, f64, bool)> = recorded
        .iter()
        .enumerate()
        .map(|(slot, event)| {
            let node = NodeId::from_slot(slot);
            (
                event.map_or_else(|| it.reached(diagram, node), |event| it.places[event]),
                it.across(node),
                event.is_some(),
            )
        })
        .collect();
    let (first, last) = (corners[0], corners[corners.len() - 1]);
    corners.insert(0, (first.0, 0.0, first.2));
    corners.push((last.0, breadth, last.2));
    let (mut boundary, mut tear) = (Vec::new(), String::new());
    for (at, pair) in corners.windows(2).enumerate() {
        let [from, to] = [pair[0], pair[1]].map(|(along, across, _)| it.at(along, across));
        let is_torn = pair[0].2 && pair[1].2;
        let piece = if is_torn { jagged(from, to, it, bulge(diagram, recorded, it, at)) } else { vec![from, to] };
        if is_torn {
            tear += &through(&piece);
        }
        boundary.extend(piece);
    }
    shapes.push(region("second", it, 0.0, &boundary));
    let size = if it.is_compact { " thin" } else { "" };
    shapes.extend([path(format!("tear edge{size}"), tear.clone()), path(format!("tear{size}"), tear)]);
    if diagram.sum.is_none() {
        let (y, inset) = foot_line(it);
        shapes.push(labels.caption("second hued strong start", Point { x: inset, y }, "Before the cut"));
        shapes.push(labels.caption("mute strong end", Point { x: it.sheet.width - inset, y }, "After the cut"));
    } else if !it.is_compact {
        shapes.push(labels.caption(
            "second hued strong start",
            Point { x: 20.0, y: 25.0 },
            "Before the cut: in the snapshot",
        ));
        shapes.push(labels.caption("mute strong end", Point { x: it.sheet.width - 20.0, y: 25.0 }, "After the cut"));
    }
}

/// How far the tear bulges towards the past on its way to the line with this index. A straight one would lie under a snapshot's
/// marker. It stays clear of the messages that don't cross it.
fn bulge(diagram: &SpaceTime, recorded: &[Option<usize>], it: &Geometry, line: usize) -> f64 {
    let Some(&[Some(a), Some(b)]) = line.checked_sub(1).and_then(|before| recorded.get(before..=line)) else {
        return 0.0;
    };
    if diagram.sum.is_none() {
        return 0.0;
    }
    let is_before = |event: usize| Some(event) < recorded[diagram.events[event].node.slot()];
    let gaps = diagram.arrows.iter().filter_map(|arrow| {
        let ArrowEnd::At(to) = arrow.end else { return None };
        let (from_slot, to_slot) = (arrow.id.from.slot(), arrow.id.to.slot());
        let is_near =
            from_slot.min(to_slot) < line && line <= from_slot.max(to_slot) && is_before(arrow.from) && is_before(to);
        is_near.then(|| (it.places[a] + it.places[b] - it.places[arrow.from] - it.places[to]) / 2.0 - 16.0)
    });
    gaps.fold(if it.is_compact { 10.0 } else { 34.0 }, f64::min).max(0.0)
}

/// A torn edge between two points.
fn jagged(from: Point, to: Point, it: &Geometry, bulge: f64) -> Vec<Point> {
    let length = from.distance(to).max(1.0);
    let teeth = (length / 28.0).round().max(1.0) as usize;
    // Where the edge runs almost along the lines, a deep tooth would reach over one and put its events on the wrong side.
    let depth = (it.spacing() / teeth as f64 / 8.0).min(if it.is_compact { 0.6 } else { 1.0 });
    let tooth = |at: usize| {
        let by = if at == 0 || at == teeth { 0.0 } else { depth * [-5.0, 7.0, -6.5, 4.5][at % 4] / length };
        let share = at as f64 / teeth as f64;
        let back = it.at(-4.0 * bulge * share * (1.0 - share), 0.0);
        from.towards(to, share).moved((to.y - from.y) * by + back.x, (from.x - to.x) * by + back.y)
    };
    (0..=teeth).map(tooth).collect()
}
