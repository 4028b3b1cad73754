//! What a load scenario is about. That decides its controls, its chart and how its cluster is drawn.

use netsplit_load::settings::{Balancing, Placement};
use netsplit_load::{Action, LoadScenario, Settings};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Transactions,
    WorkQueue,
    Cache,
    Repair,
    Election,
    Cells,
    TailLatency,
    Resharding,
    Shards,
    Herd,
    Retries,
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

    /// The topic of a scenario that was changed from `original`. It keeps its controls, even if the user has switched off what
    /// they are about, unless it has become another kind of system.
    #[must_use]
    pub fn of_variant(scenario: &LoadScenario, original: &LoadScenario) -> Self {
        let (topic, [new, old]) = (Self::of(original), [&scenario.settings, &original.settings]);
        let kind = |it: &Settings| (it.writes.are_transfers(), it.work_queue, it.cache_ttl.is_zero());
        let needs_one_shard = matches!(topic, Self::Retries | Self::Herd);
        if kind(new) == kind(old) && (new.shards == 1 || !needs_one_shard) { topic } else { Self::of(scenario) }
    }

    /// What one replica group is called.
    pub(super) fn group(self) -> &'static str {
        if self == Self::Cells { "cell" } else { "shard" }
    }

    /// Whether the run is told shard by shard.
    #[must_use]
    pub fn is_about_shards(self) -> bool {
        matches!(self, Self::Cells | Self::Shards | Self::Resharding)
    }
}
