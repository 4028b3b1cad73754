//! Opens a saved run from a file that was picked or dropped on the page. The user can still return to what was open
//! before.

use leptos::prelude::*;
use netsplit_guide::walkthrough;
use netsplit_session::session::link::{self, LinkError};
use web_sys::File;

use super::load::LoadState;
use super::loaded_run::{replay_record, show_run};
use crate::ui::kit::dropped_files;
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::present;
use crate::ui::playground::run_state::RunState;

/// The size limit for a saved run, with room for an editor having re-saved it as UTF-16.
const BYTES_MAX: f64 = 3_000_000.0;

/// A Leptos context that opens a saved run from a file, in place of what the page shows.
#[derive(Clone, Copy)]
pub(crate) struct SavedRuns(pub(super) RwSignal<LoadState>);

impl SavedRuns {
    /// Opens the run or the recording in a file. Whatever the page shows stays if that fails.
    ///
    /// # Errors
    /// When the file contains no run, or one that cannot be replayed: the reason, with the file's name.
    pub(crate) async fn open_file(self, run_state: RunState, file: File) -> Result<(), String> {
        let opened = if file.name().ends_with(".jsonl") {
            dropped_files::open_as_recording(&file).await
        } else if file.size() > BYTES_MAX {
            Err("it is too large for a Netsplit run".to_owned())
        } else {
            match dropped_files::read(&file).await {
                Ok(text) if text.starts_with(r#"{"event":"recording""#) => {
                    dropped_files::open_as_recording(&file).await
                }
                Ok(text) => self.open(run_state, &text).await,
                Err(reason) => Err(reason),
            }
        };
        opened.map_err(|reason| format!("{} cannot be opened: {reason}", file.name()))
    }

    /// Decodes the run in a file's text, replays it and shows it. From a lesson or interview, navigates to the run
    /// instead.
    async fn open(self, run_state: RunState, text: &str) -> Result<(), String> {
        if let Some(it) = walkthrough::link::decode(text).map_err(|error| error.to_string())? {
            return present::open(&present::editor_url(&walkthrough::link::encode(&it)));
        }
        let record = link::decode(text).map_err(|error| match error {
            LinkError::NoRun | LinkError::NotOurs => "it does not contain a Netsplit run".to_owned(),
            LinkError::Damaged => "the run in it is damaged or truncated. Save or copy all of it again".to_owned(),
            error => error.to_string(),
        })?;
        if matches!(self.0.get_untracked(), LoadState::Lesson(..) | LoadState::Interview) {
            // Lessons have runs of their own. The browser's Back key returns to the step.
            let address = format!("{}#{}", page_url(), link::encode_whole(&record));
            return window().location().set_href(&address).map_err(|_| "this browser stays in the lesson".to_owned());
        }
        let run = replay_record(run_state, record).await?;
        let is_alone = run.second_store.is_none() && run_state.other_store().is_none();
        run_state.set_comparison(None);
        if is_alone {
            run_state.save_for_undo(&run.session);
        }
        show_run(run_state, run).await;
        self.0.set(LoadState::Scenario);
        if is_alone {
            run_state.announcement.set("The saved run is open. Undo returns to the run before it.".to_owned());
        }
        Ok(())
    }

    /// Opens a file that is dropped anywhere on the page.
    pub(super) fn listen_for_drops(self, run_state: RunState) {
        dropped_files::listen(move |file| {
            run_state.queue_change(move |code| (code.open_dropped_file)(self, run_state, file))
        });
    }

    pub(crate) async fn open_dropped(self, run_state: RunState, file: File) {
        match self.open_file(run_state, file).await {
            Ok(()) => run_state.dialog.set(None),
            Err(reason) => run_state.notice.set(Some(reason)),
        }
    }
}
