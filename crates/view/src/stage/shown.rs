//! What a server's disc shows: a value, or a few things of a set, and their colours.

/// The colour of a value. Only values that compete have one of their own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Hue {
    #[default]
    Calm,
    /// Merely old: others have a newer one, and nothing competes with it.
    Old,
    First,
    Second,
    Third,
    /// One of so many that only its number tells it apart.
    Further,
}

impl Hue {
    /// The CSS class that gives its colours: `--hue`, `--hue-ink` on it, `--hue-text` on paper, and `--hue-paper`.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Calm => "calm",
            Self::Old => "old",
            Self::First => "first",
            Self::Second => "second",
            Self::Third => "third",
            Self::Further => "further",
        }
    }
}

/// What a server's disc shows: its value, or up to three things of a set, each at the same place on every server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shown {
    pub items: Vec<Item>,
    /// How many things it has besides those.
    pub more: usize,
    pub hue: Hue,
    /// Whether the server knows that the value will stay. Otherwise it is drawn dashed.
    pub is_confirmed: bool,
}

/// One thing on a disc.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Item {
    pub text: String,
    pub hue: Hue,
    /// Whether this server lacks what others have here: the place stays empty.
    pub is_gap: bool,
}
