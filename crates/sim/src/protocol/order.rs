//! Administrative commands from an operator to a cluster, as from a console: not data, and never retried automatically.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::NodeId;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Order {
    /// Transfer leadership to another node.
    Transfer { to: NodeId },
    /// Add a server: it receives the data first, and gets a vote once it has caught up.
    AddServer(NodeId),
    /// Add a server that receives the data but has no vote.
    AddLearner(NodeId),
    /// Remove a server from the cluster.
    RemoveServer(NodeId),
}

impl Order {
    /// The node that the order is about.
    #[must_use]
    pub fn node(self) -> NodeId {
        match self {
            Self::Transfer { to } => to,
            Self::AddServer(node) | Self::AddLearner(node) | Self::RemoveServer(node) => node,
        }
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Transfer { to } => write!(f, "hand leadership to {to}"),
            Self::AddServer(node) => write!(f, "add {node} to the cluster"),
            Self::AddLearner(node) => write!(f, "add {node} to the cluster as a learner"),
            Self::RemoveServer(node) => write!(f, "remove {node} from the cluster"),
        }
    }
}
