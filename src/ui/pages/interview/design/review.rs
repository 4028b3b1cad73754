//! The review: what the runs prove about the design, apart from what the candidate grades by themselves.

use leptos::prelude::*;
use netsplit_interview::design::{HarmPrice, MatrixCell, MatrixRow, Pending, Review, ReviewRow};
use netsplit_view::text::numbers::format_number;

use super::answer;
use super::pieces::{button, text_column, verdict};
use super::state::State;
use crate::ui::pages::interview::prices::price_field;
use crate::ui::pages::interview::requirements::estimates;
use crate::ui::pages::interview::rubric::Rubric;

/// The review of the design that is shown, once all its runs are there.
pub(super) fn use_review(state: State) -> Memo<Option<Review>> {
    Memo::new(move |_| state.question().review(&state.design(), &|key| state.runner.get(key)).ok())
}

/// The main column of the review: the requirements that the design meets, and the rubric or an exercise's answer. It
/// also saves the rating of the candidate's own design.
pub(super) fn column(state: State) -> AnyView {
    let (review, question) = (use_review(state), state.question());
    Effect::new(move |_| {
        if let Some(level) = review.get().filter(|_| state.borrowed.read().is_none()).map(|it| it.level) {
            state.save(|attempt| (attempt.is_reviewed, attempt.rating) = (true, level));
        }
    });
    let headline = Signal::derive(move || {
        review.read().as_ref().map_or("Running your design through every test …".to_owned(), Review::headline)
    });
    let detail = Signal::derive(move || match review.read().as_ref().map(|it| &it.next) {
        None => String::new(),
        Some(None) => "The runs found nothing that it misses.".to_owned(),
        Some(Some((level, needs))) => {
            let goals: Vec<String> = needs.iter().map(|at| state.question().requirements[*at].goal.clone()).collect();
            let lead = if state.is_exercise() {
                "Still needed".to_owned()
            } else {
                format!("For {}, it still needs this", level.phrase())
            };
            format!("{lead}: {}", goals.join(" "))
        }
    });
    let proved = move || {
        match state.question().is_matrix() {
        true => matrix(state),
        false => Some(view! { <ul class="proved">{review.get()?.rows.into_iter().map(|row| row_view(state, row)).collect_view()}</ul> }.into_any()),
    }
    };
    let has_costs = Memo::new(move |_| {
        !state.question().prices.is_empty() && review.read().as_ref().is_some_and(|it| it.next.is_some())
    });
    let rest = match state.is_exercise() {
        true => answer::section(state),
        false => view! {
            {(!question.later_estimates.is_empty()).then(|| view! { <h2>"Estimate, now that you have a design"</h2> {estimates(question.later_estimates.clone())} })}
            <h2>"What you said" <small>"Graded by you. It doesn’t count towards the level."</small></h2>
            <Rubric />
        }
        .into_any(),
    };
    let earlier = state
        .saved
        .read_untracked()
        .earlier_choices
        .iter()
        .map(|it| view! { <li>{it.clone()}</li> })
        .collect::<Vec<_>>();
    let body = view! {
        <h2>"What the runs proved" <small>"Each is one simulation of this design, at the usual load."</small></h2>
        {proved}
        {move || has_costs.get().then(|| prices(state))}
        {(!earlier.is_empty()).then(|| view! { <details><summary>"What you chose in the earlier version of this question"</summary> <ul>{earlier}</ul></details> })}
        {rest}
    };
    text_column(headline, detail, ().into_any(), body.into_any())
}

/// One requirement in the review: its goal, verdict and estimated cost, with a button that plays its run.
fn row_view(state: State, row: ReviewRow) -> AnyView {
    let question = state.question();
    let (requirement, it) = (row.requirement, &question.requirements[row.requirement]);
    let result = verdict(row.verdict, row.result.clone());
    let also = if row.is_also_in_first_trial {
        format!(" · also happens in “{}”", question.trials[0].name)
    } else {
        String::new()
    };
    let cost = move || {
        let (question, saved) = (state.question(), state.saved.read());
        question
            .cost(&row, |harm| saved.price(&question, harm))
            .map(|cost| format!(" · about {cost} for this run at full scale"))
    };
    view! {
        <li>
            <p>{it.goal.clone()} <small>{format!("{} · {}{also}", it.level.meaning(), question.trials[it.trial].name)} {cost}</small></p>
            {result}
            {button("See the run", "link", move || state.try_out(untrack(|| state.design()), Some(requirement)))}
        </li>
    }
    .into_any()
}

/// The collapsible form in which the candidate edits the prices behind the review's cost estimates.
fn prices(state: State) -> AnyView {
    let question = state.question();
    let field = |HarmPrice { harm, label, .. }: HarmPrice| {
        let cents = Memo::new(move |_| state.saved.read().price(&state.question(), harm).unwrap_or_default());
        price_field(label, Signal::stored(String::new()), cents, move |cents| {
            state.save(|attempt| _ = attempt.prices.insert(harm, cents))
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
fn matrix(state: State) -> Option<AnyView> {
    let question = state.question();
    let rows: Result<Vec<MatrixRow>, Pending> = question.decision_matrix(&state.design(), &|key| state.runner.get(key));
    let cell = |it: MatrixCell| {
        let marks = [(it.is_recommended, "Recommended"), (it.is_chosen, "Your choice")]
            .into_iter()
            .filter(|mark| mark.0)
            .map(|mark| mark.1);
        let marks = marks.collect::<Vec<_>>().join(" · ");
        view! { <td class=if it.is_met { "tone-ok" } else { "tone-bad" } class:is-recommended=it.is_recommended><b>{marks}</b> {if it.is_met { "✓ " } else { "✕ " }} {it.result}</td> }
    };
    let rows = rows
        .ok()?
        .into_iter()
        .map(|row| view! { <tr><th scope="row">{row.name}</th> {row.cells.into_iter().map(cell).collect_view()}</tr> });
    let columns = question.choices[0]
        .options
        .iter()
        .map(|it| view! { <th scope="col">{it.label.clone()} <small>{it.phrase.clone()}</small></th> });
    Some(view! { <table class="matrix"><thead><tr><td></td> {columns.collect_view()}</tr></thead> <tbody>{rows.collect_view()}</tbody></table> }.into_any())
}
