//! Advances a run frame by frame, and publishes it to the page's signals: what moves on every frame, everything else less often.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_sim::base::SimDuration;
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::caption::{Caption, Rank};
use netsplit_view::playback::halt_notice::halt_notice;
use netsplit_view::playback::pace::{Rate, Skip, Speed};
use netsplit_view::playback::{Playback, progress_counts};
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::motion::{Motion, Token};

use super::{PlaybackStatus, RunState};
use crate::ui::kit::animation_loop::NextFrame;
use crate::ui::kit::prefs::{self, choice};
use crate::ui::kit::time_slice;

/// The minimum time between two updates of all the page's signals while the run plays, in milliseconds. Messages move
/// on every frame; nodes, clock and texts cost several times as much, and eyes cannot tell the difference.
const PUBLISH_INTERVAL_MS: f64 = 40.0;

/// The minimum time between updates of all the page's signals, in milliseconds, when the run is too fast to follow
/// individual messages.
const FAST_PUBLISH_INTERVAL_MS: f64 = 200.0;

/// The time between updates of all the page's signals, in milliseconds, while only the clock changes, and at most at `CRAWL`.
/// The playhead then moves by about a pixel with each.
const CRAWLING_PUBLISH_INTERVAL_MS: f64 = 110.0;
const CRAWL: SimDuration = SimDuration::from_millis(100);

/// The screen time between two updates of what changes slowly, in microseconds.
const SLOW_TICK_US: u64 = 110_000;

/// While nothing moves that the eye would follow, every other frame is skipped if it is shorter than this.
const CALM_FRAME_US: u64 = 25_000;

/// About the shortest wait for a requested animation frame, in milliseconds. A page update that is due within that time
/// counts as due now.
const FRAME_SLACK_MS: f64 = 5.0;

/// The minimum time between two screen reader announcements, in milliseconds.
const ANNOUNCEMENT_INTERVAL_MS: f64 = 1_500.0;

impl RunState {
    /// Advances playback by one animation frame, `passed_us` microseconds after the last, and returns when the next is
    /// wanted.
    pub(super) fn tick(self, passed_us: u64) -> NextFrame {
        let skipped_us = self.skipped_us.try_get_value().flatten();
        let passed_us = passed_us + skipped_us.unwrap_or(0);
        if skipped_us == Some(0) && (1..CALM_FRAME_US).contains(&passed_us) {
            self.skipped_us.set_value(Some(passed_us));
            return NextFrame::Frame;
        }
        // All the links that one stroke crosses are cut at the same simulated instant.
        let passed_us = if self.is_blade_down.try_get_value() == Some(true) { 0 } else { passed_us };
        let comparison = self.comparison.try_get_untracked().flatten();
        let ticked = self.playback.try_update_value(|own| {
            let own = own.as_mut()?;
            match comparison {
                None => Some(own.tick(passed_us)),
                Some(comparison) => comparison.run_state.update_unpublished(|other| own.tick_with(other, passed_us)),
            }
        });
        let Some(ticked) = ticked.flatten() else { return NextFrame::Never };
        let plays = self.with_playback(Playback::is_playing) == Some(true);
        if !plays && !ticked.has_ended {
            // Paused after this frame was requested. `pause` has published the position already.
            return NextFrame::Never;
        }
        if ticked.has_moved && !self.has_moved.get_value() {
            self.has_moved.set_value(true);
            // The benchmarks and browser tests read this mark: the time until a visitor sees something move.
            let _ = window().performance().map(|clock| clock.mark("netsplit-moving"));
            self.mount.mount_rest();
        }
        // What the run has paused for ends with its instant, not with an event.
        let has_left =
            self.frame.read_untracked().mechanisms.is_for_one_instant() && self.held_for.get_untracked().is_none();
        self.mark_dirty(ticked.has_events || ticked.has_ended || has_left);
        self.publish(ticked.has_ended || self.is_publish_due());
        if plays { self.next_frame() } else { NextFrame::Never }
    }

    /// If `has_happened`, notes that the run has events that the page does not show yet, so that the cluster is
    /// redrawn.
    pub(crate) fn mark_dirty(self, has_happened: bool) {
        self.dirty.update_value(|owes| *owes |= has_happened);
    }

    /// Updates the page's signals for what moves, and all others too if `is_due`. Then does the same for the comparison run.
    pub(crate) fn publish(self, is_due: bool) {
        let seen_by = self.seen_by.get_untracked();
        let is_holding = self.with_playback(|playback| playback.held_for().is_some()) == Some(true);
        let is_due = is_due || is_holding != self.held_for.get_untracked().is_some();
        // A token that lands must change its node in the same frame, or it would vanish for a moment.
        let is_due = is_due || self.dirty.get_value() && self.has_trackable_message.get_value() && self.has_landed();
        if is_due {
            self.publish_all(seen_by);
        }
        self.publish_motion(seen_by, is_due);
        if let Some(comparison) = self.comparison.get_untracked() {
            comparison.run_state.sync_with(self, is_due);
        }
    }

