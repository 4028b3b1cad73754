//! The interface of a protocol's node: a function of its inputs, one at a time.

use std::fmt::Debug;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::storage::Files;
use super::{Act, AdminCommand, Edit, Effects, Key, LockPolicy, Request, TimerKind, Typing, Value};
use crate::base::{LocalTime, NodeId, NodeSet, PersistToken, TimerId};
use crate::sim::Schedule;
use crate::words;

/// One input to a node. It comes with a reading of the node's own clocks, and nothing else from the world.
#[derive(Clone, Debug)]
pub enum Input<P: Protocol> {
    /// The process starts with the content of its disk, for the first time or after a crash.
    Start(P::Durable),
    /// A message from another node.
    Message {
        /// The sender.
        from: NodeId,
        body: P::Message,
    },
    /// A timer has expired.
    Timer(TimerId),
    /// A client's request.
    Request(Box<Request>),
    /// A disk write is durable, and so are all writes before it.
    Persisted(PersistToken),
    /// An operator's command.
    Order(AdminCommand),
    /// A user has edited a text at this node.
    Typed(Typing),
}

/// A replication protocol, implemented as the state machine of one node.
///
/// Volatile state is in `Self` and is lost in a crash; what survives is in `Durable`. A handler has no clock, no
/// randomness and no I/O: a test feeds it an input and reads the effects.
pub trait Protocol: Clone + Debug + 'static {
    /// The protocol's settings, the same for the whole cluster.
    type Config: Clone + Debug;
    /// The content of the disk.
    type Durable: Clone + Debug + Default;
    /// One write to the disk.
    type Change: Clone + Debug;
    /// A message between nodes.
    type Message: Clone + Debug + PartialEq + Serialize + DeserializeOwned;
    /// A decision and the reason for it, recorded in the trace to be explained to the user.
    type Note: Clone + Debug + PartialEq + Serialize + DeserializeOwned;

    /// A process that has not started yet.
    fn new(id: NodeId, members: NodeSet, config: &Self::Config) -> Self;

    /// Handles one input at a local time.
    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>);

    /// Writes initial data to the disk of one of the first members, before any process starts.
    fn preload(durable: &mut Self::Durable, members: NodeSet, data: &[(Key, Value)]);

    /// Initializes the empty disk that replaces a wiped one. Like a new file system with a fresh id, it can record how
    /// many disks the node has lost.
    fn renew(_durable: &mut Self::Durable, _lost_disks: u8) {}

    /// Applies one write to the content of the disk.
    fn write(durable: &mut Self::Durable, change: Self::Change);

    /// The node's role, term, leader and log indexes, in terms that all protocols share.
    fn observe(&self) -> Observation;

    /// The values that this node would return for a key if it replied now, without asking other nodes.
    fn values(&self, key: &Key) -> Vec<Value>;

    /// How many hints this node stores: writes that it keeps for replicas that it could not reach. Zero without hinted
    /// handoff.
    fn hints(&self) -> u64 {
        0
    }

    /// Whether this node has an update that writes this value to a key, committed or not.
    fn holds(&self, key: &Key, value: &Value) -> bool {
        self.values(key).contains(value)
    }

    /// Whether the protocol tracks causal dependencies across keys: the causal context of a reply then covers
    /// everything that its client has seen, not just the key of the request.
    fn keeps_pasts(_: &Self::Config) -> bool {
        false
    }

    /// The node that receives an admin command that names no node. `None` means the current leader.
    fn takes_order(_: AdminCommand) -> Option<NodeId> {
        None
    }

    /// The lock policy, if the protocol provides locks.
    fn locks(_: &Self::Config) -> Option<LockPolicy> {
        None
    }

    /// The files on a disk, if it belongs to the storage server that a lock guards.
    fn files(_: &Self::Durable) -> Option<&Files> {
        None
    }

    /// Whether a message is only a heartbeat, which the views show as a pulse.
    fn is_heartbeat(message: &Self::Message) -> bool;

    /// Whether a message forwards a client's request. Like the client's own attempt, it is sent over a connection.
    fn is_request(_: &Self::Message) -> bool {
        false
    }

    /// Its timer of this kind, if it has one in its current state.
    #[doc(hidden)]
    fn timer_of_kind(&self, _: TimerKind) -> Option<TimerId> {
        None
    }

    /// Whether it has promised not to replace the leader yet. A lease relies on that, so its election or failover timer can't
    /// be fired by hand.
    #[doc(hidden)]
    fn has_promised_to_wait(&self, _now: LocalTime) -> bool {
        false
    }

    /// Whether its runs are space-time diagrams, in which the user decides when nodes act and when messages arrive. The methods
    /// below only matter then.
    #[doc(hidden)]
    const IS_DRAWN: bool = false;

    /// Does what was drawn as the event with this number.
    #[doc(hidden)]
    fn act(&mut self, _number: u16, _: Act, _: &mut Effects<Self>) {}

    /// Says why an edit makes no sense for this protocol, if it doesn't.
    #[doc(hidden)]
    fn check_edit(_: &Self::Config, _: &Schedule, _: &Edit) -> Result<(), &'static str> {
        Ok(())
    }

    /// The number by which a diagram tells a message from the others on its link.
    #[doc(hidden)]
    fn message_number(_: &Self::Message) -> u16 {
        0
    }

    /// Whether a message must never overtake another on its link, whatever is drawn.
    #[doc(hidden)]
    fn needs_fifo_links(_: &Self::Config) -> bool {
        false
    }
}

words! {
    /// A node's role, in terms that all protocols share.
    Role {
        Leader = "leader", "Holds authority, or believes that it does.";
        Candidate = "candidate", "Tries to become leader.";
        Follower = "follower", "Follows a leader, or waits for one.";
        Learner = "learner", "Gets the data and has no vote.";
        Replica = "replica", "One of equals.";
    }
}

/// A snapshot of a node for observers. A node that is down has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Observation {
    pub role: Role,
    /// The term, view or epoch; 0 if the protocol has none.
    pub epoch: u64,
    /// The node that it believes to be the leader.
    pub leader: Option<NodeId>,
    /// The index of the last log entry; 0 if there is none.
    pub last_index: u64,
    /// The highest index that the node knows to be committed.
    pub commit_index: u64,
    /// The highest index that the node has applied.
    pub applied_index: u64,
}
