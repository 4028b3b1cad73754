//! Plays a run under load. The run lives outside the reactive graph, and the moment on screen is published as a signal.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_load::lesson::SPEEDS;
use netsplit_load::{Action, LoadScenario, Problem, SAMPLE_INTERVAL, Setting, Settings};
use netsplit_load_view::load::{LoadRun, Moment, Replay, Topic};
use netsplit_sim::base::{SimDuration, SimTime};

use super::source::{Opened, keep_in_address};
use crate::ui::kit::playhead::{BackButton, Playhead};
use crate::ui::kit::prefs::prefers_reduced_motion;
use crate::ui::kit::time_slice::{TimeSlice, now};

/// The least time between two frames, in milliseconds.
const FRAME_MS: u32 = 10;
const FIRST_SAMPLE: SimTime = SimTime(SAMPLE_INTERVAL.0);
/// While a run catches up, drawing it more often than this would only slow that down.
const CATCH_UP_FRAME_MS: f64 = 250.0;

/// Plays a run under load, and exposes its playhead, settings and current moment as signals.
#[derive(Clone, Copy)]
pub(crate) struct Player {
    run: StoredValue<LoadRun, LocalStorage>,
    /// Where the playhead is. `moment` is earlier while the run is behind.
    pub(crate) time: RwSignal<SimTime>,
    pub(crate) moment: RwSignal<Arc<Moment>>,
    /// The settings at the playhead.
    pub(crate) settings: RwSignal<Settings>,
    pub(crate) playhead: Playhead,
    pub(crate) is_behind: RwSignal<bool>,
    pub(crate) chosen_shard: RwSignal<Option<usize>>,
    /// The shards that show a lesson's result, which are outlined.
    pub(crate) marked_shards: RwSignal<Vec<usize>>,
    pub(crate) error: RwSignal<Option<String>>,
    /// Whether the user may give any action. In a lesson, that depends on the step.
    is_free: StoredValue<bool>,
    /// Where playing again starts, and where playback stops if that is before the run's end.
    span: StoredValue<(SimTime, Option<SimTime>)>,
    /// A lesson's run isn't kept in the address bar, and has less room.
    is_in_lesson: bool,
}

