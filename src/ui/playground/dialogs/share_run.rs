//! Sharing the page's own run, in free play or in a lesson: its link at the current time, and the run as a file.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::session::link;
use netsplit_view::playback::encode_positions;

use super::file::RunFile;
use super::share::dialog;
use super::share::source::{Preparing, Shared, Steps, Talk};
use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::page_layout::load::POSITIONS_PARAMETER;
use crate::ui::playground::present::proposed_talk;
use crate::ui::playground::run_state::RunState;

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

pub(super) fn run_dialog(run_state: RunState) -> AnyView {
    dialog(Arc::new(run_state), Callback::new(move |()| run_state.dialog.set(None)))
}

impl Shared for RunState {
    fn title(&self) -> String {
        // In a lesson, the window is named after it.
        let window = document().title().strip_suffix(" – Netsplit").map(str::to_owned);
        window.filter(|_| self.steps() == Steps::Lesson).unwrap_or_else(|| self.title_and_summary().0)
    }

    fn link(&self) -> Result<String, String> {
        match self.other_run() {
            // A lesson under load can't open a step with another run.
            Some(_) => Ok(page_url() + &self.guided.lesson_query.get_untracked()),
            None => share_url(*self),
        }
    }

    fn link_summary(&self) -> String {
        let place = self.guided.lesson_query.get_untracked();
        let summary = match place.chars().next() {
            None => "Opens the run at this moment",
            Some('#') => "Opens the whole walkthrough",
            Some(_) => "Opens the lesson at this step",
        };
        summary.to_owned()
    }

    fn link_options(&self, _: RwSignal<String>) -> AnyView {
        link_view(*self)
    }

    /// The untouched home page is embedded with its story, not as a shared run.
    fn live_address(&self) -> Result<String, String> {
        let is_fresh = self.is_untouched_home() && self.node_positions.read_untracked().is_empty();
        if is_fresh { Ok(page_url()) } else { self.link() }
    }

    fn steps(&self) -> Steps {
        let query = Query::read();
        match self.guided.lesson_query.read_untracked().is_empty() {
            _ if query.is_homework || self.moves().is_some_and(|moves| moves.link().is_some()) => Steps::None,
            false => Steps::Lesson,
            true if query.is_free_play() => {
                Steps::Proposed { replays: self.with_playback(|it| it.session().applied() > 0) == Some(true) }
            }
            true => Steps::None,
        }
    }

    fn talk(&self) -> Preparing {
        let (run_state, place) = (*self, self.guided.lesson_query.get_untracked());
        Box::pin(async move {
            let whole = if place.starts_with('#') { &place } else { place.split('&').next().unwrap_or_default() };
            match whole.is_empty() {
                true => proposed_talk(run_state).ok_or_else(|| "there is no run yet".to_owned()),
                false => Ok(Talk { address: page_url() + whole, lesson_file: None }),
            }
        })
    }
}

/// A link to this run, which is copied at once, and buttons to copy it again or use a file.
fn link_view(run_state: RunState) -> AnyView {
    let made = run_state.link();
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
        _ if run_state.other_run().is_some() => "Anyone who opens this link lands on this step of the lesson.",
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
    .into_any()
}
