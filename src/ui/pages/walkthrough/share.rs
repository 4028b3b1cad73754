//! What the editor shares: its walkthrough.

use leptos::prelude::*;
use netsplit_guide::walkthrough::file_stem;
use netsplit_session::session::link::LINK_MAX;

use super::editor::Editor;
use crate::ui::kit::copy_field::CopyField;
use crate::ui::playground::dialogs::file::save_text;
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::dialogs::share::source::{Preparing, Shared, Steps, Talk};

impl Editor {
    fn address(self) -> String {
        format!("{}#{}", page_url(), self.fragment())
    }
}

impl Shared for Editor {
    fn title(&self) -> String {
        self.walkthrough.read_untracked().title.clone()
    }

    fn link(&self) -> Result<String, String> {
        Ok(self.address())
    }

    fn link_summary(&self) -> String {
        match self.walkthrough.read_untracked().step_count() {
            1 => "Holds the run and its step".to_owned(),
            count => format!("Holds the run and all {count} steps"),
        }
    }

    fn link_options(&self, status: RwSignal<String>) -> AnyView {
        let about = match self.file_instead_of_link() {
            Some(_) => {
                "This link is so long that mail and chat programs may cut it off. Send the walkthrough as a file instead."
            }
            None => "Anyone who opens this link goes through the steps at their own pace, and can edit a copy.",
        };
        let (fragment, name) = (self.fragment(), format!("{}.txt", file_stem(&self.title())));
        view! {
            <p>{about}</p>
            <CopyField label="Link" text=self.address() id="share-link" />
            <p>"To open a saved walkthrough, drop its file on the playground."</p>
            <button type="button" class="go quiet" on:click=move |_| status.set(save_text(&fragment, "text/plain", &name))>"Save it as a file"</button>
        }
        .into_any()
    }

    fn file_instead_of_link(&self) -> Option<String> {
        Some(self.fragment()).filter(|fragment| fragment.len() > LINK_MAX)
    }

    fn steps(&self) -> Steps {
        let walkthrough = self.walkthrough.read_untracked();
        Steps::Edited { selected: walkthrough.number(self.selected.get_untracked()), count: walkthrough.step_count() }
    }

    fn talk(&self) -> Preparing {
        Box::pin(std::future::ready(Ok(self.ask(Talk::of))))
    }
}
