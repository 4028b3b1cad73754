//! Playback of a session: a cursor that moves with screen time, and a lookahead beyond it from which the pace and
//! captions are computed. Playback decides when the session advances; the session decides what happens. The lookahead
//! is never shown.
//!
//! The run does not depend on the number or length of ticks: a tick only says how far to advance.

pub mod caption;
pub mod decisive_moment;
pub mod demo_start;
pub(crate) mod deposed;
mod following;
pub mod halt_notice;
mod interventions;
mod loader;
mod lookahead;
pub(crate) mod merges;
pub mod pace;
pub(crate) mod pauses;
mod saved_view;
mod side_by_side;
mod stops;
pub mod undo;

use netsplit_check::InvariantViolation;
use netsplit_session::lesson::{Scenario, WaitUntil};
use netsplit_session::session::Session;
use netsplit_session::session::walk::{self, EntryPoint, StepProgress};
use netsplit_sim::base::{SimDuration, SimTime};

use self::caption::{Caption, CaptionScheduler};
use self::pace::{Pace, Rate, ScreenTime, Speed, TimedSegment};
use crate::text::describe::Names;
use crate::trace::index::{Prominence, TraceIndex};
pub use loader::PlaybackLoader;
pub(crate) use lookahead::EFFECTS_KNOWN;
use lookahead::Lookahead;
pub use saved_view::{SavedComparison, SavedStory, SavedView, decode_positions, encode_positions};

/// Plays a simulation session like a video: tracks the position shown (the cursor), the speed and the captions.
#[derive(Debug)]
pub struct Playback {
    session: Session,
    lookahead: Lookahead,
    speed: Speed,
    pace: Pace,
    /// The cursor in the screen time of the current pace.
    screen: ScreenTime,
    captions: CaptionScheduler,
    /// The last notable caption. It persists during routine activity.
    last_notable: Option<Caption>,
    /// Screen time that passed before the current pace began. Captions continue across that.
    screen_offset: u64,
    /// How many key events and invariant violations were offered to the caption scheduler.
    offered: (usize, usize),
    /// Records before this one get no caption.
    caption_from: u64,
    is_playing: bool,
    /// The segments of the run that are each played within a screen-time budget.
    segments: Vec<TimedSegment>,
    /// The simulated times at which playback pauses automatically.
    pause_points: Vec<SimTime>,
    /// On the way to a stop, where playback doesn't pause by itself: how fast the pace is played, in percent.
    tempo_to_stop: Option<u64>,
    /// The time at which playback stops.
    stop_at: Option<SimTime>,
    /// The condition on which playback stops, and the starting point of its time limit.
    stop_when: Option<(WaitUntil, EntryPoint)>,
}

/// What changed when playback advanced by one animation frame.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TickResult {
    /// Whether the display needs to be redrawn.
    pub has_moved: bool,
    /// Whether any event or command was processed, or a hold began or ended, as opposed to only time passing.
    pub has_events: bool,
    /// Whether playback has come to its end.
    pub has_ended: bool,
}

/// The most simulation events per animation frame, so that a frame stays short. The run is then played slower than
/// requested.
const MAX_EVENTS_PER_TICK: u64 = 20_000;

/// The most screen time that one animation frame advances playback by, in microseconds, so that a tab that was hidden
/// does not jump ahead.
const TICK_MAX: u64 = 250_000;

/// How much screen time is planned ahead at adaptive speeds. A fixed speed needs no plan.
const PLAN_AHEAD: ScreenTime = ScreenTime(1_500_000);

/// How far ahead [`Playback::step_to_next_message`] looks.
const NEXT_MESSAGE_WITHIN: SimDuration = SimDuration::from_secs(1);

/// The number of events processed and of commands applied so far. Commands do not count as events.
#[must_use]
pub fn progress_counts(session: &Session) -> (u64, usize) {
    (session.now().events, session.applied())
}

impl Playback {
    /// Creates a paused playback of a session, at the session's current position.
    #[must_use]
    pub fn new(session: Session, speed: Speed) -> Self {
        PlaybackLoader::new(session).finish(speed)
    }

    /// Like [`Playback::new`], but does not check invariants until [`Playback::enable_invariants`] is called.
    #[must_use]
    pub fn without_invariants(session: Session, speed: Speed) -> Self {
        let lookahead = Lookahead::without_invariants(&session);
        Self::with_lookahead(session, lookahead, speed)
    }

    /// Checks all invariants from now on, and retroactively for the run so far. Nothing else changes.
    pub fn enable_invariants(&mut self) {
        if self.lookahead.checks_invariants() {
            return;
        }
        let through = self.lookahead.known_through();
        self.lookahead.restart(&self.session, true);
        // The current plan relies on the lookahead reaching this far.
        while self.lookahead.known_through() < through && self.lookahead.advance() {}
    }

