//! What a load scenario is about. That decides its controls, its chart and how its cluster is drawn.

use serde::{Deserialize, Serialize};

use crate::settings::{Balancing, Placement};
use crate::{Action, LoadScenario, Settings};

/// What a load scenario is about, which decides its picture, its chart and its usual controls. It is stored by position, so new
/// ones go at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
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
    /// Each topic with its word in files and its meaning.
    pub const ALL: [(&'static str, Self, &'static str); 12] = [
        ("transactions", Self::Transactions, "Transfers between shards, by two-phase commit or as sagas."),
        ("work_queue", Self::WorkQueue, "The backlog and the redeliveries of a work queue."),
        ("cache", Self::Cache, "Cache hits and stampedes."),
        ("repair", Self::Repair, "Replica repair that competes with the clients' requests."),
        ("election", Self::Election, "Elections that are caused by heartbeats queueing behind requests."),
        ("cells", Self::Cells, "A cell-based architecture, and the blast radius of a fault."),
        ("tail_latency", Self::TailLatency, "Stragglers, fan-out, hedging and load balancing."),
        ("resharding", Self::Resharding, "Moving keys when a shard is added."),
        ("shards", Self::Shards, "How load, hot keys and faults are spread over several shards."),
        ("herd", Self::Herd, "A thundering herd: a burst of simultaneous calls."),
        ("retries", Self::Retries, "Retry storms and metastable failure."),
        ("capacity", Self::Capacity, "How much load the cluster can serve."),
    ];

    /// The topic that the scenario declares, as long as that suits it, or else the one that its settings suggest.
    #[must_use]
    pub fn of(scenario: &LoadScenario) -> Self {
        scenario.topic.filter(|topic| topic.problem(scenario).is_none()).unwrap_or_else(|| Self::guess(scenario))
    }

    /// Why this topic's picture would be wrong for a scenario.
    #[must_use]
    pub fn problem(self, scenario: &LoadScenario) -> Option<&'static str> {
        let guess = Self::guess(scenario);
        match (self, guess) {
            (Self::Retries | Self::Herd, _) if scenario.settings.shards > 1 => Some("this picture has only one shard"),
            _ if self == guess => None,
            (_, Self::Transactions) => Some("transfers can only be shown as `transactions`"),
            (_, Self::WorkQueue) => Some("a work queue can only be shown as `work_queue`"),
            (_, Self::Cache) => Some("a cache can only be shown as `cache`"),
            (Self::Transactions, _) => Some("this picture needs `writes` that are transfers"),
            (Self::WorkQueue, _) => Some("this picture needs `work_queue = true`"),
            (Self::Cache, _) => Some("this picture needs a `cache_ttl`"),
            _ => None,
        }
    }

    /// The first topic that the scenario's settings and actions suggest.
    fn guess(scenario: &LoadScenario) -> Self {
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
    #[must_use]
    pub fn group(self) -> &'static str {
        if self == Self::Cells { "cell" } else { "shard" }
    }

    /// Whether the page reports on each shard separately, with a timeline lane for each instead of a chart.
    #[must_use]
    pub fn is_about_shards(self) -> bool {
        matches!(self, Self::Cells | Self::Shards | Self::Resharding)
    }
}
