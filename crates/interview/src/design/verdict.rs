//! Whether a run shows that a design meets a requirement.

use netsplit_load::application::{
    ClaimMethod, Cutover, Delivery, Fault, Harm, MessageOrder, Pick, QueueKind, ReadFrom, Regions, Workload,
};
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Role;
use netsplit_view::stage::mechanisms::Tone;

use super::{Design, DesignQuestion, Pending, Requirement, Run, Runs};

/// Whether a simulation run shows that a design meets a requirement. Ordered from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// The bad outcomes exceeded the requirement's limit.
    Missed,
    /// They stayed within the limit, with every timing that was tried.
    Met,
}

/// A design flaw that causes a bad outcome only when the timing is unlucky.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Hazard {
    /// Two concurrent requests for the same record can both succeed.
    Race,
    /// The store acknowledges a write before it is replicated, and its leader dies.
    Failover,
    /// The work queue acknowledges an entry before it is replicated, and the server that has it dies.
    Queue,
    /// A user whose reply is lost doesn't retry, and so can't find out that the write committed.
    LostReply,
    /// A user whose reply is lost retries, but can't recognise their own write.
    BlindRetry,
    /// The new store takes over before it has caught up.
    Cutover,
    /// A partition cuts the leader off from its replicas, and it acknowledges writes without them.
    SplitBrain,
    /// A worker crashes after a payment, and nothing delivers its job again.
    Unfinished,
    /// A worker crashes after a payment, and the next one pays without the same idempotency key.
    Repayment,
    /// The cache can keep a list without a new post for longer than feeds may be stale.
    OldEntry,
    /// Messages are sorted by clocks that disagree.
    Clocks,
    /// A phone that reconnects doesn't catch up, or does so from a copy that may be behind.
    Gap,
}

impl Hazard {
    /// The harms that it can lead to.
    fn harms(self) -> &'static [Harm] {
        match self {
            Self::Race | Self::Failover | Self::Cutover => &[Harm::Oversold, Harm::Duplicated, Harm::Lost],
            Self::SplitBrain => &[Harm::Oversold, Harm::Lost],
            Self::Queue | Self::Unfinished => &[Harm::Lost],
            Self::Repayment => &[Harm::Duplicated],
            Self::OldEntry => &[Harm::Stale],
            Self::Clocks => &[Harm::Reordered],
            Self::Gap => &[Harm::Undelivered],
            Self::LostReply => &[Harm::Stuck],
            Self::BlindRetry => &[Harm::Duplicated, Harm::Stuck],
        }
    }
}

impl Verdict {
    /// Whether the requirement is met.
    #[must_use]
    pub fn is_met(self) -> bool {
        self == Self::Met
    }

    /// The style in which the page shows this verdict.
    #[must_use]
    pub fn tone(self) -> Tone {
        match self {
            Self::Missed => Tone::Bad,
            Self::Met => Tone::Ok,
        }
    }
}

