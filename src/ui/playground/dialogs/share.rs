//! The share dialog: a link to this run at the current time, and the run as a file, for one that is too long for a link.

use leptos::prelude::*;
use netsplit_session::session::link;
use netsplit_view::playback::encode_positions;

use super::embed_snippet::EmbedTab;
use super::file::RunFile;
use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::header::PresentRun;
use crate::ui::playground::page_layout::load::POSITIONS_PARAMETER;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// The URL of this run in its current state; in a lesson, the URL of the step.
///
/// # Errors
/// If there is no run, or it is too long for a link.
pub(crate) fn share_url(run_state: RunState) -> Result<String, String> {
    if let Some((query, _)) = run_state.moves().and_then(|moves| moves.link()) {
        return Ok(page_url() + &query);
    }
    let place = run_state.guided.lesson_query.get_untracked();
    // A walkthrough's link has its own run.
    if place.starts_with('#') {
        return Ok(page_url() + &place);
    }
    if let Some(run) = run_state.other_run() {
        return Ok(page_url() + &if run_state.guided.is_confined.get_untracked() { place } else { run.link() });
    }
    let record = run_state.record().ok_or("There is no run yet")?;
    let fragment = match link::encode(&record) {
        _ if run_state.guided.is_confined.get_untracked() => String::new(),
        Ok(fragment) => format!("#{fragment}"),
        Err(_) if !place.is_empty() => String::new(),
        Err(error) => return Err(error.to_string()),
    };
    let place = if place.is_empty() { positions_query(run_state) } else { place };
    Ok(format!("{}{place}{fragment}", page_url()))
}

/// The query string that carries where the user has dragged nodes; empty if none was dragged.
pub(crate) fn positions_query(run_state: RunState) -> String {
    let positions = run_state.node_positions.read_untracked();
    if positions.is_empty() {
        String::new()
    } else {
        format!("?{POSITIONS_PARAMETER}={}", encode_positions(&positions))
    }
}

/// The page's URL without its query and fragment.
pub(crate) fn page_url() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['#', '?']).next().unwrap_or_default().to_owned()
}

/// The share dialog's two tabs: a link to this run, and a snippet that embeds it.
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
        <div class="segmented" role="tablist" aria-label="Ways to share">{tab(false, "Link")} {tab(true, "Embed")}</div>
        <div role="tabpanel">
            <Show when=move || is_embed.get() fallback=|| view! { <ShareLink /> }>
                <EmbedTab />
            </Show>
        </div>
        {use_context::<PresentRun>().map(|PresentRun(present)| view! {
            <p class="to-walkthrough">
                <span>"For a talk, turn the run into steps with captions."</span>
                <button type="button" class="go quiet" on:click=move |_| present.run(())>"Present this run"</button>
            </p>
        })}
    }
}

/// The share dialog's Link tab: a link to this run, which is copied at once, and buttons to copy it again or use a
/// file.
#[component]
fn ShareLink() -> impl IntoView {
    let run_state = use_run_state();
    let made = share_url(run_state);
    // In a lesson, the link leads to the step, with the run as it is there.
    let is_in_lesson = !run_state.guided.lesson_query.read_untracked().is_empty();
    let has_run = made.as_ref().is_ok_and(|address| address.contains('#'));
    let about = match (is_in_lesson, has_run) {
        _ if let Some((_, about)) = run_state.moves().and_then(|moves| moves.link()) => about,
        _ if run_state.guided.lesson_query.read_untracked().starts_with('#') => {
            "Anyone who opens this link sees the whole walkthrough, from its first step."
        }
        (false, _) => "Anyone who opens this link sees the same run, event for event, at this moment.",
        _ if run_state.guided.is_confined.get_untracked() => {
            "This link leads to the homework. Your run can be shared once you have answered all its questions."
        }
        (true, true) => "Anyone who opens this link lands on this step of the lesson, with the run as it is now.",
        (true, false) => {
            "Anyone who opens this link lands on this step of the lesson. The run is too long for a link, so the step \
             starts from the beginning."
        }
    };
    let in_file = run_state
        .record()
        .filter(|_| !run_state.guided.is_confined.get_untracked())
        .map(|record| view! { <RunFile record /> });
    let link = match made {
        Ok(address) => {
            let _ = window()
                .history()
                .and_then(|history| history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&address)));
            view! {
                <p>{about}</p>
                <CopyField label="Link" text=address id="share-link" at_once=true />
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
