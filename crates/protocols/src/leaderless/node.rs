//! One node of a leaderless cluster (G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP
//! 2007; "the paper" below). This file holds the node's state and dispatches its inputs; each concern has its own file.
//!
//! Preference lists: `placement`. Single-writer keys: `owner`. Coordinating a request: `coordinate`, `forward`,
//! `writes`, `reads`. The replica's side: `replica`. Applying an operation to versions: `update`. Repair:
//! `read_repair`, `hints` (hinted handoff), `anti_entropy`, and `catch_up` after a disk was erased. Causal consistency
//! across keys: `causal`, `causal_deps`. Deletions: `tombstones`. Failure detection: `gossip`. Collaborative text:
//! `typing`. A key's versions and their merge: [`version`]. State: `store`, `persist`. Rules that can be switched off:
//! [`breaks`].

mod anti_entropy;
pub mod breaks;
mod catch_up;
mod causal;
mod causal_deps;
mod config_and_defaults;
mod coordinate;
mod elements;
mod forward;
mod gossip;
mod hints;
mod message;
mod note;
mod owner;
mod persist;
mod placement;
mod read_repair;
mod reads;
mod replica;
#[doc(hidden)]
pub mod settings;
mod store;
mod tombstones;
mod typing;
mod update;
pub mod version;
mod writes;

pub use breaks::{Break, Breaks};
pub use catch_up::CatchingUp;
pub use causal_deps::{CausalDeps, KeyDep, VersionsWithDeps};
pub use config_and_defaults::{
    AntiEntropy, Conflicts, Coordinator, Detector, Fanout, KeyRule, LeaderlessConfig, ReadRepair,
};
pub use coordinate::{Coordination, RequestPhase};
pub use elements::union_of_lists;
pub use gossip::Heartbeat;
pub use hints::Hint;
pub use message::LeaderlessMessage;
pub use note::{ArrivalPath, LeaderlessNote};
pub use persist::{DiskState, LeaderlessChange, LeaderlessDurable};
pub use store::StoredKey;
pub use version::{SiblingValue, VersionContent, Versions};

#[doc(hidden)]
pub use crate::compat::leaderless_node::*;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, RequestId, SharedMap, TimerId};
use netsplit_sim::data::{Ring, VersionVector};
use netsplit_sim::protocol::{Effects, Input, Key, Observation, Protocol, Role, TimerKind, Value};

use self::anti_entropy::RepairBudget;
use self::causal::HeldBack;
use self::gossip::Gossip;
use self::hints::Hints;
use self::persist::DiskWrites;
use self::replica::{AfterMerge, Arrival};
use self::store::ReplicaStore;

/// Fires when a node gossips the heartbeats it knows.
pub const GOSSIP_TIMER: TimerId = TimerId(0);
/// Fires when the oldest request that this node coordinates times out.
pub const DEADLINE_TIMER: TimerId = TimerId(1);
/// Fires when it is time to deliver hints.
pub const HANDOFF_TIMER: TimerId = TimerId(2);
/// Fires when a node compares its Merkle tree with that of another.
pub const ANTI_ENTROPY_TIMER: TimerId = TimerId(3);
/// Fires when it is time to purge tombstones whose grace period is over.
pub const COMPACTION_TIMER: TimerId = TimerId(4);

/// Fires when a replica whose disk was erased repeats its catch-up requests.
pub const CATCH_UP_TIMER: TimerId = TimerId(5);

/// The `WaitId` kind for a write's acknowledgements. All wait numbers come from one counter.
pub const WRITE_WAIT: u8 = 0;
/// The `WaitId` kind for a read's replies.
pub const READ_WAIT: u8 = 1;
/// The `WaitId` kind for a write-back's acknowledgements.
pub const WRITE_BACK_WAIT: u8 = 2;
/// The `WaitId` kind for the reply to a forwarded request.
pub const FORWARD_WAIT: u8 = 3;
/// The `WaitId` kind for a request's missing causal dependencies.
pub const CAUSAL_DEPS_WAIT: u8 = 4;

/// The number of positions on the ring for each node ("virtual nodes").
const VIRTUAL_NODES: u16 = 16;

