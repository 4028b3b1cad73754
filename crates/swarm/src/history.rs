//! Checks the history of all clients for linearizability. The final state of the cluster counts as one more read of
//! each key, after all other operations.

use std::collections::BTreeSet;

use netsplit_check::{
    Completion, Datum, History, Model, Observed, OpRequest, OpResponse, Setup, Verdict, linearizable,
};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::RunReport;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Key;

/// The linearizability search gives up after this many steps; a swarm has other seeds to try.
const SEARCH_BUDGET: u64 = 300_000;

/// The result of checking the clients' history, together with the cluster's final data, for linearizability.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HistoryVerdict {
    Linearizable,
    /// No linearization of the clients' operations exists.
    Violated {
        /// When that became certain.
        at: SimTime,
        /// A description of the operation that cannot be linearized.
        what: String,
    },
    /// No linearization of the acknowledged operations yields the cluster's final data.
    WrongFinalData,
    /// The search ran out of budget.
    Undecided,
}

/// Checks whether a history, together with the final state of the cluster, is linearizable.
pub(crate) fn judge(scenario: &Scenario, report: &RunReport, history: &History) -> HistoryVerdict {
    let mut observed = Observed::from_history(history);
    let keys: BTreeSet<&Key> = history.operations().iter().map(|recorded| &recorded.operation.key).collect();
    for key in keys {
        let read = observed.invoke(u64::MAX, Some(key.name().clone()), OpRequest::Read);
        observed.complete(read, Completion::Ok(OpResponse::Value(final_value(report, key))));
    }
    let mut setup = Setup::new(Model::Any);
    setup.budget = SEARCH_BUDGET;
    setup.data = scenario.world.data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
    match linearizable(&observed, &setup) {
        Verdict::Satisfied(_) => HistoryVerdict::Linearizable,
        Verdict::Undecided(_) => HistoryVerdict::Undecided,
        Verdict::Violated(violation) => match history.operations().get(violation.operation) {
            Some(recorded) => HistoryVerdict::Violated {
                at: recorded.end.as_ref().map_or(report.end.time, |(time, _)| *time),
                what: format!("no order explains the answer to {} ({})", recorded.operation, recorded.id),
            },
            None => HistoryVerdict::WrongFinalData,
        },
    }
}

/// A key's value on the node that has applied the most entries.
fn final_value(report: &RunReport, key: &Key) -> Datum {
    let cluster = &*report.cluster;
    let applied = |node| cluster.observation(node).map(|observation| (observation.applied_index, node));
    let values = cluster.nodes().into_iter().filter_map(applied).max().and_then(|(_, node)| cluster.values(node, key));
    values.map_or(Datum::Nil, |values| Datum::siblings(&values))
}
