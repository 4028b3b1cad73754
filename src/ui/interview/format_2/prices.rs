//! The cost in dollars of each bad outcome, such as a rejection, a long wait, a stale read or a double sale. The
//! candidate can edit each price.

use leptos::prelude::*;
use netsplit_interview::{BusinessMetric, Price, format_number, number_in};

use super::use_interview;

/// Formats cents as dollars, such as "$0.50" or "$1,200". From $100 up, it rounds to whole dollars.
pub(super) fn dollars(cents: u64) -> String {
    match cents {
        1..10_000 if !cents.is_multiple_of(100) => format!("${}.{:02}", cents / 100, cents % 100),
        _ => format!("${}", format_number(cents as f64 / 100.0)),
    }
}

/// A price as its input field shows it.
fn price_text(cents: u64) -> String {
    format!("{}.{:02}", cents / 100, cents % 100).trim_end_matches(".00").to_owned()
}

/// The price in an input field, in cents.
fn cents_in(typed: &str) -> Option<u64> {
    number_in(typed).filter(|_| !typed.contains('-')).map(|dollars| (dollars * 100.0 + 0.5) as u64)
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
            let text = RwSignal::new(price_text(cents.get_untracked()));
            // Another tab may change the price. What is being typed here stays as it is.
            Effect::new(move |_| {
                let cents = cents.get();
                if cents_in(&text.read_untracked()) != Some(cents) {
                    text.set(price_text(cents));
                }
            });
            let set = move |event| {
                text.set(event_target_value(&event));
                if let Some(cents) = cents_in(&text.get_untracked()) {
                    interview.update_attempt(|attempt| _ = attempt.prices.insert((task, of), cents));
                }
            };
            let is_number = move || cents_in(&text.read()).is_some();
            let source = move || match (is_number(), interview.attempt.read().prices.contains_key(&(task, of))) {
                (false, _) => "A price is a number, from 0 up. The last one still counts.".to_owned(),
                (true, true) => "Your own figure.".to_owned(),
                (true, false) => source.clone().unwrap_or_else(|| "An assumption.".to_owned()),
            };
            view! {
                <label class="price">
                    <span>{outcome_label(of)} ", in $" <small class="quiet">{source}</small></span>
                    <input type="text" inputmode="decimal" prop:value=text on:input=set />
                </label>
            }
        };
        let rows = it.prices.iter().cloned().map(row).collect_view();
        (!it.prices.is_empty()).then(|| view! { <div class="prices"><h2>"What each failure costs"</h2> {rows}</div> })
    }
}
