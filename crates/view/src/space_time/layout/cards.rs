//! The cards of a diagram: each node's results at the end of its line, and a sum at the foot of the sheet.

use netsplit_sim::base::NodeId;

use super::geometry::{Geometry, Point};
use super::labels::Labels;
use super::shapes::{Rect, Shape, chip, rounded, text};
use crate::space_time::{Shading, SpaceTime, Sum, Tone};

/// The size of a card of results, and how its chips are arranged.
pub(super) struct Grid {
    pub(super) width: f64,
    pub(super) height: f64,
    columns: usize,
    cell: (f64, f64),
    is_small: bool,
}

const PADDING: f64 = 4.0;

pub(super) fn result_grid(diagram: &SpaceTime, it: &Geometry) -> Option<Grid> {
    let count = diagram.results?.1.max(2);
    let is_small = it.is_compact || count > 3;
    let mut cell: (f64, f64) = if is_small { (35.0, 22.0) } else { (50.0, 32.0) };
    if it.is_upright {
        cell.0 = cell.0.min(it.spacing() - 2.0 * PADDING - 3.0);
    }
    let columns = match it.is_upright {
        true => (((it.spacing() - 2.0 * PADDING) / cell.0) as usize).clamp(1, count),
        false => count.div_ceil((((it.spacing() - 16.0) / cell.1) as usize).clamp(1, count.div_ceil(4))),
    };
    let (width, height) = (columns as f64 * cell.0, count.div_ceil(columns) as f64 * cell.1);
    Some(Grid { width: width + 2.0 * PADDING + 2.0, height: height + 2.0 * PADDING + 2.0, columns, cell, is_small })
}

/// How much room the foot of the sheet needs.
pub(super) fn foot_height(diagram: &SpaceTime, is_compact: bool) -> f64 {
    match (&diagram.sum, &diagram.shading) {
        (Some(_), _) => {
            if is_compact {
                52.0
            } else {
                90.0
            }
        }
        (None, Shading::Causality(_) | Shading::Cut(_)) => {
            if is_compact {
                20.0
            } else {
                36.0
            }
        }
        (None, _) => 0.0,
    }
}

pub(super) fn draw(diagram: &SpaceTime, it: &Geometry, shapes: &mut Vec<Shape>, labels: &mut Labels<'_>) {
    if let (Some(grid), Some((title, _))) = (result_grid(diagram, it), diagram.results) {
        let along = it.end + 4.0 + if it.is_upright { grid.height } else { grid.width } / 2.0;
        for (slot, line) in diagram.lines.iter().enumerate() {
            let card = Rect::around(it.point(along, NodeId::from_slot(slot)), grid.width, grid.height);
            shapes.push(rounded("card", card, 12.0));
            labels.keep_clear(card);
            if slot == 0 && !it.is_compact {
                shapes.push(labels.caption("mute tiny", Point { x: card.centre().x, y: card.top - 18.0 }, title));
            }
            for (at, (name, tone)) in line.results.iter().enumerate() {
                let (column, row) = ((at % grid.columns) as f64, (at / grid.columns) as f64);
                let (left, top) =
                    (card.left + PADDING + 2.0 + column * grid.cell.0, card.top + PADDING + 2.0 + row * grid.cell.1);
                let rect = Rect { left, top, width: grid.cell.0 - 2.0, height: grid.cell.1 - 2.0 };
                shapes.extend(chip(rect, tone.class(), name, grid.is_small));
            }
        }
    }
    if let Some(sum) = &diagram.sum {
        draw_sum(sum, it, shapes, labels);
    }
}

/// A caption for a small card. "Channel n3 → n2" and "as at the start" take more room than their values.
fn shortened(caption: &str, is_total: bool) -> &str {
    match caption.contains(' ') {
        _ if is_total => "total",
        true => "channels",
        false => caption,
    }
}

fn draw_sum(sum: &Sum, it: &Geometry, shapes: &mut Vec<Shape>, labels: &mut Labels<'_>) {
    let unknown = ("total".to_owned(), "?".to_owned(), true);
    let (caption, total, is_right) = sum.total.as_ref().unwrap_or(&unknown);
    let mut terms: Vec<(&str, &str, Option<Tone>)> =
        sum.terms.iter().map(|(a, b, tone)| (&a[..], &b[..], Some(*tone))).collect();
    terms.push((caption, total, None));
    let widths = |is_small: bool, terms: &[(&str, &str, Option<Tone>)]| -> Vec<f64> {
        let (size, padding) = if is_small { (12.0, 12.0) } else { (15.0, 22.0) };
        terms
            .iter()
            .map(|(caption, value, _)| {
                labels.width(caption, 12.0, false).max(labels.width(value, size, true) + padding)
            })
            .collect()
    };
    let whole = |widths: &[f64], gap: f64| widths.iter().sum::<f64>() + gap * widths.len() as f64;
    let is_small = it.is_compact || whole(&widths(false, &terms), 40.0) > it.sheet.width - 24.0;
    if is_small {
        terms.iter_mut().for_each(|(caption, _, tone)| *caption = shortened(caption, tone.is_none()));
    }
    let widths = widths(is_small, &terms);
    let gap = ((it.sheet.width - 16.0 - whole(&widths, 0.0)) / widths.len() as f64)
        .clamp(8.0, if is_small { 18.0 } else { 40.0 });
    let (height, margin) = if it.is_compact { (46.0, 6.0) } else { (69.0, 21.0) };
    let card = Rect::around(
        Point { x: it.sheet.width / 2.0, y: it.sheet.height - margin - height / 2.0 },
        whole(&widths, gap),
        height,
    );
    shapes.push(rounded("card", card, 14.0));
    let (mut left, middle) = (card.left + gap / 2.0, card.top + height * 0.64);
    for (at, ((caption, value, tone), width)) in terms.iter().zip(&widths).enumerate() {
        let centre = Point { x: left + width / 2.0, y: middle };
        shapes.push(text("mute tiny", Point { y: card.top + height * 0.24, ..centre }, caption));
        match tone {
            Some(tone) => shapes.extend(chip(
                Rect::around(centre, *width, if is_small { 21.0 } else { 30.0 }),
                tone.class(),
                value,
                is_small,
            )),
            None => {
                let verdict = if sum.total.is_none() {
                    "tone-plain"
                } else if *is_right {
                    "tone-ok"
                } else {
                    "tone-bad"
                };
                shapes.push(text(
                    &format!("toned {verdict} {}", if is_small { "large" } else { "total" }),
                    centre,
                    value,
                ));
            }
        }
        let sign = if at + 1 == terms.len() { "=" } else { "+" };
        shapes.extend(
            (at > 0)
                .then(|| text(if is_small { "tiny" } else { "sign" }, Point { x: left - gap / 2.0, y: middle }, sign)),
        );
        left += width + gap;
    }
    labels.keep_clear(card);
}
