//! How a session moves to a moment: from the nearest checkpoint before it, by repeating the same events and commands.

use std::sync::Arc;

use netsplit_sim::base::{Moment, SimTime};

use super::super::checkpoints::Position;
use super::super::cluster::Cluster;
use super::Session;

impl Session {
    pub(super) fn next_command_by(&self, until: SimTime) -> Option<Moment> {
        let next = self.branches[self.active].commands.get(self.at.applied);
        next.map(|(moment, _)| *moment).filter(|moment| moment.time <= until)
    }

    pub(super) fn carry_out_next(&mut self) {
        let (_, command) = &self.branches[self.active].commands[self.at.applied];
        self.cluster.apply(command).expect("the command was carried out at this moment before");
        self.at.applied += 1;
    }

    /// Processes the events that are due by a time, but none after event number `last_event`; keeps checkpoints on the way.
    /// Returns whether no more events are due.
    pub(super) fn go_until(&mut self, time: SimTime, last_event: u64) -> bool {
        loop {
            let checkpoints = &mut self.branches[self.active].checkpoints;
            let stop = checkpoints.due_at().max(self.cluster.now().events + 1).min(last_event);
            while self.cluster.now().events < stop {
                if !self.cluster.step_until(time) {
                    return true;
                }
            }
            self.at.moment = self.cluster.now();
            checkpoints.offer(self.at, &self.cluster);
            if stop == last_event {
                return self.cluster.next_event_at().is_none_or(|next| next > time);
            }
        }
    }

    /// Advances to a later moment, but not beyond event number `last_event`. Returns whether it got there.
    pub(super) fn go_to(&mut self, moment: Moment, last_event: u64) -> bool {
        let last_event = last_event.min(moment.events);
        if self.cluster.now().events < last_event {
            self.go_until(moment.time, last_event);
        }
        // In the run of another system, more events may be due by that time: it must not jump over them.
        let is_there = self.cluster.now().events == moment.events
            && self.cluster.next_event_at().is_none_or(|next| next >= moment.time);
        if is_there {
            self.cluster.advance_to(moment);
        }
        is_there
    }

    /// Advances to a moment of a record by at most `events` events. Returns whether it got there. The events may differ if
    /// another version recorded them: then only the time of the moment counts.
    pub(in crate::session) fn approach(&mut self, moment: Moment, events: u64) -> bool {
        let last = self.now().events.saturating_add(events);
        let is_there = self.go_to(moment, last);
        self.arrived();
        if is_there || (self.now().events == last && last < moment.events && self.cluster.halted().is_none()) {
            return is_there;
        }
        self.advance_some(moment.time, last - self.now().events)
    }

    /// Moves to a moment of the active branch, back or forward. `applied` is how many of its commands were carried out by then.
    pub(in crate::session) fn return_to(&mut self, moment: Moment, applied: usize) {
        self.stash_head();
        self.restore(Position { moment, applied });
    }

    pub(super) fn arrived(&mut self) {
        self.at.moment = self.cluster.now();
        let branch = &mut self.branches[self.active];
        if self.at >= branch.furthest {
            branch.furthest = self.at;
            branch.head = None;
        }
    }

    /// Keeps the world at the end of the branch before the cursor moves away from it.
    pub(super) fn stash_head(&mut self) {
        let branch = &mut self.branches[self.active];
        if self.at == branch.furthest {
            branch.head = Some(Arc::new(self.cluster.clone()));
        }
    }

    /// Moves to a position of the active branch, back or forward.
    pub(super) fn restore(&mut self, position: Position) {
        let branch = &self.branches[self.active];
        match branch.head.as_ref().filter(|_| position == branch.furthest) {
            Some(head) => {
                self.cluster = Cluster::clone(head);
                self.at = position;
            }
            None => {
                self.restart_before(position);
                self.run_to(position);
            }
        }
    }

    pub(super) fn restart_before(&mut self, position: Position) {
        let (at, cluster) = self.branches[self.active].checkpoints.before(position);
        self.cluster = cluster.clone();
        self.at = at;
    }

    /// Advances to a position. Carries out the branch's commands up to it, and no later ones.
    pub(super) fn run_to(&mut self, position: Position) {
        while self.at.applied < position.applied {
            let (moment, _) = self.branches[self.active].commands[self.at.applied];
            self.go_to(moment, u64::MAX);
            self.carry_out_next();
        }
        self.go_to(position.moment, u64::MAX);
        self.arrived();
    }

    /// Moves to just after event number `events`, at the time of that event. Commands that came later are not carried out.
    pub(super) fn restore_events(&mut self, events: u64) {
        self.stash_head();
        let branch = &self.branches[self.active];
        let applied = branch.commands.partition_point(|(moment, _)| moment.events < events);
        let (at, cluster) = branch.checkpoints.before_event(events);
        self.cluster = cluster.clone();
        self.at = at;
        while self.at.applied < applied {
            let (moment, _) = self.branches[self.active].commands[self.at.applied];
            self.go_to(moment, u64::MAX);
            self.carry_out_next();
        }
        if self.cluster.now().events < events {
            self.go_until(SimTime(u64::MAX), events);
        }
        self.arrived();
    }
}
