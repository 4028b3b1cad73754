//! Undo and redo across settings changes and interventions, with the messages shown when they fail.

use leptos::prelude::*;

use crate::ui::playground::run_state::RunState;
use crate::ui::playground::run_state::moves::Input;

/// Undoes the last change of settings or the last intervention.
pub(crate) fn undo(run_state: RunState) {
    let run_state = run_state.main();
    run_state.clear_notice();
    if let Some(run) = run_state.other_run() {
        return run.undo();
    }
    if run_state.moves_take(Input::Undo) || run_state.undo_run() {
        return;
    }
    let done = run_state.with_playback(|playback| playback.session().applied()).unwrap_or_default();
    let done_beside = run_state
        .editable_comparison()
        .and_then(|comparison| comparison.run_state.with_playback(|playback| playback.session().applied()));
    if done.max(done_beside.unwrap_or_default()) <= run_state.guided.undo_floor.get_untracked() {
        run_state.notice.set(Some("There is nothing to undo before this moment.".to_owned()));
        return;
    }
    if let Err(error) = run_state.undo_intervention() {
        run_state.notice.set(Some(format!("Nothing changed: {error}")));
    }
}

/// Redoes what the last undo took back.
pub(crate) fn redo(run_state: RunState) {
    let run_state = run_state.main();
    run_state.clear_notice();
    if run_state.other_run().is_some() || run_state.moves_take(Input::Redo) || run_state.redo_run() {
        return;
    }
    if let Err(error) = run_state.redo_intervention() {
        run_state.notice.set(Some(format!("Nothing changed: {error}")));
    }
}
