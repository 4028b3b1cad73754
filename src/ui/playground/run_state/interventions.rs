//! Applies, undoes and redoes interventions. With a comparison run, each applies to both runs, so that they keep their
//! single difference, unless the user turns that off.

use leptos::prelude::*;
use netsplit_session::lesson::hands::permits;
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Action;
use netsplit_view::playback::Playback;

use super::moves::Input;
use super::{ComparisonRun, RunState};
use crate::ui::playground::side_by_side::run_label;

/// Whether a user's intervention applied to the main run, the comparison run next to it, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct AffectedRuns {
    main: bool,
    comparison: bool,
}

impl RunState {
    /// The main run: this one, unless this is its comparison run.
    pub(crate) fn main(self) -> RunState {
        self.main_run.get_value().unwrap_or(self)
    }

    /// The comparison run, if the user's interventions may apply to it. `None` in a guided lesson step, where the
    /// lesson controls both runs.
    pub(crate) fn editable_comparison(self) -> Option<ComparisonRun> {
        let main = self.main();
        main.comparison.get_untracked().filter(|comparison| {
            comparison.lesson_start.is_none() || main.guided.allowed_tools.read_untracked().is_none()
        })
    }

    /// Applies a command or another action, to the comparison run too where appropriate. An error is shown as a notice.
    pub(crate) fn apply(self, action: impl Into<Action>) {
        self.apply_action(&action.into());
    }

    fn apply_action(self, action: &Action) {
        if self.moves_take(Input::Action(action)) {
            return;
        }
        // One notice serves both runs.
        let main = self.main();
        if let Some(tools) = self.guided.allowed_tools.get_untracked()
            && !permits(&tools, action)
        {
            main.notice.set(Some("This step does not allow that".to_owned()));
            return;
        }
        if let Some(Err(error)) = self.update(|playback| playback.apply(action)) {
            main.notice.set(Some(format!("That cannot be done: {error}")));
            return;
        }
        main.clear_notice();
        main.redo_participants.update_value(Vec::clear);
        self.recent_move.set(None);
        let is_for_both = |comparison: &ComparisonRun| {
            if comparison.is_second_store() { !action.is_store_request() } else { main.applies_to_both.get_untracked() }
        };
        let Some(comparison) = self.editable_comparison().filter(is_for_both) else { return };
        let (other, given) = if self.id_prefix.is_empty() {
            (comparison.run_state, comparison.label)
        } else {
            (main, comparison.main_label)
        };
        if let Some(Err(error)) = other.update(|playback| playback.apply(action)) {
            let scenario = other.scenario();
            let now = scenario.and_then(|it| it.system.class(it.world.nodes));
            let name = run_label(given, now);
            main.notice
                .set(Some(format!("This happened in one run only. The other one ({name}) cannot do it: {error}")));
        }
    }

    /// Removes the notice, which may say what Undo does and so not hold after the user's next step.
    pub(crate) fn clear_notice(self) {
        if self.notice.read_untracked().is_some() {
            self.notice.set(None);
        }
    }

    /// Undoes the last intervention, in each of two runs that took part in it. An error says why nothing was undone.
    pub(crate) fn undo_intervention(self) -> Result<(), String> {
        let main = self.main();
        let Some(comparison) = self.editable_comparison() else { return to_error_message(main.update(Playback::undo)) };
        let of = |run_state: RunState| run_state.with_playback(|playback| last_command(playback.session())).flatten();
        let (own, beside) = (of(main), of(comparison.run_state));
        // While paused, several interventions share one simulated time. The last one is then in the run with more commands.
        let done = |run_state: RunState| run_state.with_playback(|playback| playback.session().applied());
        let when =
            |last: &Option<(SimTime, Action)>, run_state| (last.as_ref().map(|(time, _)| *time), done(run_state));
        let is_shared = own == beside;
        let is_beside = when(&beside, comparison.run_state) > when(&own, main);
        let took = AffectedRuns { main: is_shared || !is_beside, comparison: is_shared || is_beside };
        // Undo in the comparison run first. Publishing the main run then moves it to the same time.
        let second = took.comparison.then(|| to_error_message(comparison.run_state.update(Playback::undo)));
        let first = took.main.then(|| to_error_message(main.update(Playback::undo)));
        if !took.main {
            main.publish_change();
        }
        first.or(second).unwrap_or(Ok(()))?;
        main.redo_participants.update_value(|taken| taken.push(took));
        Ok(())
    }

    /// Redoes what the last undo took back, in each run that took part.
    pub(crate) fn redo_intervention(self) -> Result<(), String> {
        let main = self.main();
        let took = main.redo_participants.try_update_value(Vec::pop).flatten();
        let Some((comparison, took)) = self.editable_comparison().zip(took) else {
            return to_error_message(main.update(Playback::redo));
        };
        let second = took.comparison.then(|| to_error_message(comparison.run_state.update(Playback::redo)));
        let first = took.main.then(|| to_error_message(main.update(Playback::redo)));
        if !took.main {
            main.publish_change();
        }
        first.or(second).unwrap_or(Ok(()))
    }
}

/// The last command that was applied, with its time.
fn last_command(session: &Session) -> Option<(SimTime, Action)> {
    let last = session.applied().checked_sub(1)?;
    session.active_branch().commands().get(last).map(|(moment, command)| (moment.time, command.clone()))
}

/// Drops the success value and turns an error into text. `None` counts as success.
fn to_error_message<T, E: ToString>(done: Option<Result<T, E>>) -> Result<(), String> {
    done.map_or(Ok(()), |done| done.map(|_| ()).map_err(|error| error.to_string()))
}
