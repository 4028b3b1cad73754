//! People's cards: who they are, what they did last, in people's words, and what they were told.

mod stale_and_lost;
mod tally;
mod why;

pub use stale_and_lost::is_old;
pub(crate) use stale_and_lost::{gone, gone_since, lingers};
pub use tally::{Tally, tallies};
pub use why::{Reason, why};

use netsplit_sim::base::{ClientId, NodeId, OpId, SimDuration};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Outcome;

use crate::chronicle::OperationBar;
use crate::describe::{Names, deed, plain, tenths, told, whose};
use crate::locks::wording::is_background;
use crate::playback::Playback;
use crate::stage::{Hue, Rivals, SeenBy};

/// A person's card: "Alice", "sets the price to 7", "ok".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Person {
    pub client: ClientId,
    pub name: String,
    /// The hue of the value that this person wrote last.
    pub hue: Hue,
    pub deed: String,
    pub told: String,
    pub tone: Tone,
}

/// How good it is what a person was told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Nothing was asked, or the answer is not due yet.
    Idle,
    Ok,
    /// Surely not done.
    Refused,
    /// There is no answer for longer than it should take.
    Waits,
    /// No answer came in time: it may have been done or not.
    Unknown,
    /// A read found a value that others had replaced.
    Old,
    /// An "ok" that did not hold.
    Broken,
}

impl Tone {
    /// The CSS class of its colour.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Idle => "idle",
            Self::Ok => "ok",
            Self::Refused => "refused",
            Self::Waits => "waits",
            Self::Unknown => "unknown",
            Self::Old => "stale",
            Self::Broken => "broken",
        }
    }
}

/// A person without an answer for so long is said to have none; usually one takes a tenth of a second.
pub const PATIENCE: SimDuration = SimDuration::from_millis(250);

/// The cards at the cursor of a playback, as far as `seen_by` can know them: a client knows its own, and no node knows any.
#[must_use]
pub fn people(playback: &Playback, rivals: &Rivals, seen_by: SeenBy) -> Vec<Person> {
    let gone = if seen_by == SeenBy::Observer { gone(playback) } else { Vec::new() };
    let run = Run { playback, rivals, gone, sees_all: seen_by == SeenBy::Observer };
    let all = (0..playback.session().cluster().config().clients.len()).map(|slot| ClientId(slot as u8));
    all.filter(|client| seen_by.is_at((*client).into())).map(|client| run.person(client)).collect()
}

/// A request in a word, and what has become of it: "7", "gone".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    pub asked: String,
    pub told: String,
    pub tone: Tone,
}

/// How many receipts have room in a line.
const RECEIPTS: usize = 4;

/// What has become of a person's last requests at the cursor, the oldest first.
#[must_use]
pub fn receipts(playback: &Playback, client: ClientId) -> Vec<Receipt> {
    let run = Run { playback, rivals: &Rivals::default(), gone: gone(playback), sees_all: true };
    let receipt = |bar: &OperationBar| {
        let (told, tone) = match run.told(bar) {
            _ if run.gone.contains(&bar.op) => ("gone".to_owned(), Tone::Broken),
            (_, Tone::Waits) => ("waits".to_owned(), Tone::Waits),
            told => told,
        };
        let update = &bar.operation.update;
        Receipt { asked: update.written().map_or_else(|| update.word().to_owned(), plain), told, tone }
    };
    let mut all: Vec<Receipt> = asked(playback, client).take(RECEIPTS).map(receipt).collect();
    all.reverse();
    all
}

struct Run<'a> {
    playback: &'a Playback,
    rivals: &'a Rivals,
    /// The changes for which somebody was told ok and that did not hold.
    gone: Vec<OpId>,
    sees_all: bool,
}

/// What a person asked for up to the cursor, the last first.
fn asked(playback: &Playback, client: ClientId) -> impl Iterator<Item = &OperationBar> {
    let (all, seen) = (playback.chronicle().operations(), playback.seen());
    let before = all[..all.partition_point(|bar| bar.record.0 < seen)].iter().rev();
    before.filter(move |bar| bar.client == client && !is_background(bar))
}

