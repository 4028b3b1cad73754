//! Compares the speed of the consensus protocols. They run in turn, so that a change in the machine's speed affects all alike.

use netsplit_session::lesson::{FamilyConfig, Scenario, SettingValue, System};

use super::cases::{self, Load};
use super::measure::RUNS;

/// Five nodes of each protocol under the same writes, with a heartbeat every 50 ms. Raft is the first.
fn clusters() -> [Scenario; 3] {
    netsplit_families::install();
    let raft = cases::scenario(5, Load::Writes);
    let other = |name: &str, key: &str, micros: u64| {
        let settings = vec![(key.to_owned(), SettingValue::Number(Some(micros)))];
        Scenario { system: System::Other(FamilyConfig { name: name.to_owned(), settings }), ..raft.clone() }
    };
    [raft.clone(), other("multipaxos", "heartbeat_interval", 50_000), other("zab", "tick", 100_000)]
}

/// Reports each protocol's best run as one line of JSON.
pub(crate) fn compare(clock: &dyn Fn() -> f64, say: &mut dyn FnMut(String)) {
    let mut results = clusters().map(|scenario| (scenario, f64::INFINITY, 0));
    for _ in 0..RUNS {
        for (scenario, best_ms, events) in &mut results {
            let start = clock();
            let cluster = cases::run(scenario, Load::Writes.rate_span());
            (*best_ms, *events) = (best_ms.min(clock() - start), cluster.now().events);
            // A cluster that rejected writes would look fast.
            let tally = cluster.tally(None);
            assert!(tally.ok >= tally.invoked * 98 / 100, "{}: {tally:?}", scenario.system.name());
        }
    }
    let raft_ms = results[0].1;
    for (scenario, best_ms, events) in results {
        let (system, ratio) = (scenario.system.name(), raft_ms / best_ms);
        say(format!(
            r#"{{"side":"native","what":"consensus","system":"{system}","events":{events},"ms":{best_ms:.1},"speed_of_raft":{ratio:.2}}}"#
        ));
    }
}
