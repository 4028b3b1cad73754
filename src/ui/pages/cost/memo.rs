//! The decision memo: a document to read, copy, print or embed.

use leptos::prelude::*;
use netsplit_cost::{Memo as DecisionMemo, Section, Table};

use super::address::Address;
use super::sheet::{head, sheet};
use super::state::{Costs, Dialog};
use crate::ui::kit::copy_field::{CopyField, copy};
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;

/// Stands for the status after a copy that the browser didn't allow.
const NOT_COPIED: &str = "Copying is not allowed here. Copy the text below by hand.";

pub(super) fn memo(costs: Costs, address: Address) -> AnyView {
    let written = Memo::new(move |_| costs.estimate.read().memo(&costs.measuring.survey.read()));
    let markdown =
        move || written.get_untracked().map(|it| it.markdown(Some(&address.shared(true)))).unwrap_or_default();
    let status = RwSignal::new(String::new());
    let copy_memo = move |_| copy(markdown(), status, "Copied the memo as Markdown.".to_owned(), NOT_COPIED.to_owned());
    let is_pending = move || written.read().is_none();
    let sections = move || {
        let DecisionMemo { costs, break_even, measurements, assumptions, limits, .. } = written.get()?;
        // The bars above stand for its table.
        let classes = Section { heading: "The classes", table: None, ..costs };
        Some(
            [(classes, ""), (break_even, ""), (measurements, ""), (assumptions, "is-assumed"), (limits, "")]
                .map(section),
        )
    };
    request_animation_frame(|| focus("close-memo"));
    view! {
        <main class="cost-memo">
            <div class="cost-memo-keys">
                <button type="button" class="go quiet" id="close-memo" on:click=move |_| address.show_memo(false)>
                    <Icon name="right" /> "Edit the figures"
                </button>
                <button type="button" class="go quiet" disabled=is_pending on:click=move |_| costs.dialog.set(Some(Dialog::Embed))>"Embed"</button>
                <button type="button" class="go quiet" disabled=is_pending on:click=move |_| drop(window().print())>"Print or save as PDF"</button>
                <button type="button" class="go" disabled=is_pending on:click=copy_memo>"Copy as Markdown"</button>
                <p role="status">{status}</p>
                {move || (*status.read() == NOT_COPIED).then(|| view! { <CopyField label="Memo" text=markdown() id="memo-text" /> })}
            </div>
            <article>{head(costs, ().into_any())} {sheet(costs, false)} {sections}</article>
        </main>
    }
    .into_any()
}

fn section((Section { heading, paragraphs, table }, class): (Section, &'static str)) -> impl IntoView {
    let paragraphs = paragraphs.into_iter().map(|text| view! { <p>{text}</p> }).collect_view();
    view! { <section class=class><h2>{heading}</h2> {table.map(table_view)} {paragraphs}</section> }
}

fn table_view(Table { head, rows }: Table) -> impl IntoView {
    let row = |cells: Vec<String>| {
        let mut cells = cells.into_iter();
        view! { <tr><th scope="row">{cells.next()}</th> {cells.map(|it| view! { <td><span>{it}</span></td> }).collect_view()}</tr> }
    };
    view! {
        <table class="cost-table">
            <thead><tr>{head.into_iter().map(|it| view! { <th scope="col">{it}</th> }).collect_view()}</tr></thead>
            <tbody>{rows.into_iter().map(row).collect_view()}</tbody>
        </table>
    }
}
