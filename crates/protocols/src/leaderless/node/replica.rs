//! The replica's side of a request: it stores versions and returns them, and replies only once they are durable.

use netsplit_sim::base::{NodeId, PersistToken, RequestId};
use netsplit_sim::protocol::{Effects, Key};

use super::breaks::Break;
use super::placement::peer_replicas;
use super::version::Versions;
use super::{ArrivalPath, Leaderless, LeaderlessMessage};

/// Versions of a key received from a node, with how they arrived and what to do after merging them.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Arrival {
    pub(super) from: NodeId,
    pub(super) key: Key,
    pub(super) versions: Versions,
    pub(super) path: ArrivalPath,
    pub(super) after_merge: AfterMerge,
}

/// What to do once received versions are merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AfterMerge {
    /// No follow-up.
    Nothing,
    /// Acknowledge a write or write-back, and keep a hint if this node is a fallback for another.
    AcknowledgePut { request: RequestId, hint_for: Option<NodeId> },
    /// Acknowledge a handoff, so that the sender can drop its hint.
    AcknowledgeHint { generation: u64 },
    /// Count this node towards the quorum of a write-back that it coordinates.
    AcknowledgeLocally(RequestId),
}

impl Arrival {
    /// Whether a later arrival replaces this one: it is the same, or a newer offer of the same key by the same node.
    pub(super) fn is_replaced_by(&self, later: &Self) -> bool {
        let is_offer = |then: AfterMerge| matches!(then, AfterMerge::Nothing | AfterMerge::AcknowledgeHint { .. });
        let is_same_offer = is_offer(self.after_merge) && is_offer(later.after_merge) && self.path == later.path;
        self.from == later.from && self.key == later.key && (is_same_offer || self.after_merge == later.after_merge)
    }
}

/// A coordinator's own response to a request, which counts towards the quorum once it is durable.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum LocalResponse {
    /// An acknowledgement of a write or write-back.
    Ack(RequestId),
    /// A read response, with the versions held when the read began: later ones may not be durable yet.
    Read(RequestId, Option<Versions>),
}

impl Leaderless {
    /// Merges received versions, or with causal order first holds them back.
    pub(super) fn receive(&mut self, arrival: Arrival, out: &mut Effects<Self>) {
        if self.config.causal { self.hold_back(arrival) } else { self.apply_arrival(arrival, out) }
    }

    /// Merges received versions, then carries out their follow-up action.
    pub(super) fn apply_arrival(&mut self, arrival: Arrival, out: &mut Effects<Self>) {
        let Arrival { from, key, versions, path: way, after_merge: then } = arrival;
        self.merge_versions(from, &key, &versions, way, out);
        match then {
            AfterMerge::Nothing => {}
            AfterMerge::AcknowledgePut { request, hint_for } => {
                if let Some(home) = hint_for {
                    self.store_hint(home, &key, true, out);
                }
                out.send_after(self.reply_barrier(), from, LeaderlessMessage::PutAck { request });
            }
            AfterMerge::AcknowledgeHint { generation } => {
                out.send_after(self.reply_barrier(), from, LeaderlessMessage::HandoffAck { key, generation });
            }
            AfterMerge::AcknowledgeLocally(request) => self.count_when_durable(LocalResponse::Ack(request), out),
        }
    }

    /// Answers a coordinator's read with this replica's versions of the key once they are durable, or declines while
    /// recovering from an erased disk.
    pub(super) fn on_get(&mut self, from: NodeId, request: RequestId, key: &Key, out: &mut Effects<Self>) {
        if !self.can_serve_reads(key) {
            return out.send(from, LeaderlessMessage::NotYet { request });
        }
        let versions = self.store.get(key).cloned();
        out.send_after(self.reply_barrier(), from, LeaderlessMessage::GetReply { request, versions });
    }

    /// Merges versions of a key from the node `from` into those held; `way` is how they arrived. Returns whether
    /// anything has changed.
    pub(super) fn merge_versions(
        &mut self,
        from: NodeId,
        key: &Key,
        versions: &Versions,
        way: ArrivalPath,
        out: &mut Effects<Self>,
    ) -> bool {
        let before = self.store.get(key);
        if before.is_none() && self.may_be_purged(versions) {
            // A replica that still has a tombstone past its grace period must not bring it back here.
            return false;
        }
        let mut after = before.cloned().unwrap_or_else(|| self.empty_versions(key));
        let notes = after.merge(versions);
        let is_overwritten = (self.config.breaks(Break::RepairOverwrites) && way != ArrivalPath::Write)
            || self.config.breaks(Break::LastArrivalWins);
        if is_overwritten {
            after = versions.clone();
        }
        let has_changed = before != Some(&after);
        self.note_merge(key, (from, way), (notes, &after), out);
        if has_changed {
            self.store_versions(key, Some(after), None, out);
        }
        has_changed
    }

    /// Stores the new versions of a key (`None` removes it) in memory, in the Merkle trees and on disk. `minted` is the
    /// dot counter or owner's timestamp that this node has just assigned, if any.
    pub(super) fn store_versions(
        &mut self,
        key: &Key,
        versions: Option<Versions>,
        minted: Option<u64>,
        out: &mut Effects<Self>,
    ) {
        let has_tombstones = !self.config.breaks(Break::TreeWithoutTombstones);
        let sharers = |key: &Key| peer_replicas(&self.ring, &self.preference_lists, self.id, key);
        self.store.set(key, versions.clone(), minted, sharers, has_tombstones);
        self.persist(super::LeaderlessChange::Cell { key: key.clone(), versions, minted }, out);
    }

    /// The pending disk write that a reply must wait for, if any.
    pub(super) fn reply_barrier(&self) -> Option<PersistToken> {
        self.disk_writes.latest_pending().filter(|_| !self.config.breaks(Break::AcknowledgeBeforePersisting))
    }

    /// Counts the coordinator's own response once pending disk writes are durable.
    pub(super) fn count_when_durable(&mut self, response: LocalResponse, out: &mut Effects<Self>) {
        match self.reply_barrier() {
            Some(token) => self.disk_writes.defer(token, response),
            None => self.count_local_response(response, out),
        }
    }

    /// Counts the coordinator's own acknowledgement or read result towards the request's quorum, like any other
    /// replica's.
    pub(super) fn count_local_response(&mut self, response: LocalResponse, out: &mut Effects<Self>) {
        match response {
            LocalResponse::Ack(request) => self.on_put_ack(self.id, request, out),
            LocalResponse::Read(request, versions) => self.on_get_reply(self.id, request, versions, out),
        }
    }
}
