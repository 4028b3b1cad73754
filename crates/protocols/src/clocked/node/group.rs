//! One node's replica of a group: its Raft instance, whose effects are forwarded, and the versions built from its
//! committed log.

use std::collections::VecDeque;

use netsplit_sim::base::{NodeId, PersistToken, SharedMap, TimerId};
use netsplit_sim::protocol::{Effect, Effects, Input, Key, Protocol, RegisterChange, Reply, Update, Value};

use super::item::{GroupCommand, NO_REQUEST};
use super::lease::HeldLeaderLease;
use super::message::{ClockedBody, ClosedTimestamp, GroupId};
use super::note::ClockedNote;
use super::reads::WaitingRead;
use super::time::{MIN_TIMESTAMP, Timestamp};
use super::writes::PendingWrite;
use super::{Clocked, TIMERS_PER_GROUP};
use crate::raft::node::{Index, Raft, RaftNote, RaftRole};

/// A multi-version store: the value of each key after each write to it, by timestamp. `None` marks a deletion.
#[derive(Clone, Debug, Default)]
pub struct VersionStore(SharedMap<(Key, Timestamp), Option<Value>>);

/// Later than any timestamp that a clock produces.
pub(super) const MAX_TIMESTAMP: Timestamp = Timestamp { l: netsplit_sim::base::Wall(i64::MAX), c: u32::MAX };

impl VersionStore {
    /// The timestamp and value of a key's latest version at or before `timestamp`. Before any write, the key has its
    /// `initial` value.
    #[must_use]
    pub fn at<'a>(
        &'a self,
        key: &Key,
        timestamp: Timestamp,
        initial: Option<&'a Value>,
    ) -> (Timestamp, Option<&'a Value>) {
        let found = self.0.floor(&(key.clone(), timestamp)).filter(|((other, _), _)| other == key);
        found.map_or((MIN_TIMESTAMP, initial), |((_, timestamp), value)| (*timestamp, value.as_ref()))
    }

    /// Applies a write. Even one that changes nothing creates a version, because a read that begins after it must get a
    /// later timestamp.
    pub fn write(&mut self, (key, update): (&Key, &Update), timestamp: Timestamp, initial: Option<&Value>) -> Reply {
        let (_, current) = self.at(key, MAX_TIMESTAMP, initial);
        let (next, reply) = update.apply(current);
        let value = match next {
            RegisterChange::Same => current.cloned(),
            RegisterChange::Now(value) => Some(value),
            RegisterChange::Gone => None,
        };
        self.0.insert((key.clone(), timestamp), value);
        reply
    }
}

/// One node's replica of a Raft group.
#[derive(Clone, Debug)]
pub struct GroupReplica {
    pub(super) id: GroupId,
    pub(super) raft: Raft,
    /// Disk writes that are not durable yet, as pairs of the node's token and Raft's token.
    unsynced: VecDeque<(PersistToken, PersistToken)>,
    applied: Index,
    versions: VersionStore,
    /// The safe time: this replica has every write up to this timestamp.
    pub(super) safe_time: Timestamp,
    /// A closed timestamp from the leader whose log entries are not applied yet.
    pending_closed: Option<ClosedTimestamp>,
    /// The end of the last lease that it has applied, and the index of that entry.
    pub(super) lease: (Timestamp, Index),
    /// The leader-only lease state.
    pub(super) held_lease: Option<HeldLeaderLease>,
    /// Writes that have a timestamp but are not acknowledged yet, in timestamp order.
    pub(super) writes: Vec<PendingWrite>,
    pub(super) reads: Vec<WaitingRead>,
}

impl GroupReplica {
    pub(super) fn new(id: GroupId, raft: Raft) -> Self {
        Self {
            id,
            raft,
            unsynced: VecDeque::new(),
            applied: Index(0),
            versions: VersionStore::default(),
            safe_time: MIN_TIMESTAMP,
            pending_closed: None,
            lease: (MIN_TIMESTAMP, Index(0)),
            held_lease: None,
            writes: Vec::new(),
            reads: Vec::new(),
        }
    }

    #[must_use]
    pub fn id(&self) -> GroupId {
        self.id
    }

    #[must_use]
    pub fn raft(&self) -> &Raft {
        &self.raft
    }

    /// Whether this replica is the Raft leader. To serve requests, it also needs a lease.
    #[must_use]
    pub fn leads(&self) -> bool {
        matches!(self.raft.role(), RaftRole::Leader(_))
    }

    /// The timestamp up to which this replica has every write.
    #[must_use]
    pub fn safe_time(&self) -> Timestamp {
        self.safe_time
    }

    /// The writes that have a timestamp but are not acknowledged yet.
    #[must_use]
    pub fn writes(&self) -> &[PendingWrite] {
        &self.writes
    }

