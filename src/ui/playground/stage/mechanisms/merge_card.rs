//! The inside of a merge card: two versions with what decides between them, or a table of counts or elements. `merge-card.css` reveals
//! the parts one after another while the clock holds.

use leptos::prelude::*;
use netsplit_view::layout::{Point, Rect, polyline};
use netsplit_view::stage::mechanisms::{CardForm, MergeCard, MergeColumn, MergePlace, MergeProgress, MergeRule};

use super::{group, text};

/// A card that is farther than this from its node points at it with a line, not a tail, in pixels.
const LONGEST_TAIL: f32 = 56.0;
/// The radius of a card's corners, and half the width of its tail.
const CORNER: f32 = 14.0;
const TAIL: f32 = 9.0;

/// The classes and the content of a card at `rect`.
pub(super) fn card(card: &MergeCard, place: MergePlace, rect: Rect) -> (String, Vec<AnyView>) {
    let (kind, parts) = match (place.form, &card.rule) {
        (CardForm::Brief | CardForm::Untitled, _) => ("brief", brief(card, place.form == CardForm::Brief)),
        (_, MergeRule::Lww { .. } | MergeRule::Siblings) => ("pair", pair(card)),
        (_, MergeRule::Counter { .. }) => ("table", table(card, true)),
        (_, MergeRule::Set { .. }) => ("table set", table(card, false)),
    };
    let origin = Point::new(rect.x, rect.y);
    let (node, tip) = (place.node.minus(origin), place.tip.minus(origin));
    let pixels = |length: f32| format!("{length:.0}px");
    let inside = view! {
        <div
            class="inside"
            style=("--node-x", pixels(node.x))
            style=("--node-y", pixels(node.y))
            style=("--tip-x", pixels(tip.x))
            style=("--tip-y", pixels(tip.y))
            style=("--width", pixels(rect.width))
            style=("--chip", pixels(place.chip_width))
        >
            {parts}
        </div>
    };
    let working = if card.progress == MergeProgress::Working { " working" } else { "" };
    let low = match place.form {
        CardForm::Low => " low",
        CardForm::Below => " low below",
        CardForm::Full | CardForm::Brief | CardForm::Untitled => "",
    };
    (
        format!("merge-card {kind}{low}{working}"),
        vec![pointer(Rect::new(0.0, 0.0, rect.width, rect.height), tip), inside.into_any()],
    )
}

/// The tail or the line from the edge of a card to a point.
fn pointer(card: Rect, tip: Point) -> AnyView {
    let (edge, straight) = (card.clamp(tip), card.grown(-CORNER - TAIL, -CORNER - TAIL).clamp(tip));
    let is_beside = (tip.x - edge.x).abs() > (tip.y - edge.y).abs();
    let (base, across) = match is_beside {
        true => (Point::new(edge.x, straight.y), Point::new(0.0, TAIL)),
        false => (Point::new(straight.x, edge.y), Point::new(TAIL, 0.0)),
    };
    // It begins just inside the card, so that it hides the border there.
    let base = base.plus(
        if is_beside { Point::new(straight.x - edge.x, 0.0) } else { Point::new(0.0, straight.y - edge.y) }.unit(),
    );
    let path = match base.distance(tip) <= LONGEST_TAIL {
        true => polyline(&[base.plus(across), tip, base.minus(across)]),
        false => polyline(&[base, tip]) + "m-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0",
    };
    view! { <svg class="pointer"><path d=path /></svg> }.into_any()
}

/// The CSS classes of one of the two versions: its colour, and `loser` if it is discarded.
fn version_class(card: &MergeCard, side: usize) -> String {
    let version = &card.versions[side];
    format!("{}{}", version.hue.class(), if version.is_discarded { " loser" } else { "" })
}

