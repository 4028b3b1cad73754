//! The side panel: each model's verdict, and the steps of the chosen one.

use leptos::prelude::*;
use netsplit_histories::document;
use netsplit_histories::finding::{Standing, Step};
use netsplit_histories::study::MAIN_MODELS;

use super::checks::{Checks, Progress, Slot};
use super::remarks::remark;
use super::sheet::Sheet;
use super::{Dialog, Page, address, share};
use crate::ui::kit::icon::Icon;

pub(super) fn panel(page: Page, sheet: Sheet) -> AnyView {
    let (checks, timeline) = (page.checks, sheet.timeline.get_value());
    let button = match checks.source.read_value().exercise {
        Some(_) => view! { <button type="button" class="go quiet" id="edit-exercise" on:click=move |_| address::close(page)>"Edit"</button> }.into_any(),
        None => view! { <button type="button" class="go quiet" id="history-options" on:click=move |_| page.dialog.set(Some(Dialog::Options))>"Options"</button> }.into_any(),
    };
    let (status, edited) =
        (RwSignal::new(String::new()), move || (!sheet.edits.read().is_empty()).then_some(", edited"));
    let has_no_finding = move || sheet.finding.read().is_none();
    view! {
        <aside class="history-panel" aria-label="Verdicts">
            <header><p><b>{timeline.name.clone()}{edited}</b><small>{timeline.size()}</small></p>{button}</header>
            <div class="history-scroll" tabindex="0" role="group" aria-label="Models and explanation">
                {models(checks)}
                <section class="history-why">{explanation(page, sheet)}</section>
            </div>
            <p role="status">{status}</p>
            <footer>
                <button type="button" class="go quiet" id="copy-verdict" disabled=has_no_finding on:click=move |_| share::copy_text(sheet, status)>"Copy as text"</button>
                <button type="button" class="go quiet" id="save-report" disabled=has_no_finding on:click=move |_| share::save_report(sheet, status)>"Save report"</button>
                <button type="button" class="go quiet history-another" on:click=move |_| address::close(page)>"Open another"</button>
            </footer>
        </aside>
    }
    .into_any()
}

/// The class, the icon and the word for a model's verdict.
fn standing(slot: &Slot) -> (&'static str, Option<&'static str>, &'static str) {
    match (&slot.outcome, slot.progress) {
        (Some(Ok(finding)), _) => match finding.standing {
            Standing::Satisfied => ("tone-ok", Some("check"), finding.standing.label()),
            Standing::Violated => ("tone-bad", Some("cross"), finding.standing.label()),
            other => ("", None, other.label()),
        },
        (Some(Err(_)), _) => ("", None, "Not checked"),
        (None, Progress::Cancelled) => ("", None, "Cancelled"),
        (None, _) => ("", None, "Checking …"),
    }
}

fn models(checks: Checks) -> AnyView {
    let row = move |(index, slot): (usize, &Slot)| {
        let state = Memo::new(move |_| checks.slots.read().get(index).map(standing).unwrap_or_default());
        view! {
            <button type="button" title=format!("{}.", slot.model.meaning()) aria-pressed=move || (checks.chosen.get() == index).to_string()
                hidden={move || index >= MAIN_MODELS && !checks.shows_all.get()} on:click=move |_| checks.choose(index)>
                {slot.model.title()}
                <span class=move || state.get().0>{move || state.get().1.map(|name| view! { <Icon name /> })}{move || state.get().2}</span>
            </button>
        }
    };
    let has_more = move || checks.slots.read().len() > MAIN_MODELS && !checks.shows_all.get();
    let is_busy = move || checks.listed().iter().any(|it| it.progress == Progress::Waiting && it.outcome.is_none());
    view! {
        <div class="history-models">
            {checks.slots.read_untracked().iter().enumerate().map(row).collect_view()}
            <p>
                <button type="button" class="history-more" hidden=move || !has_more() on:click=move |_| checks.show_all()>"More models" <Icon name="down" /></button>
                <button type="button" class="history-link" id="cancel-check" hidden=move || !is_busy() on:click=move |_| checks.cancel()>"Cancel"</button>
            </p>
        </div>
    }
    .into_any()
}

fn explanation(page: Page, sheet: Sheet) -> impl IntoView {
    let checks = page.checks;
    // The steps of a valid order follow the view, so they are kept apart from the rest.
    let told = Memo::new(move |_| {
        let (finding, timeline, picture) = (sheet.finding.get()?, &sheet.timeline.read_value(), sheet.picture.read());
        let steps = document::steps(timeline, &finding, &picture.numbered);
        Some((steps, document::closing(timeline, &finding, &picture.bars, &picture.numbered), finding.order.is_some()))
    });
    let steps = move || {
        let (steps, closing, is_order) = told.get()?;
        let step = |(number, Step { text, lines, .. }): (usize, Step)| {
            view! { <li><i class="history-number" class:round=is_order>{number}</i><p>{text}<small>{lines}</small></p></li> }
        };
        Some(view! { <ol>{(1..).zip(steps).map(step).collect_view()}</ol> <p class="history-closing">{closing}</p> })
    };
    let refusal = Memo::new(move |_| checks.slots.read().get(checks.chosen.get())?.outcome.clone()?.err());
    let more = move || {
        let finding = sheet.finding.get();
        let notes = finding.iter().flat_map(|it| it.notes.clone()).chain(refusal.get());
        let longer = view! { <button type="button" class="go" id="search-longer" on:click=move |_| checks.search_longer()>"Search ten times longer"</button> };
        view! {
            {finding.as_ref().filter(|it| it.standing == Standing::OutOfSteps).and(Some(longer))}
            {notes.map(|note| view! { <p class="history-note">{remark(page, &note)}</p> }).collect_view()}
        }
    };
    view! { {move || sheet.finding.get().map(|it| view! { <h2>{it.heading.clone()}</h2> })} {steps} {more} }
}
