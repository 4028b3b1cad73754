//! Checks read safety, and that acknowledged writes are committed.

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{Endpoint, NodeId, OpId, RequestId};
use netsplit_sim::protocol::{Reply, Value};
use netsplit_sim::sim::{AttemptEnd, Kind, Outcome, Payload};

use super::{ClusterState, NaiveMonitors};
use crate::raft::node::store::StateMachine;
use crate::raft::node::{Command, Entry, Index, RaftMessage, RaftNote, ReadGuarantee};

const READ_SAFETY: Invariant = Invariant::ReadSafety;
const ACKNOWLEDGED_IS_COMMITTED: Invariant = Invariant::AcknowledgedIsCommitted;

/// A client's request, the reply that replaying the committed log yields for it (if known), and the index of its entry.
type ExpectedReply = (RequestId, Option<Reply>, Index);

impl NaiveMonitors {
    /// Checks read safety, and that replies and the nodes' stores agree with a replay of the committed log.
    pub(super) fn check_clients(&self, report: &mut ViolationLog) {
        for record in self.new_records() {
            match &record.kind {
                Kind::Note { node, note: RaftNote::ReadServed { request, index, by } }
                    if *by != ReadGuarantee::Follower =>
                {
                    report.require(*index >= self.min_read_index(request.op), READ_SAFETY, String::new);
                    self.check_committed_in_own_term(*node, report);
                }
                Kind::Sent {
                    from: Endpoint::Node(from),
                    payload: Payload::Node(RaftMessage::ReadIndexReply { index: Some(_), .. }),
                    ..
                } => self.check_committed_in_own_term(*from, report),
                _ => {}
            }
        }
        let (reference, expected) = self.replay(report);
        self.check_acknowledged(&expected, report);
        self.check_replies_consistent(report);
        let Some(reference) = reference.filter(|_| !report.is_broken(Invariant::StateMachineSafety)) else { return };
        for raft in self.now().nodes.iter().filter_map(|capture| capture.process.as_ref()) {
            let has_all = raft.applied_index().0 == self.committed.len() as u64;
            report.require(
                !has_all || raft.store().iter().eq(reference.iter()),
                ACKNOWLEDGED_IS_COMMITTED,
                String::new,
            );
        }
    }

    /// Checks that a node that serves a read as leader has committed an entry of its own term.
    fn check_committed_in_own_term(&self, node: NodeId, report: &mut ViolationLog) {
        let capture = &self.now().nodes[node.slot()];
        let Some(raft) = capture.process.as_ref().filter(|_| capture.is_leader()) else { return };
        report.require(raft.log().term_at(raft.commit_index()) == Some(raft.term()), READ_SAFETY, String::new);
    }

    /// The highest index that was committed or acknowledged before an operation was invoked.
    fn min_read_index(&self, op: OpId) -> Index {
        let is_invocation = |kind: &Kind<_, _>| matches!(kind, Kind::Invoked { op: invoked, .. } if *invoked == op);
        let Some(at) = self.records.iter().position(|record| is_invocation(&record.kind)) else { return Index(0) };
        let then = self.states.iter().rev().find(|state: &&ClusterState| state.first_record <= at);
        let committed = then.map_or(0, |state| state.committed_before as u64);
        let mut acknowledged = 0;
        for (end_at, record) in self.records[..at].iter().enumerate() {
            let Kind::AttemptEnded { request, end: AttemptEnd::Answered } = &record.kind else { continue };
            let appended = self.records[..end_at].iter().rev().find_map(|record| match &record.kind {
                Kind::Note { note: RaftNote::Appended { index, request: Some(by), .. }, .. } if by == request => {
                    Some(index.0)
                }
                _ => None,
            });
            acknowledged = appended.unwrap_or(0).max(acknowledged);
        }
        Index(committed.max(acknowledged))
    }

