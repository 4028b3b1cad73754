//! What moves on the stage between events: tokens, timer rings, pips and the values that change.
//!
//! All of it is a function of the run and the cursor. Tokens and rings move linearly in simulated time. Only the effects that follow
//! an event are eased, by the screen time since that event. `figure` turns it into shapes for a layout.

mod accents;
mod entries;
mod faces;
pub mod figure;
mod pips;
mod rings;
mod tokens;

pub use accents::Accent;
pub use entries::{ChangedValue, WaitingEntry};
pub use faces::{Face, Form};
pub use pips::Pips;
pub use rings::Ring;
pub use tokens::{Band, Phase, Token};

use netsplit_sim::base::SimTime;

use crate::facts::SeenBy;
use crate::playback::Playback;
use crate::playback::pace::{ScreenTime, Speed};
use crate::stage::StageFrame;

/// From this many nodes, only one token of a broadcast is labelled, and only overdue timers have rings.
const CROWDED_NODES: usize = 7;

/// The screen time before and after the cursor over which the playback rate is averaged, in microseconds.
const RATE_WINDOW_US: u64 = 150_000;

/// Everything that moves, at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Motion {
    /// The messages in flight and those that have just ended, in the order of their sending.
    pub tokens: Vec<Token>,
    /// The links that tokens have crossed too fast to be seen.
    pub bands: Vec<Band>,
    pub waiting: Vec<WaitingEntry>,
    pub changes: Vec<ChangedValue>,
    pub rings: Vec<Ring>,
    pub pips: Vec<Pips>,
    pub accents: Vec<Accent>,
    /// For how many seconds the clock has held for a merge or a step-down, while it does.
    pub held_for: Option<f32>,
    /// Whether tokens stand midway, with arrowheads, for users who prefer reduced motion.
    pub is_still: bool,
    pub is_paused: bool,
}

impl Motion {
    /// What moves at the cursor, as `seen_by` sees it. `frame` is the stage as of the last event.
    #[must_use]
    pub fn at_cursor(playback: &Playback, frame: &StageFrame, seen_by: SeenBy) -> Self {
        let scene = Scene { playback, frame, seen_by, rate: mean_rate(playback) };
        let (mut tokens, bands) = tokens::tokens_and_bands(&scene);
        let pips = pips::pips(&scene, &tokens);
        // The messages that happen to be in flight would hide the one that the run has paused for.
        if frame.mechanisms.step_down.is_some() || frame.mechanisms.sibling_read.is_some() {
            tokens.clear();
        }
        Self {
            tokens,
            bands,
            accents: accents::accents(&scene),
            held_for: scene.held_for(),
            waiting: entries::waiting_entries(&scene),
            changes: entries::changed_values(&scene),
            rings: rings::rings(&scene),
            pips,
            is_still: false,
            is_paused: !playback.is_playing(),
        }
    }

    /// The reduced-motion version: a token stands midway until it arrives, rings drain in quarters, and nothing is eased.
    #[must_use]
    pub fn with_reduced_motion(self) -> Self {
        Self {
            tokens: self.tokens.into_iter().filter_map(Token::still).collect(),
            bands: Vec::new(),
            changes: Vec::new(),
            accents: Vec::new(),
            rings: self.rings.into_iter().map(Ring::in_quarters).collect(),
            pips: self.pips.into_iter().map(|pips| Pips { opacity: 1.0, arrival: 1.0, ..pips }).collect(),
            is_still: true,
            ..self
        }
    }

    /// Whether nothing moves that the eye would follow: only heartbeats, rings, and what fades.
    #[must_use]
    pub fn is_calm(&self) -> bool {
        let is_calm = |token: &Token| match token.phase {
            _ if token.face.form == Form::Pulse => true,
            Phase::Flying => token.speed == 0.0,
            Phase::Arrived { age, .. } => age > tokens::ABSORB,
            Phase::Discarded { .. } | Phase::Dropped { .. } => false,
        };
        self.tokens.iter().all(is_calm)
            && self.accents.is_empty()
            && self.held_for.is_none()
            && self.waiting.iter().all(|entry| entry.sunk.is_none())
            && self.changes.iter().all(|change| change.rolled == 1.0)
            && self.rings.iter().all(|ring| ring.overdue == 0.0)
    }

    /// The tokens whose messages are still on their way.
    pub fn in_flight(&self) -> impl Iterator<Item = &Token> {
        self.tokens.iter().filter(|token| token.phase == Phase::Flying)
    }
}

/// The run at the cursor, and the screen's clock.
struct Scene<'a> {
    playback: &'a Playback,
    frame: &'a StageFrame,
    seen_by: SeenBy,
    /// Simulated microseconds per second on screen. Zero while playback is paused.
    rate: f32,
}

impl Scene<'_> {
    fn now(&self) -> SimTime {
        self.playback.session().now().time
    }

    fn age(&self, time: SimTime) -> f32 {
        self.playback.seconds_since(time)
    }

    /// The age of an effect, which is drawn finished while playback is paused. A run often stops at the very event.
    fn effect_age(&self, time: SimTime) -> f32 {
        if self.playback.is_playing() || self.held_for().is_some() { self.age(time) } else { f32::INFINITY }
    }

    fn held_for(&self) -> Option<f32> {
        self.playback.held_for().map(|passed| passed as f32 / 1e6)
    }

    /// The simulated time that was shown so many seconds ago.
    fn time_before(&self, seconds: f32) -> SimTime {
        let screen = self.playback.screen().0.saturating_sub((seconds * 1e6) as u64);
        self.playback.pace().sim_at(ScreenTime(screen))
    }

    /// Whether the user has chosen a speed at which single requests can't be followed.
    fn is_blurred(&self) -> bool {
        self.playback.is_playing() && self.playback.is_blurred()
    }

    fn is_crowded(&self) -> bool {
        self.frame.nodes.len() >= CROWDED_NODES
    }
}

/// The playback rate around the cursor, in simulated microseconds per second.
fn mean_rate(playback: &Playback) -> f32 {
    let (pace, here) = (playback.pace(), playback.screen().0);
    match pace.speed() {
        _ if !playback.is_playing() => 0.0,
        Speed::Fixed(rate) => rate.sim_time_per_second().0 as f32,
        Speed::Story { .. } | Speed::Requests => {
            let [from, until] = [here.saturating_sub(RATE_WINDOW_US), here + RATE_WINDOW_US];
            pace.sim_at(ScreenTime(until)).since(pace.sim_at(ScreenTime(from))).0 as f32 * 1e6 / (until - from) as f32
        }
    }
}

/// Cubic ease-out, from 0 to 1 while `share` goes from 0 to 1.
fn ease_out(share: f32) -> f32 {
    let rest = 1.0 - share.clamp(0.0, 1.0);
    1.0 - rest * rest * rest
}

/// Eases in and out, from 0 to 1 while `share` goes from 0 to 1.
fn smooth(share: f32) -> f32 {
    let share = share.clamp(0.0, 1.0);
    share * share * (3.0 - 2.0 * share)
}

fn mix(from: f32, to: f32, share: f32) -> f32 {
    from + (to - from) * share
}
