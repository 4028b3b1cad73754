//! One Raft node (D. Ongaro and J. Ousterhout, "In Search of an Understandable Consensus Algorithm", extended version,
//! 2014, "the paper" below; D. Ongaro, "Consensus: Bridging Theory and Practice", 2014, "the thesis"). This file holds
//! the node's state and dispatches its inputs; each concern has its own file.
//!
//! Decisions, as pure functions: [`vote`], [`log_match`], [`commit_rule`], [`quorum`]. Behaviour: `election`,
//! `replication`, `apply`, `persist`, `requests`, `forward`, `held_requests`, `typing`, `reads`, `lease`, `check_quorum`, `transfer`,
//! [`membership`], [`snapshot`], `expiry`, `fenced_storage`. State: [`log`], [`locks`], [`store`], `sessions`,
//! `leadership`, [`progress`]. Rules that can be switched off: [`breaks`].

mod apply;
pub mod breaks;
mod bugs;
mod check_quorum;
pub mod commit_rule;
mod config_and_defaults;
mod election;
mod expiry;
mod fenced_storage;
mod forward;
mod held_requests;
mod leadership;
mod lease;
pub mod locks;
pub mod log;
pub mod log_match;
pub mod membership;
mod message;
mod note;
mod options;
mod persist;
pub mod progress;
pub mod quorum;
mod reads;
mod replication;
mod requests;
mod sessions;
mod settings;
pub mod snapshot;
pub mod store;
mod transfer;
mod typing;
pub mod vote;

pub use breaks::{Break, Breaks};
pub use bugs::Bug;
pub use config_and_defaults::{AppFeatures, FollowerReads, LockService, RaftConfig, ReadPath};
pub use election::Candidacy;
pub use leadership::Leadership;
pub use lease::Lease;
pub use log::{Command, Entries, Entry, Index, Log, LogEnd, Proposal, Term};
pub use membership::Configuration;
pub use message::{Append, AppendOutcome, InstallSnapshot, RaftMessage};
pub use note::{AppendRefusal, OrderRefusal, RaftNote, ReadGuarantee, StepDownReason, VoteRefusal};
pub use options::RaftOptions;
pub use persist::{RaftChange, RaftDurable};
pub use progress::{FollowerProgress, ReplicationMode};
pub use reads::{FollowerRead, PendingRead, ReadRequester};
pub use snapshot::Snapshot;
pub use transfer::LeadershipTransfer;
pub use typing::{TextEditCommand, UncommittedEdits};
pub use vote::Ballot;

#[doc(hidden)]
pub use crate::compat::raft_node::*;

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, RequestId, TimerId};
use netsplit_sim::protocol::locks::token_value;
use netsplit_sim::protocol::settings::Settings;
use netsplit_sim::protocol::storage::{Files, Storage};
use netsplit_sim::protocol::{Effects, Input, Key, LockPolicy, Observation, Protocol, Role, TimerKind, Value};

use self::held_requests::HeldRequest;
use self::membership::ConfigurationHistory;
use self::persist::DiskWrites;
use self::store::StateMachine;
use self::typing::TextDraft;

/// The election timeout: fires when no leader was heard for too long.
pub const ELECTION_TIMER: TimerId = TimerId(0);
/// Fires when a leader must send the next heartbeat.
pub const HEARTBEAT_TIMER: TimerId = TimerId(1);
/// Fires when a leader must check that a majority still responds.
pub const CHECK_QUORUM_TIMER: TimerId = TimerId(2);
/// Fires when a leadership transfer has timed out.
pub const TRANSFER_TIMER: TimerId = TimerId(3);
/// Fires when a client's lock lease expires.
pub const EXPIRY_TIMER: TimerId = TimerId(4);

/// The `WaitId` kind for a leader waiting for an entry's acknowledgements. The wait's number is the entry's index.
pub const ENTRY_WAIT: u8 = 0;
/// The `WaitId` kind for a candidate waiting for votes. The wait's number is the term.
pub const VOTES_WAIT: u8 = 1;
/// The `WaitId` kind for a pre-candidate waiting for pre-votes. The wait's number is the proposed term.
pub const PRE_VOTES_WAIT: u8 = 2;

