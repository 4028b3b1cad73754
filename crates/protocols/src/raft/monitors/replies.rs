//! Checks that an acknowledged write stays in the committed log, that its reply is the one the log yields, and that
//! each request of a session is applied once. A reference state machine applies the committed entries; replies and the
//! nodes' stores are compared with it.

use std::collections::BTreeSet;

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{Endpoint, NodeId, OpId, RequestId, SharedMap, SharedVec};
use netsplit_sim::protocol::{Key, Reply, Value};
use netsplit_sim::sim::{Kind, Outcome, Payload};

use super::committed::CommittedLog;
use super::input::MonitorInput;
use crate::raft::node::store::StateMachine;
use crate::raft::node::{Command, Index, Proposal};

const STATE_MACHINE_SAFETY: Invariant = Invariant::StateMachineSafety;
const ACKNOWLEDGED_IS_COMMITTED: Invariant = Invariant::AcknowledgedIsCommitted;

/// Compares the replies that clients got with the results that the committed log yields.
#[derive(Clone, Debug, Default)]
pub(super) struct ReplyMonitor {
    /// The reference state machine. None before the first check, and once a committed entry is unknown.
    reference: Option<StateMachine>,
    is_initialized: bool,
    /// How many committed entries were applied to it.
    applied: usize,
    /// For each attempt, the reply that the log yields and the index of its entry. The reply is none if the reference state is
    /// unknown.
    expected: SharedMap<RequestId, (Option<Reply>, Index)>,
    /// Indexed by operation number minus one.
    operations: SharedVec<OperationInfo>,
    /// The first reply that any node gave to a write: per attempt, or with a session per operation.
    first_replies: SharedMap<(OpId, u16), (Vec<Value>, bool)>,
    /// The indexes of entries that were acknowledged to a client.
    acknowledged: SharedMap<Index, ()>,
    /// For each node, the keys that have changed since its store was last compared.
    unverified: Vec<DirtyKeys>,
}

/// Whether a client's operation needs no log entry, like a read, and whether it belongs to a session that deduplicates
/// retries.
#[derive(Clone, Copy, Debug, Default)]
struct OperationInfo {
    is_read: bool,
    has_session: bool,
}

/// The keys of a node's store that must be compared with the reference again, or `all` of them.
#[derive(Clone, Debug, Default)]
struct DirtyKeys {
    all: bool,
    keys: BTreeSet<Key>,
}

