//! The inside of a merge card: two versions side by side, or a table of counts or elements.

use leptos::prelude::*;
use netsplit_view::stage::mechanisms::{MergeCard, MergeRule};

use super::{group, icon, text};

/// The card in full.
pub(super) fn full(card: &MergeCard) -> Vec<AnyView> {
    let title = text("strong title", &card.title());
    let winner = match card.rule {
        MergeRule::Counter { .. } | MergeRule::Set { .. } => {
            let is_counter = matches!(card.rule, MergeRule::Counter { .. });
            return vec![title, table(card, is_counter), verdict(&card.verdict(), true)];
        }
        MergeRule::Lww { .. } if card.versions[0].is_discarded => "<",
        MergeRule::Lww { .. } => ">",
        MergeRule::Siblings => "&",
    };
    vec![title, group("merge-versions", vec![version(card, 0), text("strong sign", winner), version(card, 1)])]
}

/// The card for a small stage.
pub(super) fn brief(card: &MergeCard, has_title: bool) -> Vec<AnyView> {
    let [title, one, other, result] = card.brief();
    let line = |side: usize, line: &str| text(&version_class(card, side), line);
    let title = has_title.then(|| text("strong", &title));
    title.into_iter().chain([line(0, &one), line(1, &other), text("strong", &result)]).collect()
}

/// The CSS classes of one of a merge card's two versions: its colour, and `loser` if it is discarded.
fn version_class(card: &MergeCard, side: usize) -> String {
    let version = &card.versions[side];
    format!("version {}{}", version.hue.class(), if version.is_discarded { " loser" } else { "" })
}

/// One version, with its writer, value, timestamp and fate.
fn version(card: &MergeCard, side: usize) -> AnyView {
    let version = &card.versions[side];
    let size = match version.value.chars().count() {
        0..=2 => "strong amount",
        3..=8 => "strong amount medium",
        _ => "strong amount long",
    };
    let timestamp = card.timestamp(side);
    let (common, own) = timestamp.split_at(card.common_time_len());
    let parts = vec![
        text("strong", &version.writer),
        text("detail", &version.action),
        text(size, &version.value),
        group("timestamp", vec![text("", common), text("strong", own)]),
        verdict(card.fate(side), !version.is_discarded),
    ];
    group(&version_class(card, side), parts)
}

/// A badge with `words` and a tick if `is_good`, or else a cross.
fn verdict(words: &str, is_good: bool) -> AnyView {
    let (class, name) = if is_good { ("verdict-pill tone-ok", "check") } else { ("verdict-pill tone-bad", "cross") };
    group(class, vec![icon(name), text("", words)])
}

/// The two versions and the result as rows, under the replicas of a counter or the elements of a set.
fn table(card: &MergeCard, is_counter: bool) -> AnyView {
    let hue = |side: usize| card.versions[side].hue.class();
    let column = |class: &str, head: &str, cells: [(String, &str); 3]| {
        let cells = cells.iter().map(|(class, words)| text(class, words));
        group(class, std::iter::once(text("detail", head)).chain(cells).collect())
    };
    let (names, last) = ([card.side_name(0), card.side_name(1)], if is_counter { "Max" } else { "Merged" });
    let edge_column = |class: &str, head: &str, [one, other, merged]: [&str; 3]| {
        column(class, head, [(hue(0).to_owned(), one), (hue(1).to_owned(), other), ("total".to_owned(), merged)])
    };
    let mut columns = vec![edge_column("rows", "", [&names[0], &names[1], last])];
    for it in card.columns() {
        let words =
            it.cells.map(|count| if is_counter { count.to_string() } else { ["–", "✓"][count as usize].to_owned() });
        let class = |row: usize| match (row, it.winner()) {
            (2, winner) => format!("kept {}", winner.map_or("old", hue)),
            (_, winner) => format!("{}{}", if winner == Some(row) { "kept " } else { "" }, hue(row)),
        };
        columns.push(column("cells", &it.label, [0, 1, 2].map(|row| (class(row), words[row].as_str()))));
    }
    if is_counter {
        let [one, other, merged] =
            [&card.versions[0].value, &card.versions[1].value, &card.result].map(|it| format!("= {it}"));
        columns.push(edge_column("sums", "Sum", [&one, &other, &merged]));
    }
    group("merge-table", columns)
}
