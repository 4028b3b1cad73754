//! Passes a verdict on: as text, a report or a figure, and for an exercise also as a link or on a slide.

use leptos::prelude::*;
use netsplit_histories::document::Document;

use super::Page;
use super::sheet::Sheet;
use crate::ui::kit::copy_field::{CopyField, copy};
use crate::ui::kit::modal::modal;
use crate::ui::kit::url_parameters::{HISTORIES_PAGE, exercise_fragment};
use crate::ui::playground::dialogs::file::save_text;
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::dialogs::share::embed::EmbedTarget;

/// The verdict in view as a document, in one of its forms.
fn written(sheet: Sheet, write: fn(&Document) -> String) -> Option<String> {
    let (finding, framing) = (sheet.finding.get_untracked()?, sheet.framing.get_untracked());
    Some(write(&Document::new(&sheet.timeline.read_value(), &finding, Some(&framing), &sheet.edits.read_untracked())))
}

pub(super) fn copy_text(sheet: Sheet, status: RwSignal<String>) {
    if let Some(text) = written(sheet, |it| it.text()) {
        copy(text, status, "Copied.".to_owned(), "Copying isn’t allowed here. Save a report instead.".to_owned());
    }
}

pub(super) fn save_report(sheet: Sheet, status: RwSignal<String>) {
    written(sheet, |it| it.html()).inspect(|html| status.set(save_text(html, "text/html", "netsplit-report.html")));
}

pub(super) fn dialog(page: Page, sheet: Sheet) -> AnyView {
    let status = RwSignal::new(String::new());
    let save_figure = move |_| {
        written(sheet, |it| it.svg())
            .inspect(|svg| status.set(save_text(svg, "image/svg+xml", "netsplit-history.svg")));
    };
    let ways = match page.checks.source.read_value().exercise.as_deref() {
        Some(text) => links(text, !sheet.edits.read_untracked().is_empty()),
        None => view! { <p>"Your file stays on this computer, so no link can lead to it. Pass on a report or a figure instead."</p> }.into_any(),
    };
    let body = view! {
        {ways}
        <h3>"As a file"</h3>
        <p class="history-buttons">
            <button type="button" class="go quiet" id="save-figure" on:click=save_figure>"Save a figure (SVG)"</button>
            <button type="button" class="go quiet" on:click=move |_| save_report(sheet, status)>"Save a report (HTML)"</button>
        </p>
        <p role="status">{status}</p>
    };
    modal("Share this history", body.into_any(), Callback::new(move |()| page.dialog.set(None))).into_any()
}

fn links(exercise: &str, is_edited: bool) -> AnyView {
    let (link, target) =
        (format!("{}{HISTORIES_PAGE}{}", page_url(), exercise_fragment(exercise)), RwSignal::new(EmbedTarget::Reveal));
    let address = link.clone();
    let code = move || {
        let code = target.get().snippet(&target.get().address(&address).ok()?, "A history");
        Some(view! { <CopyField label="Code" text=code id="embed-code" /> <p>{target.get().instructions()}</p> })
    };
    view! {
        {is_edited.then(|| view! { <p>"The link has the exercise as you typed it, without the ends that you have moved."</p> })}
        <CopyField label="Link" text=link id="share-link" />
        <h3>"On a slide or a page"</h3>
        {EmbedTarget::chooser(target)} {code}
    }
    .into_any()
}
