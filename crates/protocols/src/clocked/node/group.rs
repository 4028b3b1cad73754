//! One group at one server: its Raft, whose effects are passed on, and the versions that its committed log comes to.

use std::collections::VecDeque;

use netsplit_sim::base::{NodeId, PersistToken, SharedMap, TimerId};
use netsplit_sim::protocol::{Effect, Effects, Input, Key, Next, Protocol, Reply, Update, Value};

use super::item::{Item, NOBODY};
use super::lease::Tenure;
use super::message::{Body, Closed, GroupId};
use super::note::ClockedNote;
use super::reads::WaitingRead;
use super::time::{DAWN, Stamp};
use super::writes::Write;
use super::{Clocked, TIMERS_OF_GROUP};
use crate::raft::node::{Index, Raft, RaftNote, RaftRole};

/// The value of each key after each write to it; `None` after a deletion.
#[derive(Clone, Debug, Default)]
pub struct Versions(SharedMap<(Key, Stamp), Option<Value>>);

/// After every stamp that a clock gives.
pub(super) const DUSK: Stamp = Stamp { l: netsplit_sim::base::Wall(i64::MAX), c: u32::MAX };

impl Versions {
    /// The last write to a key up to a stamp, and the value after it. Before the first one, the key has the value `first`.
    #[must_use]
    pub fn at<'a>(&'a self, key: &Key, stamp: Stamp, first: Option<&'a Value>) -> (Stamp, Option<&'a Value>) {
        let found = self.0.floor(&(key.clone(), stamp)).filter(|((other, _), _)| other == key);
        found.map_or((DAWN, first), |((_, stamp), value)| (*stamp, value.as_ref()))
    }

    /// Applies a write. One that changes nothing leaves a version too: a read that begins after it must get a later stamp.
    pub fn write(&mut self, (key, update): (&Key, &Update), stamp: Stamp, first: Option<&Value>) -> Reply {
        let (_, current) = self.at(key, DUSK, first);
        let (next, reply) = update.applied(current);
        let value = match next {
            Next::Same => current.cloned(),
            Next::Now(value) => Some(value),
            Next::Gone => None,
        };
        self.0.insert((key.clone(), stamp), value);
        reply
    }
}

/// A server's part in one group.
#[derive(Clone, Debug)]
pub struct Group {
    pub(super) id: GroupId,
    pub(super) raft: Raft,
    /// Disk writes that are not durable yet: the server's token for each, and Raft's.
    unsynced: VecDeque<(PersistToken, PersistToken)>,
    applied: Index,
    versions: Versions,
    /// Its safe time: it has every write with a stamp up to here.
    pub(super) safe: Stamp,
    /// A promise whose entries it has not applied yet.
    closing: Option<Closed>,
    /// The end of the last lease that it has applied, and the index of that entry.
    pub(super) lease: (Stamp, Index),
    /// What it keeps as the leader.
    pub(super) tenure: Option<Tenure>,
    /// Writes that it has stamped and not confirmed, in the order of their stamps.
    pub(super) writes: Vec<Write>,
    pub(super) reads: Vec<WaitingRead>,
}

