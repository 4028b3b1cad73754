//! Playback of a session: a cursor that moves by screen time, and a look ahead of it, from which the pace and the captions
//! are made. Owns when the session advances; the session decides what happens. The look ahead is never shown.
//!
//! The run does not depend on the number or the length of ticks: a tick only says how far to go.

mod acting;
mod ahead;
mod beside;
mod opening;

use netsplit_check::InvariantBroken;
use netsplit_session::lesson::{Scenario, Until};
use netsplit_session::session::Session;
use netsplit_session::session::walk::{self, Entry, Progress};
use netsplit_sim::base::SimTime;

use crate::caption::{self, Caption, Captioner};
use crate::chronicle::Chronicle;
use crate::describe::Names;
use crate::pace::{Pace, Part, ScreenTime, Speed};
use ahead::Ahead;
pub use opening::Opening;

/// A session in playback.
#[derive(Debug)]
pub struct Playback {
    session: Session,
    ahead: Ahead,
    speed: Speed,
    pace: Pace,
    /// The cursor in the screen time of the current pace.
    screen: ScreenTime,
    captioner: Captioner,
    /// The last caption that was news. It stays while servers go on among themselves.
    news: Option<Caption>,
    /// Screen time that passed before the current pace began. Captions continue across that.
    passed: u64,
    /// How many beats and violated invariants were offered to the captioner.
    told: (usize, usize),
    /// Records before this one get no caption.
    tells_from: u64,
    is_playing: bool,
    /// The parts of the run that are told each within its time, and where playback rests by itself.
    parts: Vec<Part>,
    rests: Vec<SimTime>,
    /// The time at which playback stops.
    stop_at: Option<SimTime>,
    /// The condition at which playback stops, with the entry from which its time limit counts.
    stop_when: Option<(Until, Entry)>,
}

/// The result of a tick.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Ticked {
    /// Whether the picture has changed.
    pub has_moved: bool,
    /// Whether there were events, and not only time passed.
    pub has_events: bool,
    /// Whether playback has come to its end.
    pub has_ended: bool,
}

/// The most events in a tick, so that a frame stays short. The run is then played slower than requested.
const EVENTS_A_TICK: u64 = 20_000;

/// The longest tick, in microseconds of screen time. A tab that was hidden does not jump ahead.
const TICK_MAX: u64 = 250_000;

/// How much screen time of a story is planned ahead. A fixed speed needs no plan.
const AHEAD: ScreenTime = ScreenTime(1_500_000);

/// What has happened in a run: its events, and the commands, which are none.
#[must_use]
pub fn happened(session: &Session) -> (u64, usize) {
    (session.now().events, session.applied())
}

impl Playback {
    /// Playback of a session from its cursor on.
    #[must_use]
    pub fn new(session: Session, speed: Speed) -> Self {
        Opening::new(session).finish(speed)
    }

    /// The same, without checking invariants until [`Playback::watch_invariants`].
    #[must_use]
    pub fn unwatched(session: Session, speed: Speed) -> Self {
        let ahead = Ahead::unwatched(&session);
        Self::over(session, ahead, speed)
    }

    /// Checks every invariant from now on, and in everything that was run so far. Nothing else changes.
    pub fn watch_invariants(&mut self) {
        if self.ahead.is_watched() {
            return;
        }
        let through = self.ahead.through();
        self.ahead = Ahead::of(&self.session);
        // The current plan was made with all of this known.
        while self.ahead.through() < through && self.ahead.go_on() {}
    }

    fn over(session: Session, ahead: Ahead, speed: Speed) -> Self {
        let pace = Pace::new(speed, session.now().time);
        let mut playback = Self {
            session,
            ahead,
            speed,
            pace,
            screen: ScreenTime(0),
            captioner: Captioner::default(),
            news: None,
            passed: 0,
            told: (0, 0),
            tells_from: 0,
            is_playing: false,
            parts: Vec::new(),
            rests: Vec::new(),
            stop_at: None,
            stop_when: None,
        };
        playback.begin_here();
        playback
    }

    /// The session at the moment that is shown.
    #[must_use]
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The chronicle of everything that this branch ever ran, and a little more. Callers must not show anything beyond
    /// [`Playback::known`].
    #[must_use]
    pub fn chronicle(&self) -> &Chronicle {
        self.ahead.chronicle()
    }

