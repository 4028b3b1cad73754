//! Reruns the same seed and commands with another scenario, in time slices, so that the page stays responsive.

use leptos::prelude::*;
use netsplit_guide::settings::{Rerun, prepare_rerun, with_system};
use netsplit_guide::story::url_for;
use netsplit_session::lesson::{KnownSystem, LinkTarget, Scenario, ScenarioError};
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, SessionError};
use netsplit_view::playback::Playback;

use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::story::show_event_again;

/// How many simulation events are replayed between two checks of whether to yield to the browser.
const EVENTS_PER_CHECK: u64 = 500;

/// Reruns a session, replaces the current run with it, and lists `changed` in a notice. Omit changes that a control
/// already shows, since a notice shifts the stage. A second store on the same nodes is rerun too.
pub(crate) async fn run_again(run_state: RunState, prepared: Rerun, changed: &[String]) {
    let mut left_out = prepared.dropped_commands.clone();
    let store = run_state.other_store();
    let beside = store.and_then(|store| {
        store.with_playback(|playback| {
            prepare_rerun(playback.session(), playback.session().scenario().on_nodes_of(&prepared.scenario))
        })
    });
    let done = match beside {
        None => execute_rerun(prepared).await.map(|run| vec![(run_state, run)]),
        Some(Err(problems)) => Err(problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")),
        Some(Ok(beside)) => match (execute_rerun(prepared).await, execute_rerun(beside).await) {
            (Ok(own), Ok(beside)) => {
                Ok([(run_state, own)].into_iter().chain(store.map(|store| (store, beside))).collect())
            }
            (Err(error), _) | (_, Err(error)) => Err(error),
        },
    };
    match done {
        Ok(runs) => {
            let is_at_merge = run_state.frame.with_untracked(|it| it.has_counter && it.mechanisms.merge.is_some());
            for (run_state, (session, reference, missing)) in runs {
                left_out.extend((missing > 0).then(|| format!("{missing} of the actions on held messages and timers")));
                run_state.replace_run(session, reference);
            }
            // Another conflict rule merges at another instant.
            let is_replayed = !crate::ui::kit::prefs::prefers_reduced_motion();
            let seek = |playback: &mut Playback| playback.seek_to_merge(playback.session().now().time, is_replayed);
            if is_at_merge && run_state.update(seek) == Some(true) && is_replayed {
                run_state.play();
            }
            show_event_again(run_state);
            run_state.notice.set(rerun_notice(changed, &left_out));
        }
        Err(error) => run_state.notice.set(Some(format!("Nothing changed: {error}"))),
    }
}

/// Replays a run with changed settings and seeks to the previous playback time. Returns the new session, its
/// scenario, and how many messages and timers that the user had handled don't exist in it.
async fn execute_rerun(prepared: Rerun) -> Result<(Session, ScenarioRef, usize), String> {
    let (mut session, missing) =
        replay(&prepared.scenario, prepared.record).await.map_err(|error| error.to_string())?;
    session.seek(prepared.cursor_time);
    Ok((session, ScenarioRef::Inline(Box::new(prepared.scenario)), missing))
}

/// Replays a recorded run in a scenario, yielding to the browser between time slices. Also returns how many actions it
/// skipped.
async fn replay(scenario: &Scenario, record: RunRecord) -> Result<(Session, usize), SessionError> {
    let mut replay = Replay::new(scenario, record)?;
    let mut slice = TimeSlice::start();
    while !replay.advance_changed(EVENTS_PER_CHECK)? {
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
    let skipped = replay.skipped_count();
    Ok((replay.finish()?, skipped))
}

/// The notice after a rerun: what was changed, and which commands had to be left out. `None` if there is neither.
fn rerun_notice(changed: &[String], left_out: &[String]) -> Option<String> {
    let changed = (!changed.is_empty()).then(|| changed.join(", "));
    let lost = (!left_out.is_empty())
        .then(|| format!("Left out, because this cluster can’t do that: {}", left_out.join("; ")));
    let all: Vec<String> = changed.into_iter().chain(lost).collect();
    let start = if left_out.is_empty() { "Replayed with everything you did" } else { "Replayed" };
    (!all.is_empty()).then(|| format!("{start}. {}. Undo brings back the run before", all.join(". ")))
}

/// Reruns the current run with the settings of a known database.
pub(crate) async fn switch_to_system(run_state: RunState, known: KnownSystem) {
    if run_state.scenario().is_some_and(|scenario| scenario.story.is_of_database()) {
        // This scenario's title, timing and explanation are specific to its database, so load the other database's own.
        let _ = window().location().set_href(&url_for(&LinkTarget::System(known.id.clone())));
        return;
    }
    rerun_now(run_state, Some(known.name.clone()), |scenario| with_system(scenario, &known.system)).await;
}

/// Reruns the current run in a modified scenario, once earlier changes are done.
pub(crate) fn rerun_with(run_state: RunState, change: impl FnOnce(&Scenario) -> Scenario + 'static) {
    run_state.queue_change(move |_| Box::pin(rerun_now(run_state, None, change)));
}

/// Reruns the current run in a modified scenario. `changed` is shown as a notice, for changes that no control displays.
async fn rerun_now(run_state: RunState, changed: Option<String>, change: impl FnOnce(&Scenario) -> Scenario) {
    let prepared =
        run_state.with_playback(|playback| prepare_rerun(playback.session(), change(playback.session().scenario())));
    match prepared {
        Some(Ok(prepared)) => run_again(run_state, prepared, changed.as_slice()).await,
        Some(Err(problems)) => report_problems(run_state, &problems),
        None => {}
    }
}

/// Tells the user why a change was rejected.
pub(crate) fn report_problems(run_state: RunState, problems: &[ScenarioError]) {
    let words: Vec<String> = problems.iter().map(ToString::to_string).collect();
    run_state.notice.set(Some(format!("Nothing changed: {}", words.join("; "))));
}
