//! Newtypes for ids. Owns their text format (`n3`, `#12`); does not know how they are used.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A database node, numbered from 1: `n1`, `n2`, ... Ids are never reused within a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct NodeId(pub u8);

impl NodeId {
    /// The highest node number in a run, since a [`NodeSet`] is one 64-bit word.
    pub const MAX: u8 = 63;

    /// The node's index in a dense array: `n1` is 0.
    #[must_use]
    pub fn slot(self) -> usize {
        usize::from(self.0) - 1
    }

    /// The node at an index of a dense array.
    ///
    /// # Panics
    /// When the node's number would exceed [`NodeId::MAX`].
    #[must_use]
    pub fn from_slot(slot: usize) -> Self {
        let number = u8::try_from(slot + 1).expect("a node slot fits in a byte");
        assert!(number <= Self::MAX, "node number {number} exceeds {}", Self::MAX);
        Self(number)
    }

    /// Nodes up to this number get a fresh actor id whenever they lose their disk; the others only ever have one. The
    /// ids above [`NodeId::MAX`] are enough for 16 disk losses per node.
    const MAX_REINCARNATED: u8 = 12;

    /// The actor id that this node uses in version vectors and CRDTs after losing `lost_disks` disks. At first it is
    /// the node's own id. After a disk loss it is a fresh one, because the node has forgotten its counters. `None` if
    /// no id is left.
    #[must_use]
    pub fn actor_id_after(self, lost_disks: u8) -> Option<Self> {
        let Some(before) = lost_disks.checked_sub(1) else { return Some(self) };
        let number = u16::from(Self::MAX) + u16::from(before) * u16::from(Self::MAX_REINCARNATED) + u16::from(self.0);
        u8::try_from(number).ok().filter(|_| self.0 <= Self::MAX_REINCARNATED).map(Self)
    }

    /// The inverse of [`Self::actor_id_after`]: the node that uses this actor id, and how many disks it had lost by
    /// then.
    #[must_use]
    pub fn split_actor_id(self) -> (Self, u8) {
        match self.0.checked_sub(Self::MAX + 1) {
            Some(place) => (Self(place % Self::MAX_REINCARNATED + 1), place / Self::MAX_REINCARNATED + 1),
            None => (self, 0),
        }
    }
}

impl fmt::Display for NodeId {
    /// An actor id issued after a disk loss gets a letter: `n2`, then `n2b`, `n2c`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.split_actor_id() {
            (node, 0) => write!(f, "n{}", node.0),
            (node, lost_disks) => write!(f, "n{}{}", node.0, char::from(b'a' + lost_disks)),
        }
    }
}

/// A client, numbered from 0 in the order of the scenario, which also holds its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ClientId(pub u8);

impl ClientId {
    /// The client's index in a dense array.
    #[must_use]
    pub fn slot(self) -> usize {
        usize::from(self.0)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0 + 1)
    }
}

/// One end of a link. Nodes and clients have links of the same kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Endpoint {
    Node(NodeId),
    Client(ClientId),
}

impl Endpoint {
    #[must_use]
    pub fn node(self) -> Option<NodeId> {
        match self {
            Self::Node(node) => Some(node),
            Self::Client(_) => None,
        }
    }

    #[must_use]
    pub fn client(self) -> Option<ClientId> {
        match self {
            Self::Node(_) => None,
            Self::Client(client) => Some(client),
        }
    }
}

impl From<NodeId> for Endpoint {
    fn from(node: NodeId) -> Self {
        Self::Node(node)
    }
}

impl From<ClientId> for Endpoint {
    fn from(client: ClientId) -> Self {
        Self::Client(client)
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => node.fmt(f),
            Self::Client(client) => client.fmt(f),
        }
    }
}

/// A set of nodes as a bitmap in one word, so that members and acknowledgements are cheap to copy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct NodeSet(u64);

impl NodeSet {
    pub const EMPTY: Self = Self(0);

    /// The number of bits in the set: one more than the highest node number that it can hold.
    pub const CAPACITY: usize = 64;

