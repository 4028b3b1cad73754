//! The costs of requests: latency, staleness, and how many are rejected or time out. One table, with a column per run
//! when two are compared.

mod rows;

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::panels::readings::{CostReport, DurationStats};

use super::parts::run_name;
use super::{MetricContext, MetricSpec, any_system, is_leaderless};
use crate::ui::kit::time_labels::format_duration;
use crate::ui::playground::side_by_side::compare_with_class;
use rows::{CostCell, CostRow, RowLevel, cost_rows};

/// The metrics panel's section on request latency, stale reads, rejections and timeouts.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Latency and staleness",
    // A lesson that asks for consistency gets only the stale reads, and only in leaderless systems.
    selectors: &[(Asked::Latency, any_system), (Asked::Consistency, is_leaderless)],
    has_value: |all| all.availability.since_start.ok > 0,
    view: |shown| view! { <CostTable shown /> }.into_any(),
};

/// A column of the request cost table: a run's label, and the latency, staleness and failures of its requests.
type CostColumn = (String, CostReport);

/// The table of request latency, staleness and failures, with a column per run and a button to open or close a
/// comparison.
#[component]
fn CostTable(shown: MetricContext) -> impl IntoView {
    let MetricContext { run_state, readings, meters: taken } = shown;
    // An intervention in the comparison run alone doesn't change this run's metrics, so track it separately.
    let turn =
        Memo::new(move |_| run_state.comparison.get().map(|comparison| comparison.run_state.status.get().revision));
    let columns = Memo::new(move |_| {
        readings.track();
        turn.track();
        let comparison = run_state.comparison.get();
        let (own, other) = comparison
            .as_ref()
            .map(|comparison| (comparison.main_label.clone(), comparison.label.clone()))
            .unwrap_or_default();
        let first = taken.costs(run_state).map(|costs| (run_name(run_state, own), costs));
        let second = comparison.and_then(|comparison| {
            taken.costs(comparison.run_state).map(|costs| (run_name(comparison.run_state, other), costs))
        });
        first.into_iter().chain(second).collect::<Vec<CostColumn>>()
    });
    let is_whole =
        move || run_state.guided.readings.read().as_ref().is_none_or(|asked| asked.contains(&Asked::Latency));
    let is_fixed = move || {
        run_state.guided.allowed_tools.read().is_some()
            || run_state
                .comparison
                .read()
                .as_ref()
                .is_some_and(|comparison| comparison.lesson_start.is_some() || comparison.is_second_store())
    };
    let has_twin = move || run_state.comparison.read().is_some();
    view! {
        {move || table(&columns.read(), is_whole())}
        <button
            type="button"
            class="link"
            hidden=is_fixed
            on:click=move |_| if untrack(has_twin) { run_state.set_comparison(None) } else { compare_with_class(run_state, None) }
        >
            {move || if has_twin() { "Close the second run" } else { "Compare with the other class" }}
        </button>
    }
}

/// Renders the table of request costs, with a column per run. Unless `is_whole` is set, it only has the staleness rows.
fn table(columns: &[CostColumn], is_whole: bool) -> AnyView {
    let costs: Vec<&CostReport> = columns.iter().map(|(_, costs)| costs).collect();
    let lines = cost_rows(&costs, is_whole);
    if lines.is_empty() {
        let nobody = if is_whole { "No request has completed yet." } else { "No read has completed yet." };
        return view! { <p class="detail">{nobody}</p> }.into_any();
    }
    let is_pair = columns.len() > 1;
    let heads = columns.iter().map(|(name, _)| view! { <th scope="col">{name.clone()}</th> }).collect_view();
    let heads = is_pair.then(|| view! { <thead><tr><td></td>{heads}</tr></thead> });
    let rows = lines.into_iter().map(row).collect_view();
    view! {
        <table class="costs" class:pair=is_pair>
            <caption>{table_caption(&costs, is_whole)}</caption>
            {heads}
            <tbody>{rows}</tbody>
        </table>
    }
    .into_any()
}

/// The notes that explain the figures in the request cost table. `is_whole` is false if it only shows staleness.
fn table_caption(costs: &[&CostReport], is_whole: bool) -> String {
    let mut notes = Vec::new();
    if is_whole {
        notes.push("Times are medians.");
    }
    if costs.len() > 1 {
        notes.push("✓ marks the better run.");
    }
    if is_whole && costs.iter().any(|costs| costs.overall.pending > 0) {
        notes.push("Requests that are still waiting count with their time so far.");
    }
    if let Some(longest) = costs.iter().filter_map(|costs| costs.overall.staleness.max_out_of_date).max() {
        notes.push("Behind by: the time from a write's acknowledgement to the stale read that missed it.");
        if longest.0 > 0 {
            let longest = format_duration(longest);
            return format!("{} At worst, the value had been stale for {longest}.", notes.join(" "));
        }
    }
    notes.join(" ")
}

/// Renders one row of the request cost table, with a figure and possibly a latency histogram for each run.
fn row(line: CostRow) -> AnyView {
    let scope = if line.level == RowLevel::GroupHeader { "rowgroup" } else { "row" };
    let range = DurationStats::used_buckets(line.cells.iter().filter_map(|cell| cell.spread.as_ref()));
    let cells = line.cells.into_iter().map(|cell| {
        let CostCell { figure, detail, spread, is_better } = cell;
        let bars = spread.map(|spread| latency_histogram(&spread, range.clone()));
        let better = is_better.then(|| view! { <span role="img" aria-label="better">"✓"</span> });
        view! { <td><b>{figure} " " {better}</b> " " <small>{detail}</small> {bars}</td> }
    });
    view! { <tr class:part=line.level == RowLevel::GroupMember><th scope=scope>{line.heading}</th>{cells.collect_view()}</tr> }
        .into_any()
}

/// A histogram of request latencies over the buckets in `range`, with a description for screen readers.
fn latency_histogram(spread: &DurationStats, range: std::ops::Range<usize>) -> AnyView {
    let most = spread.buckets.iter().max().copied().unwrap_or(1).max(1);
    let said = |bar: usize| {
        let bound = DurationStats::bucket_bound(bar).map_or_else(|| "more".to_owned(), format_duration);
        format!("{} up to {bound}", spread.buckets[bar])
    };
    let all: Vec<String> = range.clone().filter(|&bar| spread.buckets[bar] > 0).map(said).collect();
    let bars = range.map(|bar| {
        let height = if spread.buckets[bar] == 0 { 0 } else { (spread.buckets[bar] * 100 / most).max(8) };
        view! { <i style:height=format!("{height}%") title=said(bar)></i> }
    });
    view! { <span class="histogram" role="img" aria-label=all.join(", ")>{bars.collect_view()}</span> }.into_any()
}