impl ReplyMonitor {
    /// Checks new replies to clients, and the nodes' stores, against a reference state machine that applies the
    /// committed log.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, committed: &CommittedLog, report: &mut ViolationLog) {
        if !self.is_initialized {
            self.is_initialized = true;
            self.reference = Some(input.world.config().data.iter().cloned().collect());
        }
        self.apply_newly_committed(input, committed, report);
        for record in input.records {
            match &record.kind {
                Kind::Invoked { op, operation, .. } => {
                    // Replies from the fenced storage are in no log, like replies to reads.
                    let is_read = operation.update.is_read() || operation.update.is_save();
                    while self.operations.len() < op.0 as usize {
                        self.operations.push(OperationInfo { is_read, has_session: false });
                    }
                }
                Kind::Sent { payload: Payload::Request(request), .. } => {
                    let at = request.id.op.0 as usize;
                    if let Some(info) = at.checked_sub(1).and_then(|at| self.operations.get_mut(at)) {
                        info.has_session = request.session.is_some();
                    }
                }
                Kind::Sent { from: Endpoint::Node(node), payload: Payload::Reply { request, reply }, .. } => {
                    self.check_reply_consistent(*node, *request, reply, report);
                }
                Kind::Ended { outcome: Outcome::Ok { values, swapped }, .. } => {
                    let ended = input.records.iter().find(|other| Some(other.id) == record.cause);
                    if let Some(Kind::AttemptEnded { request, .. }) = ended.map(|ended| &ended.kind) {
                        self.check_acknowledged(*request, (values, *swapped), committed, report);
                    }
                }
                _ => {}
            }
        }
        for index in committed.contradicted() {
            let was_acked = self.acknowledged.contains_key(index);
            report.require(!was_acked, ACKNOWLEDGED_IS_COMMITTED, || {
                format!("entry {index} was acknowledged to a client, but is replaced by another")
            });
        }
        self.compare_stores(input, committed, report);
    }

    /// Applies the entries committed since the last check to the reference state machine.
    fn apply_newly_committed(&mut self, input: &MonitorInput<'_>, committed: &CommittedLog, report: &mut ViolationLog) {
        while self.applied < committed.len() {
            self.applied += 1;
            let index = Index(self.applied as u64);
            let entry = committed.at(index).and_then(|known| known.entry.as_ref());
            match entry.map(|entry| &entry.command) {
                Some(Command::Noop | Command::Configure(_)) => {}
                Some(Command::Operation(proposal)) => self.apply(index, proposal, report),
                Some(Command::Letters(letters)) => {
                    if let Some(store) = &mut self.reference {
                        store.apply_text_edit(letters);
                    }
                }
                Some(Command::Expire(lease)) => {
                    self.reference.iter_mut().for_each(|it| _ = it.locks_mut().expire(*lease))
                }
                // Preloaded data is a snapshot up to index 1, so there is no entry.
                None if index == Index(1) && !input.world.config().data.is_empty() => {}
                None => self.reference = None,
            }
        }
    }

    /// Applies a committed operation to the reference state machine, records its expected reply, and checks that it
    /// does not take effect twice.
    fn apply(&mut self, index: Index, proposal: &Proposal, report: &mut ViolationLog) {
        let result = self.reference.as_mut().map(|store| store.apply_once(proposal, true));
        let is_repeated = result.as_ref().is_some_and(|(_, is_repeated)| *is_repeated);
        let request = proposal.request;
        let before = self.expected.insert(request, (result.map(|(reply, _)| reply), index));
        report.require(before.is_none() || is_repeated, ACKNOWLEDGED_IS_COMMITTED, || {
            format!("attempt {request} is committed twice, the second time as entry {index}")
        });
    }

    /// Whether an operation is a read, and whether it has a session; neither if it is unknown.
    fn operation_info(&self, op: OpId) -> OperationInfo {
        op.0.checked_sub(1).and_then(|at| self.operations.get(at as usize)).copied().unwrap_or_default()
    }

    /// Checks that a node's reply to a write matches any earlier reply to it, whether or not it reaches the client.
    fn check_reply_consistent(&mut self, node: NodeId, request: RequestId, reply: &Reply, report: &mut ViolationLog) {
        let info = self.operation_info(request.op);
        let Reply::Done { values, swapped, .. } = reply else { return };
        if info.is_read {
            return;
        }
        let whole = (request.op, if info.has_session { 0 } else { request.attempt });
        let first = self.first_replies.get_or_insert_with(whole, || (values.clone(), *swapped));
        report.require((&first.0, first.1) == (values, *swapped), ACKNOWLEDGED_IS_COMMITTED, || {
            format!("{node} gives {request} another answer than before: {}", describe_reply(values, *swapped))
        });
    }

    /// Checks that a write acknowledged to a client is committed, and that the values and compare-and-set flag it
    /// `received` are what the log yields.
    fn check_acknowledged(
        &mut self,
        request: RequestId,
        received: (&[Value], bool),
        committed: &CommittedLog,
        report: &mut ViolationLog,
    ) {
        let Some((result, index)) = self.expected.get(&request) else {
            let is_read = self.operation_info(request.op).is_read;
            // Only the first entry that was committed at each index is known here.
            let fault = match report.is_broken(STATE_MACHINE_SAFETY) {
                true => "is not in the log that was committed first",
                false => "is not committed",
            };
            return report.require(is_read, ACKNOWLEDGED_IS_COMMITTED, || {
                format!("{request} was acknowledged to its client, but {fault}")
            });
        };
        self.acknowledged.insert(*index, ());
        let is_lost = committed.at(*index).is_some_and(|known| known.is_contradicted);
        report.require(!is_lost, ACKNOWLEDGED_IS_COMMITTED, || {
            format!("{request} was acknowledged, but its entry {index} was replaced by another")
        });
        let Some(result) = result else { return };
        let is_right =
            matches!(result, Reply::Done { values, swapped, .. } if (values.as_slice(), *swapped) == received);
        report.require(is_right, ACKNOWLEDGED_IS_COMMITTED, || {
            let said = match result {
                Reply::Done { values, swapped, .. } => describe_reply(values, *swapped),
                Reply::Refused(_) | Reply::GaveUp => "a refusal".to_owned(),
            };
            format!(
                "{request} is told {}; the log, at entry {index}, says {said}",
                describe_reply(received.0, received.1)
            )
        });
    }

    /// Compares the stores of nodes that have applied all committed entries with the reference.
    fn compare_stores(&mut self, input: &MonitorInput<'_>, committed: &CommittedLog, report: &mut ViolationLog) {
        self.unverified.resize_with(input.after.len(), DirtyKeys::default);
        let all = committed.len() as u64;
        for (node, was, is) in input.nodes().filter(|(_, _, is)| is.is_running()) {
            let unverified = &mut self.unverified[node.slot()];
            if !is.is_same_process(was) {
                unverified.all = true;
            } else if is.applied > was.applied {
                unverified.mark_applied(was.applied, is.applied, committed);
            }
            if is.applied.0 == all && (unverified.all || !unverified.keys.is_empty()) {
                let store = input.raft(node).map(|raft| raft.store());
                // Once state machine safety is violated, nodes have applied different entries, so their stores differ
                // anyway.
                if let (Some(store), Some(reference), false) =
                    (store, &self.reference, report.is_broken(STATE_MACHINE_SAFETY))
                {
                    unverified.check(node, store, reference, all, report);
                }
                *unverified = DirtyKeys::default();
            }
        }
    }
}

