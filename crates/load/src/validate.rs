//! The limits of a load scenario. Every scenario from a file or a link is checked here before it runs.

use netsplit_session::lesson::System;
use netsplit_sim::base::{SimDuration, SimTime};

use crate::settings::{SHARDS_MAX, Writes};
use crate::{Action, Claim, LOAD_FORMAT, LoadScenario, SAMPLE_INTERVAL, Setting, Settings, Target};

/// The most operations that a run's calls may need, before retries.
const OPERATIONS_MAX: u64 = 5_000_000;
/// How often a repeating timer may fire in a second, on all nodes together. A sample can't be interrupted, so more would freeze the
/// page. Only a link can exceed this: a file's timers last at least 1 ms.
const FIRINGS_MAX: u64 = 1_000_000;

/// The part of a scenario that has a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProblemSource {
    /// A top-level key of the file.
    Key(&'static str),
    /// A setting's value at the start of the run.
    Setting(Setting),
    /// An index into the schedule.
    Action(usize),
    /// An index into the scenario's claims.
    Claim(usize),
}

/// A validation error: why a scenario can't run, and which part of it is at fault.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct Problem {
    /// The part of the scenario that is at fault.
    pub cause: ProblemSource,
    pub message: String,
}

impl ProblemSource {
    /// Makes a validation error that blames this part of the scenario.
    fn has(self, message: String) -> Problem {
        Problem { cause: self, message }
    }
}

/// Returns `message` as an error unless `holds` is true.
fn require(holds: bool, message: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(message.to_owned()) }
}

impl LoadScenario {
    /// The latest time at which a run can end.
    pub const UNTIL_MAX: SimTime = SimTime::from_secs(600);
    /// The most changes that a scenario can schedule.
    pub const ACTIONS_MAX: usize = 500;
    /// The most requests that one burst can send: its calls times the fan-out.
    pub const BURST_MAX: u32 = 20_000;
    /// The longest stall or link delay that a fault can cause.
    pub const FAULT_MAX: SimDuration = SimDuration::from_secs(60);

    /// Validates the whole scenario, including its claims and its sweep.
    ///
    /// # Errors
    /// The first reason why the scenario, one of its claims or its sweep can't run.
    pub fn validate(&self) -> Result<(), Problem> {
        self.validate_run()?;
        for (at, claim) in self.claims.iter().enumerate() {
            self.check_claim(claim).map_err(|it| ProblemSource::Claim(at).has(it))?;
        }
        self.sweep.iter().try_for_each(|sweep| sweep.check(self)).map_err(|it| ProblemSource::Key("sweep").has(it))
    }

    /// Validates what a single run needs (the settings, protocol, schedule and size), but not the claims or the sweep.
    ///
    /// # Errors
    /// The first reason why the scenario itself can't run.
    pub fn validate_run(&self) -> Result<(), Problem> {
        let key = |key, holds, message| require(holds, message).map_err(|it| ProblemSource::Key(key).has(it));
        key("format", self.format == LOAD_FORMAT, "a newer Netsplit wrote this scenario")?;
        key("title", self.title.chars().count() <= 120, "the title is longer than 120 characters")?;
        key(
            "until",
            (1..=Self::UNTIL_MAX.0).contains(&self.until.0),
            "a run under load lasts from 100 ms to 10 minutes",
        )?;
        key("until", self.until.0.is_multiple_of(SAMPLE_INTERVAL.0), "`until` must be a multiple of 100 ms")?;
        key("at", self.schedule.len() <= Self::ACTIONS_MAX, "a run can have at most 500 changes")?;
        key("at", self.schedule.is_sorted_by_key(|(time, _)| *time), "the changes aren't in the order of their times")?;
        for &setting in Setting::ALL {
            setting.check(self.settings.get(setting)).map_err(|it| ProblemSource::Setting(setting).has(it))?;
        }
        self.check_system().map_err(|it| ProblemSource::Key("system").has(it))?;
        self.check_combination(&self.settings)?;
        let (mut settings, mut since, mut operations) = (self.settings, SimTime::ZERO, 0);
        let needed = |settings: &Settings, length: SimDuration| {
            u64::from(settings.rate * settings.fan_out) * length.0 / 1_000_000
        };
        for (at, &(time, action)) in self.schedule.iter().enumerate() {
            let located = |message| ProblemSource::Action(at).has(message);
            require(time <= self.until, "this happens after the end of the run").map_err(located)?;
            operations += needed(&settings, time.since(since));
            since = time;
            self.check_action(action, &mut settings).map_err(located)?;
            if let Action::Burst(calls) = action {
                operations += u64::from(calls * settings.fan_out);
            }
        }
        self.check_timers(&settings).map_err(|it| ProblemSource::Key("system").has(it))?;
        operations += needed(&settings, self.until.since(since));
        let message = format!(
            "this run needs {operations} requests, but the limit is {OPERATIONS_MAX}: lower the load or shorten it"
        );
        require(operations <= OPERATIONS_MAX, &message).map_err(|it| ProblemSource::Setting(Setting::Rate).has(it))
    }

