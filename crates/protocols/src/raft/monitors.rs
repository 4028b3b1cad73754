//! Monitors for Raft's invariants R1 to R13. After every event they check the cluster from outside: processes, disks, clocks, and
//! the trace's new records. Nodes know nothing of them. They are incremental: a check costs as much as has changed since the last
//! one. [`naive`] checks whole states instead, and tests compare the two.
//!
//! While log matching (R3) holds, it is enough to compare the ends of logs. Once it is broken, the monitors compare whole logs.
//!
//! One file for each concern: `elections` (R1, R7), `votes` (R8, R10, R11: granting votes), `contacts` (R10: check-quorum),
//! `logs` (R2, R3, and R8 for the entries of a leader's own term), `committed` (R4, R5), `disks` (R6: committed entries on
//! disks), `commits` (R6, R8, R9: what processes consider committed and replicated), `leases` (R11), `reads` (R12), `answers`
//! (R13). Shared parts: `look`, `mail`, `terms`.

mod answers;
mod commits;
mod committed;
mod contacts;
mod disks;
mod elections;
mod leases;
mod logs;
mod look;
mod mail;
pub mod naive;
mod reads;
mod terms;
mod votes;

use netsplit_check::invariant::{Invariant, InvariantBroken, Report};
use netsplit_check::lock_monitors::LockMonitors;
use netsplit_sim::sim::{TraceCursor, TraceRecord, World};

use self::answers::Answers;
use self::committed::Committed;
use self::contacts::Contacts;
use self::disks::Disks;
use self::elections::Elections;
use self::leases::Leases;
use self::logs::Logs;
use self::look::{Look, Seen};
use self::mail::{Handled, Mail};
use self::reads::Reads;
use self::votes::Votes;
use crate::raft::node::Raft;

pub use self::RaftMonitors as Monitors;

/// The monitors of one run. Call `see` after every event, from the first on.
#[derive(Clone, Debug, Default)]
pub struct RaftMonitors {
    place: TraceCursor,
    records: Vec<TraceRecord<Raft>>,
    handled: Vec<Handled>,
    was: Vec<Seen>,
    is: Vec<Seen>,
    mail: Mail,
    elections: Elections,
    votes: Votes,
    contacts: Contacts,
    logs: Logs,
    committed: Committed,
    disks: Disks,
    leases: Leases,
    reads: Reads,
    answers: Answers,
    locks: LockMonitors,
    report: Report,
}

impl netsplit_check::Monitors<Raft> for RaftMonitors {
    fn see(&mut self, world: &World<Raft>) {
        self.see(world);
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.broken()
    }
}

impl RaftMonitors {
    /// Checks the cluster after an event.
    pub fn see(&mut self, world: &World<Raft>) {
        self.report.set_moment(world.now());
        self.read_trace(world);
        std::mem::swap(&mut self.was, &mut self.is);
        self.is.clear();
        self.is.extend(world.nodes().map(|(_, slot)| Seen::of(slot)));
        self.was.resize(self.is.len(), Seen::default());
        let look = Look {
            world,
            config: world.protocol(),
            now: world.now().time,
            was: &self.was,
            is: &self.is,
            records: &self.records,
            handled: &self.handled,
        };
        let report = &mut self.report;
        self.reads.note_invocations(&look, &self.committed);
        self.elections.see(&look, report);
        self.votes.see(&look, report);
        self.contacts.see(&look, report);
        self.logs.see(&look, report);
        self.committed.see(&look, &self.logs, report);
        self.disks.see(&look, &self.committed, report);
        commits::see(&look, &self.committed, &self.disks, report);
        self.leases.see(&look, report);
        self.reads.see(&look, report);
        self.answers.see(&look, &self.committed, report);
        self.locks.see(world, &self.records, report);
    }

    fn read_trace(&mut self, world: &World<Raft>) {
        self.records.clear();
        self.handled.clear();
        while let Some(record) = world.trace().read_on(&mut self.place) {
            self.mail.read(&record, &mut self.handled);
            self.records.push(record);
        }
    }

    /// The broken invariants, in the order in which each was first broken.
    #[must_use]
    pub fn broken(&self) -> &[InvariantBroken] {
        self.report.broken()
    }

    /// Whether an invariant was broken so far.
    #[must_use]
    pub fn is_broken(&self, invariant: Invariant) -> bool {
        self.report.is_broken(invariant)
    }
}