    /// Applies all committed entries to the initial data. Returns the resulting state, unless an entry is unknown, and
    /// the reply each request should get.
    fn replay(&self, report: &mut ViolationLog) -> (Option<StateMachine>, Vec<ExpectedReply>) {
        let data = &self.now().data;
        let mut store: Option<StateMachine> = Some(data.iter().cloned().collect());
        let mut expected: Vec<ExpectedReply> = Vec::new();
        for (at, entered) in self.committed.iter().enumerate() {
            match &entered.entry {
                Some(Entry { command: Command::Operation(proposal), .. }) => {
                    let result = store.as_mut().map(|store| store.apply_once(proposal, true));
                    let is_repeated = result.as_ref().is_some_and(|(_, is_repeated)| *is_repeated);
                    let is_new = expected.iter().all(|(request, _, _)| *request != proposal.request);
                    report.require(is_new || is_repeated, ACKNOWLEDGED_IS_COMMITTED, String::new);
                    expected.retain(|(request, _, _)| *request != proposal.request);
                    expected.push((proposal.request, result.map(|(reply, _)| reply), Index(at as u64 + 1)));
                }
                Some(Entry { command: Command::Letters(letters), .. }) => {
                    if let Some(store) = &mut store {
                        store.apply_text_edit(letters);
                    }
                }
                Some(Entry { command: Command::Expire(lease), .. }) => {
                    store.iter_mut().for_each(|it| _ = it.locks_mut().expire(*lease))
                }
                Some(_) => {}
                None if at == 0 && !data.is_empty() => {}
                None => store = None,
            }
        }
        (store, expected)
    }

    /// Whether an operation needs no log entry: it is a read, or a save to the storage that a lock guards.
    fn is_read(&self, op: OpId) -> bool {
        self.records.iter().any(|record| {
            matches!(&record.kind, Kind::Invoked { op: invoked, operation, .. }
                if *invoked == op && (operation.update.is_read() || operation.update.is_save()))
        })
    }

    /// Checks that every write acknowledged to a client is committed, and got the reply that the log yields
    /// (`expected`).
    fn check_acknowledged(&self, expected: &[ExpectedReply], report: &mut ViolationLog) {
        for record in &self.records {
            let Kind::Ended { outcome: Outcome::Ok { values, swapped }, .. } = &record.kind else { continue };
            let ended = record.cause.map(|cause| &self.records[cause.0 as usize].kind);
            let Some(Kind::AttemptEnded { request, .. }) = ended else { continue };
            let Some((_, result, index)) = expected.iter().find(|(by, _, _)| by == request) else {
                report.require(self.is_read(request.op), ACKNOWLEDGED_IS_COMMITTED, String::new);
                continue;
            };
            report.require(
                !self.committed[index.0 as usize - 1].is_contradicted,
                ACKNOWLEDGED_IS_COMMITTED,
                String::new,
            );
            let is_right = match result {
                Some(Reply::Done { values: right, swapped: mark, .. }) => (right, mark) == (values, swapped),
                Some(Reply::Refused(_) | Reply::GaveUp) => false,
                None => true,
            };
            report.require(is_right, ACKNOWLEDGED_IS_COMMITTED, String::new);
        }
    }

    /// All replies to one attempt at a write are equal; with a session, so are the replies to all attempts at it.
    fn check_replies_consistent(&self, report: &mut ViolationLog) {
        let has_session = |op: OpId| {
            self.records.iter().any(|record| {
                matches!(&record.kind, Kind::Sent { payload: Payload::Request(request), .. }
                    if request.id.op == op && request.session.is_some())
            })
        };
        let replies = |from: usize| {
            self.records[from..].iter().filter_map(|record| match &record.kind {
                Kind::Sent {
                    from: Endpoint::Node(_),
                    payload: Payload::Reply { request, reply: Reply::Done { values, swapped, .. } },
                    ..
                } => Some((*request, values, *swapped)),
                _ => None,
            })
        };
        let differ = |a: &(RequestId, &Vec<Value>, bool), b: &(RequestId, &Vec<Value>, bool)| {
            let is_one = a.0 == b.0 || (a.0.op == b.0.op && has_session(a.0.op));
            is_one && (a.1, a.2) != (b.1, b.2) && !self.is_read(a.0.op)
        };
        for new in replies(self.now().first_record) {
            report.require(!replies(0).any(|old| differ(&new, &old)), ACKNOWLEDGED_IS_COMMITTED, String::new);
        }
    }
}
