//! The way from free play to the editor of walkthroughs.

use leptos::prelude::*;
use netsplit_guide::walkthrough::link::draft_part;
use netsplit_guide::walkthrough::{ReplayedRun, Walkthrough};
use netsplit_session::lesson::NodePosition;
use netsplit_session::session::{ScenarioRef, Session, link};

use super::dialogs::page_url;
use super::dialogs::share::source::Talk;
use super::dialogs::share_run::positions_query;
use super::run_state::RunState;
use super::saved_cluster;

/// The address of the editor for the run or the walkthrough in a fragment.
pub(crate) fn editor_url(fragment: &str) -> String {
    format!("{}?page=walkthrough#{fragment}", page_url())
}

/// Leaves the page for an address.
pub(crate) fn open(address: &str) -> Result<(), String> {
    window().location().set_href(address).map_err(|_| "this browser stays on the page".to_owned())
}

/// The run as far as it has been played, and how a link refers to its scenario.
fn played_run(run_state: RunState) -> Option<(Session, ScenarioRef)> {
    let (record, mut session) = (run_state.record()?, run_state.with_playback(|it| it.session().clone())?);
    session.seek(session.furthest().now().time);
    // Of two data stores, the walkthrough shows the one on the left.
    let scenario = if record.stores.is_empty() {
        record.scenario
    } else {
        ScenarioRef::Inline(Box::new(session.scenario().clone()))
    };
    Some((session, scenario))
}

/// The walkthrough that the editor would propose for the run.
pub(crate) fn proposed_talk(run_state: RunState) -> Option<Talk> {
    let (session, scenario) = played_run(run_state)?;
    let positions = run_state.node_positions.get_untracked().into_iter().map(NodePosition::from_fractions).collect();
    let mut runs = [ReplayedRun::of_session(&session, scenario)];
    Some(Talk::of(&Walkthrough::propose(&mut runs[0], positions), &mut runs))
}

/// Opens the run in the editor. `opened_with` is the page's first fragment, which holds a draft if the user came from the
/// editor to change the run.
pub(crate) fn present(run_state: RunState, opened_with: &str) {
    let Some((session, scenario)) = played_run(run_state) else { return };
    run_state.pause();
    saved_cluster::save(run_state);
    let fragment = link::encode_whole(&session.record(scenario)) + &draft_part(opened_with);
    let address = format!("{}?page=walkthrough{}#{fragment}", page_url(), positions_query(run_state).replace('?', "&"));
    run_state.notice.set(open(&address).err());
}
