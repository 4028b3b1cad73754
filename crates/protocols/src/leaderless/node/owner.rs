//! Keys with an owner (B. Cooper et al., "PNUTS: Yahoo!'s Hosted Data Serving Platform", VLDB 2008): the first replica
//! in a key's preference list accepts all its writes, so they are totally ordered and never conflict. Every replica
//! applies them in that order, possibly skipping some. A client that cannot reach the owner cannot write the key.
//!
//! Timestamps define the order. The owner gives each write a later timestamp than all before, whatever its clock says,
//! and replicates a write only once it is on its own disk. Otherwise it could lose the write in a crash and reuse its
//! timestamp.

use netsplit_sim::base::{NodeId, Wall};
use netsplit_sim::data::LwwTimestamp;
use netsplit_sim::protocol::{Effects, Key, Refusal, Reply, Request};

use super::breaks::Break;
use super::{Leaderless, LeaderlessNote};

impl Leaderless {
    /// The only node that accepts writes to a key, if the key has an owner.
    #[must_use]
    pub fn owner(&self, key: &Key) -> Option<NodeId> {
        if self.config.has_owner(key) { self.preference_list(key).first().copied() } else { None }
    }

    /// The node that must coordinate a request: the key's owner, if the request is a write.
    pub(super) fn required_coordinator(&self, request: &Request) -> Option<NodeId> {
        let may_be_any = request.operation.update.is_read() || self.config.breaks(Break::WriteAtAnyReplica);
        if may_be_any { None } else { self.owner(&request.operation.key) }
    }

    /// Returns the request if this node may coordinate it. Otherwise forwards it to the key's owner, or rejects it if
    /// the owner seems dead.
    pub(super) fn divert_to_owner(
        &mut self,
        request: Box<Request>,
        forwarder: Option<NodeId>,
        out: &mut Effects<Self>,
    ) -> Option<Box<Request>> {
        match self.required_coordinator(&request) {
            Some(owner) if owner != self.id => {
                if self.is_alive(owner) {
                    self.forward(owner, request, out);
                } else {
                    self.reject_owner_unavailable(owner, &request, forwarder, out);
                }
                None
            }
            _ => Some(request),
        }
    }

    /// Rejects a write whose owner is unavailable. Nothing has been done yet, so it has definitely failed.
    pub(super) fn reject_owner_unavailable(
        &self,
        owner: NodeId,
        request: &Request,
        forwarder: Option<NodeId>,
        out: &mut Effects<Self>,
    ) {
        out.note(LeaderlessNote::OwnerAway { request: request.id, key: request.operation.key.clone(), owner });
        self.send_reply(request.id, forwarder, Reply::Refused(Refusal::Unavailable), out);
    }

    /// The latest timestamp that the owner has assigned to a write of a key. It survives the purge of a tombstone.
    pub(super) fn last_owner_timestamp(&self, key: &Key) -> Option<Wall> {
        let last = i64::try_from(self.store.dot_counter(key)).ok().filter(|last| *last > 0);
        last.filter(|_| self.config.has_owner(key)).map(Wall)
    }

    /// The number that a key's owner persists for a timestamp it has assigned. `None` for a negative timestamp, where
    /// only the stored version records it.
    pub(super) fn owner_timestamp_to_persist(&self, key: &Key, timestamp: LwwTimestamp) -> Option<u64> {
        u64::try_from(timestamp.wall.0).ok().filter(|_| self.config.has_owner(key))
    }
}
