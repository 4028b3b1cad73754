//! The open question's texts, and what the candidate has asked, estimated, written and graded in it.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_interview::{Attempt, Interview};

use super::storage;
use crate::ui::kit::storage::{StoredText, warning};

/// A context. It holds only handles, so it is `Copy`.
#[derive(Clone, Copy)]
pub(super) struct Progress {
    question: StoredValue<Arc<Interview>>,
    pub(super) attempt: RwSignal<Attempt>,
    /// The candidate's answer in their own words.
    pub(super) answer: StoredText,
}

/// The open question's `Progress`, from the context. Panics if there is none.
pub(super) fn use_progress() -> Progress {
    expect_context()
}

impl Progress {
    /// Loads the candidate's saved attempt and written answer for a question.
    pub(super) fn new(question: Arc<Interview>) -> Self {
        let (attempt, answer) = (RwSignal::new(storage::load_attempt(&question)), storage::answer(&question.id));
        Self { question: StoredValue::new(question), attempt, answer }
    }

    pub(super) fn question(self) -> Arc<Interview> {
        self.question.get_value()
    }

    /// The stored attempt, which may include another tab's work, at the part and task that are open in this tab.
    fn stored(self) -> Attempt {
        let (part, task) = self.attempt.with_untracked(|attempt| (attempt.part, attempt.task));
        Attempt { part, task, ..storage::load_attempt(&self.question()) }
    }

    /// Reloads the attempt from local storage.
    pub(super) fn reload(self) {
        self.attempt.set(self.stored());
    }

    /// Changes the attempt and saves it for the next visit.
    pub(super) fn update(self, change: impl FnOnce(&mut Attempt)) {
        let mut attempt = self.stored();
        change(&mut attempt);
        storage::save_attempt(&self.question(), &attempt);
        self.attempt.set(attempt);
    }
}

/// A field for the candidate's own words. It is a plain text area, so that system dictation works.
pub(super) fn text_field(id: &'static str, text: StoredText, placeholder: &'static str) -> impl IntoView {
    view! { <textarea id=id placeholder=placeholder prop:value=move || text.get() on:input=move |event| text.set(event_target_value(&event))></textarea> }
}

/// One warning for some fields, while any of them can't be saved.
pub(super) fn not_saved(texts: Vec<StoredText>) -> impl IntoView {
    view! { <p class="not-saved" role="status">{move || texts.iter().find_map(|it| it.warning()).or_else(|| warning().map(str::to_owned))}</p> }
}
