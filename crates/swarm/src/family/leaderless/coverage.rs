//! Counts of what happened in runs of leaderless replicas. They show whether random testing exercises what it is meant to.

use std::ops::AddAssign;

use netsplit_protocols::leaderless::node::{ArrivalPath, Leaderless, LeaderlessNote, VersionContent};
use netsplit_sim::data::MergeNote;
use netsplit_sim::sim::{Kind, TraceRecord};

macro_rules! coverage_counters {
    ($($(#[doc = $doc:literal])+ $name:ident,)+) => {
        /// How often each notable event happened in leaderless runs.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct ReplicaCoverage {
            $($(#[doc = $doc])+ pub $name: u64,)+
        }

        impl ReplicaCoverage {
            /// The counts with their names.
            #[must_use]
            pub fn rows(&self) -> Vec<(&'static str, u64)> {
                vec![$((stringify!($name), self.$name)),+]
            }
        }

        impl AddAssign for ReplicaCoverage {
            fn add_assign(&mut self, other: Self) {
                $(self.$name += other.$name;)+
            }
        }
    };
}

coverage_counters! {
    /// Requests rejected because too few replicas seemed alive.
    too_few_alive,
    /// Requests that the coordinator gave up on.
    given_up,
    /// Reads that found replicas behind.
    read_repairs,
    /// Write-backs merged by a replica.
    write_backs,
    /// Hints kept.
    hints_kept,
    /// Hints delivered.
    hints_delivered,
    /// Hints that were too old.
    hints_expired,
    /// Anti-entropy exchanges that found a difference.
    trees_differed,
    /// Versions repaired by anti-entropy.
    mended_by_comparison,
    /// Tombstones purged.
    purged,
    /// Times a failure detector suspected a node.
    suspicions,
    /// Merges that kept concurrent versions as siblings.
    siblings,
    /// Writes that lost to a later timestamp.
    lost_by_stamp,
    /// Text edits.
    typed,
    /// Versions held back because their causal dependencies were missing.
    held_back,
    /// Requests that waited for what their client had seen elsewhere.
    behind,
    /// Replicas that caught up after losing their disks.
    caught_up,
    /// Histories checked and found causally consistent.
    histories_causal,
    /// Histories checked and found regular.
    histories_regular,
    /// Histories checked and found linearizable.
    histories_explained,
    /// Runs in which every counter's final value matched the acknowledged additions.
    counted,
    /// Runs checked for convergence in which all replicas agreed in the end.
    converged,
    /// Runs that ended with no running node suspected.
    all_alive,
    /// Writes rejected because the key's owner was unavailable.
    owners_away,
    /// Runs that ended with a write acknowledged by all its replicas.
    confirmed_by_all,
}

impl ReplicaCoverage {
    /// Increments the coverage counter for the event in a trace record, if it has one.
    pub(super) fn count_record(&mut self, record: &TraceRecord<Leaderless>) {
        if let Kind::Note { note, .. } = &record.kind {
            self.count_note(note);
        }
    }

    /// Increments the coverage counter for a decision that a node logged, if it has one.
    fn count_note(&mut self, note: &LeaderlessNote) {
        let count = match note {
            LeaderlessNote::TooFewAlive { .. } => &mut self.too_few_alive,
            LeaderlessNote::OwnerAway { .. } => &mut self.owners_away,
            LeaderlessNote::GaveUp { .. } => &mut self.given_up,
            LeaderlessNote::Repairs { .. } => &mut self.read_repairs,
            LeaderlessNote::HintKept { .. } => &mut self.hints_kept,
            LeaderlessNote::HintDelivered { .. } => &mut self.hints_delivered,
            LeaderlessNote::HintExpired { .. } => &mut self.hints_expired,
            LeaderlessNote::TreesDiffer { .. } => &mut self.trees_differed,
            LeaderlessNote::Purged { .. } => &mut self.purged,
            LeaderlessNote::Suspects { .. } => &mut self.suspicions,
            LeaderlessNote::Trusts { .. }
            | LeaderlessNote::Wrote { .. }
            | LeaderlessNote::Enough { .. }
            | LeaderlessNote::HintForgotten { .. }
            | LeaderlessNote::NoText { .. }
            | LeaderlessNote::NotYet { .. }
            | LeaderlessNote::Erased => return,
            LeaderlessNote::CaughtUp { .. } => &mut self.caught_up,
            LeaderlessNote::HeldBack { .. } => &mut self.held_back,
            LeaderlessNote::Behind { .. } => &mut self.behind,
            LeaderlessNote::Typed { .. } => &mut self.typed,
            LeaderlessNote::Merged { way, notes, .. } => return self.count_merge(*way, notes),
        };
        *count += 1;
    }

    /// Counts a merge of versions at a replica: how they arrived (`way`), and any siblings kept or writes lost by
    /// timestamp.
    fn count_merge(&mut self, way: ArrivalPath, notes: &[MergeNote<VersionContent>]) {
        match way {
            ArrivalPath::AntiEntropy => self.mended_by_comparison += 1,
            ArrivalPath::WriteBack => self.write_backs += 1,
            ArrivalPath::Write
            | ArrivalPath::ReadRepair
            | ArrivalPath::Handoff
            | ArrivalPath::Typing
            | ArrivalPath::Causes
            | ArrivalPath::CatchingUp => {}
        }
        for note in notes {
            match note {
                MergeNote::KeptBoth { .. } => self.siblings += 1,
                MergeNote::Newer { has_come: false, .. } => self.lost_by_stamp += 1,
                _ => {}
            }
        }
    }
}
