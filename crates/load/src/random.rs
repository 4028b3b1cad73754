//! Random tests of resharding, two-phase commit and sagas: each seed draws a small, contended cluster and its faults.

use netsplit_protocols::raft::node::{FollowerReads, RaftConfig, ReadPath};
use netsplit_sim::base::{NodeId, Purpose, SimDuration, SimTime};
use netsplit_sim::words;

use crate::draws::Draws;
use crate::settings::{Balancing, Placement, Writes};
use crate::{Action, Break, LoadScenario, Settings, Simulation, Target};

/// How long each randomly generated run lasts, in simulated milliseconds.
const LENGTH_MS: u32 = 3_000;

words! {
    /// What a random test is about.
    Subject {
        Resharding = "resharding", "Shards are added under load.";
        TwoPhaseCommit = "two-phase-commit", "Transfers use two-phase commit.";
        Saga = "saga", "Transfers are sagas.";
    }
}

impl Subject {
    /// The safety rules that can be switched off in tests of this subject. Sagas have none.
    pub fn rules(self) -> impl Iterator<Item = Break> {
        let subject_of =
            |rule: Break| if rule <= Break::SwitchBeforeCopy { Self::Resharding } else { Self::TwoPhaseCommit };
        Break::ALL.into_iter().map(|(_, rule, _)| rule).filter(move |rule| subject_of(*rule) == self)
    }

    /// Generates the test scenario for a seed: a small Raft cluster with random settings and faults, and with the
    /// safety rules in `breaks` switched off.
    #[must_use]
    pub fn draw(self, seed: u32, breaks: &[Break]) -> LoadScenario {
        let mut draws = Draws::new(seed, Purpose::FaultPlace, self as u32);
        let raft = RaftConfig {
            check_quorum: draws.chance(500_000),
            pre_vote: draws.chance(500_000),
            reads: draws.one_of(&[ReadPath::Log, ReadPath::ReadIndex]),
            follower_reads: draws.one_of(&[FollowerReads::Refuse, FollowerReads::ReadIndex, FollowerReads::Local]),
            snapshot_after: draws.one_of(&[None, Some(20)]),
            ..RaftConfig::default()
        };
        let mut scenario =
            LoadScenario::new(raft.into(), self.draw_settings(&mut draws), SimTime::from_millis(LENGTH_MS.into()));
        scenario.id = format!("{}-{seed}", self.word());
        (scenario.title, scenario.seed, scenario.breaks) = (scenario.id.clone(), seed, breaks.to_vec());
        for _ in 0..draws.between(1, 3) {
            let time = SimTime::ZERO + draws.millis(200, 2_000);
            if self == Self::Resharding {
                scenario.add(time, Action::AddShard);
            } else {
                scenario.add(time, Action::CrashCoordinator);
                scenario.add(time + draws.millis(0, 600), Action::RestartCoordinator);
            }
        }
        for _ in 0..draws.between(0, 8) {
            add_fault(&mut scenario, &mut draws);
        }
        scenario
    }

    /// Generates random settings for a small cluster with few keys, whose writes suit this subject.
    fn draw_settings(self, draws: &mut Draws) -> Settings {
        Settings {
            writes: [Writes::Append, Writes::TwoPhaseCommit, Writes::Saga][self as usize],
            rate: draws.between(20, 120),
            keys: draws.between(4, 40),
            zipf: draws.one_of(&[0, 1_000]),
            reads: 200_000,
            timeout: draws.millis(40, 400),
            retries: draws.between(0, 2),
            hedge_after: draws.one_of(&[SimDuration::ZERO, SimDuration::from_millis(10)]),
            balancing: draws.one_of(&[Balancing::Leader, Balancing::Random, Balancing::BestOfTwo]),
            shards: draws.between(if self == Self::Resharding { 1 } else { 2 }, 3),
            nodes: draws.one_of(&[1, 3, 3, 3, 5]),
            placement: draws.one_of(&[Placement::Modulo, Placement::Ring]),
            virtual_nodes: 8,
            service_time: draws.millis(1, 8),
            threads: draws.between(1, 4),
            stragglers: draws.one_of(&[0, 30_000]),
            straggler_delay: draws.millis(50, 500),
            queue_limit: draws.one_of(&[0, 0, 5]),
            drop_expired: draws.chance(250_000),
            declined: draws.one_of(&[0, 200_000]),
            log_sync: draws.millis(1, 30),
            ..Settings::default()
        }
    }
}

impl Draws {
    /// Picks one of the options, each equally likely.
    fn one_of<T: Copy>(&mut self, options: &[T]) -> T {
        options[self.between(0, options.len() as u32 - 1) as usize]
    }

    /// A random duration from `min` to `max` milliseconds, to the microsecond.
    fn millis(&mut self, min: u32, max: u32) -> SimDuration {
        SimDuration(self.between(min * 1_000, max * 1_000).into())
    }
}

/// Schedules a random fault in a random shard, and a restart or heal of that shard 20 to 800 ms later.
fn add_fault(scenario: &mut LoadScenario, draws: &mut Draws) {
    let (time, length) = (SimTime::ZERO + draws.millis(0, LENGTH_MS - 800), draws.millis(20, 800));
    let added = scenario.actions_until(time).iter().filter(|(_, action)| *action == Action::AddShard).count() as u32;
    let shard = draws.between(0, scenario.settings.shards + added - 1) as u8;
    let node = NodeId(draws.between(1, scenario.settings.nodes) as u8);
    let target = Target { shard, node: draws.one_of(&[None, Some(node)]) };
    let delay = draws.millis(10, 300);
    let fault = draws.one_of(&[
        Action::Crash(target),
        Action::Partition(target),
        Action::Isolate(target),
        Action::Stall(target, length),
        Action::Lag(target, delay),
        Action::Degrade { shard, delay, loss_ppm: 100_000 },
    ]);
    scenario.add(time, fault);
    scenario
        .add(time + length, if fault == Action::Crash(target) { Action::Restart(shard) } else { Action::Heal(shard) });
}

/// Describes what went wrong in a finished random test, or returns `None` if it passed. Besides the audit's findings,
/// it reports a halted run, and stale reads or duplicate writes that the configuration rules out.
#[must_use]
pub fn violation(run: &Simulation) -> Option<&'static str> {
    let Some(audit) = run.audit() else { return Some("the run reached a limit") };
    let scenario = run.scenario();
    let may_be_stale = scenario.system.capabilities().follower_reads().is_some_and(FollowerReads::may_be_stale);
    let is_stale = !may_be_stale && run.samples().iter().any(|sample| sample.counts.stale_reads > 0);
    let is_duplicated = scenario.settings.retries == 0 && audit.duplicate_writes > 0;
    audit
        .violation()
        .or(is_stale.then_some("a linearizable read was stale"))
        .or(is_duplicated.then_some("a write was applied twice without a retry"))
}
