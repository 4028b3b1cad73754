//! Renders the guide that leads from a requirement to a design choice. Its text is in `interview::flow`.

use leptos::prelude::*;
use netsplit_interview::{AnyQuestion, BusinessNeed, NEEDS};

use super::LIST_ADDRESS;

/// A guide from typical business needs to design choices, each with a link to a model design that makes this choice.
pub(super) fn decision_guide(all: &[AnyQuestion]) -> AnyView {
    let need = |it: &BusinessNeed| {
        let question = all.iter().filter_map(|it| it.design.as_ref()).find(|question| question.id == it.question);
        let address = question
            .map(|it| format!("{LIST_ADDRESS}&question={}&part=design&design={}", it.id, it.encode(&it.model())));
        view! {
            <details class="card">
                <summary>{it.need}</summary>
                <p><b>"Risk: "</b> {it.risk}</p>
                <p><b>"Choice: "</b> {it.choice} " " {it.stores}</p>
                <p>{it.tell}</p>
                {address.map(|address| view! { <p><a href=address>"See a model design run"</a></p> })}
            </details>
        }
    };
    view! {
        <section class="needs">
            <h2>"What does it need?" <small>"From a business need to a design"</small></h2>
            {NEEDS.iter().map(need).collect_view()}
        </section>
    }
    .into_any()
}
