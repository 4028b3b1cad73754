//! What the candidate has to go on: the two designs' rates, and the card of assumptions.

use leptos::prelude::*;
use netsplit_interview::design::cost::{CostProblem, NOTICEABLE_MS, Side};

pub(super) fn view(problem: &CostProblem) -> AnyView {
    let column = |side: Side| view! { <th scope="col">{side.meaning()} " " <small>{problem.title(side)}</small></th> };
    let rate = |(name, figures): (String, [String; 2])| {
        view! { <tr><th scope="row">{name}</th> {figures.map(|it| view! { <td>{it}</td> })}</tr> }
    };
    let assumption =
        |(name, figure): (String, String)| view! { <div><dt>{name}</dt> <dd class="cost-assumed">{figure}</dd></div> };
    view! {
        <section class="cost-rates">
            <table>
                <thead><tr><th scope="col">"Measured"</th> {Side::BOTH.map(column)}</tr></thead>
                <tbody>{problem.rates().map(rate)}</tbody>
            </table>
            <small>{problem.scaling()}</small>
        </section>
        <section class="cost-card">
            <h2>"Assumed"</h2>
            <dl>{problem.assumptions().map(assumption)}</dl>
            <small>{format!("A year has 31.5 million seconds. The slower design pays for the difference in latency, if that is at least {NOTICEABLE_MS} ms.")}</small>
        </section>
    }
    .into_any()
}
