//! The replicated text on each side of a partition. While its nodes hold several versions, each gets a line that names
//! its holders. When versions merge, the letters from both sides slide into place one by one, like a zip closing.

use leptos::prelude::*;
use netsplit_sim::base::{NodeSet, SimTime};
use netsplit_sim::data::LetterId;
use netsplit_view::facts::Hue;
use netsplit_view::layout::Rect;
use netsplit_view::stage::disc_text::MIN_FONT_SIZE;
use netsplit_view::stage::{TextVersion, newly_merged_chars};
use netsplit_view::text::describe::list;

use super::layout_state::LayoutState;
use crate::ui::kit::text_width::Ruler;
use crate::ui::playground::run_state::use_run_state;

/// The minimum height of a line of the replicated text in the cluster diagram, in pixels.
const MIN_LINE_HEIGHT: f32 = 15.0;

/// The time between the first and the last letter of a merge, and how long each takes to slide into place, in seconds.
const ZIP: (f32, f32) = (1.2, 0.5);
/// How long a merge's letters keep their side's colour.
const HIGHLIGHT: f32 = 6.0;

/// The current versions of the replicated text, and their latest merge.
#[derive(Clone, Default, PartialEq)]
struct TextAnimation {
    texts: Vec<TextVersion>,
    /// The letters that the latest merge interleaved, with their hues.
    merged_letters: Vec<(LetterId, Hue)>,
    merged_at: SimTime,
}

/// Draws the replicated text on each side of a partition, and animates the merging of its versions.
#[component]
pub(super) fn Texts() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let texts = Memo::new(move |before: Option<&TextAnimation>| {
        let (texts, before) = (run_state.frame.read().texts.clone(), before.cloned().unwrap_or_default());
        match newly_merged_chars(&before.texts, &texts) {
            teeth if teeth.is_empty() => TextAnimation { texts, ..before },
            teeth => TextAnimation { texts, merged_letters: teeth, merged_at: run_state.status.read_untracked().time },
        }
    });
    // The seconds on screen since the merge, while it is highlighted. A picture that stands still has every letter in place.
    let age = Memo::new(move |_| {
        let merged_at = Some(texts.read()).filter(|it| !it.merged_letters.is_empty())?.merged_at;
        let status = run_state.status.get();
        let age = run_state.with_playback(|it| it.seconds_since(merged_at)).filter(|_| merged_at <= status.time)?;
        Some(if status.is_playing { age } else { age.max(ZIP.0 + ZIP.1) }).filter(|age| *age < HIGHLIGHT)
    });
    let is_merging = Memo::new(move |_| age.read().is_some());
    let all = move || {
        let lines = |place: &(NodeSet, Rect)| version_lines(&texts.read(), is_merging.get(), *place);
        placing.layout.read().text_areas.iter().map(lines).collect_view()
    };
    let age = move || age.get().map(|age| format!("{age:.2}s"));
    view! { <g class="sheet-text" aria-hidden="true" style=("--age", age)>{all}</g> }
}

/// Draws a line in `room` for each version of the replicated text that the nodes in `piece` hold, as far as they fit.
fn version_lines(shown: &TextAnimation, is_merging: bool, (piece, room): (NodeSet, Rect)) -> impl IntoView + use<> {
    let own: Vec<&TextVersion> = shown.texts.iter().filter(|it| !it.nodes.intersection(piece).is_empty()).collect();
    let count = own.len().min((room.height / MIN_LINE_HEIGHT) as usize);
    let height = room.height / count.max(1) as f32;
    let line = |(at, text): (usize, &&TextVersion)| {
        let holders = text.nodes.intersection(piece);
        let whose = if holders == piece { String::new() } else { format!("{}: ", list(holders.iter())) };
        let words = text.runs.iter().fold(whose.clone(), |words, (run, _)| words + run);
        let largest = (0.8 * height).min((0.5 * room.height).max(1.4 * MIN_LINE_HEIGHT));
        let fitting = largest * (room.width / Ruler(largest).bold_width(&words).max(1.0)).min(1.0);
        // Below the smallest size, the letters are condensed instead.
        let (size, length) =
            (fitting.max(MIN_FONT_SIZE), (fitting < MIN_FONT_SIZE).then(|| format!("{:.0}", room.width)));
        // WebKit ignores `textLength` if a text begins with a span, so a zero-width space comes first.
        let whose = if whose.is_empty() { "\u{200b}".to_owned() } else { whose };
        let y = room.y + height * (at as f32 + 0.5) + 0.35 * size;
        view! { <text style=("font-size", format!("{size:.1}px")) x=room.centre().x y=y textLength=length lengthAdjust="spacingAndGlyphs">{whose} {spans(text, if is_merging { &shown.merged_letters } else { &[] })}</text> }
    };
    own.iter().take(count).enumerate().map(line).collect_view()
}

/// One version of the replicated text as coloured SVG spans, or as single letters if it has the `merged` ones.
fn spans(text: &TextVersion, merged: &[(LetterId, Hue)]) -> impl IntoView + use<> {
    let span = |words: String, hue: Hue, tooth: Option<usize>| {
        let turn = tooth.map(|at| format!("{:.2}s", ZIP.0 * at as f32 / merged.len() as f32));
        let class = format!("{}{}", hue.class(), if tooth.is_some() { " tooth" } else { "" });
        view! { <tspan class=class style=("--turn", turn)>{words}</tspan> }
    };
    if !text.contains_both_sides(merged) {
        return text.runs.iter().map(|(run, hue)| span(run.clone(), *hue, None)).collect::<Vec<_>>();
    }
    let letter = |(letter, hue, id): (char, Hue, Option<LetterId>)| {
        let tooth = merged.iter().position(|(tooth, _)| Some(*tooth) == id);
        span(letter.to_string(), tooth.map_or(hue, |at| merged[at].1), tooth)
    };
    text.chars().map(letter).collect()
}
