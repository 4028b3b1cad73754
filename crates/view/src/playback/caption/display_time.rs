//! Schedules captions in screen time. A caption stays long enough to be read, unless a higher-ranked one preempts it.
//! Others are queued until they are shown or go stale. Captions that an operation's outcome would supersede are
//! deferred. The scheduler uses the text only for equality and word count.

use netsplit_sim::base::SimTime;

use super::routine::RoutineThrottle;
use super::{Caption, CaptionSubject, Rank};
use crate::playback::pace::ScreenTime;

/// The minimum display time of a caption, in microseconds of screen time like all durations here.
const MIN_DISPLAY_US: u64 = 2_000_000;
/// How long a caption stays on screen per word, in microseconds.
const US_PER_WORD: u64 = 300_000;
/// How long a caption about a pending operation is held back, in microseconds, in case the operation's outcome
/// supersedes it.
const DEFER_US: u64 = 3_500_000;
/// How long a caption about a pending operation is held back if it reports a problem, in microseconds.
const DEFER_PROBLEM_US: u64 = 2_200_000;
/// How long a caption about background activity is held back, in microseconds, so that it does not flash up right
/// before an important one.
const ROUTINE_DELAY_US: u64 = 700_000;
/// A recurring caption that no intervention caused is not repeated within this time.
const REPEAT_INTERVAL_US: u64 = 15_000_000;

/// Decides which caption is shown, and how long.
#[derive(Clone, Debug, Default)]
pub struct CaptionScheduler {
    shown: Option<TimedCaption>,
    /// Captions that are deferred, since an outcome or a more important caption may follow soon.
    deferred: Vec<TimedCaption>,
    /// Queued captions, in order of arrival.
    waiting: Vec<TimedCaption>,
    /// Recently shown texts, and when they were shown.
    recent: Vec<(ScreenTime, String)>,
    /// Background activity that was already captioned.
    routines: RoutineThrottle,
}

/// A caption, and the screen time since which it has been shown or queued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimedCaption {
    pub since: ScreenTime,
    /// When it was offered.
    offered_at: ScreenTime,
    pub caption: Caption,
}

impl CaptionScheduler {
    /// Submits a caption when playback reaches its moment. It is shown, queued, deferred, or dropped as a repetition.
    pub fn offer(&mut self, caption: Caption, now: ScreenTime) {
        self.tick(now);
        self.routines.on_offered(&caption);
        if self.is_duplicate(&caption, now) || !self.routines.allows(&caption, now) {
            return;
        }
        if let CaptionSubject::Outcome(op) = caption.subject {
            let is_past = |line: &TimedCaption| line.caption.subject.operation() == Some(op);
            self.deferred.retain(|line| !is_past(line));
            self.waiting.retain(|line| !is_past(line));
        }
        let line = TimedCaption { since: now, offered_at: now, caption };
        if matches!(line.caption.subject, CaptionSubject::Progress(_) | CaptionSubject::Routine(_)) {
            self.deferred.push(line);
        } else {
            self.show_or_queue(line, now);
        }
    }

    /// Advances to the screen (real playback) time `now`, showing the deferred and queued captions that have become
    /// due.
    pub fn tick(&mut self, now: ScreenTime) {
        while let Some(due) = self.next_change_at().filter(|due| *due <= now) {
            let held = self.deferred.iter().position(|line| line.released_at() <= due);
            match held {
                Some(at) => {
                    let line = self.deferred.remove(at);
                    self.show_or_queue(line, due);
                }
                None => {
                    if let Some(next) = self.take_next(due) {
                        self.show(next, due);
                    }
                }
            }
        }
    }

    /// Called when playback stops at `at`. Immediately shows the highest-ranked pending caption for that moment, unless
    /// one is already shown, since that moment is what the user was waiting for.
    pub fn on_stop(&mut self, at: SimTime, now: ScreenTime) {
        self.tick(now);
        for line in std::mem::take(&mut self.deferred) {
            self.show_or_queue(line, now);
        }
        let is_last = |line: &TimedCaption| line.caption.at == at;
        let is_shown = self.shown.as_ref().is_some_and(is_last);
        let last = self.waiting.iter().enumerate().filter(|(_, line)| is_last(line));
        if let Some((place, _)) = last.max_by_key(|(_, line)| line.caption.rank).filter(|_| !is_shown) {
            let line = self.waiting.remove(place);
            self.show(line, now);
        }
    }

    /// When the shown caption may change next, if no further caption is offered.
    pub(super) fn next_change_at(&self) -> Option<ScreenTime> {
        let released = self.deferred.iter().map(TimedCaption::released_at).min();
        let read = self.shown.as_ref().filter(|_| !self.waiting.is_empty()).map(TimedCaption::read_by);
        released.into_iter().chain(read).min()
    }

    /// The caption currently on screen.
    #[must_use]
    pub fn shown(&self) -> Option<&Caption> {
        self.shown_with_time().map(|line| &line.caption)
    }

    /// The caption currently on screen, with the time at which it appeared.
    pub(super) fn shown_with_time(&self) -> Option<&TimedCaption> {
        self.shown.as_ref()
    }