    /// Creates a paused playback from a session and `lookahead`, a copy of it that is simulated ahead of what is shown.
    fn with_lookahead(session: Session, lookahead: Lookahead, speed: Speed) -> Self {
        let pace = Pace::new(speed, session.now().time);
        let mut playback = Self {
            session,
            lookahead,
            speed,
            pace,
            screen: ScreenTime(0),
            captions: CaptionScheduler::default(),
            last_notable: None,
            screen_offset: 0,
            offered: (0, 0),
            caption_from: 0,
            is_playing: false,
            segments: Vec::new(),
            pause_points: Vec::new(),
            tempo_to_stop: None,
            stop_at: None,
            stop_when: None,
        };
        playback.reset_at_cursor();
        playback
    }

    /// The session at the moment that is shown.
    #[must_use]
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The trace index of everything that this branch has run, plus what was simulated ahead. Callers must not show
    /// anything beyond `Playback::known_records`.
    #[must_use]
    pub fn trace_index(&self) -> &TraceIndex {
        self.lookahead.trace_index()
    }

    /// The number of trace records before the playback position.
    #[must_use]
    pub fn records_at_cursor(&self) -> u64 {
        self.session.cluster().record_count()
    }

    /// The number of records that may be shown: those up to the furthest point that this branch has reached.
    #[must_use]
    pub fn known_records(&self) -> u64 {
        self.session.furthest().world().map_or(0, |cluster| cluster.record_count())
    }

    /// The invariant violations up to the playback position.
    pub fn violations(&self) -> impl Iterator<Item = InvariantViolation> {
        let now = self.session.now();
        self.lookahead.violations().filter(move |broken| broken.at <= now)
    }

    /// The current plan of which simulated time is shown at which screen time.
    #[must_use]
    pub fn pace(&self) -> &Pace {
        &self.pace
    }

    /// The playback position in screen time, counted from the start of the current `Pace` plan.
    #[must_use]
    pub fn screen(&self) -> ScreenTime {
        self.screen
    }

    #[must_use]
    pub fn speed(&self) -> Speed {
        self.speed
    }

    #[must_use]
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// The caption (a sentence about a recent event) that is currently shown.
    #[must_use]
    pub fn caption(&self) -> Option<&Caption> {
        self.captions.shown()
    }

    /// The last caption that marked a turning point or affected clients.
    #[must_use]
    pub fn last_notable_caption(&self) -> Option<&Caption> {
        self.last_notable.as_ref()
    }

    /// Starts or resumes playback, unless the run has halted.
    pub fn play(&mut self) {
        if self.end_of_followed().is_some_and(|end| end <= self.session.now().time) {
            self.restart_pace();
        }
        self.is_playing = self.session.cluster().halted().is_none();
    }

    pub fn pause(&mut self) {
        self.is_playing = false;
    }

    /// Plays each segment within its screen-time budget, and pauses at each of `pause_points` until playback is
    /// resumed.
    pub fn set_schedule(&mut self, segments: Vec<TimedSegment>, pause_points: Vec<SimTime>) {
        (self.segments, self.pause_points) = (segments, pause_points);
        self.restart_pace();
    }

    /// Stops playback at a time. `None` removes the limit.
    pub fn stop_at(&mut self, time: Option<SimTime>) {
        self.stop_at = time;
    }

    /// Stops playback at the event that meets a condition, or at the condition's time limit, counted from the given
    /// starting point. The condition is checked after every event, so even a momentary one is caught at any frame rate.
    /// `None` removes it.
    pub fn stop_when(&mut self, until: Option<(WaitUntil, EntryPoint)>) {
        self.stop_when = until;
    }

    /// Captions only records from this one on, so that a story starting mid-run does not mention earlier events.
    pub fn start_captions_at(&mut self, record: u64) {
        self.caption_from = record;
        self.reset_at_cursor();
        let (now, watched) = (self.session.now().time, self.total_screen_time());
        let names = Names::new(self.session.cluster().config());
        let trace_index = self.lookahead.trace_index();
        for (place, event) in trace_index.key_events()[..self.offered.0].iter().enumerate() {
            if event.when.record.0 >= record && event.when.at == now {
                let caption = caption::for_event(trace_index, &names, place);
                caption.into_iter().for_each(|caption| {
                    self.captions.offer(caption, watched);
                });
            }
        }
    }

    /// Changes the speed from here on.
    pub fn set_speed(&mut self, speed: Speed) {
        self.speed = speed;
        self.restart_pace();
    }

