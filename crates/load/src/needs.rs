//! What each load setting, and each safety rule that is switched off, needs in order to have an effect.

use netsplit_sim::protocol::settings::Need;

use crate::settings::{Placement, Writes};
use crate::{Action, LoadScenario, Setting, Settings};

/// The settings at some moment of a run, with what else decides whether they matter.
struct Moment {
    settings: Settings,
    has_leaders: bool,
    adds_shard: bool,
    flushes: bool,
    crashes_coordinator: bool,
}

impl Moment {
    fn has_reads(&self) -> bool {
        self.settings.reads > 0
    }

    fn has_writes(&self) -> bool {
        self.settings.reads < 1_000_000
    }

    /// Whether clients send requests to the shards themselves, and so may retry them.
    fn has_client_requests(&self) -> bool {
        self.has_reads() || !self.settings.work_queue && !self.settings.writes.are_transfers()
    }
}

const NEEDS: &[Need<Moment>] = &[
    Need { keys: &["zipf"], what: "more than one key", is_met: |it| it.settings.keys > 1 },
    Need { keys: &["fan_out", "hedge_after", "cache_ttl"], what: "`reads` above 0%", is_met: Moment::has_reads },
    Need {
        keys: &["writes", "idempotent", "work_queue", "cache_invalidation"],
        what: "`reads` below 100%",
        is_met: Moment::has_writes,
    },
    Need {
        keys: &["idempotent"],
        what: "writes that aren't transfers, which always have an id",
        is_met: |it| !it.settings.writes.are_transfers(),
    },
    Need {
        keys: &["idempotent"],
        what: "`retries` above 0, or a work queue",
        is_met: |it| it.settings.retries > 0 || it.settings.work_queue,
    },
    Need {
        keys: &["hedge_after"],
        what: "a longer `timeout`",
        is_met: |it| it.settings.hedge_after < it.settings.timeout,
    },
    Need {
        keys: &["retries"],
        what: "reads, or writes that are neither jobs nor transfers",
        is_met: Moment::has_client_requests,
    },
    Need {
        keys: &["backoff", "backoff_max", "jitter"],
        what: "`retries` above 0",
        is_met: |it| it.settings.retries > 0,
    },
    Need { keys: &["backoff_max", "jitter"], what: "a `backoff`", is_met: |it| !it.settings.backoff.is_zero() },
    Need {
        keys: &["retry_budget"],
        what: "`retries` above 0, or hedges with `hedge_budget = true`",
        is_met: |it| it.settings.retries > 0 || it.settings.hedge_budget && !it.settings.hedge_after.is_zero(),
    },
    Need { keys: &["hedge_budget"], what: "a `hedge_after`", is_met: |it| !it.settings.hedge_after.is_zero() },
    Need { keys: &["hedge_budget"], what: "a `retry_budget`", is_met: |it| it.settings.retry_budget > 0 },
    Need {
        keys: &["hedge_after", "balancing", "replication_cost"],
        what: "more than one node in a shard",
        is_met: |it| it.settings.nodes > 1,
    },
    Need {
        keys: &["balancing"],
        what: "`reads` above 0%",
        is_met: |it| it.has_reads() || !it.has_leaders || it.settings.writes == Writes::TwoPhaseCommit,
    },
    Need { keys: &["placement"], what: "more than one shard", is_met: |it| it.settings.shards > 1 || it.adds_shard },
    Need {
        keys: &["virtual_nodes"],
        what: "`placement = \"consistent_hashing\"`",
        is_met: |it| it.settings.placement == Placement::Ring,
    },
    Need { keys: &["straggler_delay"], what: "`stragglers` above 0%", is_met: |it| it.settings.stragglers > 0 },
    Need { keys: &["stragglers"], what: "a `straggler_delay`", is_met: |it| !it.settings.straggler_delay.is_zero() },
    Need { keys: &["repair_cost", "repair_last"], what: "leaderless shards", is_met: |it| !it.has_leaders },
    Need {
        keys: &["repair_last"],
        what: "a `repair_cost`",
        is_met: |it| !it.settings.repair_cost.is_zero() || it.settings.shared_queue,
    },
    Need {
        keys: &["cache_invalidation", "cache_coalescing", "cache_warm", "flush_share", "cache_fill_once"],
        what: "a cache, which `cache_ttl` turns on",
        is_met: |it| !it.settings.cache_ttl.is_zero(),
    },
    Need { keys: &["flush_share"], what: "an `[[at]]` with `flush_cache = true`", is_met: |it| it.flushes },
    Need {
        keys: &["workers", "work_time", "visibility_timeout", "backlog_limit", "job_expiry"],
        what: "`work_queue = true`",
        is_met: |it| it.settings.work_queue,
    },
    Need {
        keys: &["declined", "log_sync", "crash_point", "amount"],
        what: "`writes = \"two_phase_commit\"` or `\"saga\"`",
        is_met: |it| it.settings.writes.are_transfers(),
    },
    Need {
        keys: &["report_pause", "read_locks"],
        what: "reports, which `report_every` turns on",
        is_met: |it| !it.settings.report_every.is_zero(),
    },
    Need {
        keys: &["crash_point"],
        what: "an `[[at]]` with `crash_coordinator = true`",
        is_met: |it| it.crashes_coordinator,
    },
    Need {
        keys: &[
            "write_during_copy",
            "copy_without_draining",
            "copy_from_any_replica",
            "copy_overwrites",
            "switch_before_copy",
        ],
        what: "an `[[at]]` with `add_shard = true`",
        is_met: |it| it.adds_shard,
    },
    Need { keys: &["prepare_before_logging"], what: "transfers", is_met: |it| it.settings.writes.are_transfers() },
    Need {
        keys: &[
            "ignore_locks",
            "commit_on_first_vote",
            "commit_before_logging",
            "participant_times_out",
            "prepare_after_abort",
        ],
        what: "`writes = \"two_phase_commit\"`",
        is_met: |it| it.settings.writes == Writes::TwoPhaseCommit,
    },
];

