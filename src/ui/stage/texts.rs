//! The text on each piece of the sheet. While its servers hold several versions, each has a line, with who holds it.
//! When versions come together, the letters of both sides slide into their places one after another, like the teeth of a zip.

use leptos::prelude::*;
use netsplit_sim::base::NodeSet;
use netsplit_sim::data::LetterId;
use netsplit_view::describe::list;
use netsplit_view::layout::Rect;
use netsplit_view::stage::{Hue, SheetText, teeth};

use super::placing::Placing;
use crate::ui::lab::use_lab;
use crate::ui::text_width::Ruler;
use crate::ui::time_slice;

/// The least height of a line, in pixels.
const LINE: f32 = 15.0;

/// How long a zip takes to close, and until its colours are gone, in milliseconds.
const CLOSES: f64 = 1_200.0;
const LASTS: f64 = 6_000.0;

/// The last zip, and the versions since.
#[derive(Clone, Default, PartialEq)]
struct Shown {
    texts: Vec<SheetText>,
    teeth: Vec<(LetterId, Hue)>,
    /// When it began to close. Lines are drawn anew while it does, and go on where it is.
    since: f64,
}

#[component]
pub(super) fn Texts() -> impl IntoView {
    let (lab, placing) = (use_lab(), expect_context::<Placing>());
    let texts = Memo::new(move |before: Option<&Shown>| {
        let (texts, before) = (lab.frame.read().texts.clone(), before.cloned().unwrap_or_default());
        match teeth(&before.texts, &texts) {
            teeth if teeth.is_empty() => Shown { texts, ..before },
            teeth => Shown { texts, teeth, since: time_slice::now() },
        }
    });
    let all = move || placing.layout.read().texts.iter().map(|place| lines(&texts.read(), *place)).collect_view();
    view! { <g class="sheet-text" aria-hidden="true">{all}</g> }
}

fn lines(shown: &Shown, (piece, room): (NodeSet, Rect)) -> impl IntoView + use<> {
    let own: Vec<&SheetText> = shown.texts.iter().filter(|it| !it.nodes.intersection(piece).is_empty()).collect();
    let count = own.len().min((room.height / LINE) as usize);
    let height = room.height / count.max(1) as f32;
    let line = |(at, text): (usize, &&SheetText)| {
        let holders = text.nodes.intersection(piece);
        let whose = if holders == piece { String::new() } else { format!("{}: ", list(holders.iter())) };
        let words = text.runs.iter().fold(whose.clone(), |words, (run, _)| words + run);
        let largest = (0.8 * height).min((0.5 * room.height).max(1.4 * LINE));
        let size = largest * (room.width / Ruler(largest).bold(&words).max(1.0)).min(1.0);
        let y = room.y + height * (at as f32 + 0.5) + 0.35 * size;
        view! { <text style=("font-size", format!("{size:.1}px")) x=room.centre().x y=y>{whose} {spans(text, shown)}</text> }
    };
    own.iter().take(count).enumerate().map(line).collect_view()
}

/// The runs of a line; while a zip closes in it, its letters.
fn spans(text: &SheetText, shown: &Shown) -> impl IntoView + use<> {
    let age = time_slice::now() - shown.since;
    let span = |words: String, hue: Hue, tooth: Option<usize>| {
        let delay = tooth.map(|at| format!("{:.0}ms", CLOSES * at as f64 / shown.teeth.len() as f64 - age));
        let class = format!("{}{}", hue.class(), if tooth.is_some() { " tooth" } else { "" });
        view! { <tspan class=class style:animation-delay=delay>{words}</tspan> }
    };
    if age > LASTS || !text.has_closed(&shown.teeth) {
        return text.runs.iter().map(|(run, hue)| span(run.clone(), *hue, None)).collect::<Vec<_>>();
    }
    let letter = |(letter, hue, id): (char, Hue, Option<LetterId>)| {
        let tooth = shown.teeth.iter().position(|(tooth, _)| Some(*tooth) == id);
        span(letter.to_string(), tooth.map_or(hue, |at| shown.teeth[at].1), tooth)
    };
    text.letters().map(letter).collect()
}
