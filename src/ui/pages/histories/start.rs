//! The first screen: the ways to bring a history, and some examples.

use leptos::html::Div;
use leptos::prelude::*;

use super::checks::Stage;
use super::exercise::{self, Preview};
use super::remarks::remark;
use super::{Dialog, Page, address, source};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::icon::Icon;

/// Each has a title, a question and an exercise.
const EXAMPLES: [(&str, &str, &str); 3] = [
    (
        "Two compare-and-sets",
        "Can both of them succeed?",
        "Alice: W(x)0 @1-4\nBob:   CAS(x)0>1 @5-9\nCarol: CAS(x)0>2 @6-10",
    ),
    (
        "A write that timed out",
        "Can its value still turn up later?",
        "x = 0\nAlice: W(x)1 @1-?\nBob:   R(x)0 @2-5\nCarol: R(x)1 @6-9",
    ),
    (
        "Readers who disagree",
        "Is it sequential, or only causal?",
        "Alice: W(x)1 @1-5\nBob:   W(x)2 @2-6\nCarol: R(x)2 @7-11 R(x)1 @12-16\nDave:  R(x)1 @8-12 R(x)2 @13-17",
    ),
];

pub(super) fn page(page: Page) -> AnyView {
    let example = |(title, question, text): (&'static str, &'static str, &'static str)| {
        let room = NodeRef::<Div>::new();
        let ([width, height], preview) = (use_size(room), Preview::of(text).ok().flatten());
        let drawing = move || {
            preview.as_ref().filter(|_| width.get() > 0.0).map(|it| it.draw((width.get(), height.get()), false))
        };
        view! {
            <button type="button" on:click=move |_| source::open_exercise(page, text.to_owned())>
                <div node_ref=room aria-hidden="true" inner_html=drawing></div>
                <b>{title}</b><span>{question}</span>
            </button>
        }
    };
    let open_redis = move |_| {
        address::enter(page, Some(address::REDIS));
        source::open_redis(page);
    };
    view! {
        <main class="page history-start">
            <h1>"Check your own history, and see why it fails."</h1>
            <p class="line">"A history lists each request and its response. Netsplit draws it, and tests it for linearizability and weaker models."</p>
            <div class="history-ways">{drop_zone(page)} {exercise::editor(page)}</div>
            <h2>"Or start from an example"</h2>
            <div class="history-examples">
                {EXAMPLES.map(example)}
                <button type="button" on:click=open_redis>
                    <div class="history-recording" aria-hidden="true"><i>"Partition"</i></div>
                    <b>"Redis during a partition"</b><span>"A real recording with lost writes"</span>
                </button>
            </div>
            <p class="history-command">
                "The same picture from CI: " <code>"netsplit check history.edn --model register --report report.html"</code>
            </p>
        </main>
    }
    .into_any()
}

fn drop_zone(page: Page) -> AnyView {
    let checks = page.checks;
    let choose = move |event: web_sys::Event| {
        let input: web_sys::HtmlInputElement = event_target(&event);
        input.files().inspect(|files| source::open_files(page, files));
        // Otherwise choosing the same file again would do nothing.
        input.set_value("");
    };
    let message = move || {
        match checks.stage.get() {
        Stage::Reading(name) => view! {
            <h2>"Checking " {name} " …"</h2>
            <button type="button" class="go quiet" id="cancel-check" on:click=move |_| address::close(page)>"Cancel"</button>
        }
        .into_any(),
        Stage::Refused(why) => {
            let has_files = checks.source.with_value(|it| !it.files.is_empty() && it.exercise.is_none());
            let options = view! { <button type="button" class="go quiet" on:click=move |_| page.dialog.set(Some(Dialog::Options))>"Options"</button> };
            view! { <h2>"This can’t be checked"</h2> <p class="history-problem">{remark(page, &why)}</p> {has_files.then_some(options)} }.into_any()
        }
        Stage::Empty | Stage::Open => view! {
            <svg class="icon" viewBox="0 0 40 40" aria-hidden="true"><path d="M9 3h15l7 7v27H9zM24 3v7h7M14 18h7M17 24h9M14 30h7" /></svg>
            <h2>"Drop or paste a log"</h2>
            <p>"JSON, EDN or text, from Jepsen, Maelstrom or your own tests"</p>
        }
        .into_any(),
    }
    };
    view! {
        <section class="history-drop">
            <div role="status">{message}</div>
            <label class="go" hidden=move || matches!(*checks.stage.read(), Stage::Reading(_))>
                "Choose files" <input type="file" id="history-files" class="unseen" multiple on:change=choose />
            </label>
            <small><Icon name="lock" /> "Checked in this tab, up to " {source::limit()} ". Nothing is uploaded."</small>
        </section>
    }
    .into_any()
}
