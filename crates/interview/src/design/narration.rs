//! The headline above a running design, and what its faults are called.

use netsplit_load::application::{Fault, Harm, QueueKind, Report, Workload};
use netsplit_sim::base::SimDuration;

use super::words::{capital, counted, whole};
use super::{Run, USUAL_LOAD};

/// How long the headline keeps announcing a fault after it happens, in simulated time.
const FAULT_IN_HEADLINE: SimDuration = SimDuration::from_millis(1_500);
/// The number of jobs in the work queue from which the headline reports the backlog.
const LONG_QUEUE: u32 = 100;

impl Run {
    /// A fault's short label for the timeline, and the sentence that announces it in the headline.
    pub(super) fn describe_fault(&self, fault: Fault) -> (&'static str, String) {
        let (app, words) = (self.app(), self.words());
        let (name, headline) = match fault {
            Fault::LoseReplies(1) => ("Lost reply", "The reply to the next write gets lost."),
            Fault::LoseReplies(_) => ("Lost replies", "The replies to the next writes get lost."),
            Fault::Lag(_) => ("Lag", "Replication falls behind."),
            Fault::KillLeader if app.has_leaders() => ("Leader dies", "The leader dies."),
            Fault::KillLeader | Fault::KillLeaderAfterClaim => ("Node dies", "A node dies."),
            Fault::Partition(site) => {
                return ("Partition", format!("A partition cuts off {}.", app.sites[usize::from(site)].name));
            }
            Fault::SplitShard => return ("Partition", format!("{} loses its quorum.", words.shard_name(0))),
            Fault::Heal => ("Healed", "The network is whole again."),
            Fault::LoseMessages(_) => ("Message loss", "The network starts losing messages."),
            Fault::KillQueue if !app.load.work_queue => ("No queue", "There’s no queue to fail in this design."),
            Fault::KillQueue if app.settings.queue == QueueKind::Memory => {
                ("Server dies", "A web server dies with its queue.")
            }
            Fault::KillQueue => ("Broker dies", "The topic’s leader dies."),
            Fault::KillSweeper => ("Jobs stop", "All background jobs stop."),
            Fault::BatchJob(_) => ("Batch job", "A batch job floods the replicas."),
            Fault::CrashCoordinator => ("Crash", "The coordinator crashes."),
            Fault::RestartCoordinator => ("Restart", "The coordinator is back."),
            Fault::Backfill(_) => ("Backfill", "The backfill reads the old database."),
            Fault::Outage => ("Outage", "The new store can’t be reached."),
            Fault::Cutover => ("Cutover", "The cutover begins."),
            Fault::CrashWorker if app.load.work_queue => ("Worker crashes", "A worker crashes just after a payment."),
            Fault::CrashWorker => ("Server crashes", "A web server crashes just after a payment."),
            Fault::PromoteCoordinator => ("Failover", "A standby takes over as coordinator."),
            Fault::CelebrityPosts => ("Celebrity posts", "The celebrity publishes a post."),
            Fault::SkewClocks(_) => ("Clock skew", "Some clocks fall behind."),
            Fault::KillGateway(_) => ("Gateway dies", "A gateway dies, and half the phones lose their connection."),
        };
        (name, headline.to_owned())
    }

    /// The headline during playback at the frame `index`: a recent fault, a long queue, a missed requirement or the
    /// progress so far. At the last frame, it is the run's result.
    pub(super) fn headline_at(&self, index: usize) -> String {
        let (frame, now, words) = (&self.report.frames[index], Report::time_of(index), self.words());
        let missed = self.requirements().map(|(_, it)| self.result(it, index)).filter(|(verdict, _)| !verdict.is_met());
        let missed = missed.min_by_key(|(verdict, _)| *verdict).map(|(_, sentence)| format!("{sentence}."));
        if index == self.last_index() {
            if self.question.cost_trials().contains(&self.key.trial) {
                return self.cost_headline();
            }
            let mut goals = self.requirements().map(|(_, it)| it.goal.clone());
            return missed
                .or(goals.next().filter(|_| goals.next().is_none()))
                .unwrap_or("The design holds in this run.".to_owned());
        }
        let recent = self.app().faults.iter().rev().find(|(at, _)| *at < now && now <= *at + FAULT_IN_HEADLINE);
        let (backlog, arrived) = (self.report.samples[index].gauges.backlog, frame.sum(|it| it.arrived));
        let is_rush = now.0 <= self.settings().rush.0;
        match (recent, missed) {
            (Some((_, fault)), _) => self.describe_fault(*fault).1,
            _ if backlog >= LONG_QUEUE && is_rush && frame.harms[Harm::Errors] == 0 => {
                format!("The queue absorbs the rush: {} wait.", counted(backlog, &words.user))
            }
            (_, Some(missed)) => missed,
            _ if backlog >= LONG_QUEUE => format!("{} are still in the queue.", counted(backlog, &words.user)),
            _ if self.settings().users == 0 => {
                format!("{} so far.", counted(frame.sum(|it| it.readers), &words.reader))
            }
            _ => {
                let served = frame.sum(|it| it.served);
                match self.settings().workload {
                    Workload::Claim => {
                        format!(
                            "{} so far, for {}.",
                            counted(frame.charged(), &words.claim),
                            counted(arrived, &words.user)
                        )
                    }
                    Workload::Count => format!("{} accepted so far.", capital(&counted(served, &words.record))),
                    Workload::Transfer => format!("{} completed so far.", counted(served, "transfer")),
                    Workload::Feed => format!(
                        "{} and {} so far.",
                        counted(served, &words.user),
                        counted(frame.sum(|it| it.readers), &words.reader)
                    ),
                    Workload::Chat if frame.offline > 0 => {
                        format!("{} still offline.", counted(frame.offline, "phone"))
                    }
                    Workload::Chat => format!("{} sent so far.", counted(served, &words.user)),
                }
            }
        }
    }

    /// The line under the run's headline: the size and scale of the simulated load if this is the first trial and it
    /// has no faults, and otherwise the trial's description.
    #[must_use]
    pub fn detail(&self) -> String {
        let (settings, words, scale) = (self.settings(), self.words(), self.question.setup.scale);
        if self.key.trial > 0 || !self.trial().faults.is_empty() {
            return self.trial().about.clone();
        }
        let scale = if scale > 1 { format!(", where one user stands for {}", whole(scale)) } else { String::new() };
        let others = match settings.workload {
            workload if settings.readers > settings.users || workload == Workload::Transfer && settings.readers > 0 => {
                format!(" and {}", counted(settings.readers, &words.reader))
            }
            Workload::Claim | Workload::Transfer | Workload::Feed | Workload::Chat => {
                format!(" and {}", counted(self.app().records(), &words.record))
            }
            Workload::Count => String::new(),
        };
        let hint = if self.key.load == USUAL_LOAD { "" } else { " The review uses the usual load." };
        format!("A run with {}{others}{scale}.{hint}", counted(settings.users, &words.user))
    }
}
