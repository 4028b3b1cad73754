//! What the dialog shares: a run, a lesson or a walkthrough.

use std::pin::Pin;

use leptos::prelude::*;
use netsplit_guide::walkthrough::{ReplayedRun, Walkthrough, lesson_file, link};

use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::present::editor_url;

pub(crate) trait Shared: Send + Sync {
    fn title(&self) -> String;

    /// # Errors
    /// Why there is none, such as a run that is too long.
    fn link(&self) -> Result<String, String>;

    /// What the link leads to, in a few words.
    fn link_summary(&self) -> String;

    /// What stands beside the list while its first row is selected. `status` is under the list.
    fn link_options(&self, status: RwSignal<String>) -> AnyView;

    /// The text of the file that the first row saves, if the link is too long to be passed on.
    fn file_instead_of_link(&self) -> Option<String> {
        None
    }

    /// The address that a frame shows live.
    fn live_address(&self) -> Result<String, String> {
        self.link()
    }

    fn steps(&self) -> Steps;

    /// Its steps as a talk, which may have to be simulated first. Only asked if it has any.
    fn talk(&self) -> Preparing;
}

pub(crate) type Preparing = Pin<Box<dyn Future<Output = Result<Talk, String>>>>;

/// Where the steps of a video or a deck come from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Steps {
    /// There are none, or they would give answers away.
    None,
    /// The editor would propose them. A slide shows those rather than the live run if `replays` holds.
    Proposed {
        replays: bool,
    },
    Lesson,
    /// They are being edited, and the one with this number is selected.
    Edited {
        selected: usize,
        count: usize,
    },
}

#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Talk {
    /// The address that plays it from its first step.
    pub(crate) address: String,
    pub(crate) lesson_file: Option<String>,
}

impl Talk {
    pub(crate) fn of(walkthrough: &Walkthrough, runs: &mut [ReplayedRun]) -> Self {
        let fragment = link::encode(walkthrough);
        let file = lesson_file(&walkthrough.to_lesson(runs), &editor_url(&fragment));
        Self { address: format!("{}#{fragment}", page_url()), lesson_file: Some(file) }
    }
}
