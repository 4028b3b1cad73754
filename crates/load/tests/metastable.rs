//! A retry storm outlasts the stall that started it exactly if calls times attempts exceed the capacity of 100 a second.

use netsplit_load::{Action, LoadScenario, Measure, Settings, Simulation, Target};

use crate::{assert_near, ms, scenario, second, server};

const SEEDS: u32 = 20;

fn clients(rate: u32, attempts: u32) -> Settings {
    Settings { retries: attempts - 1, timeout: ms(1_000), service_time: ms(10), ..server(rate) }
}

/// Stalls the node after a minute, and checks the fifth minute of every seed.
#[track_caller]
fn check(settings: Settings, stall_ms: u64, recovers: bool) {
    let scenario = scenario(settings, 300, &[(60, Action::Stall(Target::default(), ms(stall_ms)))]);
    let (mut goodput, mut sent) = (0.0, 0.0);
    for seed in 1..=SEEDS {
        let run = Simulation::run(LoadScenario { seed, ..scenario.clone() });
        let measure = |measure| run.window(second(240), second(300)).measure(measure).expect("rates always exist");
        assert_eq!(measure(Measure::Goodput) > 0.0, recovers, "seed {seed}");
        goodput += measure(Measure::Goodput) / f64::from(SEEDS);
        sent += measure(Measure::Requests) / f64::from(SEEDS);
    }
    let rate = f64::from(settings.rate);
    assert_near(goodput, if recovers { rate } else { 0.0 }, 2.0);
    assert_near(sent, if recovers { rate } else { rate * f64::from(settings.retries + 1) }, 2.0);
}

#[test]
fn it_recovers_if_all_attempts_fit_the_capacity() {
    check(clients(80, 1), 5_000, true);
    check(clients(30, 3), 5_000, true);
    check(clients(45, 2), 5_000, true);
}

#[test]
fn a_stall_shorter_than_the_timeout_starts_no_storm() {
    check(clients(80, 3), 500, true);
}

#[test]
#[ignore = "slow: simulates minutes of load"]
fn it_never_recovers_if_they_exceed_it() {
    check(clients(80, 3), 2_000, false);
    check(clients(80, 3), 5_000, false);
    check(clients(40, 3), 5_000, false);
    check(clients(55, 2), 5_000, false);
}

#[test]
fn a_retry_budget_ends_the_storm() {
    check(Settings { retry_budget: 100_000, ..clients(80, 3) }, 5_000, true);
}

#[test]
fn dropping_expired_requests_ends_the_storm() {
    check(Settings { drop_expired: true, ..clients(80, 3) }, 5_000, true);
}

#[test]
fn backoff_only_defers_the_load() {
    check(Settings { backoff: ms(1_000), ..clients(80, 3) }, 5_000, false);
}