    /// Whether a token that sets the pace has ended its flight since the last frame.
    fn has_landed(self) -> bool {
        let has_ended = |token: &Token| {
            let end = self.with_playback(|it| {
                it.trace_index().message(token.message)?.end.filter(|end| end.record.0 < it.records_at_cursor())
            });
            token.sets_pace && end.flatten().is_some()
        };
        !self.is_too_fast_to_follow() && self.motion.read_untracked().in_flight().any(has_ended)
    }

    fn publish_motion(self, seen_by: SeenBy, is_due: bool) {
        let frame = self.frame.get_untracked();
        let Some(mut motion) = self.with_playback(|playback| Motion::at_cursor(playback, &frame, seen_by)) else {
            return;
        };
        let is_alone = self.comparison.read_untracked().is_none();
        let can_skip = is_alone && self.speed.get_untracked() == Speed::Requests && motion.is_calm();
        self.skipped_us.set_value(can_skip.then_some(0));
        // Asking the browser takes too long for every frame.
        let is_still = if is_due { prefs::prefers_reduced_motion() } else { self.motion.read_untracked().is_still };
        if is_still {
            motion = motion.with_reduced_motion();
        }
        let (bands, changes) = (std::mem::take(&mut motion.bands), std::mem::take(&mut motion.changes));
        let before = self.motion.read_untracked();
        let was_there = |token: &Token| before.tokens.binary_search_by_key(&token.message, |it| it.message).is_ok();
        self.has_trackable_message.set_value(motion.in_flight().any(was_there));
        let has_tokens = !motion.tokens.is_empty() || !before.tokens.is_empty();
        let is_other = (is_due || has_tokens || !self.is_too_fast_to_follow()) && *before != motion;
        drop(before);
        // Setting a signal redraws its subscribers, so skip unchanged values.
        if *self.bands.read_untracked() != bands {
            self.bands.set(bands);
        }
        // Each step of a changing value lays the page out again.
        if is_due && *self.changed_values.read_untracked() != changes {
            self.changed_values.set(changes);
        }
        if self.held_for.get_untracked() != motion.held_for {
            self.held_for.set(motion.held_for);
        }
        if is_other {
            self.motion.set(motion);
        }
    }

    /// A number that changes about nine times a second while the run plays. `None` while it doesn't.
    pub(crate) fn slow_tick(self) -> Option<u64> {
        self.with_playback(|it| it.is_playing().then(|| it.total_screen_time().0 / SLOW_TICK_US)).flatten()
    }

    /// Whether it is time to update all the page's signals during playback, to the nearest animation frame.
    pub(crate) fn is_publish_due(self) -> bool {
        time_slice::now() - self.last_publish_ms.get_value() + FRAME_SLACK_MS >= self.publish_interval_ms()
    }

    /// The minimum time between updates of all the page's signals at the current playback speed, in milliseconds.
    fn publish_interval_ms(self) -> f64 {
        if self.is_too_fast_to_follow() {
            FAST_PUBLISH_INTERVAL_MS
        } else if self.is_crawling() {
            CRAWLING_PUBLISH_INTERVAL_MS
        } else {
            PUBLISH_INTERVAL_MS
        }
    }

    /// Whether only the clock has changed since the last update, and slowly. Without a counter, the stage may have a text or a
    /// lock whose effects follow the clock.
    fn is_crawling(self) -> bool {
        !self.dirty.get_value()
            && self.status.read_untracked().rate.is_none_or(|rate| rate.sim_time_per_second() <= CRAWL)
            && self.changed_values.read_untracked().is_empty()
            && self.frame.read_untracked().has_counter
            && self.comparison.read_untracked().is_none()
    }

    /// Whether the run is too fast for an eye to follow a message.
    pub(crate) fn is_too_fast_to_follow(self) -> bool {
        self.with_playback(Playback::is_blurred) == Some(true)
    }

    /// When the next animation frame is wanted: at once, unless the run is too fast to follow and no message stays in
    /// flight from one frame to the next. Then the loop waits until all signals are due to be updated.
    pub(crate) fn next_frame(self) -> NextFrame {
        let beside = || {
            self.comparison
                .get_untracked()
                .is_some_and(|comparison| comparison.run_state.has_trackable_message.get_value())
        };
        let rest = self.publish_interval_ms() - (time_slice::now() - self.last_publish_ms.get_value()) - FRAME_SLACK_MS;
        if !self.is_too_fast_to_follow() || rest < 1.0 || self.has_trackable_message.get_value() || beside() {
            return NextFrame::Frame;
        }
        NextFrame::After(rest as u32)
    }

