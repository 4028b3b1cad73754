//! Undo and redo of changed settings and opened files. Each replaces the run by another one, and undo and redo switch between the two.
//! Owns the stacks of replaced runs; knows nothing of what a setting is.

use leptos::prelude::*;
use netsplit_guide::story::StoryProgress;
use netsplit_session::session::{BranchId, ParkedSession, ScenarioRef, Session};
use netsplit_sim::base::{Moment, NodeId};
use netsplit_sim::sim::Action;

use super::RunState;
use crate::ui::playground::story::restore_story;

/// A run that a change of settings or an opened file replaced, kept for undo or redo. It can be restored while its
/// replacement has no interventions of its own.
pub(crate) struct ReplacedRun {
    session: ParkedSession,
    scenario: ScenarioRef,
    reader: Option<StoryProgress>,
    node_positions: Vec<(NodeId, f32, f32)>,
    /// The interventions that the replacing run started with. Any later ones must be undone before this run can be
    /// restored.
    successor_baseline: CommandSnapshot,
}

/// An undo or redo stack of runs that were replaced by a change of settings or an opened file.
type RunStack = StoredValue<Vec<ReplacedRun>, LocalStorage>;

/// The user's interventions in a run at one moment, to detect later whether any were added.
struct CommandSnapshot {
    commands: Vec<(Moment, Action)>,
    /// How many of them were applied at the cursor. A new intervention there, once undone, leaves just these.
    applied: usize,
    /// The branch that redo would have returned to.
    undone: Option<BranchId>,
}

impl CommandSnapshot {
    /// Takes a snapshot of a session's interventions, and of how many are applied.
    fn capture(session: &Session) -> Self {
        Self {
            commands: session.active_branch().commands().to_vec(),
            applied: session.applied(),
            undone: session.undone(),
        }
    }

    /// Whether a session has no interventions in force beyond this snapshot's.
    fn matches(&self, session: &Session) -> bool {
        let now = session.active_branch().commands();
        now == self.commands || now == &self.commands[..self.applied]
    }
}

impl RunState {
    /// Replaces this run by another. Undo returns to this one.
    pub(crate) fn replace_run(self, session: Session, scenario: ScenarioRef) {
        self.redo_stack.update_value(Vec::clear);
        self.push_and_load(self.undo_stack, session, scenario);
    }

    /// Saves this run for undo. The caller then loads `next`.
    pub(crate) fn save_for_undo(self, next: &Session) {
        self.redo_stack.update_value(Vec::clear);
        self.push_current(self.undo_stack, CommandSnapshot::capture(next));
    }

    /// Returns to the run before the last change of settings, unless interventions since then are still in force. Returns whether
    /// it did.
    pub(crate) fn undo_run(self) -> bool {
        self.restore_from_stack(|run_state| (run_state.undo_stack, run_state.redo_stack), CommandSnapshot::matches)
    }

    /// Returns to the run that the last `undo_run` left, unless something was done or undone since. Returns whether it
    /// did.
    pub(crate) fn redo_run(self) -> bool {
        let is_next =
            |found: &CommandSnapshot, session: &Session| found.matches(session) && found.undone == session.undone();
        self.restore_from_stack(|run_state| (run_state.redo_stack, run_state.undo_stack), is_next)
    }

    /// Restores the run on top of the first stack that `piles` selects, if `is_next` allows it, and pushes this one
    /// onto the second. Two data stores on the same nodes are restored together or not at all. Returns whether it did.
    fn restore_from_stack(
        self,
        piles: fn(RunState) -> (RunStack, RunStack),
        is_next: impl Fn(&CommandSnapshot, &Session) -> bool,
    ) -> bool {
        let labs: Vec<RunState> = std::iter::once(self).chain(self.other_store()).collect();
        let has_next = |run_state: &RunState| {
            let is_next = |former: &ReplacedRun| {
                run_state.with_playback(|playback| is_next(&former.successor_baseline, playback.session()))
            };
            piles(*run_state).0.with_value(|pile| pile.last().and_then(is_next)) == Some(true)
        };
        if !labs.iter().all(has_next) {
            return false;
        }
        for run_state in labs {
            let (from, to) = piles(run_state);
            if let Some(ReplacedRun { session, scenario, reader, node_positions, .. }) =
                from.try_update_value(Vec::pop).flatten()
            {
                let session = session.resume();
                let is_other = run_state.scenario().is_none_or(|now| now.id != session.scenario().id);
                run_state.push_and_load(to, session, scenario);
                if is_other {
                    restore_story(run_state, reader);
                    run_state.node_positions.set(node_positions);
                }
            }
        }
        true
    }

    /// Pushes a copy of the current run onto an undo or redo stack. `untouched` holds the interventions that its
    /// replacement starts with.
    fn push_current(self, pile: RunStack, untouched: CommandSnapshot) {
        let kept = self.with_playback(|playback| playback.session().clone().park()).zip(self.scenario_ref.get_value());
        if let Some((session, scenario)) = kept {
            let (reader, node_positions) = (self.reader.get_untracked(), self.node_positions.get_untracked());
            pile.update_value(|pile| {
                pile.push(ReplacedRun { session, scenario, reader, node_positions, successor_baseline: untouched })
            });
        }
    }

    /// Pushes this run onto an undo or redo stack and loads another, keeping the selection and whether it plays.
    fn push_and_load(self, pile: RunStack, session: Session, scenario: ScenarioRef) {
        self.push_current(pile, CommandSnapshot::capture(&session));
        let (selected, is_playing) = (self.selected.get_untracked(), self.status.get_untracked().is_playing);
        let is_same = self.scenario().is_some_and(|before| before.id == session.scenario().id);
        let reader = self.reader.get_untracked().filter(|_| is_same);
        self.load(session, scenario);
        restore_story(self, reader);
        self.selected.set(selected);
        if is_playing {
            self.play();
        }
    }
}
