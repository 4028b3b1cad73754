//! What a load scenario is about. That decides its controls, its chart and how its cluster is drawn.

use netsplit_load::settings::{Balancing, Placement};
use netsplit_load::{Action, LoadScenario, Settings};

/// What a load scenario is about, which decides its controls, its chart and how its cluster is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Transfers between shards, by two-phase commit or as sagas.
    Transactions,
    /// The backlog and the redeliveries of a work queue.
    WorkQueue,
    /// Cache hits and stampedes.
    Cache,
    /// Replica repair that competes with the clients' requests.
    Repair,
    /// Elections that are caused by heartbeats queueing behind requests.
    Election,
    /// A cell-based architecture, and the blast radius of a fault.
    Cells,
    /// Stragglers, fan-out, hedging and load balancing.
    TailLatency,
    /// Moving keys when a shard is added.
    Resharding,
    /// How load, hot keys and faults are spread over several shards.
    Shards,
    /// A thundering herd: a burst of simultaneous calls.
    Herd,
    /// Retry storms and metastable failure.
    Retries,
    /// How much load the cluster can serve. This is the topic if no other applies.
    Capacity,
}

impl Topic {
    /// The first topic that the scenario's settings and actions suggest.
    #[must_use]
    pub fn of(scenario: &LoadScenario) -> Self {
        let it = &scenario.settings;
        let has = |is_wanted: fn(&Action) -> bool| scenario.schedule.iter().any(|(_, action)| is_wanted(action));
        let has_tail = it.stragglers > 0 || !it.hedge_after.is_zero() || it.balancing != Balancing::Leader;
        let all = [
            (it.writes.are_transfers(), Self::Transactions),
            (it.work_queue, Self::WorkQueue),
            (!it.cache_ttl.is_zero(), Self::Cache),
            (!it.repair_cost.is_zero(), Self::Repair),
            (it.shared_queue, Self::Election),
            (it.placement == Placement::RoundRobin, Self::Cells),
            (has_tail, Self::TailLatency),
            (has(|action| *action == Action::AddShard), Self::Resharding),
            (it.shards > 1, Self::Shards),
            (has(|action| matches!(action, Action::Burst(_))), Self::Herd),
            (it.retries > 0, Self::Retries),
        ];
        all.into_iter().find_map(|(applies, topic)| applies.then_some(topic)).unwrap_or(Self::Capacity)
    }

    /// The topic of a scenario that was changed from `original`. It stays the original's, so that the controls remain
    /// even if the user has switched off what they are about, unless the scenario has become another kind of system.
    #[must_use]
    pub fn of_variant(scenario: &LoadScenario, original: &LoadScenario) -> Self {
        let (topic, [new, old]) = (Self::of(original), [&scenario.settings, &original.settings]);
        let kind = |it: &Settings| (it.writes.are_transfers(), it.work_queue, it.cache_ttl.is_zero());
        let needs_one_shard = matches!(topic, Self::Retries | Self::Herd);
        if kind(new) == kind(old) && (new.shards == 1 || !needs_one_shard) { topic } else { Self::of(scenario) }
    }

    /// The noun that the page uses for one replica group: "cell" or "shard".
    pub(super) fn group(self) -> &'static str {
        if self == Self::Cells { "cell" } else { "shard" }
    }

    /// Whether the page reports on each shard separately, with a timeline lane for each instead of a chart.
    #[must_use]
    pub fn is_about_shards(self) -> bool {
        matches!(self, Self::Cells | Self::Shards | Self::Resharding)
    }
}
