//! Why a harm happened. Each explanation is chosen by what the run recorded, not by what the design is called.

use netsplit_load::application::{
    ClaimMethod, Counting, Fault, Harm, HoldExpiry, Pick, QueueKind, ReadFrom, RecordEventKind, Workload,
};
use netsplit_load_view::load::units::duration;
use netsplit_sim::base::SimDuration;

use super::Side;
use super::subject::Subject;
use crate::design::words::{counted, plural, whole};

/// Formats a duration for display: "26 ms", "3.6 s".
pub(super) fn length(it: SimDuration) -> String {
    duration(it.0 as f64 / 1e6)
}

/// A count as a word up to five ("no", "one", "two"), and in digits above that.
pub(super) fn spelled(count: usize) -> String {
    ["no", "one", "two", "three", "four", "five"]
        .get(count)
        .map_or_else(|| whole(count as u32), |word| (*word).to_owned())
}

impl Side {
    /// The explanation on the outcome card: what caused the bad outcome if the run exceeded the requirement's limit,
    /// and otherwise what kept it within that limit.
    pub(super) fn cause(&self) -> String {
        if self.is_harmless() {
            self.success() + &self.stuck_meanwhile() + &self.refused_meanwhile()
        } else {
            self.cause_of_harm() + &self.adding_up() + &self.depending_on_timing()
        }
    }

    /// A sentence to append if it took several runs to expose the flaw. Otherwise empty.
    fn depending_on_timing(&self) -> String {
        match self.run.timing {
            timing @ 1.. if self.run.hazard(self.requirement()).is_some() => {
                format!(" This depends on timing: it took {} runs to find it.", spelled(timing as usize + 1))
            }
            _ => String::new(),
        }
    }

    /// Whether the store's own counter type merges the increments of its replicas.
    pub(super) fn merges_counts(&self) -> bool {
        self.run.app().system.capabilities().default_conflict_rule().is_some_and(|rule| rule.is_crdt())
            && self.run.settings().counting == Counting::Increment
    }

    /// A sentence to append if the harm that is shown exceeds the limit only together with others. Otherwise empty.
    fn adding_up(&self) -> String {
        let (it, frame) = (self.requirement(), self.run.report.last());
        if frame.harms[self.harm] > it.at_most {
            return String::new();
        }
        let others = it.harms.iter().filter(|harm| **harm != self.harm && frame.harms[**harm] > 0);
        let others: Vec<String> = others.map(|harm| self.run.sentence(*harm, frame)).collect();
        format!(" Also, {}, so the total is over the limit of {}.", others.join(" and "), whole(it.at_most))
    }

    /// A sentence to append to the explanation of a success, if transfers failed while the coordinator was down and the
    /// card isn't about those errors. Otherwise empty.
    fn refused_meanwhile(&self) -> String {
        let errors = self.run.harms()[Harm::Errors];
        if errors == 0 || self.harm == Harm::Errors || !self.has_fault(|it| *it == Fault::CrashCoordinator) {
            return String::new();
        }
        let until = if self.has_fault(|it| *it == Fault::PromoteCoordinator) {
            "the standby took over"
        } else {
            "it restarted"
        };
        format!(" Every transfer needs the coordinator, so {} got an error until {until}.", whole(errors))
    }

    /// A sentence to append to the explanation of a success, if reservations that were never completed left records
    /// stuck. Otherwise empty.
    fn stuck_meanwhile(&self) -> String {
        let (frame, owners) = (self.run.report.last(), &self.run.report.owners);
        match frame.stuck.iter().any(|it| owners[*it as usize].is_none()) {
            true => format!(" A separate problem: {}.", self.run.sentence(Harm::Stuck, frame)),
            false => String::new(),
        }
    }

