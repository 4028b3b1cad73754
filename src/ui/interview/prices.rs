//! What a refusal, a long wait, an old answer and a double sale cost. A candidate can change each price.

use leptos::prelude::*;
use netsplit_interview::{Count, Price, grouped, number_in};

use super::use_talk;

pub(super) fn dollars(cents: u64) -> String {
    match cents {
        1..10_000 if !cents.is_multiple_of(100) => format!("${}.{:02}", cents / 100, cents % 100),
        _ => format!("${}", grouped(cents as f64 / 100.0)),
    }
}

fn name_of(count: Count) -> &'static str {
    match count {
        Count::Done => "A success",
        Count::Twice => "Something given twice",
        Count::Away => "Somebody who is told no",
        Count::Unclear => "An error, or no answer",
        Count::Slow => "A wait that is too long",
        Count::Stale => "An old answer",
        Count::Lost => "A lost change",
        Count::Stuck => "Something stuck",
    }
}

#[component]
pub(super) fn Prices() -> impl IntoView {
    let talk = use_talk();
    let task = Memo::new(move |_| talk.designed().map(|id| id.task));
    move || {
        let (task, question) = (task.get()?, talk.question());
        let it = &question.tasks[task];
        let row = |Price { of, source, .. }: Price| {
            let cents = talk.attempt.read_untracked().price(&question, task, of);
            let is_number = RwSignal::new(true);
            let set = move |event| {
                let typed = event_target_value(&event);
                let price = number_in(&typed).filter(|_| !typed.contains('-'));
                is_number.set(price.is_some());
                if let Some(price) = price {
                    talk.change(|attempt| _ = attempt.prices.insert((task, of), (price * 100.0 + 0.5) as u64));
                }
            };
            let source = move || match (is_number.get(), talk.attempt.read().prices.contains_key(&(task, of))) {
                (false, _) => "A price is a number, from 0 up. The last one still counts.".to_owned(),
                (true, true) => "Your own figure.".to_owned(),
                (true, false) => source.clone().unwrap_or_else(|| "An assumption.".to_owned()),
            };
            let typed = format!("{}.{:02}", cents / 100, cents % 100).trim_end_matches(".00").to_owned();
            view! {
                <label class="price">
                    <span>{name_of(of)} ", in $" <small class="quiet">{source}</small></span>
                    <input type="text" inputmode="decimal" prop:value=typed on:input=set />
                </label>
            }
        };
        let rows = it.prices.iter().cloned().map(row).collect_view();
        (!it.prices.is_empty()).then(|| view! { <div class="prices"><h2>"What each harm costs"</h2> {rows}</div> })
    }
}