/// The title, the chips of the two versions, and that of the result, which goes back to the node.
fn title_and_chips(card: &MergeCard) -> Vec<AnyView> {
    let chip = |side: usize| text(&format!("chip row-{side} {}", version_class(card, side)), &card.chip(side));
    let winner = card.versions.iter().position(|it| it.is_discarded).map(|loser| 1 - loser);
    let returned = match (&card.rule, winner) {
        _ if card.is_for_read => None,
        (MergeRule::Counter { .. }, _) => Some(sum_chip(card, "returned")),
        (_, Some(side)) => {
            Some(text(&format!("chip returned row-{side} {}", version_class(card, side)), &card.chip(side)))
        }
        _ => None,
    };
    [text("strong title", &card.title()), chip(0), chip(1)].into_iter().chain(returned).collect()
}

/// The merged counter, in the colours of both versions.
fn sum_chip(card: &MergeCard, class: &str) -> AnyView {
    let [one, other] = card.versions.each_ref().map(|it| it.hue.class());
    let halves = vec![text(&format!("half {one}"), ""), text(&format!("half {other}"), ""), text("", &card.result)];
    group(&format!("chip sum {one} {class}"), halves)
}

/// Two whole versions, each with its origin and its fate.
fn pair(card: &MergeCard) -> Vec<AnyView> {
    let row = |side: usize| {
        let [who, when] = card.origin(side);
        let (common, own) =
            when.split_at(if matches!(card.rule, MergeRule::Lww { .. }) { card.common_time_len() } else { when.len() });
        let when = group("timestamp", vec![text("", common), text("strong", own)]);
        let tone = if card.versions[side].is_discarded { "tone-bad" } else { "tone-ok" };
        let parts =
            vec![group("origin", vec![text("writer", &who), when]), text(&format!("fate {tone}"), card.fate(side))];
        group(&format!("version row-{side} {}", version_class(card, side)), parts)
    };
    title_and_chips(card).into_iter().chain([row(0), row(1)]).collect()
}

/// The two versions and the result as rows, under the replicas of a counter or the elements of a set.
fn table(card: &MergeCard, is_counter: bool) -> Vec<AnyView> {
    let signs = |[version, result]: [&str; 2]| {
        group("signs", vec![text("row-0", version), text("row-1", version), text("row-2", result)])
    };
    let mut columns = Vec::new();
    for (at, it) in card.columns().iter().enumerate() {
        let sign = if it.decrements_of.is_some() { "−" } else { "+" };
        let first = if it.decrements_of.is_some() { ["=−", "−"] } else { ["=", ""] };
        columns.extend(is_counter.then(|| signs(if at == 0 { first } else { [sign; 2] })));
        columns.push(column(card, it, at, is_counter));
    }
    columns.extend(is_counter.then(|| signs(["", "="])));
    let last = text("strong detail rule", if is_counter { "max" } else { "merged" });
    let rest = [group("columns", columns), last].into_iter().chain(is_counter.then(|| sum_chip(card, "")));
    title_and_chips(card).into_iter().chain(rest).collect()
}

/// One column, in the colour of the version whose cell the result takes.
fn column(card: &MergeCard, column: &MergeColumn, at: usize, is_counter: bool) -> AnyView {
    let words =
        column.cells.map(|count| if is_counter { count.to_string() } else { ["–", "✓"][count as usize].to_owned() });
    let cell = |row: usize| {
        let kept = if row == 2 || column.winner() == Some(row) { " kept" } else { "" };
        text(&format!("cell row-{row}{kept}"), &words[row])
    };
    let hue = column.winner().map_or("old", |side| card.versions[side].hue.class());
    // The columns share the time, however many there are.
    let turn = format!("{:.2}", at as f32 / (card.columns().len().max(2) - 1) as f32);
    view! {
        <div class=format!("column {hue} from-{}", column.winner().unwrap_or(1)) style=("--turn", turn)>
            {text("detail heading", &card.heading(column))} {(0..3).map(cell).collect_view()}
        </div>
    }
    .into_any()
}

/// The card for a small stage.
fn brief(card: &MergeCard, has_title: bool) -> Vec<AnyView> {
    let [title, one, other, result] = card.brief();
    let line = |side: usize, line: &str| text(&format!("version {}", version_class(card, side)), line);
    let title = has_title.then(|| text("strong", &title));
    let result = (!result.is_empty()).then(|| text("strong merged", &result));
    title.into_iter().chain([line(0, &one), line(1, &other)]).chain(result).collect()
}