    /// The timestamp and value of a key's latest version at or before `timestamp`. Initial data comes from Raft's
    /// snapshot.
    #[must_use]
    pub fn version(&self, key: &Key, timestamp: Timestamp) -> (Timestamp, Option<&Value>) {
        self.versions.at(key, timestamp, self.raft.store().get(key))
    }

    pub(super) fn leader(&self) -> Option<NodeId> {
        self.raft.observe().leader
    }

    /// Advances the safe time to a closed timestamp once its entries are applied. A pending one is not replaced, or a
    /// replica under constant load would never reach any.
    pub(super) fn accept_closed_timestamp(&mut self, closed: ClosedTimestamp) {
        if closed.index <= self.applied {
            self.safe_time = self.safe_time.max(closed.stamp);
        } else {
            self.pending_closed.get_or_insert(closed);
        }
    }

    /// Raft's token for a disk write that has become durable, if the write is of this group.
    pub(super) fn take_synced_token(&mut self, token: PersistToken) -> Option<PersistToken> {
        self.unsynced.pop_front_if(|(own, _)| *own == token).map(|(_, of_raft)| of_raft)
    }
}

impl Clocked {
    /// Feeds an input to a group's Raft instance, applies what it has committed, and forwards its effects.
    pub(super) fn step_raft(&mut self, group_index: usize, input: Input<Raft>, out: &mut Effects<Self>) {
        let mut effects = Effects::default();
        self.groups[group_index].raft.handle(self.now, input, &mut effects);
        self.apply_committed(group_index, out);
        self.sync_lease_with_role(group_index, out);
        for effect in effects.drain() {
            self.forward_effect(group_index, effect, out);
        }
    }

    /// Turns an effect of one group's Raft instance (a message, timer, disk write or trace record) into an effect of
    /// this node. Raft's own replies to clients are dropped.
    fn forward_effect(&mut self, group_index: usize, effect: Effect<Raft>, out: &mut Effects<Self>) {
        let group = &mut self.groups[group_index];
        let (id, timer) = (group.id, |id: TimerId| TimerId(group_index as u8 * TIMERS_PER_GROUP + id.0));
        match effect {
            Effect::Send { to, body, after } => {
                let after = group.unsynced.iter().find(|(_, of_raft)| Some(*of_raft) == after).map(|(own, _)| *own);
                let closed = self.close_timestamp(group_index);
                self.send(after, to, ClockedBody::Raft { group: id, message: body, closed }, out);
            }
            Effect::SetTimer { id, span } => out.set_timer(timer(id), span),
            Effect::CancelTimer(id) => out.cancel_timer(timer(id)),
            Effect::Persist { token, change } => {
                self.last_token.0 += 1;
                group.unsynced.push_back((self.last_token, token));
                out.persist(self.last_token, (group_index, change));
            }
            Effect::Note(mut note) => {
                if let RaftNote::Appended { request, .. } = &mut note {
                    request.take_if(|request| *request == NO_REQUEST);
                }
                out.note(ClockedNote::Raft { group: id, note });
            }
            // Raft would reply before commit-wait is over.
            Effect::Reply { .. } => {}
            // Wait ids are log indexes and terms, which would collide between groups.
            _ if !id.is_only() => {}
            Effect::Await { wait, request, members, need } => {
                out.wait(wait, request.filter(|request| *request != NO_REQUEST), members, need);
            }
            Effect::Answered { member, through } => out.answered(member, through),
            Effect::AnsweredOne { member, wait } => out.answered_one(member, wait),
            Effect::Settle(wait) => out.end_wait(wait),
        }
    }

    /// Applies a group's newly committed writes and leases, and advances the timestamp up to which it has every write.
    fn apply_committed(&mut self, group_index: usize, out: &mut Effects<Self>) {
        while self.groups[group_index].applied < self.groups[group_index].raft.commit_index() {
            let group = &mut self.groups[group_index];
            group.applied = group.applied.next();
            match group.raft.log().get(group.applied).and_then(GroupCommand::from_entry) {
                Some(GroupCommand::Write { request, stamp: timestamp, operation }) => {
                    let initial = group.raft.store().get(&operation.key);
                    let reply = group.versions.write((&operation.key, &operation.update), timestamp, initial);
                    group.safe_time = group.safe_time.max(timestamp);
                    self.on_write_committed(group_index, (request, timestamp), reply, out);
                }
                Some(GroupCommand::Lease { until }) => {
                    group.lease = (until, group.applied);
                    if group.own_lease().is_some() {
                        out.note(ClockedNote::Leased { group: group.id, until });
                    }
                }
                None => {}
            }
        }
        let group = &mut self.groups[group_index];
        if let Some(closed) = group.pending_closed.take() {
            group.accept_closed_timestamp(closed);
        }
    }
}
