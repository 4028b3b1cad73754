//! Draws operations: writes are filled, reads are pale, and what has an unknown outcome is dashed.

use super::Scene;
use super::layout::{Layout, PlacedBar};
use super::svg::{Colour, Rect, Stroke, Svg, Text, escape, text_width};
use crate::finding::{Finding, Mark};
use crate::timeline::{Action, Outcome, Timeline};

/// The room that a number takes on a bar.
const NUMBER_WIDTH: f64 = 24.0;

/// What a bar says: a plain part, and a bold one.
fn label(timeline: &Timeline, finding: Option<&Finding>, index: usize, names_key: bool) -> (String, String) {
    let bar = timeline.bars[index];
    let name = |value: u32| timeline.values[value as usize].clone();
    let own =
        finding.and_then(|it| it.labels.iter().find(|(other, _)| *other == index)).map(|(_, label)| label.clone());
    let value = own.or(bar.value.map(name)).unwrap_or_default();
    let (verb, value) = match bar.action {
        Action::Read => ("read", value),
        Action::Write => ("write", value),
        Action::CompareAndSet(old) if bar.outcome == Outcome::Mismatch => ("cas found", format!("not {}", name(old))),
        Action::CompareAndSet(old) => ("cas", format!("{} \u{2192} {value}", name(old))),
        Action::Append => ("append", value),
        Action::Add => ("add", value),
        Action::Remove => ("remove", value),
        Action::Delete => ("delete", String::new()),
        Action::Acquire => ("acquire", value),
        Action::Release => ("release", value),
        Action::KeepAlive => ("renew", value),
        Action::Save => ("save", value),
        Action::Transaction => ("txn", value),
    };
    let failed = if bar.outcome == Outcome::Failed { "failed " } else { "" };
    let key = match &timeline.keys[bar.key as usize] {
        key if names_key && matches!(bar.action, Action::Read | Action::Write) && !value.is_empty() => {
            format!("{key} = ")
        }
        key if names_key => format!("{key}: "),
        _ => String::new(),
    };
    (format!("{failed}{verb} {key}"), value)
}

fn width((plain, bold): &(String, String), font: f64) -> f64 {
    text_width(plain, font) + text_width(bold, font) * 1.08
}

pub(super) fn label_width(
    timeline: &Timeline,
    finding: Option<&Finding>,
    index: usize,
    names_key: bool,
    font: f64,
) -> f64 {
    width(&label(timeline, finding, index, names_key), font)
}

pub(super) fn draw(svg: &mut Svg, scene: &Scene, layout: &Layout) {
    // The selected bar comes last, so that nothing covers its handles.
    let (selected, others): (Vec<_>, Vec<_>) = layout.bars.iter().partition(|it| scene.selected == Some(it.index));
    for placed in others.into_iter().chain(selected) {
        let label = label(scene.timeline, scene.finding, placed.index, scene.framing.key.is_none());
        svg.add(format_args!(
            r#"<g data-bar="{}"><title>{}{}</title>"#,
            placed.index,
            escape(&label.0),
            escape(&label.1)
        ));
        let ink = draw_shape(svg, scene, layout, placed);
        let free = draw_number(svg, scene, layout, placed);
        draw_label(svg, layout, placed, &label, free, ink);
        draw_original_ends(svg, scene, layout, placed);
        if scene.selected == Some(placed.index) {
            draw_handles(svg, scene, placed);
        }
        svg.add(format_args!("</g>"));
    }
}

/// The colour of the outline of the bar that is wrong, or of one that is selected or edited.
fn emphasis(scene: &Scene, index: usize) -> Option<Colour> {
    let is_touched = scene.selected == Some(index) || scene.edits.iter().any(|edit| edit.bar == index);
    scene
        .finding
        .and_then(|it| it.wrong)
        .filter(|wrong| *wrong == index)
        .and(Some(Colour::BROKEN))
        .or(is_touched.then_some(Colour::INK))
}

/// Returns the colour for text on it.
fn draw_shape(svg: &mut Svg, scene: &Scene, layout: &Layout, placed: &PlacedBar) -> Colour {
    let PlacedBar { bar, rect, .. } = *placed;
    let hue = layout.hue(|value| Some(value) == bar.value && bar.outcome != Outcome::Mismatch);
    let (fill, stroke, ink) = match (bar.outcome, bar.action) {
        (Outcome::Unknown, _) => (Colour::CARD, Some(Stroke { colour: hue.text, width: 1.5, dashes: "5 4" }), hue.text),
        (Outcome::Failed, _) => (Colour::RAISED, Some(Stroke::solid(Colour::RULE, 1.0)), Colour::MUTE),
        (Outcome::Mismatch, _) | (_, Action::Read) => (hue.paper, Some(Stroke::solid(hue.fill, 1.5)), hue.text),
        (Outcome::Ok, _) => (hue.fill, None, hue.ink),
    };
    let dashes = stroke.map_or("", |it| it.dashes);
    let emphasised =
        |colour: Colour| Stroke { colour, width: if colour == Colour::BROKEN { 2.5 } else { 1.5 }, dashes };
    let stroke = emphasis(scene, placed.index).map(emphasised).or(stroke);
    let radius = ((rect.bottom - rect.top) / 4.0).min(rect.width() / 2.0).round();
    if placed.is_endless {
        let Rect { left, top, right, bottom } = rect;
        let (corner, low) = (left + radius, bottom - radius);
        let path = format!(
            "M{right:.1} {top:.1}H{corner:.1}q-{radius} 0 -{radius} {radius}V{low:.1}q0 {radius} {radius} {radius}H{right:.1}"
        );
        svg.path(&path, Some(fill), stroke);
    } else {
        svg.rect(rect, radius, fill, stroke);
    }
    ink
}