    /// Whether the same text is already shown, queued or deferred. Minor captions also count if they were shown
    /// recently.
    fn is_duplicate(&mut self, caption: &Caption, now: ScreenTime) -> bool {
        self.recent.retain(|(when, _)| now.0 < when.0 + REPEAT_INTERVAL_US);
        let mut lines = self.shown.iter().chain(&self.waiting).chain(&self.deferred);
        let goes_on = caption.rank <= Rank::Minor && caption.subject != CaptionSubject::Intervention;
        lines.any(|line| line.caption.text == caption.text)
            || goes_on && self.recent.iter().any(|(_, text)| *text == caption.text)
    }

    /// Shows a caption now, or queues it if the current one is still being read and is at least as important.
    fn show_or_queue(&mut self, line: TimedCaption, now: ScreenTime) {
        match &self.shown {
            // The partition that the shown caption describes may have changed.
            Some(shown) if is_superseded(&shown.caption, &line.caption) => self.show(line, now),
            Some(shown) if now < shown.read_by() && line.caption.rank <= shown.caption.rank => self.waiting.push(line),
            Some(_) | None => self.show(line, now),
        }
    }

    /// Puts a caption on screen. The one it replaces is queued again if there was too little time to read it.
    fn show(&mut self, line: TimedCaption, now: ScreenTime) {
        self.recent.push((now, line.caption.text.clone()));
        self.routines.on_shown(&line.caption, now);
        let op = line.caption.subject.operation();
        let before = self.shown.replace(TimedCaption { since: now, ..line });
        let is_other = |before: &TimedCaption| op.is_none() || before.caption.subject.operation() != op;
        // Shown for less than half its display time: it was not read, so queue it again.
        let unread = before.filter(|before| now.0 < before.since.0.midpoint(before.read_by().0));
        self.waiting.extend(unread.filter(is_other));
        if let Some(shown) = &self.shown {
            self.waiting.retain(|line| !is_superseded(&line.caption, &shown.caption));
        }
    }

    /// The highest-ranked queued caption that is not stale. Of equal ranks the latest, but from `Rank::Leader` up the
    /// earliest, since each of those matters.
    fn take_next(&mut self, now: ScreenTime) -> Option<TimedCaption> {
        let is_fresh = |line: &TimedCaption| now.0 <= line.offered_at.0.saturating_add(time_to_live(&line.caption));
        let routines = &self.routines;
        self.waiting.retain(|line| is_fresh(line) && routines.allows(&line.caption, now));
        let order = |(at, line): &(usize, &TimedCaption)| {
            let rank = line.caption.rank;
            (rank, if rank >= Rank::Leader { usize::MAX - at } else { *at })
        };
        let (place, _) = self.waiting.iter().enumerate().max_by_key(order)?;
        let next = self.waiting.remove(place);
        // Do not go back in time for minor captions.
        self.waiting.retain(|line| line.caption.rank >= Rank::Leader || line.offered_at >= next.offered_at);
        Some(next)
    }
}

/// Whether `caption` describes a partition, and `later` is a subsequent intervention that may have changed it.
fn is_superseded(caption: &Caption, later: &Caption) -> bool {
    let are_interventions =
        (caption.subject, later.subject) == (CaptionSubject::Intervention, CaptionSubject::Intervention);
    are_interventions && caption.rank == Rank::Quorum && caption.at < later.at
}

/// How long a queued caption stays relevant. Harmless events go stale soon; a lost write or a violated invariant never does.
fn time_to_live(caption: &Caption) -> u64 {
    match caption.rank {
        // A user who makes or watches an intervention expects a caption for it.
        Rank::Minor if caption.subject == CaptionSubject::Intervention => 4_000_000,
        Rank::Routine | Rank::Minor => 2_000_000,
        Rank::Commit => 3_000_000,
        Rank::Quorum => 4_000_000,
        Rank::Leader => 6_000_000,
        Rank::BadOutcome => 10_000_000,
        Rank::LostWrite | Rank::Invariant => u64::MAX,
    }
}

impl TimedCaption {
    /// When a deferred caption is released, if no outcome has superseded it.
    fn released_at(&self) -> ScreenTime {
        if self.caption.rank == Rank::Routine {
            return ScreenTime(self.offered_at.0 + ROUTINE_DELAY_US);
        }
        let is_good = self.caption.rank <= Rank::Commit;
        ScreenTime(self.offered_at.0 + if is_good { DEFER_US } else { DEFER_PROBLEM_US })
    }

