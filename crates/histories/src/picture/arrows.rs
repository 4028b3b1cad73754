//! Draws the arrows of a proof, each with the number of its step.

use super::Scene;
use super::layout::Layout;
use super::svg::{Colour, Rect, Stroke, Svg, Text, text_width};
use crate::finding::Mark;
use crate::timeline::Action;

/// The radius of an arrow's bend.
const BEND: f64 = 10.0;

const HEAD_RIGHT: &str = "m-7 -4.5l7 4.5l-7 4.5";

struct Arrow {
    number: usize,
    words: &'static str,
    path: String,
    /// The points beside which the label can stand, with the best first.
    anchors: Vec<(f64, f64)>,
}

fn arrows(scene: &Scene, layout: &Layout) -> Vec<Arrow> {
    let steps = scene.finding.filter(|_| !scene.is_preview).map_or(&[][..], |it| &it.steps);
    let arrow = |(at, mark): (usize, Mark)| {
        let (from, to, words) = match mark {
            Mark::EndsBefore(from, to) => (from, to, "ends before"),
            Mark::SeenBy(from, to) if scene.timeline.bars[to].action == Action::Read => (from, to, "is read by"),
            Mark::SeenBy(from, to) => (from, to, "is seen by"),
            Mark::On(_) | Mark::Nowhere => return None,
        };
        let (from, to) = (layout.bar(from)?.rect, layout.bar(to)?.rect);
        let before = layout.bars.iter().map(|it| it.rect).filter(|it| it.top == to.top && it.left < to.left);
        let (path, anchors) = route(from, to, before.fold(from.left, |free, it| free.max(it.right)), layout.pitch);
        Some(Arrow { number: at + 1, words, path, anchors })
    };
    steps.iter().map(|step| step.mark).enumerate().filter_map(arrow).collect()
}

/// The path from one bar to another, and the places for its label, which are between the lanes. It can turn into the
/// second bar's lane to the right of `free_from`.
fn route(from: Rect, to: Rect, free_from: f64, pitch: f64) -> (String, Vec<(f64, f64)>) {
    let (from_y, to_y) = (from.centre().1, to.centre().1);
    if from_y == to_y {
        let x = from.right.midpoint(to.left);
        let path = format!("M{:.1} {from_y:.1}H{:.1}{HEAD_RIGHT}", from.right + 3.0, to.left - 5.0);
        return (path, vec![(x - 22.0, from_y - pitch / 2.0), (x - 22.0, from_y + pitch / 2.0)]);
    }
    let down = (to_y - from_y).signum();
    let (leaves, arrives) =
        if down > 0.0 { (from.bottom + 4.0, to.top - 4.0) } else { (from.top - 4.0, to.bottom + 4.0) };
    let (bend, back, forth) = (BEND * down, -7.0 * down, 7.0 * down);
    let head = format!("V{arrives:.1}m-4.5 {back}l4.5 {forth}l4.5 {back}");
    let (x, path) = if from.right <= to.left + 2.0 {
        let x = (to.left + 20.0).min(to.centre().0).max(from.right + 3.0 + BEND);
        (x, format!("M{:.1} {from_y:.1}H{:.1}q{BEND} 0 {BEND} {bend}{head}", from.right + 3.0, x - BEND))
    } else if to.left - free_from > 40.0 {
        let x = (to.left - 56.0).max(free_from + 14.0);
        (x, format!("M{x:.1} {leaves:.1}V{:.1}q0 {bend} {BEND} {bend}H{:.1}{HEAD_RIGHT}", to_y - bend, to.left - 5.0))
    } else {
        let x = from.left.max(to.left).midpoint(from.right.min(to.right));
        (x, format!("M{x:.1} {leaves:.1}{head}"))
    };
    let gaps = ((to_y - from_y).abs() / pitch).round() as usize;
    (path, (0..gaps).map(|gap| (x, to_y - down * pitch * (gap as f64 + 0.5))).collect())
}

/// The lines go under the bars, which they may have to cross.
pub(super) fn draw_lines(svg: &mut Svg, scene: &Scene, layout: &Layout) {
    for arrow in arrows(scene, layout) {
        svg.path(&arrow.path, None, Some(Stroke::solid(Colour::INK, 1.7)));
    }
}

/// Puts each label where it covers no other, and drops its words if only the number fits.
pub(super) fn draw_labels(svg: &mut Svg, scene: &Scene, layout: &Layout) {
    let style = Text { colour: Colour::INK, ..Text::NAME };
    let mut taken: Vec<Rect> = super::axis::name_boxes(scene, layout).map(|(rect, _)| rect).collect();
    let arrows = arrows(scene, layout);
    taken.extend(arrows.iter().flat_map(|it| &it.anchors).map(|at| Rect::around(*at, 4.0, 4.0)));
    for arrow in arrows {
        let whole = 27.0 + text_width(arrow.words, style.size);
        let beside = |width: f64| {
            let sides = move |(x, y): &(f64, f64)| {
                [1.0, -1.0].map(|side| Rect::around((x + side * (width / 2.0 + 12.0), *y), width, 20.0))
            };
            arrow.anchors.iter().flat_map(sides)
        };
        let is_free = |rect: &Rect| {
            rect.left >= layout.plot.0 - 8.0
                && rect.right <= layout.size.0
                && taken.iter().all(|it| !it.overlaps(*rect))
        };
        let Some(rect) = beside(whole).chain(beside(20.0)).find(is_free).or(beside(20.0).next()) else { continue };
        let y = rect.centre().1;
        svg.number((rect.left + 10.0, y), arrow.number, false);
        if rect.width() > 21.0 {
            svg.text((rect.left + 27.0, y), style, arrow.words, "");
        }
        taken.push(rect);
    }
}
