//! Checks the history of all clients for linearizability. The final state of the cluster counts as one more read of
//! each key, after all other operations.

use std::collections::BTreeSet;

use netsplit_check::{Answer, Ask, Datum, End, Facts, History, Model, Observed, Setup, Verdict, linearizable};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::RunReport;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Key;

/// The search for an order is given up after this many steps: a swarm has other seeds.
const BUDGET: u64 = 300_000;

/// The result of checking a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Judgement {
    Explained,
    /// No order of the operations explains it.
    Wrong {
        /// When that became certain.
        at: SimTime,
        /// The operation that cannot be explained, in words.
        what: String,
    },
    /// No order of what was acknowledged explains what the cluster holds in the end.
    WrongData,
    /// The search was given up.
    Undecided,
}

/// Checks whether a history, together with the final state of the cluster, is linearizable.
pub(crate) fn judge(scenario: &Scenario, report: &RunReport, history: &History) -> Judgement {
    let mut observed = Observed::of(history);
    let keys: BTreeSet<&Key> = history.operations().iter().map(|recorded| &recorded.operation.key).collect();
    for key in keys {
        let read = observed.invoke(u64::MAX, Some(key.name().clone()), Ask::Read);
        observed.complete(read, End::Ok(Answer::Value(last_value(report, key))));
    }
    let mut setup = Setup::new(Model::Any);
    setup.budget = BUDGET;
    setup.data = scenario.world.data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
    match linearizable(&observed, &setup) {
        Verdict::Satisfied(_) => Judgement::Explained,
        Verdict::Undecided(_) => Judgement::Undecided,
        Verdict::Violated(violation) => match history.operations().get(violation.operation) {
            Some(recorded) => Judgement::Wrong {
                at: recorded.end.as_ref().map_or(report.end.time, |(time, _)| *time),
                what: format!("no order explains the answer to {} ({})", recorded.operation, recorded.id),
            },
            None => Judgement::WrongData,
        },
    }
}

/// The value on the server that has applied the most entries.
fn last_value(report: &RunReport, key: &Key) -> Datum {
    let cluster = &report.cluster;
    let applied = |node| cluster.observation(node).map(|seen| (seen.applied_index, node));
    let values = cluster.nodes().into_iter().filter_map(applied).max().and_then(|(_, node)| cluster.values(node, key));
    values.map_or(Datum::Nil, |values| Datum::siblings(&values))
}