impl Run<'_> {
    fn person(&self, client: ClientId) -> Person {
        let name = Names::new(self.playback.session().cluster().config()).client(client);
        let change = asked(self.playback, client).find(|bar| !bar.operation.update.is_read());
        let hue = change.filter(|_| self.sees_all).map_or(Hue::Calm, |bar| self.rivals.hue_of(bar.op));
        if self.playback.session().cluster().is_asleep(client) {
            return Person { client, name, hue, deed: "sleeps".to_owned(), told: "z z z".to_owned(), tone: Tone::Idle };
        }
        // That an "ok" did not hold outweighs whatever the person has read since.
        let seen = self.playback.seen();
        let confirmed = |bar: &&OperationBar| {
            let end = bar.ended.as_ref().filter(|(end, _)| end.record.0 < seen);
            !bar.operation.update.is_read() && matches!(end, Some((_, Outcome::Ok { swapped: true, .. })))
        };
        let broken = asked(self.playback, client).find(confirmed).filter(|bar| self.gone.contains(&bar.op));
        let Some(bar) = broken.or_else(|| asked(self.playback, client).next()) else {
            return Person { client, name, hue, deed: String::new(), told: String::new(), tone: Tone::Idle };
        };
        let deed = plain(&deed(&bar.operation, &self.playback.session().scenario().story.things));
        let (told, tone) = match broken {
            Some(bar) if lingers(self.playback, bar) => ("ok, for now".to_owned(), Tone::Unknown),
            Some(bar) => (broken_promise(&bar.operation.update, &name), Tone::Broken),
            None => self.told(bar),
        };
        Person { client, name, hue, deed, told, tone }
    }

    /// Where others have lost something since, it is news that a change is still there. An earlier loss says nothing of it.
    fn has_won(&self, bar: &OperationBar) -> bool {
        let competed = !self.gone.is_empty() && self.rivals.hue_of(bar.op) != Hue::Calm;
        competed && !gone_since(self.playback, bar.record).is_empty()
    }

    fn told(&self, bar: &OperationBar) -> (String, Tone) {
        let seen = self.playback.seen();
        let Some((_, outcome)) = bar.ended.as_ref().filter(|(stamp, _)| stamp.record.0 < seen) else {
            let waits = self.playback.session().now().time.since(bar.invoked_at);
            let is_due = waits > PATIENCE;
            return if is_due {
                (format!("no answer, {}", tenths(waits)), Tone::Waits)
            } else {
                ("…".to_owned(), Tone::Idle)
            };
        };
        let words = plain(&told(&bar.operation, outcome));
        match outcome {
            Outcome::Ok { swapped: false, .. } | Outcome::Failed(_) => (words, Tone::Refused),
            Outcome::Unknown => (words, Tone::Unknown),
            Outcome::Ok { .. } if self.sees_all && is_old(self.playback, bar) => (format!("{words}, old"), Tone::Old),
            Outcome::Ok { .. } if self.has_won(bar) => ("kept".to_owned(), Tone::Ok),
            Outcome::Ok { .. } => (words, Tone::Ok),
        }
    }
}

/// What became of a confirmed change: "her 7 is gone", "the book is back".
fn broken_promise(update: &Update, name: &str) -> String {
    let whose = whose(name);
    match update {
        Update::Write(value) | Update::CompareAndSet { value, .. } => format!("{whose} {} is gone", plain(value)),
        Update::Add(amount) => format!("{whose} {amount} is gone"),
        Update::Append(thing) | Update::Include(thing) => format!("{whose} {} is gone", plain(thing)),
        Update::Exclude(thing) => format!("the {} is back", plain(thing)),
        Update::Delete => "it is back".to_owned(),
        Update::Read | Update::ReadAt(_) => "it is gone".to_owned(),
        Update::Lock(_) => "overwritten".to_owned(),
    }
}

/// The server that a person's last request went to.
#[must_use]
pub(crate) fn last_asked(playback: &Playback, client: ClientId) -> Option<NodeId> {
    let mut attempts = asked(playback, client).next()?.attempts.iter();
    attempts.rfind(|attempt| attempt.made.record.0 < playback.seen()).map(|attempt| attempt.to)
}
