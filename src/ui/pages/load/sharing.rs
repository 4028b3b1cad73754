//! Presents and shares a run under load.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::walkthrough::link::draft_part;
use netsplit_guide::walkthrough::{ReplayedRun, Walkthrough};
use netsplit_load::link;
use netsplit_load_view::load::{LoadRun, Replayed, Topic};

use super::player::{Player, simulate_in_slices};
use super::source::link_address;
use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::header::{PresentRun, ShareRun};
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::dialogs::share::source::{Preparing, Shared, Steps, Talk};
use crate::ui::playground::later::awaited_view;
use crate::ui::playground::present::{editor_url, open};

/// Simulates the run in the fragment of a link, up to the link's time.
pub(crate) async fn replay(fragment: &str) -> Result<ReplayedRun, String> {
    let decoded = link::decode(&format!("#{fragment}")).unwrap_or(Err(link::LinkError::Damaged));
    let (scenario, end) = decoded.map_err(|error| error.to_string())?;
    let topic = Topic::of(&scenario);
    let mut run = LoadRun::new(scenario, topic).map_err(|problem| problem.message)?;
    simulate_in_slices(&mut run, end).await;
    Ok(ReplayedRun::under_load(Box::new(Replayed::new(run, end))))
}

/// Gives the header its *Present this run* and *Share*, and returns the place of the dialog. `opened_with` is the page's first
/// fragment, which holds a draft if the user came from the editor to change the run.
pub(super) fn provide(player: Player, opened_with: &str) -> impl IntoView + use<> {
    let (is_open, draft) = (RwSignal::new(false), draft_part(opened_with));
    provide_context(PresentRun(Callback::new(move |()| {
        player.update_address();
        player.error.set(open(&editor_url(&(player.read(LoadRun::talk_link) + &draft))).err());
    })));
    provide_context(ShareRun(Callback::new(move |()| {
        player.playhead.is_playing.set(false);
        player.update_address();
        is_open.set(true);
        true
    })));
    let close = Callback::new(move |()| is_open.set(false));
    move || is_open.get().then(|| awaited_view(move |code| (code.share_dialog)(Arc::new(player), close)))
}

impl Player {
    fn address(self) -> String {
        page_url() + &self.read(|run| link_address(run.scenario(), self.time.get_untracked()))
    }
}

impl Shared for Player {
    fn title(&self) -> String {
        self.read(|run| run.scenario().title.clone())
    }

    fn link(&self) -> Result<String, String> {
        Ok(self.address())
    }

    fn link_summary(&self) -> String {
        "Opens the run at this moment".to_owned()
    }

    fn link_options(&self, _: RwSignal<String>) -> AnyView {
        view! {
            <p>"Anyone who opens this link sees the same run, with your changes, at this moment."</p>
            <CopyField label="Link" text=self.address() id="share-link" at_once=true />
        }
        .into_any()
    }

    fn steps(&self) -> Steps {
        Steps::Proposed { replays: true }
    }

    fn talk(&self) -> Preparing {
        let fragment = self.read(LoadRun::talk_link);
        Box::pin(async move {
            let mut runs = [replay(&fragment).await?];
            Ok(Talk::of(&Walkthrough::propose(&mut runs[0], Vec::new()), &mut runs))
        })
    }
}
