//! The interview page: the list of questions, or one of them. `design` has the page of a question in which the candidate
//! builds a design, and `format_2` the panel of one that was written for an earlier release. The other modules serve both.

mod design;
mod flow;
mod format_2;
mod list;
mod prices;
mod progress;
mod requirements;
mod rubric;
mod storage;
mod summary;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_interview::design::DESIGN_FORMAT;
use netsplit_interview::{AnyQuestion, INTERVIEW_FORMAT, QuestionList};

use crate::ui::kit::fetch;
use crate::ui::kit::panic_screen::remove_boot_message;
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::page_layout::PageLayout;
pub(crate) use format_2::InterviewPanel;
use progress::Progress;

const LIST_ADDRESS: &str = "?page=interview";

/// Fetches all interview questions. Fails if they can't be loaded or their format isn't supported.
pub(crate) async fn fetch() -> Result<Vec<AnyQuestion>, String> {
    let cannot = |why: &dyn std::fmt::Display| format!("The interview questions could not be loaded: {why}");
    let bytes = fetch::bytes("interviews/index.bin").await.map_err(|error| cannot(&error))?;
    let all = QuestionList::unpack(&bytes).map_err(|error| cannot(&error))?;
    if !(INTERVIEW_FORMAT..=DESIGN_FORMAT).contains(&all.format) {
        return Err("These interview questions are for another version of the page".to_owned());
    }
    Ok(all.into_questions())
}

/// The question that the address names, or else the list.
#[component]
pub(crate) fn InterviewPage(query: Query) -> impl IntoView {
    let fetched = RwSignal::new(None);
    spawn_local(async move { fetched.set(Some(fetch().await)) });
    move || {
        let all = fetched.get()?;
        let named = all.iter().flatten().find(|it| Some(&it.text.id) == query.question.as_ref()).cloned();
        let Some(AnyQuestion { text, design }) = named else {
            remove_boot_message();
            return Some(list::page(all, query.question.clone()));
        };
        document().set_title(&format!("{} – Netsplit", text.title));
        Some(match design {
            Some(design) => {
                remove_boot_message();
                design::page(Arc::new(text), Arc::new(design))
            }
            None => {
                storage::clear_attempt_if_due(&text);
                provide_context(Progress::new(Arc::new(text)));
                view! { <PageLayout query=query.clone() /> }.into_any()
            }
        })
    }
}
