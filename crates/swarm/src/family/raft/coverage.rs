//! Counts of what happened in a run. They show whether random testing exercises what it is meant to.

use std::ops::AddAssign;

use netsplit_protocols::raft::node::{Raft, RaftNote, ReadGuarantee, StepDownReason};
use netsplit_sim::sim::{Command, Kind, TraceRecord};
use serde::Serialize;

macro_rules! coverage_counters {
    ($($(#[doc = $doc:literal])+ $name:ident,)+) => {
        /// How often each notable event happened, in one Raft run or many.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
        pub struct Coverage {
            $($(#[doc = $doc])+ pub $name: u64,)+
        }

        impl Coverage {
            /// The counts with their names.
            #[must_use]
            pub fn rows(&self) -> Vec<(&'static str, u64)> {
                vec![$((stringify!($name), self.$name)),+]
            }
        }

        impl AddAssign for Coverage {
            fn add_assign(&mut self, other: Self) {
                $(self.$name += other.$name;)+
            }
        }
    };
}

coverage_counters! {
    /// Elections started.
    candidacies,
    /// Elections that were won.
    elections,
    /// Leaders that stepped down, or candidates that gave up.
    step_downs,
    /// Leaders that stepped down because no majority responded.
    quorums_lost,
    /// Leaders that were removed, and led until that was committed.
    leaders_removed,
    /// Entries that a follower had to drop.
    truncations,
    /// Snapshots taken.
    snapshots_taken,
    /// Snapshots installed from a leader.
    snapshots_installed,
    /// Configurations that a node adopted or reverted to.
    memberships,
    /// Learners that caught up and became voters.
    promotions,
    /// Operator orders that were rejected.
    orders_refused,
    /// Transfers of leadership begun.
    transfers,
    /// Leadership transfers that timed out.
    transfers_failed,
    /// Reads served by read-index.
    read_index_reads,
    /// Reads served under a lease.
    lease_reads,
    /// Reads rejected because the lease had expired.
    lease_refusals,
    /// Reads served from local state with no freshness guarantee.
    local_reads,
    /// Duplicate requests that were applied only once.
    repeats_caught,
    /// Processes that stopped.
    crashes,
    /// Processes that started again.
    restarts,
    /// Processes that were paused.
    pauses,
    /// Link cuts, partitions and isolations.
    cuts,
    /// Disks wiped.
    wipes,
    /// Clocks that began to drift.
    drifts,
    /// Messages dropped.
    messages_lost,
    /// Messages duplicated.
    messages_doubled,
    /// Times that a flapping link changed state.
    flaps,
    /// Histories found linearizable.
    histories_explained,
    /// Histories for which the linearizability search ran out of budget.
    histories_undecided,
}

impl Coverage {
    /// Increments the coverage counter for the event in a trace record, if it has one.
    pub(super) fn count_record(&mut self, record: &TraceRecord<Raft>) {
        match &record.kind {
            Kind::Note { note, .. } => self.count_note(note),
            Kind::Command(command) => self.count_command(command),
            Kind::Started { incarnation, .. } => self.restarts += u64::from(*incarnation > 1),
            Kind::Stopped { .. } => self.crashes += 1,
            Kind::Dropped { .. } => self.messages_lost += 1,
            Kind::Duplicated { .. } => self.messages_doubled += 1,
            Kind::Flapped { .. } => self.flaps += 1,
            _ => {}
        }
    }

    /// Increments the coverage counter for a decision that a Raft node logged, if it has one.
    fn count_note(&mut self, note: &RaftNote) {
        let count = match note {
            RaftNote::BecameCandidate { .. } => &mut self.candidacies,
            RaftNote::BecameLeader { .. } => &mut self.elections,
            RaftNote::SteppedDown { why: StepDownReason::LostQuorum { .. }, .. } => &mut self.quorums_lost,
            RaftNote::SteppedDown { why: StepDownReason::Removed, .. } => &mut self.leaders_removed,
            RaftNote::SteppedDown { .. } => &mut self.step_downs,
            RaftNote::Truncated { .. } => &mut self.truncations,
            RaftNote::SnapshotTaken { .. } => &mut self.snapshots_taken,
            RaftNote::SnapshotInstalled { .. } => &mut self.snapshots_installed,
            RaftNote::Configured { .. } => &mut self.memberships,
            RaftNote::CaughtUp { .. } => &mut self.promotions,
            RaftNote::OrderRefused { .. } => &mut self.orders_refused,
            RaftNote::TransferBegun { .. } => &mut self.transfers,
            RaftNote::TransferFailed { .. } => &mut self.transfers_failed,
            RaftNote::ReadServed { by: ReadGuarantee::ReadIndex, .. } => &mut self.read_index_reads,
            RaftNote::ReadServed { by: ReadGuarantee::Lease, .. } => &mut self.lease_reads,
            RaftNote::ReadServed { by: ReadGuarantee::Follower | ReadGuarantee::Nobody, .. } => &mut self.local_reads,
            RaftNote::ReadRefused { .. } => &mut self.lease_refusals,
            RaftNote::AppliedBefore { .. } => &mut self.repeats_caught,
            _ => return,
        };
        *count += 1;
    }

    /// Increments the coverage counter for an injected fault, if it has one.
    fn count_command(&mut self, command: &Command) {
        let count = match command {
            Command::Cut(_) | Command::Isolate(_) => &mut self.cuts,
            Command::Partition { groups } if groups.len() > 1 => &mut self.cuts,
            Command::Pause(_) => &mut self.pauses,
            Command::Wipe(_) => &mut self.wipes,
            Command::SetDrift { drift, .. } if drift.0 != 0 => &mut self.drifts,
            _ => return,
        };
        *count += 1;
    }
}