    /// Checks that shards can run the scenario's protocol, with its configuration and number of nodes.
    fn check_system(&self) -> Result<(), String> {
        let is_store = self.system.capabilities().can_be_a_shard();
        require(
            is_store,
            &format!("this system uses `{}`, but a shard runs `raft`, `backup` or `leaderless`", self.system.name()),
        )?;
        let needs_registers =
            matches!(&self.system, System::Leaderless(it) if it.one_owner || it.ask_first || it.causal);
        require(!needs_registers, "leaderless shards store counters, which this system's settings don't support")?;
        let problems = self.shard_system().problems(self.settings.nodes as u8);
        problems.first().map_or(Ok(()), |(key, problem)| Err(format!("`{key}`: {problem}")))
    }

    /// Checks that no repeating timer of the protocol is too short for the number of nodes, including those of added shards.
    fn check_timers(&self, settings: &Settings) -> Result<(), String> {
        let timers = match &self.system {
            System::Raft(it) => {
                vec![("heartbeat_interval", it.heartbeat_interval), ("election_timeout", it.election_timeout.max)]
            }
            System::Backup(it) => {
                vec![("copy_interval", it.copy_interval), ("failover_timeout", it.failover_timeout.max)]
            }
            System::Leaderless(it) => {
                let always = [
                    ("handoff_interval", it.handoff_interval),
                    ("compaction_interval", it.compaction_interval),
                    ("gossip_interval", it.gossip_interval),
                ];
                always.into_iter().chain(it.anti_entropy.as_ref().map(|it| ("anti_entropy", it.interval))).collect()
            }
            System::Redlock(_) | System::Clocked(_) | System::Other(_) => Vec::new(),
        };
        let nodes = u64::from(settings.shards * settings.nodes);
        let shortest = SimDuration(nodes * SimDuration::from_secs(1).0 / FIRINGS_MAX);
        // The protocol accepts 0 only for a timer that it doesn't use.
        match timers.into_iter().find(|(_, length)| !length.is_zero() && *length < shortest) {
            Some((key, _)) => Err(format!("`{key}` must be at least {shortest} to simulate {nodes} nodes")),
            None => Ok(()),
        }
    }

