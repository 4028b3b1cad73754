//! Draws the strip of values under the lanes: what the key could hold around a violation, or what it holds in a valid order.

use netsplit_check::Datum;

use super::Scene;
use super::layout::Layout;
use super::svg::{Colour, Rect, Stroke, Svg, Text, text_width};
use crate::finding::{Order, PossibleValues};
use crate::timeline::{Action, Bar, Outcome};

/// Whether the picture keeps room for a strip. It does during an edit too, so that the lanes stay where they are.
pub(super) fn is_possible(scene: &Scene) -> bool {
    let is_register =
        |bar: &Bar| matches!(bar.action, Action::Read | Action::Write | Action::CompareAndSet(_) | Action::Delete);
    let on_key = scene.timeline.bars.iter().filter(|bar| Some(bar.key) == scene.framing.key);
    let has_order = || scene.finding.is_none_or(|it| it.order.as_ref().is_some_and(|order| order.is_in_time));
    scene.framing.key.is_some()
        && (scene.finding.is_some_and(|it| it.possible.is_some()) || has_order() && on_key.take(1_000).all(is_register))
}

pub(super) fn draw(svg: &mut Svg, scene: &Scene, layout: &Layout) {
    let Some(finding) = scene.finding.filter(|_| is_possible(scene)) else { return };
    match (&finding.possible, &finding.order) {
        (Some(possible), _) => draw_possible(svg, scene, layout, possible),
        (None, Some(order)) => draw_held(svg, scene, layout, order),
        (None, None) => {}
    }
}

fn draw_title(svg: &mut Svg, layout: &Layout, subject: &str, verb: &str) {
    let (top, bottom) = layout.strip;
    if layout.is_narrow || text_width(subject, Text::NAME.size) > 84.0 {
        svg.text(
            (if layout.is_narrow { 12.0 } else { 24.0 }, top - 10.0),
            Text::NAME,
            &format!("{subject} {verb}"),
            "",
        );
    } else {
        svg.text((24.0, top + 6.0), Text::NAME, subject, "");
        svg.text((24.0, bottom - 6.0), Text::NAME, verb, "");
    }
}

/// Draws one stretch, with the first of `texts` that fits. A stretch with one `value` has its colour.
fn draw_stretch(
    svg: &mut Svg,
    scene: &Scene,
    layout: &Layout,
    (left, right): (f64, f64),
    value: Option<&str>,
    texts: &[&str],
) {
    if right - left < 3.0 {
        return;
    }
    let rect = Rect { left: left + 1.0, right: right - 1.0, top: layout.strip.0, bottom: layout.strip.1 };
    let hue = value.map(|value| layout.hue(|other| scene.timeline.values[other as usize] == value));
    svg.rect(rect, 6.0, hue.map_or(Colour::RAISED, |it| it.fill), None);
    let style = Text { size: 13.0, colour: hue.map_or(Colour::MUTE, |it| it.ink), anchor: "middle" };
    if let Some(text) = texts.iter().find(|text| text_width(text, style.size) + 4.0 < rect.width()) {
        let (plain, bold) = if value.is_some() { ("", *text) } else { (*text, "") };
        svg.text(rect.centre(), style, plain, bold);
    }
}

fn draw_drop(svg: &mut Svg, layout: &Layout, x: f64, from: f64) {
    svg.path(&format!("M{x:.1} {:.1}V{:.1}", from + 3.0, layout.strip.0 - 2.0), None, Some(Stroke::DOTTED));
}

fn draw_possible(svg: &mut Svg, scene: &Scene, layout: &Layout, possible: &PossibleValues) {
    let (from, to) = scene.framing.scale.span();
    if possible.stretches.iter().all(|it| it.to < from || it.from > to) {
        return;
    }
    draw_title(svg, layout, &possible.subject, "could be");
    let wrong = scene.finding.and_then(|it| layout.bar(it.wrong?));
    for stretch in &possible.stretches {
        let only = format!("only {}", stretch.text);
        let is_decisive = stretch.is_certain
            && stretch.text != Datum::Nil.to_string()
            && wrong.is_some_and(|it| stretch.to > it.bar.start);
        let texts = [if is_decisive { &only } else { &*stretch.text }, &stretch.text];
        let value = stretch.is_certain.then_some(&*stretch.text);
        draw_stretch(svg, scene, layout, (layout.x(stretch.from), layout.x(stretch.to)), value, &texts);
        if let Some(cause) =
            layout.bars.iter().find(|it| it.bar.outcome != Outcome::Unknown && it.bar.end == stretch.from)
        {
            draw_drop(svg, layout, cause.rect.right, cause.rect.bottom);
        }
    }
    if let Some(wrong) = wrong.filter(|_| possible.rules_out_wrong) {
        let (x, top) = (wrong.rect.centre().0, layout.strip.0);
        svg.path(&format!("M{x:.1} {:.1}V{top:.1}", wrong.rect.bottom), None, Some(Stroke::solid(Colour::BROKEN, 2.0)));
        svg.cross((x, wrong.rect.bottom.midpoint(top).max(top - 34.0)), 12.0);
    }
}

/// The key's value between the points of an order. It follows all writes, including those that aren't drawn.
fn draw_held(svg: &mut Svg, scene: &Scene, layout: &Layout, order: &Order) {
    let ((from, to), timeline) = (scene.framing.scale.span(), scene.timeline);
    let (mut before, mut in_view) = (None, Vec::new());
    for (index, bar) in timeline.bars.iter().enumerate().filter(|(_, bar)| Some(bar.key) == scene.framing.key) {
        let Some(((place, moment), value)) =
            order.points[index].zip(bar.value).filter(|_| bar.outcome != Outcome::Mismatch)
        else {
            continue;
        };
        if moment < from {
            before = before.max(Some((place, value)));
        } else if moment <= to {
            in_view.push((place, moment, value, index));
        }
    }
    in_view.sort_by_key(|(place, ..)| *place);
    // Before the first write, a read or a compare-and-set shows the initial value.
    let initial = in_view.first().and_then(|(_, _, value, index)| match timeline.bars[*index].action {
        Action::Read => Some(*value),
        Action::CompareAndSet(old) => Some(old),
        _ => None,
    });
    let key = scene.framing.key.map_or("", |key| &timeline.keys[key as usize]);
    draw_title(svg, layout, &if key.is_empty() { "The value".to_owned() } else { format!("Key {key}") }, "is");
    let (mut left, mut held) = (layout.plot.0, before.map(|(_, value)| value).or(initial));
    let writes = in_view.into_iter().filter(|(.., index)| timeline.bars[*index].action != Action::Read);
    for (right, next) in
        writes.map(|(_, moment, value, index)| (layout.x(moment), Some((value, index)))).chain([(layout.plot.1, None)])
    {
        if let Some(value) = held.map(|value| &*timeline.values[value as usize]) {
            draw_stretch(svg, scene, layout, (left, right), Some(value), &[value]);
        }
        if let Some(write) = next.and_then(|(_, index)| layout.bar(index)).filter(|_| !layout.numbered.is_empty()) {
            draw_drop(svg, layout, right, write.rect.bottom);
        }
        (left, held) = (right, next.map(|(value, _)| value));
    }
}