    /// The set of the first `count` nodes: `n1` to `n{count}`.
    #[must_use]
    pub fn first(count: u8) -> Self {
        (1..=count).map(NodeId).collect()
    }

    /// Adds a node. Returns true if it was not in the set.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let absent = !self.contains(node);
        self.0 |= 1 << node.0;
        absent
    }

    /// Removes a node. Returns true if it was in the set.
    pub fn remove(&mut self, node: NodeId) -> bool {
        let present = self.contains(node);
        self.0 &= !(1 << node.0);
        present
    }

    #[must_use]
    pub fn contains(self, node: NodeId) -> bool {
        self.0 & (1 << node.0) != 0
    }

    #[must_use]
    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    #[must_use]
    pub fn without(mut self, node: NodeId) -> Self {
        self.remove(node);
        self
    }

    #[must_use]
    pub fn with(mut self, node: NodeId) -> Self {
        self.insert(node);
        self
    }

    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[must_use]
    pub fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    #[must_use]
    pub fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The nodes in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            if rest == 0 {
                return None;
            }
            let number = rest.trailing_zeros() as u8;
            rest &= rest - 1;
            Some(NodeId(number))
        })
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::EMPTY;
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("{")?;
        for (i, node) in self.iter().enumerate() {
            if i > 0 {
                f.write_str(", ")?;
            }
            node.fmt(f)?;
        }
        f.write_str("}")
    }
}

/// A client operation, numbered across all clients in the order of invocation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct OpId(pub u32);

impl fmt::Display for OpId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "op{}", self.0)
    }
}

/// One attempt at an operation: a retry keeps the operation id and takes the next attempt number. It includes the
/// client, so that a node can still reply after the client has given up. The client then ignores the reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RequestId {
    pub client: ClientId,
    pub op: OpId,
    /// Numbered from 1.
    pub attempt: u16,
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.op, self.attempt)
    }
}

/// A trace record, numbered from 0 in the order of the run. A message is identified by the record of its sending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct RecordId(pub u64);

impl fmt::Display for RecordId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.0)
    }
}

/// A write to a node's disk, numbered by the node in the order in which it issued the writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct PersistToken(pub u64);

/// A timer of one node; the protocol defines what each number means.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct TimerId(pub u8);

/// Identifies a node's pending wait for responses from other nodes; the node chooses the id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WaitId {
    /// The kind of wait; the protocol defines what each number means.
    pub kind: u8,
    /// Ascending within the kind: one response may acknowledge all earlier waits of its kind as well.
    pub number: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_actor_id_after_disk_loss_is_fresh_and_maps_back_to_its_node() {
        let mut names: Vec<NodeId> = (1..=NodeId::MAX).map(NodeId).collect();
        for node in (1..=NodeId::MAX_REINCARNATED).map(NodeId) {
            for lost_disks in 1..=16 {
                let name = node.actor_id_after(lost_disks).expect("there are enough");
                assert!(!names.contains(&name), "{name} is in use");
                assert_eq!(name.split_actor_id(), (node, lost_disks));
                names.push(name);
            }
            assert_eq!((node.actor_id_after(0), node.actor_id_after(17)), (Some(node), None));
        }
        assert_eq!(NodeId(NodeId::MAX_REINCARNATED + 1).actor_id_after(1), None);
        let names = [0, 1, 16].map(|lost_disks| NodeId(2).actor_id_after(lost_disks).expect("it is left").to_string());
        assert_eq!(names, ["n2", "n2b", "n2q"]);
    }

    #[test]
    fn node_sets_keep_ascending_order() {
        let set: NodeSet = [NodeId(5), NodeId(1), NodeId(63)].into_iter().collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), [NodeId(1), NodeId(5), NodeId(63)]);
        assert_eq!(set.to_string(), "{n1, n5, n63}");
        assert_eq!(set.without(NodeId(5)).len(), 2);
        assert_eq!(NodeSet::first(3).difference(set).to_string(), "{n2, n3}");
    }
}
