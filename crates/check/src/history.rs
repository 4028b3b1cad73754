//! Client histories: requests and their answers, derived from the trace. The checkers' input, [`super::Observed`], is made
//! from them. Knows no node and no message.

mod export;

pub use export::{Dialect, HistoryEvent, HistoryKind, HistoryValue};

use std::collections::BTreeMap;

use netsplit_sim::base::{ClientId, OpId, SimDuration, SimTime};
use netsplit_sim::protocol::Operation;
use netsplit_sim::sim::{Kind, Outcome, Record};

/// The operations of all clients in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    operations: Vec<Recorded>,
    /// Invocations and ends in trace order, which also orders events at the same time.
    steps: Vec<Step>,
}

/// One operation, as its client saw it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorded {
    pub id: OpId,
    pub client: ClientId,
    pub operation: Operation,
    pub invoked_at: SimTime,
    /// The time and the outcome; `None` while the operation is pending.
    pub end: Option<(SimTime, Outcome)>,
}

impl Recorded {
    /// Whether its client was told ok.
    #[must_use]
    pub fn is_ok(&self) -> bool {
        matches!(self.end, Some((_, Outcome::Ok { .. })))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Step {
    /// Index in `operations`.
    at: usize,
    is_end: bool,
}

impl History {
    /// Extracts the history from the trace of any protocol.
    pub fn of<B, N>(records: impl IntoIterator<Item = Record<B, N>>) -> Self {
        let mut history = Self::default();
        let mut places: BTreeMap<OpId, usize> = BTreeMap::new();
        for record in records {
            let time = record.moment.time;
            match record.kind {
                Kind::Invoked { op, client, operation } => {
                    let at = history.operations.len();
                    places.insert(op, at);
                    history.operations.push(Recorded { id: op, client, operation, invoked_at: time, end: None });
                    history.steps.push(Step { at, is_end: false });
                }
                Kind::Ended { op, outcome } => {
                    if let Some(&at) = places.get(&op) {
                        history.operations[at].end = Some((time, outcome));
                        history.steps.push(Step { at, is_end: true });
                    }
                }
                _ => {}
            }
        }
        history
    }

    /// The operations in the order of their invocations.
    #[must_use]
    pub fn operations(&self) -> &[Recorded] {
        &self.operations
    }

    /// Invocations and ends in trace order: the operation's index, and whether the event is its end.
    pub(super) fn steps(&self) -> impl Iterator<Item = (usize, bool)> + '_ {
        self.steps.iter().map(|step| (step.at, step.is_end))
    }

    /// The latency of each operation, in ascending order; for a pending one, the time since its invocation.
    #[must_use]
    pub fn latencies(&self, now: SimTime) -> Vec<SimDuration> {
        let length =
            |operation: &Recorded| operation.end.as_ref().map_or(now, |(time, _)| *time).since(operation.invoked_at);
        let mut all: Vec<SimDuration> = self.operations.iter().map(length).collect();
        netsplit_sim::base::sort(&mut all);
        all
    }
}
