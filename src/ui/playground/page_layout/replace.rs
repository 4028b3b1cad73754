//! Replaces the run within the page: with a built-in scenario, or with a cluster that the user had before.

use leptos::prelude::*;
use netsplit_guide::story::{Demo, HOME_SCENARIO, is_home};
use netsplit_session::session::{ScenarioRef, Session};
use netsplit_sim::base::NodeId;
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::{SavedComparison, SavedView};
use netsplit_view::space_time::Selection;

use super::load::{find_event, start_without_story};
use super::loaded_run::{LoadedRun, replay_fragment, show_run};
use crate::ui::kit::catalogue;
use crate::ui::playground::later::families;
use crate::ui::playground::run_state::{ComparisonRun, RunState};
use crate::ui::playground::{saved_cluster, story};

/// Replaces the run with a built-in scenario, or says why it can't.
pub(crate) async fn open_scenario(run_state: RunState, id: &str) {
    if let Err(error) = replace_with_scenario(run_state, id).await {
        run_state.notice.set(Some(format!("That run can’t be opened: {error}")));
    }
}

/// Replaces the run with a built-in scenario and starts it. If the scenario can't be fetched, nothing changes.
async fn replace_with_scenario(run_state: RunState, id: &str) -> Result<(), String> {
    let scenario = catalogue::fetch_scenario(id).await.map_err(|error| error.to_string())?;
    let mut run = LoadedRun::new(&scenario, scenario.seed, ScenarioRef::Named(id.to_owned()))?;
    if !scenario.system.capabilities().states_writes()
        && run_state.scenario().is_some_and(|now| now.system.capabilities().states_writes())
    {
        run_state.left_cluster.set_value(saved_cluster::snapshot(run_state));
    }
    keep_way_back(run_state, &run.session);
    let (demo, waits_at) = (Demo::schedule(&scenario), scenario.waits_for_user_at());
    run.session.seek(demo.map(|demo| demo.start).or(waits_at).unwrap_or_default());
    clear_stage(run_state, Vec::new());
    run_state.load(run.session, run.reference);
    match demo {
        Some(demo) => story::start_story(run_state, demo, true),
        None if is_home(id) => story::start_first_minute(run_state, true),
        None if waits_at.is_none() => start_without_story(run_state, &scenario),
        None => {}
    }
    // Forward must find this run, however soon the user goes back.
    saved_cluster::save(run_state);
    Ok(())
}

/// Returns to the cluster that the user left for Paxos or a diagram, or else to the home run.
///
/// # Errors
/// If its scenario can't be fetched.
pub(crate) async fn return_to_cluster(run_state: RunState) -> Result<(), String> {
    let Some(left) = run_state.left_cluster.get_value() else {
        return replace_with_scenario(run_state, HOME_SCENARIO).await;
    };
    restore(run_state, left, |next| keep_way_back(run_state, next)).await?;
    saved_cluster::save(run_state);
    Ok(())
}

/// Lets Undo and the browser's Back return to the run, which `next` is about to replace.
fn keep_way_back(run_state: RunState, next: &Session) {
    saved_cluster::start_new_entry(run_state);
    // Undo can't bring two stores back.
    if run_state.other_store().is_none() {
        run_state.save_for_undo(next);
    }
}

/// Removes what belonged to the previous run from the stage, and puts the nodes at `positions`.
fn clear_stage(run_state: RunState, positions: Vec<(NodeId, f32, f32)>) {
    run_state.set_comparison(None);
    run_state.scenarios_by_class.set_value(Vec::new());
    run_state.seen_by.set(SeenBy::Observer);
    run_state.selected_events.set(Selection::default());
    run_state.node_positions.set(positions);
}

/// Shows a saved cluster. `before_showing` gets its run once that has been replayed.
pub(super) async fn restore(
    run_state: RunState,
    saved: SavedView,
    before_showing: impl FnOnce(&Session),
) -> Result<(), String> {
    if saved.comparison.is_some() {
        families::load_all().await?;
    }
    let run = replay_fragment(run_state, &saved.fragment).await?;
    let course = match saved.story {
        Some(_) => find_event(&mut run.session.clone()).await,
        None => None,
    };
    before_showing(&run.session);
    clear_stage(run_state, saved.positions);
    show_run(run_state, run).await;
    if let Some(SavedComparison { fragment, labels: [main_label, label] }) = saved.comparison {
        let (run, second) = (replay_fragment(run_state, &fragment).await?, run_state.new_comparison());
        show_run(second, run).await;
        let comparison =
            ComparisonRun { run_state: second, main_label, label, lesson_start: None, stores: None, remedy: None };
        run_state.set_comparison(Some(comparison));
    }
    if let Some((course, story)) = course.zip(saved.story) {
        story::set_story(run_state, course, story.answer);
    }
    if saved.is_playing {
        run_state.play();
    }
    Ok(())
}

/// Shows the cluster of the history entry that the user has gone to, and keeps it saved there.
pub(crate) async fn restore_entry(run_state: RunState, saved: SavedView) {
    if let Err(error) = restore(run_state, saved, |_| ()).await {
        run_state.notice.set(Some(format!("That run can’t be opened: {error}")));
    }
    run_state.is_saved.set_value(true);
}
