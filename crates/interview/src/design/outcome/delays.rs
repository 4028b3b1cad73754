//! Why requests failed, were slow, or were left waiting.

use netsplit_load::application::{Fault, Harm, Regions, Workload};
use netsplit_load::settings::Writes;
use netsplit_load_view::load::units::percent;

use super::Side;
use super::causes::length;
use crate::design::words::{counted, plural};

impl Side {
    /// Explains why requests failed or timed out, for example because of overload, a partition or a failover.
    pub(super) fn errors(&self) -> String {
        let (app, words, elections) = (self.run.app(), self.run.words(), self.total(|it| it.elections));
        if let Some(overload) = self.explain_overload(app.load.timeout) {
            return overload;
        }
        if let Some(site) = self.partitioned_site() {
            let need = match app.settings.regions {
                Regions::Spread if app.system.capabilities().has_primary() => "a primary",
                Regions::Spread => "a quorum, or a leader that has one",
                _ => "the site that has the data",
            };
            return format!("During the partition around {site}, these requests couldn’t reach {need}.");
        }
        let text = match app.load.writes {
            Writes::TwoPhaseCommit if self.harm == Harm::Unavailable && self.total(|it| it.blocked_reads) > 0 => {
                return self.blocking();
            }
            _ if self.has_fault(|it| *it == Fault::SplitShard) => {
                let share = percent(1.0 / f64::from(app.shards()));
                return format!(
                    "One {} lost its quorum, and it serves {share} of the {}.",
                    words.shard,
                    plural(&words.user, 2)
                );
            }
            _ if self.has_fault(|it| *it == Fault::CrashCoordinator) => {
                "No transfer can start while the coordinator is down."
            }
            _ if self.has_fault(|it| *it == Fault::KillLeader) && elections == 0 => {
                "The leader died, and no node replaced it within the run."
            }
            _ if self.has_fault(|it| *it == Fault::KillLeader) => {
                "Requests failed until another node had taken over as leader."
            }
            _ if elections > 0 => {
                let leaders = counted(elections, "new leader");
                return format!(
                    "Followers took lost heartbeats for a dead leader, and elected at least {leaders}. Each election interrupts writes."
                );
            }
            _ if self.has_fault(|it| matches!(it, Fault::BatchJob(_))) => {
                "Each write waited for the lagging replicas, until it timed out."
            }
            _ if self.has_fault(|it| matches!(it, Fault::LoseReplies(_))) => {
                "The write’s reply was lost, and nothing retried it."
            }
            _ => "These requests timed out before the store had answered.",
        };
        text.to_owned()
    }

    /// Explains why reads timed out on the locks of two-phase commit.
    fn blocking(&self) -> String {
        let samples = self.run.report.samples.iter().filter(|it| it.gauges.is_coordinator_down);
        let words = self.run.words();
        match samples.map(|it| it.shards.iter().map(|shard| shard.locks).sum::<u32>()).next_back() {
            Some(locks @ 1..) => format!(
                "A participant that has voted yes can’t decide alone, so {} stayed locked until the coordinator was back. Every {} on {} had to wait.",
                counted(locks, &words.record),
                words.reader,
                if locks == 1 { "it" } else { "one of them" }
            ),
            _ => format!("Transfers kept locking the same {}, so others waited until they timed out.", self.records()),
        }
    }

    /// Explains why requests missed the latency target: the store was overloaded, or else what they waited for and how
    /// long the slowest took.
    pub(super) fn slowness(&self) -> String {
        let (app, target) = (self.run.app(), self.run.settings().target);
        let reason = match self.explain_overload(target) {
            Some(overload) => return overload,
            None if self.has_fault(|it| *it == Fault::KillLeader) => "They waited for the failover.",
            None if app.settings.read_replicas > 0 && app.settings.workload == Workload::Claim => {
                "They waited for a replica that lags."
            }
            None if self.has_crossed_regions() => "They had to reach another region, or wait for one.",
            None if app.sites.len() > 1 => "They stayed within their region, but waited for its store.",
            None => "They waited for the store.",
        };
        match (self.longest_wait(), length(target)) {
            (longest, target) if longest == target => {
                format!("{reason} The longest took just over the target of {target}.")
            }
            (longest, target) => format!("{reason} The longest took {longest}, and the target is {target}."),
        }
    }

    /// Whether the longest wait at some site was long enough to include a round trip to another site's region.
    fn has_crossed_regions(&self) -> bool {
        let (app, counts) = (self.run.app(), &self.run.report.last().sites);
        let has_crossed = |(from, to): (usize, usize)| {
            from != to && app.round_trip(from, to).is_some_and(|trip| counts[from].longest_wait >= trip)
        };
        (0..counts.len()).flat_map(|from| (0..counts.len()).map(move |to| (from, to))).any(has_crossed)
    }

    /// Explains why some users still had no final answer when the run ended.
    pub(super) fn backlog(&self) -> String {
        let (app, words, frame) = (self.run.app(), self.run.words(), self.run.report.last());
        let workers = counted(app.load.workers, "worker");
        match frame.claims.iter().all(|claims| *claims > 0) {
            _ if !app.load.work_queue => "Their requests were still under way when the run ended.".to_owned(),
            true => format!(
                "Every {} is gone, but {workers} still had to ask the store once for each {} in line.",
                words.record, words.user
            ),
            false => {
                format!("With {workers}, the last {} still wasn’t {} when the run ended.", words.record, words.claimed)
            }
        }
    }
}
