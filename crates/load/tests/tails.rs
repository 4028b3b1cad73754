//! Fan-out, hedging and retries against their closed forms. The nodes have so many threads that nothing queues.

use netsplit_load::settings::{BackoffJitter, Balancing};
use netsplit_load::{Action, Measure, Settings, Target};
use netsplit_sim::base::{SimDuration, SimTime};

use crate::{assert_near, ms, run, server, total};

fn idle(rate: u32) -> Settings {
    Settings { threads: 1_000, nodes: 3, balancing: Balancing::Random, ..server(rate) }
}

#[test]
fn a_call_is_slow_if_any_of_its_parts_is() {
    for (fan_out, rate) in [(10, 1_000), (100, 100)] {
        let run = run(Settings { fan_out, stragglers: 10_000, straggler_delay: ms(100), ..idle(rate) }, 60, &[]);
        let window = run.window(SimTime::ZERO, run.now());
        let slow = window.latencies().filter(|latency| *latency >= 100_000).count() as f64;
        assert_near(slow / window.latencies().count() as f64, 1.0 - libm::pow(0.99, fan_out.into()), 3.0);
    }
}

#[test]
fn waiting_for_all_parts_takes_a_harmonic_number_of_service_times() {
    for fan_out in [3, 100] {
        let run = run(Settings { fan_out, ..idle(10_000 / fan_out) }, 40, &[]);
        assert_near(total(&run, Measure::Mean), (1..=fan_out).map(|k| 1.0 / f64::from(k)).sum(), 1.0);
    }
}

#[test]
fn a_hedge_at_the_95th_percentile_costs_5_per_cent_and_shortens_the_tail() {
    let delay = libm::log(20.0);
    let run = run(Settings { hedge_after: SimDuration((delay * 1e3) as u64), ..idle(5_000) }, 100, &[]);
    assert_near(total(&run, Measure::Requests) / total(&run, Measure::Calls) - 1.0, 0.05, 2.0);
    assert_near(total(&run, Measure::P99), (delay + libm::log(100.0)) / 2.0, 1.0);
    assert_near(total(&run, Measure::P999), (delay + libm::log(1_000.0)) / 2.0, 1.5);
}

#[test]
fn independent_failures_give_a_geometric_number_of_attempts() {
    for (stragglers, attempts) in [(500_000, 3), (900_000, 4)] {
        let settings =
            Settings { stragglers, straggler_delay: ms(21), timeout: ms(20), retries: attempts - 1, ..idle(1_000) };
        let (run, fails) = (run(settings, 100, &[]), f64::from(stragglers) / 1e6);
        let all_fail = libm::pow(fails, attempts.into());
        assert_near(
            total(&run, Measure::Requests) / total(&run, Measure::Calls),
            (1.0 - all_fail) / (1.0 - fails),
            1.0,
        );
        assert_near(total(&run, Measure::Failed), 100.0 * all_fail, 3.0);
    }
}

#[test]
fn backoff_doubles_up_to_its_cap_and_jitter_shortens_it() {
    for (jitter, share) in [(BackoffJitter::None, 1.0), (BackoffJitter::Equal, 0.75), (BackoffJitter::Full, 0.5)] {
        let settings =
            Settings { jitter, retries: 3, timeout: ms(10), backoff: ms(100), backoff_max: ms(300), ..server(0) };
        let run = run(settings, 2, &[(0, Action::Isolate(Target::default())), (0, Action::Burst(5_000))]);
        assert_near(total(&run, Measure::Mean), 40.0 + share * 600.0, 1.5);
    }
}