    /// Advances by this many microseconds of screen time.
    pub fn tick(&mut self, passed_us: u64) -> TickResult {
        if !self.is_playing {
            return TickResult::default();
        }
        let done = (progress_counts(&self.session), self.held_for().is_some());
        let target = self.target_screen_time(passed_us);
        let last = self.end_time();
        let (is_there, is_over) = self.advance_session(self.pace.sim_at(target).min(last));
        if is_there && !is_over {
            self.screen = target;
        } else {
            self.screen = self.pace.screen_at(self.session.now().time).max(self.screen);
        }
        self.lookahead.catch_up_with(&self.session);
        self.update_captions();
        let now = self.session.now();
        let has_ended =
            is_over || now.time >= last && self.held_for().is_none() || self.session.cluster().halted().is_some();
        self.is_playing = !has_ended;
        if has_ended {
            self.captions.on_stop(now.time, self.total_screen_time());
            self.update_last_notable();
        }
        let has_events = (progress_counts(&self.session), self.held_for().is_some()) != done;
        TickResult { has_moved: target > ScreenTime(0), has_events, has_ended }
    }

    /// For how many microseconds of screen time the clock has held for an animation at the cursor, if it does.
    #[must_use]
    pub fn held_for(&self) -> Option<u64> {
        self.pace.hold_at(self.screen).filter(|(time, _)| *time == self.session.now().time).map(|(_, passed)| passed)
    }

    /// The seconds on screen since a simulated time that has passed. What happened before the last seek is long ago.
    #[must_use]
    pub fn seconds_since(&self, time: SimTime) -> f32 {
        if time < self.pace.start() {
            return f32::INFINITY;
        }
        self.screen.0.saturating_sub(self.pace.screen_at(time).0) as f32 / 1e6
    }

    /// Whether playback is too fast for single requests to be followed.
    #[must_use]
    pub fn is_blurred(&self) -> bool {
        self.pace.followed().is_none() && matches!(self.speed, Speed::Fixed(rate) if rate >= Rate::BLURRED)
    }

    /// The screen time to advance to after `passed_us` microseconds, limited to how far playback could be planned.
    fn target_screen_time(&mut self, passed_us: u64) -> ScreenTime {
        let wanted = ScreenTime(self.screen.0 + passed_us.min(TICK_MAX) * self.tempo_to_stop.unwrap_or(100) / 100);
        let lookahead = if matches!(self.pace.speed(), Speed::Fixed(_)) { ScreenTime(0) } else { PLAN_AHEAD };
        self.plan(ScreenTime(wanted.0 + lookahead.0));
        let (planned, _) = self.pace.planned_through();
        wanted.min(planned)
    }

    /// Where the time axis ends, if the run is a space-time diagram.
    #[must_use]
    pub fn diagram_end(&self) -> Option<SimTime> {
        self.session.cluster().drawn().map(|_| self.session.scenario().until)
    }

    /// Whether playing would show nothing more.
    #[must_use]
    pub fn is_at_end(&self) -> bool {
        self.session.now().time >= self.end_time() && self.held_for().is_none()
            || self.session.cluster().halted().is_some()
    }

    /// The time at which playback ends.
    fn end_time(&self) -> SimTime {
        // A pause comes after the hold of its instant.
        let from = self.session.now().time + SimDuration(u64::from(self.held_for().is_none()));
        let pause_point = self.pause_points.iter().copied().find(|pause_point| *pause_point >= from);
        pause_point
            .into_iter()
            .chain(self.first_pause_from(from).filter(|_| self.tempo_to_stop.is_none()))
            .chain(self.stop_at)
            .chain(self.end_of_followed().filter(|end| *end >= from))
            .chain(self.diagram_end())
            .chain([Scenario::UNTIL_MAX])
            .min()
            .unwrap_or(Scenario::UNTIL_MAX)
    }

    /// Advances the session to a time, as far as one frame allows. Returns whether it got there, and whether the stop
    /// condition is met or its limit is over.
    fn advance_session(&mut self, wanted: SimTime) -> (bool, bool) {
        let until = wanted.max(self.session.now().time);
        let Some((end, since)) = &self.stop_when else {
            return (self.session.advance_some(until, MAX_EVENTS_PER_TICK), false);
        };
        let (is_there, progress) = walk::play(&mut self.session, end, since, until, MAX_EVENTS_PER_TICK);
        (is_there, progress != StepProgress::Open)
    }

    /// Steps forward by one event or command. Returns whether there was one.
    pub fn step(&mut self) -> bool {
        self.is_playing = false;
        if self.stop_at.is_some_and(|last| self.session.now().time >= last) {
            return false;
        }
        let stepped = self.session.step();
        self.reset_at_cursor();
        stepped
    }