    /// Checks that the settings are compatible with each other and with the protocol.
    fn check_combination(&self, settings: &Settings) -> Result<(), Problem> {
        let rule =
            |setting, holds, message| require(holds, message).map_err(|it| ProblemSource::Setting(setting).has(it));
        let has_sessions = self.system.has_sessions();
        rule(
            Setting::Idempotent,
            !settings.idempotent || has_sessions,
            "idempotency keys need a protocol with sessions, such as Raft",
        )?;
        rule(
            Setting::Writes,
            settings.writes != Writes::Saga || has_sessions,
            "a saga needs a protocol with sessions, such as Raft",
        )?;
        rule(
            Setting::Writes,
            settings.writes == Writes::Increment || self.has_leaders(),
            "leaderless shards store counters: set `writes` to `increment`",
        )?;
        if settings.writes.are_transfers() {
            rule(Setting::Keys, settings.keys >= 2, "a transfer needs at least two keys")?;
            rule(Setting::WorkQueue, !settings.work_queue, "transfers can't go through the work queue")?;
            rule(Setting::CacheTtl, settings.cache_ttl.is_zero(), "accounts can't be cached")?;
        }
        if !settings.report_every.is_zero() {
            rule(Setting::ReportEvery, settings.writes.are_transfers(), "reports need `writes` that are transfers")?;
            rule(Setting::Keys, settings.keys == 2, "a report adds up two accounts: set `keys` to 2")?;
            let can_lock = settings.writes == Writes::TwoPhaseCommit;
            rule(
                Setting::ReadLocks,
                can_lock || !settings.read_locks,
                "a saga takes no locks, so it would ignore read locks",
            )?;
        }
        Ok(())
    }

    /// Checks an action, and applies it to `settings`, where `shards` counts the added ones too.
    fn check_action(&self, action: Action, settings: &mut Settings) -> Result<(), String> {
        if let Some(Target { shard, node }) = action.target() {
            let number = u32::from(shard) + 1;
            require(number <= settings.shards, &format!("there is no shard {number} at that time"))?;
            let exists = node.is_none_or(|node| (1..=settings.nodes).contains(&node.0.into()));
            require(exists, &format!("a shard's last node is n{}", settings.nodes))?;
        }
        match action {
            Action::Set(setting, value) => {
                require(!setting.is_fixed(), &format!("`{}` can't change during a run", setting.describe().key))?;
                setting.check(value)?;
                settings.set(setting, value);
                self.check_combination(settings).map_err(|problem| problem.message)
            }
            Action::Burst(calls) => {
                let operations = u64::from(calls) * u64::from(settings.fan_out);
                require(operations <= Self::BURST_MAX.into(), "a burst can send at most 20,000 requests")
            }
            Action::Degrade { loss_ppm: 1_000_001.., .. } => Err("a link can't lose more than 100%".to_owned()),
            Action::Stall(_, length) | Action::Lag(_, length) | Action::Degrade { delay: length, .. } => {
                require(length <= Self::FAULT_MAX, "a stall or a delay can last at most a minute")
            }
            Action::AddShard => {
                settings.shards += 1;
                require(settings.shards <= SHARDS_MAX, "there can be at most 50 shards")?;
                require(self.has_leaders(), "moving a key needs compare-and-set, which leaderless shards don't have")?;
                require(!settings.writes.are_transfers(), "a shard can't be added while transfers run")
            }
            Action::CrashWorkers => require(settings.work_queue, "there are no workers without `work_queue = true`"),
            Action::CrashCoordinator | Action::RestartCoordinator => {
                require(settings.writes.are_transfers(), "only two-phase commit and sagas have a coordinator")
            }
            _ => Ok(()),
        }
    }

    /// Checks that an assertion has a valid time range and a bound, that its metric can be measured, and that the
    /// scenario can run with its settings.
    fn check_claim(&self, claim: &Claim) -> Result<(), String> {
        require(
            claim.from < claim.until && claim.until <= self.until,
            "a claim must start before it ends, within the run",
        )?;
        let is_aligned = [claim.from, claim.until].iter().all(|time| time.0.is_multiple_of(SAMPLE_INTERVAL.0));
        require(is_aligned, "a claim's times must be multiples of 100 ms")?;
        require(claim.at_least.or(claim.at_most).is_some(), "a claim needs `at_least` or `at_most`")?;
        if claim.measure.needs_audit() {
            require(self.has_leaders(), "leaderless shards have no single final value to audit")?;
            require(
                (claim.from, claim.until) == (SimTime::ZERO, self.until),
                "this measure is about the whole run: remove `from` and `until`",
            )?;
        }
        claim.with.iter().try_for_each(|(setting, value)| setting.check(*value))?;
        self.with(&claim.with).validate_run().map_err(|problem| problem.message)
    }
}
