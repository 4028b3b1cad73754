//! The state that only a leader has: the progress of followers, pending client requests, and rounds of heartbeats for reads and
//! leases.

use std::collections::VecDeque;

use netsplit_sim::base::{Monotonic, NodeId, NodeSet, RequestId, SharedMap, SimDuration};

use super::expiry::LeaseCountdown;
use super::log::Index;
use super::progress::FollowerProgress;
use super::quorum::Quorum;
use super::reads::PendingRead;
use super::transfer::LeadershipTransfer;

/// Volatile state on leaders (figure 2).
#[derive(Clone, Debug)]
pub struct Leadership {
    followers: Vec<(NodeId, FollowerProgress)>,
    /// Client requests whose entries are not committed yet, in log order.
    pub(super) pending: VecDeque<(Index, RequestId)>,
    /// Pending reads: they wait for a round that confirms its leadership, or for a committed entry of its own term.
    pub(super) reads: VecDeque<PendingRead>,
    /// The number of the latest heartbeat round. A quorum's responses to a round show that it was still leader when the
    /// round began.
    pub(super) round: u64,
    /// When each round began, on its own clock. Kept only for leases, until a majority has acknowledged the round.
    round_starts: VecDeque<(u64, Monotonic)>,
    /// The start of its lease, if it has one.
    lease_since: Option<Monotonic>,
    pub(super) transfer: Option<LeadershipTransfer>,
    /// Forwarded requests that are in the log already, to drop duplicates.
    pub(super) appended_forwards: SharedMap<RequestId, ()>,
    /// Whether it has asked a successor to start an election. From then on no lease of this term is safe, even if the successor seems to
    /// have failed: the request may arrive late, and voters then ignore that they hear a leader.
    pub(super) has_handed_over: bool,
    /// The countdowns of the clients' lock leases.
    pub(super) countdowns: Vec<LeaseCountdown>,
}

/// The most unacknowledged heartbeat rounds whose start times a leader keeps for its lease. Bounds memory in a long
/// partition.
const ROUNDS_MAX: usize = 256;

impl Leadership {
    /// The state of a new leader, with `next` as every follower's nextIndex.
    pub(super) fn new(followers: NodeSet, next: Index, now: Monotonic) -> Self {
        let followers = followers.iter().map(|peer| (peer, FollowerProgress::unknown(next, now))).collect();
        Self {
            followers,
            pending: VecDeque::new(),
            reads: VecDeque::new(),
            round: 0,
            round_starts: VecDeque::new(),
            lease_since: None,
            transfer: None,
            appended_forwards: SharedMap::default(),
            has_handed_over: false,
            countdowns: Vec::new(),
        }
    }

    /// What the leader knows of each follower.
    #[must_use]
    pub fn followers(&self) -> &[(NodeId, FollowerProgress)] {
        &self.followers
    }

    /// The start of its lease, on its own clock.
    #[must_use]
    pub fn lease_since(&self) -> Option<Monotonic> {
        self.lease_since
    }

    pub(super) fn progress_mut(&mut self, follower: NodeId) -> Option<&mut FollowerProgress> {
        self.followers.iter_mut().find(|(id, _)| *id == follower).map(|(_, progress)| progress)
    }

    fn progress_of(&self, follower: NodeId) -> Option<&FollowerProgress> {
        self.followers.iter().find(|(id, _)| *id == follower).map(|(_, progress)| progress)
    }

    /// Starts replicating to new members.
    pub(super) fn add_followers(&mut self, members: NodeSet, next: Index, now: Monotonic) {
        for member in members.iter() {
            if self.progress_of(member).is_none() {
                self.followers.push((member, FollowerProgress::unknown(next, now)));
            }
        }
    }

    /// Stops replicating to a removed node.
    pub(super) fn remove_follower(&mut self, node: NodeId) {
        self.followers.retain(|(id, _)| *id != node);
    }

    /// Whether a learner has caught up enough to become a voter: within `timeout`, it reached what was the leader's
    /// `last` index when its catch-up round began.
    pub(super) fn check_caught_up(
        &mut self,
        learner: NodeId,
        last: Index,
        now: Monotonic,
        timeout: SimDuration,
    ) -> bool {
        self.progress_mut(learner).is_some_and(|progress| progress.check_caught_up(last, now, timeout))
    }

    /// Whether a follower is known to have replicated the log up to an index.
    pub(super) fn has_replicated(&self, follower: NodeId, index: Index) -> bool {
        self.progress_of(follower).is_some_and(|progress| progress.matched >= index)
    }

    pub(super) fn is_transferring(&self) -> bool {
        self.transfer.is_some()
    }

    /// Begins a heartbeat round and returns its number. With leases, `for_lease` is its start time, which is kept: a
    /// lease runs from the start of the round that a majority acknowledges.
    pub(super) fn begin_round(&mut self, for_lease: Option<Monotonic>) -> u64 {
        self.round += 1;
        self.round_starts.extend(for_lease.map(|now| (self.round, now)));
        if self.round_starts.len() > ROUNDS_MAX {
            self.round_starts.pop_front();
        }
        self.round
    }

    /// The highest index that is durable on a quorum. `own` is the leader's id and its own durable index.
    pub(super) fn quorum_match_index(&self, quorum: Quorum, own: (NodeId, Index)) -> Index {
        let matched = |voter| match self.progress_of(voter) {
            _ if voter == own.0 => own.1,
            Some(progress) => progress.matched,
            None => Index(0),
        };
        quorum.reached(matched).unwrap_or_default()
    }

    /// The latest heartbeat round that a quorum has acknowledged.
    pub(super) fn acknowledged_round(&self, quorum: Quorum, own: NodeId) -> u64 {
        let round_of = |voter| match self.progress_of(voter) {
            _ if voter == own => self.round,
            Some(progress) => progress.round,
            None => 0,
        };
        quorum.reached(round_of).unwrap_or_default()
    }

    /// When a quorum was last heard from: the latest time since which every member of some quorum has responded.
    pub(super) fn heard_quorum_at(&self, quorum: Quorum, own: NodeId, now: Monotonic) -> Monotonic {
        let heard_at = |voter| match self.progress_of(voter) {
            _ if voter == own => now,
            Some(progress) => progress.heard_at,
            None => Monotonic(0),
        };
        quorum.reached(heard_at).unwrap_or(now)
    }

    /// Records that a quorum has acknowledged a heartbeat round: the lease runs from when the round began, or from
    /// `instead` if given (a deliberately unsafe variant).
    pub(super) fn extend_lease(&mut self, acked_round: u64, instead: Option<Monotonic>) {
        let mut began = None;
        while let Some(&(_, at)) = self.round_starts.front().filter(|(round, _)| *round <= acked_round) {
            began = Some(at);
            self.round_starts.pop_front();
        }
        if began.is_some() {
            self.lease_since = self.lease_since.max(instead.or(began));
        }
    }

    /// Ends the leader's read lease for the rest of its term, because it has asked a successor to start an election.
    pub(super) fn give_up_lease(&mut self) {
        self.lease_since = None;
        self.has_handed_over = true;
    }
}
