//! Renders the guide that leads from a requirement to a design choice. Its text is in `interview::flow`.

use leptos::prelude::*;
use netsplit_interview::NEEDS;

use super::use_interview;

/// A guide from typical business needs to design choices, each with a button that plays a run to demonstrate it.
#[component]
pub(super) fn DecisionGuide() -> impl IntoView {
    let interview = use_interview();
    let needs = NEEDS.iter().map(|it| {
        let see = move |_| {
            if let Some((at, id)) = interview.questions.with_value(|all| it.run(all.iter().map(|it| &**it))) {
                interview.open(Some(at));
                interview.play_design(id);
            }
        };
        view! {
            <details class="card flow">
                <summary>{it.need}</summary>
                <p><b>"Risk: "</b> {it.risk}</p>
                <p><b>"Choice: "</b> {it.choice} " " {it.stores}</p>
                <p>{it.tell}</p>
                <button type="button" class="link" on:click=see>"See it run"</button>
            </details>
        }
    });
    view! {
        <h2>"What does it need?"</h2>
        {needs.collect_view()}
    }
}
