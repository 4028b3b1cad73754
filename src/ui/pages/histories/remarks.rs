//! Notes and errors, with a button for each option that they advise.

use leptos::prelude::*;
use netsplit_histories::finding::capitalise;
use netsplit_histories::{Adjustment, PagePart, Remark};

use super::{Page, source};

pub(super) fn remark(page: Page, remark: &Remark) -> AnyView {
    let parts = remark.on_page().filter(|part| *part != PagePart::Words(""));
    let part = |(at, part): (usize, PagePart)| match part {
        PagePart::Words(words) => with_code(&if at == 0 { capitalise(words) } else { words.to_owned() }),
        PagePart::Button(adjustment) => {
            let (label, adjustment) = (adjustment.label(), adjustment.clone());
            view! { <button type="button" class="go quiet" on:click=move |_| adjust(page, &adjustment)>{label}</button> }.into_any()
        }
    };
    let is_finished = matches!(remark.on_page().last(), Some(PagePart::Words(words)) if words.ends_with(['.', '?']));
    view! { {parts.enumerate().map(part).collect_view()} {(!is_finished).then_some(".")} }.into_any()
}

/// Sets what stands between backticks as code.
pub(super) fn with_code(text: &str) -> AnyView {
    let piece = |(at, piece): (usize, &str)| match (at % 2, piece.to_owned()) {
        (0, piece) => piece.into_any(),
        (_, piece) => view! { <code>{piece}</code> }.into_any(),
    };
    text.split('`').enumerate().map(piece).collect_view().into_any()
}

/// An exercise gets an initial value as a line of its text, so that its link has it too.
fn adjust(page: Page, adjustment: &Adjustment) {
    let exercise = page.checks.source.read_value().exercise.clone();
    let keys = page.checks.timeline.read_untracked().as_ref().map(|it| it.keys.clone()).unwrap_or_default();
    let lines = match adjustment {
        Adjustment::Initial(value) => keys.iter().map(|key| format!("{key} = {value}\n")).collect(),
        Adjustment::Data(entry) => entry.replacen('=', " = ", 1) + "\n",
        _ => String::new(),
    };
    match exercise.filter(|_| !lines.is_empty()) {
        Some(text) => source::open_exercise(page, lines + &text),
        None => page.checks.reopen(|options| adjustment.apply(options)),
    }
}
