//! Two playbacks side by side on one clock. The slower of their two paces counts, so that no key moment of either is rushed.
//! Each keeps its own position in its own pace, from which its messages are drawn and its captions are made.

use netsplit_sim::base::SimTime;

use super::{EVENTS_A_TICK, Playback, Ticked, happened};
use crate::pace::ScreenTime;

impl Playback {
    /// Advances this run and the one beside it by this many microseconds of screen time.
    pub fn tick_beside(&mut self, other: &mut Self, passed_us: u64) -> Ticked {
        if !self.is_playing {
            return Ticked::default();
        }
        let (before, done) = (self.session.now(), [happened(&self.session), happened(&other.session)]);
        let targets = [self.target(passed_us), other.target(passed_us)];
        let last = self.last();
        let reach = self.pace.sim_at(targets[0]).min(other.pace.sim_at(targets[1]));
        let (_, is_over) = self.go_on(reach.min(last).max(before.time));
        let now = self.session.now();
        other.session.advance_some(now.time, EVENTS_A_TICK);
        self.stand(targets[0], now.time, passed_us);
        other.stand(targets[1], now.time, passed_us);
        let has_ended = is_over || now.time >= last || self.session.cluster().halted().is_some();
        self.is_playing = !has_ended;
        let has_events = done != [happened(&self.session), happened(&other.session)];
        Ticked { has_moved: true, has_events, has_ended }
    }

    /// Moves to the position in its own pace of a time that both have reached. While the other run is the slower one, this
    /// run's pace stands still, and screen time passes all the same.
    fn stand(&mut self, target: ScreenTime, time: SimTime, passed_us: u64) {
        let before = self.screen;
        let is_slower = self.pace.sim_at(target) <= time;
        self.screen = if is_slower { target } else { self.pace.screen_at(time).clamp(before, target) };
        self.passed += passed_us.min(super::TICK_MAX).saturating_sub(self.screen.0 - before.0);
        self.look();
    }

    /// Seeks to the time of another playback, wherever that came from. Returns whether it had to move.
    pub fn follow(&mut self, other: &Self) -> bool {
        if self.speed != other.speed {
            self.set_speed(other.speed);
        }
        let time = other.session.now().time;
        if time == self.session.now().time {
            return false;
        }
        self.session.seek(time);
        self.begin_here();
        true
    }

    /// Steps forward by one event or command of this run. If the run beside it has the next event, lets time pass to that
    /// instead. Returns whether there was one.
    pub fn step_beside(&mut self, other: &mut Self) -> bool {
        let (own, beside) = (self.session.next_at(), other.session.next_at());
        match beside {
            Some(beside) if own.is_none_or(|own| beside < own) => {
                self.is_playing = false;
                if self.stop_at.is_some_and(|last| beside > last) {
                    return false;
                }
                self.session.advance(beside);
                self.begin_here();
                true
            }
            Some(_) | None => self.step(),
        }
    }
}
