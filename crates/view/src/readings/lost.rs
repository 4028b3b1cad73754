//! Confirmed changes that are lost or undone, in words, and whether anybody has read since.

use netsplit_sim::base::{OpId, SimTime};
use netsplit_sim::protocol::{Operation, Update};
use netsplit_sim::sim::Outcome;

use super::Seen;
use crate::chronicle::OperationBar;

/// A confirmed change that is lost or undone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub op: OpId,
    /// What was lost: "Lost: Alice's x = 5, though Alice was told ok".
    pub words: String,
    pub fate: Fate,
    pub at: SimTime,
}

/// What became of a confirmed change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    /// Discarded for a write with a later stamp, which had not seen it.
    ThrownAway,
    /// What it removed is back.
    Undone,
    /// The last copy is gone.
    Gone,
    /// A save by an earlier holder of the lock has replaced it.
    Overwritten,
}

impl Fate {
    /// How it came to that, as a sentence.
    #[must_use]
    pub fn why(self) -> &'static str {
        match self {
            Self::ThrownAway => "A write that had not seen it has the later timestamp.",
            Self::Undone => "What was removed is there again.",
            Self::Gone => "No server holds it any more.",
            Self::Overwritten => "Somebody who no longer held the lock has saved over it.",
        }
    }
}

impl Loss {
    pub(super) fn new(seen: &Seen<'_>, bar: &OperationBar, fate: Fate, at: SimTime) -> Self {
        let who = seen.names().client(bar.client);
        let what = if fate == Fate::Undone { "Undone" } else { "Lost" };
        let words = format!("{what}: {who}'s {}, though {who} was told ok", thing(&bar.operation));
        Self { op: bar.op, words, fate, at }
    }
}

/// A change as a thing that somebody can own: "x = 5", "deletion of x".
fn thing(Operation { key, update }: &Operation) -> String {
    match update {
        Update::Write(value) | Update::CompareAndSet { value, .. } => format!("{key} = {value}"),
        Update::Append(element) => format!("{element} at the end of {key}"),
        Update::Add(amount) => format!("{amount:+} on {key}"),
        Update::Delete => format!("deletion of {key}"),
        Update::Include(element) => format!("{element} in {key}"),
        Update::Exclude(element) => format!("removal of {element} from {key}"),
        Update::Read | Update::ReadAt(_) => format!("read of {key}"),
        Update::Lock(_) => format!("save of {key}"),
    }
}

/// Who could have noticed that something is wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Readers {
    /// Nobody has been told a value yet.
    None,
    /// Nobody has been told a value of this key since the last loss.
    NoneSince,
    Some,
}

pub(super) fn readers<'a>(seen: &Seen<'_>, losses: impl Iterator<Item = &'a Loss>) -> Readers {
    let last = losses.max_by_key(|loss| loss.at).and_then(|loss| Some((seen.chronicle.operation(loss.op)?, loss.at)));
    // Who was told the value of another key, or before the loss, could not notice it.
    let could_notice = |bar: &&OperationBar| {
        last.is_none_or(|(lost, at)| bar.invoked_at >= at && bar.operation.key == lost.operation.key)
    };
    let mut told = seen.operations().iter().rev().filter(|bar| is_told_value(seen, bar));
    match (told.any(|bar| could_notice(&bar)), last) {
        (true, _) => Readers::Some,
        (false, Some(_)) => Readers::NoneSince,
        (false, None) => Readers::None,
    }
}

/// Whether an operation has told its client what a key holds.
fn is_told_value(seen: &Seen<'_>, bar: &OperationBar) -> bool {
    let is_ok = matches!(&bar.ended, Some((stamp, Outcome::Ok { .. })) if seen.has(stamp.record));
    is_ok && matches!(bar.operation.update, Update::Read | Update::ReadAt(_) | Update::CompareAndSet { .. })
}
