//! The Histories page: checks a history that the user drops, pastes or types, and shows why it fails.

mod address;
mod checks;
mod connection;
mod exercise;
mod gestures;
mod options;
mod panel;
mod remarks;
mod share;
mod sheet;
mod source;
mod start;

use leptos::context::Provider;
use leptos::prelude::*;

use self::checks::{Checks, Stage};
pub(crate) use self::connection::serve;
use self::sheet::Sheet;
use crate::ui::kit::header::{Header, ResetRun, ShareRun};
use crate::ui::kit::url_parameters::Query;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Dialog {
    Options,
    Share,
}

/// The state of the whole page.
#[derive(Clone, Copy)]
struct Page {
    checks: Checks,
    /// The exercise in the editor.
    draft: RwSignal<String>,
    dialog: RwSignal<Option<Dialog>>,
    /// Whether it is embedded in another page or a slide.
    is_scene: bool,
}

pub(super) fn page(query: Query) -> AnyView {
    document().set_title("Histories – Netsplit");
    let draft = RwSignal::new(exercise::FIRST.to_owned());
    let page = Page { checks: Checks::new(), draft, dialog: RwSignal::new(None), is_scene: query.is_scene };
    address::follow(page, &query.fragment);
    source::listen(page);
    let is_open = Memo::new(move |_| page.checks.stage.get() == Stage::Open);
    let content = move || match is_open.get() {
        true => untrack(|| verdicts(page)),
        false => untrack(|| view! { {header(page)} {start::page(page)} }.into_any()),
    };
    let options = move || (page.dialog.get() == Some(Dialog::Options)).then(|| untrack(|| options::dialog(page)));
    view! { {content} {options} }.into_any()
}

fn header(page: Page) -> impl IntoView {
    (!page.is_scene).then(|| view! { <Header /> })
}

/// The page of an open history.
fn verdicts(page: Page) -> AnyView {
    let open_another = ResetRun("Open another", Callback::new(move |()| address::close(page)));
    let open_share = ShareRun(Callback::new(move |()| {
        page.dialog.set(Some(Dialog::Share));
        true
    }));
    window().scroll_to_with_x_and_y(0.0, 0.0);
    let sheet = Sheet::new(page.checks);
    let share = move || (page.dialog.get() == Some(Dialog::Share)).then(|| untrack(|| share::dialog(page, sheet)));
    view! {
        <div class="history-page" class:is-scene=page.is_scene>
            <Provider value=open_another><Provider value=open_share>{header(page)}</Provider></Provider>
            <main class="history-frame">{sheet.head(page.is_scene)} {sheet.view()} {panel::panel(page, sheet)}</main>
            {share}
        </div>
    }
    .into_any()
}
