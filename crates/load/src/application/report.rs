//! What is recorded of an application's run. Everything that is said or drawn about it comes from here.

use std::ops::{Index, IndexMut};
use std::sync::Arc;

use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::words;

use super::{Application, Cases};
use crate::{Halt, SAMPLE_INTERVAL, Sample};

words! {
    /// Something that costs the business.
    Harm {
        Oversold = "oversold", "Claims that were acknowledged although another user had the record, or none was left. With `pick = \"next\"`, the claims beyond the number of records.";
        Duplicated = "duplicated", "Extra charges to a user, extra counts or messages, or dollars that transfers have created.";
        Lost = "lost", "Acknowledged queue entries, claims, counts, posts, messages or dollars that are gone, and payments that bought nothing.";
        Stuck = "stuck", "Records that are taken, although no user knows that they have them.";
        Stale = "stale", "Readers who missed their own claim or post, or one that is older than `freshness`.";
        Errors = "errors", "Users whose write ended in an error or a timeout.";
        Unavailable = "unavailable", "Readers who got an error or a timeout.";
        Slow = "slow", "Users and readers whose first response missed the latency target.";
        Waiting = "waiting", "Users who have no final answer when the run ends.";
        Unsold = "unsold", "Users who were turned away although a record stayed free.";
        RejectedLate = "rejected_late", "Users who were rejected after they had paid.";
        Reordered = "reordered", "Messages that are shown above one that was acknowledged before they were sent.";
        Undelivered = "undelivered", "Acknowledged messages that didn't reach every member within `freshness`.";
        PaidForNothing = "paid_for_nothing", "Users who were rejected or got an error after they had paid.";
    }
}

impl Harm {
    /// Whether this harm can only be counted when the run is over.
    #[must_use]
    pub fn is_final(self) -> bool {
        matches!(self, Self::Waiting | Self::Unsold)
    }
}

/// How much there is of each harm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Harms([u32; Harm::ALL.len()]);

impl Index<Harm> for Harms {
    type Output = u32;

    fn index(&self, harm: Harm) -> &u32 {
        &self.0[harm as usize]
    }
}

impl IndexMut<Harm> for Harms {
    fn index_mut(&mut self, harm: Harm) -> &mut u32 {
        &mut self.0[harm as usize]
    }
}

/// Running totals for the users of one site. Duplicates of a user's request aren't counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SiteCounts {
    /// The writers (users who don't only read) who have arrived.
    pub arrived: u32,
    /// Writers who were told that they succeeded.
    pub served: u32,
    /// Writers who got a definite no, or left by themselves.
    pub rejected: u32,
    /// Writers whose request ended in an error or a timeout.
    pub errors: u32,
    /// Writers whose acknowledged queue entry was lost.
    pub dropped: u32,
    /// The read-only users who have arrived.
    pub readers: u32,
    /// Reads that ended in an error or a timeout, including writers' reads of their own record.
    pub failed_reads: u32,
    /// Reads that missed the user's own write, or a write older than the freshness target.
    pub stale_reads: u32,
    /// Writers and readers whose first response missed the latency target.
    pub slow: u32,
    /// The longest wait for a first response that wasn't an error.
    pub longest_wait: SimDuration,
}

impl SiteCounts {
    /// How many writers have no final answer yet.
    #[must_use]
    pub fn waiting(&self) -> u32 {
        self.arrived - self.served - self.rejected - self.errors - self.dropped
    }
}

/// The stale reads of a feed, by where the missing post was held up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StaleSources {
    /// It hadn't been copied to the reader's timeline yet.
    pub fan_out: u32,
    /// The cache had a list without it.
    pub cache: u32,
    /// The node that served the read didn't have it.
    pub node: u32,
}

/// Which database takes the requests during a migration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MigrationPhase {
    /// The old one, before the cutover. This is also the phase when there is no migration.
    #[default]
    Old,
    /// Neither: writes wait until the new database has caught up, while reads still go to the old one.
    Paused,
    /// Writes alternate between the two, while reads still go to the old one.
    Both,
    /// The new one, after the cutover.
    New,
}

/// A snapshot of the application's state and running totals, taken at the end of each 100 ms sample.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    /// The damage to the business so far.
    pub harms: Harms,
    /// The running totals for each site's users.
    pub sites: Vec<SiteCounts>,
    /// For each record, how many claims of it were acknowledged.
    pub claims: Vec<u32>,
    /// The records that were given to more than one user.
    pub oversold: Vec<u32>,
    /// The records that are taken although no user knows that they have them: an unacknowledged claim, or a reservation
    /// that will never be freed.
    pub stuck: Vec<u32>,
    /// The records that are temporarily reserved for a user.
    pub held: Vec<u32>,
    /// The records that users have on top of their first, although they weren't told.
    pub untold_duplicates: Vec<u32>,
    /// How many users were served without a record, under their site's `overdraft` allowance.
    pub overdrawn: u32,
    /// For each shard and node, its free records or its count. `None` if it is down, or has neither.
    pub values: Vec<Vec<Option<i64>>>,
    /// The count in the store, or the sum of all balances in cents.
    pub total: i64,
    /// For each queue worker, how much of its job's work time has passed, in per cent, or `None` if it is idle.
    pub workers: Vec<Option<u8>>,
    /// The site that a partition has cut off from the others, if any.
    pub partitioned_site: Option<u8>,
    /// Whether the work queue's log is failing over to a new leader.
    pub is_queue_down: bool,
    /// The lag of the read replicas.
    pub lag: SimDuration,
    pub phase: MigrationPhase,
    /// How many changes are still on their way to the new database.
    pub relay_backlog: u32,
    pub stale_sources: StaleSources,
    /// How many copies of posts have yet to be written to timelines.
    pub fan_out_backlog: u32,
    /// How many phones of a chat have no connection.
    pub offline: u32,
}

