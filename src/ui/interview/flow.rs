//! The decision flow on the page. What it says is in `interview::flow`.

use leptos::prelude::*;
use netsplit_interview::NEEDS;

use super::use_talk;

#[component]
pub(super) fn Flow() -> impl IntoView {
    let talk = use_talk();
    let needs = NEEDS.iter().map(|it| {
        let see = move |_| {
            if let Some((at, id)) = talk.questions.with_value(|all| it.run(all.iter().map(|it| &**it))) {
                talk.open(Some(at));
                talk.play_design(id);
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