impl Group {
    pub(super) fn new(id: GroupId, raft: Raft) -> Self {
        Self {
            id,
            raft,
            unsynced: VecDeque::new(),
            applied: Index(0),
            versions: Versions::default(),
            safe: DAWN,
            closing: None,
            lease: (DAWN, Index(0)),
            tenure: None,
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

    /// Whether Raft has made it the leader. To serve, it also needs a lease.
    #[must_use]
    pub fn leads(&self) -> bool {
        matches!(self.raft.role(), RaftRole::Leader(_))
    }

    /// The stamp up to which it has every write.
    #[must_use]
    pub fn safe_time(&self) -> Stamp {
        self.safe
    }

    /// The writes that it has stamped and not confirmed.
    #[must_use]
    pub fn writes(&self) -> &[Write] {
        &self.writes
    }

    /// The last write to a key up to a stamp, and the value after it. The first data are in Raft's snapshot.
    #[must_use]
    pub fn version(&self, key: &Key, stamp: Stamp) -> (Stamp, Option<&Value>) {
        self.versions.at(key, stamp, self.raft.store().get(key))
    }

    pub(super) fn leader(&self) -> Option<NodeId> {
        self.raft.observe().leader
    }

    /// Takes a leader's promise. While one waits for its entries it is not replaced, or a busy copy would never reach any.
    pub(super) fn close(&mut self, closed: Closed) {
        if closed.index <= self.applied {
            self.safe = self.safe.max(closed.stamp);
        } else {
            self.closing.get_or_insert(closed);
        }
    }

    /// Raft's token for a disk write that has become durable, if the write is of this group.
    pub(super) fn synced(&mut self, token: PersistToken) -> Option<PersistToken> {
        self.unsynced.pop_front_if(|(own, _)| *own == token).map(|(_, of_raft)| of_raft)
    }
}

impl Clocked {
    /// Gives a group's Raft an input, passes its effects on, and applies what it has committed.
    pub(super) fn drive(&mut self, at: usize, input: Input<Raft>, out: &mut Effects<Self>) {
        let mut effects = Effects::default();
        self.groups[at].raft.handle(self.now, input, &mut effects);
        self.apply(at, out);
        self.follow_role(at, out);
        for effect in effects.drain() {
            self.pass_on(at, effect, out);
        }
    }

    fn pass_on(&mut self, at: usize, effect: Effect<Raft>, out: &mut Effects<Self>) {
        let group = &mut self.groups[at];
        let (id, timer) = (group.id, |id: TimerId| TimerId(at as u8 * TIMERS_OF_GROUP + id.0));
        match effect {
            Effect::Send { to, body, after } => {
                let after = group.unsynced.iter().find(|(_, of_raft)| Some(*of_raft) == after).map(|(own, _)| *own);
                let closed = self.promise(at);
                self.send(after, to, Body::Raft { group: id, message: body, closed }, out);
            }
            Effect::SetTimer { id, span } => out.set_timer(timer(id), span),
            Effect::CancelTimer(id) => out.cancel_timer(timer(id)),
            Effect::Persist { token, change } => {
                self.last_token.0 += 1;
                group.unsynced.push_back((self.last_token, token));
                out.persist(self.last_token, (at, change));
            }
            Effect::Note(mut note) => {
                if let RaftNote::Appended { request, .. } = &mut note {
                    request.take_if(|request| *request == NOBODY);
                }
                out.note(ClockedNote::Raft { group: id, note });
            }
            // Raft would answer before the stamp has passed.
            Effect::Reply { .. } => {}
            // Waits are numbered by the entries and terms of one log.
            _ if !id.is_only() => {}
            Effect::Await { wait, request, members, need } => {
                out.wait(wait, request.filter(|request| *request != NOBODY), members, need);
            }
            Effect::Answered { member, through } => out.answered(member, through),
            Effect::AnsweredOne { member, wait } => out.answered_one(member, wait),
            Effect::Settle(wait) => out.settle(wait),
        }
    }

    fn apply(&mut self, at: usize, out: &mut Effects<Self>) {
        while self.groups[at].applied < self.groups[at].raft.commit_index() {
            let group = &mut self.groups[at];
            group.applied = group.applied.next();
            match group.raft.log().get(group.applied).and_then(Item::of) {
                Some(Item::Write { request, stamp, operation }) => {
                    let first = group.raft.store().get(&operation.key);
                    let reply = group.versions.write((&operation.key, &operation.update), stamp, first);
                    group.safe = group.safe.max(stamp);
                    self.copied(at, (request, stamp), reply, out);
                }
                Some(Item::Lease { until }) => {
                    group.lease = (until, group.applied);
                    if group.own_lease().is_some() {
                        out.note(ClockedNote::Leased { group: group.id, until });
                    }
                }
                None => {}
            }
        }
        let group = &mut self.groups[at];
        if let Some(closed) = group.closing.take() {
            group.close(closed);
        }
    }
}