    /// A sentence to append if the store assigned several records to users who never got an acknowledgement. Otherwise
    /// empty.
    fn taken_unawares(&self) -> String {
        let (report, words) = (&self.run.report, self.run.words());
        let was_told = |record: u32, user: u32| {
            report.events.iter().any(|it| it.is_claim() && (it.record, it.user) == (record, user))
        };
        let untold = (0..).zip(&report.owners).filter(|(record, owner)| owner.is_some_and(|it| !was_told(*record, it)));
        match untold.count() as u32 {
            0 | 1 => String::new(),
            count => format!(
                " In all, {} went to {} who were never told, so any {} of those is void.",
                counted(count, &words.record),
                plural(&words.user, 2),
                words.claim
            ),
        }
    }

    /// Explains why the featured bad outcome, such as overselling or lost writes, happened in this run.
    pub(super) fn cause_of_harm(&self) -> String {
        match (self.harm, self.subject) {
            _ if let Some(cause) =
                self.after_the_crash().or_else(|| self.why_feed_fails()).or_else(|| self.why_chat_fails()) =>
            {
                cause
            }
            (Harm::Reordered, _) => self.reordering(),
            (Harm::Undelivered, _) => self.missed_deliveries(),
            (Harm::Oversold, Subject::Record(_)) => self.claimed_again() + &self.taken_unawares(),
            (Harm::Duplicated, Subject::Record(_)) => self.claimed_again(),
            (Harm::Oversold, _) => self.beyond_the_limit(),
            (Harm::Duplicated, _) => self.repeated() + &self.despite_the_key(),
            (Harm::Lost, _) => self.loss(),
            (Harm::Stuck, _) => self.stuck(),
            (Harm::Stale, _) => self.staleness(),
            (Harm::Errors, _) => self.errors() + &self.committed_anyway(),
            (Harm::Unavailable, _) => self.errors(),
            (Harm::Slow, _) => self.slowness(),
            (Harm::Waiting, _) => self.backlog(),
            (Harm::Unsold, _) if self.run.app().is_escrow() && self.run.harms()[Harm::Errors] == 0 => {
                match self.partitioned_site() {
                    Some(site) => format!(
                        "{site} ran out of its own {} while it was cut off. Others had some left, but it couldn’t check, so it turned requests down.",
                        self.records()
                    ),
                    None => format!(
                        "A region ran out of its own {} and turned requests down, although others had some left.",
                        self.records()
                    ),
                }
            }
            (Harm::Unsold, _) if self.run.harms()[Harm::Errors] > 0 => self.errors(),
            (Harm::Unsold, _) => {
                format!("These {} were free in the end, but no request got to them in time.", self.records())
            }
            (Harm::PaidForNothing, _)
                if let failed @ 1.. = self.run.harms()[Harm::PaidForNothing] - self.run.harms()[Harm::RejectedLate] =>
            {
                format!("{} got an error after paying. {}", whole(failed), self.errors())
            }
            (Harm::RejectedLate | Harm::PaidForNothing, _) if self.run.settings().claim == ClaimMethod::Hold => {
                "Their holds were gone by the time their payments came through.".to_owned()
            }
            (Harm::RejectedLate | Harm::PaidForNothing, _) => {
                "Nothing was reserved while they paid, so others got there first.".to_owned()
            }
        }
    }

    /// The question's plural noun for its records, such as "tickets".
    pub(super) fn records(&self) -> String {
        plural(&self.run.words().record, 2)
    }

    /// Whether this run recorded an event of this kind for the record (such as a seat) or user that its outcome card
    /// uses as an example. Always false if the card shows totals for all users instead.
    pub(super) fn has_event(&self, kind: RecordEventKind) -> bool {
        self.subject.events(&self.run).any(|it| it.kind == kind)
    }

    /// Whether any fault injected in the run satisfies the predicate.
    pub(super) fn has_fault(&self, is_meant: fn(&Fault) -> bool) -> bool {
        self.run.app().faults.iter().any(|(_, fault)| is_meant(fault))
    }

    /// The name of the site that the run's first site partition cuts off. `None` if no site is cut off.
    pub(super) fn partitioned_site(&self) -> Option<&str> {
        let app = self.run.app();
        app.faults.iter().find_map(|(_, it)| {
            if let Fault::Partition(site) = it { Some(app.sites[usize::from(*site)].name.as_str()) } else { None }
        })
    }

