//! The marks on a recording's timeline: one for each request, as long as its wait.

use netsplit_recording::workload::{DEFAULTS, MAIN};
use netsplit_recording::{Client, Kind, Outcome, Recording};

/// The requests on show: the writes or reads over one connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub connection: String,
    pub kind: Kind,
}

/// One request on a recording's timeline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tick {
    pub start: f64,
    pub end: f64,
    pub outcome: Outcome,
}

impl Lane {
    /// The lanes of a recording: the main connection's writes and reads, then the other connections' writes.
    #[must_use]
    pub fn all(recording: &Recording) -> Vec<Self> {
        let others = recording.setup.connections.iter().map(|it| it.name.as_str()).filter(|name| *name != MAIN);
        let all = [(MAIN, Kind::Write), (MAIN, Kind::Read)].into_iter().chain(others.map(|name| (name, Kind::Write)));
        all.map(|(name, kind)| Self { connection: name.to_owned(), kind }).collect()
    }

    /// Only the main connection is simulated.
    #[must_use]
    pub fn is_main(&self) -> bool {
        self.connection == MAIN
    }

    /// Its name in the page's address.
    #[must_use]
    pub fn id(&self) -> &str {
        match self.kind {
            Kind::Read => "reads",
            Kind::Write if self.is_main() => "writes",
            Kind::Write => &self.connection,
        }
    }

    #[must_use]
    pub fn label(&self) -> String {
        match self.kind {
            Kind::Read => "Reads".to_owned(),
            Kind::Write if self.is_main() => "Writes".to_owned(),
            Kind::Write if self.connection == DEFAULTS => "Writes with driver defaults".to_owned(),
            Kind::Write => format!("Writes with {}", self.connection),
        }
    }

    #[must_use]
    pub fn ticks(&self, recording: &Recording, client: Client) -> Vec<Tick> {
        let requests = recording.lane(client, &self.connection, self.kind);
        requests.map(|it| Tick { start: it.start, end: it.end, outcome: recording.outcome(it) }).collect()
    }
}

/// Merges short ticks that are less than `gap` seconds apart into one, which has the worst of their outcomes.
#[must_use]
pub fn merge_ticks(mut ticks: Vec<Tick>, gap: f64) -> Vec<Tick> {
    ticks.dedup_by(|next, kept| {
        let is_close = next.start - kept.start < gap && next.end - next.start < gap;
        if is_close {
            kept.outcome = kept.outcome.max(next.outcome);
        }
        is_close
    });
    ticks
}
