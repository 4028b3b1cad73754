//! The dialog that shows how each bar is calculated, and every run behind it.

use leptos::prelude::*;
use netsplit_cost::measure::{Column, design_name};
use netsplit_cost::{Source, Sum, Term, cell, dollars, milliseconds};
use netsplit_session::lesson::Priced;
use netsplit_sim::protocol::Class;

use super::bar::swatch;
use super::state::{Costs, Dialog};
use crate::ui::kit::modal::modal;

pub(super) fn dialog(costs: Costs) -> impl IntoView {
    move || {
        let Some(Dialog::Sums(only)) = costs.dialog.get() else { return None };
        let classes = costs.measuring.survey.read_untracked().classes.clone();
        let shown = classes.into_iter().enumerate().filter(|(_, class)| only.is_none_or(|only| only == *class));
        let body = view! {
            <div class="cost-sums-dialog">
                {legend()}
                {shown.map(|(design, class)| move || class_section(costs, design, class)).collect_view()}
            </div>
        };
        Some(modal("The sums", body.into_any(), Callback::new(move |()| costs.dialog.set(None))))
    }
}

pub(super) fn legend() -> impl IntoView {
    view! { <p class="cost-legend"><b>"Bold"</b> " figures are from the runs, scaled to this business. " <em>"Blue"</em> " ones follow from the assumptions."</p> }
}

/// The factors of a product, in the colours of measurements and assumptions.
pub(crate) fn factors(terms: Vec<Term>) -> impl IntoView {
    let factor = |(at, Term { source, text }): (usize, Term)| {
        let figure = match source {
            Source::Measured => view! { <b>{text}</b> }.into_any(),
            Source::Assumed => view! { <em>{text}</em> }.into_any(),
        };
        ((at > 0).then_some(" × "), figure)
    };
    terms.into_iter().enumerate().map(factor).collect_view()
}

/// A class's sums, one to a line.
pub(super) fn lines(costs: Costs, class: Class) -> AnyView {
    let line = move |Sum { part, terms, dollars: product }| {
        view! { <li><span>{swatch(part)} {part.short_name()}</span> <span>{factors(terms)}</span> <span>{dollars(product)}</span></li> }
    };
    view! { <ul class="cost-sums">{move || costs.estimate.read().sums(class).into_iter().map(line).collect_view()}</ul> }.into_any()
}

fn class_section(costs: Costs, design: usize, class: Class) -> Option<AnyView> {
    let survey = costs.measuring.survey.read();
    let (measured, total) = (survey.measured(design)?, costs.estimate.read().cost_of(class)?.total());
    let measurement = |column: Column| {
        let address = survey.example(design, column).and_then(|run| costs.run_address(run));
        view! { <div><dt>{column.heading()}</dt> <dd><a href=address target="_blank" rel="noopener">{cell(&measured, column).text()}</a></dd></div> }
    };
    let run = |(run, plan, tally): (usize, netsplit_cost::measure::Plan, &netsplit_cost::measure::Tally)| {
        let name =
            plan.partition.map_or_else(|| "Healthy network".to_owned(), |it| it.describe(survey.cluster.nodes()));
        let (all, counts) = (tally.counts.writes + tally.counts.reads, tally.counts);
        let cells =
            [all.requests, all.failed, counts.writes.wrong, counts.reads.wrong].map(|count| view! { <td>{count}</td> });
        view! {
            <tr>
                <th scope="row"><a href=costs.run_address(run) target="_blank" rel="noopener">{name}</a></th>
                {cells}
                <td>{milliseconds(all.latency_ms())}</td>
            </tr>
        }
    };
    let head = ["Run", "Requests", "Failed", "Lost writes", "Stale reads", "Latency"]
        .map(|it| view! { <th scope="col">{it}</th> });
    let total = (costs.priced != Priced::Nothing).then(|| view! { <span>{dollars(total)} " a year"</span> });
    Some(
        view! {
            <section>
                <h3>{class.name()} " " <small>{design_name(class)}</small> {total}</h3>
                <dl>{Column::ALL.map(measurement)}</dl>
                {lines(costs, class)}
                <details>
                    <summary>"All " {survey.runs_of(design).count()} " runs"</summary>
                    <table class="cost-table"><thead><tr>{head}</tr></thead> <tbody>{survey.runs_of(design).map(run).collect_view()}</tbody></table>
                </details>
            </section>
        }
        .into_any(),
    )
}