    /// The sum of one counter, such as retries or cache hits, over the whole run.
    pub(super) fn total(&self, of: fn(&netsplit_load::Counts) -> u32) -> u32 {
        self.run.report.samples.iter().map(|sample| of(&sample.counts)).sum()
    }

    /// The longest that any user waited for a first response other than an error, formatted for display: "3.6 s".
    pub(super) fn longest_wait(&self) -> String {
        length(self.run.report.last().sites.iter().map(|it| it.longest_wait).max().unwrap_or_default())
    }

    /// The most requests that any one shard received within one second of the run.
    fn peak(&self) -> u32 {
        let samples = &self.run.report.samples;
        let of_shard = |shard: usize| {
            samples.windows(10).map(move |second| second.iter().map(|it| it.shards[shard].counts.requests).sum())
        };
        (0..samples[0].shards.len()).flat_map(of_shard).max().unwrap_or(0)
    }

    /// An explanation that compares the store's peak request rate with a node's capacity. `None` unless the store was
    /// overloaded: it shed requests, or the wait in a node's queue exceeded half of `patience`.
    pub(super) fn explain_overload(&self, patience: SimDuration) -> Option<String> {
        let load = &self.run.app().load;
        let capacity = (1_000_000 * u64::from(load.threads) / load.service_time.0) as u32;
        let longest = self.run.node_queues().into_iter().max()?;
        let wait = u64::from(longest) * load.service_time.0 / u64::from(load.threads);
        let is_full = (1..=longest).contains(&load.queue_limit);
        let result = if is_full { "its queue filled up and it rejected requests" } else { "a long queue built up" };
        let retries = match self.total(|it| it.retries) {
            0 => String::new(),
            count => format!(" Retries added {} in all.", counted(count, "request")),
        };
        let store = if self.run.app().shards() > 1 {
            format!("one {}", self.run.words().shard)
        } else {
            "the store".to_owned()
        };
        let is_hot = self.run.app().shards() > 1
            && self.run.settings().pick == Pick::Lowest
            && self.run.settings().workload == Workload::Claim;
        let hot =
            if is_hot { format!(" Everyone wants the same {} first.", self.run.words().record) } else { String::new() };
        let settings = self.run.settings();
        let sharing = match settings.read_from {
            ReadFrom::ReadReplica if settings.read_replicas > 1 && !settings.fallback => {
                format!(" and {} replicas share the reads,", spelled(settings.read_replicas as usize))
            }
            ReadFrom::Nearest if self.run.app().sites.len() > 1 && settings.readers > settings.users => {
                " and each site reads from its own nodes,".to_owned()
            }
            _ => String::new(),
        };
        (2 * wait > patience.0 || self.total(|it| it.shed) > 0).then(|| {
            format!(
                "A node serves about {} requests a second,{sharing} but {store} got up to {}, so {result}.{hot}{retries}",
                whole(capacity),
                whole(self.peak())
            )
        })
    }

    /// Explains why more units were given out than exist: lost updates to the count, a site that served users without
    /// being able to check it, or both.
    fn beyond_the_limit(&self) -> String {
        let overdraft = (self.run.report.last().overdrawn > 0).then(|| self.overdraft());
        self.lost_updates().into_iter().chain(overdraft).collect::<Vec<_>>().join(" ")
    }

    /// Explains why a unit of a shared count, such as a stock level, was given out more than once. `None` if none was.
    fn lost_updates(&self) -> Option<String> {
        let frame = self.run.report.last();
        let record = frame.oversold.iter().copied().max_by_key(|it| frame.claims[*it as usize])?;
        Some(match self.run.app().has_leaders() {
            true => Self { subject: Subject::Record(record), ..self.clone() }.claimed_again(),
            false => {
                "Each site counted down its own replica, and last writer wins discarded concurrent updates.".to_owned()
            }
        })
    }

