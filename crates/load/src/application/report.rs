//! What is recorded of an application's run. Everything that is said or drawn about it comes from here.

use std::ops::{Index, IndexMut};
use std::sync::Arc;

use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::words;

use super::Application;
use crate::{Halt, SAMPLE_INTERVAL, Sample};

words! {
    /// Something that costs the business.
    Harm {
        Oversold = "oversold", "Claims that were acknowledged although another user had the record, or none was left. With `pick = \"next\"`, the claims beyond the number of records.";
        Duplicated = "duplicated", "Extra charges to a user, extra counts, or dollars that transfers have created.";
        Lost = "lost", "Acknowledged queue entries, claims, counts or dollars that are gone.";
        Stuck = "stuck", "Records that are taken, although no user knows that they have them.";
        Stale = "stale", "Readers who missed their own claim, or one that is older than `freshness`.";
        Errors = "errors", "Users whose write ended in an error or a timeout.";
        Unavailable = "unavailable", "Readers who got an error or a timeout.";
        Slow = "slow", "Users and readers whose first response missed the latency target.";
        Waiting = "waiting", "Users who have no final answer when the run ends.";
        Unsold = "unsold", "Users who were turned away although a record stayed free.";
        RejectedLate = "rejected_late", "Users who were rejected after they had paid.";
    }
}

impl Harm {
    /// Whether it can only be counted when the run is over.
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

/// The users of one site so far. Repeated requests aren't counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SiteCounts {
    pub arrived: u32,
    pub served: u32,
    /// Those who got a definite no, or left by themselves.
    pub rejected: u32,
    pub errors: u32,
    /// Those whose acknowledged queue entry was lost.
    pub dropped: u32,
    pub readers: u32,
    pub failed_reads: u32,
    pub stale_reads: u32,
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

/// Which database takes the requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MigrationPhase {
    #[default]
    Old,
    Paused,
    Both,
    New,
}

/// The application at the end of a sample's interval.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    pub harms: Harms,
    pub sites: Vec<SiteCounts>,
    /// For each record, how many claims of it were acknowledged.
    pub claims: Vec<u32>,
    /// The records that several users were given, that are stuck, and that a user holds.
    pub oversold: Vec<u32>,
    pub stuck: Vec<u32>,
    pub held: Vec<u32>,
    /// The records that users have on top of their first, although they weren't told.
    pub untold_duplicates: Vec<u32>,
    /// The users who were served without a record.
    pub overdrawn: u32,
    /// For each shard and node, its free records or its count. `None` if it is down, or has neither.
    pub values: Vec<Vec<Option<i64>>>,
    /// The count in the store, or the sum of all balances in cents.
    pub total: i64,
    /// For each busy worker, how much of its work is done, in per cent.
    pub workers: Vec<Option<u8>>,
    pub partitioned_site: Option<u8>,
    pub is_queue_down: bool,
    /// The lag of the read replicas.
    pub lag: SimDuration,
    pub phase: MigrationPhase,
    /// The changes that are still on their way to the new database.
    pub relay_backlog: u32,
}

impl Frame {
    /// A count over all sites.
    #[must_use]
    pub fn sum(&self, of: fn(&SiteCounts) -> u32) -> u32 {
        self.sites.iter().map(of).sum()
    }

    /// All acknowledged claims, including duplicates and those without a record.
    #[must_use]
    pub fn given_out(&self) -> u32 {
        self.claims.iter().sum::<u32>() + self.overdrawn
    }

    /// The acknowledged claims of records that had been claimed already.
    #[must_use]
    pub fn repeats(&self) -> u32 {
        self.claims.iter().map(|count| count.saturating_sub(1)).sum()
    }

    /// The claims that users pay for, including duplicates that they know nothing of.
    #[must_use]
    pub fn charged(&self) -> u32 {
        self.given_out() + self.untold_duplicates.len() as u32
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordEventKind {
    SawFree,
    Held,
    Abandoned,
    Expired,
    /// The claim was acknowledged by this node. It is late if the user's hold had expired.
    Claimed {
        shard: u8,
        node: NodeId,
        is_late: bool,
    },
    /// The user found the record taken, or lost a race for it.
    Rejected,
    ReplyLost,
    /// The user got an error.
    Failed,
    /// The user didn't see their own claim.
    StaleRead,
    Copied,
    CopyFailed,
    /// The backfill replaced a claim in the new database.
    Overwritten,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordEvent {
    pub at: SimTime,
    pub record: u32,
    pub user: u32,
    pub kind: RecordEventKind,
}

impl RecordEvent {
    #[must_use]
    pub fn is_claim(&self) -> bool {
        matches!(self.kind, RecordEventKind::Claimed { .. })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub application: Application,
    pub samples: Vec<Arc<Sample>>,
    /// One for each sample. Only the last has the harms that take an audit of the store.
    pub frames: Vec<Frame>,
    /// In the order of their times.
    pub events: Vec<RecordEvent>,
    /// For each record, the user who has it in the store when the run ends.
    pub owners: Vec<Option<u32>>,
    /// The records whose acknowledged claim is missing then.
    pub lost_records: Vec<u32>,
    pub halted: Option<Halt>,
}

impl Report {
    #[must_use]
    pub fn last(&self) -> &Frame {
        self.frames.last().expect("a run has a sample")
    }

    #[must_use]
    pub fn end(&self) -> SimTime {
        Self::time_of(self.frames.len() - 1)
    }

    /// When the sample and frame with this index were taken.
    #[must_use]
    pub fn time_of(index: usize) -> SimTime {
        SimTime((index as u64 + 1) * SAMPLE_INTERVAL.0)
    }

    /// The index of the first sample and frame that include a time.
    #[must_use]
    pub fn index_at(&self, time: SimTime) -> usize {
        (time.0.div_ceil(SAMPLE_INTERVAL.0) as usize).clamp(1, self.frames.len()) - 1
    }
}
