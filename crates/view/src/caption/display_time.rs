//! Schedules captions on screen time. A caption stays until it can have been read, unless a higher-ranked one preempts it.
//! The others are queued until they are shown or stale. What an operation's outcome will cover is held back for it. Of the
//! text, only equality and the number of words matter.

use netsplit_sim::base::SimTime;

use super::routine::Routines;
use super::{About, Caption, Rank};
use crate::pace::ScreenTime;

/// The minimum display time of a caption, in microseconds of screen time like all durations here.
const LEAST: u64 = 2_000_000;
/// The reading time per word.
const WORD: u64 = 300_000;
/// How long a caption is held back for the outcome of its operation, which may cover it. Bad news is held back for less.
const GRACE: u64 = 3_500_000;
const GRACE_OF_BAD_NEWS: u64 = 2_200_000;
/// The delay of a routine caption, so that it does not flash up right before an important one.
const ASIDE: u64 = 700_000;
/// A recurring caption that no intervention caused is not repeated within this time.
const AGAIN: u64 = 15_000_000;

/// Decides which caption is shown, and how long.
#[derive(Clone, Debug, Default)]
pub struct Captioner {
    shown: Option<Line>,
    /// Held back: an outcome may cover them soon.
    held: Vec<Line>,
    /// Queued captions, in order of arrival.
    waiting: Vec<Line>,
    /// Recently shown texts, and when they were shown.
    said: Vec<(ScreenTime, String)>,
    /// Background activity that was already captioned.
    routines: Routines,
}

/// A caption, and since when it is shown or queued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub since: ScreenTime,
    /// When it was offered.
    came: ScreenTime,
    pub caption: Caption,
}

impl Captioner {
    /// Offers a caption when playback reaches its moment.
    pub fn offer(&mut self, caption: Caption, now: ScreenTime) {
        self.tick(now);
        self.routines.hear(&caption);
        if self.is_known(&caption, now) || !self.routines.is_news(&caption, now) {
            return;
        }
        if let About::Outcome(op) = caption.about {
            let is_past = |line: &Line| line.caption.about.operation() == Some(op);
            self.held.retain(|line| !is_past(line));
            self.waiting.retain(|line| !is_past(line));
        }
        let line = Line { since: now, came: now, caption };
        if matches!(line.caption.about, About::Awaited(_) | About::Routine(_)) {
            self.held.push(line);
        } else {
            self.bring(line, now);
        }
    }

    /// Advances screen time.
    pub fn tick(&mut self, now: ScreenTime) {
        while let Some(due) = self.due().filter(|due| *due <= now) {
            let held = self.held.iter().position(|line| line.released_at() <= due);
            match held {
                Some(at) => {
                    let line = self.held.remove(at);
                    self.bring(line, due);
                }
                None => {
                    if let Some(next) = self.next(due) {
                        self.show(next, due);
                    }
                }
            }
        }
    }

    /// Playback has paused at `at`. Shows the highest-ranked pending caption of that moment at once, unless one of that
    /// moment is shown already: it is what the run was played for.
    pub fn settle(&mut self, at: SimTime, now: ScreenTime) {
        self.tick(now);
        for line in std::mem::take(&mut self.held) {
            self.bring(line, now);
        }
        let is_last = |line: &Line| line.caption.at == at;
        let is_said = self.shown.as_ref().is_some_and(is_last);
        let last = self.waiting.iter().enumerate().filter(|(_, line)| is_last(line));
        if let Some((place, _)) = last.max_by_key(|(_, line)| line.caption.rank).filter(|_| !is_said) {
            let line = self.waiting.remove(place);
            self.show(line, now);
        }
    }

    /// When the shown caption may change next, if no further caption is offered.
    pub(super) fn due(&self) -> Option<ScreenTime> {
        let released = self.held.iter().map(Line::released_at).min();
        let read = self.shown.as_ref().filter(|_| !self.waiting.is_empty()).map(Line::over_at);
        released.into_iter().chain(read).min()
    }

    #[must_use]
    pub fn shown(&self) -> Option<&Caption> {
        self.line().map(|line| &line.caption)
    }

    pub(super) fn line(&self) -> Option<&Line> {
        self.shown.as_ref()
    }

