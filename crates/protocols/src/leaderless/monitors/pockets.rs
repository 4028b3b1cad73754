//! D5 for hints: a hint is handed to the replica that it was written for. It ends only when that replica has acknowledged it,
//! when it has expired, or with the disk that holds it.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::invariant::{Invariant, Report};
use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{Kind, NodeSlot, Payload};

use super::look::Look;
use crate::leaderless::node::{Leaderless, LeaderlessMessage, LeaderlessNote};

type Pocket = BTreeSet<(NodeId, Key)>;

/// The hints of each node at the last check.
#[derive(Clone, Debug, Default)]
pub(super) struct Pockets {
    memory: BTreeMap<NodeId, Kept>,
}

/// The hints of one process.
#[derive(Clone, Debug, Default)]
struct Kept {
    incarnation: u32,
    now: Pocket,
    /// All hints that it ever had. A handoff that waits for a disk write may be sent after the hint has ended, if an earlier
    /// handoff was acknowledged.
    ever: Pocket,
}

impl Pockets {
    pub(super) fn see(&mut self, look: &Look<'_>, report: &mut Report) {
        for (node, slot) in look.touched() {
            let Some(replica) = slot.process() else {
                self.memory.remove(&node);
                continue;
            };
            let kept = self.memory.entry(node).or_default();
            if kept.incarnation != slot.incarnation() {
                *kept = Kept { incarnation: slot.incarnation(), ..Kept::default() };
            }
            let now: Pocket = replica.hints().map(|(home, key, _)| (home, key.clone())).collect();
            for (home, key) in kept.now.difference(&now) {
                report.must(may_end(look, node, *home, key), Invariant::NeverOlder, || {
                    format!("{node} has dropped a hint of {key} for {home}, which {home} has not acknowledged")
                });
            }
            kept.ever.extend(now.difference(&kept.now).cloned());
            kept.now = now;
            for (to, key) in handed_over(look, node) {
                let hint = (to, key);
                report.must(kept.ever.contains(&hint), Invariant::NeverOlder, || {
                    format!("{node} has handed {to} a hint of {}, and kept none for {to}", hint.1)
                });
            }
            report.must(is_kept_for_sure(slot, &kept.now), Invariant::NeverOlder, || {
                format!("{node} keeps a hint in memory that is not on its disk, and none of its writes is under way")
            });
        }
    }
}

/// The hints that a node has just handed over, each with its receiver.
fn handed_over(look: &Look<'_>, node: NodeId) -> impl Iterator<Item = (NodeId, Key)> {
    look.records.iter().filter_map(move |record| match &record.kind {
        Kind::Sent { from, to, payload: Payload::Node(LeaderlessMessage::Handoff { key, .. }) }
            if *from == Endpoint::Node(node) =>
        {
            to.node().map(|to| (to, key.clone()))
        }
        _ => None,
    })
}

/// Whether a hint may end: its replica has just acknowledged it, or it has expired.
fn may_end(look: &Look<'_>, node: NodeId, home: NodeId, key: &Key) -> bool {
    let is_expired = look.world.protocol().hint_expiry.is_some()
        && look.notes().any(|(by, note)| {
            by == node
                && matches!(note, LeaderlessNote::HintExpired { home: of, key: about } if *of == home && about == key)
        });
    is_expired
        || look.records.iter().any(|record| is_acknowledgement(look, record.cause, &record.kind, (node, home), key))
}

fn is_acknowledgement<B, N>(
    look: &Look<'_>,
    cause: Option<netsplit_sim::base::RecordId>,
    kind: &Kind<B, N>,
    (node, home): (NodeId, NodeId),
    key: &Key,
) -> bool {
    let is_between = matches!(kind, Kind::Delivered { from, to }
        if *from == Endpoint::Node(home) && *to == Endpoint::Node(node));
    let sent = cause.filter(|_| is_between).and_then(|cause| look.world.trace().get(cause));
    let sent = match sent.map(|record| (record.kind, record.cause)) {
        // The record of a duplicate refers to the original.
        Some((Kind::Duplicated { .. }, Some(original))) => look.world.trace().get(original).map(|record| record.kind),
        Some((kind, _)) => Some(kind),
        None => None,
    };
    let Some(Kind::Sent { payload: Payload::Node(message), .. }) = sent else { return false };
    matches!(message, LeaderlessMessage::HandoffAck { key: about, .. } | LeaderlessMessage::LettersAck { key: about, .. }
        if about == *key)
}

/// Whether all hints in memory are on disk, as they must be unless disk writes are pending.
fn is_kept_for_sure(slot: &NodeSlot<Leaderless>, now: &Pocket) -> bool {
    let durable = &slot.disk().durable().hints;
    slot.disk().unsynced() > 0 || now.iter().all(|name| durable.contains_key(name))
}
