//! Stale reads of a number that clients add to, which the register checker doesn't judge. Such a read is stale if no
//! choice among the concurrent additions explains its value, given those that were acknowledged before it began.

use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::{OpId, RecordId, SimTime};
use netsplit_sim::protocol::{Update, Value};
use netsplit_sim::sim::Outcome;

use super::RunPrefix;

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

/// The reads of the run's main key that missed an acknowledged addition, while that key is only added to. From
/// `first_loss` on, a wrong value may be due to a lost write instead, so it doesn't count.
pub(super) fn stale_counter_reads(run: &RunPrefix<'_>, first_loss: Option<SimTime>) -> Vec<OpId> {
    let key = manual_key(run.scenario);
    let number = |value: Option<&Value>| if let Some(Value::Int(number)) = value { i128::from(*number) } else { 0 };
    let initial = number(run.scenario.world.data.first().map(|(_, value)| value));
    let (mut begun, mut acknowledged, mut reads) = (Vec::new(), Vec::new(), Vec::new());
    for request in run.operations().iter().filter(|request| request.operation.key == key) {
        let answer = match &request.ended {
            Some((end, Outcome::Ok { values, .. })) if run.contains(end.record) => Some((end, values)),
            _ => None,
        };
        match (&request.operation.update, answer) {
            (Update::Add(amount), _) => {
                begun.push((request.record, *amount));
                acknowledged.extend(answer.map(|(end, _)| (end.record, *amount)));
            }
            (update, _) if !update.is_read() => {
                // Reads that ended later may have seen this write.
                reads.retain(|(_, end, _)| *end < request.record);
                break;
            }
            (_, Some((end, values))) if values.len() < 2 && first_loss.is_none_or(|loss| end.at < loss) => {
                reads.push((request, end.record, number(values.first()) - initial));
            }
            _ => {}
        }
    }
    let (begun, acknowledged) = (RunningSums::new(begun), RunningSums::new(acknowledged));
    reads.retain(|(read, end, added)| {
        let ((must_up, must_down), (may_up, may_down)) = (acknowledged.before(read.record), begun.before(*end));
        // Too much is a missed decrement only if there was one. Otherwise an addition was applied twice.
        must_up > 0 && *added < must_up + may_down || must_down < 0 && *added > must_down + may_up
    });
    reads.into_iter().map(|(read, ..)| read.op).collect()
}
