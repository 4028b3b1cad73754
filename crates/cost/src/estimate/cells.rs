//! The measurements in the table. No assumption goes into them.

use crate::measure::Column;
use crate::{ByKind, Measured, Unit, milliseconds};

/// Writes and reads share one figure if theirs differ by less than this share.
const SIMILAR: f64 = 0.15;

/// A smaller share of a partition's requests is the noise of a failover, which counts in seconds instead.
const SHARE_MIN: f64 = 0.005;

/// A measurement: a figure, and what it is of.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// `None` if the runs had no such harm.
    pub figure: Option<String>,
    pub note: String,
    /// The smaller figure of the other kind of request, if that has one.
    pub other: Option<String>,
}

impl Cell {
    /// On one line.
    #[must_use]
    pub fn text(&self) -> String {
        let Some(figure) = &self.figure else { return "None".to_owned() };
        let other = self.other.as_ref().map(|other| format!(", {other}")).unwrap_or_default();
        format!("{figure} {}", self.note).trim_end().to_owned() + &other
    }
}

impl Column {
    pub const ALL: [Self; 3] = [Self::Failed, Self::Wrong, Self::Latency];

    #[must_use]
    pub fn heading(self) -> &'static str {
        match self {
            Self::Failed => "Failed in a partition",
            Self::Wrong => "Wrong in a partition",
            Self::Latency => "Normal latency",
        }
    }
}

/// A class's measurement in one column.
#[must_use]
pub fn cell(measured: &ByKind<Measured>, column: Column) -> Cell {
    let of = |part: fn(&Measured) -> f64| ByKind::from_fn(|kind| part(&measured[kind]));
    let share = |value: f64| format!("{}%", libm::round(value.min(1.0) * 100.0));
    let seconds = |value: f64| Unit::Time.write_roughly(value);
    let shares = ["of writes", "of reads", "of requests"];
    let found = match column {
        Column::Failed => larger_first(of(|it| it.failing), SHARE_MIN, share, shares)
            .or_else(|| larger_first(of(|it| it.outage_s), f64::MIN_POSITIVE, seconds, shares)),
        Column::Wrong => larger_first(
            of(|it| it.conflicting),
            SHARE_MIN,
            |value| format!("up to {}", share(value)),
            shares,
        )
        .or_else(|| {
            let discarded = larger_first(of(|it| it.discarded_s), f64::MIN_POSITIVE, seconds, shares)?;
            Some(Cell { note: "of writes lost".to_owned(), other: Some("at a failover".to_owned()), ..discarded })
        }),
        Column::Latency => larger_first(of(|it| it.latency_ms), 0.0, milliseconds, ["to write", "to read", ""]),
    };
    found.unwrap_or_default()
}

/// The figure of all requests, or else first that of the kind which suffers more. Values under `least` are left out. `notes`
/// are for writes, for reads and for both.
fn larger_first(values: ByKind<f64>, least: f64, write: impl Fn(f64) -> String, notes: [&str; 3]) -> Option<Cell> {
    let mut kinds = [(values.writes, notes[0]), (values.reads, notes[1])];
    kinds.sort_by(|one, other| other.0.total_cmp(&one.0));
    let [(larger, note), (smaller, other_note)] = kinds;
    (larger >= least).then(|| match larger - smaller <= SIMILAR * larger {
        true => Cell { figure: Some(write(larger.midpoint(smaller))), note: notes[2].to_owned(), other: None },
        false => Cell {
            figure: Some(write(larger)),
            note: note.to_owned(),
            other: (smaller >= least).then(|| format!("{} {other_note}", write(smaller))),
        },
    })
}
