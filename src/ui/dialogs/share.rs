//! The share dialog: a link to this run at the current time, and the run as a file, for one that is too long for a link.

use leptos::prelude::*;
use netsplit_session::session::link;

use super::embed_snippet::Embed;
use super::file::RunFile;
use super::to_copy::ToCopy;
use crate::ui::lab::{Lab, use_lab};

/// The address of the page with this run as it is now; in a lesson, that of the step.
///
/// # Errors
/// When there is no run, or it is too long for a link.
pub(crate) fn share_address(lab: Lab) -> Result<String, String> {
    let record = lab.record().ok_or("There is no run yet")?;
    let place = lab.guided.address.get_untracked();
    let fragment = match link::encode(&record) {
        Ok(fragment) => format!("#{fragment}"),
        Err(_) if !place.is_empty() => String::new(),
        Err(error) => return Err(error.to_string()),
    };
    Ok(format!("{}{place}{fragment}", page_address()))
}

/// The address of the page without its parameters.
pub(crate) fn page_address() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['#', '?']).next().unwrap_or_default().to_owned()
}

/// A link to this run, or the run in another page.
#[component]
pub(super) fn Share() -> impl IntoView {
    let is_embed = RwSignal::new(false);
    let tab = move |embeds: bool, words: &'static str| {
        let is_open = move || is_embed.get() == embeds;
        view! {
            <button type="button" role="tab" aria-selected=move || if is_open() { "true" } else { "false" } on:click=move |_| is_embed.set(embeds)>
                {words}
            </button>
        }
    };
    view! {
        <div class="tabs" role="tablist" aria-label="Ways to share">{tab(false, "Link")} {tab(true, "Embed")}</div>
        <div role="tabpanel">
            <Show when=move || is_embed.get() fallback=|| view! { <ShareLink /> }>
                <Embed />
            </Show>
        </div>
    }
}

/// The link, which is copied at once, and a button that copies it again.
#[component]
fn ShareLink() -> impl IntoView {
    let lab = use_lab();
    let made = share_address(lab);
    // In a lesson, the link leads to the step, with the run as it is there.
    let is_in_lesson = !lab.guided.address.read_untracked().is_empty();
    let has_run = made.as_ref().is_ok_and(|address| address.contains('#'));
    let about = match (is_in_lesson, has_run) {
        (false, _) => "Anyone who opens this link sees the same run, event for event, at this moment.",
        (true, true) => "Anyone who opens this link comes to this step of the lesson, with the run as it is now.",
        (true, false) => {
            "Anyone who opens this link comes to this step of the lesson. The run is too long for a link, so the step \
             starts from the beginning."
        }
    };
    let in_file = lab.record().map(|record| view! { <RunFile record /> });
    let link = match made {
        Ok(address) => {
            let _ = window()
                .history()
                .and_then(|history| history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&address)));
            view! {
                <p>{about}</p>
                <ToCopy label="Link" text=address id="share-link" at_once=true />
            }
            .into_any()
        }
        Err(why) => view! { <p>{why} "."</p> }.into_any(),
    };
    view! {
        {link}
        {in_file}
    }
}
