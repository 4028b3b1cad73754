//! Leaderless replication (G. DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007; called the paper),
//! as one node of it. This file owns the node's state and the dispatch of its inputs; each concern has a file of its own.
//! Preference lists: `placement`; keys whose writes one replica takes alone: `owner`. The coordinator of a request: `coordinate`,
//! `forward`, `writes`, `reads`; the replica's side: `replica`; what an operation does to a copy: `update`. Repair: `read_repair`, `hints` (hinted handoff), `anti_entropy`, and
//! `catch_up` after a disk was erased. Causal order across keys: `causal`, with the dependencies in `past`. Deletions:
//! `tombstones`. Failure detection: `gossip`. Text boxes: `typing`. The versions of a key and their merge: [`version`]. State:
//! `store`, `persist`. Rules that can be switched off: [`breaks`].

mod anti_entropy;
pub mod breaks;
mod catch_up;
mod causal;
mod config_and_defaults;
mod coordinate;
mod elements;
mod forward;
mod gossip;
mod hints;
mod message;
mod note;
mod owner;
mod past;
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
pub use config_and_defaults::{
    AntiEntropy, Conflicts, Coordinator, Detector, Fanout, KeyRule, LeaderlessConfig, ReadRepair,
};
pub use coordinate::{Coordination, Phase};
pub use elements::united;
pub use gossip::Beat;
pub use hints::Hint;
pub use message::LeaderlessMessage;
pub use note::{LeaderlessNote, Way};
pub use past::{Past, Resting, Seen};
pub use persist::{LeaderlessChange, LeaderlessDurable, Memory};
pub use store::Held;
pub use version::{Content, Versions, Written};

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, RequestId, SharedMap, TimerId};
use netsplit_sim::data::{Ring, VersionVector};
use netsplit_sim::protocol::{Effects, Input, Key, Observation, Protocol, Role, Value};

use self::anti_entropy::Allowance;
use self::causal::HeldBack;
use self::gossip::Gossip;
use self::hints::Hints;
use self::persist::Writes;
use self::replica::{Arrival, Then};
use self::store::Store;

/// Fires when a node gossips the heartbeats that it has heard of.
pub const GOSSIP_TIMER: TimerId = TimerId(0);
/// Fires when the oldest request that this node coordinates times out.
pub const DEADLINE_TIMER: TimerId = TimerId(1);
/// Fires when hints are handed over.
pub const HANDOFF_TIMER: TimerId = TimerId(2);
/// Fires when a node compares its Merkle tree with that of another.
pub const ANTI_ENTROPY_TIMER: TimerId = TimerId(3);
/// Fires when tombstones are purged whose grace period is over.
pub const COMPACTION_TIMER: TimerId = TimerId(4);

/// Fires when a replica whose disk was erased asks the others again.
pub const CATCH_UP_TIMER: TimerId = TimerId(5);

/// The kind of wait for acknowledgements of a write. The numbers of all waits come from one counter.
pub const WRITE_WAIT: u8 = 0;
/// The kind of wait for replies to a read.
pub const READ_WAIT: u8 = 1;
/// The kind of wait for acknowledgements of a write-back.
pub const WRITE_BACK_WAIT: u8 = 2;
/// The kind of wait for the replica that a request was forwarded to.
pub const FORWARD_WAIT: u8 = 3;
/// The kind of wait for dependencies: what the client has seen elsewhere.
pub const PAST_WAIT: u8 = 4;

/// The number of positions on the ring for each node ("virtual nodes").
const PLACES: u16 = 16;