/// Simulates a run that isn't on the stage.
pub(crate) async fn simulate_in_slices(run: &mut LoadRun, until: SimTime) {
    let mut slice = TimeSlice::start();
    while run.step_towards(until.max(FIRST_SAMPLE)) {
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
}

impl Player {
    /// A player that is paused at the beginning of a run.
    pub(crate) fn new(scenario: LoadScenario, topic: Topic, is_in_lesson: bool) -> Result<Self, String> {
        let mut run = LoadRun::new(scenario, topic).map_err(|problem| problem.message)?;
        run.step_towards(FIRST_SAMPLE);
        let first = run.moment(FIRST_SAMPLE).expect("a valid scenario has a sample");
        let player = Self {
            run: StoredValue::new_local(run),
            time: RwSignal::new(FIRST_SAMPLE),
            settings: RwSignal::new(first.settings),
            moment: RwSignal::new(Arc::new(first)),
            playhead: Playhead::paused(&SPEEDS),
            is_behind: RwSignal::new(false),
            chosen_shard: RwSignal::new(None),
            marked_shards: RwSignal::new(Vec::new()),
            error: RwSignal::new(None),
            is_free: StoredValue::new(!is_in_lesson),
            span: StoredValue::new((SimTime::ZERO, None)),
            is_in_lesson,
        };
        player.drive();
        Ok(player)
    }

    /// Creates the player for an opened scenario. It plays from the start, unless the link names a moment or the user
    /// prefers reduced motion, in which case it opens paused.
    pub(super) fn start(opened: &Opened) -> Result<Self, String> {
        let player = Self::new(opened.scenario.clone(), opened.topic, false)?;
        // With reduced motion, nothing plays by itself, so the run opens after its first events.
        let events_end = opened.scenario.schedule.last().map_or(SimTime::ZERO, |(time, _)| *time);
        let start = opened.start.or_else(|| prefers_reduced_motion().then(|| events_end + SimDuration::from_secs(8)));
        player.playhead.is_playing.set(start.is_none());
        player.go_to(start.unwrap_or(FIRST_SAMPLE));
        Ok(player)
    }

    /// Switches to another run, paused at `start`.
    pub(crate) fn open(self, run: LoadRun, start: SimTime, stop: Option<SimTime>) {
        self.run.set_value(run);
        self.span.set_value((if stop == Some(start) { SimTime::ZERO } else { start }, stop));
        self.chosen_shard.set(None);
        self.seek(start);
    }

    /// Whether the moment on screen is far from the playhead, so that its figures would mislead.
    pub(crate) fn is_catching_up(self) -> bool {
        self.time.get().0.abs_diff(self.moment.read().time.0) > 2_000_000 && self.is_behind.get()
    }

    /// Where playback stops.
    pub(crate) fn end(self) -> SimTime {
        let end = self.read(LoadRun::end);
        self.span.get_value().1.map_or(end, |stop| stop.min(end))
    }

    /// Plays, unless the playhead is at the end.
    pub(crate) fn play_on(self) {
        self.playhead.is_playing.set(self.time.get_untracked() < self.end());
    }

    /// Lets the stage offer its faults, or takes them away.
    pub(crate) fn allow_actions(self, is_free: bool) {
        if self.is_free.get_value() != is_free {
            self.is_free.set_value(is_free);
            self.publish();
        }
    }

    /// Whether the user may press a button on the stage. Tracked.
    pub(crate) fn allows(self, action: Action) -> bool {
        self.moment.read().is_free
            || action.setting().is_some_and(|it| self.read(|run| run.setup().allow.contains(&it)))
    }

    /// Moves the playhead to what a picture offers to show.
    pub(crate) fn replay(self, Replay { time, first, plays, .. }: Replay) {
        self.seek(if time <= self.end() { time } else { first });
        self.playhead.is_playing.set(plays);
    }

    /// Lets the playhead advance the run, in steps of its resolution.
    fn drive(self) {
        // The simulated microseconds that haven't made a whole step yet.
        let rest = StoredValue::new(0_u64);
        self.playhead.drive(FRAME_MS, move |seconds| {
            if self.is_behind.get_untracked() {
                return;
            }
            let passed = self.moment.read_untracked().playback(SimDuration((seconds * 1e6) as u64));
            let (due, time) = (rest.get_value() + passed.0, self.time.get_untracked());
            let step = self.read(LoadRun::resolution).0;
            rest.set_value(due % step);
            if due >= step {
                self.go_to(time + SimDuration(due));
            } else if due >= SAMPLE_INTERVAL.0 / 2 {
                // With fifty shards, simulating a sample and drawing it don't fit into one frame together.
                let next = (time + SAMPLE_INTERVAL).min(self.end());
                self.run.write_value().step_towards(next);
            }
        });
    }

    /// The buttons that undo, play and change the speed.
    pub(crate) fn buttons(self) -> AnyView {
        let (is_enabled, press) = (Signal::derive(move || self.can_undo()), Callback::new(move |()| self.undo()));
        self.playhead.buttons(BackButton { label: "Undo", is_enabled, press }, Callback::new(move |()| self.toggle()))
    }

    /// Sets where playback stops. Without a time, it goes on to the run's end.
    pub(crate) fn stop_at(self, stop: Option<SimTime>) {
        self.span.update_value(|span| span.1 = stop);
    }

    /// Calls `of` with the run, and returns its result. Not tracked.
    pub(crate) fn read<T>(self, of: impl FnOnce(&LoadRun) -> T) -> T {
        self.run.with_value(of)
    }

    /// The index of the selected shard: the one that the user chose, or else the moment's default.
    pub(crate) fn selected(self) -> usize {
        self.moment.read().selected_shard(self.chosen_shard.get())
    }

    /// Moves the playhead, and simulates up to it in time slices.
    fn go_to(self, time: SimTime) {
        let time = SimTime(time.0 - time.0 % self.read(LoadRun::resolution).0).min(self.end());
        let time = time.max(self.read(LoadRun::earliest)).max(FIRST_SAMPLE);
        self.time.set(time);
        self.settings.set(self.read(|run| run.settings_at(time)));
        let mut slice = TimeSlice::start();
        if self.is_behind.get_untracked() || self.simulate(&slice) {
            return self.publish();
        }
        self.is_behind.set(true);
        spawn_local(async move {
            let mut drawn_at = now();
            loop {
                slice.yield_now().await;
                if self.simulate(&slice) {
                    break;
                }
                if now() - drawn_at >= CATCH_UP_FRAME_MS {
                    drawn_at = now();
                    self.publish();
                }
            }
            self.is_behind.set(false);
            self.publish();
        });
    }

    /// Returns whether the run has reached the playhead.
    fn simulate(self, slice: &TimeSlice) -> bool {
        let (time, mut run) = (self.time.get_untracked(), self.run.write_value());
        while run.step_towards(time) {
            if slice.is_over() {
                return run.has_reached(time);
            }
        }
        true
    }

    /// Updates the `moment` signal to the playhead, or as far as has been simulated, and pauses at the end.
    fn publish(self) {
        let (time, end) = (self.time.get_untracked().min(self.read(LoadRun::reached)), self.end());
        let moment = self.run.write_value().moment(time);
        if let Some(mut moment) = moment {
            (moment.is_compact, moment.is_free) = (self.is_in_lesson, self.is_free.get_value());
            self.moment.set(Arc::new(moment));
        }
        if time >= end {
            self.playhead.is_playing.set(false);
        }
    }

    /// Pauses, and moves the playhead to `time`.
    pub(crate) fn seek(self, time: SimTime) {
        self.playhead.is_playing.set(false);
        self.go_to(time);
    }

    /// Pauses and updates the URL, or plays, rewinding first if playback has reached its end.
    pub(crate) fn toggle(self) {
        if self.playhead.is_playing.get_untracked() {
            self.playhead.is_playing.set(false);
            return self.update_address();
        }
        if self.time.get_untracked() >= self.end() {
            self.go_to(self.span.get_value().0);
        }
        self.playhead.is_playing.set(true);
    }

    /// Writes the run's scenario and the playhead's time to the URL, except in a lesson.
    pub(crate) fn update_address(self) {
        if !self.is_in_lesson {
            self.read(|run| keep_in_address(run.scenario(), self.time.get_untracked()));
        }
    }

    /// Makes a change at the playhead, which moves on to the end of its sample for that, or shows why it can't be made.
    fn edit(self, change: impl FnOnce(&mut LoadRun, SimTime) -> Result<(), Problem>) {
        let time = SimTime(self.time.get_untracked().0.next_multiple_of(SAMPLE_INTERVAL.0));
        let was_over = time >= self.end();
        let result = change(&mut self.run.write_value(), time);
        self.error.set(result.err().map(|problem| problem.message));
        if was_over {
            self.playhead.is_playing.set(true);
        }
        self.go_to(time);
        self.update_address();
    }

    /// A lesson's step can't run on past its end, so a change made there replays it.
    pub(crate) fn set(self, setting: Setting, value: u64) {
        if let (start, Some(_)) = self.span.get_value()
            && self.time.get_untracked() >= self.end()
        {
            self.go_to(start);
            self.playhead.is_playing.set(true);
        }
        self.edit(|run, time| run.act(time, Action::Set(setting, value)));
    }

    /// A fault shows only once time moves on, so this plays the run.
    pub(crate) fn act(self, action: Action) {
        // Otherwise the selection would move on to another shard once this one is healed.
        self.chosen_shard.set(Some(untrack(|| self.selected())));
        self.playhead.is_playing.set(true);
        self.edit(|run, time| run.act(time, action));
    }

    /// Plays the run again, with the settings at the playhead applied from the start.
    pub(crate) fn replay_with_changes(self) {
        self.edit(LoadRun::apply_from_the_start);
        self.go_to(SimTime::ZERO);
        self.playhead.is_playing.set(true);
        self.update_address();
    }

    /// Whether there is a change to the run that can be undone. Tracked.
    pub(crate) fn can_undo(self) -> bool {
        self.moment.track();
        self.read(LoadRun::can_undo)
    }

    /// Undoes the user's last change to the run.
    pub(crate) fn undo(self) {
        self.edit(|run, _| {
            run.undo();
            Ok(())
        });
    }
}
