//! Playback of a recorded run from stop to stop.

use netsplit_session::lesson::{Stop, WaitUntil};
use netsplit_session::session::walk::EntryPoint;
use netsplit_sim::base::{SimDuration, SimTime};

use super::Playback;
use super::merges::MAX_SPREAD;
use super::pace::{Rate, ScreenTime, Speed, TimedSegment};

/// The most screen time for the way to a stop, in microseconds.
const STEP_US: u64 = 5_700_000;
/// Of a longer way, only this much is played at the usual pace.
const APPROACH: SimDuration = SimDuration::from_secs(4);
/// The screen time in which the rest is fast-forwarded.
const FAST_FORWARD: ScreenTime = ScreenTime(1_000_000);

impl Playback {
    /// Seeks to a stop, back or forward.
    pub fn seek_stop(&mut self, stop: Stop) {
        self.look_ahead_to(stop.time);
        self.session.seek_stop(stop);
        self.reset_at_cursor();
    }

    /// The cursor as a stop.
    pub fn stop(&mut self) -> Stop {
        self.session.stop()
    }

    /// Makes playback go to a stop within a few seconds, without pausing on the way. `None` returns to normal playback.
    pub fn play_up_to(&mut self, stop: Option<Stop>) {
        self.stop_at(stop.map(|stop| stop.time));
        // Playback ends as soon as a condition holds, which would cut short a hold at the stop.
        let exact = stop.filter(|stop| stop.within.is_some());
        self.stop_when(exact.map(|stop| (WaitUntil::replayed_to(stop), EntryPoint::default())));
        let approach = stop.and_then(|stop| stop.time.0.checked_sub(APPROACH.0)).map(SimTime);
        let fast_forward = approach.map(|until| TimedSegment { until, budget: FAST_FORWARD, is_constant_rate: true });
        let is_far = |segment: &TimedSegment| segment.until > self.session.now().time + SimDuration::from_secs(1);
        self.set_schedule(fast_forward.filter(is_far).into_iter().collect(), Vec::new());
        self.tempo_to_stop = stop.map(|stop| self.tempo_to(stop.time));
    }

    /// How much faster than its pace the way to a time must be played, in percent. A speed that the user chose stays.
    fn tempo_to(&mut self, time: SimTime) -> u64 {
        // The stage can show a merge or a step-down at the stop only if it knows how that goes on.
        self.look_ahead_to(time + MAX_SPREAD);
        if matches!(self.speed, Speed::Fixed(rate) if rate != Rate::REAL) {
            return 100;
        }
        let mut planned = None;
        while planned != Some(self.pace.planned_through()) && self.pace.planned_through().1 <= time {
            planned = Some(self.pace.planned_through());
            self.plan(ScreenTime(self.pace.planned_through().0.0 + STEP_US));
        }
        self.plan(self.screen);
        (self.pace.screen_at(time + SimDuration(1)).0.saturating_mul(100)).div_ceil(STEP_US).max(100)
    }

    /// The times up to `end` at which the run pauses by itself, for a merge, a step-down or a read of siblings.
    pub fn pause_times(&mut self, end: SimTime) -> Vec<SimTime> {
        self.look_ahead_to(end);
        let next = |time: &SimTime| self.first_pause_from(*time + SimDuration(1));
        std::iter::successors(self.first_pause_from(SimTime::ZERO), next).take_while(|time| *time <= end).collect()
    }
}
