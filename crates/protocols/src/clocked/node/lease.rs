//! Leader leases as disjoint ranges of timestamps (Spanner, section 4.1.1). A leader reserves a range with a log entry
//! and assigns timestamps only inside it. The next leader finds that entry, waits for the range to pass and starts
//! above it. A group's timestamps therefore increase whatever the clocks do.

use netsplit_sim::base::{LocalTime, NodeId};
use netsplit_sim::protocol::{AdminCommand, Effects, Input};

use super::Clocked;
use super::breaks::Break;
use super::group::GroupReplica;
use super::item::GroupCommand;
use super::message::ClosedTimestamp;
use super::time::{MIN_TIMESTAMP, Timestamp, add_micros, signed_micros, timestamp_after, timestamp_at};
use crate::raft::node::{Index, Term};

/// A leader's lease state, kept from the moment it has committed an entry of its own term.
#[derive(Clone, Debug)]
pub(super) struct HeldLeaderLease {
    term: Term,
    /// The end of the previous leader's lease.
    previous_lease_end: Timestamp,
    /// The highest timestamp it has assigned, read at or closed. The next write gets a higher one.
    pub(super) highest_used: Timestamp,
    /// Lease entries up to this index belong to earlier leaders or have been given up.
    void_through: Index,
    /// The index of the last lease entry it appended.
    requested_index: Index,
}

impl GroupReplica {
    /// On the leader: the end of the previous leader's lease, which it must wait out.
    #[must_use]
    pub fn previous_lease_end(&self) -> Option<Timestamp> {
        self.held_lease.as_ref().map(|held| held.previous_lease_end)
    }

    /// The timestamp at which this leader's own committed lease ends; `None` if it has no lease that it may use.
    pub(super) fn own_lease(&self) -> Option<Timestamp> {
        let (until, index) = self.lease;
        self.held_lease.as_ref().filter(|held| index > held.void_through).map(|_| until)
    }
}

impl Clocked {
    /// The end of this node's lease in a group, if it has definitely not expired at the clock reading `now`.
    #[must_use]
    pub fn lease(&self, group: &GroupReplica, now: LocalTime) -> Option<Timestamp> {
        let latest = self.interval(now)?.latest;
        group.own_lease().filter(|until| latest < until.l)
    }

    /// On the leader: reserves a timestamp, so that every later write gets a higher one. Returns false if the lease
    /// does not cover it.
    pub(super) fn reserve_timestamp(&mut self, group_index: usize, timestamp: Timestamp) -> bool {
        let is_covered = self.lease(&self.groups[group_index], self.now).is_some_and(|until| timestamp < until);
        let held = self.groups[group_index].held_lease.as_mut().filter(|_| is_covered);
        held.map(|held| held.highest_used = held.highest_used.max(timestamp)).is_some()
    }

    /// The lowest timestamp that the next write can get.
    pub(super) fn next_timestamp(&mut self, group_index: usize) -> Option<Timestamp> {
        let floor = self.groups[group_index].held_lease.as_ref()?.highest_used;
        Some(self.current_timestamp()?.max(timestamp_after(floor)))
    }

    /// On the leader: closes a timestamp just in the past, so that followers may serve reads up to it. This delays no
    /// write, since new writes get later timestamps anyway.
    pub(super) fn close_timestamp(&mut self, group_index: usize) -> Option<ClosedTimestamp> {
        let timestamp = timestamp_at(add_micros(self.interval(self.now)?.earliest, -1));
        self.reserve_timestamp(group_index, timestamp)
            .then(|| ClosedTimestamp { index: self.groups[group_index].raft.log().last_index(), stamp: timestamp })
    }

    /// Creates or drops the leader's lease state to match the Raft role.
    pub(super) fn sync_lease_with_role(&mut self, group_index: usize, out: &mut Effects<Self>) {
        let group = &mut self.groups[group_index];
        let (term, commit, leads) = (group.raft.term(), group.raft.commit_index(), group.leads());
        if group.held_lease.take_if(|held| !leads || held.term != term).is_some() {
            // The next leader may still commit the writes that are not replicated yet, so their clients get no reply.
            group.writes.retain(|write| write.is_replicated());
            return self.reject_waiting_reads(group_index, out);
        }
        if leads && group.held_lease.is_none() && group.raft.log().term_at(commit) == Some(term) {
            let inherited = if self.config.breaks(Break::IgnoreOldLease) { MIN_TIMESTAMP } else { group.lease.0 };
            group.held_lease = Some(HeldLeaderLease {
                term,
                previous_lease_end: inherited,
                highest_used: inherited,
                void_through: commit,
                requested_index: commit,
            });
        }
    }

    /// Requests a lease once the previous leader's has expired, and renews it whenever half of it is used up.
    pub(super) fn renew_lease(&mut self, group_index: usize, out: &mut Effects<Self>) {
        let group = &self.groups[group_index];
        let (Some(held), Some(now)) = (&group.held_lease, self.interval(self.now)) else { return };
        let length = signed_micros(self.config.lease_length);
        let is_due = group.own_lease().is_none_or(|until| add_micros(now.latest, length / 2) >= until.l);
        if is_due && held.requested_index <= group.raft.commit_index() && now.earliest > held.previous_lease_end.l {
            let until = timestamp_at(add_micros(now.latest.max(held.highest_used.l), length));
            self.append_lease(group_index, until, out);
        }
    }

    /// Transfers leadership of a group. The lease is shortened to the highest timestamp used, so that the successor
    /// need not wait for the rest.
    pub(super) fn transfer_leadership(&mut self, group_index: usize, to: NodeId, out: &mut Effects<Self>) {
        let group = &mut self.groups[group_index];
        let after_last = group.raft.log().last_index().next();
        if let Some(held) = group.held_lease.as_mut().filter(|_| to != self.id && self.members.contains(to)) {
            let (until, before) = (held.highest_used, held.void_through);
            held.void_through = after_last;
            if !self.append_lease(group_index, until, out)
                && let Some(held) = &mut self.groups[group_index].held_lease
            {
                held.void_through = before;
            }
        }
        self.step_raft(group_index, Input::Order(AdminCommand::Transfer { to }), out);
    }

    /// Proposes a log entry that makes this leader's lease end at `until`. Returns whether Raft appended it.
    fn append_lease(&mut self, group_index: usize, until: Timestamp, out: &mut Effects<Self>) -> bool {
        let is_appended = self.propose(group_index, &GroupCommand::Lease { until }, out);
        let group = &mut self.groups[group_index];
        if let Some(held) = group.held_lease.as_mut().filter(|_| is_appended) {
            held.requested_index = group.raft.log().last_index();
        }
        is_appended
    }

    /// Proposes a command to Raft. Returns false if Raft rejects it, as it does during a leadership transfer.
    pub(super) fn propose(&mut self, group_index: usize, command: &GroupCommand, out: &mut Effects<Self>) -> bool {
        let before = self.groups[group_index].raft.log().last_index();
        self.step_raft(group_index, Input::Request(Box::new(command.to_request())), out);
        self.groups[group_index].raft.log().last_index() > before
    }
}
