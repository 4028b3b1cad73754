//! The types of settings. Links and sweeps handle every value as one integer.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::settings::ChoiceOption;

/// What a setting's integer stands for, with its lowest and highest value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Off (0) or on (1).
    Switch,
    /// A number of things: its minimum, its maximum and the name of its unit.
    Count(u64, u64, &'static str),
    /// A duration in microseconds, with its minimum and maximum.
    Duration(u64, u64),
    /// A fraction from 0 to 100%, in parts per million.
    Share,
    /// A decimal number in thousandths, from zero to this maximum.
    Decimal(u64),
    /// An index into the options.
    Choice(&'static [ChoiceOption]),
}

impl Kind {
    /// The lowest and the highest valid integer, both included.
    #[must_use]
    pub fn bounds(self) -> (u64, u64) {
        match self {
            Self::Switch => (0, 1),
            Self::Count(min, max, _) | Self::Duration(min, max) => (min, max),
            Self::Share => (0, 1_000_000),
            Self::Decimal(max) => (0, max),
            Self::Choice(options) => (0, options.len() as u64 - 1),
        }
    }

    /// The unit in which people enter a number, and how many of the integer's steps make one.
    #[must_use]
    pub fn unit(self) -> (&'static str, u64) {
        match self {
            Self::Switch | Self::Choice(_) => ("", 1),
            Self::Count(_, _, unit) => (unit, 1),
            Self::Duration(..) => ("ms", 1_000),
            Self::Share => ("%", 10_000),
            Self::Decimal(_) => ("", 1_000),
        }
    }

    /// Whether the value is a quantity, as opposed to a switch or one of several options.
    #[must_use]
    pub fn is_number(self) -> bool {
        !matches!(self, Self::Switch | Self::Choice(_))
    }

    /// Formats a value as a keyword (`true`, `best_of_two`), or as a bare number in the unit that people enter it in.
    #[must_use]
    pub fn plain(self, value: u64) -> String {
        match self {
            Self::Switch => (value == 1).to_string(),
            Self::Choice(options) => options[value as usize].key.to_owned(),
            _ => (value as f64 / self.unit().1 as f64).to_string(),
        }
    }

    /// Formats a value for display, with its unit: "On", "Best of 2", "10%", "50 calls/s".
    #[must_use]
    pub fn label(self, value: u64) -> String {
        match self {
            Self::Switch => if value == 1 { "On" } else { "Off" }.to_owned(),
            Self::Choice(options) => options[value as usize].name.to_owned(),
            Self::Duration(..) if value > 0 => SimDuration(value).to_string(),
            Self::Share => self.plain(value) + "%",
            _ => format!("{} {}", self.plain(value), self.unit().0).trim_end().to_owned(),
        }
    }
}

/// Converts a setting's value to and from the integer that links and sweeps store.
pub(crate) trait AsInteger {
    /// Encodes the value: a duration as microseconds, a switch as 0 or 1, and an option as its index.
    fn to_integer(self) -> u64;
    /// Decodes an integer, which must be within the setting's bounds.
    fn from_integer(value: u64) -> Self;
}

impl AsInteger for u32 {
    fn to_integer(self) -> u64 {
        self.into()
    }

    fn from_integer(value: u64) -> Self {
        value as Self
    }
}

impl AsInteger for bool {
    fn to_integer(self) -> u64 {
        self.into()
    }

    fn from_integer(value: u64) -> Self {
        value != 0
    }
}

impl AsInteger for SimDuration {
    fn to_integer(self) -> u64 {
        self.0
    }

    fn from_integer(value: u64) -> Self {
        Self(value)
    }
}
