//! The parts of the main page that its first screen doesn't need. Their code is in the second WebAssembly module, which
//! `pages` loads when the first of them is opened, unless the address has already asked for it.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Lesson;
use netsplit_session::session::homework::{HomeworkFile, TaskOutcome};

use crate::ui::playground::page_layout::SharedRun;
use crate::ui::playground::run_state::Dialog;

/// A side panel, tab or dialog whose code is in the second module.
pub(crate) enum LazyView {
    /// The panel of an ordinary lesson: the lesson, the step to begin with, and the run of a link, if there is one.
    Lesson(Arc<Lesson>, usize, SharedRun),
    /// The panel of an interview question in format 1 or 2.
    Interview,
    /// The dialog for handing in homework: its file, and each task's title and outcome.
    HandIn(Box<HomeworkFile>, Vec<(String, TaskOutcome)>),
    LogTab,
    SettingsTab,
    Dialog(Dialog),
}

/// Whether the second module is there.
#[derive(Clone, Copy)]
pub(crate) enum ModuleState {
    /// It hasn't been asked for.
    Absent,
    Loading,
    Failed,
    /// It is, and this function renders its views.
    Loaded(fn(LazyView) -> AnyView),
}

/// Context: the second module's state, and the function that loads it and reports to that signal.
#[derive(Clone, Copy)]
pub(crate) struct LazyModule {
    pub(crate) state: RwSignal<ModuleState>,
    pub(crate) load: fn(RwSignal<ModuleState>),
}

impl LazyView {
    /// Renders this view, as soon as its code is there. After a failure, opening it again tries again.
    pub(crate) fn view(self) -> AnyView {
        let LazyModule { state, load } = expect_context();
        match state.get_untracked() {
            ModuleState::Loaded(render) => return render(self),
            ModuleState::Loading => {}
            ModuleState::Absent | ModuleState::Failed => {
                state.set(ModuleState::Loading);
                load(state);
            }
        }
        let waiting = StoredValue::new_local(Some(self));
        let content = move || {
            let (role, text) = match state.get() {
                ModuleState::Loaded(render) => {
                    let view = waiting.write_value().take();
                    return untrack(|| view.map(render));
                }
                ModuleState::Failed => ("alert", "This couldn’t be loaded. Check the connection, then open it again."),
                ModuleState::Absent | ModuleState::Loading => ("status", "Loading…"),
            };
            Some(view! { <p class="loading" role=role>{text}</p> }.into_any())
        };
        content.into_any()
    }
}