    /// The number of records before the cursor.
    #[must_use]
    pub fn seen(&self) -> u64 {
        self.session.cluster().records()
    }

    /// The number of records that may be shown: those of the branch as far as it was ever run.
    #[must_use]
    pub fn known(&self) -> u64 {
        self.session.furthest().records()
    }

    /// The violated invariants up to the cursor.
    pub fn broken(&self) -> impl Iterator<Item = &InvariantBroken> {
        let now = self.session.now();
        self.ahead.broken().iter().filter(move |broken| broken.at <= now)
    }

    #[must_use]
    pub fn pace(&self) -> &Pace {
        &self.pace
    }

    /// The cursor in the screen time of the current pace.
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

    /// The current caption.
    #[must_use]
    pub fn caption(&self) -> Option<&Caption> {
        self.captioner.shown()
    }

    /// The last turning point or consequence that was captioned.
    #[must_use]
    pub fn news(&self) -> Option<&Caption> {
        self.news.as_ref()
    }

    /// Starts or resumes playback, unless the run has halted.
    pub fn play(&mut self) {
        self.is_playing = self.session.cluster().halted().is_none();
    }

    pub fn pause(&mut self) {
        self.is_playing = false;
    }

    /// Tells these parts of the run each within its time, and rests at these moments until it is played again.
    pub fn tell(&mut self, parts: Vec<Part>, rests: Vec<SimTime>) {
        (self.parts, self.rests) = (parts, rests);
        self.begin_pace();
    }

    /// Stops playback at a time. `None` removes the limit.
    pub fn stop_at(&mut self, time: Option<SimTime>) {
        self.stop_at = time;
    }

    /// Stops playback at the event at which a condition is met, or at the condition's time limit, counted from an
    /// entry. The condition is checked after every event, so that one that holds only for a moment is seen at any frame
    /// rate. `None` removes it.
    pub fn stop_when(&mut self, until: Option<(Until, Entry)>) {
        self.stop_when = until;
    }

    /// Captions only records from this one on: a story that begins in the middle of a run says nothing of what came before.
    pub fn tell_from(&mut self, record: u64) {
        self.tells_from = record;
        self.begin_here();
        let (now, watched) = (self.session.now().time, self.watched());
        let names = Names::new(self.session.cluster().config());
        let chronicle = self.ahead.chronicle();
        for (place, beat) in chronicle.beats()[..self.told.0].iter().enumerate() {
            if beat.when.record.0 >= record && beat.when.at == now {
                let caption = caption::of_beat(chronicle, &names, place);
                caption.into_iter().for_each(|caption| {
                    self.captioner.offer(caption, watched);
                });
            }
        }
    }

    /// Changes the speed from here on.
    pub fn set_speed(&mut self, speed: Speed) {
        self.speed = speed;
        self.begin_pace();
    }

    /// Advances by this many microseconds of screen time.
    pub fn tick(&mut self, passed_us: u64) -> Ticked {
        if !self.is_playing {
            return Ticked::default();
        }
        let (before, done) = (self.session.now(), happened(&self.session));
        let target = self.target(passed_us);
        let last = self.last();
        let until = self.pace.sim_at(target).min(last).max(before.time);
        let (is_there, is_over) = self.go_on(until);
        if is_there && !is_over {
            self.screen = target;
        } else {
            self.screen = self.pace.screen_at(self.session.now().time).max(self.screen);
        }
        self.look();
        let now = self.session.now();
        let has_ended = is_over || now.time >= last || self.session.cluster().halted().is_some();
        self.is_playing = !has_ended;
        if has_ended {
            self.captioner.settle(now.time, self.watched());
            self.hear_news();
        }
        Ticked { has_moved: target > ScreenTime(0), has_events: happened(&self.session) != done, has_ended }
    }

    /// The screen time after this many microseconds, as far as the pace could be planned.
    fn target(&mut self, passed_us: u64) -> ScreenTime {
        let wanted = ScreenTime(self.screen.0 + passed_us.min(TICK_MAX));
        let ahead = if matches!(self.speed, Speed::Story { .. } | Speed::Answers) { AHEAD } else { ScreenTime(0) };
        self.plan(ScreenTime(wanted.0 + ahead.0));
        let (planned, _) = self.pace.planned_through();
        wanted.min(planned)
    }

