//! How a session moves to a moment: from the nearest checkpoint before it, by repeating the same events and commands.

use netsplit_sim::base::{Moment, SimTime};

use super::super::checkpoints::BranchPosition;
use super::Session;

impl Session {
    /// The moment of the next recorded command that has not been carried out, if it is due by `until`.
    pub(super) fn next_command_by(&self, until: SimTime) -> Option<Moment> {
        let next = self.branches[self.active].commands.get(self.cursor.applied);
        next.map(|(moment, _)| *moment).filter(|moment| moment.time <= until)
    }

    /// Carries out the active branch's next recorded command again.
    pub(super) fn apply_next_command(&mut self) {
        let (_, command) = &self.branches[self.active].commands[self.cursor.applied];
        self.run.apply(command).expect("the command was carried out at this moment before");
        self.cursor.applied += 1;
    }

    /// Processes the events that are due by a time, but none after event number `last_event`; keeps checkpoints on the way.
    /// Returns whether no more events are due.
    pub(super) fn go_until(&mut self, time: SimTime, last_event: u64) -> bool {
        loop {
            let checkpoints = &mut self.branches[self.active].checkpoints;
            let stop = checkpoints.due_at().max(self.run.now().events + 1).min(last_event);
            while self.run.now().events < stop {
                if !self.run.step_until(time) {
                    return true;
                }
            }
            self.cursor.moment = self.run.now();
            checkpoints.save_if_due(self.cursor, &*self.run);
            if stop == last_event {
                return self.run.next_event_at().is_none_or(|next| next > time);
            }
        }
    }

    /// Advances to a later moment, but not beyond event number `last_event`. Returns whether it got there.
    pub(super) fn go_to(&mut self, moment: Moment, last_event: u64) -> bool {
        let last_event = last_event.min(moment.events);
        if self.run.now().events < last_event {
            self.go_until(moment.time, last_event);
        }
        // When replaying on a different system, more events may be due by that time, and they must not be skipped.
        let is_there =
            self.run.now().events == moment.events && self.run.next_event_at().is_none_or(|next| next >= moment.time);
        if is_there {
            self.run.advance_to(moment);
        }
        is_there
    }

    /// Advances to a moment of a record by at most `events` events. Returns whether it got there. The events may differ if
    /// another version recorded them: then only the time of the moment counts.
    pub(in crate::session) fn advance_towards(&mut self, moment: Moment, events: u64) -> bool {
        let last = self.now().events.saturating_add(events);
        let is_there = self.go_to(moment, last);
        self.update_cursor();
        if is_there || (self.now().events == last && last < moment.events && self.run.halted().is_none()) {
            return is_there;
        }
        self.advance_some(moment.time, last - self.now().events)
    }

    /// Moves to a moment of the active branch, back or forward. `applied` is how many of its commands were carried out by then.
    pub(in crate::session) fn return_to(&mut self, moment: Moment, applied: usize) {
        self.stash_head();
        self.restore(BranchPosition { moment, applied });
    }

    /// Syncs the playback position with the simulation, and updates the furthest position that the branch has reached.
    pub(super) fn update_cursor(&mut self) {
        self.cursor.moment = self.run.now();
        let branch = &mut self.branches[self.active];
        if self.cursor >= branch.furthest {
            branch.furthest = self.cursor;
            branch.head = None;
        }
    }

    /// Caches the simulation's state if it is at the branch's furthest position, so that returning there needs no
    /// replay.
    pub(super) fn stash_head(&mut self) {
        let branch = &mut self.branches[self.active];
        if self.cursor == branch.furthest {
            branch.head = Some(self.run.boxed_clone().into());
        }
    }

    /// Moves to a position of the active branch, back or forward.
    pub(super) fn restore(&mut self, position: BranchPosition) {
        let branch = &self.branches[self.active];
        match branch.head.as_ref().filter(|_| position == branch.furthest) {
            Some(head) => {
                self.run = head.boxed_clone();
                self.cursor = position;
            }
            None => {
                self.restart_before(position);
                self.run_to(position);
            }
        }
    }

    /// Resets the simulation to the latest checkpoint at or before `position`.
    pub(super) fn restart_before(&mut self, position: BranchPosition) {
        let (at, checkpoint) = self.branches[self.active].checkpoints.before(position);
        self.run = checkpoint.boxed_clone();
        self.cursor = at;
    }

    /// Advances to a position. Carries out the branch's commands up to it, and no later ones.
    pub(super) fn run_to(&mut self, position: BranchPosition) {
        while self.cursor.applied < position.applied {
            let (moment, _) = self.branches[self.active].commands[self.cursor.applied];
            self.go_to(moment, u64::MAX);
            self.apply_next_command();
        }
        self.go_to(position.moment, u64::MAX);
        self.update_cursor();
    }

    /// Moves to just after event number `events`, at the time of that event. Commands that came later are not carried out.
    pub(super) fn restore_events(&mut self, events: u64) {
        self.stash_head();
        let branch = &self.branches[self.active];
        let applied = branch.commands.partition_point(|(moment, _)| moment.events < events);
        let (at, checkpoint) = branch.checkpoints.before_event(events);
        self.run = checkpoint.boxed_clone();
        self.cursor = at;
        while self.cursor.applied < applied {
            let (moment, _) = self.branches[self.active].commands[self.cursor.applied];
            self.go_to(moment, u64::MAX);
            self.apply_next_command();
        }
        if self.run.now().events < events {
            self.go_until(SimTime(u64::MAX), events);
        }
        self.update_cursor();
    }
}
