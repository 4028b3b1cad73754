//! Why a harm didn't happen.

use netsplit_load::application::{
    ClaimMethod, Counting, Fault, Harm, QueueKind, RecordEventKind, Regions, WhenEmpty, Workload,
};
use netsplit_load::settings::Writes;

use super::Side;
use super::causes::spelled;
use crate::design::verdict::Hazard;
use crate::design::witness::OTHER_TIMINGS;
use crate::design::words::{counted, whole};

impl Side {
    /// Explains why the run stayed within the requirement's limit: the mechanism that prevented the bad outcome, a
    /// flaw that no timing exposed, or the cause of a tolerated amount.
    pub(super) fn success(&self) -> String {
        let (app, settings, words) = (self.run.app(), self.run.settings(), self.run.words());
        let text = match (self.harm, settings.workload) {
            _ if let Some(hazard) = self.run.hazard(self.requirement()) => return self.unexposed(hazard),
            (harm, _) if self.run.harms()[harm] > 0 => return self.within_the_limit(),
            (Harm::Oversold | Harm::Duplicated | Harm::Lost, Workload::Claim) if self.run.has_collapsed() => {
                return format!("The store was so overloaded that it acknowledged no {} at all.", words.claim);
            }
            (_, Workload::Feed) if let Some(reason) = self.why_feed_works() => return reason,
            (_, Workload::Chat) if let Some(reason) = self.why_chat_works() => return reason,
            _ if let Some(reason) = self.after_the_crash().or_else(|| self.why_partition_is_safe()) => return reason,
            _ if let Some(reason) = self.why_failover_is_safe().or_else(|| self.why_claimed_once()) => return reason,
            (Harm::Stuck, _) if self.has_event(RecordEventKind::Expired) => {
                "The abandoned hold expired, and the record could be claimed again."
            }
            (Harm::Stuck, _) => {
                return format!("No {} was left blocked by a request that never finished.", words.record);
            }
            (Harm::Lost, Workload::Claim) if !app.load.work_queue && self.has_fault(|it| *it == Fault::KillQueue) => {
                "There is no queue that could lose an entry."
            }
            (Harm::Lost, Workload::Claim) if app.load.work_queue && settings.queue == QueueKind::AllAck => {
                "No entry was acknowledged until the other brokers had it. Producers resent the rest to the new leader."
            }
            (Harm::Lost | Harm::Duplicated, Workload::Count) if settings.counting == Counting::RunningTotal => {
                "Each site writes only its own total, so writes never conflict, and sending one again changes nothing."
            }
            (Harm::Lost | Harm::Errors, Workload::Count)
                if self.merges_counts() && self.partitioned_site().is_some() =>
            {
                "The count is a CRDT counter: each replica adds to its own share, and a merge sums the shares. Last write wins would have kept only one side’s count."
            }
            (Harm::Lost | Harm::Duplicated, Workload::Transfer) if self.run.harms()[Harm::Errors] > 0 => {
                "Every transfer that had begun was completed or undone in the end."
            }
            (Harm::Lost | Harm::Duplicated, Workload::Transfer) if app.load.writes == Writes::TwoPhaseCommit => {
                "Every transfer either committed or aborted, so all changes sum to zero. Here, one that finds an account locked aborts."
            }
            (Harm::Lost | Harm::Duplicated, Workload::Transfer) => {
                "Every transfer either completed or was undone, so all changes sum to zero."
            }
            (Harm::Lost, Workload::Count) if !self.committed_anyway().is_empty() => {
                return format!("The count is no lower than what was acknowledged.{}", self.committed_anyway());
            }
            (Harm::Lost | Harm::Duplicated, _) => "The store holds exactly what was acknowledged.",
            (Harm::Stale, _) => self.why_fresh(),
            (Harm::Waiting, _) if self.total(|it| it.cache_hits) > 0 => {
                return format!(
                    "Once the {} were gone, the cache answered everyone else without asking the store.",
                    self.records()
                );
            }
            (Harm::Waiting, _) => "Every request had ended when the run did.",
            (Harm::Unsold, _) => return format!("No request was turned down while a {} stayed free.", words.record),
            (Harm::RejectedLate | Harm::PaidForNothing, _) if settings.claim == ClaimMethod::Hold => {
                "Everyone who reached the payment had a hold."
            }
            (Harm::RejectedLate | Harm::PaidForNothing, _) => "No one was turned down after paying.",
            (Harm::Reordered | Harm::Undelivered, _) => "No messages were sent.",
            (Harm::Errors | Harm::Unavailable | Harm::Slow | Harm::Oversold, _) => return self.why_served(),
        };
        text.to_owned()
    }

