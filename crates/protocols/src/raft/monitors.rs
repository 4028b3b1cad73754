//! Monitors for Raft's invariants. After every event they check the cluster from outside: processes, disks, clocks, and
//! the trace's new records. Nodes know nothing of them. They are incremental: the cost of a check is proportional to
//! what has changed since the last one. [`naive`] checks whole states instead, and tests compare the two.
//!
//! While log matching holds, it is enough to compare the ends of logs. Once it is violated, the monitors compare whole
//! logs.
//!
//! One file per concern: `elections` (election safety, terms and votes), `votes` (the rules for granting votes),
//! `check_quorum`, `logs` (leader append-only, log matching), `committed` (leader completeness, state machine safety),
//! `disks` (committed entries stay on a majority of disks), `commits` (commit, applied and match indexes), `leases`,
//! `reads` (read safety), `replies` (acknowledged writes are committed). They share `input`, `messages` and `terms`.

mod check_quorum;
mod commits;
mod committed;
mod disks;
mod elections;
mod input;
mod leases;
mod logs;
mod messages;
pub mod naive;
mod reads;
mod replies;
mod terms;
mod votes;

use netsplit_check::invariant::{Invariant, InvariantBroken, ViolationLog};
use netsplit_check::lock_monitors::LockMonitors;
use netsplit_sim::sim::{TraceCursor, TraceRecord, World};

use self::check_quorum::CheckQuorumMonitor;
use self::committed::CommittedLog;
use self::disks::DurabilityMonitor;
use self::elections::ElectionMonitor;
use self::input::{MonitorInput, NodeSummary};
use self::leases::LeaseMonitor;
use self::logs::LogMonitor;
use self::messages::{HandledMessage, InFlightMessages};
use self::reads::ReadMonitor;
use self::replies::ReplyMonitor;
use self::votes::VoteMonitor;
use crate::raft::node::Raft;

pub use self::RaftMonitors as Monitors;

/// Checks Raft's invariants incrementally in one simulation run. Call `check` after every event, starting with the
/// first.
#[derive(Clone, Debug, Default)]
pub struct RaftMonitors {
    cursor: TraceCursor,
    records: Vec<TraceRecord<Raft>>,
    handled: Vec<HandledMessage>,
    before: Vec<NodeSummary>,
    after: Vec<NodeSummary>,
    in_flight: InFlightMessages,
    elections: ElectionMonitor,
    votes: VoteMonitor,
    check_quorum: CheckQuorumMonitor,
    logs: LogMonitor,
    committed: CommittedLog,
    disks: DurabilityMonitor,
    leases: LeaseMonitor,
    reads: ReadMonitor,
    replies: ReplyMonitor,
    locks: LockMonitors,
    report: ViolationLog,
}

impl netsplit_check::Monitors<Raft> for RaftMonitors {
    fn see(&mut self, world: &World<Raft>) {
        self.check(world);
    }

    fn broken(&self) -> &[InvariantBroken] {
        self.broken()
    }
}

impl RaftMonitors {
    /// Checks all of Raft's invariants after an event, and records violations.
    pub fn check(&mut self, world: &World<Raft>) {
        self.report.set_moment(world.now());
        self.read_trace(world);
        std::mem::swap(&mut self.before, &mut self.after);
        self.after.clear();
        self.after.extend(world.nodes().map(|(_, slot)| NodeSummary::from_slot(slot)));
        self.before.resize(self.after.len(), NodeSummary::default());
        let input = MonitorInput {
            world,
            config: world.protocol(),
            now: world.now().time,
            before: &self.before,
            after: &self.after,
            records: &self.records,
            handled: &self.handled,
        };
        let report = &mut self.report;
        self.reads.note_invocations(&input, &self.committed);
        self.elections.check(&input, report);
        self.votes.check(&input, report);
        self.check_quorum.check(&input, report);
        self.logs.check(&input, report);
        self.committed.check(&input, &self.logs, report);
        self.disks.check(&input, &self.committed, report);
        commits::check(&input, &self.committed, &self.disks, report);
        self.leases.check(&input, report);
        self.reads.check(&input, report);
        self.replies.check(&input, &self.committed, report);
        self.locks.check(world, &self.records, report);
    }

    /// Collects the trace records added since the last check, and the messages that nodes handled in them.
    fn read_trace(&mut self, world: &World<Raft>) {
        self.records.clear();
        self.handled.clear();
        while let Some(record) = world.trace().read_next(&mut self.cursor) {
            self.in_flight.read(&record, &mut self.handled);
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
