//! The audit of counters, against the same runs with lists, in which the store itself remembers every write.

use netsplit_load::settings::Writes;
use netsplit_load::{Action, Audit, Break, LoadScenario, Setting, Settings, Simulation, Target};
use netsplit_protocols::backup::node::{BackupConfig, Failover};
use netsplit_session::lesson::System;
use netsplit_sim::base::{Purpose, SimTime, Stream, StreamId, range};

use crate::{ms, scenario, second};

/// A run with retries, lost messages and failovers, on a system that may lose writes.
fn unreliable_run(seed: u32) -> LoadScenario {
    let (mut stream, mut used) = (Stream::new(seed, Purpose::Swarm, StreamId(0, 0)), 0..);
    let mut below = |end: u64| range(stream.at(used.next().expect("it doesn't end")), 0, end - 1);
    let settings = Settings {
        rate: 40,
        keys: 1 + below(20) as u32,
        service_time: ms(2),
        timeout: ms(100),
        retries: 1 + below(3) as u32,
        work_queue: below(5) == 0,
        visibility_timeout: ms(500),
        ..Settings::default()
    };
    let mut run = LoadScenario { seed, ..scenario(settings, 12, &[]) };
    let backup = BackupConfig { failover: Failover::Automatic, fencing: below(2) == 0, ..BackupConfig::default() };
    match below(6) {
        0 => {
            run.system.switch_off("acknowledge_before_replicating");
            run.settings.idempotent = below(2) == 0;
        }
        1 => run.breaks.push(Break::ALL[below(5) as usize].1),
        2 => run.system = System::from(BackupConfig { keeps_data: false, ..BackupConfig::default() }),
        _ => run.system = System::from(backup),
    }
    run.add(SimTime::ZERO, Action::Degrade { shard: 0, delay: ms(below(30)), loss_ppm: 150_000 });
    for _ in 0..2 {
        let (start, leader) = (second(1) + ms(below(6_000)), Target::default());
        let (fault, repair) =
            [(Action::Partition(leader), Action::Heal(0)), (Action::Crash(leader), Action::Restart(0))]
                [below(2) as usize];
        run.add(start, fault);
        run.add(start + ms(500 + below(4_000)), repair);
        if !run.breaks.is_empty() || below(3) == 0 {
            run.add(second(1) + ms(below(8_000)), Action::AddShard);
        }
    }
    run.validate_run().expect("the scenario is valid");
    run
}

/// Compares the audits of these seeds, and returns in how many a loss is outweighed by duplicates.
fn compare(seeds: std::ops::Range<u32>) -> usize {
    let audit = |run: LoadScenario| -> Audit { Simulation::run(run).audit().expect("the run reaches its end") };
    let is_hidden = |seed: &u32| {
        let counters = unreliable_run(*seed);
        let lists = audit(counters.with(&[(Setting::Writes, Writes::Append as u64)]));
        assert_eq!(audit(counters), lists, "seed {seed}");
        (1..=lists.duplicate_writes).contains(&lists.lost_writes)
    };
    seeds.filter(is_hidden).count()
}

#[test]
fn duplicates_do_not_hide_the_writes_that_a_counter_loses() {
    assert!(compare(0..30) >= 3);
}

#[test]
#[ignore = "slow: runs a thousand seeds"]
fn counters_are_audited_like_lists_in_a_thousand_runs() {
    let hidden = compare(30..1_030);
    println!("{hidden} runs have a loss that the counters' total would hide");
    assert!(hidden >= 100);
}