    /// Explains what kept reads from being stale.
    fn why_fresh(&self) -> &'static str {
        let settings = self.run.settings();
        match self.has_fault(|it| matches!(it, Fault::BatchJob(_))) {
            true if settings.fallback => "While the replicas were too far behind, reads went to the primary.",
            true if !settings.lag_limit.is_zero() => {
                "The batch job was throttled whenever the replicas fell behind, so no read was staler than allowed."
            }
            false if settings.read_your_writes && !settings.reload_after.is_zero() => {
                "A replica that lacked the user’s own write passed the read on to the leader."
            }
            _ => "No read that got a response was staler than allowed.",
        }
    }

    /// The explanation for a bad outcome that happened but is tolerated: its count, the requirement's limit, and its
    /// cause.
    fn within_the_limit(&self) -> String {
        let harm = self.run.sentence(self.harm, self.run.report.last());
        let cause = match self.harm {
            Harm::RejectedLate | Harm::PaidForNothing if self.run.app().load.work_queue => {
                format!(
                    "The queue let only {} at a time reach the payment.",
                    counted(self.run.app().load.workers, &self.run.words().user)
                )
            }
            _ => self.cause_of_harm(),
        };
        format!("{harm}, within the limit of {}. {cause}", whole(self.requirement().at_most))
    }

    /// Says that no timing broke the limit, and names the flaw that could under other conditions.
    fn unexposed(&self, hazard: Hazard) -> String {
        let words = self.run.words();
        let twice = format!("No {} was {} twice", words.record, words.claimed);
        let (result, flaw) = match hazard {
            Hazard::Race if !self.run.report.last().oversold.is_empty() => {
                ("Too few updates were lost to break the limit", "nothing in the design bounds them")
            }
            Hazard::Race => (twice.as_str(), "nothing in the design stops two concurrent writes from both succeeding"),
            Hazard::Cutover => (twice.as_str(), "the new store takes over without waiting until it has caught up"),
            Hazard::Failover => ("No acknowledged write was lost", "the store acknowledges before it replicates"),
            Hazard::SplitBrain => (
                "No acknowledged write was lost",
                "a leader that is cut off keeps acknowledging writes that no replica has",
            ),
            Hazard::Unfinished => ("No payment was stranded", "nothing finishes a request whose worker has crashed"),
            Hazard::Repayment => ("No one was charged twice", "a job that is delivered again pays again"),
            Hazard::OldEntry => ("No feed was too stale", "the cache can keep an old list for longer than the target"),
            Hazard::Clocks => ("No message was out of order", "the order depends on clocks that disagree"),
            Hazard::Gap => ("Every message arrived", "a phone that reconnects can miss the latest ones"),
            Hazard::Queue => ("No acknowledged entry was lost", "the queue acknowledges before it replicates"),
            Hazard::LostReply | Hazard::BlindRetry => {
                ("The lost reply stranded nothing", "its user can’t find out that the write committed")
            }
        };
        format!(
            "{result} in this run, or in {OTHER_TIMINGS} others with different timing. That is no guarantee: {flaw}."
        )
    }

    /// Explains why a partition through a shard, behind a queue, repeated and lost no claim. `None` for any other run
    /// or harm, and for a store that could have had two leaders.
    fn why_partition_is_safe(&self) -> Option<String> {
        let (app, site) = (self.run.app(), self.partitioned_site()?);
        let is_split = app.settings.regions == Regions::Spread && app.has_leaders() && app.load.work_queue;
        let is_about_claims = matches!(self.harm, Harm::Oversold | Harm::Lost);
        if is_about_claims && app.acknowledges_early() && self.run.keeps_cut_off_primary() {
            let safe = "This store doesn’t replace a primary that is merely cut off, so there was never a second one.";
            return Some(safe.to_owned() + &self.price_in_errors());
        }
        if !is_split || app.acknowledges_early() || !is_about_claims {
            return None;
        }
        let price = self.price_in_errors();
        Some(format!(
            "A write needs a second node, so at most one side of the partition around {site} could acknowledge any.{price}"
        ))
    }

    /// A sentence to append if a design stayed safe in a partition by failing requests. Otherwise empty.
    fn price_in_errors(&self) -> String {
        match self.run.harms()[Harm::Errors] {
            0 => String::new(),
            _ => format!(" The price is availability: {}.", self.run.sentence(Harm::Errors, self.run.report.last())),
        }
    }

    /// Explains why the leader's death lost no acknowledged write. `None` unless the trial kills the leader, the card
    /// is about oversold or lost records, posts or messages, and the store replicates before it acknowledges.
    fn why_failover_is_safe(&self) -> Option<String> {
        let app = self.run.app();
        let is_planned =
            self.run.trial().faults.iter().any(|(_, it)| matches!(it, Fault::KillLeader | Fault::KillLeaderAfterClaim));
        let is_about_claims = !matches!(app.settings.workload, Workload::Count | Workload::Transfer)
            && matches!(self.harm, Harm::Oversold | Harm::Lost);
        if !is_planned || !is_about_claims || app.acknowledges_early() {
            return None;
        }
        let needs_every_node =
            app.system.capabilities().synchronous_backups().is_some_and(|count| u32::from(count) + 1 >= app.load.nodes);
        let safe = "No write was acknowledged until a second node had it, and only an up-to-date node can take over.";
        let text = match self.run.harms()[Harm::Errors] {
            _ if !self.has_fault(|it| *it == Fault::KillLeader) => {
                "No write was acknowledged in time to trigger the failover. This store acknowledges only what a second node has."
            }
            _ if needs_every_node => {
                "Nothing acknowledged was lost, but too few replicas are left to acknowledge a write, so later ones time out. A replica can show them before the primary does."
            }
            0 => safe,
            _ => {
                let errors = self.run.sentence(Harm::Errors, self.run.report.last());
                let from =
                    if self.explain_overload(app.load.timeout).is_some() { "from overload or" } else { "such as" };
                let forwards =
                    app.is_escrow() && matches!(app.settings.when_empty, WhenEmpty::Forward | WhenEmpty::ConfirmLater);
                let is_elsewhere = forwards && self.run.report.last().sites.iter().skip(1).any(|it| it.errors > 0);
                let others = if is_elsewhere { " Some were forwarded from regions that had none left." } else { "" };
                return Some(format!(
                    "{safe} That doesn’t prevent errors, {from} during the failover: {errors}.{others}"
                ));
            }
        };
        Some(text.to_owned())
    }

    /// Explains the mechanism that kept records from being given out twice, lost or stuck, such as a conditional write
    /// or request ids. `None` if no known mechanism applies to the featured outcome.
    fn why_claimed_once(&self) -> Option<String> {
        let (app, settings, words) = (self.run.app(), self.run.settings(), self.run.words());
        let rivals = self.subject.events(&self.run).filter(|it| it.kind == RecordEventKind::Rejected).count();
        let is_checked = self.run.has_conditional_writes();
        let lost_reply = self.has_fault(|it| matches!(it, Fault::LoseReplies(_)));
        let text = match (self.harm, settings.workload) {
            (Harm::Oversold | Harm::Duplicated, Workload::Claim)
                if self.partitioned_site().is_some() && !app.is_escrow() && is_checked =>
            {
                let safe = "Only one side of the partition can write a given record, and it checks and writes in one atomic step.";
                return Some(safe.to_owned() + &self.price_in_errors());
            }
            (Harm::Duplicated, Workload::Claim)
                if app.is_migration() && !self.has_fault(|it| *it == Fault::Cutover) =>
            {
                "The old database checks and writes each record in one atomic step, so it turns the duplicate down."
            }
            (Harm::Duplicated | Harm::Stuck, Workload::Claim) if lost_reply && is_checked && settings.request_ids => {
                "The retry found its own request ID in the record, so it knew that the first attempt had succeeded."
            }
            (Harm::Duplicated | Harm::Stuck, Workload::Claim)
                if lost_reply && !is_checked && self.run.harms()[Harm::Oversold] > 0 =>
            {
                "The retry succeeded because it wrote without checking. Such a write also replaces anyone else’s."
            }
            (Harm::Duplicated | Harm::Stuck, Workload::Claim) if lost_reply => {
                "The retry wrote the same value again, which changed nothing."
            }
            (Harm::Duplicated | Harm::Lost, Workload::Claim) if app.is_migration() => {
                "Every acknowledged write reached the new store, and no duplicate was taken for a new request."
            }
            (Harm::Oversold, _) if app.is_escrow() => {
                let closed = self
                    .partitioned_site()
                    .filter(|_| settings.overdraft == 0 && settings.reclaim_after.is_zero())
                    .map_or(String::new(), |site| {
                        format!("No other region took over {site}’s share while it was cut off, and it gave out no more than that. ")
                    });
                return Some(format!("{closed}Each {} belongs to one region at a time.", words.record));
            }
            (Harm::Oversold, _) if self.has_event(RecordEventKind::Expired) && settings.checks_hold => {
                "A confirmation succeeds only while the hold is still there, so a late one changes nothing."
            }
            (Harm::Oversold, _) if is_checked && app.has_leaders() && rivals > 0 => {
                let reads = self.subject.events(&self.run).filter(|it| it.kind == RecordEventKind::SawFree).count();
                let first =
                    if reads == rivals + 1 { format!("of the {} writes", spelled(reads)) } else { "write".to_owned() };
                return Some(format!(
                    "The store checks “{}” and writes in one atomic step, so only the first {first} succeeds.",
                    words.free
                ));
            }
            (Harm::Oversold | Harm::Duplicated, Workload::Claim) if is_checked && app.has_leaders() => {
                "One leader checks and writes each record in one atomic step."
            }
            (Harm::Oversold, Workload::Claim) if self.run.has_single_worker() => {
                "A single worker handles one claim at a time, so claims can’t overlap. With a second worker, they could."
            }
            _ => return None,
        };
        Some(text.to_owned())
    }

    /// A sentence to append about what a region does when its own share runs low. Empty if it just rejects users.
    fn when_empty(&self) -> &'static str {
        let mut waits = self.requests().iter().filter_map(|it| it.wait.as_deref()).peekable();
        let is_all_local = waits.peek().is_some() && waits.all(|it| it.remote_site.is_none());
        match self.run.settings().when_empty {
            WhenEmpty::Reject => "",
            WhenEmpty::Forward if is_all_local => {
                " Nothing was forwarded: a region that runs out only asks one that seems to have some left."
            }
            WhenEmpty::Forward => " One that runs out forwards its requests to another.",
            WhenEmpty::ConfirmLater => " One that runs out gives a provisional response, and then asks another.",
            WhenEmpty::Refill => " One that runs low takes over part of another’s share in the background.",
        }
    }

    /// Explains why requests succeeded in time, such as a cache or a queue protecting the store, and adds the longest
    /// wait unless it is zero.
    fn why_served(&self) -> String {
        let (app, words, overdrawn) = (self.run.app(), self.run.words(), self.run.report.last().overdrawn);
        let (hits, is_lossy) =
            (self.total(|it| it.cache_hits), self.has_fault(|it| matches!(it, Fault::LoseMessages(_))));
        let cached = || format!("The cache answered {}, which the store never saw.", counted(hits, "request"));
        let reason = match self.partitioned_site() {
            Some(site) if overdrawn > 0 => {
                format!("{site} couldn’t check, and let {} through on trust.", counted(overdrawn, &words.claim))
            }
            Some(_) => "Each side of the partition served these requests by itself.".to_owned(),
            None if hits > 0 && self.harm == Harm::Unavailable => cached(),
            None if !app.has_leaders() && app.settings.batch.is_zero() => {
                "Each site used its own replica, without waiting for another.".to_owned()
            }
            None if is_lossy && self.total(|it| it.elections) == 0 => {
                "Lost heartbeats no longer unseated the leader, so no election interrupted writes.".to_owned()
            }
            None if self.has_fault(|it| *it == Fault::KillLeader) => {
                "Requests waited until a new leader had taken over.".to_owned()
            }
            None if app.load.writes == Writes::TwoPhaseCommit
                && self.has_fault(|it| *it == Fault::PromoteCoordinator) =>
            {
                "The standby had the coordinator’s log, and released the locks before any request timed out.".to_owned()
            }
            None if self.has_fault(|it| *it == Fault::CrashCoordinator) => {
                "No account stayed locked while the coordinator was down.".to_owned()
            }
            None if app.is_escrow() => format!("Each region responded from its own store.{}", self.when_empty()),
            None if !app.settings.batch.is_zero() && self.harm != Harm::Unavailable => {
                return format!("Each site wrote once per batch, so no {} waited for the store.", words.user);
            }
            None if app.load.work_queue => format!(
                "The queue let at most {} at a time through to the store.",
                counted(app.load.workers, "request")
            ),
            None if hits > 0 => cached(),
            None => "No node’s queue grew long enough to matter.".to_owned(),
        };
        // A queue that acknowledges at once takes no simulated time, which isn't a latency worth quoting.
        match self.run.report.last().sites.iter().all(|it| it.longest_wait.is_zero()) {
            true => reason,
            false => format!("{reason} The longest wait for a first response was {}.", self.longest_wait()),
        }
    }
}
