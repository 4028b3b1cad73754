//! The lesson that a link to a walkthrough opens.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::walkthrough::link;
use netsplit_session::lesson::Lesson;

use super::opening::{Opened, replay};
use crate::ui::playground::present::editor_url;

/// Context: the page's lesson is built from the walkthrough in its address.
#[derive(Clone, Copy)]
pub(crate) struct LinkedWalkthrough {
    /// The address's fragment, with its `#`.
    fragment: StoredValue<String>,
    notice: StoredValue<Option<String>>,
}

impl LinkedWalkthrough {
    pub(crate) fn provide(fragment: &str) -> Self {
        let linked = Self { fragment: StoredValue::new(fragment.to_owned()), notice: StoredValue::new(None) };
        provide_context(linked);
        linked
    }

    /// Replays its runs, and builds the lesson.
    pub(crate) async fn open(self) -> Result<Arc<Lesson>, String> {
        let decoded = link::decode(&self.fragment()).map_err(|error| error.to_string())?;
        let Opened { walkthrough, mut runs, notice } = replay(decoded.ok_or("this link has no steps")?).await?;
        self.notice.set_value(notice);
        Ok(Arc::new(walkthrough.to_lesson(&mut runs)))
    }

    pub(crate) fn fragment(self) -> String {
        self.fragment.get_value()
    }

    /// Says so if a run plays differently than it was recorded.
    pub(crate) fn notice(self) -> Option<String> {
        self.notice.get_value()
    }

    /// Says whose words the captions are, since nothing has proven them, and offers to edit them.
    pub(crate) fn byline(self) -> impl IntoView {
        let address = editor_url(self.fragment().trim_start_matches('#'));
        view! { <p class="byline">"Written by the author of this link. " <a href=address>"Edit a copy"</a></p> }
    }
}