/// Draws a bar's number, if it has one, and returns the left and right of the room that is left for its label.
fn draw_number(svg: &mut Svg, scene: &Scene, layout: &Layout, placed: &PlacedBar) -> (f64, f64) {
    let (Rect { left, right, .. }, y) = (placed.rect, placed.rect.centre().1);
    let in_order = layout.numbered.iter().position(|it| *it == placed.index);
    let steps = scene.finding.filter(|_| !scene.is_preview).map_or(&[][..], |it| &it.steps);
    let Some(number) = in_order.or_else(|| steps.iter().position(|step| step.mark == Mark::On(placed.index))) else {
        return (left, right);
    };
    let x = layout.point(placed.index).unwrap_or((left + 16.0).min(left.midpoint(right)));
    svg.number((x, y), number + 1, in_order.is_some());
    let (before, after) = (x - NUMBER_WIDTH / 2.0, x + NUMBER_WIDTH / 2.0);
    if before - left > right - after { (left, before) } else { (after, right) }
}

fn draw_label(
    svg: &mut Svg,
    layout: &Layout,
    placed: &PlacedBar,
    label: &(String, String),
    (left, right): (f64, f64),
    colour: Colour,
) {
    let y = placed.rect.centre().1;
    let fitting = |label: &(String, String)| {
        [layout.font, 12.0].into_iter().find(|size| width(label, *size) <= right - left - 2.0)
    };
    let value_alone = (String::new(), label.1.clone());
    let after = placed.rect.right.max(right) + 8.0;
    let next =
        layout.bars.iter().map(|it| it.rect).filter(|it| it.top == placed.rect.top && it.left > placed.rect.left);
    let has_room_after = after + width(label, 12.0) + 8.0 < next.fold(layout.size.0, |free, it| free.min(it.left));
    if fitting(label).is_none() && has_room_after {
        // The lane's line would run through the text.
        svg.rect(
            Rect { left: after - 3.0, right: after + width(label, 12.0), top: y - 2.0, bottom: y + 2.0 },
            0.0,
            Colour::CARD,
            None,
        );
        return svg.text((after, y), Text { anchor: "start", ..Text::NOTE }, &label.0, &label.1);
    }
    let Some((size, label)) = [label, &value_alone].into_iter().find_map(|it| Some((fitting(it)?, it))) else { return };
    let style = Text { size, colour, anchor: "middle" };
    if !placed.is_endless {
        return svg.text((left.midpoint(right), y), style, &label.0, &label.1);
    }
    let taken = (width(label, size) + 28.0).min(right - left);
    svg.text((left + taken / 2.0, y), style, &label.0, &label.1);
    let aside = Text { size: size.min(13.0), anchor: "end", ..style };
    let from = if right < placed.rect.right { right + NUMBER_WIDTH } else { left + taken };
    // It may have timed out, or still be running when the history ends.
    let asides = ["no response, so it could take effect at any later time", "no response"];
    let fits = |text: &&str| text_width(text, aside.size) + 12.0 < placed.rect.right - from;
    if let Some(text) = asides.into_iter().skip(usize::from(placed.bar.action == Action::Read)).find(fits) {
        svg.text((placed.rect.right - 4.0, y), aside, text, "");
    }
}

/// Marks where an edited bar began or ended before.
fn draw_original_ends(svg: &mut Svg, scene: &Scene, layout: &Layout, placed: &PlacedBar) {
    let (original, Rect { top, bottom, .. }) = (scene.timeline.bars[placed.index], placed.rect);
    let ends = [(original.start, placed.bar.start, "started"), (original.end, placed.bar.end, "ended")];
    let moved: Vec<_> = ends.into_iter().filter(|(was, is, _)| (layout.x(*was) - layout.x(*is)).abs() > 1.0).collect();
    for (was, _, verb) in &moved {
        let x = layout.x(*was);
        svg.path(
            &format!("M{x:.1} {top:.1}V{:.1}", bottom + 8.0),
            None,
            Some(Stroke { dashes: "3 3", ..Stroke::DOTTED }),
        );
        if moved.len() == 1 && layout.pitch >= 54.0 {
            let x = x.clamp(layout.plot.0 + 70.0, layout.plot.1 - 70.0);
            svg.text((x, bottom + 16.0), Text::NOTE, &format!("{verb} here at first"), "");
        }
    }
}

fn draw_handles(svg: &mut Svg, scene: &Scene, placed: &PlacedBar) {
    let (rect, y) = (placed.rect, placed.rect.centre().1);
    let stroke = Stroke::solid(emphasis(scene, placed.index).unwrap_or(Colour::INK), 1.5);
    let ends = [("start", rect.left), ("end", rect.right)];
    // An operation with an unknown outcome has no end that matters.
    for (end, x) in ends.into_iter().take(if placed.bar.outcome == Outcome::Unknown { 1 } else { 2 }) {
        let (left, top) = (x - 14.0, y - 22.0);
        svg.add(format_args!(
            r#"<g data-end="{end}"><rect x="{left:.1}" y="{top:.1}" width="28" height="44" fill="transparent"/>"#
        ));
        svg.rect(Rect::around((x, y), 8.0, 18.0), 4.0, Colour::CARD, Some(stroke));
        svg.add(format_args!("</g>"));
    }
}