impl DesignQuestion {
    /// The verdict on a design for the requirement with this index, from the run of that requirement's trial at the
    /// usual load.
    pub fn verdict(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<Verdict, Pending> {
        Ok(self.run_for(design, requirement, runs)?.verdict(&self.requirements[requirement]))
    }

    /// Whether a design meets the requirement with this index.
    pub fn meets(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<bool, Pending> {
        self.verdict(design, requirement, runs).map(Verdict::is_met)
    }
}

impl Run {
    /// Judges the finished run against a requirement.
    pub(super) fn verdict(&self, requirement: &Requirement) -> Verdict {
        if requirement.is_met_by(self.harms()) { Verdict::Met } else { Verdict::Missed }
    }

    /// Whether it meets the requirement with this index.
    #[must_use]
    pub fn meets(&self, requirement: usize) -> bool {
        self.question.requirements[requirement].is_met_by(self.harms())
    }

    /// Whether it misses a requirement, and this harm counts towards that.
    pub(super) fn is_broken_by(&self, requirement: usize, harm: Harm) -> bool {
        let is_limited = self.question.requirements[requirement].harms.contains(&harm);
        is_limited && !self.meets(requirement) && self.harms()[harm] > 0
    }

    /// The worst harm of the first requirement that it misses.
    pub(super) fn worst_harm(&self) -> Option<Harm> {
        self.requirements().find(|(at, _)| !self.meets(*at)).and_then(|(_, it)| it.worst_in(self.harms()))
    }

    /// Whether the design meets a requirement up to the time sample `index` of this run, and a sentence to show,
    /// without a full stop. For a missed requirement, it says how often the bad outcome happened.
    pub(super) fn result(&self, requirement: &Requirement, index: usize) -> (Verdict, String) {
        let frame = &self.report.frames[index];
        if let Some(harm) = requirement.worst_in(&frame.harms).filter(|_| !requirement.is_met_by(&frame.harms)) {
            return (Verdict::Missed, self.sentence(harm, frame));
        }
        let kills_queue = self.app().faults.iter().any(|(_, fault)| *fault == Fault::KillQueue);
        let is_moot = kills_queue && !self.app().load.work_queue && requirement.harms == [Harm::Lost];
        (Verdict::Met, if is_moot { "No queue to lose" } else { &requirement.met }.to_owned())
    }

    /// Whether requests pass through a work queue with exactly one worker, which serializes them.
    pub(super) fn has_single_worker(&self) -> bool {
        self.app().load.work_queue && self.app().load.workers == 1
    }

    /// The first design flaw that could have broken a requirement in this run's trial, whether or not it did. `None` if
    /// there is none.
    pub(super) fn hazard(&self, requirement: &Requirement) -> Option<Hazard> {
        self.hazards(requirement).first().copied()
    }

    /// The harms of a requirement that such flaws could lead to.
    pub(super) fn possible_harms(&self, requirement: &Requirement) -> impl Iterator<Item = Harm> {
        let all = self.hazards(requirement).into_iter().flat_map(Hazard::harms).copied();
        all.filter(|it| requirement.harms.contains(it))
    }

    /// Every such flaw.
    fn hazards(&self, requirement: &Requirement) -> Vec<Hazard> {
        match self.settings().workload {
            // No timing rescues a store that is so overloaded, so there is no claim to repeat or lose.
            Workload::Claim if self.has_collapsed() => Vec::new(),
            Workload::Claim => self.hazards_to_claims(requirement),
            Workload::Feed | Workload::Chat => self.hazards_to_lists(requirement),
            Workload::Count | Workload::Transfer => Vec::new(),
        }
    }

    /// Whether the store fails over only when its primary dies, as one with a standby beside read replicas does.
    pub(super) fn keeps_cut_off_primary(&self) -> bool {
        let (app, replicas) = (self.app(), self.settings().read_replicas);
        app.system.capabilities().synchronous_backups().is_some() && replicas > 0 && app.load.nodes >= replicas + 2
    }

    /// Whether overload kept every claim from being acknowledged.
    pub(super) fn has_collapsed(&self) -> bool {
        let has_shed = self.report.samples.iter().any(|it| it.counts.shed > 0);
        has_shed && self.report.last().claims.iter().all(|it| *it == 0)
    }

    /// Whether the run plans a fault that satisfies the predicate, whether or not it struck.
    fn plans(&self, is_meant: fn(&Fault) -> bool) -> bool {
        self.question.planned_faults(&self.key).any(|(_, fault)| is_meant(&fault))
    }

    /// The flaws of a feed or a chat.
    fn hazards_to_lists(&self, requirement: &Requirement) -> Vec<Hazard> {
        let (app, settings) = (self.app(), self.settings());
        let limits = |harm: Harm| requirement.harms.contains(&harm);
        let kills_leader = self.plans(|it| matches!(it, Fault::KillLeader | Fault::KillLeaderAfterClaim));
        let kills_gateway = self.plans(|it| matches!(it, Fault::KillGateway(_)));
        let has_skew = self.plans(|it| matches!(it, Fault::SkewClocks(_)));
        let reads_replica = settings.read_from != ReadFrom::Leader;
        // An invalidated entry can be filled again from a replica that doesn't have the write yet.
        let caches_old = !app.load.cache_ttl.is_zero() && (!app.load.cache_invalidation || reads_replica);
        let outlives_target = settings.readers > 0 && app.load.cache_ttl > settings.freshness;
        let leaves_gap = match settings.delivery {
            Delivery::Push => true,
            Delivery::CatchUp => caches_old || reads_replica,
            Delivery::Poll => false,
        };
        let hazards = [
            (Hazard::Failover, limits(Harm::Lost) && kills_leader && app.acknowledges_early()),
            (Hazard::OldEntry, limits(Harm::Stale) && caches_old && outlives_target),
            (Hazard::Clocks, limits(Harm::Reordered) && has_skew && settings.message_order != MessageOrder::Sequence),
            (Hazard::Gap, limits(Harm::Undelivered) && kills_gateway && leaves_gap),
        ];
        hazards.into_iter().filter_map(|(hazard, is_present)| is_present.then_some(hazard)).collect()
    }

    /// The flaws of a design in which users claim records.
    fn hazards_to_claims(&self, requirement: &Requirement) -> Vec<Hazard> {
        let (app, settings) = (self.app(), self.settings());
        let limits = |harm: Harm| requirement.harms.contains(&harm);
        let kills_leader = self.plans(|it| matches!(it, Fault::KillLeader | Fault::KillLeaderAfterClaim));
        let kills_queue = self.plans(|it| *it == Fault::KillQueue) && app.load.work_queue;
        let loses_reply = self.plans(|it| matches!(it, Fault::LoseReplies(_)));
        let cuts_over = app.faults.iter().any(|(at, fault)| *fault == Fault::Cutover && *at > SimTime::ZERO);
        let crashes_worker = self.plans(|it| *it == Fault::CrashWorker);
        let redelivers = app.load.work_queue && settings.redelivery;
        let splits_shard = self.plans(|it| matches!(it, Fault::Partition(_)))
            && settings.regions == Regions::Spread
            && app.has_leaders()
            && !self.keeps_cut_off_primary();
        // A trial with a lost reply or a crashed worker is about retries, not races.
        let is_about_races = (limits(Harm::Oversold) || limits(Harm::Duplicated)) && !loses_reply && !crashes_worker;
        // An unconditional write can simply be repeated.
        let (retries, is_repeatable) = (app.load.retries > 0, settings.request_ids || !self.has_conditional_writes());
        let hazards = [
            (Hazard::Failover, limits(Harm::Lost) && kills_leader && app.acknowledges_early()),
            (Hazard::Queue, limits(Harm::Lost) && kills_queue && settings.queue != QueueKind::AllAck),
            (Hazard::LostReply, limits(Harm::Stuck) && loses_reply && !retries),
            (Hazard::BlindRetry, limits(Harm::Stuck) && loses_reply && retries && !is_repeatable),
            (Hazard::Race, is_about_races && self.allows_race()),
            (Hazard::Cutover, is_about_races && cuts_over && settings.cutover != Cutover::Drain),
            (Hazard::SplitBrain, limits(Harm::Lost) && splits_shard && app.acknowledges_early()),
            (Hazard::Unfinished, limits(Harm::Lost) && crashes_worker && !redelivers),
            (Hazard::Repayment, limits(Harm::Duplicated) && crashes_worker && redelivers && !settings.payment_keys),
        ];
        hazards.into_iter().filter_map(|(hazard, is_present)| is_present.then_some(hazard)).collect()
    }

    /// Whether users take or reserve a record with a write that succeeds only if the record is still free.
    pub(super) fn has_conditional_writes(&self) -> bool {
        matches!(self.settings().claim, ClaimMethod::Conditional | ClaimMethod::Hold)
    }

    /// Whether two claims of a record can overlap, and nothing stops both from succeeding.
    fn allows_race(&self) -> bool {
        let (app, settings) = (self.app(), self.settings());
        // Without a cutover, the old database of a migration decides every claim.
        let is_old = app.faults.iter().all(|(_, fault)| *fault != Fault::Cutover);
        let has_leader = app.system_of(u32::from(!is_old)).roles().contains(&Role::Leader);
        let is_contended = settings.pick != Pick::Own || settings.duplicates > 0;
        is_contended && !(has_leader && (self.has_conditional_writes() || self.has_single_worker()))
    }
}
