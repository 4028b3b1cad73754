//! Leases, as stretches of stamps (Spanner, 4.1.1). A leader reserves one by an entry of the log, and gives out stamps only inside it.
//! The next leader finds that entry and begins above it, once it has passed. So the stamps of a group rise whatever clocks do.

use netsplit_sim::base::{LocalTime, NodeId};
use netsplit_sim::protocol::{Effects, Input, Order};

use super::Clocked;
use super::breaks::Break;
use super::group::Group;
use super::item::Item;
use super::message::Closed;
use super::time::{DAWN, Stamp, above, shifted, signed, stamp_at};
use crate::raft::node::{Index, Term};

/// What a leader keeps from the moment at which it knows the whole committed log.
#[derive(Clone, Debug)]
pub(super) struct Tenure {
    term: Term,
    /// The end of the lease before its own.
    inherited: Stamp,
    /// The highest stamp that it has given out, read at, or promised to be complete. The next write gets a higher one.
    pub(super) floor: Stamp,
    /// Lease entries up to this index are not its own, or it has given them up.
    void_through: Index,
    /// The last lease entry that it has appended.
    asked: Index,
}

impl Group {
    /// As the leader: the end of the lease before its own, which it must wait for.
    #[must_use]
    pub fn inherited(&self) -> Option<Stamp> {
        self.tenure.as_ref().map(|tenure| tenure.inherited)
    }

    /// The end of the committed lease that it may use.
    pub(super) fn own_lease(&self) -> Option<Stamp> {
        let (until, index) = self.lease;
        self.tenure.as_ref().filter(|tenure| index > tenure.void_through).map(|_| until)
    }
}

impl Clocked {
    /// The end of its lease in a group, if that has certainly not come at a reading of its clocks.
    #[must_use]
    pub fn lease(&self, group: &Group, now: LocalTime) -> Option<Stamp> {
        let latest = self.interval(now)?.latest;
        group.own_lease().filter(|until| latest < until.l)
    }

    /// Uses a stamp as the leader, so that no later write gets it or a lower one. Returns false if its lease does not cover that.
    pub(super) fn reserve(&mut self, at: usize, stamp: Stamp) -> bool {
        let is_covered = self.lease(&self.groups[at], self.now).is_some_and(|until| stamp < until);
        let tenure = self.groups[at].tenure.as_mut().filter(|_| is_covered);
        tenure.map(|tenure| tenure.floor = tenure.floor.max(stamp)).is_some()
    }

    /// The lowest stamp that the next write can get.
    pub(super) fn next_stamp(&mut self, at: usize) -> Option<Stamp> {
        let floor = self.groups[at].tenure.as_ref()?.floor;
        Some(self.fresh_stamp()?.max(above(floor)))
    }

    /// Closes the past as the leader, so that copies may answer reads of it. No write is held up by that: its stamp is later anyway.
    pub(super) fn promise(&mut self, at: usize) -> Option<Closed> {
        let stamp = stamp_at(shifted(self.interval(self.now)?.earliest, -1));
        self.reserve(at, stamp).then(|| Closed { index: self.groups[at].raft.log().last_index(), stamp })
    }

    /// Begins or ends a tenure, as Raft's role says.
    pub(super) fn follow_role(&mut self, at: usize, out: &mut Effects<Self>) {
        let group = &mut self.groups[at];
        let (term, commit, leads) = (group.raft.term(), group.raft.commit_index(), group.leads());
        if group.tenure.take_if(|tenure| !leads || tenure.term != term).is_some() {
            // The next leader may still commit what is not copied yet, so these clients get no answer.
            group.writes.retain(|write| write.is_copied());
            return self.refuse_reads(at, out);
        }
        if leads && group.tenure.is_none() && group.raft.log().term_at(commit) == Some(term) {
            let inherited = if self.config.breaks(Break::IgnoreOldLease) { DAWN } else { group.lease.0 };
            group.tenure = Some(Tenure { term, inherited, floor: inherited, void_through: commit, asked: commit });
        }
    }

    /// Asks for a lease once the one before has passed, and again whenever half of it is used up.
    pub(super) fn renew(&mut self, at: usize, out: &mut Effects<Self>) {
        let group = &self.groups[at];
        let (Some(tenure), Some(now)) = (&group.tenure, self.interval(self.now)) else { return };
        let length = signed(self.config.lease_length);
        let is_due = group.own_lease().is_none_or(|until| shifted(now.latest, length / 2) >= until.l);
        if is_due && tenure.asked <= group.raft.commit_index() && now.earliest > tenure.inherited.l {
            let until = stamp_at(shifted(now.latest.max(tenure.floor.l), length));
            self.append_lease(at, until, out);
        }
    }

    /// Hands a group over. The lease is cut back to what was used of it, so that the successor need not wait for the rest.
    pub(super) fn hand_over(&mut self, at: usize, to: NodeId, out: &mut Effects<Self>) {
        let group = &mut self.groups[at];
        let after_last = group.raft.log().last_index().next();
        if let Some(tenure) = group.tenure.as_mut().filter(|_| to != self.id && self.members.contains(to)) {
            let (until, before) = (tenure.floor, tenure.void_through);
            tenure.void_through = after_last;
            if !self.append_lease(at, until, out)
                && let Some(tenure) = &mut self.groups[at].tenure
            {
                tenure.void_through = before;
            }
        }
        self.drive(at, Input::Order(Order::Transfer { to }), out);
    }

    fn append_lease(&mut self, at: usize, until: Stamp, out: &mut Effects<Self>) -> bool {
        let is_appended = self.append(at, &Item::Lease { until }, out);
        let group = &mut self.groups[at];
        if let Some(tenure) = group.tenure.as_mut().filter(|_| is_appended) {
            tenure.asked = group.raft.log().last_index();
        }
        is_appended
    }

    /// Returns false if Raft has refused, as it does while it hands over.
    pub(super) fn append(&mut self, at: usize, item: &Item, out: &mut Effects<Self>) -> bool {
        let before = self.groups[at].raft.log().last_index();
        self.drive(at, Input::Request(Box::new(item.request())), out);
        self.groups[at].raft.log().last_index() > before
    }
}
