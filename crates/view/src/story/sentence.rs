//! The sentence about what happens now: the last turning point or consequence that still holds, in people's words. What goes on is
//! counted and not said again.

use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::{Key, Update};
use netsplit_sim::sim::Outcome;

use crate::caption::{About, Caption, Rank};
use crate::chronicle::{BeatKind, OperationBar, Stamp};
use crate::describe::{Names, plain, shown, with_things};
use crate::people::{is_old, lingers};
use crate::playback::Playback;
use crate::readings::{Fate, fate};

/// What is said at the cursor of a run whose story began at a time, and whether a promise was broken. News from before `told` has been
/// told already.
pub(super) fn sentence(playback: &Playback, since: SimTime, told: SimTime) -> Option<(String, bool)> {
    let run = Run { playback, since };
    let news = playback.news().filter(|news| news.at >= told && run.holds(news));
    let things = &playback.session().scenario().story.things;
    let worded = |news: &Caption| run.in_their_words(news).unwrap_or_else(|| with_things(&news.text, things));
    let last = run.last_old_read();
    let newer = last.filter(|(read, _)| {
        let is_newer =
            |end: Stamp| news.is_none_or(|news| news.rank < Rank::LostWrite && news.record < Some(end.record));
        read.ended.as_ref().is_some_and(|(end, _)| end.at >= told && is_newer(*end))
    });
    match (newer, news) {
        (Some((read, count)), _) => Some((run.reads_old(read, count), false)),
        (None, Some(news)) => Some((worded(news), news.rank >= Rank::LostWrite)),
        (None, None) => None,
    }
}

struct Run<'a> {
    playback: &'a Playback,
    since: SimTime,
}

impl<'a> Run<'a> {
    /// The operations that have ended since the story began, oldest first.
    fn ended(&self) -> impl DoubleEndedIterator<Item = &'a OperationBar> + use<'a> {
        let (since, seen) = (self.since, self.playback.seen());
        let bars = self.playback.chronicle().operations();
        let is_seen = move |bar: &&OperationBar| bar.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen);
        bars[bars.partition_point(|bar| bar.invoked_at < since)..].iter().filter(is_seen)
    }

    /// Whether it is still so: who has been answered since no longer waits.
    fn holds(&self, news: &Caption) -> bool {
        let bar = news.about.operation().and_then(|op| self.playback.chronicle().operation(op));
        let Some(bar) = bar.filter(|_| news.rank < Rank::LostWrite) else { return true };
        // What was said of an attempt is over with the request's own answer.
        let is_attempt = matches!(news.about, About::Attempt(_) | About::Awaited(_));
        let is_later = |other: &OperationBar| other.record > bar.record || is_attempt && other.op == bar.op;
        let later = self.ended().rfind(|other| other.client == bar.client && is_later(other));
        later.is_none_or(|later| !later.is_acknowledged())
    }

    fn in_their_words(&self, news: &Caption) -> Option<String> {
        if news.rank != Rank::LostWrite {
            let asked = self.playback.chronicle().operation(news.about.operation()?)?;
            return self.again(asked.client);
        }
        let beats = self.playback.chronicle().beats();
        let first = beats.partition_point(|beat| Some(beat.when.record) < news.record);
        let mut same = beats[first..].iter().take_while(|beat| Some(beat.when.record) == news.record);
        same.find_map(|beat| self.lost(&beat.what))
    }

    /// What became of a change that somebody was told ok for.
    fn lost(&self, beat: &BeatKind) -> Option<String> {
        let chronicle = self.playback.chronicle();
        let (op, how) = match beat {
            BeatKind::Replica(it) => fate(it)?,
            BeatKind::Lost(at) => {
                let lost = chronicle.losses()[*at].cells.iter().rfind(|lost| lost.is_broken_promise())?;
                (lost.cell.request?.op, Fate::Gone)
            }
            _ => return None,
        };
        let bar = chronicle.operation(op)?;
        let (who, thing) = (self.name(bar.client), self.thing(&bar.operation.key));
        Some(match &bar.operation.update {
            Update::Write(value) if lingers(self.playback, bar) => {
                format!("{who} was told ok, but the {thing} {value} loses: another has a later stamp.")
            }
            Update::Write(value) => format!("{who} was told ok, and the {thing} {value} is gone."),
            Update::Add(amount) => format!("{who} was told ok, and {amount:+} does not count."),
            Update::Exclude(what) if how == Fate::Undone => {
                format!("{who} was told ok, and the {} is back.", plain(what))
            }
            Update::Include(what) => format!("{who} was told ok, and the {} is gone.", plain(what)),
            _ => return None,
        })
    }

    /// What has happened to somebody before is counted.
    fn again(&self, client: ClientId) -> Option<String> {
        let mut own = self.ended().rev().filter(|bar| bar.client == client).filter_map(|bar| bar.ended.as_ref());
        let (_, last) = own.next()?;
        let is_same = |(_, other): &&(Stamp, Outcome)| std::mem::discriminant(other) == std::mem::discriminant(last);
        let (who, count) = (self.name(client), 1 + own.take_while(is_same).count());
        match last {
            Outcome::Unknown if count > 1 => Some(format!("{who} has asked {count} times and got no answer.")),
            Outcome::Failed(_) if count > 1 => Some(format!("{who} was refused {count} times.")),
            _ => None,
        }
    }

    /// The latest read that was old and is somebody's last, and how many of that person's were old.
    fn last_old_read(&self) -> Option<(&'a OperationBar, usize)> {
        let reads = |client: ClientId| {
            let own = self.ended().rev().filter(move |bar| bar.client == client);
            own.filter(|bar| bar.is_acknowledged() && bar.operation.update.is_read())
        };
        let is_old = |read: &&OperationBar| is_old(self.playback, read);
        let (_, people) = self.playback.chronicle().cast();
        let of_each = (0..people.len() as u8).filter_map(|client| reads(ClientId(client)).next());
        let last = of_each.filter(is_old).max_by_key(|read| read.record)?;
        Some((last, reads(last.client).filter(is_old).count()))
    }

    fn reads_old(&self, read: &OperationBar, count: usize) -> String {
        let (who, thing) = (self.name(read.client), self.thing(&read.operation.key));
        match &read.ended {
            Some((_, Outcome::Ok { values, .. })) if count == 1 => {
                format!("{who} reads {}, the old {thing}.", shown(values))
            }
            _ => format!("{who} has read the old {thing} {count} times."),
        }
    }

    fn name(&self, client: ClientId) -> String {
        Names::new(self.playback.session().cluster().config()).client(client)
    }

    /// What a key is to people.
    fn thing(&self, key: &Key) -> &'a str {
        let things = &self.playback.session().scenario().story.things;
        things.iter().find(|(it, _)| it == key).map_or("value", |(_, thing)| thing)
    }
}