    /// Whether the text is shown, queued or held back already. Background activity is also known if it was captioned recently.
    fn is_known(&mut self, caption: &Caption, now: ScreenTime) -> bool {
        self.said.retain(|(when, _)| now.0 < when.0 + AGAIN);
        let mut lines = self.shown.iter().chain(&self.waiting).chain(&self.held);
        let goes_on = caption.rank <= Rank::Rest && caption.about != About::Deed;
        lines.any(|line| line.caption.text == caption.text)
            || goes_on && self.said.iter().any(|(_, text)| *text == caption.text)
    }

    fn bring(&mut self, line: Line, now: ScreenTime) {
        match &self.shown {
            // Who was cut off may no longer be.
            Some(shown) if is_undone(&shown.caption, &line.caption) => self.show(line, now),
            Some(shown) if now < shown.over_at() && line.caption.rank <= shown.caption.rank => self.waiting.push(line),
            Some(_) | None => self.show(line, now),
        }
    }

    fn show(&mut self, line: Line, now: ScreenTime) {
        self.said.push((now, line.caption.text.clone()));
        self.routines.tell(&line.caption, now);
        let op = line.caption.about.operation();
        let before = self.shown.replace(Line { since: now, ..line });
        let is_other = |before: &Line| op.is_none() || before.caption.about.operation() != op;
        // Shown for less than half its display time: it was not read, so queue it again.
        let unread = before.filter(|before| now.0 < before.since.0.midpoint(before.over_at().0));
        self.waiting.extend(unread.filter(is_other));
        if let Some(shown) = &self.shown {
            self.waiting.retain(|line| !is_undone(&line.caption, &shown.caption));
        }
    }

    /// The highest-ranked queued caption that is not stale. Of equal ranks the latest, but from `Rank::Leader` up the
    /// earliest, since each of those matters.
    fn next(&mut self, now: ScreenTime) -> Option<Line> {
        let is_news = |line: &Line| now.0 <= line.came.0.saturating_add(news_for(&line.caption));
        let routines = &self.routines;
        self.waiting.retain(|line| is_news(line) && routines.is_news(&line.caption, now));
        let order = |(at, line): &(usize, &Line)| {
            let rank = line.caption.rank;
            (rank, if rank >= Rank::Leader { usize::MAX - at } else { *at })
        };
        let (place, _) = self.waiting.iter().enumerate().max_by_key(order)?;
        let next = self.waiting.remove(place);
        // Do not go back in time for minor captions.
        self.waiting.retain(|line| line.caption.rank >= Rank::Leader || line.came >= next.came);
        Some(next)
    }
}

/// Whether a caption says who is cut off, and a later one tells of the next intervention.
fn is_undone(caption: &Caption, later: &Caption) -> bool {
    let are_deeds = (caption.about, later.about) == (About::Deed, About::Deed);
    are_deeds && caption.rank == Rank::Quorum && caption.at < later.at
}

/// How long a queued caption stays relevant. Harmless events go stale soon; a lost write or a violated invariant never does.
fn news_for(caption: &Caption) -> u64 {
    match caption.rank {
        // A user who intervened, or watches an intervention, expects to be told.
        Rank::Rest if caption.about == About::Deed => 4_000_000,
        Rank::Routine | Rank::Rest => 2_000_000,
        Rank::Commit => 3_000_000,
        Rank::Quorum => 4_000_000,
        Rank::Leader => 6_000_000,
        Rank::Outcome => 10_000_000,
        Rank::LostWrite | Rank::Invariant => u64::MAX,
    }
}

impl Line {
    /// When a caption that is held back is shown without an outcome.
    fn released_at(&self) -> ScreenTime {
        if self.caption.rank == Rank::Routine {
            return ScreenTime(self.came.0 + ASIDE);
        }
        let is_good = self.caption.rank <= Rank::Commit;
        ScreenTime(self.came.0 + if is_good { GRACE } else { GRACE_OF_BAD_NEWS })
    }

