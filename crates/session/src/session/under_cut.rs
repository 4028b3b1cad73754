//! Measures what clients experience when a known database is partitioned, by running it.

use netsplit_check::{History, RecordedOp};
use netsplit_sim::base::{ClientId, NodeId, SimDuration};
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::Outcome;

use super::run_scenario;
use crate::lesson::{KnownSystem, MinorityRead, MinorityWrite};

/// The measured behaviour of a database during a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionOutcome {
    /// The outcome of Alice's last acknowledged write, or of her last write if none was acknowledged.
    pub write: MinorityWrite,
    /// Whether Alice's writes are acknowledged at first, but rejected shortly before the partition heals.
    pub refuses_later: bool,
    /// The outcome of Alice's read after Bob has written.
    pub read: MinorityRead,
    /// How long Bob's write took on the majority side. `None` if it got no response during the partition.
    pub others: Option<SimDuration>,
}

/// Measures what clients of a well-known database experience in a partition, by simulating it three times: with a write
/// by Bob (majority side), without it, and with a late write by Alice (minority side).
#[must_use]
pub fn measure_partition(known: &KnownSystem) -> PartitionOutcome {
    let (both, alone) = (PartitionRun::of(known, true, Update::Read), PartitionRun::of(known, false, Update::Read));
    let (alice, bob) = (ClientId(0), ClientId(1));
    let acknowledged = both.writes(alice).filter(|it| it.is_ok()).filter_map(written_value).last();
    let write = match (acknowledged, both.writes(alice).last().and_then(|it| it.end.as_ref())) {
        (Some(own), _) if both.final_values == [own.clone()] => MinorityWrite::Kept,
        (Some(own), _) if both.final_values.contains(own) => MinorityWrite::Both,
        // It survives if there is no competing write.
        (Some(own), _) if alone.final_values.contains(own) => MinorityWrite::Yields,
        (Some(_), _) => MinorityWrite::Lost,
        (None, Some((_, Outcome::Failed(_)))) => MinorityWrite::Refused,
        (None, _) => MinorityWrite::NoAnswer,
    };
    let theirs = both.writes(bob).next();
    let read = both.of_client(alice).rfind(|it| it.operation.update.is_read());
    let read = match read.and_then(|it| it.end.as_ref()) {
        Some((_, Outcome::Ok { values, .. }))
            if theirs.and_then(written_value).is_some_and(|it| values.contains(it)) =>
        {
            MinorityRead::Latest
        }
        Some((_, Outcome::Ok { .. })) => MinorityRead::Old,
        Some((_, Outcome::Failed(_))) => MinorityRead::Refused,
        Some((_, Outcome::Unknown)) | None => MinorityRead::NoAnswer,
    };
    let healed = known.cut.at + known.cut.lasts;
    let answered = theirs.filter(|it| it.is_ok()).and_then(|it| Some((it.invoked_at, it.end.as_ref()?.0)));
    let others = answered.filter(|(_, end)| *end < healed).map(|(asked, end)| end.since(asked));
    let late = PartitionRun::of(known, true, Update::Write(Value::Int(0)));
    let is_refused = matches!(late.writes(alice).last().and_then(|it| it.end.as_ref()), Some((_, Outcome::Failed(_))));
    PartitionOutcome { write, refuses_later: acknowledged.is_some() && is_refused, read, others }
}

/// The result of simulating a database's partition scenario once: the clients' history and the final values.
struct PartitionRun {
    history: History,
    /// The values on Bob's node at the end.
    final_values: Vec<Value>,
}

impl PartitionRun {
    /// Runs the partition scenario, with or without the majority side's write. `late` is the minority client's last
    /// request before it heals.
    fn of(known: &KnownSystem, with_bob: bool, late: Update) -> Self {
        let scenario = known.partition_scenario_with(with_bob, Some(late));
        let cluster = run_scenario(&scenario, scenario.seed, scenario.until, |_| true).cluster;
        let key = &scenario.world.data[0].0;
        let left = cluster.values(NodeId(known.nodes), key).unwrap_or_default();
        Self { history: cluster.history(), final_values: left }
    }

    /// The operations of one client in the history.
    fn of_client(&self, client: ClientId) -> impl DoubleEndedIterator<Item = &RecordedOp> {
        self.history.operations().iter().filter(move |it| it.client == client)
    }

    fn writes(&self, client: ClientId) -> impl Iterator<Item = &RecordedOp> {
        self.of_client(client).filter(|it| !it.operation.update.is_read())
    }
}

fn written_value(it: &RecordedOp) -> Option<&Value> {
    if let Update::Write(value) = &it.operation.update { Some(value) } else { None }
}
