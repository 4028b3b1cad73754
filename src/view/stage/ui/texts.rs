//! The text on each piece of the sheet. While its servers hold several versions, each has a line, with who holds it.

use super::placing::Placing;
use crate::base::NodeSet;
use crate::ui::lab::use_lab;
use crate::ui::text_width::Ruler;
use crate::view::describe::list;
use crate::view::layout::Rect;
use crate::view::stage::SheetText;
use leptos::prelude::*;

/// The least height of a line, in pixels.
const LINE: f32 = 15.0;

#[component]
pub(super) fn Texts() -> impl IntoView {
    let (lab, placing) = (use_lab(), expect_context::<Placing>());
    let texts = Memo::new(move |_| lab.frame.read().texts.clone());
    let all = move || placing.layout.read().texts.iter().map(|place| lines(&texts.read(), *place)).collect_view();
    view! { <g class="sheet-text" aria-hidden="true">{all}</g> }
}

fn lines(texts: &[SheetText], (piece, room): (NodeSet, Rect)) -> impl IntoView + use<> {
    let own: Vec<&SheetText> = texts.iter().filter(|it| !it.nodes.intersection(piece).is_empty()).collect();
    let count = own.len().min((room.height / LINE) as usize);
    let height = room.height / count.max(1) as f32;
    let line = |(at, text): (usize, &&SheetText)| {
        let holders = text.nodes.intersection(piece);
        let whose = if holders == piece { String::new() } else { format!("{}: ", list(holders.iter())) };
        let words = text.runs.iter().fold(whose.clone(), |words, (run, _)| words + run);
        let largest = (0.8 * height).min((0.5 * room.height).max(1.4 * LINE));
        let size = largest * (room.width / Ruler(largest).bold(&words).max(1.0)).min(1.0);
        let runs = text.runs.iter().map(|(run, hue)| view! { <tspan class=hue.class()>{run.clone()}</tspan> });
        let y = room.y + height * (at as f32 + 0.5) + 0.35 * size;
        view! { <text style=("font-size", format!("{size:.1}px")) x=room.centre().x y=y>{whose} {runs.collect_view()}</text> }
    };
    own.iter().take(count).enumerate().map(line).collect_view()
}
