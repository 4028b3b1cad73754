//! What the runs prove about one design: each requirement with its verdict and its cost, or the decision matrix.

use leptos::prelude::*;
use netsplit_interview::design::{Design, HarmPrice, MatrixCell, ReviewRow, ToleratedHarm};
use netsplit_view::text::numbers::format_number;

use crate::ui::pages::interview::design::pieces::{button, verdict};
use crate::ui::pages::interview::design::state::{Shown, State, View};
use crate::ui::pages::interview::prices::price_field;

/// A design's requirements, once all its runs are there, and the prices behind their costs.
pub(super) fn list(state: State, design: Design) -> AnyView {
    let design = StoredValue::new(design);
    if state.question().is_matrix() {
        return (move || matrix(state, &design.read_value())).into_any();
    }
    let rows = Memo::new(move |_| state.with_runs(|question, runs| question.review(&design.read_value(), runs)));
    let has_costs = Memo::new(move |_| {
        !state.question().prices.is_empty()
            && rows.read().iter().flatten().any(|it| it.harm.is_some() || !it.tolerated.is_empty())
    });
    view! {
        <ul class="proved">{move || rows.get().into_iter().flatten().map(|row| row_view(state, design.get_value(), row)).collect_view()}</ul>
        {move || has_costs.get().then(|| prices(state))}
    }
    .into_any()
}

/// One requirement: its goal, verdict and estimated cost, with a button that plays its run.
fn row_view(state: State, design: Design, row: ReviewRow) -> AnyView {
    let question = state.question();
    let (shown, it) = (Shown::test(&question, design, row.requirement), &question.requirements[row.requirement]);
    let result = verdict(row.verdict, row.result.clone());
    let also = row.is_also_in_first_trial.then(|| format!(" · also happens in “{}”", question.trials[0].name));
    let trial = it.trial;
    let tolerated = row.tolerated.iter().cloned().map(|ToleratedHarm { harm, count, sentence }| {
        let cost = move || state.question().cost_of((harm, count), trial, |price| state.saved.read().price(price));
        view! { <small class="tolerated"><b>"Tolerated: " {sentence}</b> " · " {cost}</small> }
    });
    let tolerated = tolerated.collect_view();
    let cost =
        move || state.question().cost(&row, |price| state.saved.read().price(price)).map(|cost| format!(" · {cost}"));
    view! {
        <li>
            <p>{it.goal.clone()} <small>{format!("{} · {}", it.level.meaning(), question.trials[it.trial].name)} {also} {cost}</small> {tolerated}</p>
            {result}
            {button("See the run", "link", move || state.watch(shown.clone(), View::Stage { goes_on: true }))}
        </li>
    }
    .into_any()
}

/// The collapsible form in which the candidate edits the prices behind the cost estimates.
fn prices(state: State) -> AnyView {
    let question = state.question();
    let field = |price: HarmPrice| {
        let (key, label) = ((price.harm, price.trial), price.label.clone());
        let cents = Memo::new(move |_| state.saved.read().price(&price));
        price_field(label, Signal::stored(String::new()), cents, move |cents| {
            state.save(|attempt| _ = attempt.prices.insert(key, cents))
        })
    };
    view! {
        <details class="prices">
            <summary>"The prices behind the costs"</summary>
            <p class="quiet">{format!("These are our assumptions, and you can change them. A cost is the count in the run, times its price, times the scale of {}.", format_number(question.setup.scale.into()))}</p>
            {question.prices.iter().cloned().map(field).collect_view()}
        </details>
    }
    .into_any()
}

/// The decision matrix: a table of each option's result in each trial. `None` while runs are pending.
fn matrix(state: State, design: &Design) -> Option<AnyView> {
    let question = state.question();
    let rows = state.with_runs(|question, runs| question.decision_matrix(design, runs))?;
    let cell = |it: MatrixCell| {
        let marks = [(it.is_recommended, "Recommended"), (it.is_chosen, "Your choice")]
            .into_iter()
            .filter(|mark| mark.0)
            .map(|mark| mark.1);
        let marks = marks.collect::<Vec<_>>().join(" · ");
        view! { <td class=if it.is_met { "tone-ok" } else { "tone-bad" } class:is-recommended=it.is_recommended><b>{marks}</b> {if it.is_met { "✓ " } else { "✕ " }} {it.result}</td> }
    };
    let rows = rows
        .into_iter()
        .map(|row| view! { <tr><th scope="row">{row.name}</th> {row.cells.into_iter().map(cell).collect_view()}</tr> });
    let columns = question.choices[0]
        .options
        .iter()
        .map(|it| view! { <th scope="col">{it.label.clone()} <small>{it.phrase.clone()}</small></th> });
    Some(view! { <table class="matrix"><thead><tr><td></td> {columns.collect_view()}</tr></thead> <tbody>{rows.collect_view()}</tbody></table> }.into_any())
}
