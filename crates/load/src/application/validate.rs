//! The limits of an application. Each is checked here before it runs.

use netsplit_session::lesson::region;
use netsplit_sim::base::SimTime;

use super::{Application, Counting, Fault, Pick, ReadFrom, Workload};
use crate::{LoadScenario, SAMPLE_INTERVAL};

/// The most data centres that an application can have.
const SITES_MAX: usize = 3;
/// The latest time at which an application's run can end.
const UNTIL_MAX: SimTime = SimTime::from_secs(60);

impl Application {
    /// Checks that the application's sites, settings and faults are within the limits and compatible with each other.
    ///
    /// # Errors
    /// The first reason why it can't run.
    pub fn validate(&self) -> Result<(), String> {
        let (it, sites) = (&self.settings, self.sites.len());
        let (is_claim, is_transfer) = (it.workload == Workload::Claim, it.workload == Workload::Transfer);
        let (is_feed, is_chat) = (it.workload == Workload::Feed, it.workload == Workload::Chat);
        let is_known = |id: &Option<String>| id.as_ref().is_none_or(|id| region(id).is_some());
        let is_possible = |(time, fault): &(SimTime, Fault)| {
            *time < self.until
                && match *fault {
                    Fault::Partition(site) => sites > 1 && usize::from(site) < sites,
                    Fault::LoseMessages(ppm) => ppm <= 1_000_000,
                    Fault::Lag(length) | Fault::BatchJob(length) => length <= LoadScenario::FAULT_MAX,
                    Fault::Backfill(length) => self.is_migration() && length <= LoadScenario::FAULT_MAX,
                    Fault::Outage | Fault::Cutover => self.is_migration(),
                    Fault::CrashWorker => is_claim,
                    Fault::CelebrityPosts => is_feed && it.celebrity,
                    Fault::SkewClocks(length) | Fault::KillGateway(length) => {
                        is_chat && length <= LoadScenario::FAULT_MAX
                    }
                    _ => true,
                }
        };
        let is_batched_count = matches!(it.counting, Counting::Increment | Counting::RunningTotal);
        let rules = [
            ((1..=SITES_MAX).contains(&sites), "there must be one to three sites"),
            (self.sites.iter().all(|it| is_known(&it.region) && is_known(&it.users_in)), "a region is unknown"),
            (self.until <= UNTIL_MAX, "a run lasts at most a minute"),
            (it.rush.0 <= self.until.0, "the `rush` must end before the run does"),
            (
                self.faults.iter().all(is_possible),
                "a fault comes after the end, or needs a site, a workload or a migration that isn't there",
            ),
            (
                it.pick != Pick::Own || (1..=1_000).contains(&it.users),
                "with `pick = \"own\"`, there are 1 to 1,000 users",
            ),
            (
                !self.is_migration() || is_claim && it.pick == Pick::Own,
                "a migration needs claims of users' own records",
            ),
            (!self.load.work_queue || is_claim, "only claims can go through the work queue"),
            (
                !is_transfer || self.load.writes.are_transfers(),
                "transfers need `writes` to be `two_phase_commit` or `saga`",
            ),
            (
                !(is_feed || is_chat) || sites == 1 && self.has_leaders() && it.pick != Pick::Own && it.duplicates == 0,
                "a feed or a chat needs one site and a store with leaders, and has no `duplicates` or own records",
            ),
            (!(is_feed || is_chat) || it.users <= 2_000, "a feed or a chat has at most 2,000 users who write"),
            (!is_feed || it.follows + 2 <= it.records, "a feed needs at least two more `records` than `follows`"),
            (!is_feed || it.follows > 0 || it.celebrity, "a feed needs someone to follow"),
            (
                !is_chat || it.readers == 0 && it.records * it.members <= 2_000,
                "a chat has no `readers`, and at most 2,000 members in all",
            ),
            (it.read_replicas < self.load.nodes, "there must be more nodes than read replicas"),
            (it.read_from != ReadFrom::ReadReplica || it.read_replicas > 0, "there is no read replica to read from"),
            (it.batch.is_zero() || is_batched_count, "only increments and running totals can be batched"),
            (it.batch.is_zero() || it.batch >= SAMPLE_INTERVAL, "a `batch` lasts at least 100 ms"),
            (it.counting != Counting::RunningTotal || !it.batch.is_zero(), "running totals need a `batch`"),
        ];
        if let Some((_, problem)) = rules.into_iter().find(|(holds, _)| !holds) {
            return Err(problem.to_owned());
        }
        let scenario = self.scenario();
        [0, self.shards() - 1].into_iter().try_for_each(|shard| {
            let with_system = LoadScenario { system: self.layout(shard).system, ..scenario.clone() };
            with_system.validate_run().map_err(|problem| problem.message)
        })
    }
}
