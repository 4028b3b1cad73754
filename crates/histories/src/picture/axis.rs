//! Draws the lanes and the axis.

use super::Scene;
use super::layout::Layout;
use super::svg::{Colour, Rect, Stroke, Svg, Text, text_width};
use crate::finding::capitalise;
use crate::timeline::{Axis, grouped};

/// The widest name that fits beside a lane.
const NAME_WIDTH: f64 = 82.0;

/// The names of the lanes, each with its place. On a narrow picture they stand above their lanes.
pub(super) fn name_boxes<'s>(scene: &'s Scene, layout: &'s Layout) -> impl Iterator<Item = (Rect, String)> + 's {
    layout.lanes.chunk_by(|one, other| one.0 == other.0).filter(|_| !scene.is_preview).map(|lanes| {
        let (client, y) = lanes[0];
        let name = capitalise(&scene.timeline.clients[client as usize]);
        let width = text_width(&name, Text::NAME.size);
        let above = (layout.pitch / 4.0).clamp(12.0, 19.0) + 9.0;
        let (left, y) =
            if layout.is_narrow { (12.0, y - above) } else { (24.0, if width > NAME_WIDTH { y - above } else { y }) };
        (Rect::around((left + width / 2.0, y), width, 16.0), name)
    })
}

pub(super) fn draw_lanes(svg: &mut Svg, scene: &Scene, layout: &Layout) {
    let (left, right) = layout.plot;
    let lines: String = layout.lanes.iter().map(|(_, y)| format!("M{left} {y:.1}H{right:.1}")).collect();
    svg.path(&lines, None, Some(Stroke::solid(Colour::RAISED, 2.0)));
    for (rect, name) in name_boxes(scene, layout) {
        svg.text((rect.left, rect.centre().1), Text::NAME, &name, "");
    }
    let remark = match (layout.omitted, layout.bars.len()) {
        (0, 0) => "No operation on this key is in view.".to_owned(),
        (0, _) => return,
        (omitted, _) => format!("{} more are in view. Zoom in to see them.", grouped(omitted)),
    };
    svg.text((right, 16.0), Text { anchor: "end", ..Text::NOTE }, &remark, "");
}

/// The smallest of 1, 2, 5, 10, 20 and so on, or their tenths and hundredths, that is at least `least`.
pub(super) fn round_step(least: f64) -> f64 {
    let powers = std::iter::successors(Some(1e-9), |power| Some(power * 10.0)).take(40);
    powers.flat_map(|power| [power, 2.0 * power, 5.0 * power]).find(|step| *step >= least * 0.999).unwrap_or(least)
}

/// A moment, with as many decimals as it takes to tell moments apart that differ by `step`.
pub(super) fn moment_text(axis: Axis, moment: f64, step: f64) -> String {
    let units = std::iter::successors(Some(1.0), |unit| Some(unit / 10.0));
    let decimals = units.take(9).take_while(|unit| *unit > step * 1.001).count();
    // Adding zero turns -0 into 0.
    let number = format!("{:.decimals$}", moment + 0.0);
    match axis {
        Axis::Seconds => format!("{number} s"),
        Axis::Events => format!("event {}", grouped(moment.round() as usize)),
        Axis::Units | Axis::None => number,
    }
}

/// The multiples of `step` from `from` to `to`.
pub(super) fn multiples(step: f64, from: f64, to: f64) -> impl Iterator<Item = f64> {
    let first = (from.max(0.0) / step).ceil();
    (0..100).map(move |count| (first + f64::from(count)) * step).take_while(move |moment| *moment <= to)
}

pub(super) fn draw(svg: &mut Svg, scene: &Scene, layout: &Layout) {
    let (axis, scale, (left, right), y) = (scene.timeline.axis, &scene.framing.scale, layout.plot, layout.axis);
    if axis == Axis::None || y.is_nan() {
        if !scene.is_preview {
            svg.text(
                (left.midpoint(right), y + 18.0),
                Text::NOTE,
                "No times: only each client\u{2019}s own order counts",
                "",
            );
        }
        return;
    }
    let (from, to) = scale.span();
    let (moments, step): (Vec<f64>, f64) = if scale.is_linear() {
        let distance = if axis == Axis::Units { 30.0 } else { 110.0 };
        let step = round_step((to - from) * distance / (right - left));
        let step = if axis == Axis::Events || axis == Axis::Units && to - from > 3.0 { step.max(1.0) } else { step };
        (multiples(step, from, to).collect(), step)
    } else {
        let moments: Vec<f64> = scale.knots()[1..scale.knots().len() - 1].iter().map(|(moment, _)| *moment).collect();
        let gaps = moments.windows(2).map(|pair| pair[1] - pair[0]).filter(|gap| *gap > 1e-6);
        let is_fraction = moments.iter().any(|it| (it - it.round()).abs() > 1e-4);
        let step = gaps.fold(if is_fraction { 0.1 } else { 1.0 }, f64::min);
        (moments, step)
    };
    let mut ticks = format!("M{left} {y:.1}H{right:.1}");
    let mut free_from = 0.0;
    for moment in moments {
        let (x, text) = (layout.x(moment), moment_text(axis, moment, step));
        let half = text_width(&text, Text::NOTE.size) / 2.0;
        if x - half >= free_from && x + half <= layout.size.0 {
            ticks += &format!("M{x:.1} {y:.1}v6");
            svg.text((x, y + 18.0), Text::NOTE, &text, "");
            free_from = x + half + 10.0;
        }
    }
    if !scene.is_preview {
        svg.path(&ticks, None, Some(Stroke::solid(Colour::RULE, 1.0)));
        if !scale.is_linear() && axis != Axis::Events {
            svg.text((right, y + 34.0), Text { anchor: "end", ..Text::NOTE }, "In order, but not to scale", "");
        }
    }
}