impl DirtyKeys {
    /// Marks the keys changed by the entries that a node applied between two checks.
    fn mark_applied(&mut self, was: Index, is: Index, committed: &CommittedLog) {
        for at in was.0 + 1..=is.0 {
            match committed.at(Index(at)).and_then(|known| known.entry.as_ref()).map(|entry| &entry.command) {
                Some(Command::Operation(proposal)) if !proposal.operation.update.is_read() => {
                    self.keys.insert(proposal.operation.key.clone());
                }
                Some(Command::Letters(letters)) => drop(self.keys.insert(letters.key.clone())),
                Some(_) => {}
                None => self.all = true,
            }
        }
    }

    /// Checks that a node's `store`, after `applied` entries, agrees with the `reference` state machine on the changed
    /// keys.
    fn check(
        &self,
        node: NodeId,
        store: &StateMachine,
        reference: &StateMachine,
        applied: u64,
        report: &mut ViolationLog,
    ) {
        let differs = |key: &&Key| store.get(key) != reference.get(key);
        let wrong = if self.all {
            let keys = reference.iter().chain(store.iter()).map(|(key, _)| key);
            if store.iter().eq(reference.iter()) { None } else { keys.into_iter().find(differs) }
        } else {
            self.keys.iter().find(differs)
        };
        if let Some(key) = wrong {
            report.require(false, ACKNOWLEDGED_IS_COMMITTED, || {
                let show = |value: Option<&Value>| value.map_or("nothing".to_owned(), Value::to_string);
                let (held, right) = (show(store.get(key)), show(reference.get(key)));
                format!(
                    "{node} holds {held} for {key} after {applied} entries; each request counted once, it is {right}"
                )
            });
        }
    }
}

/// Formats a reply's values for a violation message. `swapped` is false if a compare-and-set found a mismatch.
fn describe_reply(values: &[Value], swapped: bool) -> String {
    let values: Vec<String> = values.iter().map(Value::to_string).collect();
    let mismatch = if swapped { "" } else { ", a mismatch" };
    format!("[{}]{mismatch}", values.join(", "))
}