    /// The time at which playback ends.
    fn last(&self) -> SimTime {
        let now = self.session.now().time;
        let rest = self.rests.iter().copied().find(|rest| *rest > now);
        rest.into_iter().chain(self.stop_at).chain([Scenario::UNTIL_MAX]).min().unwrap_or(Scenario::UNTIL_MAX)
    }

    /// Advances the session to a time, as far as one frame allows. Returns whether it got there, and whether the stop
    /// condition is met or its limit is over.
    fn go_on(&mut self, until: SimTime) -> (bool, bool) {
        match &self.stop_when {
            None => (self.session.advance_some(until, EVENTS_A_TICK), false),
            Some((end, since)) => {
                let (is_there, progress) = walk::play(&mut self.session, end, since, until, EVENTS_A_TICK);
                (is_there, progress != Progress::Open)
            }
        }
    }

    /// Steps forward by one event or command. Returns whether there was one.
    pub fn step(&mut self) -> bool {
        self.is_playing = false;
        if self.stop_at.is_some_and(|last| self.session.now().time >= last) {
            return false;
        }
        let stepped = self.session.step();
        self.begin_here();
        stepped
    }

    /// Steps back by one event. Returns whether there was one.
    pub fn step_back(&mut self) -> bool {
        self.is_playing = false;
        let stepped = self.session.step_back();
        self.begin_here();
        stepped
    }

    /// Seeks to a time, back or forward.
    pub fn seek(&mut self, time: SimTime) {
        self.session.seek(time.min(Scenario::UNTIL_MAX));
        self.begin_here();
    }

    /// Restarts the look ahead, the pace and the captions at the cursor, wherever it came from.
    fn begin_here(&mut self) {
        self.ahead.reach(&self.session);
        self.begin_pace();
        let now = self.session.now().time;
        let broken: Vec<InvariantBroken> = self.broken().cloned().collect();
        let names = Names::new(self.session.cluster().config());
        self.captioner = Captioner::default();
        self.news = caption::news_at(self.ahead.chronicle(), &names, (self.tells_from, self.seen()));
        let latest = caption::at(self.ahead.chronicle(), &names, &broken, now);
        let is_new = |caption: &Caption| caption.record.is_none_or(|record| record.0 >= self.tells_from);
        if let Some(caption) = latest.filter(is_new) {
            self.captioner.offer(caption, self.watched());
        }
        self.told = (self.beats(), broken.len());
    }

    fn begin_pace(&mut self) {
        self.passed += self.screen.0;
        let now = self.session.now().time;
        let parts = self.parts.iter().copied().filter(|part| part.until > now).collect();
        self.pace = Pace::new(self.speed, now).within(parts);
        self.screen = ScreenTime(0);
    }

    /// The number of beats before the cursor.
    fn beats(&self) -> usize {
        let seen = self.seen();
        self.ahead.chronicle().beats().partition_point(|beat| beat.when.record.0 < seen)
    }

    fn watched(&self) -> ScreenTime {
        ScreenTime(self.passed + self.screen.0)
    }

    /// Plans the pace up to a screen time, and runs ahead as far as that takes.
    fn plan(&mut self, through: ScreenTime) {
        self.ahead.reach(&self.session);
        loop {
            self.pace.plan(self.ahead.chronicle(), self.ahead.through());
            let (planned, _) = self.pace.planned_through();
            if planned >= through || !self.ahead.go_on() {
                return;
            }
        }
    }

    /// Offers the captioner everything that is new since the last call.
    fn look(&mut self) {
        let (now, beats) = (self.watched(), self.beats());
        let names = Names::new(self.session.cluster().config());
        let broken: Vec<Caption> = self.broken().skip(self.told.1).map(caption::of_broken).collect();
        for beat in self.told.0..beats {
            if let Some(caption) = caption::of_beat(self.ahead.chronicle(), &names, beat) {
                self.captioner.offer(caption, now);
            }
        }
        self.told = (beats, self.told.1 + broken.len());
        for caption in broken {
            self.captioner.offer(caption, now);
        }
        self.captioner.tick(now);
        self.hear_news();
    }

    fn hear_news(&mut self) {
        let is_new = |caption: &&Caption| caption.is_news() && self.news.as_ref() != Some(*caption);
        if let Some(news) = self.captioner.shown().filter(is_new) {
            self.news = Some(news.clone());
        }
    }
}
