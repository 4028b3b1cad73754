//! The lines of the table of costs in words: which there are, what stands in each cell, and which of two runs does better.

use std::cmp::Ordering;

use netsplit_view::readings::{Cost, Costs, Measure, Spread, weigh};

use crate::ui::time_labels::length;

/// A line, with a cell for each run.
pub(super) struct Line {
    pub(super) head: String,
    pub(super) place: Place,
    pub(super) cells: Vec<Cell>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    Alone,
    /// Over the lines of regions or persons.
    Over,
    /// About one region or person.
    Under,
}

#[derive(Default)]
pub(super) struct Cell {
    pub(super) figure: String,
    pub(super) detail: String,
    pub(super) spread: Option<Spread>,
    /// Whether it is better than that of the other run.
    pub(super) is_better: bool,
}

const MEASURES: [(&str, Measure); 6] = [
    ("Write", Measure::Write),
    ("Read", Measure::Read),
    ("Stale reads", Measure::Stale),
    ("Behind by", Measure::Behind),
    ("Refused", Measure::Refused),
    ("No answer", Measure::Unknown),
];

/// The lines for one run or two. Measures of which there is nothing yet are left out, and all but stale reads if only those are
/// wanted.
pub(super) fn lines(runs: &[&Costs], is_whole: bool) -> Vec<Line> {
    let mut lines = Vec::new();
    for (name, measure) in MEASURES {
        let all: Vec<&Cost> = runs.iter().map(|run| &run.all).collect();
        let is_wanted = is_whole || matches!(measure, Measure::Stale | Measure::Behind);
        if !is_wanted || all.iter().all(|cost| cost.weight(measure).is_none()) {
            continue;
        }
        let mut add = |head: &str, place, costs: &[&Cost]| {
            lines.push(Line { head: head.to_owned(), place, cells: cells(measure, place, costs) });
        };
        if !runs.iter().any(|run| run.is_apart(measure)) {
            add(name, Place::Alone, &all);
            continue;
        }
        add(name, Place::Over, &all);
        for (at, part) in runs[0].parts.iter().enumerate() {
            let costs: Vec<&Cost> = runs.iter().filter_map(|run| run.parts.get(at)).collect();
            add(&part.whose, Place::Under, &costs);
        }
    }
    lines
}

fn cells(measure: Measure, place: Place, costs: &[&Cost]) -> Vec<Cell> {
    let weight = |at: usize| costs.get(at).and_then(|cost| cost.weight(measure));
    let better = weight(0).zip(weight(1)).and_then(|(first, second)| match weigh(first, second) {
        Ordering::Less => Some(0),
        Ordering::Equal => None,
        Ordering::Greater => Some(1),
    });
    let cell = |(at, cost): (usize, &&Cost)| {
        let mut cell = cell(measure, cost);
        match place {
            // The lines below have the figures. What is left for the whole is the picture.
            Place::Over => (cell.figure, cell.detail) = Default::default(),
            Place::Under => cell.spread = None,
            Place::Alone => {}
        }
        cell.is_better = place != Place::Over && better == Some(at);
        cell
    };
    costs.iter().enumerate().map(cell).collect()
}

fn cell(measure: Measure, cost: &Cost) -> Cell {
    match measure {
        Measure::Write => time(&cost.write),
        Measure::Read => time(&cost.read),
        Measure::Stale => share(cost.stale.behind.count, cost.stale.reads),
        Measure::Behind => match cost.stale.behind.median.zip(cost.stale.behind.max) {
            Some((median, max)) => {
                Cell { figure: length(median), detail: format!("worst {}", length(max)), ..Cell::default() }
            }
            None => share(0, 0),
        },
        Measure::Refused => share(cost.refused, cost.ended),
        Measure::Unknown => {
            let mut cell = share(cost.unknown, cost.ended);
            if cost.waiting > 0 {
                let comma = if cell.detail.is_empty() { "" } else { ", " };
                cell.detail = format!("{}{comma}{} waiting", cell.detail, cost.waiting);
            }
            cell
        }
    }
}

fn time(spread: &Spread) -> Cell {
    let Some(median) = spread.median else { return share(0, 0) };
    let detail = match (spread.p99, spread.max) {
        (Some(p99), _) => format!("p99 {}", length(p99)),
        (None, Some(max)) if spread.count > 1 => format!("max {}", length(max)),
        (None, _) => String::new(),
    };
    Cell { figure: length(median), detail, spread: Some(*spread), ..Cell::default() }
}

/// A part of some requests in per cent, with the count.
fn share(part: usize, all: usize) -> Cell {
    let (figure, detail) = match (part, (part * 100 + all / 2).checked_div(all)) {
        (_, None) => ("–".to_owned(), String::new()),
        (0, _) => ("none".to_owned(), String::new()),
        (_, Some(0)) => ("under 1 %".to_owned(), format!("{part} of {all}")),
        (_, Some(share)) => (format!("{share} %"), format!("{part} of {all}")),
    };
    Cell { figure, detail, ..Cell::default() }
}