/// One Raft node (figure 2 of the paper).
#[derive(Clone, Debug)]
pub struct Raft {
    id: NodeId,
    config: Arc<RaftConfig>,
    /// The reading of its own clock at the current input.
    now: Monotonic,
    term: Term,
    voted_for: Option<NodeId>,
    log: Log,
    snapshot: Option<Arc<Snapshot>>,
    memberships: ConfigurationHistory,
    role: RaftRole,
    /// When it last heard from a leader of its term. A start counts as hearing one, since the node may have
    /// acknowledged a leader before a crash.
    heard_leader_at: Option<Monotonic>,
    /// As a follower: when it last received its current leader's commit index and had applied all of it.
    caught_up_at: Option<Monotonic>,
    commit_index: Index,
    applied_index: Index,
    store: StateMachine,
    follower_reads: reads::FollowerReadQueue,
    /// Client requests that were forwarded to the leader and are not applied here yet.
    forwarded: BTreeSet<RequestId>,
    held: VecDeque<HeldRequest>,
    draft: TextDraft,
    disk_writes: DiskWrites,
    /// Whether this is the first node after the initial members, which hosts the fenced storage if there is one.
    is_storage_node: bool,
    storage: Option<Storage>,
}

/// A node's role in its current term, with the state that only this role needs.
#[derive(Clone, Debug)]
pub enum RaftRole {
    /// Follows a leader, or waits to hear of one.
    Follower {
        /// The leader of this term, once known.
        leader: Option<NodeId>,
    },
    /// Requests pre-votes.
    PreCandidate(Candidacy),
    /// Requests votes.
    Candidate(Candidacy),
    /// Leads its term, or believes so.
    Leader(Leadership),
}

impl Protocol for Raft {
    type Config = RaftConfig;
    type Durable = RaftDurable;
    type Change = RaftChange;
    type Message = RaftMessage;
    type Note = RaftNote;

    fn new(id: NodeId, members: NodeSet, config: &RaftConfig) -> Self {
        Self {
            id,
            config: Arc::new(config.clone()),
            now: Monotonic(0),
            term: Term(0),
            voted_for: None,
            log: Log::default(),
            snapshot: None,
            memberships: ConfigurationHistory::starting_with(Configuration::of(members)),
            role: RaftRole::Follower { leader: None },
            heard_leader_at: None,
            caught_up_at: None,
            commit_index: Index(0),
            applied_index: Index(0),
            store: StateMachine::default(),
            follower_reads: reads::FollowerReadQueue::default(),
            forwarded: BTreeSet::new(),
            held: VecDeque::new(),
            draft: TextDraft::default(),
            disk_writes: DiskWrites::default(),
            is_storage_node: usize::from(id.0) == members.len() + 1,
            storage: None,
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        self.now = now.monotonic;
        let is_timer = matches!(input, Input::Timer(_));
        let was_leader = matches!(self.role, RaftRole::Leader(_));
        match input {
            Input::Start(durable) => self.on_start(durable, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Request(request) => self.on_request(*request, out),
            Input::Persisted(token) => self.on_persisted(token, out),
            Input::Order(order) => self.on_order(order, out),
            Input::Typed(typing) => self.on_typed(typing, out),
        }
        self.retry_held(was_leader, out);
        self.update_lease_countdowns(is_timer, out);
    }

    fn preload(durable: &mut RaftDurable, members: NodeSet, data: &[(Key, Value)]) {
        durable.preload(members, data);
    }

    fn write(durable: &mut RaftDurable, change: RaftChange) {
        durable.write(change);
    }

    fn observe(&self) -> Observation {
        Observation {
            role: self.observed_role(),
            epoch: self.term.0,
            leader: self.known_leader(),
            last_index: self.log.last_index().0,
            commit_index: self.commit_index.0,
            applied_index: self.applied_index.0,
        }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        let token = || self.store.locks().get(key).map(|lock| token_value(lock.token));
        let saved = || self.storage.as_ref()?.value(key);
        self.store.get(key).cloned().or_else(token).or_else(saved).into_iter().collect()
    }

    fn locks(config: &RaftConfig) -> Option<LockPolicy> {
        Settings::locks(config)
    }

    fn files(durable: &RaftDurable) -> Option<&Files> {
        Some(&durable.files)
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        // Entries that a snapshot covers are only in the store.
        self.store.get(key) == Some(value) || self.log.iter().any(|(_, entry)| entry.writes(key, value))
    }

    fn is_heartbeat(message: &RaftMessage) -> bool {
        message.is_heartbeat()
    }

    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        let could_campaign = self.may_campaign() && !matches!(self.role, RaftRole::Leader(_));
        (kind == TimerKind::Election && could_campaign).then_some(ELECTION_TIMER)
    }

    /// A candidate votes for itself, which breaks the promise behind a lease like any other vote.
    fn has_promised_to_wait(&self, now: LocalTime) -> bool {
        let is_recent = |heard| now.monotonic.since(heard) < self.config.election_timeout.min;
        self.config.reads == ReadPath::Lease && self.heard_leader_at.is_some_and(is_recent)
    }
}

impl Raft {
    /// The current term.
    #[must_use]
    pub fn term(&self) -> Term {
        self.term
    }

