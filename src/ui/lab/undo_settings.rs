//! Undo and redo of changed settings and opened files. Each replaces the run by another one, and undo and redo switch between the two.
//! Owns the stacks of replaced runs; knows nothing of what a setting is.

use leptos::prelude::*;
use netsplit_session::session::{BranchId, ScenarioRef, Session};
use netsplit_sim::base::Moment;
use netsplit_sim::sim::Command;

use super::Lab;
use crate::ui::story::tell_again;

/// A run that was replaced by another. It can be restored while the other has no interventions of its own.
pub(crate) struct Former {
    session: Session,
    scenario: ScenarioRef,
    /// The interventions in the run that replaced it, as of the replacement. Any since then must have been undone.
    untouched: InForce,
}

type Pile = StoredValue<Vec<Former>, LocalStorage>;

/// The interventions in a run at one moment, for comparison later.
struct InForce {
    commands: Vec<(Moment, Command)>,
    /// How many of them were applied at the cursor. A new intervention there, once undone, leaves just these.
    applied: usize,
    /// The branch that redo would have returned to.
    undone: Option<BranchId>,
}

impl InForce {
    fn of(session: &Session) -> Self {
        Self {
            commands: session.active_branch().commands().to_vec(),
            applied: session.applied(),
            undone: session.undone(),
        }
    }

    fn is_in(&self, session: &Session) -> bool {
        let now = session.active_branch().commands();
        now == self.commands || now == &self.commands[..self.applied]
    }
}

impl Lab {
    /// Replaces this run by another. Undo returns to this one.
    pub(crate) fn change_run(self, session: Session, scenario: ScenarioRef) {
        self.later.update_value(Vec::clear);
        self.exchange(self.former, session, scenario);
    }

    /// Keeps this run for undo. The caller loads another.
    pub(crate) fn put_aside(self, next: &Session) {
        self.later.update_value(Vec::clear);
        self.keep_in(self.former, InForce::of(next));
    }

    /// Returns to the run before the last change of settings, unless interventions since then are still in force. Returns whether
    /// it did.
    pub(crate) fn undo_run(self) -> bool {
        self.return_to(|lab| (lab.former, lab.later), InForce::is_in)
    }

    /// Returns to the run that the last [`Lab::undo_run`] left, unless something was done or undone since. Returns whether it
    /// did.
    pub(crate) fn redo_run(self) -> bool {
        let is_next = |found: &InForce, session: &Session| found.is_in(session) && found.undone == session.undone();
        self.return_to(|lab| (lab.later, lab.former), is_next)
    }

    /// Restores the run on top of one stack and pushes this one to another. Two stores on the same servers are restored together
    /// or not at all.
    fn return_to(self, piles: fn(Lab) -> (Pile, Pile), is_next: impl Fn(&InForce, &Session) -> bool) -> bool {
        let labs: Vec<Lab> = std::iter::once(self).chain(self.other_store()).collect();
        let has_next = |lab: &Lab| {
            let is_next = |former: &Former| lab.read(|playback| is_next(&former.untouched, playback.session()));
            piles(*lab).0.with_value(|pile| pile.last().and_then(is_next)) == Some(true)
        };
        if !labs.iter().all(has_next) {
            return false;
        }
        for lab in labs {
            let (from, to) = piles(lab);
            if let Some(Former { session, scenario, .. }) = from.try_update_value(Vec::pop).flatten() {
                lab.exchange(to, session, scenario);
            }
        }
        true
    }

    fn keep_in(self, pile: Pile, untouched: InForce) {
        let kept = self.read(|playback| playback.session().clone()).zip(self.scenario_ref.get_value());
        if let Some((session, scenario)) = kept {
            pile.update_value(|pile| pile.push(Former { session, scenario, untouched }));
        }
    }

    /// Pushes this run to a stack and loads another, keeping the selection and whether it plays.
    fn exchange(self, pile: Pile, session: Session, scenario: ScenarioRef) {
        self.keep_in(pile, InForce::of(&session));
        let (selected, is_playing) = (self.selected.get_untracked(), self.clock.get_untracked().is_playing);
        let is_same = self.scenario().is_some_and(|before| before.id == session.scenario().id);
        let reader = self.reader.get_untracked().filter(|_| is_same);
        self.load(session, scenario);
        tell_again(self, reader);
        self.selected.set(selected);
        if is_playing {
            self.play();
        }
    }
}
