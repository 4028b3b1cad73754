//! The rows of the list of databases. Each cell makes sense without its column's header.

use netsplit_recording::Outcome;
use netsplit_session::lesson::{KnownSystem, MinorityRead, MinorityWrite, Outcomes, Recorded, System, SystemCard};
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::Class;

use crate::setup::{Mode, cap};

/// A statement, and a smaller line that qualifies it.
pub type Cell = (String, String);

/// One database's row in the list: how writes and reads fare on the minority side of a partition, its failover,
/// durability and classification, and the evidence for them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub writes: Cell,
    pub reads: Cell,
    pub failover: Cell,
    pub durability: Cell,
    /// The product's PACELC class.
    pub class: Option<Class>,
    pub cap: &'static str,
    /// The CAP class, and the model's PACELC class if that differs from the product's.
    pub class_note: String,
    pub evidence: Cell,
}

fn cell(text: &str, detail: &str) -> Cell {
    (text.to_owned(), detail.to_owned())
}

/// Formats a duration rounded to the nearest second: "3 s".
fn whole_seconds(time: SimDuration) -> String {
    format!("{} s", (time.0 + 500_000) / 1_000_000)
}

impl Row {
    /// Builds a database's row from its recording if it has one, and otherwise from its documented behaviour.
    #[must_use]
    pub fn new(known: &KnownSystem, card: &SystemCard) -> Self {
        let recorded = card.recorded.as_ref();
        let failover = match (&card.failover[..], recorded) {
            ([text, rest @ ..], _) => cell(text, &rest.concat()),
            ([], Some(it)) => {
                let wait = it.bob_waits.map(|time| format!("but clients wait {}", whole_seconds(time)));
                (format!("Failover in {}", whole_seconds(it.failover)), wait.unwrap_or_default())
            }
            ([], None) => cell("No failover needed", "there is no leader"),
        };
        Self {
            writes: recorded.map_or_else(|| documented_writes(known.cut.write), recorded_writes),
            reads: recorded.map_or_else(|| documented_reads(known.cut.read, card), recorded_reads),
            failover,
            durability: durability(known.cut.write, card),
            class: known.published.class,
            cap: cap_label(known, card),
            class_note: match &known.published.measured {
                Some((class, _)) => format!("{}; measures as {class}", cap_label(known, card)),
                None if cap_label(known, card) == "CP" && trusts_clocks(known) => "CP, if clocks behave".to_owned(),
                None => cap_label(known, card).to_owned(),
            },
            evidence: recorded.map_or_else(|| cell("From the manual", ""), |it| cell("Checked against", &it.version)),
        }
    }
}

/// The words for an outcome after "Writes" or "Reads". Lost writes are "acknowledged", as their client saw them.
fn verb(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Lost => "acknowledged",
        Outcome::TimedOut => "time out",
        other => other.word(),
    }
}

/// Says when the first outcome gave way to another: "for 5 s, then rejected". Empty if it never did.
fn later_outcome(outcomes: Outcomes, recorded: &Recorded) -> String {
    let Some((then, after)) = outcomes.then else { return String::new() };
    let range = recorded.varies.map(|it| format!("{}–{}", it.min.0 / 1_000_000, whole_seconds(it.max)));
    format!("for {}, then {}", range.unwrap_or_else(|| whole_seconds(after)), verb(then))
}

/// The cell for writes on the minority side of a partition, according to a recording of the real database.
fn recorded_writes(recorded: &Recorded) -> Cell {
    let text = format!("Writes {}", verb(recorded.writes.first));
    match (recorded.writes.then, recorded.loses_after_heal) {
        (Some((Outcome::Lost, after)), _) => {
            cell(&format!("Writes block for {}", whole_seconds(after)), "and are then acknowledged")
        }
        (None, Some(time)) => (text, format!("until {} after the heal", whole_seconds(time))),
        _ => (text, later_outcome(recorded.writes, recorded)),
    }
}

