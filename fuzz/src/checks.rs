//! The rules that several targets check. Each reports its caller's line, because findings are told apart by their lines.

use std::fmt::{Debug, Display};

use netsplit_load::{Controls, LoadScenario, Simulation, Topic};
use netsplit_session::lesson::{Scenario, packed};
use netsplit_session::session::Session;
use netsplit_sim::base::SimDuration;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// How many events of a run are simulated: enough for an election and the first requests.
pub(crate) const EVENTS: u64 = 400;

/// How many samples of a run under load are simulated.
pub(crate) const SAMPLES: usize = 2;

/// The value, if the input was accepted. An error must have a message.
#[track_caller]
pub(crate) fn accepted<T>(result: Result<T, impl Display>) -> Option<T> {
    if let Err(error) = &result {
        assert!(!error.to_string().trim().is_empty(), "an error has no message");
    }
    result.ok()
}

/// Like `assert_eq!`, but shows only the first line that differs, because a lesson has thousands.
#[track_caller]
pub(crate) fn assert_same<T: Debug + PartialEq>(before: &T, after: &T) {
    if before != after {
        let (before, after) = (format!("{before:#?}"), format!("{after:#?}"));
        let difference = before.lines().map(str::trim).zip(after.lines().map(str::trim)).find(|(a, b)| a != b);
        panic!("a round trip has changed the value: {difference:?}");
    }
}

/// The value must survive the binary form that the page loads.
#[track_caller]
pub(crate) fn assert_packs<T: Debug + PartialEq + Serialize + DeserializeOwned>(value: &T) {
    assert_same(value, &packed::unpack(&packed::pack(value)).expect("what was packed can be unpacked"));
}

/// The value must survive both compiled forms.
#[track_caller]
pub(crate) fn assert_compiles<T: Debug + PartialEq + Serialize + DeserializeOwned>(value: &T) {
    assert_packs(value);
    let json = serde_json::to_vec(value).expect("what is compiled is plain data");
    assert_same(value, &serde_json::from_slice(&json).expect("what was compiled can be read"));
}

/// The scenario must be valid, and its run must start.
#[track_caller]
pub(crate) fn assert_starts(scenario: &Scenario) {
    let mut session = Session::new(scenario, scenario.seed).expect("an accepted scenario can run");
    session.advance_some(scenario.until, EVENTS);
}

/// The same for a load scenario.
#[track_caller]
pub(crate) fn assert_starts_under_load(scenario: &LoadScenario) {
    scenario.validate_run().expect("an accepted load scenario can run");
    let _controls = Controls::of(Topic::of(scenario), scenario);
    if may_warm_up_slowly(scenario) {
        return;
    }
    let mut simulation = Simulation::new(scenario.clone());
    for _ in 0..SAMPLES {
        simulation.tick();
    }
}

/// Whether a scenario may hit a known limit. Before a run starts, each shard waits up to two minutes for its first leader. With very
/// short election timeouts it never gets one, and simulating that for many nodes takes minutes. A shorter wait would change such runs.
fn may_warm_up_slowly(scenario: &LoadScenario) -> bool {
    let nodes = u64::from(scenario.settings.shards * scenario.settings.nodes);
    nodes > 3
        && scenario.system.as_raft().is_some_and(|raft| raft.election_timeout.max < SimDuration::from_millis(nodes))
}