/// One node of a leaderless, Dynamo-style cluster.
#[derive(Clone, Debug)]
pub struct Leaderless {
    id: NodeId,
    config: Arc<LeaderlessConfig>,
    members: NodeSet,
    ring: Arc<Ring>,
    /// The preference list for each position on the ring.
    preference_lists: Arc<Vec<Vec<NodeId>>>,
    /// The readings of its own clocks at the current input.
    now: LocalTime,
    store: ReplicaStore,
    hints: Hints,
    gossip: Gossip,
    /// The requests that this node coordinates. One that already has its reply stays until all replicas have responded,
    /// or until its timeout.
    open: BTreeMap<RequestId, Box<Coordination>>,
    /// When each of them times out, soonest first.
    deadlines: VecDeque<(Monotonic, RequestId)>,
    disk_writes: DiskWrites,
    /// Received versions whose dependencies are missing here.
    held_back: Vec<HeldBack>,
    /// For each other node and text key, the edits that the node has acknowledged.
    acked_edits: BTreeMap<(NodeId, Key), VersionVector>,
    /// Counts anti-entropy rounds, to choose the next peer in turn.
    anti_entropy_round: u8,
    /// The byte budget for anti-entropy.
    repair_budget: RepairBudget,
    /// Whether its disk was erased.
    disk_state: DiskState,
    /// The actor id under which it assigns dots: a new one for each disk it has had. `None` if it has run out of ids.
    actor_id: Option<NodeId>,
    /// The progress of catching up after its disk was erased.
    catching_up: Option<Box<CatchingUp>>,
    /// The last timestamp that this node has assigned, so that no two writes get the same one.
    last_timestamp: i64,
    /// The number of the last wait.
    last_wait_number: u64,
}

impl Protocol for Leaderless {
    type Config = LeaderlessConfig;
    type Durable = LeaderlessDurable;
    type Change = LeaderlessChange;
    type Message = LeaderlessMessage;
    type Note = LeaderlessNote;

    fn new(id: NodeId, members: NodeSet, config: &LeaderlessConfig) -> Self {
        let ring = Ring::new(members, VIRTUAL_NODES);
        Self {
            id,
            config: Arc::new(config.clone()),
            members,
            preference_lists: Arc::new(placement::preference_lists(&ring, config.n)),
            ring: Arc::new(ring),
            now: LocalTime::default(),
            store: ReplicaStore::new(members.without(id)),
            hints: Hints::default(),
            gossip: Gossip::default(),
            open: BTreeMap::new(),
            deadlines: VecDeque::new(),
            disk_writes: DiskWrites::default(),
            held_back: Vec::new(),
            acked_edits: BTreeMap::new(),
            anti_entropy_round: 0,
            repair_budget: RepairBudget::default(),
            disk_state: DiskState::Whole,
            actor_id: Some(id),
            catching_up: None,
            last_timestamp: i64::MIN,
            last_wait_number: 0,
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        self.now = now;
        match input {
            Input::Start(durable) => self.on_start(durable, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Request(request) => self.on_request(request, out),
            Input::Persisted(token) => self.on_persisted(token, out),
            // Orders are for systems with leaders or a changing membership; this one has neither.
            Input::Order(_) => {}
            Input::Typed(typing) => self.on_typed(typing, out),
        }
        if self.config.causal {
            self.release_held_back(out);
        }
    }

    fn preload(durable: &mut LeaderlessDurable, _: NodeSet, data: &[(Key, Value)]) {
        durable.preload(data);
    }

    fn renew(durable: &mut LeaderlessDurable, lost_disks: u8) {
        durable.lost_disks = lost_disks;
    }

    fn write(durable: &mut LeaderlessDurable, change: LeaderlessChange) {
        durable.write(change);
    }

    fn observe(&self) -> Observation {
        Observation { role: Role::Replica, epoch: 0, leader: None, last_index: 0, commit_index: 0, applied_index: 0 }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        self.store.get(key).map(|versions| versions.resolved(self.config.conflicts_of(key))).unwrap_or_default()
    }

    fn hints(&self) -> u64 {
        self.hints.len() as u64
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        self.store.get(key).is_some_and(|versions| versions.contents().contains(&VersionContent::Value(value.clone())))
    }

    fn keeps_pasts(config: &LeaderlessConfig) -> bool {
        config.causal
    }

    fn is_heartbeat(message: &LeaderlessMessage) -> bool {
        matches!(message, LeaderlessMessage::Gossip { .. })
    }

    fn is_request(message: &LeaderlessMessage) -> bool {
        matches!(message, LeaderlessMessage::Forward(_))
    }

    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        (kind == TimerKind::Retry && self.hints().next().is_some()).then_some(HANDOFF_TIMER)
    }
}

impl Leaderless {
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.id
    }

    #[must_use]
    pub fn config(&self) -> &LeaderlessConfig {
        &self.config
    }

