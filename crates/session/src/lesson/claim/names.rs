//! Which nodes and clients a fact refers to and what it requires of the protocol, so that impossible claims are
//! rejected.

use netsplit_sim::base::{ClientId, Endpoint, NodeId};

use super::fact::Fact;

/// The nodes and clients that a statement about a run refers to, for checking that they exist.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FactSubjects {
    pub nodes: Vec<NodeId>,
    pub clients: Vec<ClientId>,
}

impl FactSubjects {
    /// The subjects of a statement that refers only to these nodes.
    fn nodes(nodes: impl IntoIterator<Item = NodeId>) -> Self {
        Self { nodes: nodes.into_iter().collect(), clients: Vec::new() }
    }

    /// The subjects of a statement that refers only to these clients.
    fn clients(clients: impl IntoIterator<Item = ClientId>) -> Self {
        Self { nodes: Vec::new(), clients: clients.into_iter().collect() }
    }

    /// The subjects of a statement that refers to these endpoints, split into nodes and clients.
    fn endpoints(ends: &[Endpoint]) -> Self {
        Self {
            nodes: ends.iter().filter_map(|end| end.node()).collect(),
            clients: ends.iter().filter_map(|end| end.client()).collect(),
        }
    }
}

impl Fact {
    /// The nodes and clients that this statement refers to.
    #[must_use]
    pub fn names(&self) -> FactSubjects {
        match self {
            Self::Leaders(_)
            | Self::LeadersInOneTerm(_)
            | Self::Agree { .. }
            | Self::Broken(_)
            | Self::Violated(_)
            | Self::Satisfies(_)
            | Self::Violates(_)
            | Self::SideSizes(_)
            | Self::Running(_)
            | Self::Elections(_)
            | Self::StaleReads(_)
            | Self::Believers(_)
            | Self::BytesSent(_)
            | Self::Metric { .. } => FactSubjects::default(),
            Self::Leads(node) | Self::Role { node, .. } | Self::Node { node, .. } | Self::Value { node, .. } => {
                FactSubjects::nodes([*node])
            }
            Self::Term { node, .. }
            | Self::Committed { node, .. }
            | Self::LastIndex { node, .. }
            | Self::Hints { node, .. }
            | Self::Measure { node, .. }
            | Self::Holds { node, .. } => FactSubjects::nodes(*node),
            Self::Operations { client, .. } => FactSubjects::clients(*client),
            Self::LastOutcome { client, .. }
            | Self::LastRead { client, .. }
            | Self::LastTook { client, .. }
            | Self::Believes(client)
            | Self::Outcome { client, .. } => FactSubjects::clients([*client]),
            Self::Sides(sides) => FactSubjects::nodes(sides.iter().flatten().copied()),
            Self::Cut(link) => FactSubjects::endpoints(&[link.from, link.to]),
            Self::Isolated(endpoint) => FactSubjects::endpoints(&[*endpoint]),
        }
    }

    /// The id of the invariant that it says has been violated, if that is what it says.
    #[must_use]
    pub fn invariant_id(&self) -> Option<&str> {
        match self {
            Self::Broken(invariant) => Some(invariant.id()),
            Self::Violated(id) => Some(id),
            _ => None,
        }
    }

    /// Whether evaluating it takes a pass over the whole history, or even a search, which is too expensive after every
    /// event.
    #[must_use]
    pub fn is_about_history(&self) -> bool {
        matches!(self, Self::Satisfies(_) | Self::Violates(_) | Self::BytesSent(_))
    }

    /// Whether it applies only to protocols with leaders, terms and a log.
    #[must_use]
    pub fn needs_leaders(&self) -> bool {
        match self {
            Self::Leaders(_)
            | Self::LeadersInOneTerm(_)
            | Self::Leads(_)
            | Self::Role { .. }
            | Self::Term { .. }
            | Self::Committed { .. }
            | Self::LastIndex { .. }
            | Self::Elections(_) => true,
            Self::Broken(invariant) => invariant.is_about_leaders(),
            Self::Node { .. }
            | Self::Value { .. }
            | Self::Agree { .. }
            | Self::Satisfies(_)
            | Self::Violates(_)
            | Self::Operations { .. }
            | Self::LastOutcome { .. }
            | Self::LastRead { .. }
            | Self::LastTook { .. }
            | Self::Sides(_)
            | Self::SideSizes(_)
            | Self::Running(_)
            | Self::Cut(_)
            | Self::Isolated(_)
            | Self::Outcome { .. }
            | Self::Holds { .. }
            | Self::StaleReads(_)
            | Self::BytesSent(_)
            | Self::Metric { .. }
            | Self::Believes(_)
            | Self::Believers(_)
            | Self::Violated(_)
            | Self::Measure { .. }
            | Self::Hints { .. } => false,
        }
    }
}