    /// The candidate that this node voted for in its current term.
    #[must_use]
    pub fn voted_for(&self) -> Option<NodeId> {
        self.voted_for
    }

    #[must_use]
    pub fn log(&self) -> &Log {
        &self.log
    }

    #[must_use]
    pub fn role(&self) -> &RaftRole {
        &self.role
    }

    /// When it last heard a leader of its term, by its own clock.
    #[must_use]
    pub fn heard_leader_at(&self) -> Option<Monotonic> {
        self.heard_leader_at
    }

    /// The highest index known to be committed.
    #[must_use]
    pub fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// The state machine.
    #[must_use]
    pub fn store(&self) -> &StateMachine {
        &self.store
    }

    /// The last log index that is known to be durable.
    #[must_use]
    pub fn durable_index(&self) -> Index {
        self.disk_writes.durable_index()
    }

    #[must_use]
    pub fn applied_index(&self) -> Index {
        self.applied_index
    }

    #[must_use]
    pub fn config(&self) -> &RaftConfig {
        &self.config
    }

    /// This node's role in the protocol-independent form that observers see: pre-candidates count as candidates, and
    /// learners are told apart.
    fn observed_role(&self) -> Role {
        match self.role {
            RaftRole::Follower { .. } if self.configuration().learners.contains(self.id) => Role::Learner,
            RaftRole::Follower { .. } => Role::Follower,
            RaftRole::PreCandidate(_) | RaftRole::Candidate(_) => Role::Candidate,
            RaftRole::Leader(_) => Role::Leader,
        }
    }

    fn on_start(&mut self, durable: RaftDurable, out: &mut Effects<Self>) {
        self.term = durable.term;
        self.voted_for = durable.voted_for;
        self.disk_writes = DiskWrites::all_durable(durable.log.last_index());
        self.log = durable.log;
        self.recover_snapshot(durable.snapshot);
        self.recover_memberships();
        self.recover_draft(durable.unstored);
        self.recover_storage(durable.files);
        self.heard_leader_at = (!self.config.breaks(Break::RestartForgetsLeader)).then_some(self.now);
        self.reset_election_timer(out);
    }

    fn on_timer(&mut self, timer: TimerId, out: &mut Effects<Self>) {
        match timer {
            ELECTION_TIMER => self.on_election_timeout(out),
            HEARTBEAT_TIMER => self.on_heartbeat_due(out),
            CHECK_QUORUM_TIMER => self.on_check_quorum_due(out),
            TRANSFER_TIMER => self.on_transfer_timeout(out),
            // Lock leases are checked after every input anyway.
            EXPIRY_TIMER => {}
            TimerId(unknown) => unreachable!("Raft sets no timer {unknown}"),
        }
    }

    /// Rules for all nodes (figure 2): adopt a newer term first, and reject messages of a stale one. A vote request is
    /// decided before its term is adopted, and a pre-vote concerns a term that has not begun.
    fn on_message(&mut self, from: NodeId, body: RaftMessage, out: &mut Effects<Self>) {
        let decides_on_term = matches!(body, RaftMessage::RequestVote { .. }) || body.is_about_next_term();
        if body.term() > self.term && !decides_on_term {
            if self.ignores_term_from(from, &body) {
                return;
            }
            self.enter_term(body.term(), None, out);
        }
        match body {
            RaftMessage::RequestVote { term, last, ballot } => {
                self.on_request_vote(vote::VoteRequest { candidate: from, term, last, ballot }, out);
            }
            RaftMessage::Vote { term, granted: true, ballot: Ballot::Pre } => self.on_pre_vote(from, term, out),
            RaftMessage::Vote { ballot: Ballot::Pre, .. } => {}
            RaftMessage::Vote { term, granted, .. } => self.on_vote(from, term, granted, out),
            RaftMessage::Append(append) => self.on_append(from, append, out),
            RaftMessage::AppendReply { term, outcome, round } => {
                self.on_append_reply(from, term, (outcome, round), out);
            }
            RaftMessage::InstallSnapshot(install) => self.on_install_snapshot(from, install, out),
            RaftMessage::TimeoutNow { term } if term == self.term => self.on_timeout_now(from, out),
            RaftMessage::TimeoutNow { .. } => {}
            RaftMessage::ReadIndex { request, .. } => self.on_read_index(from, request, out),
            RaftMessage::ReadIndexReply { term, request, index } => {
                self.on_read_index_reply(term, request, index, out);
            }
            RaftMessage::Forward { commands, .. } => self.on_forward(commands, out),
        }
    }

    fn known_leader(&self) -> Option<NodeId> {
        match self.role {
            RaftRole::Follower { leader } => leader,
            RaftRole::PreCandidate(_) | RaftRole::Candidate(_) => None,
            RaftRole::Leader(_) => Some(self.id),
        }
    }
}
