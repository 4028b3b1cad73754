//! Figures as people type and read them: dollars, counts, shares and lengths of time.

mod read;
mod write;

pub use write::{amount, dollars, milliseconds, percent, two_digits};

/// What a figure measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Dollars,
    Count,
    /// From 0 to 1, typed and shown in per cent.
    Share,
    /// In seconds.
    Time,
}

/// Why a typed figure can't be used. Each message fits beside its field.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FigureError {
    #[error("Enter a figure, such as {example}.")]
    Unreadable { example: &'static str },
    #[error("This can’t be negative.")]
    Negative,
    #[error("Do you mean {one} or {other}?")]
    Ambiguous { one: String, other: String },
    #[error("Add a unit: s, min, hours or days.")]
    NoUnit,
    #[error("All amounts are in dollars.")]
    Currency,
    #[error("That’s too small. The minimum is {0}.")]
    TooSmall(String),
    #[error("That’s too large. The maximum is {0}.")]
    TooLarge(String),
    #[error("These partitions add up to more than a year.")]
    LongerThanAYear,
}

/// Each unit of time with its seconds, its name for one and for several, and its other spellings.
const TIMES: [(f64, &str, &str, &[&str]); 8] = [
    (0.001, "ms", "ms", &["millisecond", "milliseconds"]),
    (1.0, "s", "s", &["sec", "secs", "second", "seconds"]),
    (60.0, "min", "min", &["m", "mins", "minute", "minutes"]),
    (3_600.0, "hour", "hours", &["h", "hr", "hrs"]),
    (86_400.0, "day", "days", &["d"]),
    (604_800.0, "week", "weeks", &["w", "wk", "wks"]),
    (2_592_000.0, "month", "months", &["mo"]),
    (crate::YEAR_S, "year", "years", &["y", "yr", "yrs"]),
];

/// Each large number with its letter, its name and its other spellings.
const SCALES: [(f64, &str, &str, &[&str]); 4] = [
    (1e3, "k", "thousand", &[]),
    (1e6, "M", "million", &["mn", "mm", "mio", "mil"]),
    (1e9, "B", "billion", &["bn"]),
    (1e12, "T", "trillion", &["tn"]),
];