    /// Updates the signals for the playback status, the caption and, if events have happened, the cluster as `seen_by`
    /// sees it.
    fn publish_all(self, seen_by: SeenBy) {
        self.last_publish_ms.set_value(time_slice::now());
        let turn = self.status.get_untracked().revision;
        let has_events = self.dirty.try_update_value(std::mem::take).unwrap_or(true);
        let beside = self.comparison.get_untracked().and_then(|comparison| comparison.run_state.with_playback(pace_of));
        let shown = self.with_playback(|playback| {
            let session = playback.session();
            let (now, furthest) = (session.now(), session.furthest().now().time);
            let (mut rate, mut skip) = pace_of(playback);
            if let Some((slower, other)) = beside {
                // `None` is a hold, which is slower than any rate and sorts first.
                (rate, skip) = (rate.min(slower), skip.and(other));
            }
            skip = skip.filter(|_| playback.is_playing());
            let clock = PlaybackStatus {
                time: now.time,
                events: now.events,
                furthest,
                is_playing: playback.is_playing(),
                rate,
                skip,
                revision: turn,
            };
            let mut frame = has_events.then(|| StageFrame::at_cursor(playback, seen_by));
            if let (Some(frame), Some(moves), SeenBy::Observer) = (&mut frame, self.moves(), seen_by) {
                moves.mark(frame, playback);
            }
            (clock, frame, playback.caption().cloned())
        });
        let Some((clock, frame, caption)) = shown else { return };
        self.announce_caption(caption.as_ref());
        if *self.caption.read_untracked() != caption {
            self.caption.set(caption);
        }
        if let Some(frame) = frame {
            self.frame_position
                .set_value(self.with_playback(|playback| progress_counts(playback.session())).unwrap_or_default());
            self.frame.set(Arc::new(frame));
        }
        self.status.set(clock);
        self.publish_halt();
    }

    /// Shows a notice when the run stops at a limit, and removes it when the run is rewound or replaced.
    fn publish_halt(self) {
        let notice = self.with_playback(|playback| halt_notice(playback.session().cluster())).flatten();
        if self.was_halted.get_value() != notice.is_some() {
            self.was_halted.set_value(notice.is_some());
            self.main().halt_notice.set(notice);
        }
    }

    /// Moves this run to the time of `other` and updates its signals: all if `is_due`, otherwise only those for
    /// messages.
    fn sync_with(self, other: RunState, is_due: bool) {
        let went = other.with_playback(|other| self.update_unpublished(|own| own.sync_with(other))).flatten();
        let happened = self.with_playback(|playback| progress_counts(playback.session()));
        self.mark_dirty(went == Some(true) || happened != Some(self.frame_position.get_value()));
        self.publish(is_due);
    }

    /// Announces `summary`, which describes the run so far, in place of the captions that are still to be announced.
    pub(crate) fn announce_summary(self, summary: String) {
        self.last_announcement_ms.set_value(time_slice::now());
        self.summarised_position.set_value(self.with_playback(|playback| progress_counts(playback.session())));
        self.announcement.set(summary);
    }

    /// Announces a new caption to screen readers, at most once per `ANNOUNCEMENT_INTERVAL_MS`. A caption that comes too
    /// soon is announced later, if it is still shown then.
    fn announce_caption(self, caption: Option<&Caption>) {
        let now = time_slice::now();
        // Captions tell what the observer knows. From another perspective, they would tell too much.
        // In the playground, its headline is announced instead.
        let sees_all = self.seen_by.get_untracked() == SeenBy::Observer && !self.is_home.get_untracked();
        let position = self.with_playback(|playback| progress_counts(playback.session()));
        let is_summarised = self.summarised_position.get_value() == position;
        let has_waited = now - self.last_announcement_ms.get_value() >= ANNOUNCEMENT_INTERVAL_MS;
        let is_due = sees_all && has_waited && !is_summarised;
        let is_new = |caption: &&Caption| self.last_announcement.with_value(|said| said.as_ref() != Some(*caption));
        let least = if prefs::preference(choice::ANNOUNCEMENTS) == "outcomes" { Rank::Leader } else { Rank::Minor };
        if let Some(caption) = caption.filter(|caption| is_due && caption.rank > least).filter(is_new) {
            self.last_announcement_ms.set_value(now);
            self.last_announcement.set_value(Some(caption.clone()));
            self.announcement.set(self.frame.with_untracked(|frame| frame.terms.reword(&caption.text)));
        }
    }
}

/// The current playback rate (`None` while holding on an event), and the quiet period that is being skipped, if any.
fn pace_of(playback: &Playback) -> (Option<Rate>, Option<Skip>) {
    let (pace, screen) = (playback.pace(), playback.screen());
    (pace.rate_at(screen), pace.skip_at(screen))
}
