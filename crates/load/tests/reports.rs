//! Reports that add up two accounts while transfers and faults go on.

use netsplit_load::random::{Subject, violation};
use netsplit_load::settings::{Placement, Writes};
use netsplit_load::{LoadScenario, Measure, Setting, Settings, Simulation};

use crate::{ms, total};

/// A random test of two-phase commit, reduced to two accounts and given reports.
fn with_reports(seed: u32, read_locks: bool) -> LoadScenario {
    let drawn = Subject::TwoPhaseCommit.draw(seed, &[]);
    let settings = Settings {
        keys: 2,
        placement: Placement::RoundRobin,
        rate: 15,
        report_every: ms(u64::from(1 + seed % 150)),
        report_pause: ms(u64::from(seed % 7 * 20)),
        read_locks,
        ..drawn.settings
    };
    LoadScenario { settings, ..drawn }
}

#[test]
fn read_locks_prevent_the_wrong_totals_that_atomic_commits_allow() {
    let [without, with] = [false, true].map(|read_locks| {
        let mut sums = [0.0; 3];
        for seed in 1..=300 {
            let run = Simulation::run(with_reports(seed, read_locks));
            assert_eq!((run.scenario().validate(), violation(&run)), (Ok(()), None), "seed {seed}");
            for (sum, measure) in sums.iter_mut().zip([Measure::Reports, Measure::WrongTotals, Measure::Commits]) {
                *sum += total(&run, measure);
            }
        }
        sums
    });
    assert!(without[1] > 100.0, "{without:?}");
    assert!(with[1] == 0.0 && with[0] > 1_000.0 && with[2] > 300.0, "{with:?}");
}

#[test]
fn reports_need_two_accounts_and_read_locks_need_two_phase_commit() {
    let problem =
        |setting, value| with_reports(1, true).with(&[(setting, value)]).validate().expect_err("it can't run").message;
    assert!(problem(Setting::Keys, 3).contains("set `keys` to 2"));
    assert!(problem(Setting::Writes, Writes::Saga as u64).contains("a saga takes no locks"));
}
