//! What requests cost: how long they take, how far reads are behind, how many are refused or get no answer. One table, with a column
//! for each of two runs that stand beside each other.

mod lines;

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::readings::{Costs, Spread};

use super::parts::run_name;
use super::{Reading, Shown, always, is_leaderless};
use crate::ui::side_by_side::open_both;
use crate::ui::time_labels::length;
use lines::{Cell, Line, Place, lines};

pub(super) const READING: Reading = Reading {
    title: "How fast, how fresh",
    // Lessons that ask for consistency get the stale reads only, and only where replicas answer by themselves.
    asked: &[(Asked::Latency, always), (Asked::Consistency, is_leaderless)],
    has: |all| all.answered.so_far.ok > 0,
    view: |shown| view! { <CostTable shown /> }.into_any(),
};

/// A run and what its requests cost.
type Column = (String, Costs);

#[component]
fn CostTable(shown: Shown) -> impl IntoView {
    let Shown { lab, readings, taken } = shown;
    // What is done in the run beside this one alone does not change this one's readings.
    let turn = Memo::new(move |_| lab.twin.get().map(|twin| twin.lab.clock.get().turn));
    let columns = Memo::new(move |_| {
        readings.track();
        turn.track();
        let twin = lab.twin.get();
        let (own, other) = twin.as_ref().map(|twin| (twin.own.clone(), twin.difference.clone())).unwrap_or_default();
        let first = taken.costs(lab).map(|costs| (run_name(lab, own), costs));
        let second = twin.and_then(|twin| taken.costs(twin.lab).map(|costs| (run_name(twin.lab, other), costs)));
        first.into_iter().chain(second).collect::<Vec<Column>>()
    });
    let is_whole = move || lab.guided.readings.read().as_ref().is_none_or(|asked| asked.contains(&Asked::Latency));
    let is_fixed = move || {
        lab.guided.allowed.read().is_some()
            || lab.twin.read().as_ref().is_some_and(|twin| twin.lesson.is_some() || twin.is_store())
    };
    let has_twin = move || lab.twin.read().is_some();
    view! {
        {move || table(&columns.read(), is_whole())}
        <button
            type="button"
            class="link"
            hidden=is_fixed
            on:click=move |_| if untrack(has_twin) { lab.set_twin(None) } else { open_both(lab) }
        >
            {move || if has_twin() { "Close the second run" } else { "Compare with the other class" }}
        </button>
    }
}

fn table(columns: &[Column], is_whole: bool) -> AnyView {
    let costs: Vec<&Costs> = columns.iter().map(|(_, costs)| costs).collect();
    let lines = lines(&costs, is_whole);
    if lines.is_empty() {
        let nobody = if is_whole { "Nobody has got an answer yet." } else { "Nobody has read anything yet." };
        return view! { <p class="detail">{nobody}</p> }.into_any();
    }
    let is_pair = columns.len() > 1;
    let heads = columns.iter().map(|(name, _)| view! { <th scope="col">{name.clone()}</th> }).collect_view();
    let heads = is_pair.then(|| view! { <thead><tr><td></td>{heads}</tr></thead> });
    let rows = lines.into_iter().map(row).collect_view();
    view! {
        <table class="costs" class:pair=is_pair>
            <caption>{notes(&costs, is_whole)}</caption>
            {heads}
            <tbody>{rows}</tbody>
        </table>
    }
    .into_any()
}

/// What the figures mean, as far as it does not go without saying.
fn notes(costs: &[&Costs], is_whole: bool) -> String {
    let mut notes = Vec::new();
    if is_whole {
        notes.push("Times are medians.");
    }
    if costs.len() > 1 {
        notes.push("✓ marks the better run.");
    }
    if is_whole && costs.iter().any(|costs| costs.all.waiting > 0) {
        notes.push("Requests that are still waiting count with their time so far.");
    }
    if let Some(longest) = costs.iter().filter_map(|costs| costs.all.stale.out_of_date).max() {
        notes.push("Behind by: how long before a stale read the write that it missed had been confirmed.");
        if longest.0 > 0 {
            let longest = length(longest);
            return format!("{} At worst, the value had been out of date for {longest}.", notes.join(" "));
        }
    }
    notes.join(" ")
}

fn row(line: Line) -> AnyView {
    let scope = if line.place == Place::Over { "rowgroup" } else { "row" };
    let range = Spread::range(line.cells.iter().filter_map(|cell| cell.spread.as_ref()));
    let cells = line.cells.into_iter().map(|cell| {
        let Cell { figure, detail, spread, is_better } = cell;
        let bars = spread.map(|spread| picture(&spread, range.clone()));
        let better = is_better.then(|| view! { <span role="img" aria-label="better">"✓"</span> });
        view! { <td><b>{figure} " " {better}</b> " " <small>{detail}</small> {bars}</td> }
    });
    view! { <tr class:part=line.place == Place::Under><th scope=scope>{line.head}</th>{cells.collect_view()}</tr> }
        .into_any()
}

/// How long the requests took as bars, with a sentence for screen readers.
fn picture(spread: &Spread, range: std::ops::Range<usize>) -> AnyView {
    let most = spread.bars.iter().max().copied().unwrap_or(1).max(1);
    let said = |bar: usize| {
        let bound = Spread::bound(bar).map_or_else(|| "more".to_owned(), length);
        format!("{} up to {bound}", spread.bars[bar])
    };
    let all: Vec<String> = range.clone().filter(|&bar| spread.bars[bar] > 0).map(said).collect();
    let bars = range.map(|bar| {
        let height = if spread.bars[bar] == 0 { 0 } else { (spread.bars[bar] * 100 / most).max(8) };
        view! { <i style:height=format!("{height}%") title=said(bar)></i> }
    });
    view! { <span class="histogram" role="img" aria-label=all.join(", ")>{bars.collect_view()}</span> }.into_any()
}
