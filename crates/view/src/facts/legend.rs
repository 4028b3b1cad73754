//! The colours and marks of the stage, with which a family can explain its own cards.

/// The colour of a value. Only conflicting values get a colour of their own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Hue {
    /// The default colour, for a value that isn't in conflict.
    #[default]
    Neutral,
    /// A stale value: other nodes have a newer one, but there is no conflict.
    Stale,
    /// The first colour for conflicting values.
    First,
    /// The second colour for conflicting values.
    Second,
    /// The third colour for conflicting values.
    Third,
    /// Shared by further conflicting values once the three colours are taken.
    Overflow,
}

impl Hue {
    /// The CSS class that gives its colours: `--hue`, `--hue-ink` on it, `--hue-text` on paper, and `--hue-paper`.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Neutral => "calm",
            Self::Stale => "old",
            Self::First => "first",
            Self::Second => "second",
            Self::Third => "third",
            Self::Overflow => "further",
        }
    }
}

/// A mark on the stage, in the order of the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// A value in this colour that isn't committed.
    OpenValue(Hue),
    /// A filled node of this colour.
    Value(Hue),
    /// A node with a two-colour ring.
    Merged,
    /// A dashed node.
    Uncommitted,
    /// A dashed token on a node's rim.
    Pending,
    Leader,
    Zombie,
    /// The term on a log entry.
    Term,
    /// A log entry without a value.
    NoOp,
    /// The tick of an acknowledgement or a vote.
    Ack,
    /// The ring of a timer or a lease.
    Countdown,
    CutLink,
    SlowLink,
    /// A link that holds its messages.
    HoldingLink,
    /// The line that a healed partition leaves.
    Seam,
    Selected,
    /// The dot of a heartbeat.
    Heartbeat,
    Link,
    /// The line from a client to its node.
    Connection,
    /// The ring on the timeline for a request that is still to come.
    Planned,
    /// No mark: a sentence at the end of the line.
    Remark,
}

/// A mark and what it means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendEntry {
    pub mark: Mark,
    pub text: String,
}