    /// The consistent-hashing ring of keys and nodes.
    #[must_use]
    pub fn ring(&self) -> &Ring {
        &self.ring
    }

    /// The versions of a key that this node stores.
    #[must_use]
    pub fn versions(&self, key: &Key) -> Option<&Versions> {
        self.store.get(key)
    }

    /// The whole store. Cloning is cheap, since clones share structure.
    #[must_use]
    pub fn held(&self) -> &SharedMap<Key, StoredKey> {
        self.store.by_key()
    }

    /// Every stored key with its versions, in key order.
    pub fn cells(&self) -> impl Iterator<Item = (&Key, &Versions)> {
        self.store.iter()
    }

    /// The hinted-handoff hints that this node keeps, each with the replica that missed a write and the key.
    pub fn hints(&self) -> impl Iterator<Item = (NodeId, &Key, Hint)> {
        self.hints.iter()
    }

    /// The client requests that this node is currently coordinating.
    pub fn coordinations(&self) -> impl Iterator<Item = &Coordination> {
        self.open.values().map(Box::as_ref)
    }

    /// The Merkle tree over the keys that it shares with another node.
    #[must_use]
    pub fn tree(&self, with: NodeId) -> Option<&netsplit_sim::data::MerkleTree> {
        self.store.tree(with)
    }

    fn on_start(&mut self, durable: LeaderlessDurable, out: &mut Effects<Self>) {
        self.recover(durable, out);
        self.start_gossip(out);
        self.start_anti_entropy(out);
        self.start_compaction(out);
        self.start_handoff(out);
        self.start_catching_up(out);
    }

    fn on_timer(&mut self, timer: TimerId, out: &mut Effects<Self>) {
        match timer {
            GOSSIP_TIMER => self.on_gossip_due(out),
            DEADLINE_TIMER => self.on_deadline(out),
            HANDOFF_TIMER => self.on_handoff_due(out),
            ANTI_ENTROPY_TIMER => self.on_anti_entropy_due(out),
            COMPACTION_TIMER => self.on_compaction_due(out),
            CATCH_UP_TIMER => self.on_catch_up_due(out),
            TimerId(unknown) => unreachable!("a leaderless node sets no timer {unknown}"),
        }
    }

    fn on_message(&mut self, from: NodeId, body: LeaderlessMessage, out: &mut Effects<Self>) {
        match body {
            LeaderlessMessage::Put { request, key, versions, hint_for, way } => {
                let then = AfterMerge::AcknowledgePut { request, hint_for };
                self.receive(Arrival { from, key, versions, path: way, after_merge: then }, out);
            }
            LeaderlessMessage::PutAck { request } => self.on_put_ack(from, request, out),
            LeaderlessMessage::Get { request, key } => self.on_get(from, request, &key, out),
            LeaderlessMessage::GetReply { request, versions } => self.on_get_reply(from, request, versions, out),
            LeaderlessMessage::Repair { key, versions } => self.on_repair(from, key, versions, out),
            LeaderlessMessage::Handoff { key, versions, generation } => {
                self.on_handoff(from, key, versions, generation, out);
            }
            LeaderlessMessage::HandoffAck { key, generation } => self.on_handoff_ack(from, key, generation, out),
            LeaderlessMessage::Forward(request) => self.on_forward(from, request, out),
            LeaderlessMessage::Forwarded { request, reply } => self.on_forwarded(request, reply, out),
            LeaderlessMessage::Compare { hashes } => self.on_compare(from, &hashes, out),
            LeaderlessMessage::Differ { branches } => self.on_differ(from, &branches, out),
            LeaderlessMessage::Sync { leaves, cells, is_answer } => {
                self.on_sync(from, &leaves, cells, is_answer, out);
            }
            LeaderlessMessage::Gossip { beats } => self.on_gossip(beats, out),
            LeaderlessMessage::Letters { key, changes } => self.on_text_edits(from, key, changes, out),
            LeaderlessMessage::LettersAck { key, seen } => self.on_text_edits_ack(from, key, &seen, out),
            LeaderlessMessage::Lacks { keys } => self.on_deps_request(from, &keys, out),
            LeaderlessMessage::Causes { cells } => self.on_deps_response(from, cells, out),
            LeaderlessMessage::CatchUp { since, after } => self.on_catch_up(from, since, after, out),
            LeaderlessMessage::CatchUpPart { since, after, cells, is_last, is_whole } => {
                self.on_catch_up_part(from, (since, after), cells, (is_last, is_whole), out);
            }
            LeaderlessMessage::NotYet { request } => self.on_not_yet(from, request, out),
        }
    }
}
