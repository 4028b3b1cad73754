//! Computes the costs of a complete history at once, for headless runs. The result is the same as with incremental
//! tracking.

use netsplit_check::{History, LiveRegisters, Observed, ReadAge};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Operation;

use super::{CostReport, CostSamples};
use crate::panels::readings::MissedWrites;
use crate::panels::readings::linearizability::checker_setup;

impl CostReport {
    /// The latency, staleness and failures of the requests in a complete run that ended at `end`.
    #[must_use]
    pub fn from_history(scenario: &Scenario, history: &History, end: SimTime) -> Self {
        let mut samples = vec![CostSamples::default(); scenario.world.clients.len()];
        for request in history.operations() {
            let ended = request.end.as_ref();
            let length = ended.map_or(end, |(at, _)| *at).since(request.invoked_at);
            let outcome = ended.map(|(_, outcome)| outcome);
            samples[request.client.slot()].add_request(&request.operation.update, length, outcome);
        }
        let mut registers = LiveRegisters::new(checker_setup(scenario));
        registers.replay(&Observed::from_history(history));
        let acked_at = |write: usize| history.operations()[write].end.as_ref().map_or(end, |(at, _)| *at);
        for read in registers.reads() {
            let request = &history.operations()[read.op];
            let Operation { key, update } = &request.operation;
            if !update.is_read() || scenario.system.has_text_at(key) {
                continue;
            }
            let missed = match read.age {
                ReadAge::Fresh | ReadAge::Nowhere => None,
                ReadAge::Behind { missed, newest, .. } => {
                    let [newest, first] = [newest, missed].map(|write| request.invoked_at.since(acked_at(write)));
                    Some(MissedWrites { since_newest: newest, since_oldest: first })
                }
            };
            samples[request.client.slot()].add_register_read(missed);
        }
        Self::from_samples(&scenario.world, &samples)
    }
}