    /// A sentence to append if some writes took effect although they were never acknowledged. Otherwise empty.
    pub(super) fn committed_anyway(&self) -> String {
        let (frame, owners) = (self.run.report.last(), &self.run.report.owners);
        let count = match self.run.settings().workload {
            Workload::Claim => frame.stuck.iter().filter(|it| owners[**it as usize].is_some()).count() as u32,
            Workload::Count => (frame.total - i64::from(frame.sum(|it| it.served))).max(0) as u32,
            Workload::Transfer | Workload::Feed | Workload::Chat => 0,
        };
        let excess = if self.run.settings().workload == Workload::Count { frame.harms[Harm::Duplicated] } else { 0 };
        match count {
            0 => String::new(),
            _ if excess > 0 => format!(
                " Writes that timed out were applied, and then retried, so the count is {} too high.",
                whole(excess)
            ),
            _ => format!(
                " A timeout is an unknown outcome: the store has {} that it never acknowledged.",
                counted(count, "write")
            ),
        }
    }

    /// A sentence that says how many requests a site granted without being able to check that any records were left.
    fn overdraft(&self) -> String {
        let (frame, words) = (self.run.report.last(), self.run.words());
        let who = self.partitioned_site().unwrap_or("A site");
        format!(
            "{who} couldn’t tell whether any {} were left, and let {} through on trust.",
            self.records(),
            counted(frame.overdrawn, &words.claim)
        )
    }

    /// Explains why a charge, an increment or a credit was applied twice: its reply was lost or late, so it was
    /// retried.
    fn repeated(&self) -> String {
        match self.run.settings().workload {
            Workload::Claim if self.run.app().is_fungible() => format!(
                "A {} committed, but its reply didn’t arrive. Nothing identified the retry, so it was applied again.",
                self.run.words().claim
            ),
            Workload::Claim => format!(
                "A write committed, but its reply didn’t arrive in time. The retry found the {} taken, couldn’t tell by whom, and claimed another.",
                self.run.words().record
            ),
            Workload::Count if self.run.harms()[Harm::Errors] > 0 => {
                "Writes committed, but under overload many replies came too late, so they were sent again. An increment isn’t idempotent."
                    .to_owned()
            }
            Workload::Count => {
                "A write committed, but its reply didn’t arrive, so it was sent again. An increment isn’t idempotent."
                    .to_owned()
            }
            Workload::Transfer => {
                "A credit committed, but its reply didn’t arrive. The retry was posted as a new credit.".to_owned()
            }
            Workload::Feed | Workload::Chat => format!(
                "A {} was stored, but its acknowledgement didn’t arrive. The retry had no ID in common with it, so both are shown.",
                self.run.words().user
            ),
        }
    }

