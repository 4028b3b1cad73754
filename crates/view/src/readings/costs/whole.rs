//! The costs of a whole history at once, for runs that nobody watches. They are the same as those of a run that was followed.

use netsplit_check::{Age, History, LiveRegisters, Observed};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Operation;

use super::{Account, Costs};
use crate::readings::Missed;
use crate::readings::linearizability::setup;

impl Costs {
    /// The costs of a run that has ended at this time.
    #[must_use]
    pub fn of_history(scenario: &Scenario, history: &History, end: SimTime) -> Self {
        let mut accounts = vec![Account::default(); scenario.world.clients.len()];
        for request in history.operations() {
            let ended = request.end.as_ref();
            let length = ended.map_or(end, |(at, _)| *at).since(request.invoked_at);
            let outcome = ended.map(|(_, outcome)| outcome);
            accounts[request.client.slot()].request(&request.operation.update, length, outcome);
        }
        let mut registers = LiveRegisters::new(setup(scenario));
        registers.read(&Observed::of(history));
        let confirmed = |write: usize| history.operations()[write].end.as_ref().map_or(end, |(at, _)| *at);
        for sight in registers.sights() {
            let request = &history.operations()[sight.op];
            let Operation { key, update } = &request.operation;
            if !update.is_read() || scenario.system.has_text_at(key) {
                continue;
            }
            let missed = match sight.age {
                Age::Fresh | Age::Nowhere => None,
                Age::Behind { missed, newest, .. } => {
                    let [newest, first] = [newest, missed].map(|write| request.invoked_at.since(confirmed(write)));
                    Some(Missed { newest, first })
                }
            };
            accounts[request.client.slot()].sight(missed);
        }
        Self::of(&scenario.world, &accounts)
    }
}
