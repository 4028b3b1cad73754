//! Stale reads of a number that clients add to, which the register checker doesn't judge. Such a read is stale if no
//! choice among the concurrent adds explains its value, given those that were acknowledged before it began and haven't
//! been lost.

use std::collections::BTreeMap;

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{OpId, RecordId};
use netsplit_sim::protocol::{Key, Update, Value};
use netsplit_sim::sim::Outcome;

use super::reported_loss;
use crate::trace::index::{KeyEventKind, ReplicaEvent, TraceIndex};

/// The running sums of the increments and of the decrements after each of a series of trace records.
struct RunningSums(Vec<(RecordId, i128, i128)>);

impl RunningSums {
    /// Builds the sums from signed amounts, each with its trace record. They may come in any order.
    fn new(mut additions: Vec<(RecordId, i64)>) -> Self {
        netsplit_sim::base::sort(&mut additions);
        let (mut up, mut down) = (0, 0);
        let add = |(record, amount): (RecordId, i64)| {
            *if amount > 0 { &mut up } else { &mut down } += i128::from(amount);
            (record, up, down)
        };
        Self(additions.into_iter().map(add).collect())
    }

    /// The sums of the increments and of the decrements before a record.
    fn before(&self, record: RecordId) -> (i128, i128) {
        self.0[..self.0.partition_point(|(at, ..)| *at < record)].last().map_or((0, 0), |(_, up, down)| (*up, *down))
    }
}

/// The acknowledged writes that are lost after this many records, each with the record of its loss.
fn lost_writes(index: &TraceIndex, records: u64) -> BTreeMap<OpId, RecordId> {
    let mut lost: BTreeMap<OpId, RecordId> =
        index.stranded_writes(records).map(|(op, from)| (op, from.record)).collect();
    for event in index.key_events().iter().take_while(|event| event.when.record.0 < records) {
        let mut add = |op: OpId| _ = lost.entry(op).or_insert(event.when.record);
        match &event.kind {
            KeyEventKind::Replica(ReplicaEvent::Restored { op }) => _ = lost.remove(op),
            KeyEventKind::Replica(it) => reported_loss(it).into_iter().for_each(|(op, _)| add(op)),
            KeyEventKind::EntriesLost(at) => {
                let gone = index.losses()[*at].entries.iter().filter(|lost| lost.is_lost_acked_write());
                gone.filter_map(|lost| lost.entry.request).for_each(|request| add(request.op));
            }
            _ => {}
        }
    }
    lost
}

/// The reads of a key within the first `records` records that missed an acknowledged add, while it is only added to.
pub(crate) fn stale_counter_reads(index: &TraceIndex, scenario: &Scenario, key: &Key, records: u64) -> Vec<OpId> {
    let number = |value: Option<&Value>| if let Some(Value::Int(number)) = value { i128::from(*number) } else { 0 };
    let initial = number(scenario.world.data.iter().find(|(other, _)| other == key).map(|(_, value)| value));
    let (mut begun, mut acknowledged, mut reads) = (Vec::new(), Vec::new(), Vec::new());
    let requests = index.operations().iter().take_while(|request| request.record.0 < records);
    for request in requests.filter(|request| request.operation.key == *key) {
        let answer = match &request.ended {
            Some((end, Outcome::Ok { values, .. })) if end.record.0 < records => Some((end, values)),
            _ => None,
        };
        match (&request.operation.update, answer) {
            (Update::Add(amount), _) => {
                begun.push((request.record, *amount));
                acknowledged.extend(answer.map(|(end, _)| (end.record, *amount)));
            }
            // A write to a shared counter merges its siblings, and what that drops is reported as lost.
            (Update::Write(_), _) if scenario.counter.is_some() => {}
            (update, _) if !update.is_read() => {
                // Reads that ended later may have seen this write.
                reads.retain(|(_, end, _)| *end < request.record);
                break;
            }
            (_, Some((end, values))) if values.len() < 2 => {
                reads.push((request, end.record, number(values.first()) - initial))
            }
            _ => {}
        }
    }
    if acknowledged.is_empty() {
        return Vec::new();
    }
    let amount = |(op, record): (OpId, RecordId)| match &index.operation(op)?.operation {
        operation
            if operation.key == *key
                && let Update::Add(amount) = operation.update =>
        {
            Some((record, amount))
        }
        _ => None,
    };
    let lost = RunningSums::new(lost_writes(index, records).into_iter().filter_map(amount).collect());
    let (begun, acknowledged) = (RunningSums::new(begun), RunningSums::new(acknowledged));
    reads.retain(|(read, end, added)| {
        let ((up, down), (lost_up, lost_down)) = (acknowledged.before(read.record), lost.before(*end));
        let ((must_up, must_down), (may_up, may_down)) = ((up - lost_up, down - lost_down), begun.before(*end));
        // Too much is a missed decrement only if there was one. Otherwise an add was applied twice.
        must_up > 0 && *added < must_up + may_down || must_down < 0 && *added > must_down + may_up
    });
    reads.into_iter().map(|(read, ..)| read.op).collect()
}