/// The cell for reads on the minority side of a partition, according to a recording of the real database.
fn recorded_reads(recorded: &Recorded) -> Cell {
    let reads = recorded.reads;
    match (reads.first, reads.then) {
        (Outcome::Stale, None) | (Outcome::Answered, Some((Outcome::Stale, _))) => cell("Stale reads", ""),
        (first, _) => (format!("Reads {}", verb(first)), later_outcome(reads, recorded)),
    }
}

/// The cell for writes on the minority side of a partition, for a database that has no recording.
fn documented_writes(write: MinorityWrite) -> Cell {
    match write {
        MinorityWrite::Lost => cell("Writes acknowledged", "by the old leader"),
        MinorityWrite::Kept | MinorityWrite::Both | MinorityWrite::Yields => {
            cell("Writes acknowledged", "on both sides")
        }
        MinorityWrite::Refused => cell("Writes fail", "with an error or a timeout"),
        MinorityWrite::NoAnswer => cell("Writes time out", ""),
    }
}

/// The cell for reads on the minority side of a partition, for a database that has no recording.
fn documented_reads(read: MinorityRead, card: &SystemCard) -> Cell {
    match read {
        MinorityRead::Refused if card.has_stale_reads => cell("Reads can be stale", "for a while, then fail"),
        MinorityRead::Latest => cell("Reads answered", ""),
        MinorityRead::Old => cell("Stale reads", ""),
        // Recordings have shown that a manual isn't enough to tell a rejection from a request that hangs.
        MinorityRead::Refused => cell("Reads fail", "with an error or a timeout"),
        MinorityRead::NoAnswer => cell("Reads time out", ""),
    }
}

/// The cell that says whether a partition makes the database lose acknowledged writes.
fn durability(write: MinorityWrite, card: &SystemCard) -> Cell {
    match (write, card.recorded.as_ref().filter(|it| it.varies.is_none()).and_then(|it| it.writes.then)) {
        (MinorityWrite::Lost, Some((Outcome::Rejected, after))) => {
            cell(&format!("Loses {} of writes", whole_seconds(after)), "that it acknowledged")
        }
        (MinorityWrite::Lost, _) => cell("Loses writes", "that it acknowledged"),
        (MinorityWrite::Yields, _) => cell("Can lose writes", "last writer wins on conflict"),
        (MinorityWrite::Both, _) => cell("Keeps every write", "conflicts become siblings"),
        _ => cell("Keeps every write", card.exception.as_deref().unwrap_or("that it acknowledged")),
    }
}

/// The database's CAP classification: "CP", "CP for writes", "AP" or "not CP or AP".
fn cap_label(known: &KnownSystem, card: &SystemCard) -> &'static str {
    let cap = cap(&known.scenario());
    match cap.mode {
        Some(Mode::Cp) if card.has_stale_reads || !cap.qualifier.is_empty() => "CP for writes",
        Some(Mode::Cp) => "CP",
        Some(Mode::Ap) => "AP",
        _ => "not CP or AP",
    }
}

/// Whether a clock that is too far off can make the database serve a stale read.
fn trusts_clocks(known: &KnownSystem) -> bool {
    match &known.scenario().system {
        System::Clocked(_) => true,
        System::Backup(config) => config.fencing && config.has_failover(),
        _ => false,
    }
}

/// Where a database's PACELC class comes from.
#[must_use]
pub fn class_source(known: &KnownSystem, card: &SystemCard) -> String {
    let by = &known.published.by;
    let source = match known.published.class {
        Some(class) if card.is_cited => format!("Published as {class} in {by}."),
        Some(class) if known.published.measured.is_some() => {
            format!("Going by what its requests wait for, it is {class}. {by}")
        }
        Some(class) => format!("Netsplit rates it {class}. {by}"),
        None => by.clone(),
    };
    let differs = known.published.measured.as_ref().map(|(class, why)| format!(" It measures as {class} here. {why}"));
    source + &differs.unwrap_or_default()
}
