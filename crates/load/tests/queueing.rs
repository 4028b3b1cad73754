//! A node's queue against the closed forms of queueing theory.

use netsplit_load::settings::{Balancing, ServiceShape};
use netsplit_load::{Action, LoadScenario, Measure, Setting, Settings, Simulation};

use crate::{assert_near, run, scenario, second, server, total};

/// Rates, each with the standard deviation in per cent of an M/M/1 mean over 100,000 requests. These runs have three
/// to five times as many.
const LOADS: [(u32, f64); 3] = [(500, 1.0), (800, 3.0), (900, 6.1)];

#[test]
fn mm1_has_the_known_mean_and_quantiles_and_obeys_littles_law() {
    for (rate, tolerance) in LOADS {
        let (run, idle) = (run(server(rate), 600, &[]), 1.0 - f64::from(rate) / 1e3);
        assert_near(total(&run, Measure::Mean), 1.0 / idle, tolerance);
        assert_near(total(&run, Measure::P50), libm::log(2.0) / idle, tolerance);
        assert_near(total(&run, Measure::P99), libm::log(100.0) / idle, 2.0 * tolerance);
        let nodes = || run.samples().iter().flat_map(|sample| sample.nodes());
        let present: f64 = nodes().map(|node| f64::from(node.queued) + f64::from(node.in_service)).sum();
        assert_near(present / 6_000.0, total(&run, Measure::Calls) * total(&run, Measure::Mean) / 1e3, 4.0);
        assert_near(nodes().map(|node| f64::from(node.busy_permille)).sum::<f64>() / 6_000.0, rate.into(), 1.0);
    }
}

#[test]
#[ignore = "slow: simulates minutes of load"]
fn md1_has_the_known_mean() {
    for (rate, tolerance) in LOADS {
        let (run, load) =
            (run(Settings { service_shape: ServiceShape::Constant, ..server(rate) }, 600, &[]), f64::from(rate) / 1e3);
        assert_near(total(&run, Measure::Mean), 1.0 + load / (2.0 * (1.0 - load)), tolerance);
    }
}

#[test]
#[ignore = "slow: simulates minutes of load"]
fn log_normal_service_follows_the_pollaczek_khinchine_formula() {
    // The long tail makes a run's mean vary more than in M/M/1, so this takes several seeds.
    let base = scenario(Settings { service_shape: ServiceShape::LogNormal, ..server(500) }, 600, &[]);
    let means = (1..=6).map(|seed| total(&Simulation::run(LoadScenario { seed, ..base.clone() }), Measure::Mean));
    assert_near(means.sum::<f64>() / 6.0, 1.0 + std::f64::consts::E / 2.0, 1.0);
}

#[test]
fn several_threads_follow_erlang_c() {
    for threads in [2, 5, 10] {
        let (servers, load) = (f64::from(threads), 0.8 * f64::from(threads));
        let term = |k: u32| (1..=k).map(|i| load / f64::from(i)).product::<f64>();
        let all_busy = term(threads) * servers / (servers - load);
        let waits = all_busy / (all_busy + (0..threads).map(term).sum::<f64>());
        let run = run(Settings { threads, ..server(800 * threads) }, (400 / threads).into(), &[]);
        assert_near(total(&run, Measure::Mean), 1.0 + waits / (servers - load), 3.0);
    }
}

#[test]
fn a_bounded_queue_sheds_like_mm1k() {
    for rate in [800, 1_000, 1_500] {
        let load = f64::from(rate) / 1e3;
        let weight = |present: u32| libm::pow(load, present.into());
        let chance = |present: u32| weight(present) / (0..=10).map(weight).sum::<f64>();
        let present: f64 = (0..=10).map(|count| f64::from(count) * chance(count)).sum();
        let run = run(Settings { queue_limit: 9, ..server(rate) }, 600, &[]);
        assert_near(total(&run, Measure::Failed), 100.0 * chance(10), 5.0);
        assert_near(total(&run, Measure::Mean), present / (load * (1.0 - chance(10))), 1.0);
        assert_eq!(total(&run, Measure::Queue), 9.0);
    }
}

#[test]
#[ignore = "slow: simulates minutes of load"]
fn the_better_of_two_replicas_comes_close_to_the_limit_for_many_servers() {
    let mean = |balancing| total(&run(Settings { nodes: 9, balancing, ..server(8_100) }, 100, &[]), Measure::Mean);
    assert_near(mean(Balancing::Random), 10.0, 6.1);
    let limit: f64 = (1..10).map(|i| libm::pow(0.9, f64::from((1 << i) - 2))).sum();
    // Nine servers are a little slower than infinitely many.
    assert_near(mean(Balancing::BestOfTwo), 1.15 * limit, 13.0);
}

#[test]
fn arrivals_follow_the_rate_whatever_the_node_can_serve() {
    let run = run(server(500), 30, &[(10, Action::Set(Setting::Rate, 3_000)), (20, Action::Set(Setting::Rate, 0))]);
    for (from, rate) in [(0, 500.0), (10, 3_000.0), (20, 0.0)] {
        assert_near(run.window(second(from), second(from + 10)).rate(|it| it.calls), rate, 4.0);
    }
}
