//! Applies, undoes and redoes interventions. With a comparison run, each applies to both runs, so that they keep their
//! single difference, unless the user turns that off.

use leptos::prelude::*;
use netsplit_session::lesson::hands::permits;
use netsplit_session::session::SessionError;
use netsplit_sim::sim::Action;
use netsplit_view::playback::Playback;
use netsplit_view::playback::undo::{Direction, PairChange};

use super::moves::Input;
use super::{ComparisonRun, RunState};
use crate::ui::playground::side_by_side::run_label;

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
        self.apply_action(&action.into(), false);
    }

    /// Applies several actions as one, which one undo takes back.
    pub(crate) fn apply_together(self, actions: impl IntoIterator<Item: Into<Action>>) {
        let mut has_begun = false;
        for action in actions {
            has_begun |= self.apply_action(&action.into(), has_begun);
        }
    }

    /// Returns whether the action was applied. With `joins`, it becomes part of the previous one.
    fn apply_action(self, action: &Action, joins: bool) -> bool {
        if self.moves_take(Input::Action(action)) {
            return false;
        }
        // One notice serves both runs.
        let main = self.main();
        if let Some(tools) = self.guided.allowed_tools.get_untracked()
            && !permits(&tools, action)
        {
            main.notice.set(Some("This step does not allow that".to_owned()));
            return false;
        }
        if let Some(Err(error)) = self.apply_here(action, joins) {
            main.notice.set(Some(format!("That cannot be done: {error}")));
            return false;
        }
        main.clear_notice();
        self.recent_move.set(None);
        let change = match self.apply_beside(action, joins) {
            true => PairChange::InBoth,
            false if self.id_prefix.is_empty() => PairChange::InMain,
            false => PairChange::InComparison,
        };
        if !joins {
            main.pair_history.write_value().record(change);
        }
        true
    }

    fn apply_here(self, action: &Action, joins: bool) -> Option<Result<(), SessionError>> {
        self.update(|playback| {
            playback.apply(action)?;
            if joins {
                playback.join_last_action();
            }
            Ok(())
        })
    }

    /// Applies an action to the run beside this one, if it is meant for both. Returns whether it did.
    fn apply_beside(self, action: &Action, joins: bool) -> bool {
        let main = self.main();
        let is_for_both = |comparison: &ComparisonRun| {
            if comparison.is_second_store() { !action.is_store_request() } else { main.applies_to_both.get_untracked() }
        };
        let Some(comparison) = self.editable_comparison().filter(is_for_both) else { return false };
        let (other, given) = if self.id_prefix.is_empty() {
            (comparison.run_state, comparison.label)
        } else {
            (main, comparison.main_label)
        };
        let Some(Err(error)) = other.apply_here(action, joins) else { return true };
        let name = run_label(given, other.scenario().and_then(|it| it.system.class(it.world.nodes)));
        main.notice.set(Some(format!("This happened in one run only. The other one ({name}) cannot do it: {error}")));
        false
    }

    /// Removes the notice, which may say what Undo does and so not hold after the user's next step.
    pub(crate) fn clear_notice(self) {
        if self.notice.read_untracked().is_some() {
            self.notice.set(None);
        }
    }

    /// Whether there is an intervention to undo that isn't a lesson's own.
    pub(crate) fn has_own_intervention(self) -> bool {
        let main = self.main();
        let mut runs = std::iter::once(main).chain(self.editable_comparison().map(|it| it.run_state));
        let floor = Some(main.guided.undo_floor.get_untracked());
        runs.any(|run| run.with_playback(|it| it.session().next_undo()).flatten() >= floor)
    }

    /// Undoes or redoes an intervention, in each of two runs that took part in it. `None` if no run is loaded.
    pub(crate) fn undo_or_redo_intervention(self, direction: Direction) -> Option<Result<(), SessionError>> {
        let main = self.main();
        let Some(ComparisonRun { run_state: beside, .. }) = self.editable_comparison() else {
            return main.update(|playback| playback.undo_or_redo(direction));
        };
        let step = |own: &mut Playback| {
            beside.update_unpublished(|other| main.pair_history.write_value().step(direction, own, other))
        };
        let done = main.update_unpublished(step).flatten();
        // Publishing the main run moves the other to the same time, so it comes last.
        beside.publish_change();
        main.publish_change();
        done
    }
}
