//! R12 (read safety): a read that claims to be linearizable observes everything that was acknowledged or committed before it was
//! invoked. A follower that answers by itself only while it has a leader shows everything that this one had committed when it was
//! last heard.

use std::collections::BTreeMap;

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{Endpoint, Monotonic, NodeId, OpId, RequestId};
use netsplit_sim::sim::{AttemptEnd, Kind, Payload};

use super::committed::Committed;
use super::look::Look;
use super::mail::Letter;
use crate::raft::node::{FollowerReads, Index, RaftMessage, RaftNote, ReadBy};

const R12: Invariant = Invariant::ReadSafety;

/// For each operation, the index that it must observe at least.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    /// By the number of the operation, from 1.
    floors: Vec<Index>,
    /// The log index of each pending attempt.
    appended: BTreeMap<RequestId, Index>,
    /// The highest index that was acknowledged to any client.
    acknowledged: Index,
    /// When each process last heard from a leader that it had applied all that was committed, by its own clock.
    in_step: BTreeMap<(NodeId, u32), Monotonic>,
}

impl Reads {
    /// Records what new operations must observe. Call this before `Committed::see`: commits of the same event do not count.
    pub(super) fn note_invocations(&mut self, look: &Look<'_>, committed: &Committed) {
        for record in look.records {
            match &record.kind {
                Kind::Invoked { op, .. } => {
                    let floor = self.acknowledged.max(Index(committed.len() as u64));
                    self.floors.resize(op.0 as usize, floor);
                }
                Kind::Note { note: RaftNote::Appended { index, request: Some(request), .. }, .. } => {
                    self.appended.insert(*request, *index);
                }
                Kind::AttemptEnded { request, end } => {
                    let index = self.appended.remove(request).filter(|_| *end == AttemptEnd::Answered);
                    self.acknowledged = self.acknowledged.max(index.unwrap_or_default());
                }
                _ => {}
            }
        }
    }

    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        if look.config.follower_reads == FollowerReads::WithLeader {
            self.check_followers(look, report);
        }
        for record in look.records {
            match &record.kind {
                Kind::Note { node, note: RaftNote::ReadServed { request, index, by } } if *by != ReadBy::Follower => {
                    self.check_read(*node, *request, *index, look, report);
                }
                Kind::Sent {
                    from: Endpoint::Node(from),
                    payload: Payload::Node(RaftMessage::ReadIndexReply { index: Some(_), request, .. }),
                    ..
                } => check_leader(*from, *request, look, report),
                _ => {}
            }
        }
    }

    fn check_followers(&mut self, look: &Look<'_>, report: &mut Report) {
        for handled in look.handled {
            let Letter::Lead { term, commit: Some(commit) } = handled.letter else { continue };
            let is = &look.is[handled.to.slot()];
            if term == is.term && commit <= is.applied {
                self.in_step.insert((handled.to, is.incarnation), look.reading(handled.to));
            }
        }
        for (node, note, _) in look.notes() {
            let RaftNote::ReadServed { request, by: ReadBy::Follower, .. } = note else { continue };
            let (now, patience) = (look.reading(node), look.config.election_timeout.min);
            let heard_at = self.in_step.get(&(node, look.is[node.slot()].incarnation));
            report.must(heard_at.is_some_and(|at| now.since(*at) < patience), R12, || {
                format!("{node} answers read {request} by itself, and has not kept up with a leader for {patience}")
            });
        }
    }

    fn floor(&self, op: OpId) -> Index {
        op.0.checked_sub(1).and_then(|at| self.floors.get(at as usize)).copied().unwrap_or_default()
    }

    fn check_read(&self, node: NodeId, request: RequestId, index: Index, look: &Look<'_>, report: &mut Report) {
        let floor = self.floor(request.op);
        report.must(index >= floor, R12, || {
            format!(
                "{node} answers read {request} from entry {index}, and entry {floor} was done before it was invoked"
            )
        });
        check_leader(node, request, look, report);
    }
}

/// A leader's commit index can be relied on only once an entry of its own term is committed.
fn check_leader(node: NodeId, request: RequestId, look: &Look<'_>, report: &mut Report) {
    let (Some(seen), Some(raft)) = (look.is.get(node.slot()), look.raft(node)) else { return };
    let knows = !seen.leads() || raft.log().term_at(seen.commit) == Some(seen.term);
    report.must(knows, R12, || {
        format!("{node} serves read {request} in term {}, before it has committed an entry of that term", seen.term)
    });
}
