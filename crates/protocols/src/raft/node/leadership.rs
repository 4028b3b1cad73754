//! The state that only a leader has: the progress of followers, pending client requests, and rounds of heartbeats for reads and
//! leases.

use std::collections::VecDeque;

use netsplit_sim::base::{Monotonic, NodeId, NodeSet, RequestId, SharedMap, SimDuration};

use super::expiry::Countdown;
use super::log::Index;
use super::progress::Progress;
use super::quorum::Quorum;
use super::reads::PendingRead;
use super::transfer::Transfer;

/// Volatile state on leaders (figure 2).
#[derive(Clone, Debug)]
pub struct Leadership {
    followers: Vec<(NodeId, Progress)>,
    /// Client requests whose entries are not committed yet, in log order.
    pub(super) pending: VecDeque<(Index, RequestId)>,
    /// Pending reads: they wait for a round that confirms its leadership, or for a committed entry of its own term.
    pub(super) reads: VecDeque<PendingRead>,
    /// The number of the latest round of messages. An answer to a round shows that it was still leader when the round began.
    pub(super) round: u64,
    /// When each round began, on its own clock. Kept only for leases, until a majority has answered the round.
    rounds: VecDeque<(u64, Monotonic)>,
    /// The start of its lease, if it has one.
    lease_since: Option<Monotonic>,
    pub(super) transfer: Option<Transfer>,
    /// Forwarded requests that are in the log already, to drop duplicates.
    pub(super) taken: SharedMap<RequestId, ()>,
    /// Whether it has asked a successor to start an election. From then on no lease of this term is safe, even if the successor seems to
    /// have failed: the request may arrive late, and voters then ignore that they hear a leader.
    pub(super) has_handed_over: bool,
    /// The leases of clients' locks.
    pub(super) countdowns: Vec<Countdown>,
}

/// The most rounds that are kept, for a leader that is partitioned away for long.
const ROUNDS_MAX: usize = 256;

impl Leadership {
    pub(super) fn new(followers: NodeSet, next: Index, now: Monotonic) -> Self {
        let followers = followers.iter().map(|peer| (peer, Progress::unknown(next, now))).collect();
        Self {
            followers,
            pending: VecDeque::new(),
            reads: VecDeque::new(),
            round: 0,
            rounds: VecDeque::new(),
            lease_since: None,
            transfer: None,
            taken: SharedMap::default(),
            has_handed_over: false,
            countdowns: Vec::new(),
        }
    }

    /// What the leader knows of each follower.
    #[must_use]
    pub fn followers(&self) -> &[(NodeId, Progress)] {
        &self.followers
    }

    /// The start of its lease, on its own clock.
    #[must_use]
    pub fn lease_since(&self) -> Option<Monotonic> {
        self.lease_since
    }

    pub(super) fn progress(&mut self, follower: NodeId) -> Option<&mut Progress> {
        self.followers.iter_mut().find(|(id, _)| *id == follower).map(|(_, progress)| progress)
    }

    fn known(&self, follower: NodeId) -> Option<&Progress> {
        self.followers.iter().find(|(id, _)| *id == follower).map(|(_, progress)| progress)
    }

    /// Starts replicating to new members.
    pub(super) fn welcome(&mut self, members: NodeSet, next: Index, now: Monotonic) {
        for member in members.iter() {
            if self.known(member).is_none() {
                self.followers.push((member, Progress::unknown(next, now)));
            }
        }
    }

    /// Stops replicating to a removed server.
    pub(super) fn dismiss(&mut self, node: NodeId) {
        self.followers.retain(|(id, _)| *id != node);
    }

    pub(super) fn catch_up(&mut self, learner: NodeId, last: Index, now: Monotonic, patience: SimDuration) -> bool {
        self.progress(learner).is_some_and(|progress| progress.catch_up(last, now, patience))
    }

    /// Whether a follower is known to have replicated the log up to an index.
    pub(super) fn holds(&self, follower: NodeId, index: Index) -> bool {
        self.known(follower).is_some_and(|progress| progress.matched >= index)
    }

    pub(super) fn is_transferring(&self) -> bool {
        self.transfer.is_some()
    }

    /// Begins a round. With leases, the time is kept: a lease runs from the start of the round that a majority answers.
    pub(super) fn begin_round(&mut self, for_lease: Option<Monotonic>) -> u64 {
        self.round += 1;
        self.rounds.extend(for_lease.map(|now| (self.round, now)));
        if self.rounds.len() > ROUNDS_MAX {
            self.rounds.pop_front();
        }
        self.round
    }

    /// The highest index that is durable on a quorum.
    pub(super) fn held(&self, quorum: Quorum, own: (NodeId, Index)) -> Index {
        let matched = |voter| match self.known(voter) {
            _ if voter == own.0 => own.1,
            Some(progress) => progress.matched,
            None => Index(0),
        };
        quorum.reached(matched).unwrap_or_default()
    }

    /// The latest round that a quorum has answered.
    pub(super) fn confirmed_round(&self, quorum: Quorum, own: NodeId) -> u64 {
        let answered = |voter| match self.known(voter) {
            _ if voter == own => self.round,
            Some(progress) => progress.round,
            None => 0,
        };
        quorum.reached(answered).unwrap_or_default()
    }

    /// When a quorum was last heard from: the latest time since which every member of some quorum has answered.
    pub(super) fn heard_quorum_at(&self, quorum: Quorum, own: NodeId, now: Monotonic) -> Monotonic {
        let heard_at = |voter| match self.known(voter) {
            _ if voter == own => now,
            Some(progress) => progress.heard_at,
            None => Monotonic(0),
        };
        quorum.reached(heard_at).unwrap_or(now)
    }

    /// Records that a quorum has answered a round: the lease runs from when the round began, or from `instead`.
    pub(super) fn extend_lease(&mut self, confirmed: u64, instead: Option<Monotonic>) {
        let mut began = None;
        while let Some(&(_, at)) = self.rounds.front().filter(|(round, _)| *round <= confirmed) {
            began = Some(at);
            self.rounds.pop_front();
        }
        if began.is_some() {
            self.lease_since = self.lease_since.max(instead.or(began));
        }
    }

    pub(super) fn give_up_lease(&mut self) {
        self.lease_since = None;
        self.has_handed_over = true;
    }
}