impl LoadScenario {
    /// The key of each changed setting and broken rule that has no effect in any of these runs, with what it needs. The
    /// runs are the variants of one scenario, such as the points of its sweep.
    #[must_use]
    pub fn inert_settings(runs: &[Self]) -> Vec<(&'static str, &'static str)> {
        let moments: Vec<Moment> = runs.iter().flat_map(Self::moments).collect();
        let settings = Setting::ALL.iter().filter_map(|&setting| {
            let (key, default) = (setting.describe().key, Settings::default().get(setting));
            Some((key, Need::unmet(NEEDS, key, moments.iter().filter(|it| it.settings.get(setting) != default))?))
        });
        let rules = runs.iter().take(1).flat_map(|run| &run.breaks).map(|rule| rule.word());
        settings.chain(rules.filter_map(|key| Some((key, Need::unmet(NEEDS, key, moments.iter())?)))).collect()
    }

    /// Whether a setting could have an effect at some time in the run.
    #[must_use]
    pub fn can_use(&self, setting: Setting) -> bool {
        Need::unmet(NEEDS, setting.describe().key, self.moments().collect::<Vec<_>>().iter()).is_none()
    }

    /// Whether a setting differs from its default at some time in the run.
    #[must_use]
    pub fn sets(&self, setting: Setting) -> bool {
        self.moments().any(|it| it.settings.get(setting) != Settings::default().get(setting))
    }

    /// Whether the run, one of its claims or its sweep changes a setting.
    #[must_use]
    pub fn changes(&self, setting: Setting) -> bool {
        self.sets(setting)
            || self.claims.iter().flat_map(|claim| &claim.with).any(|(other, _)| *other == setting)
            || self.sweep.is_some_and(|it| it.vary == setting || it.compare.is_some_and(|(other, _)| other == setting))
    }

    /// The settings at the start, and after each change.
    fn moments(&self) -> impl Iterator<Item = Moment> {
        let has = |action: Action| self.schedule.iter().any(|(_, it)| *it == action);
        let changed = self.schedule.iter().scan(self.settings, |settings, (_, action)| {
            if let Action::Set(setting, value) = *action {
                settings.set(setting, value);
            }
            Some(*settings)
        });
        let (adds_shard, flushes) = (has(Action::AddShard), has(Action::FlushCache));
        let (has_leaders, crashes_coordinator) = (self.has_leaders(), has(Action::CrashCoordinator));
        let all = [self.settings].into_iter().chain(changed);
        all.map(move |settings| Moment { settings, has_leaders, adds_shard, flushes, crashes_coordinator })
    }
}
