//! The cost in dollars of each bad outcome, such as a rejection, a long wait, a stale read or a double sale. The
//! candidate can edit each price.

use leptos::prelude::*;
use netsplit_interview::{BusinessMetric, Price, format_number};

use super::use_interview;
use crate::ui::pages::interview::prices::price_field;

/// Formats cents as dollars, such as "$0.50" or "$1,200". From $100 up, it rounds to whole dollars.
pub(super) fn dollars(cents: u64) -> String {
    match cents {
        1..10_000 if !cents.is_multiple_of(100) => format!("${}.{:02}", cents / 100, cents % 100),
        _ => format!("${}", format_number(cents as f64 / 100.0)),
    }
}

/// The label for one occurrence of an outcome, shown beside its price field.
fn outcome_label(count: BusinessMetric) -> &'static str {
    match count {
        BusinessMetric::Done => "A success",
        BusinessMetric::Twice => "Something given twice",
        BusinessMetric::Away => "A user who is turned down",
        BusinessMetric::Unclear => "An error or a timeout",
        BusinessMetric::Slow => "A wait that is too long",
        BusinessMetric::Stale => "A stale read",
        BusinessMetric::Lost => "A lost change",
        BusinessMetric::Stuck => "Something stuck",
    }
}

/// Input fields for what each bad outcome, such as a double sale, costs in the open operation or follow-up.
#[component]
pub(super) fn Prices() -> impl IntoView {
    let interview = use_interview();
    let task = Memo::new(move |_| interview.designed_run().map(|id| id.task));
    move || {
        let (task, question) = (task.get()?, interview.question());
        let it = &question.tasks[task];
        let row = |Price { of, source, .. }: Price| {
            let cents = Memo::new(move |_| interview.attempt.read().price(&interview.question(), task, of));
            let source = Signal::derive(move || match interview.attempt.read().prices.contains_key(&(task, of)) {
                true => "Your own figure.".to_owned(),
                false => source.clone().unwrap_or_else(|| "An assumption.".to_owned()),
            });
            let set = move |cents| interview.update_attempt(|attempt| _ = attempt.prices.insert((task, of), cents));
            price_field(outcome_label(of).to_owned(), source, cents, set)
        };
        let rows = it.prices.iter().cloned().map(row).collect_view();
        (!it.prices.is_empty()).then(|| view! { <div class="prices"><h2>"What each failure costs"</h2> {rows}</div> })
    }
}
