//! The rows of the cost table as text: which rows there are, what each cell says, and which of two runs does better.

use std::cmp::Ordering;

use netsplit_view::panels::readings::{CostMetric, CostReport, DurationStats, RequestCosts, compare_with_tolerance};

use crate::ui::kit::time_labels::format_duration;

/// A row of the table of request latency, staleness and failures, with a cell for each run.
pub(super) struct CostRow {
    pub(super) heading: String,
    pub(super) level: RowLevel,
    pub(super) cells: Vec<CostCell>,
}

/// Whether a row of the request cost table stands alone, heads a breakdown, or is part of one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RowLevel {
    Standalone,
    /// The heading above a breakdown by region or client.
    GroupHeader,
    /// One region or client in a breakdown.
    GroupMember,
}

/// One run's cell in the request cost table: a main figure, such as median latency, and a detail in small print.
#[derive(Default)]
pub(super) struct CostCell {
    pub(super) figure: String,
    pub(super) detail: String,
    /// The latency distribution, drawn as a histogram.
    pub(super) spread: Option<DurationStats>,
    /// Whether it is better than that of the other run.
    pub(super) is_better: bool,
}

/// The measures in the request cost table, each with its row heading, in display order.
const MEASURES: [(&str, CostMetric); 6] = [
    ("Write", CostMetric::WriteLatency),
    ("Read", CostMetric::ReadLatency),
    ("Stale reads", CostMetric::StaleRate),
    ("Behind by", CostMetric::StaleLag),
    ("Rejected", CostMetric::RejectionRate),
    ("Outcome unknown", CostMetric::TimeoutRate),
];

/// The rows of the request cost table for one or two runs. Measures without data are left out, and so is everything but
/// staleness unless `is_whole` is set.
pub(super) fn cost_rows(runs: &[&CostReport], is_whole: bool) -> Vec<CostRow> {
    let mut lines = Vec::new();
    for (name, measure) in MEASURES {
        let all: Vec<&RequestCosts> = runs.iter().map(|run| &run.overall).collect();
        let is_wanted = is_whole || matches!(measure, CostMetric::StaleRate | CostMetric::StaleLag);
        if !is_wanted || all.iter().all(|cost| cost.metric_value(measure).is_none()) {
            continue;
        }
        let mut add = |head: &str, place, costs: &[&RequestCosts]| {
            lines.push(CostRow { heading: head.to_owned(), level: place, cells: cells(measure, place, costs) });
        };
        if !runs.iter().any(|run| run.should_break_down(measure)) {
            add(name, RowLevel::Standalone, &all);
            continue;
        }
        add(name, RowLevel::GroupHeader, &all);
        for (at, part) in runs[0].breakdown.iter().enumerate() {
            let costs: Vec<&RequestCosts> = runs.iter().filter_map(|run| run.breakdown.get(at)).collect();
            add(&part.label, RowLevel::GroupMember, &costs);
        }
    }
    lines
}

/// The cells of one table row, one per run, with the better of two runs marked. `place` is the row's level in a
/// breakdown.
fn cells(measure: CostMetric, place: RowLevel, costs: &[&RequestCosts]) -> Vec<CostCell> {
    let weight = |at: usize| costs.get(at).and_then(|cost| cost.metric_value(measure));
    let better = weight(0).zip(weight(1)).and_then(|(first, second)| match compare_with_tolerance(first, second) {
        Ordering::Less => Some(0),
        Ordering::Equal => None,
        Ordering::Greater => Some(1),
    });
    let cell = |(at, cost): (usize, &&RequestCosts)| {
        let mut cell = cell(measure, cost);
        match place {
            // The rows below have the figures, so the group header keeps only the histogram.
            RowLevel::GroupHeader => (cell.figure, cell.detail) = Default::default(),
            RowLevel::GroupMember => cell.spread = None,
            RowLevel::Standalone => {}
        }
        cell.is_better = place != RowLevel::GroupHeader && better == Some(at);
        cell
    };
    costs.iter().enumerate().map(cell).collect()
}

/// The table cell for one measure of a set of requests, such as their write latency or rejection rate.
fn cell(measure: CostMetric, cost: &RequestCosts) -> CostCell {
    match measure {
        CostMetric::WriteLatency => latency_cell(&cost.write_latency),
        CostMetric::ReadLatency => latency_cell(&cost.read_latency),
        CostMetric::StaleRate => percentage_cell(cost.staleness.lag.count, cost.staleness.reads),
        CostMetric::StaleLag => match cost.staleness.lag.median.zip(cost.staleness.lag.max) {
            Some((median, max)) => CostCell {
                figure: format_duration(median),
                detail: format!("worst {}", format_duration(max)),
                ..CostCell::default()
            },
            None => percentage_cell(0, 0),
        },
        CostMetric::RejectionRate => percentage_cell(cost.rejected, cost.completed),
        CostMetric::TimeoutRate => {
            let mut cell = percentage_cell(cost.unknown, cost.completed);
            if cost.pending > 0 {
                let comma = if cell.detail.is_empty() { "" } else { ", " };
                cell.detail = format!("{}{comma}{} waiting", cell.detail, cost.pending);
            }
            cell
        }
    }
}

/// A table cell with the median latency, the 99th percentile or maximum, and the distribution for a histogram.
fn latency_cell(spread: &DurationStats) -> CostCell {
    let Some(median) = spread.median else { return percentage_cell(0, 0) };
    let detail = match (spread.p99, spread.max) {
        (Some(p99), _) => format!("p99 {}", format_duration(p99)),
        (None, Some(max)) if spread.count > 1 => format!("max {}", format_duration(max)),
        (None, _) => String::new(),
    };
    CostCell { figure: format_duration(median), detail, spread: Some(*spread), ..CostCell::default() }
}

/// A table cell that shows `part` out of `all` requests as a percentage, with the counts.
fn percentage_cell(part: usize, all: usize) -> CostCell {
    let (figure, detail) = match (part, (part * 100 + all / 2).checked_div(all)) {
        (_, None) => ("–".to_owned(), String::new()),
        (0, _) => ("none".to_owned(), String::new()),
        (_, Some(0)) => ("under 1 %".to_owned(), format!("{part} of {all}")),
        (_, Some(share)) => (format!("{share} %"), format!("{part} of {all}")),
    };
    CostCell { figure, detail, ..CostCell::default() }
}