    /// When the caption has been shown long enough to be read.
    fn read_by(&self) -> ScreenTime {
        let words = self.caption.text.split_whitespace().count() as u64;
        ScreenTime(self.since.0 + (words * US_PER_WORD).max(MIN_DISPLAY_US))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::OpId;

    fn caption_about(rank: Rank, about: CaptionSubject, text: &str) -> Caption {
        Caption { rank, at: SimTime::ZERO, record: None, subject: about, text: text.to_owned() }
    }

    fn caption(rank: Rank, text: &str) -> Caption {
        caption_about(rank, CaptionSubject::Other, text)
    }

    fn shown_text(scheduler: &CaptionScheduler) -> &str {
        scheduler.shown().map_or("", |caption| &caption.text)
    }

    #[test]
    fn a_caption_stays_until_it_is_read_unless_it_is_outranked() {
        let mut scheduler = CaptionScheduler::default();
        let long = "ten words take three seconds to read, so it stays";
        scheduler.offer(caption(Rank::Leader, long), ScreenTime(0));
        scheduler.offer(caption(Rank::Leader, "steps down"), ScreenTime(100_000));
        scheduler.tick(ScreenTime(2_999_999));
        assert_eq!(shown_text(&scheduler), long, "the same weight waits");
        scheduler.tick(ScreenTime(3_000_000));
        assert_eq!(shown_text(&scheduler), "steps down");
        scheduler.offer(caption(Rank::Minor, "rest"), ScreenTime(4_000_000));
        scheduler.tick(ScreenTime(4_999_999));
        assert_eq!(shown_text(&scheduler), "steps down", "two words stay for two seconds");
        scheduler.tick(ScreenTime(5_000_000));
        assert_eq!(shown_text(&scheduler), "rest");
        scheduler.offer(caption(Rank::BadOutcome, "unknown"), ScreenTime(5_100_000));
        assert_eq!(shown_text(&scheduler), "unknown", "more weight comes at once");
    }

    #[test]
    fn a_preempted_caption_returns_unless_it_is_stale() {
        for (rank, then) in [(Rank::Leader, "leads"), (Rank::Commit, "broken")] {
            let mut scheduler = CaptionScheduler::default();
            scheduler.offer(caption(rank, "leads"), ScreenTime(0));
            scheduler.offer(caption(Rank::Invariant, "broken"), ScreenTime(900_000));
            scheduler.offer(caption(Rank::Invariant, "broken too"), ScreenTime(900_000));
            scheduler.tick(ScreenTime(4_900_000));
            assert_eq!(shown_text(&scheduler), if then == "leads" { "leads" } else { "broken too" });
        }
    }

    #[test]
    fn an_outcome_supersedes_deferred_progress() {
        let op = OpId(1);
        let stored = || caption_about(Rank::Quorum, CaptionSubject::Progress(op), "stored");
        let mut scheduler = CaptionScheduler::default();
        scheduler.offer(stored(), ScreenTime(0));
        assert_eq!(shown_text(&scheduler), "");
        scheduler
            .offer(caption_about(Rank::Commit, CaptionSubject::Outcome(op), "ok"), ScreenTime(DEFER_PROBLEM_US - 1));
        scheduler.tick(ScreenTime(60_000_000));
        assert_eq!(shown_text(&scheduler), "ok");
        let mut scheduler = CaptionScheduler::default();
        scheduler.offer(stored(), ScreenTime(0));
        scheduler.tick(ScreenTime(DEFER_PROBLEM_US));
        assert_eq!(shown_text(&scheduler), "stored", "but it is told if the client hears nothing");
    }

    #[test]
    fn only_interventions_are_captioned_repeatedly() {
        for (what, last) in [(CaptionSubject::Other, "asks again"), (CaptionSubject::Intervention, "crashes")] {
            let mut scheduler = CaptionScheduler::default();
            scheduler.offer(caption_about(Rank::Minor, what, "crashes"), ScreenTime(0));
            scheduler.offer(caption(Rank::Minor, "asks again"), ScreenTime(3_000_000));
            scheduler.offer(caption_about(Rank::Minor, what, "crashes"), ScreenTime(6_000_000));
            assert_eq!(shown_text(&scheduler), last);
        }
    }

    #[test]
    fn healing_supersedes_the_partition_caption() {
        let mut scheduler = CaptionScheduler::default();
        let intervention =
            |rank, at, text| Caption { at: SimTime(at), ..caption_about(rank, CaptionSubject::Intervention, text) };
        scheduler.offer(intervention(Rank::Quorum, 1, "a long sentence about who is cut off from whom"), ScreenTime(0));
        scheduler.offer(intervention(Rank::Minor, 1, "a link is slow"), ScreenTime(0));
        assert!(shown_text(&scheduler).ends_with("from whom"), "both are so");
        scheduler.offer(intervention(Rank::Minor, 2, "mended"), ScreenTime(100_000));
        scheduler.tick(ScreenTime(1_900_000));
        assert_eq!(shown_text(&scheduler), "mended");
        scheduler.tick(ScreenTime(20_000_000));
        assert!(!shown_text(&scheduler).ends_with("from whom"), "what was cut does not come back");
    }

    #[test]
    fn stopping_shows_the_caption_of_the_final_moment() {
        let mut scheduler = CaptionScheduler::default();
        scheduler.offer(caption(Rank::Leader, "leads"), ScreenTime(0));
        let last = Caption { at: SimTime(7), ..caption(Rank::Commit, "ok") };
        scheduler.offer(last, ScreenTime(500_000));
        assert_eq!(shown_text(&scheduler), "leads");
        scheduler.on_stop(SimTime(7), ScreenTime(500_000));
        assert_eq!(shown_text(&scheduler), "ok");
    }
}