/// One replica.
#[derive(Clone, Debug)]
pub struct Leaderless {
    id: NodeId,
    config: Arc<LeaderlessConfig>,
    members: NodeSet,
    ring: Arc<Ring>,
    homes: Arc<Vec<Vec<NodeId>>>,
    /// The readings of its own clocks at the current input.
    now: LocalTime,
    store: Store,
    hints: Hints,
    gossip: Gossip,
    /// The requests that this node coordinates. An answered one stays until all replicas have replied, or until its timeout.
    open: BTreeMap<RequestId, Box<Coordination>>,
    /// When each of them times out, soonest first.
    deadlines: VecDeque<(Monotonic, RequestId)>,
    writes: Writes,
    /// Received versions whose dependencies are missing here.
    held_back: Vec<HeldBack>,
    /// For each other node and text, the edits that the node is known to have.
    heard: BTreeMap<(NodeId, Key), VersionVector>,
    /// Counts comparisons, to choose the next node to compare with.
    compare_next: u8,
    /// The byte budget for comparisons.
    allowance: Allowance,
    /// Whether its disk was erased.
    memory: Memory,
    /// The name under which it assigns dots: one for each disk that it has had. None if it has lost more than there are names.
    name: Option<NodeId>,
    /// The progress of catching up after its disk was erased.
    catching_up: Option<Box<CatchingUp>>,
    /// The last timestamp that this node has assigned, so that no two writes get the same one.
    last_stamp: i64,
    /// The number of the last wait.
    waits: u64,
}

impl Protocol for Leaderless {
    type Config = LeaderlessConfig;
    type Durable = LeaderlessDurable;
    type Change = LeaderlessChange;
    type Message = LeaderlessMessage;
    type Note = LeaderlessNote;

    fn new(id: NodeId, members: NodeSet, config: &LeaderlessConfig) -> Self {
        let ring = Ring::new(members, PLACES);
        Self {
            id,
            config: Arc::new(config.clone()),
            members,
            homes: Arc::new(placement::homes(&ring, config.n)),
            ring: Arc::new(ring),
            now: LocalTime::default(),
            store: Store::new(members.without(id)),
            hints: Hints::default(),
            gossip: Gossip::default(),
            open: BTreeMap::new(),
            deadlines: VecDeque::new(),
            writes: Writes::default(),
            held_back: Vec::new(),
            heard: BTreeMap::new(),
            compare_next: 0,
            allowance: Allowance::default(),
            memory: Memory::Whole,
            name: Some(id),
            catching_up: None,
            last_stamp: i64::MIN,
            waits: 0,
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
            self.let_in(out);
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
        self.hints.iter().count() as u64
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        self.store.get(key).is_some_and(|versions| versions.contents().contains(&Content::Value(value.clone())))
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

    /// What it holds of a key.
    #[must_use]
    pub fn versions(&self, key: &Key) -> Option<&Versions> {
        self.store.get(key)
    }

    /// Everything that it holds. Cloning is cheap, since copies share it.
    #[must_use]
    pub fn held(&self) -> &SharedMap<Key, Held> {
        self.store.held()
    }

    /// Everything that it holds, in the order of the keys.
    pub fn cells(&self) -> impl Iterator<Item = (&Key, &Versions)> {
        self.store.iter()
    }

    /// The hints that it keeps for others.
    pub fn hints(&self) -> impl Iterator<Item = (NodeId, &Key, Hint)> {
        self.hints.iter()
    }

    /// The requests that it coordinates.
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
                let then = Then::AcknowledgePut { request, hint_for };
                self.receive(Arrival { from, key, versions, way, then }, out);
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
            LeaderlessMessage::Letters { key, changes } => self.on_letters(from, key, changes, out),
            LeaderlessMessage::LettersAck { key, seen } => self.on_letters_ack(from, key, &seen, out),
            LeaderlessMessage::Lacks { keys } => self.on_lacks(from, &keys, out),
            LeaderlessMessage::Causes { cells } => self.on_causes(from, cells, out),
            LeaderlessMessage::CatchUp { since, after } => self.on_catch_up(from, since, after, out),
            LeaderlessMessage::CatchUpPart { since, after, cells, is_last, is_whole } => {
                self.on_catch_up_part(from, (since, after), cells, (is_last, is_whole), out);
            }
            LeaderlessMessage::NotYet { request } => self.on_not_yet(from, request, out),
        }
    }
}
