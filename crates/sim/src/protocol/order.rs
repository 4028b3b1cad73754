//! Administrative commands from an operator to a cluster, as from a console: not data, and never retried automatically.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::NodeId;

/// An operator's command to a cluster: a leadership transfer or a membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdminCommand {
    /// Transfer leadership to another node.
    Transfer { to: NodeId },
    /// Add a node: it receives the data first, and gets a vote once it has caught up.
    AddServer(NodeId),
    /// Add a node that receives the data but has no vote.
    AddLearner(NodeId),
    /// Remove a node from the cluster.
    RemoveServer(NodeId),
}

impl AdminCommand {
    /// The node that the command is about.
    #[must_use]
    pub fn node(self) -> NodeId {
        match self {
            Self::Transfer { to } => to,
            Self::AddServer(node) | Self::AddLearner(node) | Self::RemoveServer(node) => node,
        }
    }
}

impl fmt::Display for AdminCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Transfer { to } => write!(f, "hand leadership to {to}"),
            Self::AddServer(node) => write!(f, "add {node} to the cluster"),
            Self::AddLearner(node) => write!(f, "add {node} to the cluster as a learner"),
            Self::RemoveServer(node) => write!(f, "remove {node} from the cluster"),
        }
    }
}
