//! Stale reads of counter CRDTs, which the register checker doesn't judge. Such a read is stale if no choice among the
//! concurrent additions explains its value, given those that were acknowledged before it began.

use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::{OpId, RecordId};
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::Outcome;

use super::RunPrefix;
use crate::setup::is_counter;

/// The running sums of the increments and of the decrements after each of a series of trace records.
struct RunningSums(Vec<(RecordId, i128, i128)>);

impl RunningSums {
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

/// The reads of the run's main key that missed an acknowledged addition, if that key is a counter CRDT.
pub(super) fn stale_counter_reads(run: &RunPrefix<'_>) -> Vec<OpId> {
    if !is_counter(run.scenario) {
        return Vec::new();
    }
    let key = manual_key(run.scenario);
    let number = |value: Option<&Value>| if let Some(Value::Int(number)) = value { i128::from(*number) } else { 0 };
    let initial = number(run.scenario.world.data.first().map(|(_, value)| value));
    let (mut begun, mut acknowledged, mut reads) = (Vec::new(), Vec::new(), Vec::new());
    for request in run.operations().iter().filter(|request| request.operation.key == key) {
        let answer = match &request.ended {
            Some((end, Outcome::Ok { values, .. })) if run.contains(end.record) => Some((end.record, values)),
            _ => None,
        };
        if let Update::Add(amount) = request.operation.update {
            begun.push((request.record, amount));
            acknowledged.extend(answer.map(|(end, _)| (end, amount)));
        } else if let Some((end, values)) = answer.filter(|_| request.operation.update.is_read()) {
            reads.push((request, end, number(values.first()) - initial));
        }
    }
    let (begun, acknowledged) = (RunningSums::new(begun), RunningSums::new(acknowledged));
    reads.retain(|(read, end, added)| {
        let ((must_up, must_down), (may_up, may_down)) = (acknowledged.before(read.record), begun.before(*end));
        !(must_up + may_down..=must_down + may_up).contains(added)
    });
    reads.into_iter().map(|(read, ..)| read.op).collect()
}
