//! What the page shows of a run, and how often: messages on every frame, everything else less often. Decides nothing of the run.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_view::caption::{Caption, Rank};
use netsplit_view::messages_in_flight::{Mover, Traffic};
use netsplit_view::pace::{Rate, Skip, Speed};
use netsplit_view::playback::{Playback, happened};
use netsplit_view::stage::{SeenBy, StageFrame};

use super::{Clock, Lab};
use crate::ui::animation_loop::Next;
use crate::ui::prefs::{self, choice};
use crate::ui::time_slice;

/// The minimum time between two full publishes while the run plays, in milliseconds. Messages move on every frame; nodes, clock
/// and texts cost several times as much, and eyes cannot tell the difference.
const SHOWN_APART: f64 = 40.0;

/// The same where the run is too fast for a message to be followed.
const BLURRED_APART: f64 = 150.0;

/// A requested frame comes after about this many milliseconds at the earliest. What is due within that time counts as due.
const FRAME: f64 = 5.0;

/// The minimum time between two screen reader announcements, in milliseconds.
const SPOKEN_APART: f64 = 1_500.0;

impl Lab {
    /// Notes whether events have happened that are not published yet.
    pub(crate) fn owe(self, has_happened: bool) {
        self.owes.update_value(|owes| *owes |= has_happened);
    }

    /// Publishes what moves, and everything else if that is due; then the same for the run beside.
    pub(crate) fn publish(self, is_due: bool) {
        let seen_by = self.seen_by.get_untracked();
        // Publish the traffic before the frame: the legend updates with the frame, and reads both.
        let Some(mut traffic) = self.read(|playback| Traffic::of(playback, seen_by)) else { return };
        if prefs::wants_still() {
            traffic = traffic.stilled();
        }
        let before = self.traffic.read_untracked();
        let rests = |traffic: &Traffic| traffic.movers.is_empty() && traffic.marks.is_empty();
        let moves = !(rests(&traffic) && rests(&before));
        let was_there = |mover: &Mover| before.movers.binary_search_by_key(&mover.message, |it| it.message).is_ok();
        self.follows.set_value(traffic.movers.iter().any(was_there));
        let lights = std::mem::take(&mut traffic.streaks);
        let is_other = (is_due || moves) && *before != traffic;
        drop(before);
        // Setting a signal redraws its subscribers, so skip unchanged values.
        if *self.lights.read_untracked() != lights {
            self.lights.set(lights);
        }
        if is_other {
            self.traffic.set(traffic);
        }
        if is_due {
            self.show_all(seen_by);
        }
        if let Some(twin) = self.twin.get_untracked() {
            twin.lab.follow(self, is_due);
        }
    }

    /// Whether a full publish is due while the run plays: on the frame that is nearest to its time.
    pub(crate) fn is_due(self) -> bool {
        time_slice::now() - self.shown_at.get_value() + FRAME >= self.apart()
    }

    fn apart(self) -> f64 {
        if self.is_blurred() { BLURRED_APART } else { SHOWN_APART }
    }

    /// Whether the run is too fast for an eye to follow a message.
    pub(crate) fn is_blurred(self) -> bool {
        matches!(self.speed.get_untracked(), Speed::Fixed(rate) if rate >= Rate::BLURRED)
    }

    /// When the next frame is wanted: at once, unless the run is too fast to follow and no message stays in flight from one frame
    /// to the next. Then the loop waits for the next full publish.
    pub(crate) fn next_frame(self) -> Next {
        let beside = || self.twin.get_untracked().is_some_and(|twin| twin.lab.follows.get_value());
        let rest = self.apart() - (time_slice::now() - self.shown_at.get_value()) - FRAME;
        if !self.is_blurred() || rest < 1.0 || self.follows.get_value() || beside() {
            return Next::Frame;
        }
        Next::After(rest as u32)
    }

    fn show_all(self, seen_by: SeenBy) {
        self.shown_at.set_value(time_slice::now());
        let turn = self.clock.get_untracked().turn;
        let has_events = self.owes.try_update_value(std::mem::take).unwrap_or(true);
        let beside = self.twin.get_untracked().and_then(|twin| twin.lab.read(pace_of));
        let shown = self.read(|playback| {
            let session = playback.session();
            let (now, furthest) = (session.now(), session.furthest().now().time);
            let (mut rate, mut skip) = pace_of(playback);
            if let Some((slower, other)) = beside {
                // `None` is a hold, which is slower than any rate and sorts first.
                (rate, skip) = (rate.min(slower), skip.and(other));
            }
            skip = skip.filter(|_| playback.is_playing());
            let clock = Clock {
                time: now.time,
                events: now.events,
                furthest,
                is_playing: playback.is_playing(),
                rate,
                skip,
                turn,
            };
            let frame = has_events.then(|| StageFrame::shown(playback, seen_by));
            (clock, frame, playback.caption().cloned())
        });
        let Some((clock, frame, caption)) = shown else { return };
        self.say(caption.as_ref());
        if *self.caption.read_untracked() != caption {
            self.caption.set(caption);
        }
        if let Some(frame) = frame {
            self.framed.set_value(self.read(|playback| happened(playback.session())).unwrap_or_default());
            self.frame.set(Arc::new(frame));
        }
        self.clock.set(clock);
    }

    /// Moves to the time of another laboratory.
    fn follow(self, other: Lab, is_due: bool) {
        let went = other.read(|other| self.change_unseen(|own| own.follow(other))).flatten();
        let happened = self.read(|playback| happened(playback.session()));
        self.owe(went == Some(true) || happened != Some(self.framed.get_value()));
        self.publish(is_due);
    }

    /// Announces a new caption to screen readers, at most once per `SPOKEN_APART`. A caption that comes too soon is announced
    /// later, if it is still shown then.
    fn say(self, caption: Option<&Caption>) {
        let now = time_slice::now();
        // Captions tell what the observer knows. From another perspective, they would tell too much.
        // On the first screen, its story is announced instead.
        let sees_all = self.seen_by.get_untracked() == SeenBy::Observer && !self.is_plain.get_untracked();
        let is_due = sees_all && now - self.said_at.get_value() >= SPOKEN_APART;
        let is_new = |caption: &&Caption| self.said.with_value(|said| said.as_ref() != Some(*caption));
        let least = if prefs::chosen(choice::WORDS) == "outcomes" { Rank::Leader } else { Rank::Rest };
        if let Some(caption) = caption.filter(|caption| is_due && caption.rank > least).filter(is_new) {
            self.said_at.set_value(now);
            self.said.set_value(Some(caption.clone()));
            self.spoken.set(caption.text.clone());
        }
    }
}

/// The current pace, and the quiet period that is being skipped.
fn pace_of(playback: &Playback) -> (Option<Rate>, Option<Skip>) {
    let (pace, screen) = (playback.pace(), playback.screen());
    (pace.rate_at(screen), pace.skip_at(screen))
}
