//! Keys with an owner (B. Cooper and others, "PNUTS: Yahoo!'s Hosted Data Serving Platform", VLDB 2008): the first replica of a key's
//! preference list takes all its writes, so that they have one order and none conflict. Every copy goes through them in that order,
//! perhaps leaving some out. Who cannot reach the owner cannot write the key.
//!
//! The order is that of the timestamps. The owner gives each write a later one than all before, whatever its clock says, and sends
//! no write before it has it on disk: it could forget it in a crash, and give its timestamp to another.

use netsplit_sim::base::{NodeId, Wall};
use netsplit_sim::data::Stamp;
use netsplit_sim::protocol::{Effects, Key, Refusal, Reply, Request};

use super::breaks::Break;
use super::{Leaderless, LeaderlessNote};

impl Leaderless {
    /// The node that alone takes the writes of a key, if it has an owner.
    #[must_use]
    pub fn owner(&self, key: &Key) -> Option<NodeId> {
        if self.config.has_owner(key) { self.home(key).first().copied() } else { None }
    }

    /// The node that must take a request: the owner of the key, if it is a write.
    pub(super) fn must_take(&self, request: &Request) -> Option<NodeId> {
        let may_be_any = request.operation.update.is_read() || self.config.breaks(Break::WriteAtAnyReplica);
        if may_be_any { None } else { self.owner(&request.operation.key) }
    }

    /// Returns the request if this node may take it. Otherwise hands it to the owner of its key.
    pub(super) fn unless_owned(
        &mut self,
        request: Box<Request>,
        asker: Option<NodeId>,
        out: &mut Effects<Self>,
    ) -> Option<Box<Request>> {
        match self.must_take(&request) {
            Some(owner) if owner != self.id => {
                if self.is_alive(owner) {
                    self.forward(owner, request, out);
                } else {
                    self.refuse_without_owner(owner, &request, asker, out);
                }
                None
            }
            _ => Some(request),
        }
    }

    /// Refuses a write that only the owner could take. Nothing has been done yet, so the outcome is certain.
    pub(super) fn refuse_without_owner(
        &self,
        owner: NodeId,
        request: &Request,
        asker: Option<NodeId>,
        out: &mut Effects<Self>,
    ) {
        out.note(LeaderlessNote::OwnerAway { request: request.id, key: request.operation.key.clone(), owner });
        self.tell(request.id, asker, Reply::Refused(Refusal::Unavailable), out);
    }

    /// The latest timestamp that the owner has given to a write of a key, which it knows even after a deletion was purged.
    pub(super) fn last_given(&self, key: &Key) -> Option<Wall> {
        let last = i64::try_from(self.store.minted(key)).ok().filter(|last| *last > 0);
        last.filter(|_| self.config.has_owner(key)).map(Wall)
    }

    /// What the owner remembers of a timestamp. Before the epoch of its clock there is nothing to remember: the copy tells.
    pub(super) fn remembered(&self, key: &Key, stamp: Stamp) -> Option<u64> {
        u64::try_from(stamp.wall.0).ok().filter(|_| self.config.has_owner(key))
    }
}