    /// Explains why acknowledged writes, queue entries or money were lost in this run.
    fn loss(&self) -> String {
        let (app, settings) = (self.run.app(), self.run.settings());
        let repeats_credits = !settings.request_ids && self.has_fault(|it| matches!(it, Fault::LoseReplies(_)));
        let is_in_queue = self.run.report.last().sum(|it| it.dropped) > 0;
        let text = match settings.workload {
            _ if is_in_queue && settings.queue == QueueKind::Memory => {
                "Their entries were acknowledged, but existed only in the memory of the web server that died."
            }
            _ if is_in_queue => "The topic’s leader acknowledged these entries before any other broker had them.",
            _ if let Some(cause) = self.lost_updates().filter(|_| app.is_fungible()) => return cause,
            _ if self.has_event(RecordEventKind::Overwritten) => {
                "The backfill read the row before it changed, and later wrote that stale copy over the change."
            }
            _ if self.has_event(RecordEventKind::CopyFailed) => {
                "The write to the old database succeeded and the one to the new store failed. Nothing ever retried it."
            }
            Workload::Claim if app.is_migration() => {
                "The new store took over, but this write had been lost on its way there."
            }
            Workload::Claim if !app.has_leaders() && !self.has_fault(|it| *it == Fault::KillLeader) => {
                "Two sites wrote the same record, and last writer wins kept only one version."
            }
            Workload::Claim | Workload::Feed | Workload::Chat if app.load.nodes == 1 => {
                "Only one node had the data, and that node is gone."
            }
            Workload::Claim if app.acknowledges_early() && self.partitioned_site().is_some() => {
                "The old leader acknowledged the write alone during the partition. The other side elected a new leader, whose history replaced it."
            }
            Workload::Claim if app.acknowledges_early() => {
                "The write was acknowledged while only one node had it, and that node was replaced."
            }
            Workload::Feed | Workload::Chat => {
                "The leader acknowledged writes before it had replicated them, and the node that took over never got the last ones."
            }
            Workload::Claim => "Another user’s write replaced it, without checking what the record held.",
            Workload::Count if settings.counting == Counting::ReadThenWrite => {
                "Concurrent requests read the same count, and each wrote that count plus one."
            }
            Workload::Count
                if !app.has_leaders() && !self.merges_counts() && settings.counting == Counting::Increment =>
            {
                "Each site added to its own replica, and last writer wins kept only one site’s version."
            }
            Workload::Count if !settings.batch.is_zero() && app.load.retries == 0 => {
                "A batch whose write failed was dropped, not sent again."
            }
            Workload::Count => "They were accepted, but hadn’t reached this replica when the run ended.",
            Workload::Transfer if !settings.compensation && repeats_credits => {
                "A debit committed but its credit didn’t, and nothing undid it. Credits that were posted twice hide part of the loss."
            }
            Workload::Transfer if !settings.compensation => {
                "A debit committed but its credit didn’t, and nothing undid or finished the transfer."
            }
            Workload::Transfer => "After its restart, the coordinator repeated debits that had already committed.",
        };
        text.to_owned()
    }

    /// Explains why a record ended up taken although no user knows that they have it: the reply to a committed write
    /// never arrived, or a reservation never expired.
    fn stuck(&self) -> String {
        let owner =
            if let Subject::Record(record) = self.subject { self.run.report.owners[record as usize] } else { None };
        if owner.is_some() {
            let has_failed =
                self.subject.events(&self.run).any(|it| Some(it.user) == owner && it.kind == RecordEventKind::Failed);
            let text = match has_failed {
                true if self.explain_overload(self.run.app().load.timeout).is_some() => {
                    "The write committed, but the store was overloaded and no reply arrived in time, so its owner was shown an error."
                }
                true => "The write committed, but its reply didn’t arrive in time, so its owner was shown an error.",
                false => {
                    "The write committed, but its reply didn’t arrive. The retry took the user’s own write for someone else’s."
                }
            };
            return text.to_owned();
        }
        let holder = match self.has_event(RecordEventKind::Abandoned) {
            true => "Its holder left without paying",
            false => "Its hold was written, but the purchase was never confirmed",
        };
        match self.run.settings().hold_expiry {
            HoldExpiry::Never => format!("{holder}, and nothing ever ends a hold."),
            _ => format!("{holder}, and the job that frees expired holds had stopped."),
        }
    }

    /// Explains why reads returned stale data: a partition, replication lag or the cache.
    fn staleness(&self) -> String {
        let (settings, lag) =
            (self.run.settings(), self.run.report.frames.iter().map(|it| it.lag).max().unwrap_or_default());
        match (self.subject, self.partitioned_site()) {
            (Subject::Record(_), _) => {
                format!(
                    "The page reloaded after {}, before the write had reached the replica that served it.",
                    length(settings.reload_after)
                )
            }
            (_, Some(site)) => {
                format!("Each side read its own replicas, and no write could cross the partition around {site}.")
            }
            _ if lag > settings.freshness => {
                format!("The replicas fell up to {} behind, and kept serving reads.", length(lag))
            }
            _ if self.total(|it| it.cache_hits) > 0 => "The cache served its copy until it expired.".to_owned(),
            _ => "The replica that they read from hadn’t got the write yet.".to_owned(),
        }
    }
}
