//! Checks hinted handoff: a hint is delivered only to the replica it was written for, and is removed only when that
//! replica has acknowledged it, when it has expired, or with the disk that holds it.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::invariant::{Invariant, ViolationLog};
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{Kind, NodeSlot, Payload};

use super::input::MonitorInput;
use crate::leaderless::node::{Leaderless, LeaderlessMessage, LeaderlessNote};

/// A node's hints, each as its target replica and key.
type HintSet = BTreeSet<(NodeId, Key)>;

/// Checks hinted handoff by comparing each node's hints with those it had at the last check.
#[derive(Clone, Debug, Default)]
pub(super) struct HintMonitor {
    memory: BTreeMap<NodeId, ProcessHints>,
}

/// The hinted-handoff hints that one node's process holds, and all it has held since it started.
#[derive(Clone, Debug, Default)]
struct ProcessHints {
    incarnation: u32,
    current: HintSet,
    /// All hints it has ever held. A handoff that waits for a disk write may be sent after its hint was removed, if an
    /// earlier handoff was acknowledged.
    ever_held: HintSet,
}

impl HintMonitor {
    /// Checks that hints are durable, are sent only to their own replica, and are dropped only when acknowledged or
    /// expired.
    pub(super) fn check(&mut self, input: &MonitorInput<'_>, report: &mut ViolationLog) {
        for (node, slot) in input.touched() {
            let Some(replica) = slot.process() else {
                self.memory.remove(&node);
                continue;
            };
            let kept = self.memory.entry(node).or_default();
            if kept.incarnation != slot.incarnation() {
                *kept = ProcessHints { incarnation: slot.incarnation(), ..ProcessHints::default() };
            }
            let now: HintSet = replica.hints().map(|(home, key, _)| (home, key.clone())).collect();
            for (home, key) in kept.current.difference(&now) {
                report.require(may_remove_hint(input, node, *home, key), Invariant::NeverOlder, || {
                    format!("{node} has dropped a hint of {key} for {home}, which {home} has not acknowledged")
                });
            }
            kept.ever_held.extend(now.difference(&kept.current).cloned());
            kept.current = now;
            for (to, key) in sent_handoffs(input, node) {
                let hint = (to, key);
                report.require(kept.ever_held.contains(&hint), Invariant::NeverOlder, || {
                    format!("{node} has handed {to} a hint of {}, and kept none for {to}", hint.1)
                });
            }
            report.require(are_hints_durable(slot, &kept.current), Invariant::NeverOlder, || {
                format!("{node} keeps a hint in memory that is not on its disk, and none of its writes is under way")
            });
        }
    }
}

/// The hints that a node has just sent, each with its receiver.
fn sent_handoffs(input: &MonitorInput<'_>, node: NodeId) -> impl Iterator<Item = (NodeId, Key)> {
    input.records.iter().filter_map(move |record| match &record.kind {
        Kind::Sent { from, to, payload: Payload::Node(LeaderlessMessage::Handoff { key, .. }) }
            if *from == Endpoint::Node(node) =>
        {
            to.node().map(|to| (to, key.clone()))
        }
        _ => None,
    })
}

/// Whether `node` may remove its hint of `key` for the replica `home`: `home` has just acknowledged it, or it has
/// expired.
fn may_remove_hint(input: &MonitorInput<'_>, node: NodeId, home: NodeId, key: &Key) -> bool {
    let is_expired = input.world.protocol().hint_expiry.is_some()
        && input.notes().any(|(by, note)| {
            by == node
                && matches!(note, LeaderlessNote::HintExpired { home: of, key: about } if *of == home && about == key)
        });
    is_expired
        || input.records.iter().any(|record| is_acknowledgement(input, record.cause, &record.kind, (node, home), key))
}

/// Whether the trace record with this `cause` and `kind` delivers to `node` the replica `home`'s acknowledgement of a
/// handoff or text edits of `key`.
fn is_acknowledgement<B, N>(
    input: &MonitorInput<'_>,
    cause: Option<netsplit_sim::base::RecordId>,
    kind: &Kind<B, N>,
    (node, home): (NodeId, NodeId),
    key: &Key,
) -> bool {
    let is_between = matches!(kind, Kind::Delivered { from, to }
        if *from == Endpoint::Node(home) && *to == Endpoint::Node(node));
    let get = |record: Option<_>| input.world.trace().get(record?);
    // The record of a duplicate refers to the message that was copied, which may be a duplicate too.
    let mut causes = std::iter::successors(get(cause.filter(|_| is_between)), |record| get(record.cause));
    let sent = causes.find(|record| !matches!(record.kind, Kind::Duplicated { .. })).map(|record| record.kind);
    let Some(Kind::Sent { payload: Payload::Node(message), .. }) = sent else { return false };
    matches!(message, LeaderlessMessage::HandoffAck { key: about, .. } | LeaderlessMessage::LettersAck { key: about, .. }
        if about == *key)
}

/// Whether all hints in memory (`now`) are on the node's disk, as they must be unless disk writes are pending.
fn are_hints_durable(slot: &NodeSlot<Leaderless>, now: &HintSet) -> bool {
    let durable = &slot.disk().durable().hints;
    slot.disk().unsynced() > 0 || now.iter().all(|name| durable.contains_key(name))
}