    /// Pauses where the next message that isn't routine traffic arrives or is dropped. Without one in flight, it only
    /// pauses.
    pub fn step_to_next_message(&mut self) {
        self.is_playing = false;
        let now = self.session.now().time;
        while self.lookahead.known_through() < now + NEXT_MESSAGE_WITHIN && self.lookahead.advance() {}
        let foreground =
            self.trace_index().messages().iter().filter(|message| message.prominence() == Prominence::Token);
        let ends = foreground.filter_map(|message| Some(message.end?.at)).filter(|end| *end > now);
        if let Some(next) = ends.min() {
            self.seek(self.stop_at.map_or(next, |last| next.min(last.max(now))));
        }
    }

    /// Steps back by one event. Returns whether there was one.
    pub fn step_back(&mut self) -> bool {
        self.is_playing = false;
        let stepped = self.session.step_back();
        self.reset_at_cursor();
        stepped
    }

    /// Seeks to a time, back or forward.
    pub fn seek(&mut self, time: SimTime) {
        self.session.seek(time.min(Scenario::UNTIL_MAX));
        self.reset_at_cursor();
    }

    /// Resynchronizes the run that is simulated ahead, the pace and the captions after the playback position has
    /// jumped.
    fn reset_at_cursor(&mut self) {
        self.lookahead.catch_up_with(&self.session);
        self.restart_pace();
        let now = self.session.now().time;
        let broken: Vec<InvariantViolation> = self.violations().collect();
        let names = Names::new(self.session.cluster().config());
        self.captions = CaptionScheduler::default();
        self.last_notable =
            caption::last_notable(self.lookahead.trace_index(), &names, (self.caption_from, self.records_at_cursor()));
        let latest = caption::latest_at(self.lookahead.trace_index(), &names, &broken, now);
        let is_new = |caption: &Caption| caption.record.is_none_or(|record| record.0 >= self.caption_from);
        if let Some(caption) = latest.filter(is_new) {
            self.captions.offer(caption, self.total_screen_time());
        }
        self.offered = (self.events_before_cursor(), broken.len());
    }

    /// Starts a new mapping from screen time to simulated time at the playback position.
    fn restart_pace(&mut self) {
        self.screen_offset += self.screen.0;
        let now = self.session.now().time;
        let segments = self.segments.iter().copied().filter(|segment| segment.until > now).collect();
        // A diagram shows time as distance, so it must pass evenly.
        let is_even = self.diagram_end().is_some() && !matches!(self.speed, Speed::Fixed(_));
        let speed = if is_even { Speed::Fixed(Rate::REAL) } else { self.speed };
        self.pace = Pace::new(speed, now).with_segments(segments);
        self.screen = ScreenTime(0);
    }

    /// The number of notable events in the trace index before the playback position.
    #[must_use]
    pub fn events_before_cursor(&self) -> usize {
        let seen = self.records_at_cursor();
        self.lookahead.trace_index().key_events().partition_point(|event| event.when.record.0 < seen)
    }

    /// The screen time played so far, across seeks and speed changes. Captions are timed by it.
    #[must_use]
    pub fn total_screen_time(&self) -> ScreenTime {
        ScreenTime(self.screen_offset + self.screen.0)
    }

    /// Plans the playback pace up to a screen time, simulating ahead as far as that takes.
    fn plan(&mut self, through: ScreenTime) {
        self.lookahead.catch_up_with(&self.session);
        loop {
            self.pace.plan(self.lookahead.trace_index(), self.lookahead.known_through());
            let (planned, _) = self.pace.planned_through();
            if planned >= through || !self.lookahead.advance() {
                break;
            }
        }
        let now = self.session.now().time;
        self.pace.set_holds_after(now, [self.step_down_holds(now), self.merge_holds(now)].concat());
    }

    /// Offers the caption scheduler everything that is new since the last call.
    fn update_captions(&mut self) {
        let (now, events) = (self.total_screen_time(), self.events_before_cursor());
        let names = Names::new(self.session.cluster().config());
        let broken: Vec<Caption> =
            self.violations().skip(self.offered.1).map(|it| caption::for_violation(&it)).collect();
        for event in self.offered.0..events {
            if let Some(caption) = caption::for_event(self.lookahead.trace_index(), &names, event) {
                self.captions.offer(caption, now);
            }
        }
        self.offered = (events, self.offered.1 + broken.len());
        for caption in broken {
            self.captions.offer(caption, now);
        }
        self.captions.tick(now);
        self.update_last_notable();
    }

    /// Remembers the current caption if it is notable, so that it stays available during routine activity.
    fn update_last_notable(&mut self) {
        let is_new = |caption: &&Caption| caption.is_notable() && self.last_notable.as_ref() != Some(*caption);
        if let Some(notable) = self.captions.shown().filter(is_new) {
            self.last_notable = Some(notable.clone());
        }
    }
}