    /// When it can have been read.
    fn over_at(&self) -> ScreenTime {
        let words = self.caption.text.split_whitespace().count() as u64;
        ScreenTime(self.since.0 + (words * WORD).max(LEAST))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::OpId;

    fn about(rank: Rank, about: About, text: &str) -> Caption {
        Caption { rank, at: SimTime::ZERO, record: None, about, text: text.to_owned() }
    }

    fn caption(rank: Rank, text: &str) -> Caption {
        about(rank, About::Course, text)
    }

    fn seen(captioner: &Captioner) -> &str {
        captioner.shown().map_or("", |caption| &caption.text)
    }

    #[test]
    fn a_caption_stays_until_it_is_read_unless_it_is_outranked() {
        let mut captioner = Captioner::default();
        let long = "ten words take three seconds to read, so it stays";
        captioner.offer(caption(Rank::Leader, long), ScreenTime(0));
        captioner.offer(caption(Rank::Leader, "steps down"), ScreenTime(100_000));
        captioner.tick(ScreenTime(2_999_999));
        assert_eq!(seen(&captioner), long, "the same weight waits");
        captioner.tick(ScreenTime(3_000_000));
        assert_eq!(seen(&captioner), "steps down");
        captioner.offer(caption(Rank::Rest, "rest"), ScreenTime(4_000_000));
        captioner.tick(ScreenTime(4_999_999));
        assert_eq!(seen(&captioner), "steps down", "two words stay for two seconds");
        captioner.tick(ScreenTime(5_000_000));
        assert_eq!(seen(&captioner), "rest");
        captioner.offer(caption(Rank::Outcome, "unknown"), ScreenTime(5_100_000));
        assert_eq!(seen(&captioner), "unknown", "more weight comes at once");
    }

    #[test]
    fn what_was_not_read_comes_back_while_it_is_news() {
        for (rank, then) in [(Rank::Leader, "leads"), (Rank::Commit, "broken")] {
            let mut captioner = Captioner::default();
            captioner.offer(caption(rank, "leads"), ScreenTime(0));
            captioner.offer(caption(Rank::Invariant, "broken"), ScreenTime(900_000));
            captioner.offer(caption(Rank::Invariant, "broken too"), ScreenTime(900_000));
            captioner.tick(ScreenTime(4_900_000));
            assert_eq!(seen(&captioner), if then == "leads" { "leads" } else { "broken too" });
        }
    }

    #[test]
    fn what_the_outcome_tells_is_not_told_before() {
        let op = OpId(1);
        let stored = || about(Rank::Quorum, About::Awaited(op), "stored");
        let mut captioner = Captioner::default();
        captioner.offer(stored(), ScreenTime(0));
        assert_eq!(seen(&captioner), "");
        captioner.offer(about(Rank::Commit, About::Outcome(op), "ok"), ScreenTime(GRACE_OF_BAD_NEWS - 1));
        captioner.tick(ScreenTime(60_000_000));
        assert_eq!(seen(&captioner), "ok");
        let mut captioner = Captioner::default();
        captioner.offer(stored(), ScreenTime(0));
        captioner.tick(ScreenTime(GRACE_OF_BAD_NEWS));
        assert_eq!(seen(&captioner), "stored", "but it is told if the client hears nothing");
    }

    #[test]
    fn what_goes_on_by_itself_is_said_once_and_a_deed_each_time() {
        for (what, last) in [(About::Course, "asks again"), (About::Deed, "crashes")] {
            let mut captioner = Captioner::default();
            captioner.offer(about(Rank::Rest, what, "crashes"), ScreenTime(0));
            captioner.offer(caption(Rank::Rest, "asks again"), ScreenTime(3_000_000));
            captioner.offer(about(Rank::Rest, what, "crashes"), ScreenTime(6_000_000));
            assert_eq!(seen(&captioner), last);
        }
    }

    #[test]
    fn a_mended_cable_is_no_longer_called_cut() {
        let mut captioner = Captioner::default();
        let deed = |rank, at, text| Caption { at: SimTime(at), ..about(rank, About::Deed, text) };
        captioner.offer(deed(Rank::Quorum, 1, "a long sentence about who is cut off from whom"), ScreenTime(0));
        captioner.offer(deed(Rank::Rest, 1, "a link is slow"), ScreenTime(0));
        assert!(seen(&captioner).ends_with("from whom"), "both are so");
        captioner.offer(deed(Rank::Rest, 2, "mended"), ScreenTime(100_000));
        captioner.tick(ScreenTime(1_900_000));
        assert_eq!(seen(&captioner), "mended");
        captioner.tick(ScreenTime(20_000_000));
        assert!(!seen(&captioner).ends_with("from whom"), "what was cut does not come back");
    }

    #[test]
    fn a_run_that_stops_says_what_it_ran_for() {
        let mut captioner = Captioner::default();
        captioner.offer(caption(Rank::Leader, "leads"), ScreenTime(0));
        let last = Caption { at: SimTime(7), ..caption(Rank::Commit, "ok") };
        captioner.offer(last, ScreenTime(500_000));
        assert_eq!(seen(&captioner), "leads");
        captioner.settle(SimTime(7), ScreenTime(500_000));
        assert_eq!(seen(&captioner), "ok");
    }
}