impl Frame {
    /// Adds up one of the counters over all sites.
    #[must_use]
    pub fn sum(&self, of: fn(&SiteCounts) -> u32) -> u32 {
        self.sites.iter().map(of).sum()
    }

    /// How many claims were acknowledged in all, including duplicates and those without a record.
    #[must_use]
    pub fn given_out(&self) -> u32 {
        self.claims.iter().sum::<u32>() + self.overdrawn
    }

    /// How many acknowledged claims were for a record that had been claimed already.
    #[must_use]
    pub fn repeats(&self) -> u32 {
        self.claims.iter().map(|count| count.saturating_sub(1)).sum()
    }

    /// How many claims users pay for, including duplicates that they know nothing of.
    #[must_use]
    pub fn charged(&self) -> u32 {
        self.given_out() + self.untold_duplicates.len() as u32
    }
}

/// What happened to a record, or to a user who was trying to claim it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordEventKind {
    /// The user read the record, and found it free.
    SawFree,
    /// The user's temporary reservation of the record was acknowledged.
    Held,
    /// The user left instead of paying.
    Abandoned,
    /// The user's reservation expired without being confirmed.
    Expired,
    /// The claim was acknowledged by this node. It is late if the user's hold had expired.
    Claimed { shard: u8, node: NodeId, is_late: bool },
    /// The user found the record taken, or lost a race for it.
    Rejected,
    /// The user's write succeeded, but a fault dropped the reply.
    ReplyLost,
    /// The user's request to the store failed or timed out after they had paid.
    Failed,
    /// The user didn't see their own claim.
    StaleRead,
    /// The claim was copied to the new database of a migration.
    Copied,
    /// The write of the claim to the new database failed or timed out, and isn't retried.
    CopyFailed,
    /// The backfill replaced a claim in the new database.
    Overwritten,
    /// The user was charged, but the worker crashed before it wrote the claim.
    WorkerCrashed,
    /// The user's job was delivered again, and made its payment again. An idempotency key keeps that from being charged.
    PaidAgain { is_charged: bool },
}

/// One entry in a record's history: what happened to it, when, and for which user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordEvent {
    pub at: SimTime,
    pub record: u32,
    pub user: u32,
    pub kind: RecordEventKind,
}

impl RecordEvent {
    /// Whether the event is the acknowledgement of a user's claim to the record.
    #[must_use]
    pub fn is_claim(&self) -> bool {
        matches!(self.kind, RecordEventKind::Claimed { .. })
    }
}

/// Everything that was recorded about a finished run of an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The application that ran, with its faults at the times at which they actually happened.
    pub application: Application,
    /// The cluster's metrics for each 100 ms.
    pub samples: Vec<Arc<Sample>>,
    /// A snapshot of the application for each sample. Only the last has the harms that take an audit of the store.
    pub frames: Vec<Frame>,
    /// The history of all records, in time order.
    pub events: Vec<RecordEvent>,
    /// For each record, the user who has it in the store when the run ends.
    pub owners: Vec<Option<u32>>,
    /// The records whose acknowledged claim is missing from the store when the run ends.
    pub lost_records: Vec<u32>,
    /// What became of each request, message and transfer.
    pub cases: Cases,
    /// The resource limit that stopped the run early, if any.
    pub halted: Option<Halt>,
}

impl Report {
    /// The snapshot at the end of the run, which has the final totals.
    #[must_use]
    pub fn last(&self) -> &Frame {
        self.frames.last().expect("a run has a sample")
    }

    /// The simulated time at which the run ended.
    #[must_use]
    pub fn end(&self) -> SimTime {
        Self::time_of(self.frames.len() - 1)
    }

    /// When the sample and frame with this index were taken.
    #[must_use]
    pub fn time_of(index: usize) -> SimTime {
        SimTime((index as u64 + 1) * SAMPLE_INTERVAL.0)
    }

    /// The index of the first sample and frame taken at or after `time`, or of the last ones if the run had ended by
    /// then.
    #[must_use]
    pub fn index_at(&self, time: SimTime) -> usize {
        (time.0.div_ceil(SAMPLE_INTERVAL.0) as usize).clamp(1, self.frames.len()) - 1
    }
}
