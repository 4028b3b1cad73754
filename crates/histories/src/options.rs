//! How to read and check a history. The doc comments of the variants are the command line's `--help` text.

use netsplit_check::{HistoryDialect, Setup};
use netsplit_sim::base::SimDuration;
use serde::{Deserialize, Serialize};

use crate::initial_values::shell_quote;

/// Everything that can be chosen about a check, besides its model. What is `None` is detected or has a default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    pub format: Option<HistoryFormat>,
    pub order: Option<EventOrder>,
    /// Whether the files are logs of one test, whose events are ordered by time.
    pub merge: bool,
    /// How far the clocks may be off.
    pub clock_error: Option<SimDuration>,
    pub time_unit: Option<TimeUnit>,
    /// Whether a value `[a, b]` is taken whole, and not as a key with its value.
    pub keep_pairs: bool,
    pub dialect: Option<InputDialect>,
    /// What every key holds at the start, as JSON or a plain word.
    pub initial: Option<String>,
    /// What single keys hold at the start, each as `KEY=VALUE`.
    pub data: Vec<String>,
    /// The most steps that a search may take for one key.
    pub budget: u64,
    /// How long after the last write of a key its reads should agree.
    pub settle: SimDuration,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            format: None,
            order: None,
            merge: false,
            clock_error: None,
            time_unit: None,
            keep_pairs: false,
            dialect: None,
            initial: None,
            data: Vec::new(),
            budget: Setup::BUDGET,
            settle: Setup::SETTLE,
        }
    }
}

/// A change to the options that a note or an error advises.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Adjustment {
    Order(EventOrder),
    Dialect(InputDialect),
    TimeUnit(TimeUnit),
    KeepPairs,
    Initial(String),
    /// The initial value of one key, as `KEY=VALUE`.
    Data(String),
}

impl Adjustment {
    /// The flag that makes it, quoted for a shell.
    pub(crate) fn flag(&self) -> String {
        match self {
            Self::Order(order) => format!("--order {}", order.name()),
            Self::Dialect(dialect) => format!("--dialect {}", dialect.name()),
            Self::TimeUnit(unit) => format!("--time-unit {}", unit.names().0),
            Self::KeepPairs => "--keep-pairs".to_owned(),
            Self::Initial(value) => format!("--init {}", shell_quote(value)),
            Self::Data(entry) => format!("--data {}", shell_quote(entry)),
        }
    }

    /// The label of the button that makes it.
    pub fn label(&self) -> String {
        match self {
            Self::Order(order) => format!("Order by {}", order.name()),
            Self::Dialect(dialect) => format!("Dialect: {}", dialect.name()),
            Self::TimeUnit(unit) => format!("Times in {}", unit.names().1),
            Self::KeepPairs => "Keep pairs".to_owned(),
            Self::Initial(value) => format!("Start with {value}"),
            Self::Data(entry) => format!("Start with {entry}"),
        }
    }

    pub fn apply(&self, options: &mut Options) {
        match self {
            Self::Order(order) => options.order = Some(*order),
            Self::Dialect(dialect) => options.dialect = Some(*dialect),
            Self::TimeUnit(unit) => options.time_unit = Some(*unit),
            Self::KeepPairs => options.keep_pairs = true,
            Self::Initial(value) => options.initial = Some(value.clone()),
            Self::Data(entry) => options.data.push(entry.clone()),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "arguments", derive(clap::ValueEnum))]
pub enum HistoryFormat {
    /// Objects: one a line, over several lines, or in a list
    Json,
    /// Maps in the same ways, as in Jepsen's history.edn
    Edn,
    /// Process, type, operation and value in a line, as in Jepsen's history.txt and its log
    Text,
    /// A line for each client, such as `Alice: W(x)1 @1-9 R(x)2 @10-12`
    Exercise,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "arguments", derive(clap::ValueEnum))]
pub enum EventOrder {
    /// In file order
    Lines,
    /// By `index`, the number that one recorder gave every event
    Index,
    /// By `time`, for logs concatenated from several clients
    Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "arguments", derive(clap::ValueEnum))]
pub enum TimeUnit {
    Ns,
    Us,
    Ms,
    S,
}

impl TimeUnit {
    /// The unit's name on the command line, and in full.
    pub const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Ns => ("ns", "nanoseconds"),
            Self::Us => ("us", "microseconds"),
            Self::Ms => ("ms", "milliseconds"),
            Self::S => ("s", "seconds"),
        }
    }

    pub(crate) const fn nanoseconds(self) -> i128 {
        match self {
            Self::Ns => 1,
            Self::Us => 1_000,
            Self::Ms => 1_000_000,
            Self::S => 1_000_000_000,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "arguments", derive(clap::ValueEnum))]
pub enum InputDialect {
    /// `fail` did not happen; a read of `null` may have found anything, unless the line says `absent`
    Jepsen,
    /// A `fail` of a cas found another value; `null` is an absent key
    Porcupine,
    /// As `run --dialect plain` writes it: `swapped` says what a cas did; `null` is an absent key
    Plain,
}

impl From<InputDialect> for HistoryDialect {
    fn from(word: InputDialect) -> Self {
        match word {
            InputDialect::Jepsen => Self::Jepsen,
            InputDialect::Porcupine => Self::Porcupine,
            InputDialect::Plain => Self::Plain,
        }
    }
}

impl EventOrder {
    /// The order's name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lines => "lines",
            Self::Index => "index",
            Self::Time => "time",
        }
    }
}

impl InputDialect {
    /// The dialect's name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Jepsen => "jepsen",
            Self::Porcupine => "porcupine",
            Self::Plain => "plain",
        }
    }
}
