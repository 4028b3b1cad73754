//! What undo and redo take back and bring again, and what is said if they cannot.

use leptos::prelude::*;

use crate::ui::lab::Lab;

/// Undoes the last change of settings or the last intervention.
pub(crate) fn undo(lab: Lab) {
    let lab = lab.main();
    if lab.undo_run() {
        return;
    }
    let done = lab.read(|playback| playback.session().applied()).unwrap_or_default();
    let done_beside = lab.free_twin().and_then(|twin| twin.lab.read(|playback| playback.session().applied()));
    if done.max(done_beside.unwrap_or_default()) <= lab.guided.floor.get_untracked() {
        lab.spoken.set("There is nothing to undo".to_owned());
        return;
    }
    if let Err(error) = lab.undo_deed() {
        lab.notice.set(Some(format!("Nothing changed: {error}")));
    }
}

/// Redoes what the last undo took back.
pub(crate) fn redo(lab: Lab) {
    let lab = lab.main();
    if lab.redo_run() {
        return;
    }
    if let Err(error) = lab.redo_deed() {
        lab.notice.set(Some(format!("Nothing changed: {error}")));
    }
}
