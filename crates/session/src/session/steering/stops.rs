//! Moves a session to a stop, which can lie between two events or commands with the same timestamp.

use netsplit_sim::base::{Moment, SimTime};

use super::Session;
use crate::lesson::{Counts, Stop};

impl Session {
    /// The cursor as a stop.
    #[must_use]
    pub fn stop(&mut self) -> Stop {
        let Moment { time, events } = self.now();
        let counts = Counts { events, commands: self.cursor.applied as u32 };
        Stop { time, within: (self.next_at() == Some(time)).then_some(counts) }
    }

    /// Whether the cursor is at a stop or beyond it.
    #[must_use]
    pub fn has_reached(&self, stop: Stop) -> bool {
        let now = self.now();
        let is_far_enough =
            |counts: Counts| now.events >= counts.events && self.cursor.applied >= self.commands_by(stop);
        now.time > stop.time || now.time == stop.time && stop.within.is_none_or(is_far_enough)
    }

    /// Advances to a stop by at most `events` events. Returns whether it has got as far as it can.
    pub fn advance_to_stop(&mut self, stop: Stop, events: u64) -> bool {
        let Some(counts) = stop.within else { return self.advance_some(stop.time, events) };
        let last = self.now().events.saturating_add(events);
        while self.cursor.applied < self.commands_by(stop) {
            let (moment, _) = self.branches[self.active].commands[self.cursor.applied];
            if !self.go_to(moment, last) {
                self.update_cursor();
                return self.run.halted().is_some();
            }
            self.apply_next_command();
        }
        // The next command must find the run as it was recorded, whatever the stop's counts say.
        let next = self.next_command_by(stop.time).map_or(u64::MAX, |moment| moment.events);
        let target = Moment { time: stop.time, events: counts.events.min(next) };
        let is_there = self.has_reached(stop) || self.go_to(target, last);
        let is_out_of_events = !is_there && self.now().events == last && last < target.events;
        if !is_there && !is_out_of_events {
            // Another version of the engine has other events, so only the time counts.
            return self.advance_some(stop.time, last.saturating_sub(self.now().events));
        }
        self.update_cursor();
        is_there
    }

    /// Seeks to a stop, back or forward.
    pub fn seek_stop(&mut self, stop: Stop) {
        if stop.within.is_none() {
            return self.seek(stop.time);
        }
        match stop.time.0.checked_sub(1) {
            Some(just_before) => self.seek(SimTime(just_before)),
            None => self.return_to(Moment::default(), self.edit_count()),
        }
        while !self.advance_to_stop(stop, u64::MAX) {}
    }

    /// How many commands have been carried out at a stop.
    fn commands_by(&self, stop: Stop) -> usize {
        let commands = &self.branches[self.active].commands;
        let earlier = commands.partition_point(|(moment, _)| moment.time < stop.time);
        let all = commands.partition_point(|(moment, _)| moment.time <= stop.time);
        stop.within.map_or(all, |counts| (counts.commands as usize).clamp(earlier, all))
    }
}
