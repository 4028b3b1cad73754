//! The replica's side of a request: it stores versions and returns them, and replies only once they are durable.

use netsplit_sim::base::{NodeId, PersistToken, RequestId};
use netsplit_sim::protocol::{Effects, Key};

use super::breaks::Break;
use super::placement::sharers_in;
use super::version::Versions;
use super::{Leaderless, LeaderlessMessage, Way};

/// Received versions.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Arrival {
    pub(super) from: NodeId,
    pub(super) key: Key,
    pub(super) versions: Versions,
    pub(super) way: Way,
    pub(super) then: Then,
}

/// What follows once they are merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Then {
    /// No follow-up.
    Nothing,
    /// Acknowledge a write or write-back, and keep a hint if this node stands in for another.
    AcknowledgePut { request: RequestId, hint_for: Option<NodeId> },
    /// Acknowledge a hint, so that its keeper can drop it.
    AcknowledgeHint { generation: u64 },
    /// Count this node's own copy for a write-back that it coordinates.
    CountOwn(RequestId),
}

impl Arrival {
    /// Whether a later arrival replaces this one: it is the same, or a newer offer of the same key by the same node.
    pub(super) fn is_replaced_by(&self, later: &Self) -> bool {
        let is_offer = |then: Then| matches!(then, Then::Nothing | Then::AcknowledgeHint { .. });
        let is_same_offer = is_offer(self.then) && is_offer(later.then) && self.way == later.way;
        self.from == later.from && self.key == later.key && (is_same_offer || self.then == later.then)
    }
}

/// How this node's own copy counts for a request that it coordinates, once it is durable.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Own {
    /// As an acknowledgement.
    Acknowledges(RequestId),
    /// As a reply, with the versions that were held when the read began: later ones may not be durable yet.
    Reads(RequestId, Option<Versions>),
}

impl Leaderless {
    /// Merges received versions, or with causal order first holds them back.
    pub(super) fn receive(&mut self, arrival: Arrival, out: &mut Effects<Self>) {
        if self.config.causal { self.hold_back(arrival) } else { self.take_up(arrival, out) }
    }

    /// Merges received versions, and does what follows.
    pub(super) fn take_up(&mut self, arrival: Arrival, out: &mut Effects<Self>) {
        let Arrival { from, key, versions, way, then } = arrival;
        self.take(from, &key, &versions, way, out);
        match then {
            Then::Nothing => {}
            Then::AcknowledgePut { request, hint_for } => {
                if let Some(home) = hint_for {
                    self.keep_hint(home, &key, true, out);
                }
                out.send_after(self.must_be_durable(), from, LeaderlessMessage::PutAck { request });
            }
            Then::AcknowledgeHint { generation } => {
                out.send_after(self.must_be_durable(), from, LeaderlessMessage::HandoffAck { key, generation });
            }
            Then::CountOwn(request) => self.when_durable(Own::Acknowledges(request), out),
        }
    }

    pub(super) fn on_get(&mut self, from: NodeId, request: RequestId, key: &Key, out: &mut Effects<Self>) {
        if !self.copy_counts(key) {
            return out.send(from, LeaderlessMessage::NotYet { request });
        }
        let versions = self.store.get(key).cloned();
        out.send_after(self.must_be_durable(), from, LeaderlessMessage::GetReply { request, versions });
    }

    /// Merges versions into those held. Returns whether anything has changed.
    pub(super) fn take(
        &mut self,
        from: NodeId,
        key: &Key,
        versions: &Versions,
        way: Way,
        out: &mut Effects<Self>,
    ) -> bool {
        let before = self.store.get(key);
        if before.is_none() && self.may_be_purged(versions) {
            // A replica that still has a tombstone past its grace period must not bring it back here.
            return false;
        }
        let mut after = before.cloned().unwrap_or_else(|| self.nothing(key));
        let notes = after.merge(versions);
        let is_overwritten = (self.config.breaks(Break::RepairOverwrites) && way != Way::Write)
            || self.config.breaks(Break::LastArrivalWins);
        if is_overwritten {
            after = versions.clone();
        }
        let has_changed = before != Some(&after);
        self.account(key, (from, way), (notes, &after), out);
        if has_changed {
            self.keep(key, Some(after), None, out);
        }
        has_changed
    }

    /// Stores the new versions of a key: in memory, in the Merkle trees and on disk.
    pub(super) fn keep(&mut self, key: &Key, versions: Option<Versions>, minted: Option<u64>, out: &mut Effects<Self>) {
        let has_tombstones = !self.config.breaks(Break::TreeWithoutTombstones);
        let sharers = |key: &Key| sharers_in(&self.ring, &self.homes, self.id, key);
        self.store.set(key, versions.clone(), minted, sharers, has_tombstones);
        self.persist(super::LeaderlessChange::Cell { key: key.clone(), versions, minted }, out);
    }

    /// The pending disk write that a reply must wait for, if any.
    pub(super) fn must_be_durable(&self) -> Option<PersistToken> {
        self.writes.latest_pending().filter(|_| !self.config.breaks(Break::AcknowledgeBeforePersisting))
    }

    /// Counts this node's own copy for a request once it is durable.
    pub(super) fn when_durable(&mut self, own: Own, out: &mut Effects<Self>) {
        match self.must_be_durable() {
            Some(token) => self.writes.owe(token, own),
            None => self.count_own(own, out),
        }
    }

    pub(super) fn count_own(&mut self, own: Own, out: &mut Effects<Self>) {
        match own {
            Own::Acknowledges(request) => self.on_put_ack(self.id, request, out),
            Own::Reads(request, versions) => self.on_get_reply(self.id, request, versions, out),
        }
    }
}
